package elections

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/server/elections"
	"gongzhi/test/sim"
)

func TestElection_TheBoardShowsABallotThatFailedByOneVoter(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilPoll("一站")
		require.Equal(t, elections.QuorumView{
			Voters:  1000,
			Basis:   "收回的选票",
			Share:   "0.00%",
			Rule:    "超过 1/2",
			Need:    501,
			Missing: 501,
		}, *e.Row().Quorum)
		e.Vote(500, map[string]int{"主甲": 400})
		row := e.Row()
		require.Equal(t, elections.BallotOutcome{State: "failed", Label: "选举不成立"}, *row.Outcome)
		require.Equal(t, "failed", row.Parts[3].State)
		require.Equal(t, []string{"failed", "held", "held"}, e.states("vote", "second_ballot", "handover"))
		require.Equal(t, []string{"500", "50.00%", "501", "1", "选举不成立"},
			e.LastCells("投票率", "参加投票", "投票率", "至少须参加", "还差（人）", "本场结果"))
		require.Equal(t, []string{"2026-11-22 没有成立", "选举不成立"}, e.LastCells("进度", "投票、计票，当场公布结果", "投票结果"))
		require.Equal(t, elections.StreetTotal{
			Street:    "合计",
			Elections: 1,
			Failed:    1,
			Turnouts: []elections.ModeTurnout{
				{Mode: "all_voters", Label: "全体有选举权的居民", Voters: 1000, Took: 500, Share: "50.00%"},
			},
		}, e.Totals().Total)

		e.Do(e.Street, "new_day", "submit", sim.Object{"day": "2026-12-06"})
		require.Equal(t, []string{"coming"}, e.states("vote"), "the new day's vote is still to be held")
	})
}

func TestElection_NobodyIsShownAsElectedBeforeTheWitnessConfirms(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilPoll("一站")
		e.Sheet("一站", 501, 501, map[string]int{"主甲": 300, "副甲": 300, "委甲": 300, "委乙": 251, "委戊": 300, "委丙": 250})
		result := e.Board().Ballots[0].Result
		require.False(t, result.Confirmed)
		require.NotContains(t, result.Text, "当选")
		require.Equal(t, "待监票人确认", e.Row().Outcome.Label)
		require.Equal(t, 1, e.Totals().Total.Waiting)
		e.To("2026-11-23")
		require.Equal(t, []string{"running"}, e.states("vote"))

		e.Confirm()
		result = e.Board().Ballots[0].Result
		require.True(t, result.Confirmed)
		members := result.Offices[2]
		require.Equal(t, []int64{251, 0, 1}, []int64{members.Need, members.Votes[2].Missing, members.Votes[3].Missing})
		require.Equal(t, elections.BallotOutcome{State: "decided", Label: "当选 5 人"}, *e.Row().Outcome)
		require.Equal(t, []string{"1", "50.10%"}, e.LastCells("街道合计", "已选出", "投票率（全体有选举权的居民）"))
		e.To("2026-12-03")
		require.Equal(t, []string{"done", "skipped"}, e.states("vote", "second_ballot"))
		require.Equal(t, []string{"2026-12-02 不需要"}, e.LastCells("进度", "另行选举的最后一天"))
	})
}

func TestElection_ASecondBallotIsDoneOnlyOnceItIsHeld(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilPoll("一站")
		e.Vote(600, map[string]int{"主甲": 400, "副甲": 400, "委甲": 400, "委戊": 400, "委乙": 200, "委丙": 100})
		require.Equal(t, "当选 4 人，须另行选举", e.Row().Outcome.Label)
		require.Contains(t, readRoster(t, e.Street), "居委会尚缺 1 人")
		require.Equal(t, []string{"主乙", "副乙", "委丙", "委乙"}, e.Choices("standing"))
		require.Equal(t, []string{"主甲", "副甲", "委戊", "委甲"}, e.Choices("elected"))
		e.To("2026-12-03")
		require.Equal(t, []string{"done", "late", "held"}, e.states("vote", "second_ballot", "handover"))
		require.Equal(t, "late", e.Row().Parts[3].State)
		require.NotContains(t, e.ResidentsPage(), "投票日<br>")

		e.Submit("arrange", sim.Object{"next": "2026-12-04"})
		require.Equal(t, "2026-12-04", e.Row().NextDay)
		require.Contains(t, e.ResidentsPage(), "投票日<br>2026年12月4日")
		require.NotContains(t, e.ResidentsPage(), "此后已再次投票")
		e.To("2026-12-04")
		e.Vote(550, map[string]int{"委乙": 300})
		require.Contains(t, e.ResidentsPage(), "此后已再次投票")
		require.NotContains(t, e.ResidentsPage(), "投票日<br>")
		require.Equal(t, []string{"done"}, e.states("second_ballot"))
		require.Equal(t, []string{"2026-12-04 已办"}, e.LastCells("进度", "另行选举的最后一天"))
		require.NotContains(t, readRoster(t, e.Street), "尚缺")
		require.Equal(t, elections.StreetTotal{
			Street:    "合计",
			Elections: 1,
			Decided:   1,
			Turnouts: []elections.ModeTurnout{
				{Mode: "all_voters", Label: "全体有选举权的居民", Voters: 1000, Took: 600, Share: "60.00%"},
			},
		}, e.Totals().Total)
	})
}

func TestElection_TheBoardNamesAVoidBoxAndLeavesItOut(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilPoll("一站", "二站")
		e.Sheet("一站", 300, 300, EvenVotes(200, "主甲"))
		e.Sheet("二站", 300, 300, EvenVotes(200, "主甲"))
		require.Empty(t, e.Row().Boxes)
		require.Zero(t, e.Row().Quorum.Missing)
		e.Decided(e.Street, StageVoidBox, Boxes("二站"))
		require.Equal(t, int64(201), e.Row().Quorum.Missing)
		require.Contains(t, e.Row().Boxes[0], "二站：票箱已作废")
		require.Equal(t, e.Row().Boxes, e.LastCells("进度", "说明"))
	})
}
