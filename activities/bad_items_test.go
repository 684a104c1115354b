package activities

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/notify"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

var errBadItem = errors.New("bad item")

// silentCase is an engine whose case "silent" answers no command, and takes its time for that.
type silentCase struct {
	now  time.Time
	wait time.Duration
}

func (e *silentCase) Send(_ context.Context, c record.Command) (procedure.Receipt, error) {
	if c.Case != "silent" {
		return procedure.Receipt{}, nil
	}
	e.now = e.now.Add(e.wait)
	return procedure.Receipt{}, context.DeadlineExceeded
}

func relayAfterSilence(t *testing.T, wait time.Duration) (Swept, error) {
	commands := &relayed{
		pending: []record.Command{
			{Command: procedure.Command{ID: "c1", Case: "silent"}},
			{Command: procedure.Command{ID: "c2", Case: "good"}},
		},
		ends: map[string]record.CommandEnd{},
	}
	engine := &silentCase{wait: wait}
	chores := Housekeeping{Commands: commands, Engine: engine, Now: func() time.Time { return engine.now }}
	return chores.RelayCommands(t.Context())
}

func TestACommandWithoutAnAnswerIsNamedAndStopsNoOther(t *testing.T) {
	t.Parallel()
	swept, err := relayAfterSilence(t, time.Second)
	require.Equal(t, Swept{Done: 1, Unknown: 1}, swept)
	require.ErrorContains(t, err, "办件 silent")
}

func TestTheRelayLeavesTheRestWhenItsTimeIsUsedUp(t *testing.T) {
	t.Parallel()
	swept, err := relayAfterSilence(t, 2*relayShare)
	require.Equal(t, Swept{Unknown: 1}, swept)
	require.NotContains(t, err.Error(), "good")
}

// twoBatches has the running batches "bad" and "good".
type twoBatches struct{ started []string }

func (*twoBatches) RunningBatches(context.Context) ([]string, error) {
	return []string{"bad", "good"}, nil
}

func (b *twoBatches) StartBatch(_ context.Context, id string) error {
	if id == "bad" {
		return errBadItem
	}
	b.started = append(b.started, id)
	return nil
}

func TestABatchThatDoesNotStartStopsNoOther(t *testing.T) {
	t.Parallel()
	batches := &twoBatches{}
	err := (&Batches{Running: batches, Starter: batches}).ReviveBatches(t.Context())
	require.Equal(t, []string{"good"}, batches.started)
	require.ErrorContains(t, err, "批量处置 bad")
}

func TestAnUnreadableDeliveryFailsAlone(t *testing.T) {
	t.Parallel()
	bad := delivery("bad", "li", notify.Mail, mailed)
	bad.Unreadable = "读不出来"
	outbox := &drawer{
		waiting: []notify.Delivery{bad, delivery("good", "li", notify.Mail, mailed)},
		results: map[string]notify.Result{},
	}

	posted, err := notifier(outbox, map[notify.Channel]notify.Sender{notify.Mail: &bag{}}).SendDeliveries(t.Context())

	require.NoError(t, err)
	require.Equal(t, Posted{Sent: 1, Failed: 1}, posted)
	require.Equal(t, "读不出来", outbox.results["bad"].Reason)
}

type outboxWithBadMessage struct{ Outbox }

func (outboxWithBadMessage) FanOut(context.Context, notify.Tick) (notify.Fanned, error) {
	return notify.Fanned{Due: true}, &each.Error{Items: []each.Failure{{Name: "消息", Cause: errBadItem}}}
}

func TestABadMessageFailsTheJobButNotTheWorkflow(t *testing.T) {
	t.Parallel()
	sender := notifier(nil, nil)
	sender.Outbox = outboxWithBadMessage{}

	_, err := sender.FanOut(t.Context())
	require.ErrorIs(t, err, errBadItem)

	fanned, err := sender.FanOutMessages(t.Context())
	require.NoError(t, err)
	require.True(t, fanned.Due)
}
