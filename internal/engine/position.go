package engine

import (
	"context"

	"gongzhi/procedure"
	"gongzhi/procedure/flow"
)

// Position queries the running workflow of a definition for its current position. A query leaves nothing in the history.
func (e *Engine) Position(ctx context.Context, number string) (p flow.Position, err error) {
	answer, err := e.client.QueryWorkflow(ctx, procedure.WorkflowID(number), "", flow.PositionQuery)
	if err != nil {
		return p, toRefusal(err)
	}
	err = answer.Get(&p)
	return p, err
}
