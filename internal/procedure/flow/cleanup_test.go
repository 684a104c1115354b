package flow_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/library"
)

// TestCleanupFromTheRecord: the rows on record lead to the same cleanup as the entries that wrote them.
func TestCleanupFromTheRecord(t *testing.T) {
	t.Parallel()
	d := library.Template("matching")
	entry := map[string]flow.Entry{}
	for _, l := range d.Lines() {
		if l.Enter != nil {
			entry[l.Name] = *l.Enter
		}
	}

	for name, c := range map[string]struct{ lines, want []string }{
		"nothing entered":     {},
		"no state for an end": {[]string{"need_open", "resource_open"}, nil},
		"under way":           {[]string{"need_open", "need_taken", "listed"}, []string{"需求清单 待对接", "项目清单 已中止"}},
		"written again":       {[]string{"need_taken", "listed", "need_open"}, []string{"项目清单 已中止"}},
	} {
		var entered []flow.Entry
		var rows []procedure.Registered
		for _, line := range c.lines {
			entered, rows = append(entered, entry[line]), append(rows, d.Row(entry[line]))
		}
		require.Equal(t, entered, d.Entries(rows), name)
		var got []string
		for _, row := range d.Cleanup(entered).Rows {
			require.Len(t, row.Columns, 1, name)
			got = append(got, row.Register+" "+row.State)
		}
		require.Equal(t, c.want, got, name)
	}
}
