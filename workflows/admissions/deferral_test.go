package admissions

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	wt "gongzhi/workflows/workflowtest"
)

// deferralOn is the office's entry that a meeting on a day of September has put the case off.
func deferralOn(day int) procedure.Command {
	return procedure.Command{
		Action:   procedure.ActPause,
		Actor:    wt.Office,
		Ground:   procedure.GroundDeferred,
		Happened: &procedure.Happened{Day: calendar.Date{Year: 2026, Month: 9, Day: day}},
	}
}

// deferralScript has a meeting of 11 September put the case off, which the office enters three days later.
func deferralScript(name string, later ...wt.Scene) wt.Script {
	deferral := wt.Does("2026-09-14 10:00", "", deferralOn(11))
	return wt.Script{
		Name:   name,
		Start:  wt.Monday,
		Filing: two(unchanged),
		State:  procedure.Rejected,
		Scenes: slices.Concat(admitted()[:4], []wt.Scene{deferral}, later),
	}
}

// deferralScripts are the paths on which a later meeting decides a deferred case, or first sends it back.
func deferralScripts() []wt.Script {
	return []wt.Script{
		deferralScript("admission-deferred", wt.Says("2026-10-19 10:00", "decision", procedure.Object, wt.Meeting)),
		deferralScript("admission-deferred-returned",
			wt.Does("2026-10-19 10:00", "decision", procedure.Command{
				Action:   procedure.ActAnswer,
				Actor:    wt.Meeting,
				Answer:   procedure.Return,
				ReturnTo: "formal-review",
				Mode:     procedure.Straight,
			}),
			wt.Says("2026-10-20 10:00", "formal-review", procedure.Accept, wt.Office),
			wt.Says("2026-10-21 10:00", "decision", procedure.Object, wt.Meeting)),
	}
}

func TestDeferral_LastsFromItsMeetingUntilTheNextAnswer(t *testing.T) {
	t.Parallel()
	c := family.PerformOnce(t, family.Script("admission-deferred-returned"))

	resumed := wt.All[procedure.Clocked](c, procedure.ClockResumed)
	require.Len(t, resumed, 1)
	pause := resumed[0].Deadline.Pauses[0]
	require.Equal(t, "2026-09-11", calendar.DateOf(pause.From).String())
	require.Equal(t, "2026-10-19", calendar.DateOf(*pause.To).String())

	decisions := c.OpenedAt("decision", wt.Meeting.Unit)
	require.Equal(t, resumed[0].Deadline.Day.String(), decisions[1].Day)
}

func TestDeferral_OfADecisionOnAnObjectionEndsToo(t *testing.T) {
	t.Parallel()
	script := family.Script("admission-added-objects")
	deferral := wt.Does("2026-09-15 10:00", "", deferralOn(15))
	script.Scenes = slices.Insert(slices.Clone(script.Scenes), 6, deferral)

	c := family.Perform(t, script)

	require.Len(t, c.Of(procedure.ClockResumed), 1)
}

func TestDeferral_IsRefusedOnceTheMeetingHasDecided(t *testing.T) {
	c := wt.NewParallel(t)
	admit(c)
	c.Order("2026-10-13 09:00", deferralOn(11), "meeting.not_waiting")
	c.Order("2026-10-14 10:00", procedure.Command{Action: procedure.ActTerminate, Actor: wt.Operator}, "")

	require.Equal(t, procedure.Terminated, c.Play(Admission, two(unchanged)).State)
}
