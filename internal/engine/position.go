package engine

import (
	"context"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
)

// Position queries the workflow of a case for its current place in its flow.Definition, which is a procedure written
// as data. The query adds nothing to the Temporal history.
func (e *Engine) Position(ctx context.Context, number string) (p flow.Position, err error) {
	answer, err := e.client.QueryWorkflow(ctx, procedure.WorkflowID(number), "", flow.PositionQuery)
	if err != nil {
		return p, toRefusal(err)
	}
	err = answer.Get(&p)
	return p, err
}
