package engine

import (
	"context"

	"gongzhi/procedure"
	"gongzhi/procedure/flow"
)

// Position asks the workflow of a case that runs a flow.Definition where in the definition it is. The
// query adds no history.
func (e *Engine) Position(ctx context.Context, number string) (p flow.Position, err error) {
	answer, err := e.client.QueryWorkflow(ctx, procedure.WorkflowID(number), "", flow.PositionQuery)
	if err != nil {
		return p, toRefusal(err)
	}
	err = answer.Get(&p)
	return p, err
}
