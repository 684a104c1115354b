package grant

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
	"gongzhi/procedure/purchase"
)

func TestNoticeVoidsTheEarlierList(t *testing.T) {
	t.Parallel()
	for _, what := range []string{PaperList, PaperNobody} {
		for answer, want := range map[procedure.Answer]string{purchase.Hold: "因异议成立，此前公示的拟资助名单作废。", procedure.Agree: ""} {
			left := procedure.NewEvent(procedure.StageLeft, time.Time{}, procedure.SystemEngine, "", procedure.Left{Stage: Objections.Name, Answer: answer})
			text, err := intake{}.Names(procedure.Posted{What: what}, []byte(`{}`), []procedure.Event{left})
			require.NoError(t, err)
			require.Equal(t, want, text)
		}
	}
}
