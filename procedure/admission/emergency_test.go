package admission

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
)

// emergencyOn returns an emergency of one day.
func emergencyOn(text string) Form {
	return changed(func(f *Form) {
		f.Urgent, f.Declaration = true, "临政发7号"
		f.Start, f.End = day(text), day(text)
	})
}

func TestAnEmergencyKeepsItsTrueDates(t *testing.T) {
	t.Parallel()
	over := emergencyOn("2026-10-31")
	for _, found := range objections(Check(over, district())) {
		require.Regexp(t, "^warn admission.(begun|urgent)", found)
	}
	require.Empty(t, objections(CheckDecision(over, over.Facts(""), day(today))))
	require.Equal(t, NoReports, proposeReports(over, day(today)))
	requireObjections(t, "block form.date_far start 开始日期太早，请核对年份", Check(emergencyOn("2024-12-31"), district()), "a mistyped year")
}

func TestTheTimetableOfAnEmergencyEndsWithItsLapse(t *testing.T) {
	t.Parallel()
	f := emergencyOn(today)
	f.Version = versions.Latest()
	var days []string
	for _, step := range (records{}).check(t, encode(f), clerk()).Plan {
		days = append(days, step.DueDay[5:])
	}
	require.Equal(t, []string{"11-05", "11-12", "11-12", "11-13", "11-16", "11-16", "11-23"}, days)
}

func TestAnInterruptedCaseOwesOnlyForEmergencyWorkThatHasBegun(t *testing.T) {
	t.Parallel()
	for name, row := range map[string]struct {
		urgent bool
		start  string
		fen    int64
		owes   bool
	}{
		"an emergency on its first day":       {true, "2026-11-10", 50000, true},
		"an emergency before its first day":   {true, "2026-11-11", 50000, false},
		"an emergency without money":          {true, "2026-11-10", 0, false},
		"ordinary work waits for its funding": {false, "2026-11-10", 50000, false},
	} {
		form := emergencyOn(row.start)
		form.Urgent, form.Fen = row.urgent, row.fen
		r := records{cases: []procedure.Filed{filed("1", procedure.Terminated, form)}}

		debt, err := Intake(r).FindDebt(t.Context(), procedure.Interruption{Case: "1", Day: day("2026-11-10")})

		require.NoError(t, err, name)
		require.Equal(t, row.owes, debt != nil, name)
	}
}
