package store

import (
	"encoding/json"
	"errors"
	"fmt"

	"gongzhi/internal/cases/damage"
	"gongzhi/internal/procedure"
	"gongzhi/internal/store/db"
)

// This file has the rows of a case's event log. Each event contains the hash of the one before it, so the log is a hash
// chain. The table chains holds the sequence number and hash of each case's last event.

type chainRow struct {
	CaseNumber string `gorm:"primaryKey"`
	Head       int64
	Hash       string
}

func (chainRow) TableName() string { return "chains" }

const upsertChains = `INSERT INTO chains (case_number, head, hash) VALUES ?
	ON CONFLICT (case_number) DO UPDATE SET head = excluded.head, hash = excluded.hash`

func (r chainRow) values() []any { return []any{r.CaseNumber, r.Head, r.Hash} }

// link sets the hashes of an event and makes it the head of the chain.
func (r *chainRow) link(e *procedure.Event) {
	e.Prev = r.Hash
	e.Hash = e.Sum()
	r.Head, r.Hash = e.Seq, e.Hash
}

type eventRow struct {
	CaseNumber string `gorm:"primaryKey"`
	Seq        int64  `gorm:"primaryKey;autoIncrement:false"`
	Type       string
	At         int64
	Actor      string
	Command    string
	Data       string
	Note       string
	Fields     string
	Files      string
	Prev       string
	Hash       string
}

func (eventRow) TableName() string { return "events" }

const insertEvents = `INSERT INTO events (case_number, seq, type, at, actor, command, data, note, fields, files, prev,
	hash) VALUES ?`

func (r eventRow) values() []any {
	return []any{
		r.CaseNumber, r.Seq, r.Type, r.At, r.Actor, r.Command, r.Data, r.Note, r.Fields, r.Files, r.Prev, r.Hash,
	}
}

func newEventRow(e procedure.Event) (eventRow, error) {
	actor, err := db.Encode(e.Actor)
	if err != nil {
		return eventRow{}, err
	}

	files := ""
	if len(e.Files) > 0 {
		if files, err = db.Encode(e.Files); err != nil {
			return eventRow{}, err
		}
	}

	return eventRow{
		CaseNumber: e.Case,
		Seq:        e.Seq,
		Type:       string(e.Type),
		At:         db.Micros(e.At),
		Actor:      actor,
		Command:    e.Command,
		Data:       string(e.Data),
		Note:       e.Note,
		Fields:     string(e.Fields),
		Files:      files,
		Prev:       e.Prev,
		Hash:       e.Hash,
	}, nil
}

// event decodes the row. Its error is a *damage.Error.
func (r eventRow) event() (procedure.Event, error) {
	e, err := r.uncheckedEvent()
	if err == nil && (IsBrokenJSON(e.Data) || IsBrokenJSON(e.Fields)) {
		err = fmt.Errorf("event %d: %w", r.Seq, ErrBrokenJSON)
	}
	return e, damage.Of(r.CaseNumber, err)
}

// ErrBrokenJSON is the cause of the error for a stored text that IsBrokenJSON.
var ErrBrokenJSON = errors.New("not valid JSON")

// IsBrokenJSON reports whether a stored text is neither empty nor valid JSON.
func IsBrokenJSON(text []byte) bool { return len(text) > 0 && !json.Valid(text) }

// uncheckedEvent is event without a look at the payload and the fields.
func (r eventRow) uncheckedEvent() (procedure.Event, error) {
	e := procedure.Event{
		Case:    r.CaseNumber,
		Seq:     r.Seq,
		Type:    procedure.EventType(r.Type),
		At:      db.Moment(r.At),
		Command: r.Command,
		Data:    json.RawMessage(r.Data),
		Note:    r.Note,
		Prev:    r.Prev,
		Hash:    r.Hash,
	}

	if r.Fields != "" {
		e.Fields = json.RawMessage(r.Fields)
	}
	if err := json.Unmarshal([]byte(r.Actor), &e.Actor); err != nil {
		return e, fmt.Errorf("actor of event %s/%d: %w", r.CaseNumber, r.Seq, err)
	}

	if r.Files != "" {
		if err := json.Unmarshal([]byte(r.Files), &e.Files); err != nil {
			return e, fmt.Errorf("files of event %s/%d: %w", r.CaseNumber, r.Seq, err)
		}
	}

	return e, nil
}
