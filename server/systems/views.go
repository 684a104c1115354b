package systems

import (
	"time"

	"gongzhi/internal/events"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

// ServiceAccounts are the accounts that the session may see, with the choices of their forms.
type ServiceAccounts struct {
	Items      []ServiceAccountView `json:"items"`
	MayCreate  bool                 `json:"may_create"`
	Procedures []ServiceProcedure   `json:"procedures" doc:"the procedures that an account can be allowed to start"`
	Events     []events.EventKind   `json:"events"`
	Webhooks   bool                 `json:"webhooks" doc:"whether the allow-list of hosts is not empty"`
}

// ServiceProcedure names a procedure.
type ServiceProcedure struct {
	Kind procedure.Kind `json:"kind"`
	Name string         `json:"name"`
}

// ServiceAccountView is an account with its tokens and subscriptions.
type ServiceAccountView struct {
	record.ServiceAccount
	Tokens        []ServiceTokenView `json:"tokens" doc:"the valid tokens and the last that have ended, newest first"`
	Subscriptions []SubscriptionView `json:"subscriptions"`
	Notes         []string           `json:"notes" doc:"the notes on what needs attention"`
	May           ServiceRights      `json:"may"`
}

// ServiceRights says what the session may do with an account.
type ServiceRights struct {
	Change    bool `json:"change"`
	Issue     bool `json:"issue" doc:"whether the session may issue tokens"`
	Subscribe bool `json:"subscribe" doc:"whether the session may create, change and delete subscriptions"`
	Operate   bool `json:"operate" doc:"whether the session may revoke tokens, test and resend"`
}

// ServiceTokenView is a token without its text.
type ServiceTokenView struct {
	record.ServiceToken
	Valid bool `json:"valid"`
}

// SubscriptionView is a subscription without its secrets.
type SubscriptionView struct {
	ID          string                   `json:"id"`
	Receiver    string                   `json:"receiver" doc:"the URL without its query"`
	Types       []procedure.EventType    `json:"types" doc:"the types of events to deliver; empty for all"`
	State       record.SubscriptionState `json:"state" enum:"active,paused,gone"`
	NotBefore   *time.Time               `json:"not_before,omitempty" doc:"the end of a pause that the receiver has asked for"`
	FormerUntil *time.Time               `json:"former_until,omitempty" doc:"the time until which the former secret signs too"`
	record.PushTrouble
	rest.Revised
}

// ServiceSettings is what an administrator decides about an account.
type ServiceSettings struct {
	Name        string           `json:"name" minLength:"1" maxLength:"40"`
	Unit        string           `json:"unit" minLength:"1" maxLength:"32"`
	Responsible string           `json:"responsible" minLength:"1" maxLength:"64" doc:"the login of the responsible person"`
	Scopes      []string         `json:"scopes" enum:"cases:start,cases:read,tasks:answer" maxItems:"3"`
	Kinds       []procedure.Kind `json:"kinds,omitempty" maxItems:"100" doc:"the procedures that it may start"`
	PerMinute   int              `json:"per_minute,omitempty" minimum:"1" maximum:"6000" doc:"the limit of requests a minute; default: 300"`
}

// NewServiceAccount is the body that creates an account.
type NewServiceAccount struct {
	Code string `json:"code" maxLength:"32"`
	ServiceSettings
}

// ServiceChange is the body that replaces the settings of an account.
type ServiceChange struct {
	ServiceSettings
	Disabled bool  `json:"disabled"`
	Revision int64 `json:"revision" minimum:"1" doc:"the revision that was read"`
}

// AccountPath is the path parameter of an account.
type AccountPath struct {
	Code string `path:"code" maxLength:"32"`
}

// PartPath names a token or a subscription of an account.
type PartPath struct {
	AccountPath
	rest.IDPath
}

type accountInput[T any] struct {
	AccountPath
	Body T
}

type partInput[T any] struct {
	PartPath
	Body T
}

// NewToken is the body that issues a token.
type NewToken struct {
	Days int `json:"days,omitempty" minimum:"1" maximum:"365" doc:"the number of days until the token expires; default: 90"`
}

// IssuedToken is the only response that has the text of a token.
type IssuedToken struct {
	ID      string    `json:"id"`
	Token   string    `json:"token"`
	Expires time.Time `json:"expires"`
}

// NewSubscription is the body that creates a subscription.
type NewSubscription struct {
	URL   string                `json:"url" minLength:"1" maxLength:"1000"`
	Types []procedure.EventType `json:"types,omitempty" maxItems:"50" doc:"the types of events to deliver; empty for all"`
}

// SubscriptionChange is a partial update of a subscription.
type SubscriptionChange struct {
	URL    string                 `json:"url,omitempty" maxLength:"1000"`
	Types  *[]procedure.EventType `json:"types,omitempty" maxItems:"50" doc:"the types of events to deliver; empty for all"`
	Paused *bool                  `json:"paused,omitempty" doc:"whether deliveries are paused; false also resumes after a 410"`
	rest.Revised
}

// SubscriptionSecret is the only response that has a signing secret.
type SubscriptionSecret struct {
	ID     string `json:"id" doc:"the id of the subscription"`
	Secret string `json:"secret"`
}

type pushesInput struct {
	PartPath
	rest.Paging
	State record.PushState `query:"state"`
}

// Resend is the body that sends events again.
type Resend struct {
	ID string `json:"id,omitempty" maxLength:"80" doc:"the id of one delivery; empty: all that have failed and not arrived since"`
}

// Resent counts the deliveries that are due again.
type Resent struct {
	Count int64 `json:"count"`
}

type feedInput struct {
	After string   `query:"after" maxLength:"20" doc:"the cursor from next of the previous response; now begins with what happens from now on, and an empty one with the first event"`
	Types []string `query:"type,explode" maxItems:"50"`
	Case  string   `query:"case" maxLength:"40"`
	Limit int      `query:"limit" minimum:"1" maximum:"200" default:"100"`
}

// FeedPage is a part of the feed.
type FeedPage struct {
	Items []events.FeedEvent `json:"items"`
	Next  string             `json:"next" doc:"the cursor to send as after; always set"`
	More  bool               `json:"more" doc:"whether there may be more already, even if this page is empty"`
}
