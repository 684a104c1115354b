package election

import (
	"testing"

	"gongzhi/internal/procedure"
)

func metOn(t *testing.T, date string) edit { return func(f *Form) { f.MetOn = day(t, date) } }

func TestLateMeeting_ReplacesNoRecordedMeeting(t *testing.T) {
	t.Parallel()
	const refusal = "block election.meeting_recorded met_on 已登记"

	inTime := newCase(t).listed()
	inTime.on("2026-11-19").pass(Meeting, procedure.Submit)
	inTime.open().expect(LateMeeting, metOn(t, "2026-11-20"), refusal)

	late := newCase(t).listed().open().submit(LateMeeting, metOn(t, "2026-11-19"))
	late.expect(LateMeeting, metOn(t, "2026-11-20"), refusal)
}

func TestLateMeeting_WarnsOfADayBeforeTheFinalList(t *testing.T) {
	t.Parallel()
	c := newCase(t).listed().open()

	c.expect(LateMeeting, metOn(t, "2026-11-16"))
	c.expect(LateMeeting, metOn(t, "2026-11-15"), "warn election.meeting_before_list met_on 2026年11月16日")
}
