package elections

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/cases/casecache"
	"gongzhi/internal/elections"
	"gongzhi/internal/record"
)

// What is reported of a committee: nothing that nobody has said counts as a no.
func TestCommitteeFigures(t *testing.T) {
	t.Parallel()
	day := calendar.Date{Year: 2026, Month: 11, Day: 22}
	secretary := elections.Profile{Sex: "female", Party: "secretary", Hukou: "here", Born: "1976-11", Education: "本科"}
	member := elections.Profile{Party: "member", Hukou: "elsewhere", Born: "1976-12", Education: "高中或中专"}

	var f CommitteeFigures
	for _, m := range []elections.Resident{
		{Profile: secretary, Match: elections.MatchByNumber},
		{Profile: member},
		{Profile: elections.Profile{Party: "none"}},
		{Match: elections.MatchInDoubt},
	} {
		f.addMember(m, true, day)
	}

	require.Equal(t, CommitteeFigures{
		People:        4,
		Women:         1,
		Party:         2,
		PartyOpen:     1,
		Elsewhere:     1,
		HukouOpen:     2,
		Cross:         1,
		CrossOpen:     1,
		College:       1,
		EducationOpen: 2,
		Ages:          Ages{AgeSum: 50 + 49, AgeKnown: 2},
	}, f)
	require.Equal(t, 49.5, f.averageCell())
}

func TestCommitteeFigures_AChairWhoMayBeTheSecretarysNamesakeIsNamedAndNotCounted(t *testing.T) {
	t.Parallel()
	chair := elections.Resident{Name: "王芳", Match: elections.MatchInDoubt, IsSecretary: true}

	var f CommitteeFigures
	f.addChair(chair, true, false)

	require.Equal(t, CommitteeFigures{BothOpen: 1}, f)
	require.Contains(t, describeMatches([]elections.Resident{chair})[0], "王芳与党组织委员同名")
}

// What was reckoned holds until something happens, or the day ends.
func TestPlannedElections(t *testing.T) {
	t.Parallel()
	day := calendar.Date{Year: 2026, Month: 11, Day: 22}
	kase := record.Case{Seq: 3, ChangedAt: day.Start()}
	var schedules casecache.Cache[plannedElection]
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
