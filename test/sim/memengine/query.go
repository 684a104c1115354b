package memengine

import (
	"context"
	"fmt"

	"go.temporal.io/sdk/converter"
)

// QueryWorkflow implements client.Client.
func (e *Engine) QueryWorkflow(
	ctx context.Context, id, _, name string, args ...any,
) (answer converter.EncodedValue, err error) {
	defer takeTurn(ctx)()
	r := e.runs[id]
	switch {
	case r == nil || r.ended:
		return nil, errGone
	case r.busy:
		return nil, fmt.Errorf("%s waits for an activity that queries it", id)
	}
	err = errGone
	r.do(func() { answer, err = r.env.QueryWorkflow(name, args...) })
	return answer, err
}
