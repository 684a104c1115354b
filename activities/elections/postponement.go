package elections

import (
	"context"
	"fmt"
	"strings"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
)

// Postponements holds the Temporal activity of a postponement. Recorded histories depend on the method name.
type Postponements struct {
	// Filed returns a case with its current application.
	Filed func(ctx context.Context, number string) (*procedure.Filed, error)
	// Hooks are those of postponements.
	Hooks elections.Hooks
	// Amend makes an amendment in an actor's name, and returns why it was refused. It is idempotent by key.
	Amend func(ctx context.Context, key string, by procedure.Actor, m elections.Move) (refused string, err error)
}

// MoveElections amends the day of each running election that a postponement covers, in the name of the user who asked
// for it. It returns a sentence for each election that could not be moved. It is idempotent.
func (a *Postponements) MoveElections(
	ctx context.Context, number string, by procedure.Actor,
) (refused []string, err error) {
	filed, err := a.Filed(ctx, number)
	if err != nil {
		return nil, err
	}
	if filed == nil {
		return nil, fmt.Errorf("there is no case %s", number)
	}

	moves, err := a.Hooks.Moves(ctx, number, filed.Form)
	if err != nil {
		return nil, err
	}

	for _, m := range moves {
		why, err := a.Amend(ctx, number+"."+m.Case, by, m)
		if err != nil {
			return nil, fmt.Errorf("move %s: %w", m.Case, err)
		}
		if why != "" {
			refused = append(refused, m.Case+" 变更失败："+strings.TrimSuffix(why, "。"))
		}
	}

	return refused, nil
}
