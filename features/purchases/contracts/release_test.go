package contracts

import (
	"encoding/json"
	"flag"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/features/purchases/contracts/ocdstest"
)

var update = flag.Bool("update", false, "write the sample of open data anew")

// TestRelease compares open data with the standard and with a stored sample.
func TestRelease(t *testing.T) {
	t.Parallel()
	p := started(t)
	p.does(accepted(t, 1, Judged{Item: 1, Verdict: Passed}, Judged{Item: 2, Verdict: Rework, Why: "只完成六成"}))
	p.does(paid(t, 1, 300_000_05, "P1"))
	p.does(paid(t, 1, 1, "P2"))
	p.does(Entry{Undo: &Undo{Seq: 4, Why: "写错"}})
	p.does(Entry{Change: &Change{Milestone: 2, Due: day(t, "2027-11-20"), Why: "提前"}})
	p.does(Entry{Supplement: &Supplement{Number: "HT-2026-08-1", Signed: day(t, "2027-08-01"), Why: "新增两栋楼", Milestone: Milestone{Name: "新增", Due: day(t, "2027-11-30"), Items: []Item{{Name: "上门照护", Fen: 91_200_00}}}}})
	release, err := LatestRelease(publication, nil, StoredBook{"c1", p.book})
	require.NoError(t, err)
	raw, err := json.MarshalIndent(release, "", "  ")
	require.NoError(t, err)
	ocdstest.Validate(t, raw)
	require.NotContains(t, string(raw), "示例-周六", "no names of officials")
	require.Contains(t, string(raw), `"amount": -0.01`, "what was taken back is offset")
	require.True(t, slices.Contains(strings.Fields(string(raw)), `300000.05,`))

	const sample = "testdata/release.json"
	if *update {
		require.NoError(t, os.WriteFile(sample, append(raw, '\n'), 0o644))
	}
	stored, err := os.ReadFile(sample)
	require.NoError(t, err)
	require.Equal(t, strings.TrimSpace(string(stored)), string(raw))
}
