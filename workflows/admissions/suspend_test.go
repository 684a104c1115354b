package admissions

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"go.temporal.io/sdk/activity"
	"go.temporal.io/sdk/converter"

	"gongzhi/calendar"
	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/procedure"
	wt "gongzhi/workflows/workflowtest"
)

// However long a case is suspended, nothing is added to its history: nothing has to be taken to a new run. What people
// still send it, copies above all, is theirs, as at any other time.
func TestSuspend_ALongOneDoesNotGrow(t *testing.T) {
	for name, x := range map[string]struct {
		day  string
		play func(c *wt.Harness)
	}{
		"a review": {"2026-09-08", func(c *wt.Harness) { c.Trial(wt.Deciding(wt.StageA)) }},
		"an execution without ordered reports": {
			"2026-11-10",
			func(c *wt.Harness) {
				admit(c)
				receive(c)
				// it ends when it is revoked
				c.Play(Admission, two(func(f *admission.Facts) { f.End, f.Reports = calendar.Date{}, "" }))
			},
		},
	} {
		for _, still := range []bool{true, false} {
			t.Run(fmt.Sprintf("%s, suspended: %t", name, still), func(t *testing.T) {
				c := wt.NewParallel(t)
				left, grown := footprint(c), 0
				if still {
					c.Order(x.day+" 10:00", wt.Suspending, "")
				}
				c.At(x.day+" 10:01", func() { grown = -*left - int(c.Head()) })
				c.At("2036-01-02 10:00", func() { grown += *left + int(c.Head()) })
				c.Order("2036-01-02 10:01", procedure.Command{Action: procedure.ActTerminate, Actor: wt.Operator}, "")
				x.play(c)
				if still {
					require.Zero(t, grown)
				} else {
					require.Positive(t, grown, "the control: one that runs does leave something")
				}
			})
		}
	}
}

// The days of the work are fixed, so its periods go on through a suspension. Nobody is reminded meanwhile.
func TestSuspend_TheWorkLeavesTheListOnItsDayAndNobodyIsLateForAReport(t *testing.T) {
	c := wt.NewParallel(t)
	admit(c)
	receive(c)
	c.Order("2026-11-10 10:00", wt.Suspending, "")
	reminders := 0
	c.At("2026-11-10 10:01", func() { reminders = c.Count(procedure.TaskReminded) })
	c.At("2026-12-29 09:00", func() { require.Equal(t, reminders, c.Count(procedure.TaskReminded)) })
	c.Order("2026-12-29 10:00", wt.Continuing, "")
	for period := range 2 {
		report := procedure.Command{Action: procedure.ActAnswer, Actor: wt.Director("0101"), Answer: procedure.Report}
		c.Again("2026-12-29 11:00", "progress", "0101", period, report, "")
	}

	require.Equal(t, procedure.Completed, c.Play(Admission, two(unchanged)).State)
	require.Equal(t, "2026-12-21 00:00", wt.When(c.Of(procedure.ListPublished)[1]))
	for _, answer := range wt.All[procedure.Answered](c, procedure.TaskAnswered) {
		require.False(t, answer.Late, answer.Title)
	}
}

// footprint counts what a case leaves in its history by itself.
func footprint(c *wt.Harness) *int {
	n := new(int)
	c.SetOnTimerScheduledListener(func(string, time.Duration) { *n++ })
	c.SetOnActivityStartedListener(func(*activity.Info, context.Context, converter.EncodedValues) { *n++ })
	c.SetOnLocalActivityStartedListener(func(*activity.Info, context.Context, []any) { *n++ })
	return n
}
