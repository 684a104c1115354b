package elections

import (
	"testing"

	wt "gongzhi/workflows/workflowtest"
)

func TestTheDayOfEntryChangesNoDeadline(t *testing.T) {
	t.Parallel()
	const (
		holdsUpPoll = "no law sets its day: it is due at once, because the poll waits for it"
		endsAtPoll  = "its task ends when the poll begins, and that is less than three working days later"
	)
	family.CheckLateEntry(t, wt.LateEntry{
		FromEntry: map[string]string{
			"objections":  wt.RunsHere,
			"revetting":   holdsUpPoll,
			"poll_ruling": holdsUpPoll,
		},
		Unplayed: map[string]string{
			"election/candidates_meeting":        endsAtPoll,
			"election/place":                     endsAtPoll,
			"election/proxies":                   endsAtPoll,
			"election/stand_down":                endsAtPoll,
			"by-election/candidates_meeting":     endsAtPoll,
			"by-election/proxies":                endsAtPoll,
			"by-election/stand_down":             endsAtPoll,
			"election-complaint/recount":         "the scripts end it only with answers that take effect on the platform",
			"election-complaint/reseat_district": "the scripts only decline it, which is done on the platform",
		},
	})
}
