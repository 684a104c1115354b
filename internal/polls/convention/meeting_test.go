package convention

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

var published = calendar.Date{Year: 2026, Month: 6, Day: 2}

func TestAMeetingFollowsItsNotice(t *testing.T) {
	t.Parallel()
	today := versions.Latest()
	day := published.AddDays
	var none calendar.Date

	for name, c := range map[string]struct {
		form      Form
		published calendar.Date
		want      string
	}{
		"on the tenth day": {Form{Version: today, Held: day(10)}, published, ""},
		"on the ninth day": {Form{Version: today, Held: day(9)}, published, "warn convention.short_notice"},
		"before it":        {Form{Version: today, Held: day(-1)}, published, "block convention.held"},
		"earlier on paper": {Form{Version: today, Called: day(-11), Held: day(-1)}, published, ""},
		"only on paper":    {Form{Version: today, Called: day(-11), Held: day(-1)}, none, ""},
		"on the same day": {
			Form{Version: today, Called: day(-1), Held: day(-1)}, none, "warn convention.short_notice",
		},
		"afterwards":       {Form{Version: today, Called: day(0), Held: day(-1)}, none, "block convention.held"},
		"no day is known":  {Form{Version: today, Held: day(-1)}, none, "block convention.called"},
		"version 2, early": {Form{Version: 2, Held: day(-1)}, published, "block convention.held"},
		"version 2, short": {Form{Version: 2, Held: day(0)}, published, "warn convention.short_notice"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			got := ""
			for _, f := range checkNoticePeriod(c.form, c.published, 10) {
				got += string(f.Level) + " " + f.Code
			}
			require.Equal(t, c.want, got)
		})
	}
}

func TestTheLastNoticeOfTheWorkflowCallsTheMeeting(t *testing.T) {
	t.Parallel()
	post := func(days int, by procedure.Actor, notice procedure.Posted) procedure.Event {
		return procedure.NewEvent(procedure.NoticePosted, published.AddDays(days).Start(), by, "", notice)
	}
	_, notice := Facts{}.DisplayNotice(NoticeMeeting)
	events := []procedure.Event{
		post(-30, procedure.SystemEngine, notice),
		post(0, procedure.SystemEngine, notice),
		post(12, procedure.Actor{User: "operator"}, notice),
	}

	s, err := Fold(events)
	require.NoError(t, err)
	require.Equal(t, published, s.Called)

	s, err = Fold(append(events, post(20, procedure.SystemEngine, Facts{}.PaperNotice(NoticeMeeting))))
	require.NoError(t, err)
	require.Zero(t, s.Called, "the platform does not know when a notice was posted on paper")
}

func TestANoticeThatWasPostedOnPaperAnnouncesNoTimeOrPlace(t *testing.T) {
	t.Parallel()
	form := []byte(`{"version": 3, "title": "居民公约", "why": "养犬", "text": "遛狗牵绳。"}`)
	_, published := Facts{}.DisplayNotice(NoticeMeeting)

	here, err := writeNotice(published, form, nil)
	require.NoError(t, err)
	onPaper, err := writeNotice(Facts{}.PaperNotice(NoticeMeeting), form, nil)
	require.NoError(t, err)

	require.Contains(t, here.Body.String(), "会议时间")
	require.NotContains(t, onPaper.Body.String(), "会议时间")
}

func TestThePlannedDayOfAMeetingIsProposedOnceItHasCome(t *testing.T) {
	t.Parallel()
	form := Form{Convening: Convening{MeetingDay: published.AddDays(10)}}

	require.Equal(t, map[string]any{"called_on": "2026-06-02"},
		proposeMeetingDays(form, State{Called: published}, published.AddDays(9)))
	require.Equal(t, map[string]any{"held": "2026-06-12"}, proposeMeetingDays(form, State{}, published.AddDays(10)))
}
