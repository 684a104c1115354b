package cases

import (
	"context"

	"gongzhi/procedure"
)

// What the external tests of this package need of its internals.

const (
	FormKept = formSavedMessage
)

var (
	WaitViews = waitViews
)

func (m Loaded) May(a procedure.Action, task string) *procedure.Error {
	return m.withSnapshot().snapshot.May(procedure.Command{Action: a, Task: task, Actor: m.who.Actor()})
}

func (m Loaded) AllActions() []Action { return m.allActions() }
func (s *Service) FormChanged(ctx context.Context, number string) {
	s.reseatAfterFormChange(ctx, number)
}

func (o Action) Refusal() *procedure.Error { return o.refusal }
