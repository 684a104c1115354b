package consent

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls"
	"gongzhi/internal/procedure"
)

func TestTheNoticeOfARulingHasTheDecisionAndTheStreetsReason(t *testing.T) {
	t.Parallel()
	for answer, decision := range map[procedure.Answer]string{
		procedure.Keep: "表决结果有效，按原计票结果公布。",
		Annul:          "本次表决无效，初步统计结果作废，项目不得据此启动。同一方案可以重新表决。",
	} {
		notice := Facts{Title: "外墙改造"}.RulingNotice(answer, "临河街道", "2026-12-02")
		require.Equal(t, procedure.Posted{
			What:   polls.RulingNotice,
			Title:  "外墙改造：异议处理决定",
			Signed: "临河街道",
			Until:  "2026-12-02",
			Text:   "对本次表决初步统计结果的异议成立。经临河街道审查，决定：" + decision,
		}, notice)

		ruled := event(procedure.TaskAnswered, procedure.Answered{Stage: Ruling.Name, Answer: answer})
		ruled.Note = "一张票录入有误"
		content, err := writeNotice(notice, nil, []procedure.Event{ruled})
		require.NoError(t, err)
		require.Equal(t, "理由：一张票录入有误。", content.Body.String())
		require.Equal(t, polls.Enclosed{Text: notice.Text + "理由：一张票录入有误。"}, content.Facts)
	}
}
