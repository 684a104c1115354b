package caserun

import (
	"time"

	"go.temporal.io/sdk/workflow"

	"gongzhi/activities"
	"gongzhi/internal/procedure"
)

// This file sends data from a case to an external system in the background, for the `call` step of a definition.

// callActivities names the activities by method; its value is never used.
var callActivities *activities.Calls

// callTimeout bounds one attempt, with its reads.
const callTimeout = 30 * time.Second

// SystemCall is the state of a running call. Its activity has its own coroutine, so the case keeps taking
// commands and timers.
type SystemCall struct {
	Ended   bool
	Failure string              // why it has failed, or ""
	Round   *Round              // the stage in which an official follows up the failure
	Stop    workflow.CancelFunc // ends the attempts
}

// IsDelivered reports whether the call has ended, and the other system has taken it.
func (s *SystemCall) IsDelivered() bool { return s.Ended && s.Failure == "" }

// StartSystemCall starts a call to another system in the background, and records its result unless it is stopped. The
// call waits while the case is suspended and, with request.Persistent, until the round that follows up the earlier
// failure has opened.
func (c Control) StartSystemCall(request procedure.SystemCall, reached time.Time) *SystemCall {
	ctx, stop := workflow.WithCancel(c.ctx)
	s := &SystemCall{Stop: stop}
	workflow.Go(ctx, func(ctx workflow.Context) {
		var err error
		for suspended := true; suspended; {
			if workflow.Await(ctx, func() bool {
				return c.suspended == nil && (!request.Persistent || s.Round != nil)
			}) != nil {
				return
			}
			suspended, err = c.attemptSystemCall(ctx, request, reached, &s.Failure)
			if ctx.Err() != nil || c.IsOver() {
				return
			}
		}

		c.Fail(err)
		if err != nil {
			return
		}

		called := procedure.Called{
			Line:       request.Line,
			Round:      request.Round,
			Title:      request.Title,
			Connection: request.Connection,
			Failure:    s.Failure,
		}

		for _, f := range request.Fields {
			called.Fields = append(called.Fields, f.Title)
		}
		c.emit(ctx, procedure.CallEnded, procedure.SystemEngine, "", called)
		s.Ended = true
		if s.Round != nil {
			s.Round.overtaken = "已送达"
		}

		c.markBusy(c.lane)
	})

	return s
}

// attemptSystemCall records pending events, calls the other system, and stores in failure why that failed, or "".
// suspended is true if the call was skipped or cancelled, because the case was suspended or ended or ctx was cancelled.
func (c Control) attemptSystemCall(ctx workflow.Context, request procedure.SystemCall, reached time.Time,
	failure *string) (suspended bool, err error) {
	c.recordEvents(ctx) // the activity reads the form from the record, and the receiver may read the case
	if ctx.Err() != nil || c.IsOver() || c.suspended != nil {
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
