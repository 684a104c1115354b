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
	"gongzhi/procedure"
	"gongzhi/procedure/admission"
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
		"an execution": {
			"2026-11-10",
			func(c *wt.Harness) {
				admit(c)
				receive(c)
				// it ends when it is revoked
				c.Play(Admission, two(func(f *admission.Facts) { f.End = calendar.Date{} }))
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

// footprint counts what a case leaves in its history by itself.
func footprint(c *wt.Harness) *int {
	n := new(int)
	c.SetOnTimerScheduledListener(func(string, time.Duration) { *n++ })
	c.SetOnActivityStartedListener(func(*activity.Info, context.Context, converter.EncodedValues) { *n++ })
	c.SetOnLocalActivityStartedListener(func(*activity.Info, context.Context, []any) { *n++ })
	return n
}
