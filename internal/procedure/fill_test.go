package procedure_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/wording"
)

func TestFill(t *testing.T) {
	t.Parallel()
	values := map[string]string{"社区": "槐荫{日期}", "人数": "5"}
	for text, want := range map[string]string{
		"{社区}应选 {人数} 人，特此公告。\n附名单": "槐荫{日期}应选 5 人，特此公告。\n附名单",
		"应选 {人数} 人，{日期}投票，特此公告。":   "应选 5 人，特此公告。",
		"应选 {人数} 人，{日期}投票。特此公告。":   "应选 5 人。特此公告。",
		"{日期}投票。应选 {人数} 人；截止于{日期}": "应选 5 人",
	} {
		notice := procedure.Posted{Title: "{人数} 人", Text: text}.Fill(func(name string) string { return values[name] })
		require.Equal(t, want, notice.Text)
		require.Equal(t, "5 人", notice.Title)
		line, _ := wording.EventText(
			procedure.NewEvent(procedure.NoticePosted, time.Time{}, procedure.SystemEngine, "", notice),
		)
		if text[:8] == "{社区}" {
			require.Empty(t, notice.Missing)
			require.Equal(t, "发布公告《5 人》。", line)
			continue
		}
		require.Equal(t, []string{"日期"}, notice.Missing)
		require.Equal(t, "发布公告《5 人》。公告不完整：缺少「日期」，有关语句未刊出，请核实后另行公告。", line)
	}
}
