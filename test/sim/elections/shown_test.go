package elections

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/procedure"
	"gongzhi/procedure/slicex"
	"gongzhi/test/sim"
)

func (e *scriptedElection) actionsOf(reader *sim.Actor) []cases.ActionView {
	var page cases.CaseDetail
	reader.Get("/cases/" + e.Number).Must().Into(&page)
	return page.Actions
}

// hintOf returns what a reader is told follows the first answer of a stage.
func (e *scriptedElection) hintOf(reader *sim.Actor, stage string) string {
	task := e.open(stage).ID
	return slicex.First(e.actionsOf(reader), func(a cases.ActionView) bool { return a.Task == task }).Next
}

func TestShown_NoActionOfAnotherPost(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilShortPoll()
		offered := func(reader *sim.Actor) []string {
			return slicex.FilterMap(e.actionsOf(reader), func(a cases.ActionView) (string, bool) {
				return a.Label, !a.Irrelevant && a.Action != procedure.ActAnswer
			})
		}
		require.ElementsMatch(t, []string{"催办", "抄送"}, offered(e.witness))
		require.Subset(t, offered(e.organiser), []string{"中止投票", "再次投票改期"})
	})
}

func TestShown_NoBranchThatCannotHappen(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilRoll()
		require.Contains(t, e.hintOf(e.organiser, "roll"), "提名")
		require.NotContains(t, e.hintOf(e.organiser, "roll"), "党组织")
	})
}

func TestShown_NoVotesOfAFailedBallot(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilPoll("一站")
		e.sheet("一站", 400, 400, evenVotes(300, fiveWinners...))
		e.submit("count", nil)
		hint := e.hintOf(e.witness, "witness")
		e.do(e.witness, "witness", "agree", nil)
		require.NotContains(t, e.lastNotice("选举结果"), "主甲")
		require.Equal(t, "下一步：公布结果，另定日期重新投票。", hint)
		require.NotContains(t, e.residentsPage(), "暂不投票")
	})
}

func TestShown_NoFigureThatNobodyEntered(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilElected()
		require.Regexp(t, `主甲\D+\d+\D*—\D*—`, e.paper("report", "&id=1"))
		require.Contains(t, string(e.street.Get("/elections/"+e.Number).Body), `"no_against":true`)
	})
}
