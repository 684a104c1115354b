package ops

import (
	"context"
	"time"

	"gongzhi/internal/procedure/wording"
)

// Unreachable detects that Temporal (the engine) does not respond. It runs first, because the other detectors that
// query Temporal would only time out.
type Unreachable struct {
	Ping func(ctx context.Context) error
}

// pingTimeout is long enough for an engine that is only busy.
const pingTimeout = 8 * time.Second

// Kind returns NoEngine.
func (Unreachable) Kind() Kind { return NoEngine }

// Detect pings the engine, and returns a finding if the ping fails or takes longer than pingTimeout.
func (u Unreachable) Detect(ctx context.Context, _ time.Time) ([]Finding, error) {
	asking, cancel := context.WithTimeout(ctx, pingTimeout)
	defer cancel()
	err := u.Ping(asking)
	if err == nil || ctx.Err() != nil {
		return nil, err
	}
	return []Finding{{
		Cause:       "engine",
		Responsible: technicians,
		Facts:       map[string]string{"error": err.Error()},
		Sentence: plainSentence("流程引擎无法连接，办件暂停流转。新提交的操作已保存，引擎恢复后将自动继续办理。",
			wording.ToneRed),
	}}, nil
}
