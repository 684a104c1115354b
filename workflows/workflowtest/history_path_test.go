package workflowtest

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	commonpb "go.temporal.io/api/common/v1"
	"go.temporal.io/api/proxy"
)

func TestPathOf(t *testing.T) {
	t.Parallel()
	// pathWith returns the path of a kept history in whose payloads a text is replaced.
	pathWith := func(t *testing.T, from, to string) string {
		history, err := ReadHistory(
			filepath.Join("..", "admissions", HistoriesFolder, "a58e6f1", "admission-lapsed.json.gz"),
		)
		require.NoError(t, err)
		found := false
		replace := func(_ *proxy.VisitPayloadsContext, all []*commonpb.Payload) ([]*commonpb.Payload, error) {
			for _, p := range all {
				found = found || strings.Contains(string(p.Data), from)
				p.Data = []byte(strings.ReplaceAll(string(p.Data), from, to))
			}
			return all, nil
		}
		require.NoError(t, proxy.VisitPayloads(t.Context(), history, proxy.VisitPayloadsOptions{Visitor: replace}))
		require.True(t, found, from)
		return pathOf(t, history)
	}

	kept := pathWith(t, "", "")
	for name, c := range map[string]struct {
		from, to string
		isSame   bool
	}{
		"times":               {"2026-09-07T", "2026-09-08T", true},
		"ids":                 {"XW-ZR-2026-014", "XW-ZR-2026-015", true},
		"texts":               {"形式审查", "初审", true},
		"a gate's counter":    {`"journal"`, `"journal@12"`, true},
		"a gate":              {`"journal"`, `"diary"`, false},
		"the version":         {`"facts":{`, `"facts":{"version":2,`, false},
		"a command":           {`"answer":"accept"`, `"answer":"agree"`, false},
		"a step":              {"joint-review#1", "decision#1", false},
		"an activity":         {`"Plan"`, `"Other"`, false},
		"a recorded event":    {"case.started", "case.other", false},
		"an event of a reply": {"task.answered", "task.other", false},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			require.Equal(t, c.isSame, pathWith(t, c.from, c.to) == kept)
		})
	}
}
