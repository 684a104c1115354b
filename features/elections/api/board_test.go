package api

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/procedure/election/electing"
	"gongzhi/rules"
)

// What is reported of a committee: nothing that nobody has said counts as a no.
func TestCommitteeFigures(t *testing.T) {
	t.Parallel()
	is := map[string]electing.Profile{
		"甲": {Woman: true, Party: "secretary", Hukou: "here"}, "乙": {Party: "member", Hukou: "elsewhere"}, "丙": {Party: "none"}}
	var f CommitteeFigures
	for name, office := range map[string]rules.Office{"甲": rules.Chair, "乙": rules.Member, "丙": rules.Member, "丁": rules.Member} {
		f.addMember(is[name], office, name == "丁")
	}
	require.Equal(t, CommitteeFigures{People: 4, Women: 2, Party: 2, PartyOpen: 1, Both: 1, Elsewhere: 1, HukouOpen: 2}, f)
}

// What was reckoned holds until something happens, or the day ends.
func TestPlannedElections(t *testing.T) {
	t.Parallel()
	var k scheduleCache
	day := calendar.Date{Year: 2026, Month: 11, Day: 22}
	k.put("a", cachedSchedule{seq: 3, today: day, calendar: "1"})
	for _, c := range []struct {
		seq  int64
		day  calendar.Date
		cal  string
		same bool
	}{{3, day, "1", true}, {4, day, "1", false}, {3, day.AddDays(1), "1", false}, {3, day, "2", false}} {
		_, same := k.find("a", c.seq, c.day, c.cal)
		require.Equal(t, c.same, same)
	}
}
