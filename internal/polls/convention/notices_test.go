package convention

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

func october(day int) calendar.Date {
	return calendar.Date{Year: 2026, Month: 10, Day: 1}.AddDays(day - 1)
}

func TestNoticesHaveTheTextAndTheMeetingsTimeAndPlace(t *testing.T) {
	t.Parallel()
	const form = `{"text":"第一条 遛狗牵绳。","office_phone":"010-5550100","meeting_day":"2026-10-12",` +
		`"meeting_time":"19:00","meeting_place":"社区礼堂"`
	written := func(what string, day int, more string) string {
		notice := procedure.Posted{What: what, From: october(day - 1).End()}
		added, err := Intake(nil).WriteNotice(notice, []byte(form+more+"}"), nil)
		require.NoError(t, err)
		return added.Body.String()
	}

	require.Equal(t, "联系电话：010-5550100\n附：公约草案\n第一条 遛狗牵绳。", written(NoticeOpinions, 1, ""))
	require.Equal(t, "联系电话：010-5550100\n附：公约全文\n第一条 遛狗牵绳。", written(NoticeAdopted, 30, ""))
	require.Equal(t,
		"会议时间：2026年10月12日（周一） 19:00\n会议地点：社区礼堂\n联系电话：010-5550100\n附：提请表决的公约\n第一条 遛狗牵绳。",
		written(NoticeMeeting, 1, ""))

	require.Contains(t, written(NoticeMeeting, 12, ""), "会议时间：另行通知", "that meeting had no quorum")
	require.Contains(t, written(NoticeMeeting, 12, `,"next_meeting_day":"2026-10-26"`), "10月26日（周一） 19:00")
	const quorate = `,"next_meeting_day":"2026-10-26","body":"households","eligible":3,"present":3`
	require.Contains(t, written(NoticeMeeting, 1, quorate), "10月12日", "a new draft has its own day")
}

func TestAnIncompleteOrShortMeetingNoticeIsWarnedOf(t *testing.T) {
	t.Parallel()
	warned := func(stage string, present int64, c Convening) (fields []string) {
		form := Form{Meeting: meeting(Households, 100, present, 0), Convening: c}
		for _, f := range checkConvening(form, stage, october(1), 10) {
			require.Equal(t, procedure.Warn, f.Level)
			fields = append(fields, f.Field)
		}
		return fields
	}

	inTime := Convening{MeetingDay: october(11), MeetingPlace: "礼堂"}
	require.Empty(t, warned(Draft.Name, 0, inTime))
	require.Equal(t, []string{"meeting_place", "meeting_day"}, warned(Draft.Name, 0, Convening{}))
	require.Equal(t, []string{"meeting_day"},
		warned(Draft.Name, 0, Convening{MeetingDay: october(10), MeetingPlace: "礼堂"}))

	require.Empty(t, warned(Assembly.Name, 0, Convening{}), "the attendance is not entered yet")
	require.Empty(t, warned(Assembly.Name, 51, Convening{}))
	require.Equal(t, []string{"next_meeting_day"}, warned(Assembly.Name, 50, inTime))
	require.Empty(t, warned(Assembly.Name, 50, Convening{NextMeetingDay: october(11)}))
}
