package caserun_test

import (
	"context"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"go.temporal.io/sdk/activity"
	"go.temporal.io/sdk/converter"

	"gongzhi/internal/procedure"
	wt "gongzhi/workflows/workflowtest"
)

// The record and the plans while the database is down.

// future is a day that is still to come on the wall: the test engine lets a local activity be tried again only before a
// moment of the case's time, and compares that moment with the wall.
const future = "2099-09-07"

// outage plays a small case whose database fails when an answer comes, and counts the activities that
// operators can see.
func outage(t *testing.T, failures, blind int) (*wt.Harness, map[string]int) {
	t.Helper()
	c := wt.New(t, future+" 09:00")
	visible := map[string]int{}
	c.SetOnActivityStartedListener(func(info *activity.Info, _ context.Context, _ converter.EncodedValues) {
		visible[info.ActivityType.Name]++
	})

	c.At(future+" 10:00", func() {
		c.Mu.Lock()
		c.FailingAppends, c.FailingCalendars = failures, blind
		c.Mu.Unlock()
		for _, u := range wt.Streets {
			cmd := wt.Agreeing(wt.Street(u))
			cmd.Task = c.Task("b", u).Task
			c.Send(cmd, c.Must)
		}
	})

	c.Say("2099-09-08 10:00", "c", wt.Meeting, procedure.Agree, "")
	require.Equal(t, procedure.Completed, c.Trial(chaining(stageB, stageC)).State)
	require.Zero(t, c.FailingAppends)
	require.Zero(t, c.FailingCalendars)
	return c, visible
}

// What a person causes is recorded by whoever sent the command; the relay repeats it until the database takes it.
func TestRecord_AnOutageLosesNothing(t *testing.T) {
	t.Parallel()
	calm, _ := outage(t, 0, 0)
	rough, _ := outage(t, 9, 0)

	same(t, calm, rough)
}

// A sender who dies with the reply in his hands: whoever speaks next, and the clock, carry what is
// missing with their own.
func TestRecord_ALostReplyLosesNothing(t *testing.T) {
	t.Parallel()
	played := func(deaf int, next string) *wt.Harness {
		c := wt.New(t, "2026-09-07 09:00")
		c.At("2026-09-07 10:00", func() {
			c.LostReplies = deaf
			c.Send(procedure.Command{
				Action: procedure.ActAnswer,
				Task:   c.Task("b", "XW-01").Task,
				Actor:  wt.Street("XW-01"),
				Answer: procedure.Agree,
			}, c.Must)
		})
		c.At("2026-09-07 10:02", func() { require.Equal(t, 1-deaf, c.Count(procedure.TaskAnswered)) })
		c.Say(next, "b", wt.Street("XW-02"), procedure.Agree, "")
		c.At(next[:10]+" 10:30", func() { require.Equal(t, 2, c.Count(procedure.TaskAnswered)) })
		c.Say(next[:10]+" 11:00", "c", wt.Meeting, procedure.Agree, "")
		c.Trial(chaining(stageB, stageC))
		return c
	}

	same(t, played(0, "2026-09-07 10:05"), played(1, "2026-09-07 10:05"))
	same(t, played(0, "2026-09-14 10:00"), played(1, "2026-09-14 10:00")) // reminders come between
}

// The clock sends what a reply has carried only when its sender has lost it.
func TestRecord_TheClockSendsWhatIsNew(t *testing.T) {
	t.Parallel()
	played := func(deaf int) (sent []procedure.EventType) { // the first event of each Record
		c := wt.New(t, "2026-09-07 09:00")
		c.At("2026-09-07 10:00", func() {
			c.LostReplies = deaf
			c.SetOnActivityStartedListener(func(info *activity.Info, _ context.Context, args converter.EncodedValues) {
				var events []procedure.Event
				if info.ActivityType.Name == "Record" && args.Get(new(string), &events) == nil {
					sent = append(sent, events[0].Type)
				}
			})
			c.Send(procedure.Command{
				Action: procedure.ActAnswer,
				Task:   c.Task("b", "XW-01").Task,
				Actor:  wt.Street("XW-01"),
				Answer: procedure.Agree,
			}, c.Must)
		})

		c.Say("2026-09-14 10:00", "b", wt.Street("XW-02"), procedure.Agree, "")
		c.Say("2026-09-14 11:00", "c", wt.Meeting, procedure.Agree, "")
		c.Trial(chaining(stageB, stageC))
		return sent
	}

	calm := played(0)
	require.Equal(t, procedure.TaskReminded, calm[0])
	require.Equal(t, slices.Insert(calm, 1, procedure.TaskAnswered), played(1))
}

// What the clock causes is recorded by the case itself, as an activity that operators can see.
func TestRecord_AnOutageWhileTheClockRings(t *testing.T) {
	t.Parallel()
	played := func(failures int) (*wt.Harness, int) {
		c := wt.New(t, "2026-09-07 09:00")
		recorded := 0
		c.SetOnActivityStartedListener(func(info *activity.Info, _ context.Context, _ converter.EncodedValues) {
			if info.ActivityType.Name == "Record" {
				recorded++
			}
		})
		c.At("2026-09-07 10:00", func() { c.Mu.Lock(); c.FailingAppends = failures; c.Mu.Unlock() })
		c.Say("2028-09-07 11:00", "a", wt.Office, procedure.Agree, "")
		c.Trial(wt.Deciding(wt.StageA))
		require.Zero(t, c.FailingAppends)
		require.Len(t, rungs(c, "a"), 5)
		return c, recorded
	}
	calm, once := played(0)
	rough, more := played(9)

	same(t, calm, rough)
	require.Equal(t, once+9, more, "every try is one that operators can see")
}

// same says that two cases have the same events in the same order.
func same(t *testing.T, a, b *wt.Harness) {
	t.Helper()
	require.Equal(t, kinds(a), kinds(b))
	for i, e := range a.Events[:5] { // what follows an outage happens later
		require.JSONEq(t, string(e.Data), string(b.Events[i].Data))
	}
}

// A plan is only read: a short outage stays within the local activity, a long one becomes visible.
func TestPlan_ALongOutageIsVisible(t *testing.T) {
	t.Parallel()
	_, short := outage(t, 0, 2)
	require.Zero(t, short["Plan"])
	_, long := outage(t, 0, 9)
	require.NotZero(t, long["Plan"])
}

func kinds(c *wt.Harness) []procedure.EventType {
	var out []procedure.EventType
	for _, e := range c.Events {
		out = append(out, e.Type)
	}
	return out
}
