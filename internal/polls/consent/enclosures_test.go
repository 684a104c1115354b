package consent

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls"
	"gongzhi/internal/procedure"
)

func TestANoticeEnclosesOnlyWhatIsMarkedAsPublic(t *testing.T) {
	t.Parallel()
	const text = "已支付40万元"
	files := []string{"file"}
	for name, c := range map[string]struct {
		notice string
		answer procedure.Answered
		says   string
		facts  any
	}{
		"progress": {
			notice: NoticeProgress,
			answer: procedure.Answered{Stage: Works.Name, Answer: Disclose, Public: true},
			says:   text,
			facts:  polls.Enclosed{Text: text, Files: files},
		},
		"accounts": {
			notice: NoticeAccounts,
			answer: procedure.Answered{Stage: Accounts.Name, Answer: procedure.Submit, Public: true},
			says:   "决算（1 个文件）",
			facts:  polls.Enclosed{Text: text, Files: files},
		},
		"the plan without the opinion": {
			notice: NoticeVote,
			answer: procedure.Answered{Stage: Scheme.Name, Answer: procedure.Submit, Public: true},
			says:   "方案全文",
			facts:  polls.Enclosed{Files: files},
		},
		"not marked": {
			notice: NoticeProgress,
			answer: procedure.Answered{Stage: Works.Name, Answer: Disclose},
			says:   "在公示栏张贴",
			facts:  nil,
		},
	} {
		answered := procedure.NewEvent(procedure.TaskAnswered, time.Time{}, procedure.SystemEngine, "", c.answer)
		answered.Note, answered.Files = text, files
		content, err := writeEnclosure(procedure.Posted{What: c.notice}, nil, []procedure.Event{answered})
		require.NoError(t, err, name)
		require.Contains(t, content.Body.String(), c.says, name)
		require.Equal(t, c.facts, content.Facts, name)
		if c.facts == nil || c.notice == NoticeVote {
			require.NotContains(t, content.Body.String(), text, name)
		}
	}
}

func TestANoticeWithNothingToEncloseNamesNoFiles(t *testing.T) {
	t.Parallel()
	answered := []procedure.Event{
		event(procedure.TaskAnswered, procedure.Answered{Stage: Accounts.Name, Answer: procedure.Submit, Public: true}),
	}
	content, err := writeNotice(procedure.Posted{What: NoticeAccounts}, nil, answered)
	require.NoError(t, err)
	require.Equal(t, "决算由组织者在公示栏张贴。", content.Body.String())

	content, err = writeNotice(procedure.Posted{What: NoticeRoll}, nil, answered)
	require.NoError(t, err)
	require.Zero(t, content)
}
