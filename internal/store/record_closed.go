package store

import (
	"context"
	"fmt"

	"gongzhi/internal/cases/closedcase"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/projection"
)

// This file applies commands (users' stored requests), such as corrections, to cases that have ended. Such a case has
// no running workflow, so the store appends the resulting events itself.

// maxClosedAttempts limits how often a command is tried while concurrent commands keep appending first. After that it
// stays pending, and the background job that resends pending commands tries again.
const maxClosedAttempts = 20

// ApplyToClosedCase applies a stored command to a case that has ended, and appends its events. It is idempotent. If
// another command takes the same sequence numbers first, this one is checked again. An error that is no
// *procedure.Error leaves the result unknown.
func (s *Store) ApplyToClosedCase(ctx context.Context, c record.Command) (procedure.Receipt, error) {
	for range maxClosedAttempts {
		state, err := s.readClosedCase(ctx, c.Case)
		if err != nil {
			return procedure.Receipt{}, err
		}

		receipt := procedure.Receipt{Command: c.ID, Case: c.Case, Seq: state.Case.Seq, At: c.At}
		// The command is read after the case. So if it is still pending, the state that was read contains none of its
		// events.
		stored, err := findCommand(s.db.Read(ctx), c.ID)
		if err != nil {
			return procedure.Receipt{}, fmt.Errorf("read the command: %w", err)
		}
		if stored.State == string(record.CommandDone) {
			receipt.Seq = stored.Seq
			return receipt, nil
		}

		events, err := closedcase.Apply(state, c.Command)
		if err != nil {
			return procedure.Receipt{}, err
		}
		if len(events) == 0 {
			return receipt, s.SettleCommand(ctx, c.ID, record.CommandEnd{State: record.CommandDone})
		}

		receipt.Seq, err = s.Append(ctx, c.Case, events)
		if refusal := procedure.AsError(err); refusal != nil && refusal.Code == CodeConflict {
			continue
		}
		return receipt, err
	}
	return procedure.Receipt{}, fmt.Errorf("the record of %s stays ahead of its projections", c.Case)
}

// readClosedCase reads what a closed case decides commands by. For any other case it returns procedure.CaseOver, the
// workflow's refusal.
func (r *Reader) readClosedCase(ctx context.Context, number string) (closedcase.State, error) {
	desk, err := r.CurrentDesk(ctx, record.Scope{{Everything: true}}, number)
	if procedure.IsNotFound(err) || (err == nil && desk.Case.State.Open()) {
		err = procedure.CaseOver()
	}
	if err != nil {
		return closedcase.State{}, err
	}
	// These two may be newer than the desk. The append then conflicts.
	doc, err := r.ReadCaseDoc(ctx, number)
	if err != nil {
		return closedcase.State{}, err
	}
	last, err := r.LastEvent(ctx, number)
	return closedcase.State{Desk: desk, FormVersion: len(doc.Amended) + 1, LastEventAt: last.At}, err
}

// ChildrenEndingWith returns the numbers of a case's children, open or closed, that are marked to end if their
// parent ends early.
func (r *Reader) ChildrenEndingWith(ctx context.Context, number string) ([]string, error) {
	of, err := r.ReadCaseDoc(ctx, number)
	var numbers []string
	for _, o := range of.Children {
		if o.Ends {
			numbers = append(numbers, o.Number)
		}
	}
	return numbers, err
}

// ReadCaseDoc returns the projection of a case, or the zero value if it has none.
func (r *Reader) ReadCaseDoc(ctx context.Context, number string) (projection.CaseDoc, error) {
	docs, err := db.Bodies[projection.CaseDoc](
		r.db.Read(ctx).Table(projection.CasesTable).Where("number = ?", number),
		"the case",
	)
	if err != nil || len(docs) == 0 {
		return projection.CaseDoc{}, err
	}
	return docs[0], nil
}
