package election

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/elections/election/timetable"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// inProvince puts the case under the rules of a province.
func (c *testCase) inProvince(name string) *testCase {
	local, err := rules.District{Province: name}.Load(PackID)
	require.NoError(c.t, err)
	c.events[0].Data = c.marshal(procedure.Started{
		Filing: procedure.Filing{Kind: Kind, Figures: local.Values(), Sources: local.Local},
	})
	return c
}

func TestShortNotice_ADefaultPeriodDoesNotMoveTheElection(t *testing.T) {
	t.Parallel()
	c := newCase(t).vet(listing(usual))
	irregular := func() []string {
		check := c.check(Final, arranging)
		require.False(t, slices.ContainsFunc(check.Findings, isBlock), check.Findings)
		return slicex.FilterMap(check.Findings, func(f procedure.Finding) (string, bool) {
			return f.Message, f.Irregular
		})
	}

	c.on("2026-11-17")
	assert.Empty(t, irregular())

	c.on("2026-11-18")
	assert.Equal(t, []string{
		"公布正式候选人名单距选举日不足 5 日（系统默认）。", "公布投票时间、地点和方式距选举日不足 5 日（系统默认）。",
	}, irregular())

	c.on("2026-11-22")
	assert.True(t, slices.ContainsFunc(c.check(Final, arranging).Findings, isBlock), "on election day")

	c.on("2026-11-18").inProvince("四川")
	assert.True(t, slices.ContainsFunc(c.check(Final, arranging).Findings, isBlock), "where a law sets the period")
}

func isBlock(f procedure.Finding) bool { return f.Level == procedure.Block }

func TestShortNotice_AnEarlierDayRecordsTheNoticesThatArePublished(t *testing.T) {
	t.Parallel()
	c := newCase(t).listed()
	c.expect(MoveDay, moving(t, "2026-11-20"),
		"doubt election.short_notice day 被提名人…不足 15 日",
		"doubt election.short_notice day 正式候选人…不足 5 日",
		"warn election.short_notice day 投票时间…不足 5 日",
		"warn election.roll_age day 按2026年11月22日")
}

func TestPlan_AFilingMayMissThePlannedNoticeOfTheMeeting(t *testing.T) {
	t.Parallel()
	findings := found(plan(t, timetable.Draft{Day: day(t, "2026-11-22"), Today: day(t, "2026-10-10")}))
	assert.Contains(t, findings, "warn election.passed meeting_notice")
	assert.NotContains(t, findings, "block election.passed meeting_notice")
}

func TestPlan_WarnsOfMovedDaysOnlyWhileTheElectionDayIsChosen(t *testing.T) {
	t.Parallel()
	isCrowded := func(d timetable.Draft) bool {
		return slices.ContainsFunc(plan(t, d).Findings, func(f procedure.Finding) bool {
			return f.Code == "election.crowded"
		})
	}
	draft := timetable.Draft{Day: day(t, "2027-03-21")}
	require.True(t, isCrowded(draft))

	draft.Running = true
	assert.False(t, isCrowded(draft))
}
