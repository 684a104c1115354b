package cases

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/cases/standing"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/wording"
	"gongzhi/internal/record"
)

// A wait says what is left of it as long as it has an end and goes on.
func TestWaitViews(t *testing.T) {
	t.Parallel()
	now := time.Date(2026, 9, 21, 10, 0, 0, 0, calendar.Zone)
	until := now.AddDate(0, 0, 3)
	waits := waitViews(procedure.Procedure{}, []record.Wait{
		{Wait: "vote", Until: &until},
		{Wait: "answer"},
		{Wait: "over", Until: &until, Closed: &now},
	}, now)
	require.Equal(t, &wording.TimeLeft{Text: "剩余 3 日", Tone: wording.ToneNormal}, waits[0].Left)
	require.Nil(t, waits[1].Left)
	require.Nil(t, waits[2].Left)
	require.Equal(t, "今天到期", wording.DaysLeft(now.Add(time.Minute), now).Text)
}

func TestADeadlineOnADayOffIsDueOnThatDay(t *testing.T) {
	t.Parallel()
	sunday := calendar.Date{Year: 2026, Month: 11, Day: 1}
	d := calendar.Deadline{
		Day:  sunday,
		Due:  sunday.End(),
		Rule: calendar.Rule{Period: calendar.Period{Unit: calendar.Workday}},
	}
	for before, want := range []string{"今天到期", "剩余 1 日", "剩余 2 日", "剩余 1 个工作日"} {
		left := timeLeftAt(d, calendar.Official(), sunday.AddDays(-before).Start().Add(time.Hour))
		require.Equal(t, want, wording.FormatTimeLeft(left, "").Text)
	}
}

func TestAWaitForABeginningNamesItsDay(t *testing.T) {
	t.Parallel()
	first := calendar.Date{Year: 2027, Month: 4, Day: 20}.Start()
	now := first.AddDate(0, 0, -5)
	p := procedure.Procedure{WaitTexts: procedure.WaitTexts{Beginnings: map[string]string{"start": ""}}}
	waits := waitViews(p, []record.Wait{{What: "start", Until: &first}, {What: "display", Until: &first}}, now)
	require.Equal(t, []string{"2027-04-20", ""}, []string{waits[0].Begins, waits[1].Begins})
	said := wording.Situation{
		Now:   now,
		State: procedure.Running,
		Waits: []procedure.Waiting{{For: "等待事项开始", Until: &first, Begins: true}},
	}.Say()
	require.Contains(t, said.Text, "当前等待 事项开始，4月20日")
}

func TestACaseThatWaitsForADaySaysWhatHappensOnIt(t *testing.T) {
	t.Parallel()
	texts := procedure.WaitTexts{Beginnings: map[string]string{"start": "发布采购公告"}}
	day := time.Date(2026, time.September, 24, 0, 0, 0, 0, calendar.Zone)
	waits := []record.Wait{{What: "start", Until: &day}}
	said, _ := standing.DescribePlannedStart(procedure.Procedure{WaitTexts: texts}, waits, day.AddDate(0, 0, -9))
	require.Equal(t, "当前等待至 9月24日（周四） 发布采购公告。", said.Text)
}

func TestALongTermMatterDoesNotWaitForItsEnd(t *testing.T) {
	t.Parallel()
	said, _ := standing.DescribePlannedStart(procedure.Procedure{},
		[]record.Wait{{What: "execution", Outside: true}}, time.Time{})
	require.Equal(t, "长期执行，无结束日期。", said.Text)
}
