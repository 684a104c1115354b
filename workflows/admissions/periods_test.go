package admissions

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/procedure"
	wt "gongzhi/workflows/workflowtest"
)

func extending(days int) procedure.Command {
	return procedure.Command{Action: procedure.ActExtend, Actor: wt.Operator, Days: days}
}

// suspendedHearingScript has hearings that are suspended for two weeks. Nobody answers them, or the joint review.
func suspendedHearingScript() wt.Script {
	return wt.Script{
		Name:   "admission-suspended-hearing",
		Start:  wt.Monday,
		Filing: two(unchanged),
		State:  procedure.Rejected,
		Scenes: []wt.Scene{
			wt.Says("2026-09-07 10:00", "formal-review", procedure.Accept, wt.Office),
			wt.Does("2026-09-07 11:00", "", wt.Suspending),
			wt.Does("2026-09-21 10:00", "", wt.Continuing),
			wt.Passes("2026-09-30 01:00"),
			wt.Says("2026-10-16 10:00", "decision", procedure.Object, wt.Meeting),
		},
	}
}

// extendedEmergencyScript has an emergency that would lapse after 20 September. Its period is extended during the joint
// review, and again with the task of the decision. It gets the days for the meeting's entry too, and lapses
// nevertheless.
func extendedEmergencyScript() wt.Script {
	return wt.Script{
		Name:   "admission-emergency-extended",
		Start:  wt.Monday,
		Filing: emergency("2026-10-30"),
		State:  procedure.Lapsed,
		Scenes: []wt.Scene{
			wt.Says("2026-09-07 10:00", "formal-review", procedure.Accept, wt.Office),
			wt.Does("2026-09-15 10:00", "", extending(2)),
			wt.Does("2026-09-22 10:00", "decision", extending(5)),
			wt.Passes("2026-10-01 01:00"),
			wt.Says("2026-10-15 10:00", "funding", procedure.Paid, wt.Clerk),
			wt.Says("2026-10-16 10:00", "handover", procedure.Received, wt.Director("0101"), wt.Director("0102")),
		},
	}
}

// lateEntryScript has an emergency that is before the meeting when its period ends on 20 September.
func lateEntryScript(name string, end procedure.CaseState, scenes ...wt.Scene) wt.Script {
	return wt.Script{
		Name:   name,
		Start:  wt.Monday,
		Filing: emergency("2026-10-30"),
		State:  end,
		Scenes: append(
			[]wt.Scene{wt.Says("2026-09-07 10:00", "formal-review", procedure.Accept, wt.Office)},
			scenes...),
	}
}

func periodScripts() []wt.Script {
	return []wt.Script{
		suspendedHearingScript(),
		extendedEmergencyScript(),
		lateEntryScript("admission-emergency-entered-late", procedure.Terminated,
			wt.Passes("2026-09-15 01:00"),
			wt.Passes("2026-09-17 01:00"),
			wt.Says("2026-09-21 10:00", "decision", procedure.Agree, wt.Meeting),
			wt.Says("2026-09-21 11:00", "publication", procedure.Publish, wt.Office),
			wt.Terminates("2026-10-09 10:00")),
		lateEntryScript("admission-emergency-lapsed", procedure.Lapsed,
			wt.Says("2026-10-08 10:00", "funding", procedure.Paid, wt.Clerk),
			wt.Says("2026-10-09 10:00", "handover", procedure.Received, wt.Director("0101"), wt.Director("0102"))),
	}
}

func TestEmergency_GetsTimeForTheMeetingsEntryOnce(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"admission-emergency-entered-late", "admission-emergency-lapsed"} {
		c := family.PerformOnce(t, family.Script(name))

		var lastDays []string
		for _, moved := range wt.All[procedure.Clocked](c, procedure.ClockRedated) {
			if moved.Clock == procedure.EmergencyClock {
				lastDays = append(lastDays, moved.Deadline.Day.String())
			}
		}
		require.Equal(t, []string{"2026-09-28"}, lastDays, name)
	}
}

// lastDays returns, by stage, the last day that its tasks have shown in the end.
func lastDays(c *wt.Harness) map[string]string {
	stages, days := map[string]string{}, map[string]string{}
	for _, opened := range wt.All[procedure.Opened](c, procedure.TaskOpened) {
		stages[opened.Task], days[opened.Stage] = opened.Stage, opened.Day
	}
	for _, redated := range wt.All[procedure.Redated](c, procedure.TaskRedated) {
		days[stages[redated.Task]] = redated.Day
	}
	return days
}

// copiesTo returns when a role has got its copies.
func copiesTo(c *wt.Harness, role procedure.Role) (times []string) {
	for _, e := range c.Of(procedure.CaseCopied) {
		if wt.Payload[procedure.Copied](e).To.Role == role {
			times = append(times, wt.When(e))
		}
	}
	return times
}

func TestSuspend_LaterStagesKeepTheirDays(t *testing.T) {
	t.Parallel()
	require.Equal(t, map[string]string{
		"formal-review":     "2026-09-10",
		"street-hearing":    "2026-09-29",
		"community-hearing": "2026-09-29",
		"joint-review":      "2026-10-14",
		"decision":          "2026-10-19",
	}, lastDays(family.PerformOnce(t, suspendedHearingScript())))
}

func TestEmergency_AnExtensionMovesTheLapseAndItsTasks(t *testing.T) {
	t.Parallel()
	c := family.PerformOnce(t, extendedEmergencyScript())

	days := lastDays(c)
	require.Equal(t, "2026-09-18", days["joint-review"], "three working days before the 22nd")
	require.Equal(t, "2026-09-30", days["decision"])
	require.Equal(t, []string{"2026-09-20 09:00", "2026-09-28 09:00", "2026-10-10 09:00"},
		copiesTo(c, procedure.DepartmentClerk), "two working days before each last day that was near")
	require.Equal(t, []string{
		"2026-09-15 10:00", "2026-09-20 09:00", "2026-09-22 10:00", "2026-09-28 09:00", "2026-09-30 23:59",
		"2026-10-10 09:00", "2026-10-14 00:00",
	}, copiesTo(c, procedure.AdmissionOffice))
}

func TestEmergency_PublishedWorkIsNotWarnedOfOrExtended(t *testing.T) {
	c := wt.NewParallel(t)
	c.Say("2026-09-07 10:00", "formal-review", wt.Office, procedure.Accept, "")
	c.Say("2026-09-16 10:00", "joint-review", wt.Member("XW-JW"), procedure.Object, "")
	c.Say("2026-09-16 11:00", "decision", wt.Meeting, procedure.Agree, "")
	c.Say("2026-09-16 12:00", "publication", wt.Office, procedure.Publish, "")
	c.Order("2026-09-21 10:00", extending(2), "extend.none")
	c.Order("2026-09-21 11:00", procedure.Command{Action: procedure.ActTerminate, Actor: wt.Operator}, "")
	c.Play(Admission, emergency("2026-10-30"))

	require.Equal(t, []string{"2026-09-21 11:00"}, copiesTo(c, procedure.DepartmentClerk), "only its debt at the end")
}

// A hearing cannot outlast the emergency, and gets the rest of its days when that is extended.
func TestEmergency_ASuspendedHearingWaitsForAnExtension(t *testing.T) {
	c := wt.NewParallel(t)
	c.Say("2026-09-07 10:00", "formal-review", wt.Office, procedure.Accept, "")
	c.Order("2026-09-07 11:00", wt.Suspending, "")
	c.Order("2026-09-17 10:00", wt.Continuing, "")
	c.Order("2026-09-17 11:00", extending(0), "extend.days")
	c.Order("2026-09-17 12:00", extending(10), "")
	c.Order("2026-09-18 10:00", procedure.Command{Action: procedure.ActTerminate, Actor: wt.Operator}, "")
	c.Play(Admission, emergency("2026-10-30"))

	var days []string
	for _, redated := range wt.All[procedure.Clocked](c, procedure.ClockRedated) {
		if redated.Title == admission.CommunityHearing.Title {
			days = append(days, redated.Deadline.Day.String())
		}
	}
	require.Equal(t, []string{"2026-09-20", "2026-09-23"}, days)
}

func TestCorrection_AHeldHearingKeepsItsDays(t *testing.T) {
	c := wt.NewParallel(t)
	f := two(unchanged)
	slip := wt.Slip{
		By:        wt.Clerk,
		Before:    f.Facts,
		Right:     map[string]any{"fen": 100_000},
		Rework:    &procedure.Rework{Stages: []string{"formal-review"}},
		Confirmer: wt.Office,
	}
	c.Say("2026-09-07 10:00", "formal-review", wt.Office, procedure.Accept, "")
	c.At("2026-09-08 10:00", func() { c.Send(slip.Corrected("").Acts(c)[0], c.Must) })
	c.Order("2026-09-11 10:00", procedure.Command{Action: procedure.ActDropCorrection, Actor: wt.Clerk}, "")
	c.Order("2026-09-17 10:00", procedure.Command{Action: procedure.ActTerminate, Actor: wt.Operator}, "")
	c.Play(Admission, f)

	require.Equal(t, "2026-09-17", lastDays(c)["community-hearing"], "four working days were left")
}
