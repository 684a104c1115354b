package record

import "time"

// FeedbackDesk says who answers a user's complaint or suggestion: the administrators, or the supervisors and
// auditors.
type FeedbackDesk string

// The desks.
const (
	DeskAdmin     FeedbackDesk = "admin"     // administrators
	DeskOversight FeedbackDesk = "oversight" // supervisors and auditors
)

// Values lists the values of the type, for the API.
func (FeedbackDesk) Values() []FeedbackDesk { return []FeedbackDesk{DeskAdmin, DeskOversight} }

// FeedbackState is the state of a complaint or suggestion.
type FeedbackState string

// The states. Only FeedbackWaiting changes.
const (
	FeedbackWaiting   FeedbackState = "waiting"
	FeedbackAnswered  FeedbackState = "answered"
	FeedbackWithdrawn FeedbackState = "withdrawn"
)

// Feedback is a complaint or suggestion (投诉建议) of a user of the console. Its times are case time.
type Feedback struct {
	ID         string        `json:"id"`
	Kind       string        `json:"kind" enum:"complaint,suggestion"`
	Desk       FeedbackDesk  `json:"desk"`
	State      FeedbackState `json:"state" enum:"waiting,answered,withdrawn"`
	Unit       string        `json:"unit"`
	User       string        `json:"user"`
	UserName   string        `json:"user_name"`
	About      string        `json:"about,omitempty" doc:"the account that can neither read nor answer it"`
	AboutName  string        `json:"about_name,omitempty"`
	Text       string        `json:"text" doc:"the text of the feedback; empty once it is withdrawn"`
	Answer     string        `json:"answer,omitempty"`
	AnsweredBy string        `json:"answered_by,omitempty"`
	At         time.Time     `json:"at"`
	ClosedAt   *time.Time    `json:"closed_at,omitempty"`
}

// FeedbackGrant is the right to read what a desk gets from a unit and the units below it.
type FeedbackGrant struct {
	Desk FeedbackDesk
	Unit string
}

// FeedbackFilter selects the feedback that User wrote or, with Received, that User may answer. Waiting feedback of
// others is listed oldest first, and all else newest first.
type FeedbackFilter struct {
	User     string
	Received bool
	Grants   []FeedbackGrant // the grants of User, for Received
	State    FeedbackState   // empty: any
	ID       string          // empty: any
	After    string
	Limit    int
}

// FeedbackLimits bound what one user may have written: in the last 24 hours, and without an answer.
type FeedbackLimits struct{ PerDay, Waiting int64 }
