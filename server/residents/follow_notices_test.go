package residents_test

import (
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/server/residents"
	"gongzhi/server/servertest"
)

func TestAResidentReadsWhatHisCaseHasPublished(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.CalledBack()
	w.Record(servertest.ReportNumber, procedure.TaskClosed, procedure.Dropped{Task: "t3"}) // nobody has a task

	follow := func() residents.Followed {
		return servertest.Read[residents.Followed](t, w.Client().Do(http.MethodPost, "/public/cases/follow",
			servertest.Object{"code": residents.CodeOf(servertest.LampKey)}))
	}
	require.Equal(t, "正在办理。", follow().Sentence)

	w.Record(servertest.ReportNumber, procedure.CasePhased, procedure.Phased{State: procedure.Executing})
	require.Equal(t, "已批准，正在执行。", follow().Sentence)
	notice := procedure.Posted{
		Notice: "n1",
		Title:  "协商通知：增设座椅",
		Text:   "定于10月20日在活动室召开议事会。",
		From:   w.Now.Add(time.Minute),
	}

	w.Record(servertest.ReportNumber, procedure.NoticePosted, notice)
	seen := follow()
	require.Contains(t, seen.Sentence, "协商通知：增设座椅")
	require.Equal(t, notice.Text, seen.Steps[len(seen.Steps)-1].Note)
}
