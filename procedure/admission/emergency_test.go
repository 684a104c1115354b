package admission

import (
	"testing"

	"github.com/stretchr/testify/require"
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
