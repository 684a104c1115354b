package procedure

import "context"

// Vacater is an Intake whose cases can leave a seat vacant.
type Vacater interface {
	// MembersLeft is how many sit on the committee once the case has taken effect, by the records of all cases that concern it.
	MembersLeft(ctx context.Context, form []byte) (Remaining, error)
}

// Remaining is how many members a committee has left.
type Remaining struct {
	Known   bool  `json:"known"` // false: it was elected elsewhere, and only the application tells
	Members int64 `json:"members"`
}
