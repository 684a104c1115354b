package app

import (
	"context"
	"errors"
	"fmt"
	"time"

	"go.temporal.io/api/serviceerror"

	"gongzhi/internal/jobs"
)

const (
	// engineWaitLimit is how long one step of the start is repeated while the engine answers too late.
	engineWaitLimit  = 5 * time.Minute
	engineRetryEvery = 200 * time.Millisecond
)

// waitForEngine runs an idempotent step of the start, and repeats it while it fails because a call to the engine has
// timed out. Temporal's client allows a call at most ten seconds and does not repeat it then, which is too little on a
// busy machine. Any other error ends the wait, and so does one from Parts.CheckEngine.
func (a *App) waitForEngine(ctx context.Context, step func() error) (err error) {
	waiting, cancel := context.WithTimeout(ctx, engineWaitLimit)
	defer cancel()

	jobs.Poll(waiting, engineRetryEvery, func() bool {
		err = step()
		if !isEngineTimeout(err) {
			return true
		}
		if a.checkEngine != nil {
			if damage := a.checkEngine(); damage != nil {
				err = damage
				return true
			}
		}
		a.log.WarnContext(ctx, "waiting for the engine, which has not answered in time", "error", err)
		return false
	})

	if isEngineTimeout(err) {
		return fmt.Errorf("流程引擎持续无响应：%w", err)
	}
	return err
}

func isEngineTimeout(err error) bool { return errors.As(err, new(*serviceerror.DeadlineExceeded)) }
