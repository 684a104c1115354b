package casetests

import (
	"context"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/cases/reseating"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/servertest"
)

func TestACaseThatDoesNotAnswerKeepsNoOtherFromBeingReseated(t *testing.T) {
	t.Parallel()
	task := servertest.SampleTask()
	task.Holder = procedure.Holder{Unit: "0101", UnitName: "槐荫社区", Role: procedure.CommunityDirector}
	w := servertest.New(t, servertest.HeldBy(task.Holder))
	silent := servertest.SampleNumber
	later := w.FileCase(servertest.SampleCase())
	w.OpenTask(later, task)
	w.Leaves("director")

	// pass returns the cases that one pass sends a command to. The silent case uses up all of its time.
	pass := func() (asked []string) {
		ctx, timeOut := context.WithCancel(t.Context())
		defer timeOut()
		w.OnSend = func(c record.Command) error {
			asked = append(asked, c.Case)
			if c.Case == silent {
				timeOut()
			}
			return ctx.Err()
		}
		err := w.App.Cases.Reseater().Reseat(ctx)
		require.ErrorIs(t, err, ctx.Err())
		return asked
	}
	require.Equal(t, []string{silent}, pass())
	require.Equal(t, []string{later}, pass())
	require.Equal(t, []string{silent}, pass(), "after the last case, a pass starts from the first again")

	w.OnSend, w.Sent = nil, nil
	w.App.Cases.Reseater().StaffChanged(t.Context())
	require.Len(t, w.Sent, 1)
	require.Equal(t, silent, w.Sent[0].Case, "a change of posts always starts from the first case")
}

// crowded is a store whose list of all cases never reaches a real one. It notes the cases that are read.
type crowded struct {
	reseating.Lists
	read []string
}

func (*crowded) CasesWithOpenTasks(_ context.Context, _ string, limit int) ([]string, error) {
	return slices.Repeat([]string{"another"}, limit), nil
}

func (c *crowded) OpenDesks(ctx context.Context, numbers []string) ([]record.Desk, error) {
	c.read = append(c.read, numbers...)
	return c.Lists.OpenDesks(ctx, numbers)
}

func TestAmongManyCasesAChangeOfStaffReadsOnlyThoseOfItsPost(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	task := servertest.SampleTask()
	task.Holder = procedure.Holder{Unit: "0101", UnitName: "槐荫社区", Role: procedure.CommunityDirector}
	number := w.FileCase(servertest.SampleCase())
	id := w.OpenTask(number, task)
	store := &crowded{Lists: w.App.Cases.Reseating}
	w.App.Cases.Reseating = store

	w.Leaves("director")
	w.App.Cases.Reseater().StaffChanged(t.Context())
	require.Equal(t, []string{number}, store.read)
	require.Len(t, w.Sent, 1)
	require.True(t, w.Sent[0].Seats[0].Vacant)

	w.Record(number, procedure.TaskUnmanned, procedure.Tasked{Task: id})
	w.Hires("successor", "示例-继任", "0101", procedure.CommunityDirector)
	w.App.Cases.Reseater().StaffChanged(t.Context())
	require.Equal(t, []string{number, number}, store.read)
	require.Len(t, w.Sent, 2)
	require.False(t, w.Sent[1].Seats[0].Vacant)
}

func TestTheDutiesOfASkippedDistrictAreReadFirstInTheNextSweep(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	require.NoError(t, w.SaveUnit(t.Context(), record.Unit{
		Code:     "AA",
		Name:     "示例区",
		Level:    procedure.District,
		District: "AA",
		Path:     "/AA/",
	}))

	w.App.Cases.Access.InvalidateCache()
	// In each sweep, the first district uses up all of the time.
	sweep := func() (batch awaited.DutyBatch, units []string) {
		ctx, timeOut := context.WithCancel(t.Context())
		defer timeOut()
		w.App.Cases.DutySources = []awaited.DutySource{{
			List: func(_ context.Context, f awaited.DutyFilter) ([]awaited.Duty, error) {
				units = f.Units
				timeOut()
				return nil, ctx.Err()
			},
		}}
		batch, err := w.App.Cases.Duties().NextBatch(ctx)
		require.ErrorIs(t, err, context.Canceled)
		return batch, units
	}

	first, units := sweep()
	require.Contains(t, units, "AA")
	require.Contains(t, first.Skipped, "XW")
	second, units := sweep()
	require.Contains(t, units, first.Skipped[0])
	require.NotContains(t, units, "AA")
	require.Contains(t, second.Skipped, "AA")
}
