package electorate

import (
	"context"
	"slices"
	"time"
)

// Struck is a person who was on the published roll, and is not on its newest version.
type Struck struct {
	Elector
	Key string    `json:"key" doc:"names the person in a correction that restores him; his number may have been given to another"`
	Why string    `json:"why"`
	By  string    `json:"by"`
	At  time.Time `json:"at"`
}

// ListStruck returns who has been struck off a roll since it was published, by a correction or by an import that replaces the roll.
func ListStruck(ctx context.Context, r Reader, number string, published time.Time) ([]Struck, error) {
	versions, err := r.ElectorateVersions(ctx, number)
	if err != nil || len(versions) == 0 || !versions[0].At.After(published) {
		return nil, err
	}
	first := 1
	if i := slices.IndexFunc(versions, func(v Edition) bool { return !v.At.After(published) }); i >= 0 {
		first = versions[i].Version
	}
	return r.StruckSince(ctx, number, first)
}
