package store

import (
	"context"
	"database/sql"
	"errors"
	"fmt"

	"gongzhi/procedure"
)

// LastEvent returns the last event of a case, or the zero event if it has none. Its private fields stay encrypted.
func (r *Reader) LastEvent(ctx context.Context, number string) (procedure.Event, error) {
	var rows []eventRow
	if err := r.db.Read(ctx).Where("case_number = ?", number).Order("seq DESC").Limit(1).Find(&rows).Error; err != nil {
		return procedure.Event{}, fmt.Errorf("read the last event of %s: %w", number, err)
	}
	if len(rows) == 0 {
		return procedure.Event{}, nil
	}
	return rows[0].event()
}

// CaseOfCommand returns the number of a command's case, or "" if there is no such command. It needs no key.
func (r *Reader) CaseOfCommand(ctx context.Context, id string) (string, error) {
	row, err := findCommand(r.db.Read(ctx), id)
	if err != nil && !errors.Is(err, sql.ErrNoRows) {
		return "", fmt.Errorf("read the command: %w", err)
	}
	return row.CaseNumber, nil
}
