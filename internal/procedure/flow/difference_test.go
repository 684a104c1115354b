package flow_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/flowtest"
	"gongzhi/internal/procedure/flow/library"
)

func TestOnlyTheProcedureThatALineOpensIsALinkedDifference(t *testing.T) {
	t.Parallel()
	plain := library.Template("simple")
	first := library.Template("simple")
	second := library.Template("simple")
	flowtest.Insert(first, "done", flow.Line{Name: "child", Open: &flow.Open{Kind: "first"}})
	flowtest.Insert(second, "done", flow.Line{Name: "child", Open: &flow.Open{Kind: "second"}})
	second.Name = "另一事项"

	for name, c := range map[string]struct {
		old, next *flow.Definition
		want      []string // before and after
	}{
		"added":   {old: plain, next: first, want: []string{"", "first"}},
		"changed": {old: first, next: second, want: []string{"first", "second"}},
		"removed": {old: second, next: plain, want: []string{"second", ""}},
	} {
		all := flow.Differences(c.old, c.next)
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
