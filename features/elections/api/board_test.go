package api

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/record"
	"gongzhi/procedure/election/electing"
	"gongzhi/rules"
)

// What is reported of a committee: nothing that nobody has said counts as a no.
func TestCommitteeFigures(t *testing.T) {
	t.Parallel()
	is := map[string]electing.Profile{
		"甲": {Woman: true, Party: "secretary", Hukou: "here"},
		"乙": {Party: "member", Hukou: "elsewhere"},
		"丙": {Party: "none"},
	}

	var f CommitteeFigures
	for name, office := range map[string]rules.Office{
		"甲": rules.Chair,
		"乙": rules.Member,
		"丙": rules.Member,
		"丁": rules.Member,
	} {
		f.addMember(is[name], office, name == "丁")
	}

	require.Equal(t, CommitteeFigures{
		People:    4,
		Women:     2,
		Party:     2,
		PartyOpen: 1,
		Both:      1,
		Elsewhere: 1,
		HukouOpen: 2,
	}, f)
}

// What was reckoned holds until something happens, or the day ends.
func TestPlannedElections(t *testing.T) {
	t.Parallel()
	day := calendar.Date{Year: 2026, Month: 11, Day: 22}
	kase := record.Case{Seq: 3, ChangedAt: day.Start()}
	var schedules cases.Cache[plannedElection]
	schedules.Put("a", scheduleVersionOf(kase, day, "1"), plannedElection{})

	for name, row := range map[string]struct {
		version scheduleVersion
		isKnown bool
	}{
		"nothing has changed": {scheduleVersionOf(kase, day, "1"), true},
		"a new event":         {scheduleVersionOf(record.Case{Seq: 4, ChangedAt: day.Start()}, day, "1"), false},
		"a restored case":     {scheduleVersionOf(record.Case{Seq: 3, ChangedAt: day.End()}, day, "1"), false},
		"the next day":        {scheduleVersionOf(kase, day.AddDays(1), "1"), false},
		"another calendar":    {scheduleVersionOf(kase, day, "2"), false},
	} {
		_, isKnown := schedules.Get("a", row.version)
		require.Equal(t, row.isKnown, isKnown, name)
	}
}
