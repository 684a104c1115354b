package admissions

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/procedure"
	wt "gongzhi/workflows/workflowtest"
)

// delisting is a scene in which a revision tells the case that it has removed the work from the list.
func delisting(moment string) wt.Scene {
	s := wt.Passes(moment)
	s.Signal = procedure.FamilySignal
	s.News = procedure.FamilyNews{Case: "XW-QD-2026-001", Outcome: procedure.Outcome{Asks: demandDelisting}}
	return s
}

// endingScripts returns the paths on which admitted work ends before its time, and an emergency that the streets are
// told of.
func endingScripts() []wt.Script {
	finishing := wt.Withdrawing(wt.Clerk)
	finishing.Ground = procedure.GroundFinished

	return []wt.Script{
		{
			Name:   "admission-delisted",
			Start:  wt.Monday,
			Filing: two(undecided),
			State:  procedure.Terminated,
			Scenes: append(admittedWith(admission.MonthlyReports),
				wt.Passes("2026-10-26 10:00"),
				delisting("2026-11-02 10:00")),
		},
		{
			Name:   "admission-finished",
			Start:  wt.Monday,
			Filing: two(undecided),
			State:  procedure.Cancelled,
			Scenes: append(admittedWith(admission.FinalReport), wt.Does("2026-11-02 10:00", "", finishing)),
		},
		{
			Name:   "admission-emergency-delisted",
			Start:  wt.Monday,
			Filing: emergency("2026-10-30"),
			State:  procedure.Terminated,
			Scenes: append(admitted()[:6], delisting("2026-09-15 10:00")),
		},
	}
}

func TestDelisting_LeavesACaseWhoseWorkIsNotListedOrIsOver(t *testing.T) {
	t.Parallel()
	for name, row := range map[string]struct {
		end  string
		step int
		at   string
	}{
		"before the publication": {end: "2026-09-30", step: 5, at: "2026-09-11 11:00"},
		"after the last day":     {end: "2026-09-09", step: 6, at: "2026-09-14 11:00"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			family.Perform(t, wt.Script{
				Start:  wt.Monday,
				Filing: emergency(row.end),
				Until:  "2026-10-15 00:00",
				State:  procedure.Completed,
				Scenes: slices.Insert(admitted(), row.step, delisting(row.at)),
			})
		})
	}
}

func TestEmergency_TheStreetsHearOfTheOrderUnlessTheWorkIsOver(t *testing.T) {
	t.Parallel()
	for end, want := range map[string][]string{"2026-09-07": wt.Streets, "2026-09-06": nil} {
		c := family.Perform(t, wt.Script{
			Start:  wt.Monday,
			Filing: emergency(end),
			State:  procedure.Terminated,
			Scenes: []wt.Scene{wt.Terminates("2026-09-07 10:00")},
		})

		var told []string
		for _, sent := range wt.All[procedure.Copied](c, procedure.CaseCopied) {
			if sent.To.Role == procedure.StreetOffice {
				told = append(told, sent.To.Unit)
				require.Contains(t, sent.Why, "自 2026年9月7日（周一）起先行开展")
			}
		}
		require.Equal(t, want, told, end)
	}
}
