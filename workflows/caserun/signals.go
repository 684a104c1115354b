package caserun

import (
	"encoding/json"

	"go.temporal.io/sdk/workflow"

	"gongzhi/internal/procedure"
)

// inbox receives the signals of one name, either from Temporal or from the player that feeds the case its inputs
// (player.go).
type inbox struct {
	name    string
	channel workflow.ReceiveChannel
	player  *player
}

// openInbox returns the receiver of the signals with this name, which come from Temporal or, in a played
// case, from its moves.
func openInbox(ctx workflow.Context, name string) *inbox {
	return &inbox{name: name, channel: workflow.GetSignalChannel(ctx, name), player: playerOf(ctx)}
}

// OnSignal calls handle with the payload of each signal of that name. It returns at once, and handle must not block.
func OnSignal[T any](c Case, name string, handle func(c Case, payload T)) {
	workflow.Go(c.ctx, func(ctx workflow.Context) {
		for signals := openInbox(ctx, name); ; {
			var payload T
			signals.Receive(ctx, &payload)
			handle(c.inCoroutine(ctx, c.lane), payload)
		}
	})
}

// Len is the number of signals that can be received.
func (i *inbox) Len() int {
	if i.player.isPlaying() {
		return len(i.player.inboxes[i.name])
	}
	return i.channel.Len()
}

// ReceiveAsync removes the next signal, if any, decodes it into into, and reports whether it did. An undecodable
// signal is dropped.
func (i *inbox) ReceiveAsync(into any) bool {
	if !i.player.isPlaying() {
		return i.channel.ReceiveAsync(into)
	}
	queue := i.player.inboxes[i.name]
	if len(queue) == 0 {
		return false
	}
	i.player.noteProgress()
	i.player.inboxes[i.name] = queue[1:]
	return into == nil || len(queue[0]) == 0 || json.Unmarshal(queue[0], into) == nil
}

// Receive waits for the next signal.
func (i *inbox) Receive(ctx workflow.Context, into any) {
	if i.player.isPlaying() {
		waiting, cancel := workflow.NewDisconnectedContext(ctx) // a channel ignores a cancellation too
		defer cancel()
		_ = workflow.Await(waiting, func() bool { return i.Len() > 0 || !i.player.isPlaying() })
		if i.ReceiveAsync(into) {
			return
		}
	}
	i.channel.Receive(ctx, into)
}

// sendSignal sends a signal to another case. The future fails if that case has ended.
func sendSignal(ctx workflow.Context, number, name string, payload any) workflow.Future {
	send := func(ctx workflow.Context) workflow.Future {
		return workflow.SignalExternalWorkflow(ctx, procedure.WorkflowID(number), "", name, payload)
	}
	p := playerOf(ctx)
	if !p.isPlaying() {
		return send(ctx)
	}
	future, sent := workflow.NewFuture(ctx)
	call := &Call{
		Args: []any{Outgoing{To: number, Name: name, Payload: payload}},
		run:  func(ctx workflow.Context, _ any) error { return send(ctx).Get(ctx, nil) },
	}
	workflow.Go(ctx, func(ctx workflow.Context) { sent.Set(nil, p.makeCall(ctx, call, nil)) })
	return future
}
