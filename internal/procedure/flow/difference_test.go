package flow

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestOnlyTheProcedureThatALineOpensIsALinkedDifference(t *testing.T) {
	t.Parallel()
	plain := Template("simple")
	first := Template("simple")
	second := Template("simple")
	Insert(first, "done", Line{Name: "child", Open: &Open{Kind: "first"}})
	Insert(second, "done", Line{Name: "child", Open: &Open{Kind: "second"}})
	second.Name = "另一事项"

	for name, c := range map[string]struct {
		old, next *Definition
		want      []string // before and after
	}{
		"added":   {old: plain, next: first, want: []string{"", "first"}},
		"changed": {old: first, next: second, want: []string{"first", "second"}},
		"removed": {old: second, next: plain, want: []string{"second", ""}},
	} {
		all := Differences(c.old, c.next)
		require.Greater(t, len(all), 1, "%s: something else differs too", name)
		var linked []string
		for _, d := range all {
			if d.Linked {
				linked = append(linked, d.Before, d.After)
			}
		}
		require.Equal(t, c.want, linked, name)
	}
}
