package procedure

import "context"

// PartyKind says why somebody has a stake in a case: "candidate", "accused".
type PartyKind string

// Party is a person, or a whole unit, with a stake in a case.
type Party struct {
	Kind PartyKind
	User string // an account; empty: the person is known by Name, or the whole Unit is meant
	Name string // of a person with a post in Unit
	Unit string
	Why  string // completes «您……，应当回避»: 是本次选举的候选人
}

// PartyNamer is an Intake whose forms name parties. Stage.Excludes says from which stages they recuse themselves.
type PartyNamer interface {
	Parties(ctx context.Context, form []byte) ([]Party, error)
}
