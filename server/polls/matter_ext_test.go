package polls_test

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/pollstest"
	"gongzhi/internal/procedure"
	"gongzhi/server/servertest"
)

func TestTheCaseOfAVoteBeginsWithItsTurnoutAndThenItsResult(t *testing.T) {
	t.Parallel()
	w := pollstest.Opened(t)
	firstFact := func() procedure.MatterFact {
		d := servertest.Read[cases.CaseDetail](t,
			w.As("director").Do(http.MethodGet, "/cases/"+servertest.PollNumber, nil))
		return d.Matter.Facts[0]
	}
	for _, no := range []string{"0001", "0002", "0003", "0004", "0005", "0006", "0007", "0008", "0009"} {
		w.Votes(no, ballot.Yes)
	}
	w.Votes("0010", ballot.No)
	require.Equal(t, procedure.MatterFact{Title: "已投票", Text: "10/12 人"}, firstFact())

	w.Counted()
	require.Equal(t, procedure.MatterFact{Title: "计票结果", Text: "通过（初步统计结果），参与 10/12 人，同意 9/10 人"}, firstFact())

	w = voted(withRoll(t, []int64{30_000, 5_000, 5_000, 5_000}, withholding), 4, 0)
	require.Equal(t, "未通过（初步统计结果），参与 4/4 人，同意 3/4 人，同意的面积未达到规定比例", firstFact().Text)
}
