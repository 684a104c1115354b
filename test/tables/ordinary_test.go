package tables

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// TestOrdinaryTables reads tables as offices keep them. Each goes in whole and with at most two questions. Where one is
// answered keep, the file names another community than the one that imports it. The staff tables need a district, and
// are tested in package staff.
func TestOrdinaryTables(t *testing.T) {
	t.Parallel()
	const (
		estate = "48 heads, 4844 of 4844 m²"
		homes  = "48 heads, 0 of 0 m²"
		voters = "48 voters in 4 groups"
	)

	kinds := func(duty, assist, negative int) string {
		return strings.TrimSpace(
			strings.Repeat("duty ", duty) + strings.Repeat("assist ", assist) + strings.Repeat("negative ", negative),
		)
	}

	tables := map[string]struct {
		who, answers, total, has string
		left                     int
	}{
		"h10-grid-ledger":        {who: "households", answers: "keep", total: homes},
		"h11-visits":             {who: "households", total: homes},
		"l26-duties":             {who: "list", total: kinds(6, 0, 0)},
		"l27-three-sheets":       {who: "list", total: kinds(6, 8, 5)},
		"l28-by-topic":           {who: "list", total: kinds(0, 8, 0)},
		"l29-one-table":          {who: "list", total: kinds(6, 8, 5)},
		"l30-certificates":       {who: "list", total: kinds(0, 0, 5), has: "死亡证明"},
		"o01-property-list":      {who: "owners", total: estate},
		"o02-land-register":      {who: "owners", total: estate},
		"o03-owners-meeting":     {who: "owners", total: estate},
		"o04-billing-export":     {who: "owners", total: estate},
		"o05-sales-ledger":       {who: "owners", total: estate, has: "Area:8956 AreaSource:survey"},
		"o06-sheet-per-building": {who: "owners", total: estate, has: "Building:2号楼"},
		"o07-repair-fund":        {who: "owners", total: estate},
		"o08-lift":               {who: "owners", total: "12 heads, 1211 of 1211 m²", has: "Building:3号楼"},
		"o09-no-numbers":         {who: "owners", total: estate},
		"r12-population":         {who: "residents", answers: "keep", total: "39 heads, 0 of 0 m²", left: 3},
		"r13-police-export":      {who: "residents", total: "39 heads, 0 of 0 m²", left: 3},
		"v14-voter-register":     {who: "voters", answers: "keep", total: voters},
		"v15-sheet-per-group":    {who: "voters", total: voters},
		"v16-hukou-export":       {who: "voters", answers: "keep", total: "39 voters in 1 groups", left: 3},
		"v17-with-card-numbers":  {who: "voters", total: voters, has: "Kind:resident"},
		"v18-posted-list":        {who: "voters", answers: "keep", total: voters},
		"v19-local-and-not":      {who: "voters", total: "48 voters in 2 groups", has: "Kind:resident"},
		"v20-household-reps":     {who: "delegates", total: voters, has: "Name:林霞"},
	}

	files, err := os.ReadDir("testdata/ordinary")
	require.NoError(t, err)
	for _, f := range files {
		t.Run(f.Name(), func(t *testing.T) {
			t.Parallel()
			want := tables[strings.TrimSuffix(f.Name(), ".xlsx")]
			got := importers[want.who].answered(t, load(t, "ordinary/"+f.Name()), strings.Fields(want.answers)...)
			require.LessOrEqual(t, len(got.Questions), 2)
			require.Empty(t, got.Bad)
			require.Equal(t, want.total, got.total)
			require.Equal(t, want.left, got.LeftRows, "%+v", got.Left)
			require.LessOrEqual(t, got.DoubtRows, 5, "%+v", got.Doubts)
			require.Contains(t, strings.Join(got.entries, "\n"), want.has)
		})
	}
}
