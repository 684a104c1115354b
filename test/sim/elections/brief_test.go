package elections

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/slicex"
	"gongzhi/server/elections"
	"gongzhi/test/sim"
)

// briefRows returns the rows of a table, each with its cells joined by spaces.
func briefRows(table hook.BriefTable) []string {
	return slicex.Map(table.Rows, func(row hook.BriefRow) string { return strings.Join(row.Cells, " ") })
}

func TestTypistsWitnessAndStreetAreEachShownTheirPartOfACount(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		waitingFor := func(by *sim.Actor) []string {
			var now elections.VotingNow
			by.Get("/elections/voting").Must().Into(&now)
			require.Len(t, sim.DutiesOf(by), len(now.Communities[0].SecondEntries))
			return now.Communities[0].SecondEntries
		}
		e.UntilArranged("一站")
		e.To("2026-11-22") // nobody has recorded the candidates' meeting
		e.ClosePolls()
		require.Empty(t, waitingFor(e.Witness))
		sheet := e.sheetOf("一站", 850, 850, ScriptedWinners)
		e.PostSheet(e.Organiser, 1, sheet).Must()
		require.Equal(t, []string{"一站"}, waitingFor(e.Witness))
		require.Empty(t, waitingFor(e.Organiser), "the first typist cannot be the second")

		e.PostSheet(e.Witness, 1, sheet).Must()
		e.W.Observe()
		b := sim.TaskAs(e.Case, e.Witness, "witness").Brief
		require.Equal(t, "待您确认：选举有效，5 个名额已选满", b.Headline)
		require.Contains(t, briefRows(b.Tables[0]), "委员 委甲 700")
		e.Confirm()

		b = sim.TaskAs(e.Case, e.Street, "review").Brief
		require.Equal(t, "选举有效，5 个名额已选满", b.Headline)
		require.Equal(t, "投票日2026年11月22日（周日），850/1,000 人投票（需 ≥ 501 人）", b.Note)
		require.ElementsMatch(t, []string{
			"主任 主甲 600", "副主任 副甲 600", "委员 委甲 700", "委员 委乙 650", "委员 委戊 600",
		}, briefRows(b.Tables[0]))
		require.Equal(t, &hook.BriefBar{Value: 600, Need: 426, Total: 850}, b.Tables[0].Rows[0].Bar)
		require.Contains(t, b.Tables[1].Title, "最高 200 票")
		require.True(t, b.Tables[1].Folded)
		require.Subset(t, FindingTexts(b.Findings), []string{
			"warn 候选人见面会未登记。请向选举委员会核实是否举行。已举行的，由社区在办件的「更多」中办理「补登候选人见面会」。",
			"ok 居民委员会中有妇女成员", "ok 无选举结果申诉",
		})
		require.NotContains(t, b.Fields, "proxies")
		require.Nil(t, sim.TaskAs(e.Case, e.W.Auditor, "review").Brief, "only its holder gets it")

		text := sim.RequireWords(t, sim.ApprovalText(e.Case, e.Street), "5 个名额已选满", "主任主甲600")
		require.NotContains(t, text, "提名方式：")

		e.Recounts(e.Street, 1)
		e.Vote(850, WinnersBut("委乙", 604))

		tables := sim.TaskAs(e.Case, e.Street, "review").Brief.Tables
		require.Contains(t, briefRows(tables[0]), "委员 委乙 604")
		require.Equal(t, []string{"委员 委乙 650 604"}, briefRows(tables[len(tables)-1]))
	})
}

func TestTheApprovalOfAPartyElectionShowsVotesOfficesAndCorrections(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		p := FileScriptedParty(w)
		p.Nominate()
		sim.SendAnswer(p.Case, "approve", procedure.Agree, sim.Reply{}).Must()
		sim.StepTo(p.Case, "meeting")
		meeting := sim.Object{
			"held":     w.Today(),
			"due":      50,
			"present":  50,
			"issued":   50,
			"returned": 50,
			"votes":    PartyVotes(45, 40, 10, 38),
		}
		sim.SendAnswer(p.Case, "meeting", procedure.Submit, sim.Reply{Form: meeting, Attach: true}).Must()
		p.Recheck(PartyVotes(45, 40, 10, 38)).Must()
		sim.SendAnswer(p.Case, "session", procedure.Submit, sim.Reply{
			Form:   sim.Object{"secretary": "于二"},
			Attach: true,
		}).Must()
		require.Empty(t, sim.TaskAs(p.Case, p.Street, "approval").Changes, "what the steps have filled in is no change")
		sim.Correct(p.Case, p.Secretary, sim.Object{"votes": PartyVotes(45, 40, 10, 36)}).Must()
		sim.ConfirmCorrection(p.Case)

		task := sim.TaskAs(p.Case, p.Street, "approval")
		require.Equal(t, "应选委员 3 人，当选 3 人", task.Brief.Headline)
		require.Equal(t, []string{"委员 丁一 45", "书记 于二 40", "委员 李四 36", "未当选 王三 10"}, briefRows(task.Brief.Tables[0]))
		require.Len(t, task.Changes, 1)
		change := task.Changes[0]
		require.Equal(t, []procedure.ChangedValue{
			{Field: "votes", Title: "得票 · 李四 · 赞成票", Was: "38", Now: "36"},
		}, change.Values)
		require.Contains(t, change.By, p.Secretary.Name)
		require.NotEmpty(t, change.Why)
		sim.RequireWords(t, sim.ApprovalText(p.Case, p.Street), "书记于二40", "得票 · 李四 · 赞成票3836", "原因："+change.Why)
	})
}
