package polls

import (
	"encoding/json"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

func TestTheNoticesOfAVoteGiveItsDaysAndItsEnclosures(t *testing.T) {
	t.Parallel()
	frozen := calendar.Date{Year: 2026, Month: 11, Day: 2}
	events := slicex.Map([]procedure.Posted{
		{What: NoticeFrozen, From: frozen.Start()},
		{What: "vote", From: frozen.AddDays(1).Start()},
		{What: NoticeProvisional, Objections: "2026-12-21"},
		{What: NoticeProvisional, Objections: "2026-12-28"},
		{What: NoticeProvisional},
		{What: "roll", Objections: "2026-10-30"},
	}, func(notice procedure.Posted) procedure.Event {
		return procedure.NewEvent(procedure.NoticePosted, frozen.Start(), procedure.SystemEngine, "", notice)
	})
	events[1].Fields = json.RawMessage(`{"facts":{"files":["plan"]}}`)

	published, err := ReadPublished(events)
	require.NoError(t, err)
	require.Equal(t, frozen, published.Frozen)
	require.Equal(t, "2026-12-28", published.QueriesEnd.String(), "the latest provisional result that takes queries")
	require.Len(t, published.Enclosures, 1)
	require.Equal(t, "vote", published.Enclosures[0].Notice.What)
	require.Equal(t, []string{"plan"}, published.Enclosures[0].Files)
}

func TestTheDecisionOfAMeetingIsFoundWithoutItsCode(t *testing.T) {
	t.Parallel()
	events := slicex.Map([]procedure.Posted{
		{Title: "车棚改建：居民会议决定公告", Text: "通过"},
		{Title: "车棚改建：决算公告", Text: "决算"},
	}, func(notice procedure.Posted) procedure.Event {
		return procedure.NewEvent(procedure.NoticePosted, time.Unix(1, 0), procedure.SystemEngine, "", notice)
	})
	published, err := ReadPublished(events)
	require.NoError(t, err)
	require.Equal(t, "通过", published.Meeting)
}
