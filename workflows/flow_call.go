package workflows

import (
	"time"

	"go.temporal.io/sdk/workflow"

	"gongzhi/activities"
	"gongzhi/procedure"
	"gongzhi/procedure/flow"
)

// callActivities names the activities by method; its value is never used.
var callActivities *activities.Calls

// callTimeout bounds one attempt, with its reads.
const callTimeout = 30 * time.Second

// systemCall is the state of a running call. Its activity has its own coroutine, so the case keeps taking commands and timers.
type systemCall struct {
	ended   bool
	failure string
	round   *round // the round in which a post follows up the failure
	stop    workflow.CancelFunc
}

func (s *systemCall) isDelivered() bool { return s.ended && s.failure == "" }

// callSystem sends a line's fields to another system. If the first attempts fail, a post gets a task while the attempts go on. It
// blocks until the call is delivered, the post skips the call, or the case or lane ends.
func (c flowCase) callSystem(line flow.Line) {
	c.rounds[line.Name]++
	request, stage := c.flow.Request(line), c.flow.CallFailedStage(line.Name)
	request.Case, request.Kind, request.District, request.Round = c.filing.Case, c.filing.Kind, c.filing.District, c.rounds[line.Name]
	reached := c.now(c.ctx)
	for !c.isOver() && !c.isLaneCancelled() {
		request.Persistent = false
		first := c.startSystemCall(request, reached)
		c.Await(procedure.Waiting{What: procedure.WaitCall, For: "发给「" + request.Connection + "」的结果", Court: procedure.Time, Outside: true},
			func() bool { return first.ended || c.isLaneCancelled() })
		first.stop()
		if first.isDelivered() || c.isOver() || c.isLaneCancelled() {
			return
		}
		request.Persistent = true
		c.lane.chain = []string{stage.Name}
		later := c.startSystemCall(request, reached)
		r := c.runRound(stage, About(first.failure), Until(func() bool { return later.ended || c.isLaneCancelled() }), func(a *askOptions) { a.round = &later.round })
		later.stop()
		if later.isDelivered() || r == nil || r.answer == flow.SkipCall {
			return
		}
	}
}

// startSystemCall starts a call to another system in the background, and records its result unless it is stopped. The call waits
// while the case is suspended and, with request.Persistent, until the round that follows up the earlier failure has opened.
func (c flowCase) startSystemCall(request procedure.SystemCall, reached time.Time) *systemCall {
	ctx, stop := workflow.WithCancel(c.ctx)
	s := &systemCall{stop: stop}
	workflow.Go(ctx, func(ctx workflow.Context) {
		var err error
		for suspended := true; suspended; {
			if workflow.Await(ctx, func() bool { return c.suspended == nil && (!request.Persistent || s.round != nil) }) != nil {
				return
			}
			suspended, err = c.attemptSystemCall(ctx, request, reached, &s.failure)
			if ctx.Err() != nil || c.isOver() {
				return
			}
		}
		c.fail(err)
		if err != nil {
			return
		}
		called := procedure.Called{Line: request.Line, Round: request.Round, Title: request.Title, Connection: request.Connection, Failure: s.failure}
		for _, f := range request.Fields {
			called.Fields = append(called.Fields, f.Title)
		}
		c.emit(ctx, procedure.CallEnded, procedure.SystemEngine, "", called)
		s.ended = true
		if s.round != nil {
			s.round.overtaken = "已经送到"
		}
		c.markBusy(c.lane)
	})
	return s
}

// attemptSystemCall records pending events, calls the other system, and stores in failure why that failed, or "". suspended is
// true if the call was skipped or cancelled, because the case was suspended or ended or ctx was cancelled.
func (c flowCase) attemptSystemCall(ctx workflow.Context, request procedure.SystemCall, reached time.Time,
	failure *string) (suspended bool, err error) {
	c.recordEvents(ctx) // the activity reads the form from the record, and the receiver may read the case
	if ctx.Err() != nil || c.isOver() || c.suspended != nil {
		return true, nil
	}
	ctx, cancel := workflow.WithCancel(ctx)
	defer cancel()
	workflow.Go(ctx, func(ctx workflow.Context) {
		if workflow.Await(ctx, func() bool { return c.suspended != nil }) == nil {
			cancel()
		}
	})
	err = writeActivity(ctx, callTimeout, request.Title, callActivities.CallSystem, failure, request, reached)
	return ctx.Err() != nil, err
}
