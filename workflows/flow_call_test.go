package workflows

import (
	"context"
	"time"

	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/procedure/flow"
)

// Connections has no connection with a service account, so only posts are asked.
func (*harness) Connections(context.Context, string) ([]record.Connection, error) { return nil, nil }

// Call refuses the first attempt at 物业平台, and accepts all others.
func (*harness) Call(_ context.Context, c procedure.SystemCall, _ time.Time) error {
	if c.Connection == "物业平台" && !c.Persistent {
		return &record.CallFailure{Reason: "对方回答 404，这个地址不接收"}
	}
	return nil
}

// callScript has a call that arrives at once, one that arrives after a post was told, and a stage that a post answers for a system.
func callScript() script {
	filing := flowFiling(testDefinition("work-order"), director("0101"), flow.Values{{Name: "matter", Is: "路灯不亮"}})
	return script{name: "flow-call", start: monday, filing: filing, state: procedure.Completed, street: "XW-01",
		scenes: []scene{says("2026-09-08 10:00", "result", "done", street("XW-01"))}}
}
