package ops

import (
	"context"
	"slices"
)

// technicians is in whose court the trouble of machines is.
const technicians = "运维"

// Titles looks up the titles of cases. Cases that are not stored are omitted.
type Titles interface {
	CaseTitles(ctx context.Context, numbers []string) (map[string]string, error)
}

// affected names the cases that one cause holds up, in the order of their numbers.
func affected(ctx context.Context, t Titles, numbers []string) ([]Affected, error) {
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

// sorted are the keys of a map in order.
func sorted[V any](m map[string]V) []string {
	keys := make([]string, 0, len(m))
	for k := range m {
		keys = append(keys, k)
	}
	slices.Sort(keys)
	return keys
}
