package election

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/elections/election/timetable"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/internal/slicex"
)

// plan returns the schedule as of today, for another election day if one is given.
func (c *testCase) plan(other string) timetable.Plan {
	c.t.Helper()
	in := schedule.Planning{
		Calendar: calendar.Official(),
		Form:     c.form,
		Events:   c.events,
		Other:    day(c.t, other),
		Today:    calendar.DateOf(c.now),
	}
	p, err := Intake(c).PlanDays(in)
	require.NoError(c.t, err)
	return p
}

func (c *testCase) planned() []string {
	return slicex.Map(c.plan("").Steps, func(s timetable.Milestone) string { return s.Key })
}

// marks says of each milestone whether the plan has it as done or open. "-" leaves that to its task.
func (c *testCase) marks(keys string) string {
	p := c.plan("")
	return strings.Join(slicex.Map(list(keys), func(key string) string {
		if s, _ := p.Step(key); s.Done != nil {
			return map[bool]string{true: "done", false: "open"}[*s.Done]
		}
		return "-"
	}), " ")
}

func TestPlan_ARenewedRollIsPublishedAndHeardAgain(t *testing.T) {
	t.Parallel()
	const keys = "roll roll_again objection decision"
	c := newCase(t).enrol()
	c.pass(Objections, procedure.Submit)
	assert.Equal(t, "- - - done", c.marks(keys))

	_, isTried := c.plan("2026-12-23").Step(timetable.RollAgain)
	assert.True(t, isTried)
	c.submit(MoveDay, moving(t, "2026-12-23"))
	assert.Equal(t, "done open open open", c.marks(keys))
	again, _ := c.plan("").Step(timetable.RollAgain)
	assert.Equal(t, Roll.Name, again.Stage)

	c.on("2026-11-27").submit(Roll, nil)
	assert.Equal(t, "done done open open", c.marks(keys))
	c.pass(Objections, procedure.Submit)
	assert.Equal(t, "done done done done", c.marks(keys))
	assert.Contains(t, fmt.Sprint(c.check(MoveDay, moving(t, "2026-12-16")).Findings), "重新核实并公布选民名单为2026年11月27日")
}

func TestPlan_TheRollIsSettledWhenTheLastDayHasPassed(t *testing.T) {
	t.Parallel()
	const keys = "decision nominees place"
	c := newCase(t).enrol()
	assert.Equal(t, "open open open", c.on("2026-11-05").marks(keys))
	assert.Equal(t, "done open open", c.on("2026-11-06").marks(keys))
	c.enter(Objections)
	assert.Equal(t, "open open open", c.marks(keys))
	c = newCase(t).listed()
	c.add(procedure.NoticePosted, procedure.Posted{What: NoticePlace}, nil)
	assert.Equal(t, "done done done", c.marks(keys))
	assert.Equal(t, "done done open", c.submit(MoveDay, moving(t, "2026-11-29")).marks(keys))
}

func TestPlan_FromThePollOnOnlyWhatFollowsItCounts(t *testing.T) {
	t.Parallel()
	c := newCase(t).listed()
	c.add(procedure.NoticePosted, procedure.Posted{What: NoticePlace}, nil)
	assert.Contains(t, c.on("2026-11-21").planned(), Meeting.Name)
	assert.Equal(t, []string{"warn election.passed candidates_meeting"}, found(c.plan("")))
	assert.Empty(t, found(c.on("2026-11-22").plan("")))
	assert.NotContains(t, c.elect(shortOfAMember).planned(), Meeting.Name)

	handover := func() string {
		s, _ := c.plan("").Step(Handover.Name)
		return s.Day.String()
	}
	assert.Equal(t, "2026-12-02", handover())

	c.submit(Arrange, votingAgain(t, "2026-11-24")).on("2026-11-24")
	assert.Equal(t, "2026-12-04", handover())
	assert.Empty(t, found(c.plan("")))
}

func TestPlan_AfterElectionDayAnOpenBallotLacksOnlyItsSheets(t *testing.T) {
	t.Parallel()
	plan := newCase(t).listed().submit(Place, nil).open().on("2026-11-23").plan("")

	assert.Equal(t, []string{"warn election.passed " + timetable.Vote}, found(plan))
	assert.Contains(t, fmt.Sprint(plan.Findings), "投票结果尚未确认")
	assert.NotContains(t, fmt.Sprint(plan.Findings), MoveDay.Title)
}

func TestLateVetting_NeedsTheStreetsHeadOnceThePlatformsLimitHasPassed(t *testing.T) {
	t.Parallel()
	c := newCase(t).nominate(listing(usual)).answer(Vetting, procedure.Agree, nil)
	c.on("2026-11-07").expect(Nominees, nil, "warn election.passed day 尽快办理")
	c.on("2026-11-08").expect(Nominees, nil, "block election.passed day 最迟日期11月7日…同意逾期审查")
	c.pass(LateVetting, procedure.Submit)
	c.expect(Nominees, nil, "warn election.late day 街道负责人已同意逾期")
}

// postedEarlier enters on 31 October a roll that was posted on the 28th, and returns the days of the periods that it
// begins.
func (c *testCase) postedEarlier() []string {
	earlier := &procedure.Happened{Day: day(c.t, "2026-10-28")}
	c.form = c.edited(func(f *Form) { f.Voters = 1000 })
	c.on("2026-10-31").add(procedure.TaskAnswered, procedure.Answered{
		Stage:    Roll.Name,
		Answer:   procedure.Submit,
		Amends:   &procedure.Amends{},
		Happened: earlier,
	}, c.form)
	c.add(procedure.StageLeft, procedure.Left{Stage: Roll.Name, Answer: procedure.Submit, Happened: earlier}, nil)

	p := c.plan("")
	return slicex.Map(list("roll objection nomination_from nomination_to"), func(key string) string {
		s, _ := p.Step(key)
		return s.Day.String()
	})
}

func TestPlan_PeriodsRunFromTheDayOnWhichTheirNoticeWasPostedOnPaper(t *testing.T) {
	t.Parallel()
	assert.Equal(t, list("2026-10-28 2026-11-02 2026-10-29 2026-11-01"), newCase(t).postedEarlier())
}

func TestPlan_KeepsAPreselectionThatWasHeld(t *testing.T) {
	t.Parallel()
	assert.NotContains(t, newCase(t).vet(listing(usual)).planned(), Preselection.Name)

	c := newCase(t).vet(listing(usual + " 主丙 主丁"))
	c.submit(Preselection, preselecting(700, 700, rounds{400}, rounds{200}, rounds{150}, rounds{0}))
	assert.Contains(t, c.planned(), Preselection.Name)
}
