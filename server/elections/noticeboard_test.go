package elections

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure/blocks"
	"gongzhi/internal/procedure/wording"
	"gongzhi/internal/record"
)

func TestBoardLinksACorrectionAndShowsNoneOfItsLocalNames(t *testing.T) {
	t.Parallel()
	differences := blocks.Join(blocks.Text("现更正如下。"), wording.ListDifferences("候选人：王小芬", "候选人：王小芳"))
	board := func(local bool) []boardNotice {
		notices := []record.Notice{
			{ID: "N.n3", Local: local, Successors: []record.NoticeSuccessor{{ID: "N.n9"}}},
			{ID: "N.n9", Local: local, Corrects: "N.n3", Body: differences},
		}
		return newBoardPage(record.Case{}, notices, calendar.Date{},
			calendar.Date{Year: 2026, Month: 11, Day: 2}).Notices
	}
	require.Contains(t, board(false)[0].Body.String(), "王小芳")
	require.NotContains(t, board(true)[0].Body.String(), "王小")
	require.Equal(t, board(true)[0].Anchor, board(true)[1].Later[0].ID)
}
