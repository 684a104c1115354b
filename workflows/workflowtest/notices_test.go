package workflowtest

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
)

func TestConformance_NoticesAnUnfilledVariable(t *testing.T) {
	t.Parallel()
	notice := procedure.Posted{Title: "公告", Text: "定于{选举日}投票。"}
	require.Equal(t, []string{"the notice 公告 has the placeholder {选举日}"}, noticeFaults(notice))
	require.Equal(t, []string{"the notice 公告 has no value for 选举日"},
		noticeFaults(notice.Fill(func(string) string { return "" })))
	require.Empty(t, noticeFaults(notice.Fill(func(string) string { return "11月22日" })))
}

func TestConformance_NoticesAPeriodThatIsOver(t *testing.T) {
	t.Parallel()
	notice := procedure.Posted{Title: "名单", From: At("2026-11-02 10:00"), Objections: "2026-11-09"}
	require.Empty(t, noticeFaults(notice))
	notice.Objections = "2026-11-01"
	require.Equal(t, []string{"the notice 名单 announces a period that ended on 2026-11-01"}, noticeFaults(notice))
}
