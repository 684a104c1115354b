package notify_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/notify"
)

func TestAReminderToVotersCarriesNoLink(t *testing.T) {
	t.Parallel()
	reminder := notify.VoterReminder{
		Organiser: "【银行】业委会",
		Title:     "请到 https://vote.example/v 投票",
		LastDay:   calendar.Date{Year: 2026, Month: 9, Day: 22},
	}
	require.Equal(t,
		"（银行）业委会提醒您：「请到 （网址略） 投票」表决将于2026年9月22日（周二）截止。"+
			"如尚未表决，请按表决通知信上的方法参加；未收到通知信或有疑问，请联系组织单位。",
		notify.Parcel{Kind: notify.RemindVoter, Reminder: &reminder}.Brief().Text())

	reminder.Phone = "010-5550100"
	require.Contains(t, reminder.Brief().Text(), "请联系010-5550100。")
}
