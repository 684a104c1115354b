package consent

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/rules"
)

func figures(t *testing.T) map[string]int64 {
	t.Helper()
	pack, err := rules.Load(PackID)
	require.NoError(t, err)
	figs := map[string]int64{}
	for key, f := range pack.Figures {
		figs[key] = f.Value
	}
	return figs
}

// The notice names the days on which people vote: from the end of the notice, for thirty days, both ends as people say them.
func TestNoticePaper(t *testing.T) {
	t.Parallel()
	form := good()
	form.Effect, form.Extension, form.Revisable = "更换外墙保温，预算 60 万元，从维修资金列支。", 10, true
	facts, err := form.Facts(procedure.Actor{Unit: "0103", Role: procedure.OwnersCommittee}, 3)
	require.NoError(t, err)
	facts.Host = HostName("听雨社区", facts.Organiser)
	schedule, err := facts.Schedule(figures(t))
	require.NoError(t, err)
	dates, err := schedule.From(calendar.Official(), time.Date(2026, 9, 23, 11, 0, 0, 0, calendar.Zone))
	require.NoError(t, err)
	p, err := facts.NoticePaper(dates, "")
	require.NoError(t, err)
	require.Equal(t, "听雨社区业主委员会", p.Signed)
	require.Equal(t, "2026-10-08", p.Until)
	for _, says := range []string{
		"一、表决什么\n是否同意？", "二、通过后做什么、多少钱、谁出\n" + form.Effect,
		"三、什么时候表决\n2026年10月9日（周五） 00:00 至 2026年11月9日（周一） 24:00。参与不足规定比例的，表决期延长一次，共 10 日。",
		"四、怎样表决", "投票口令信", "不接受委托", "五、怎样计票", "3/4",
	} {
		require.Contains(t, p.Text, says)
	}
	facts.Platform = "省级业主电子表决系统"
	schedule, err = facts.Schedule(figures(t))
	require.NoError(t, err)
	dates, err = schedule.From(calendar.Official(), time.Date(2026, 9, 23, 11, 0, 0, 0, calendar.Zone))
	require.NoError(t, err)
	require.Nil(t, dates.Voting, "the platform sets the days")
	p, err = facts.NoticePaper(dates, "")
	require.NoError(t, err)
	require.Contains(t, p.Text, "此后在省级业主电子表决系统表决")
	require.NotContains(t, p.Text, "投票口令信")
}

// n days after the last day, which is over at 24:00; a day off moves the end to the next working day.
func TestExtended(t *testing.T) {
	t.Parallel()
	closes := time.Date(2026, 12, 3, 0, 0, 0, 0, calendar.Zone) // 12-02, 24:00
	for days, last := range map[int]string{1: "2026-12-03", 2: "2026-12-04", 3: "2026-12-07", 15: "2026-12-17"} {
		d, err := procedure.Extended(calendar.Official(), closes, days)
		require.NoError(t, err)
		require.Equal(t, last, d.Day.String(), days)
	}
}
