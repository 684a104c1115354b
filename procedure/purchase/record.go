package purchase

import (
	"context"

	"gongzhi/procedure"
)

// Record is a stored case with its form in force and its events.
type Record[F any] struct {
	Filed   procedure.Filed
	Form    F
	Events  []procedure.Event
	History History
}

// ReadRecord reads a case whose form is an F; nil: there is no such case.
func ReadRecord[F any](ctx context.Context, cases procedure.Cases, number string) (*Record[F], error) {
	filed, err := cases.Filed(ctx, number)
	if err != nil || filed == nil {
		return nil, err
	}
	r := &Record[F]{Filed: *filed}
	if r.Form, err = procedure.Decode[F](filed.Form); err != nil {
		return nil, err
	}
	if r.Events, err = cases.Events(ctx, number, 0, 0); err != nil {
		return nil, err
	}
	if r.History, err = HistoryOf(r.Events); err != nil {
		return nil, err
	}
	return r, nil
}
