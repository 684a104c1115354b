package ops

import (
	"context"
	"maps"
	"slices"
)

// technicians ("IT operations") is the party responsible for a technical failure, as named in Finding.Responsible.
const technicians = "运维"

// Titles looks up the titles of cases. Cases that are not stored are omitted.
type Titles interface {
	CaseTitles(ctx context.Context, numbers []string) (map[string]string, error)
}

// loadAffected returns the given cases with their titles, sorted and without duplicates. It sorts and compacts
// numbers in place.
func loadAffected(ctx context.Context, t Titles, numbers []string) ([]Affected, error) {
	slices.Sort(numbers)
	numbers = slices.Compact(numbers)
	titles, err := t.CaseTitles(ctx, numbers)
	if err != nil {
		return nil, err
	}
	cases := make([]Affected, len(numbers))
	for i, n := range numbers {
		cases[i] = Affected{Number: n, Title: titles[n]}
	}
	return cases, nil
}

func sortedKeys[V any](m map[string]V) []string { return slices.Sorted(maps.Keys(m)) }
