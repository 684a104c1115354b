package store

import (
	"context"
	"database/sql"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/claims"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
)

// This file stores commands. A command is a user's request to a case. It is stored as pending before it is sent to the
// case's workflow, so that it can be resent, and its id makes a repeated request harmless.

type commandRow struct {
	ID         string `gorm:"primaryKey"`
	CaseNumber string
	Request    string
	Body       string // JSON of record.Command as sent; the columns below are what happened to it
	State      string
	JoinedSeq  int64 // event that carries what the person wrote
	Seq        int64 // last event recorded because of it
	Code       string
	Reason     string
	Refusal    string
	Kept       string
	Stored     int64
	Attempts   int
}

func (commandRow) TableName() string { return "commands" }

const insertCommand = `INSERT INTO commands (id, case_number, request, body, state, joined_seq, seq, code, reason, refusal, kept, stored,
	attempts) VALUES ? ON CONFLICT (id) DO NOTHING`

func (r commandRow) values() []any {
	return []any{
		r.ID, r.CaseNumber, r.Request, r.Body, r.State, r.JoinedSeq, r.Seq, r.Code, r.Reason, r.Refusal, r.Kept,
		r.Stored, r.Attempts,
	}
}

// SubmitCommand stores a command as pending, attaches its files, indexes its identity numbers and locks the claims in
// ctx. For a known id it returns the stored command and fresh=false, or CodeIdempotent if the request differs.
func (s *Store) SubmitCommand(ctx context.Context, c record.Command) (stored record.Command, fresh bool, err error) {
	if err := checkCommand(c); err != nil {
		return record.Command{}, false, err
	}

	declared := claims.TakeClaims(ctx)
	if len(c.Files)+len(c.Persons)+len(declared) == 0 { // a single statement needs no transaction
		return s.insertOrLoadCommand(s.db.Write(ctx), c)
	}

	err = s.db.Transaction(ctx, func(tx *gorm.DB) error {
		if stored, fresh, err = s.insertOrLoadCommand(tx, c); err != nil || !fresh {
			return err
		}
		if err := LockClaims(tx, declared, c.ID); err != nil {
			return err
		}
		if err := s.indexPersons(tx, stored); err != nil {
			return err
		}
		return attachWithFields(tx, c.Case, c.Files, c.Papers)
	})

	return stored, fresh, err
}

// checkCommand refuses a command without an id or request digest, with invalid JSON fields, or with text that
// cannot be stored.
func checkCommand(c record.Command) error {
	if c.ID == "" || c.Request == "" {
		return db.Invalid(db.CodeText, "缺少请求编号（Idempotency-Key）")
	}
	if len(c.Fields) > 0 && !json.Valid(c.Fields) {
		return db.Invalid(db.CodeText, "填报内容不是有效的 JSON")
	}
	return db.CheckText(c.ID, c.Case, c.Opinion, string(c.Fields), c.Actor.Name)
}

// insertOrLoadCommand inserts a pending command and returns true, or returns the stored one with that id.
// CodeIdempotent if they differ.
func (s *Store) insertOrLoadCommand(tx *gorm.DB, c record.Command) (record.Command, bool, error) {
	c.State = record.CommandPending
	c.Stored = db.Clean(s.now())
	c.Seq = 0
	c.Attempts = 0
	c.Refusal = ""
	c.Code = ""
	c.Reason = ""
	c.Kept = ""
	c.At = db.Clean(c.At)
	row, err := s.newEncryptedCommandRow(tx, c)
	if err != nil {
		return c, false, err
	}

	result := tx.Exec(insertCommand, db.Tuples{row.values()})
	if result.Error != nil {
		return c, false, fmt.Errorf("store the command: %w", result.Error)
	}
	if result.RowsAffected == 1 {
		return c, true, nil
	}

	old, err := findCommand(tx, c.ID)
	if err != nil {
		return c, false, fmt.Errorf("read the command: %w", err)
	}
	stored, err := s.decryptCommand(tx, old)
	if err != nil {
		return c, false, err
	}
	if stored.Request != c.Request {
		return record.Command{}, false, db.Conflict(CodeIdempotent,
			"同一请求编号（Idempotency-Key）已用于另一请求，请换用新的编号")
	}

	return stored, false, nil
}

// newEncryptedCommandRow returns c's row with its private fields encrypted. It omits a new filing's digest, which
// StartCase writes.
func (s *Store) newEncryptedCommandRow(tx *gorm.DB, c record.Command) (commandRow, error) {
	if c.Case == "" && c.Filing != nil {
		c.Request = ""
	}
	if len(c.Fields) == 0 {
		return newCommandRow(c)
	}
	key, err := s.loadPrivateKey(tx, c.Case)
	if err != nil {
		return commandRow{}, err
	}
	return key.encryptCommand(tx, c)
}

func newCommandRow(c record.Command) (commandRow, error) {
	body, err := db.Encode(c)
	return commandRow{
		ID:         c.ID,
		CaseNumber: c.Case,
		Request:    c.Request,
		Body:       body,
		State:      string(c.State),
		Stored:     db.Micros(c.Stored),
	}, err
}

func (r commandRow) command() (record.Command, error) {
	c, err := db.Decode[record.Command](r.Body)
	c.Request = r.Request
	c.State = record.CommandState(r.State)
	c.Seq = r.Seq
	c.Refusal = procedure.Refusal(r.Refusal)
	c.Code = r.Code
	c.Reason = r.Reason
	c.Kept = r.Kept
	c.Stored, c.Attempts = db.Moment(r.Stored), r.Attempts
	return c, err
}

// SettleCommand sets a pending command to end: done although it caused no event, or refused with a reason for its
// sender. It does nothing if the command is unknown or no longer pending, so the first outcome is final.
func (s *Store) SettleCommand(ctx context.Context, id string, end record.CommandEnd) error {
	if end.State != record.CommandDone && end.State != record.CommandRefused {
		return db.Invalid(CodeFilter, "操作结果 %.40q 无效", end.State)
	}
	result := s.db.Write(ctx).Model(&commandRow{}).Where("id = ? AND state = ?", id, record.CommandPending).
		Select("state", "refusal", "code", "reason", "kept").Updates(commandRow{
		State:   string(end.State),
		Refusal: string(end.Refusal),
		Code:    end.Code,
		Reason:  end.Reason,
		Kept:    end.Kept,
	})
	return db.ErrorOf(result, "settle the command")
}

// TouchCommand counts one more attempt to send a command.
func (s *Store) TouchCommand(ctx context.Context, id string) error {
	result := s.db.Write(ctx).Model(&commandRow{}).Where("id = ?", id).
		Update("attempts", gorm.Expr("attempts + 1"))
	return db.ErrorOf(result, "count the attempt")
}

// PendingCommands lists up to limit commands stored before a moment of engine time and not settled. The cases that were
// tried least often come first, so that those which never answer hold up no other, and a case's commands are in the
// order of their storing. A command that cannot be read takes no place in the list, and is named in the error.
func (r *Reader) PendingCommands(ctx context.Context, olderThan time.Time, limit int) ([]record.Command, error) {
	var pending []record.Command
	var unreadable each.Error
	for offset := 0; len(pending) < limit; {
		var rows []commandRow
		wanted := limit - len(pending)
		err := r.db.Read(ctx).
			Where("state = ? AND stored < ?", record.CommandPending, db.Micros(olderThan)).
			Order("max(attempts) OVER (PARTITION BY case_number), stored, id").
			Offset(offset).
			Limit(wanted).
			Find(&rows).Error
		if err != nil {
			return nil, fmt.Errorf("read pending commands: %w", err)
		}

		for _, row := range rows {
			c, err := r.decryptCommand(r.db.Read(ctx), row)
			if err != nil {
				unreadable.Add("办件 "+row.CaseNumber+" 的操作", err)
				continue
			}
			pending = append(pending, c)
		}

		if len(rows) < wanted {
			break
		}
		offset += len(rows)
	}
	return pending, unreadable.OrNil()
}

// Command finds a command by its id; CodeCommand when there is none.
func (r *Reader) Command(ctx context.Context, id string) (record.Command, error) {
	row, err := findCommand(r.db.Read(ctx), id)
	if errors.Is(err, sql.ErrNoRows) {
		return record.Command{}, db.NotFound(CodeCommand, "未找到该操作")
	}
	if err != nil {
		return record.Command{}, fmt.Errorf("read the command: %w", err)
	}
	return r.decryptCommand(r.db.Read(ctx), row)
}

// CommandWarnings returns the warnings of a command, or none if it is not stored. Unlike Command, it needs no key.
func (r *Reader) CommandWarnings(ctx context.Context, id string) (procedure.Findings, error) {
	row, err := findCommand(r.db.Read(ctx), id)
	if errors.Is(err, sql.ErrNoRows) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("read the command: %w", err)
	}

	c, err := row.command()
	return c.Warnings, err
}

func findCommand(tx *gorm.DB, id string) (commandRow, error) {
	r := commandRow{ID: id}
	err := tx.Raw(
		`SELECT case_number, request, body, state, joined_seq, seq, code, reason, refusal, kept, stored, attempts
		FROM commands WHERE id = ?`, id,
	).Row().Scan(&r.CaseNumber, &r.Request, &r.Body, &r.State, &r.JoinedSeq, &r.Seq, &r.Code,
		&r.Reason, &r.Refusal, &r.Kept, &r.Stored, &r.Attempts)
	return r, err
}

// CommandBacklog counts the pending commands. oldest is the engine time at which the first was stored, or zero
// if there is none.
func (r *Reader) CommandBacklog(ctx context.Context) (n int64, oldest time.Time, err error) {
	var first sql.NullInt64
	err = r.db.Read(ctx).Raw("SELECT count(*), min(stored) FROM commands WHERE state = 'pending'").
		Row().Scan(&n, &first)
	if err != nil {
		return 0, time.Time{}, fmt.Errorf("count pending commands: %w", err)
	}
	if first.Valid {
		oldest = db.Moment(first.Int64)
	}
	return n, oldest, nil
}
