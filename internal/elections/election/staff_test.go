package election

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/elections"
	"gongzhi/rules"
)

func TestStaffWithANamesakeOnTheRollAreNumbered(t *testing.T) {
	t.Parallel()
	ch := &checker{}
	ch.form.Staff = []Staffer{{Name: "周丽", No: "00001", Duty: Counter}, {Name: "李明", No: "00003", Duty: Counter}}
	ch.noteNamesakes(elections.IndexRoll([]elections.RollLine{
		{No: "00001", Name: "周丽"},
		{No: "00002", Name: "李明"},
		{No: "00003", Name: "李明"},
	}))
	ch.form.Namesakes, _ = ch.derived["namesakes"].([]string)
	require.Equal(t, []string{"周丽", "李明（00003）"}, ch.form.staffWithDuty(Counter))
}

func TestStaffWhoStandByWriteInVotesAreNamed(t *testing.T) {
	t.Parallel()
	var f Form
	f.People = []Person{{Name: "李明", No: "00002"}}
	f.Staff = []Staffer{{Name: "周丽"}, {Name: "李明", No: "00003"}, {Name: "赵一"}}
	require.Equal(t, []string{"周丽"}, f.staffAmong([]rules.Contest{{Candidates: []string{"李明", "周丽"}}}))
	require.Empty(t, f.staffAmong([]rules.Contest{{Candidates: []string{"李明"}}}))
}
