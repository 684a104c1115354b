package smallpapers

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/document"
	"gongzhi/internal/document/documenttest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

func TestTemplates(t *testing.T) { documenttest.Check(t, Kinds(nil)...) }

func TestAcceptanceNoteFollowsTheCase(t *testing.T) {
	at := time.Date(2026, time.October, 19, 2, 0, 0, 0, time.UTC)
	c := document.Case{
		Form: []byte(`{"title":"音响","supplier":"东风商行","amount":300000,"final":310000,"why_over":"加了话筒","accepted_on":"2026-10-18"}`),
	}
	c.State = procedure.Executing

	// step answers the open task, if there is one, and opens the next.
	step := func(answer procedure.Answer, next string) string {
		n := len(c.Tasks)
		if n > 0 {
			last := &c.Tasks[n-1]
			last.State = record.TaskDone
			last.Answer = answer
			last.Opinion = "少一只话筒"
			last.ClosedAt = &at
		}
		c.Tasks = append(c.Tasks, record.Task{Stage: next, State: record.TaskOpen, Seq: int64(n + 1), OpenedAt: at})
		found, err := listAcceptance(t.Context(), c)
		require.NoError(t, err)
		if !found[0].Exists() {
			return ""
		}
		data, err := found[0].Data(t.Context())
		require.NoError(t, err)
		return documenttest.Text(t, defineAcceptance(), data)
	}
	require.Empty(t, step("", "approval"))
	require.Contains(t, step("agree", "acceptance"), "□ 合格")
	require.Contains(t, step("rework", "acceptance"), "2026年10月19日登记：少一只话筒")
	require.Contains(t, step("submit", "overrun_approval"), "3,100.00 元（人民币叁仟壹佰元整）超出批准金额 100.00 元。原因：加了话筒。重新审批完成前不得支付")
	require.NotContains(t, step("object", "acceptance"), "3,100.00")

	step("submit", "overrun_approval")
	require.Contains(t, step("agree", "payment"), "已重新批准")
	step("redo", "acceptance")
	require.Empty(t, step("revise", "revision"))
}
