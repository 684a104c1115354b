package app

import (
	"context"
	"sync/atomic"

	"gongzhi/internal/jobs"
	"gongzhi/internal/ops"
	"gongzhi/server/module"
)

// impairment returns the status with which /readyz says that the program serves pages but no work gets done, or "".
func (a *App) impairment() string {
	if a.writes.isReadOnly() {
		return "read_only"
	}
	return string(a.stalls.lasting())
}

// stallProbe knows whether cases stand still for want of the engine or of workers. Only workers send messages, so a
// server must tell the monitoring outside. It asks in the background, so that /readyz never waits for the engine. It
// does not go by the incidents, because an operator can close one whose cause remains.
type stallProbe struct {
	cause  atomic.Value
	inARow int // only the job accesses it
}

// job runs at the same moments as componentsJob, and so shares its cached query of the system's health.
func (p *stallProbe) job(check func(context.Context) ops.Kind) jobs.Job {
	run := func(ctx context.Context) error {
		p.note(check(ctx))
		return nil
	}
	return jobs.Job{Name: "stall-probe", Title: "检测办件流转", Every: checkComponentsEvery, Run: run}
}

// note takes the result of a check. A stall counts once it has lasted, because a worker may just be starting.
func (p *stallProbe) note(cause ops.Kind) {
	if cause == "" {
		p.inARow = 0
		p.cause.Store(cause)
		return
	}

	p.inARow++
	if p.inARow >= checksBeforeReport[module.LevelDown] {
		p.cause.Store(cause)
	}
}

// lasting returns ops.NoEngine, ops.NoWorker or "".
func (p *stallProbe) lasting() ops.Kind {
	cause, _ := p.cause.Load().(ops.Kind)
	return cause
}
