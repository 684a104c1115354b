package cases

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"gongzhi/internal/access"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// ReadCopy marks a copy as read (已阅). A copy is a case that was sent to somebody for information only, like the CC
// of a mail. Its id has the form number.seq, like that of a task.
func (s *Service) ReadCopy(ctx context.Context, call idempotency.Call, id string) (*ActionResult, error) {
	if result, err := s.ReplayStoredCommand(ctx, call); result != nil || err != nil {
		return result, err
	}

	dot := strings.LastIndexByte(id, '.')
	if dot < 0 {
		return nil, procedure.ErrNotFound
	}
	number := id[:dot]

	copies, err := s.Reader.CaseCopies(ctx, number)
	if err != nil {
		return nil, err
	}
	i := slices.IndexFunc(copies, func(c record.Copy) bool { return c.ID == id })
	if i < 0 {
		return nil, procedure.ErrNotFound
	}
	received := copies[i]

	// The recipient of a copy may see that case, whatever its district.
	kase, err := s.Reader.Case(ctx, access.Everything, number)
	if err != nil {
		return nil, err
	}
	who, err := s.Access.ForCase(ctx, access.From(ctx), kase.Number)
	if err != nil {
		return nil, err
	}
	actor, isRecipient := who.ReaderFor(received.To, kase.Kind)
	if !isRecipient {
		return nil, procedure.ErrNotFound
	}

	if received.ReadAt != nil {
		alreadyRead := procedure.Conflictf("copy.read", "%s已阅。", cmp.Or(received.ReadBy, "同事"))
		return s.RefuseOrReplay(ctx, call, Prepared{}, alreadyRead)
	}

	command := procedure.Command{Case: kase.Number, Action: procedure.ActRead, Task: id, Actor: actor}
	if !kase.State.Open() {
		return s.readCopyOfClosedCase(ctx, call, command)
	}
	return s.StoreAndDeliver(ctx, call, kase, nil, command, Input{})
}

// readCopyOfClosedCase marks the copy as read without a workflow. The mark is stored outside the event log, whose last
// hash may already have been printed or copied and must stay valid.
func (s *Service) readCopyOfClosedCase(
	ctx context.Context, call idempotency.Call, c procedure.Command,
) (*ActionResult, error) {
	c.ID, c.At = call.Key, s.Clock.Now()
	stored, _, err := s.Commands.MarkCopyRead(ctx, record.Command{Command: c, Request: call.Digest})
	if err != nil {
		return nil, err
	}
	return s.deliver(ctx, stored, nil)
}
