package app

import (
	"context"
	"fmt"

	"gongzhi/internal/features/elections/count"
	"gongzhi/procedure"
	"gongzhi/store"
)

// counter does what the workflows of elections ask for.
func (a *App) counter(s *store.Store, k *clock) *count.Activities {
	voters := func(ctx context.Context, number string) (int64, error) {
		roll, err := s.Electorate(ctx, number)
		if !roll.Settled {
			return 0, err
		}
		return int64(roll.Voters), err
	}
	intakes := a.kinds.intakes(applying{Reader: s.Reader()})
	vacater := func(kind procedure.Kind) procedure.Vacater {
		v, _ := intakes[kind].(procedure.Vacater)
		return v
	}
	return &count.Activities{Store: s, Vacater: vacater, Filed: applying{Reader: s.Reader()}.Filed, Now: k.Now, Voters: voters, Elector: func(kind procedure.Kind) (procedure.Elector, error) {
		e, ok := intakes[kind].(procedure.Elector)
		if !ok {
			return nil, fmt.Errorf("%s elects nobody", kind)
		}
		return e, nil
	}}
}
