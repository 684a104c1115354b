package ballot

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/spreadsheet"
	"gongzhi/rules"
)

func TestSubtotalsHaveOnlyWhatCounts(t *testing.T) {
	t.Parallel()
	lines := []Line{
		{Building: "1", Use: rules.Residential, Area: 8000},
		{Building: "1", Use: rules.Parking, Area: 1200},
		{Building: "2", Use: rules.NonResidential, Area: 5000},
		{Building: "1", Use: rules.Residential, Area: 9050},
	}
	first, second := spreadsheet.Subtotal{
		Name:  "1",
		Count: 2,
		Area:  17050,
	}, spreadsheet.Subtotal{
		Name:  "2",
		Count: 1,
		Area:  5000,
	}
	require.Equal(t, []spreadsheet.Subtotal{first, {Name: "1（车位）", Count: 1, Area: 1200}, second},
		Subtotals(lines, rules.RollOptions{Counting: rules.ByOwner}).Groups)
	require.Equal(t, []spreadsheet.Subtotal{first, second},
		Subtotals(lines, rules.RollOptions{Counting: rules.ByOwner, ExcludeParking: true}).Groups)
}
