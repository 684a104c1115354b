package elections

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/test/sim"
)

func (e *ScriptedElection) actionsOf(reader *sim.Actor) []cases.ActionView {
	var page cases.CaseDetail
	reader.Get("/cases/" + e.Number).Must().Into(&page)
	return page.Actions
}

// hintOf returns what a reader is told follows the first answer of a stage.
func (e *ScriptedElection) hintOf(reader *sim.Actor, stage string) string {
	task := e.OpenTask(stage).ID
	return slicex.First(e.actionsOf(reader), func(a cases.ActionView) bool { return a.Task == task }).Next
}

func TestShown_NoActionOfAnotherPost(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilGroupedPoll()
		offered := func(reader *sim.Actor) []string {
			return slicex.FilterMap(e.actionsOf(reader), func(a cases.ActionView) (string, bool) {
				return a.Label, !a.Irrelevant && a.Action != procedure.ActAnswer
			})
		}
		require.ElementsMatch(t, []string{"催办", "抄送"}, offered(e.Witness))
		require.Subset(t, offered(e.Organiser), []string{"中止投票", "再次投票改期"})
	})
}

func TestShown_NoBranchThatCannotHappen(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilRoll()
		require.Contains(t, e.hintOf(e.Organiser, "roll"), "提名")
		require.NotContains(t, e.hintOf(e.Organiser, "roll"), "党组织")
	})
}

func TestShown_NoVotesOfAFailedBallot(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilPoll("一站")
		e.Sheet("一站", 400, 400, EvenVotes(300, FiveWinners...))
		hint := e.hintOf(e.Witness, "witness")
		e.Confirm()
		require.NotContains(t, e.LastNotice("选举结果"), "主甲")
		require.Equal(t, "下一步：公布结果，另定日期重新投票。", hint)
		require.NotContains(t, e.ResidentsPage(), "暂不投票")
	})
}

func TestShown_NoFigureThatNobodyEntered(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilElected()
		require.Regexp(t, `主甲\D+\d+\D*—\D*—`, e.Paper("report", "&id=1"))
		require.Contains(t, string(e.Street.Get("/elections/"+e.Number).Body), `"no_against":true`)
	})
}
