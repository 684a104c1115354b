package records

import (
	"context"

	"gongzhi/internal/record"
)

// AsOperator returns a context whose audit entries name the account that runs the command.
func AsOperator(ctx context.Context) context.Context {
	return record.WithAuditActor(ctx, atTheMachine())
}
