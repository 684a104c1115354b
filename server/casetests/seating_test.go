package casetests

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/record"
	"gongzhi/procedure"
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
		err := w.App.Cases.Reseat(ctx)
		require.ErrorIs(t, err, ctx.Err())
		return asked
	}
	require.Equal(t, []string{silent}, pass())
	require.Equal(t, []string{later}, pass())
	require.Equal(t, []string{silent}, pass(), "after the last case, a pass starts from the first again")

	w.OnSend, w.Sent = nil, nil
	w.App.Cases.StaffChanged(t.Context())
	require.Len(t, w.Sent, 1)
	require.Equal(t, silent, w.Sent[0].Case, "a change of posts always starts from the first case")
}
