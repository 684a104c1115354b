package wording

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

func TestSayLeft(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		left calendar.Left
		card string
		text string
		tone Tone
	}{
		{calendar.Left{Unit: calendar.Workday, N: 3}, "", "剩余 3 个工作日", ToneNormal},
		{calendar.Left{Unit: calendar.Day, N: 3}, procedure.CardYellow, "剩余 3 日", ToneYellow},
		{calendar.Left{Unit: calendar.Workday, N: 1}, "", "剩余 1 个工作日", ToneYellow},
		{calendar.Left{Unit: calendar.Hour, N: 1}, "", "剩余 1 小时", ToneNormal},
		{calendar.Left{Unit: calendar.Workday}, "", "今天到期", ToneYellow},
		{calendar.Left{Unit: calendar.Day, Late: true, Overdue: 16}, procedure.CardRed, "超期 16 日", ToneRed},
		{calendar.Left{Unit: calendar.Workday, Late: true}, "", "已超期", ToneRed},
		{calendar.Left{Unit: calendar.Workday, N: 6, Provisional: true}, "", "剩余 6 个工作日（暂定）", ToneNormal},
	} {
		require.Equal(t, TimeLeft{Text: c.text, Tone: c.tone, Late: c.left.Late}, FormatTimeLeft(c.left, c.card))
	}
}
