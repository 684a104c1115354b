package election

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/slicex"
)

// recordWithReason records an answer with its form and opinion, without checking them.
func (c *testCase) recordWithReason(stage procedure.Stage, answer procedure.Answer, reason string, change edit) {
	c.form = c.edited(change)
	c.add(procedure.TaskAnswered, procedure.Answered{
		Stage:  stage.Name,
		Title:  stage.Title,
		Answer: answer,
		Amends: &procedure.Amends{},
	}, c.form)
	c.events[len(c.events)-1].Note = reason
}

func TestBrief_ShowsTheListToWhoeverChangesIt(t *testing.T) {
	t.Parallel()
	c := newCase(t).listed()
	for _, stage := range []procedure.Stage{StandDown, Renomination, EarlyLeave, LateLeave, Disqualify, LateVetting} {
		assert.Equal(t, "名单共 8 人，应选 5 人", c.brief(stage).Headline, stage.Name)
	}

	c.elect(nil)
	for _, stage := range []procedure.Stage{LateLeave, Disqualify, Leaders} {
		assert.Equal(t, "选举有效，5 个名额已选满", c.brief(stage).Headline, stage.Name)
	}
}

func TestBrief_OfAMoveNamesTheDayInForce(t *testing.T) {
	t.Parallel()
	assert.Equal(t, "当前选举日：2026年11月22日（周日）", newCase(t).brief(MoveDay).Headline)
}

func TestBrief_OfAnIncidentListsTheDecisionsOfItsBallot(t *testing.T) {
	t.Parallel()
	c := newCase(t).listed().open()
	c.recordWithReason(SuspendPoll, procedure.Submit, "停电", func(f *Form) { f.Boxes = list("东站") })
	c.recordWithReason(VoidBox, procedure.Abandon, "", nil)
	c.recordWithReason(PollRuling, procedure.Submit, "已经来电", func(f *Form) {
		f.EveryBox, f.Outcome = true, elections.Resume
	})

	tables := c.brief(RevokeBox).Tables
	require.Len(t, tables, 1)
	rows := slicex.Map(tables[0].Rows, func(row hook.BriefRow) string { return strings.Join(row.Cells[1:], " ") })
	assert.Equal(t, []string{"中止投票 东站 停电", "恢复投票 全部投票站 已经来电"}, rows)
	assert.Empty(t, c.count(850, nil).brief(RevokeBox).Tables)
}

func TestBrief_OfAFurtherBallotNamesItsOwnDay(t *testing.T) {
	t.Parallel()
	c := newCase(t).listed().open()
	assert.Empty(t, c.brief(Count).Headline)

	c.count(850, nil)
	c.recordWithReason(Arrange, procedure.Submit, "", func(f *Form) { f.Next = day(t, "2026-11-25") })
	assert.Equal(t, "再次投票日期：2026年11月25日（周三）", c.brief(Count).Headline)
}
