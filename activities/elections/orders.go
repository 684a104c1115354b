package elections

import (
	"context"
	"fmt"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
)

// Orders holds the Temporal activity that carries out an order to recount a ballot (a round of voting), which was
// made in a complaint against the election. Recorded histories depend on the method name.
type Orders struct {
	Cases procedure.Cases
	// Reopen corrects the count sheets of a ballot in an actor's name, unless the election refuses. It is
	// idempotent by key.
	Reopen func(ctx context.Context, key string, by procedure.Actor, number string, ballot int, reason string) error
}

// ReopenOrderedBallot reopens the ballot that a complaint is about. seq tells the orders of one complaint apart. It is
// idempotent.
func (o *Orders) ReopenOrderedBallot(ctx context.Context, complaint string, seq int64, by procedure.Actor) error {
	filed, err := o.Cases.Filed(ctx, complaint)
	if err != nil {
		return err
	}
	if filed == nil {
		return fmt.Errorf("there is no case %s", complaint)
	}

	r, err := elections.ReadRuling(*filed, nil)
	if err != nil {
		return err
	}
	s, err := procedure.ReadState(ctx, o.Cases, r.Election, elections.Fold)
	if err != nil {
		return err
	}

	return o.Reopen(ctx, fmt.Sprintf("%s.recount.%d", complaint, seq), by, r.Election, s.OrderedBallot(r),
		"申诉 "+complaint+" 的处理机关要求重新清点")
}
