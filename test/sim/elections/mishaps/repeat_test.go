package mishaps

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	electionapi "gongzhi/server/elections"
	"gongzhi/test/sim"
	"gongzhi/test/sim/elections"
)

// votedAfterPreselection plays to a result. 主戊 has failed the vetting; the pre-selection has put 主甲 before 主乙,
// and 主丙 before 主丁.
func votedAfterPreselection(e *elections.ScriptedElection) {
	names := append([]string{"主丙", "主丁", "主戊"}, elections.ScriptedNames...)
	untilVetting(e, names...)
	e.Send(e.Street, "vetting", "agree", elections.Decisions(names, "主戊", "gang", elections.UnfitReason)).Must()
	e.To("2026-11-16")
	e.Preselect()
	e.Decided(e.Organiser, elections.StageAddStation, sim.Object{"added": []sim.Object{{"name": "二站", "place": "学校"}}})
	e.To("2026-11-22")
	e.Sheet("二站", 10, 10, nil)
	e.Vote(850, elections.ScriptedWinners)
	e.To("2026-11-23")
}

func TestRepeat_ThePreselectionStandsWhenOnlyTheVoteIsRepeated(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		votedAfterPreselection(e)
		again := e.Annul("count").RepeatOn("2026-12-06")
		e.Refused(again.TryFinal(sim.Object{
			"people": elections.ScriptedPeople(append([]string{"主丁"}, elections.ScriptedNames[1:]...)...),
		}), "election.vote_order", "主甲")
		require.Len(t, again.Form()["stations"], 2, "with the one that was added")
		again.PublishFinal("一站")
		require.Contains(t, again.LastNotice("正式候选人公告"), "主任（应选 1 人）：主甲、主乙")
		again.Decided(e.Organiser, "stand_down", sim.Object{"withdrawn": []string{"主乙"}})
		require.Contains(t, again.LastNotice("候选人变动"), "主任（应选 1 人）：主甲、主丙")
		again.To("2026-12-06")
		writeIn(again, "主戊")
		e.Refused(again.Try(e.Street, "write_in_vetting", "agree", nil), "election.check", "主戊是否合格")
	})
}

func TestRepeat_AFailedVettingStandsWhenPeopleAreNominatedAgain(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		votedAfterPreselection(e)
		again := e.Annul("candidates").RepeatOn("2026-12-20")
		require.NotContains(t, again.Form(), "ranking")
		for _, path := range []string{"", "/events"} {
			require.NotContains(t, string(e.Organiser.Get("/cases/"+again.Number+path).Must().Body),
				elections.UnfitReason)
		}
		names := append([]string{"主戊"}, elections.ScriptedNames[1:]...)
		nominees := sim.Object{"people": elections.ScriptedPeople(names...)}
		require.Contains(t, again.Checked(e.Organiser, "nomination", nominees), "主戊此前资格审查不合格")
		again.Send(e.Organiser, "nomination", "submit", nominees).Must()
		again.To("2026-12-04")
		require.Contains(t, again.Checked(e.Street, "vetting", sim.Object{}), elections.UnfitReason)
		e.Refused(again.Send(e.Street, "vetting", "agree", elections.Decisions(names, "", "", "")),
			"election.reason", "此前审查不合格")
	})
}

func TestRepeat_TheProgrammeCountsWhatStands(t *testing.T) {
	for want, repeat := range map[string]bool{
		"1 个社区已选出新一届居民委员会，共 1 个；1 个经重新选举产生":       true,
		"0 个社区已选出新一届居民委员会，共 1 个；1 个选举无效，重新选举尚未办结": false,
	} {
		t.Run(want, func(t *testing.T) {
			elections.ScriptElection(t, func(e *elections.ScriptedElection) {
				programme := e.Another(e.Street, "election-programme", sim.Object{
					"communities": []string{elections.ScriptedCommunity},
					"parts":       "committee",
					"term":        7,
					"day":         "2026-11-22",
					"chooser":     "representatives",
				})
				e.W.Observe()
				e.Case = e.W.Case(sim.EventsOf[procedure.Child](programme.Case, procedure.ChildOpened)[0].Value.Case)
				e.UntilClosed()
				again := e.Annul("count").RepeatOn("2026-12-06")
				if repeat {
					voteAgain(again, "2026-12-06", 850, elections.ScriptedWinners)
					again.HandOver()
				}
				programme.Do(e.Street, "conclude", "submit", nil)
				require.Equal(t, want, programme.Case.Case.Result)
			})
		})
	}
}

func TestRuling_AReviewSaysThatAnAnnulmentStands(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilElected()
		complaint, government := e.Complain(nil), government(e)
		complaint.Do(e.Street, "decide", "annul", nil)
		complaint.Do(e.Street, "annul", "submit", sim.Object{"scope": "whole", "ground": "count", "reason": "经查属实"})
		review := e.Another(government, "election-complaint", e.About(sim.Object{
			"round":    "appeal",
			"appeals":  complaint.Number,
			"received": e.W.Today(),
		}))
		require.Contains(t, review.OpenTask("decide_district").Subject, "重新选举照常举行")
		review.Do(government, "decide_district", "keep", nil)
		require.Contains(t, review.LastNotice("申诉复核结果"), "无效认定不撤销")
		require.Empty(t, e.Seated())
	})
}

func TestRuling_AnElectionWhoseAnnulmentCannotBeReadIsInDoubt(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilFiled()
		void := e.Another(e.Street, "election-void", e.About(nil))
		void.Do(e.Street, "annul", "submit", sim.Object{"scope": "winners", "winners": []string{"主甲"}, "reason": "贿选"})

		store := e.W.Program.Store
		setForm := func(form string) {
			statement := "UPDATE filings SET form = " + form + " WHERE case_number = ?"
			require.NoError(t, store.DB().Write(t.Context()).Exec(statement, void.Number).Error)
		}
		setForm("'?' || form")

		const doubt = "有无更正无法确认"
		for _, isGivenUp := range []bool{false, true} {
			require.Equal(t, "结果无法确认", e.Row().Outcome.Label)
			require.Contains(t, e.Board().Rulings[0].Text, doubt)
			require.Contains(t, e.ResidentsPage(), doubt)
			require.Equal(t, 1, e.Totals().Total.Waiting)
			require.Equal(t, isGivenUp, e.Totals().Partial == "")
			require.NotContains(t, e.Cells("计票", "当选"), []string{"当选"})
			require.True(t, e.Street.Get("/committees").Mentions(doubt))
			e.Refused(e.PaperAs(e.Street, "certificates", ""), "election.in_doubt", doubt)
			require.True(t, e.Street.Get("/cases/"+e.Number).Mentions(doubt))
			e.Paper("report", "", doubt, "结果无法确认")
			require.NoError(t, store.GiveUpCase(t.Context(), void.Number))
		}

		setForm("substr(form, 2)")
		require.NoError(t, store.ClearSuspicion(t.Context(), void.Number))
		require.Contains(t, e.Row().Outcome.Label, "部分当选无效")
	})
}

func TestRuling_TheBoardTheTotalsAndTheWorkbookApplyRulingsAndVoidBoxes(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilPoll("一站", "二站")
		e.Sheet("一站", 600, 600, elections.EvenVotes(400, elections.FiveWinners...))
		e.Sheet("二站", 300, 300, elections.EvenVotes(200, elections.FiveWinners...))
		e.Decided(e.Street, elections.StageVoidBox, elections.Boxes("二站"))
		e.Submit("count", nil)
		e.Confirm()
		chair := func() []string { // votes, and whether he is elected
			rows := e.Cells("计票", "姓名", "赞成票", "当选")
			return rows[slices.IndexFunc(rows, func(r []string) bool { return r[0] == "主甲" })][1:]
		}
		total := electionapi.StreetTotal{
			Street:    "合计",
			Elections: 1,
			Decided:   1,
			Turnouts: []electionapi.ModeTurnout{
				{Mode: "all_voters", Label: "全体有选举权的居民", Voters: 1000, Took: 600, Share: "60.00%"},
			},
		}
		require.Equal(t, total, e.Totals().Total)
		require.Equal(t, []string{"400", "当选"}, chair())
		stations := e.Cells("投票率", "投票站", "收回选票", "本场结果")
		require.Contains(t, stations[1][2], "作废")
		require.Equal(t, []string{"全部", "600", "当选 5 人"}, stations[2])

		part := e.Another(e.Street, "election-void", e.About(nil))
		require.Contains(t, e.LastCells("进度", "说明")[0], "正在认定")
		part.Do(e.Street, "annul", "submit", sim.Object{"scope": "winners", "winners": []string{"主甲"}, "reason": "贿选"})
		require.Contains(t, e.Row().Outcome.Label, "部分当选无效")
		require.Contains(t, e.Row().Rulings[0].Text, "主甲的当选")
		require.Equal(t, []string{"400", ""}, chair())
		require.Equal(t, []string{"0", "1"}, e.LastCells("街道合计", "已选出", "须再次投票"))
		require.Equal(t, []string{e.Row().Outcome.Label}, e.LastCells("进度", "投票结果"))
		require.Equal(t, []string{"4"}, e.LastCells("构成", "当选（人）"))

		e.Annul("count")
		total.Decided, total.Failed = 0, 1
		total.Turnouts = nil
		require.Equal(t, total, e.Totals().Total)
		require.Equal(t, []string{"0", "1"}, e.LastCells("街道合计", "已选出", "不成立或无效"))
		require.Equal(t, []string{"选举无效"}, e.LastCells("投票率", "本场结果"))
		require.NotContains(t, e.Cells("计票", "当选"), []string{"当选"})
		require.Equal(t, []string{"0"}, e.LastCells("构成", "当选（人）"))
	})
}
