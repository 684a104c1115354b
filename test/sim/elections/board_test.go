package elections

import (
	"bytes"
	"net/http"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"github.com/xuri/excelize/v2"

	electionapi "gongzhi/features/elections/api"
	"gongzhi/test/sim"
)

// row is the election's row on the street's board.
func (e *scriptedElection) row() electionapi.ElectionRow {
	var page struct{ Items []electionapi.ElectionRow }
	e.street.Get("/elections").Into(&page)
	require.Len(e.t, page.Items, 1)
	return page.Items[0]
}

func (e *scriptedElection) totals() (t electionapi.ElectionTotals) {
	e.street.Get("/elections/totals").Into(&t)
	return t
}

// lastCells returns some columns of the last row of a sheet of the workbook.
func (e *scriptedElection) lastCells(sheet string, heads ...string) []string {
	rows := e.cells(sheet, heads...)
	return rows[len(rows)-1]
}

// cells returns some columns of a sheet of the workbook, without the headings.
func (e *scriptedElection) cells(sheet string, heads ...string) (all [][]string) {
	book, err := excelize.OpenReader(bytes.NewReader(e.street.Do(http.MethodGet, "/elections.xlsx", nil).Must().Body))
	require.NoError(e.t, err)
	defer func() { require.NoError(e.t, book.Close()) }()
	rows, err := book.GetRows(sheet)
	require.NoError(e.t, err)

	for _, row := range rows[1:] {
		row = append(row, make([]string, len(rows[0]))...)
		var cells []string
		for _, head := range heads {
			require.Contains(e.t, rows[0], head)
			cells = append(cells, row[slices.Index(rows[0], head)])
		}
		all = append(all, cells)
	}

	return all
}

func TestElection_TheBoardShowsABallotThatFailedByOneVoter(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilPoll("一站")
		require.Equal(t, electionapi.QuorumView{
			Voters:  1000,
			Basis:   "收回的选票",
			Share:   "0.00%",
			Rule:    "超过 1/2",
			Need:    501,
			Missing: 501,
		}, *e.row().Quorum)
		e.vote(500, map[string]int{"主甲": 400})
		row := e.row()
		require.Equal(t, electionapi.BallotOutcome{State: "failed", Label: "选举不成立"}, *row.Outcome)
		require.Equal(t, "failed", row.Parts[3].State)
		require.Equal(t, []string{"failed", "held", "held"}, e.states("vote", "second_ballot", "handover"))
		require.Equal(t, []string{"500", "50.00%", "501", "1", "选举不成立"},
			e.lastCells("投票率", "参加投票", "投票率", "至少须参加", "还差（人）", "本场结果"))
		require.Equal(t, []string{"2026-11-22 没有成立", "选举不成立"}, e.lastCells("进度", "投票、计票，当场公布结果", "投票结果"))
		require.Equal(t, electionapi.StreetTotal{
			Street:    "合计",
			Elections: 1,
			Failed:    1,
			Voters:    1000,
			Took:      500,
			Share:     "50.00%",
		}, e.totals().Total)

		e.do(e.street, "new_day", "submit", sim.Object{"day": "2026-12-06"})
		require.Equal(t, []string{"coming"}, e.states("vote"), "the new day's vote is still to be held")
	})
}

func TestElection_NobodyIsShownAsElectedBeforeTheWitnessConfirms(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilPoll("一站")
		e.sheet("一站", 501, 501, map[string]int{"主甲": 300, "副甲": 300, "委甲": 300, "委乙": 251, "委戊": 300, "委丙": 250})
		e.submit("count", nil)
		result := e.board().Ballots[0].Result
		require.False(t, result.Confirmed)
		require.NotContains(t, result.Text, "当选")
		require.Equal(t, "待监票人确认", e.row().Outcome.Label)
		require.Equal(t, 1, e.totals().Total.Waiting)
		e.to("2026-11-23")
		require.Equal(t, []string{"running"}, e.states("vote"))

		e.do(e.witness, "witness", "agree", nil)
		result = e.board().Ballots[0].Result
		require.True(t, result.Confirmed)
		members := result.Offices[2]
		require.Equal(t, []int64{251, 0, 1}, []int64{members.Need, members.Votes[2].Missing, members.Votes[3].Missing})
		require.Equal(t, electionapi.BallotOutcome{State: "decided", Label: "当选 5 人"}, *e.row().Outcome)
		require.Equal(t, []string{"1", "501", "50.10%"}, e.lastCells("街道合计", "已选出", "参加投票", "投票率"))
		e.to("2026-12-03")
		require.Equal(t, []string{"done", "skipped"}, e.states("vote", "second_ballot"))
		require.Equal(t, []string{"2026-12-02 不需要"}, e.lastCells("进度", "另行选举的最后一天"))
	})
}

func TestElection_ASecondBallotIsDoneOnlyOnceItIsHeld(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilPoll("一站")
		e.vote(600, map[string]int{"主甲": 400, "副甲": 400, "委甲": 400, "委戊": 400, "委乙": 200, "委丙": 100})
		require.Equal(t, "当选 4 人，须另行选举", e.row().Outcome.Label)
		require.Equal(t, []string{"主乙", "副乙", "委丙", "委乙"}, e.choices("standing"))
		require.Equal(t, []string{"主甲", "副甲", "委戊", "委甲"}, e.choices("elected"))
		e.to("2026-12-03")
		require.Equal(t, []string{"done", "late", "held"}, e.states("vote", "second_ballot", "handover"))
		require.Equal(t, "late", e.row().Parts[3].State)

		e.submit("arrange", sim.Object{"next": "2026-12-04"})
		e.to("2026-12-04")
		e.vote(550, map[string]int{"委乙": 300})
		require.Equal(t, []string{"done"}, e.states("second_ballot"))
		require.Equal(t, electionapi.StreetTotal{
			Street:    "合计",
			Elections: 1,
			Decided:   1,
			Voters:    1000,
			Took:      600,
			Share:     "60.00%",
		}, e.totals().Total)
	})
}

func TestElection_TheBoardNamesAVoidBoxAndLeavesItOut(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilPoll("一站", "二站")
		e.sheet("一站", 300, 300, evenVotes(200, "主甲"))
		e.sheet("二站", 300, 300, evenVotes(200, "主甲"))
		require.Empty(t, e.row().Boxes)
		require.Zero(t, e.row().Quorum.Missing)
		e.decided(e.street, stageVoidBox, boxes("二站"))
		require.Equal(t, int64(201), e.row().Quorum.Missing)
		require.Contains(t, e.row().Boxes[0], "二站：票箱已作废")
		require.Equal(t, e.row().Boxes, e.lastCells("进度", "说明"))
	})
}
