package cases

import (
	"context"
	"fmt"
	"testing"

	"gongzhi/internal/cases/casestest"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// copyStore has one copy of the workplace's case.
type copyStore struct {
	Reader
	Commands
	w    *workplace
	copy record.Copy
}

func (s *copyStore) CaseCopies(context.Context, string) ([]record.Copy, error) {
	return []record.Copy{s.copy}, nil
}

func (s *copyStore) Case(context.Context, record.Scope, string) (record.Case, error) {
	return s.w.Case, nil
}

func (s *copyStore) MarkCopyRead(ctx context.Context, command record.Command) (record.Command, bool, error) {
	command.State = record.CommandDone
	return s.SubmitCommand(ctx, command)
}

func TestWhoMarksACopyAsRead(t *testing.T) {
	t.Parallel()
	const id = "G-1.7"
	reads := func(user, id string) workplaceRule[string] {
		return serviceRuleOf(t, func(w *workplace) (string, error) {
			if _, err := w.service.ReadCopy(w.As(t, user), idempotency.Call{User: user, Key: "key"}, id); err != nil {
				return casestest.RefusalCode(t, err), nil
			}
			stored := w.Stored["key"]
			return fmt.Sprintf("%s read %s, %d sent", stored.Actor.User, stored.Task, len(w.Sent)), nil
		}, func(w *workplace) {
			store := &copyStore{Reader: w.service.Reader, Commands: w.service.Commands, w: w}
			store.copy = record.Copy{ID: "G-1.7", To: casestest.StreetHead()}
			w.service.Reader, w.service.Commands = store, store
		})
	}
	unknown := procedure.ErrNotFound.Code

	reads("zhao", id).gives("zhao read G-1.7, 1 sent", "its recipient")
	reads("zhao", id).gives("zhao read G-1.7, 0 sent", "a closed case has no workflow to tell", grantIsCompleted)
	reads("zhao", id).gives("copy.read", "only once", func(w *workplace) {
		w.service.Reader.(*copyStore).copy.ReadAt = new(noonOf(14))
	})
	reads("li", id).gives(unknown, "not another post")
	reads("zhao", "G-1.8").gives(unknown, "an unknown copy")
	reads("zhao", "G-1").gives(unknown, "the number of a case")
}
