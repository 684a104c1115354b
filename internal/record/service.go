package record

import (
	"slices"
	"time"

	"gongzhi/internal/procedure"
)

// The permission scopes of a service account, which another system uses to call the API. With any of them it can read
// the cases that it has started or has held a task in.
const (
	ScopeStart  = "cases:start"  // start the procedures in Kinds, and urge, add to and withdraw what it has started
	ScopeRead   = "cases:read"   // read the cases of its unit and of those below it
	ScopeAnswer = "tasks:answer" // answer the tasks that name it
)

// Scopes returns all permission scopes that a service account can have.
func Scopes() []string { return []string{ScopeStart, ScopeRead, ScopeAnswer} }

// ScopeTitle returns the Chinese name of a scope.
func ScopeTitle(scope string) string {
	return map[string]string{
		ScopeStart:  "发起办件",
		ScopeRead:   "查阅本单位的办件",
		ScopeAnswer: "答复交办的环节",
	}[scope]
}

// ServiceAccount (对接系统) is the account of another system. It is no row of the users, so nothing that lists or
// chooses people finds it.
type ServiceAccount struct {
	Code            string           `json:"code"`
	Name            string           `json:"name"`
	Unit            string           `json:"unit"`
	UnitName        string           `json:"unit_name"`
	District        string           `json:"district,omitempty"`
	Responsible     string           `json:"responsible" doc:"the login of the person who issues its tokens"`
	ResponsibleName string           `json:"responsible_name"`
	Scopes          []string         `json:"scopes" enum:"cases:start,cases:read,tasks:answer"`
	Kinds           []procedure.Kind `json:"kinds" doc:"the procedures that it may start"`
	PerMinute       int              `json:"per_minute" doc:"the limit of requests a minute, on each server"`
	Disabled        bool             `json:"disabled"`
	Revision        int64            `json:"revision"`

	Path    string `json:"-"` // the path of its unit
	Granted Act    `json:"-"` // the administrator who last changed it
}

// User returns the id under which the account acts.
func (a ServiceAccount) User() string { return procedure.ServiceUser(a.Code) }

// Has reports whether the account has at least one of the given permission scopes.
func (a ServiceAccount) Has(scopes ...string) bool {
	return slices.ContainsFunc(scopes, func(s string) bool { return slices.Contains(a.Scopes, s) })
}

// CanAnswer reports whether the account is enabled and may answer its tasks.
func (a ServiceAccount) CanAnswer() bool { return !a.Disabled && a.Has(ScopeAnswer) }

// Area returns the path of the subtree whose administrators look after the account.
func (a ServiceAccount) Area() string { return AreaOf(Unit{Path: a.Path, District: a.District}) }

// MaxTokens is how many tokens of an account are valid at a time: the one in use and its successor.
const MaxTokens = 2

// ServiceToken is a bearer token without its text. Its times are engine time.
type ServiceToken struct {
	ID         string     `json:"id"`
	Account    string     `json:"-"`
	Digest     string     `json:"-"`
	Hint       string     `json:"hint" doc:"the last four characters of the token"`
	Issuer     string     `json:"issuer"`
	IssuerName string     `json:"issuer_name"`
	Issued     time.Time  `json:"issued"`
	Expires    time.Time  `json:"expires"`
	Revoked    *time.Time `json:"revoked,omitempty"`
	Used       *time.Time `json:"used,omitempty" doc:"the time of the last use, to the minute"`
	UsedFrom   string     `json:"used_from,omitempty"`
}

// ValidAt reports whether the token is neither revoked nor expired.
func (t ServiceToken) ValidAt(now time.Time) bool { return t.Revoked == nil && now.Before(t.Expires) }

// SubscriptionState says whether a subscription is served. One that is not keeps its place, and catches up
// when it is resumed.
type SubscriptionState string

// The states of a subscription.
const (
	SubscriptionActive SubscriptionState = "active"
	SubscriptionPaused SubscriptionState = "paused"
	SubscriptionGone   SubscriptionState = "gone" // the receiver answered 410
)

// Subscription sends the events that a service account may see to a URL.
type Subscription struct {
	ID      string
	Account string
	URL     string // empty if the key of the installation cannot decrypt it
	Types   []procedure.EventType
	State   SubscriptionState

	Secret      string
	Former      string // the secret before the last rotation, which signs too until FormerUntil
	FormerUntil time.Time

	Position  int64     // the last change that has been queued or passed over
	NotBefore time.Time // from the receiver's Retry-After
}

// PushState is the state of a Push.
type PushState string

// The states of a Push.
const (
	PushPending   PushState = "pending"
	PushDelivered PushState = "delivered"
	PushFailed    PushState = "failed"   // given up
	PushWithheld  PushState = "withheld" // the account could no longer see the case
)

// Values lists the values of the type, for the API.
func (PushState) Values() []PushState {
	return []PushState{PushPending, PushDelivered, PushFailed, PushWithheld}
}

// Push is the delivery of one event to one subscription. Its times are engine time.
type Push struct {
	Subscription string              `json:"-"`
	ID           string              `json:"id" doc:"the webhook-id"`
	Position     int64               `json:"-"`
	Case         string              `json:"case,omitempty"`
	Type         procedure.EventType `json:"type"`
	Body         string              `json:"body"`
	State        PushState           `json:"state"`
	Failures     int                 `json:"failures" doc:"the number of failed attempts since the delivery was queued or resent"`
	Queued       time.Time           `json:"queued"`
	Due          time.Time           `json:"due" doc:"the time of the next attempt, while the delivery is pending"`
	Attempts     []PushAttempt       `json:"attempts" doc:"the last 20 attempts, oldest first"`
}

// PushAttempt is one request to a receiver.
type PushAttempt struct {
	At     time.Time `json:"at"`
	Status int       `json:"status,omitempty" doc:"the HTTP status of the response; absent if there was none"`
	Error  string    `json:"error,omitempty"`
}

// PushOutcome is what an attempt changes.
type PushOutcome struct {
	Attempt   PushAttempt
	State     PushState
	Due       time.Time // the next attempt of a push that stays pending
	NotBefore time.Time // nothing is sent to the subscription before; zero: unchanged
	Gone      bool
}

// PushTrouble counts the pushes of a subscription that have not arrived.
type PushTrouble struct {
	Waiting int64  `json:"waiting"`
	Failing int64  `json:"failing" doc:"the number of waiting deliveries that have failed; 0 until two attempts have failed in all"`
	Failed  int64  `json:"failed" doc:"the number of deliveries that were given up"`
	Cause   string `json:"cause,omitempty" doc:"the reason why the last attempt at the oldest of them has failed"`
}
