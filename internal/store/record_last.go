package store

import (
	"context"
	"database/sql"
	"errors"
	"fmt"

	"gongzhi/internal/procedure"
	"gongzhi/internal/store/db"
)

// LastEvent returns the last event of a case, or the zero event if it has none. Its private fields stay encrypted.
func (r *Reader) LastEvent(ctx context.Context, number string) (procedure.Event, error) {
	row, found, err := db.Optional[eventRow](r.db.Read(ctx).Where("case_number = ?", number).Order("seq DESC"),
		"the last event of "+number)
	if !found {
		return procedure.Event{}, err
	}
	return row.event()
}

// LastWorkflowEvent is LastEvent without the corrections of a closed case, which no workflow has emitted.
func (r *Reader) LastWorkflowEvent(ctx context.Context, number string) (procedure.Event, error) {
	last, err := r.LastEvent(ctx, number)
	if err != nil || last.Type == procedure.CaseClosed {
		return last, err
	}
	state, err := r.CaseState(ctx, number)
	if err != nil || state == "" || state.Open() {
		return last, err
	}
	closing, err := readEarlierEvents(r.db.Read(ctx), number, nil, procedure.CaseClosed)
	if len(closing) == 0 {
		return last, err
	}
	return closing[0], nil
}

// CaseOfCommand returns the number of a command's case, or "" if there is no such command. It needs no key.
func (r *Reader) CaseOfCommand(ctx context.Context, id string) (string, error) {
	row, err := findCommand(r.db.Read(ctx), id)
	if err != nil && !errors.Is(err, sql.ErrNoRows) {
		return "", fmt.Errorf("read the command: %w", err)
	}
	return row.CaseNumber, nil
}
