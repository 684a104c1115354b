package count

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/rules"
)

func TestAFigureThatAStationLeftEmptyIsNotPrinted(t *testing.T) {
	t.Parallel()
	sheet := func(against, abstain int64) rules.CountSheet {
		votes := []rules.Votes{{Name: "甲", For: 60, Against: against, Abstain: abstain}}
		return rules.CountSheet{
			Returned: 100,
			Offices:  []rules.OfficeCount{{Office: rules.Chair, Void: 2, Votes: votes}},
		}
	}
	for want, sheets := range map[[2]string][]rules.CountSheet{
		{"38", "0"}: {sheet(38, 0), {}}, // the second is a box that nobody has used
		{"30", "—"}: {sheet(30, 0)},
		{"30", "7"}: {sheet(30, 7)},
		{"—", "—"}:  {sheet(30, 8), sheet(0, 0)},
	} {
		against, abstain := FindMissingMarks(rules.Chair, "甲", sheets...).Format(sheets[0].Offices[0].Votes[0])
		require.Equal(t, want, [2]string{against, abstain})
	}
}
