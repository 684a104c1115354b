package projection

import (
	"strings"
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/visibility"
)

// This file has the row types of the read tables (projections), which are computed from the events of cases. Body is
// the JSON that a reader gets. The other columns exist so that lists can filter and sort.

// CaseRow is a row of the table cases. Its body is a CaseDoc.
type CaseRow struct {
	Number        string `gorm:"primaryKey"`
	Kind          string
	State         string
	Open          bool
	District      string
	Unit          string
	Initiator     string
	InitiatorRole string
	Card          string
	StartedAt     int64
	ChangedAt     int64
	NextDue       int64
	Returned      int
	Search        string
	Body          string
}

func (CaseRow) TableName() string { return "cases" }

const upsertCases = `INSERT INTO cases (number, kind, state, open, district, unit, initiator, initiator_role, card, started_at,
	changed_at, next_due, returned, search, body) VALUES ?
	ON CONFLICT (number) DO UPDATE SET kind = excluded.kind, state = excluded.state, open = excluded.open,
		district = excluded.district, unit = excluded.unit, initiator = excluded.initiator, initiator_role = excluded.initiator_role,
		card = excluded.card, started_at = excluded.started_at, changed_at = excluded.changed_at, next_due = excluded.next_due,
		returned = excluded.returned, search = excluded.search, body = excluded.body`

func (r CaseRow) values() []any {
	return []any{
		r.Number, r.Kind, r.State, r.Open, r.District, r.Unit, r.Initiator, r.InitiatorRole, r.Card, r.StartedAt,
		r.ChangedAt, r.NextDue, r.Returned, r.Search, r.Body,
	}
}

// HolderRow says that a post or user has held a case, and so sees it.
type HolderRow struct {
	CaseNumber string `gorm:"primaryKey"`
	Unit       string `gorm:"primaryKey"`
	Role       string `gorm:"primaryKey"`
	UserID     string `gorm:"primaryKey"`
}

func (HolderRow) TableName() string { return "case_holders" }

const insertHolders = `INSERT INTO case_holders (case_number, unit, role, user_id) VALUES ?
	ON CONFLICT (case_number, unit, role, user_id) DO NOTHING`

func (r HolderRow) values() []any { return []any{r.CaseNumber, r.Unit, r.Role, r.UserID} }

// TaskRow is a row of the table tasks. Its body is a TaskDoc.
type TaskRow struct {
	ID         string `gorm:"primaryKey"`
	CaseNumber string
	OpenedSeq  int64
	State      string
	Open       bool
	HolderUnit string
	HolderRole string
	HolderUser string
	Due        int64
	Day        string
	Card       string
	Paused     bool
	ClosedAt   int64
	ActorUser  string
	ActorFor   string
	Search     string
	Body       string
	OpenedAt   int64
	Superseded bool
}

func (TaskRow) TableName() string { return "tasks" }

const upsertTasks = `INSERT INTO tasks (id, case_number, opened_seq, state, open, holder_unit, holder_role,
	holder_user, due, day, card, paused, closed_at, actor_user, actor_for, search, body, opened_at, superseded) VALUES ?
	ON CONFLICT (id) DO UPDATE SET case_number = excluded.case_number, opened_seq = excluded.opened_seq,
		state = excluded.state, open = excluded.open, holder_unit = excluded.holder_unit,
		holder_role = excluded.holder_role, holder_user = excluded.holder_user, due = excluded.due,
		day = excluded.day, card = excluded.card, paused = excluded.paused, closed_at = excluded.closed_at, actor_user = excluded.actor_user,
		actor_for = excluded.actor_for, search = excluded.search, body = excluded.body, opened_at = excluded.opened_at,
		superseded = excluded.superseded`

func (r TaskRow) values() []any {
	return []any{
		r.ID, r.CaseNumber, r.OpenedSeq, r.State, r.Open, r.HolderUnit, r.HolderRole, r.HolderUser, r.Due, r.Day,
		r.Card, r.Paused, r.ClosedAt, r.ActorUser, r.ActorFor, r.Search, r.Body, r.OpenedAt, r.Superseded,
	}
}

// CopyRow is a row of the table copies. Its body is a record.Copy.
type CopyRow struct {
	CaseNumber string `gorm:"primaryKey"`
	ID         string `gorm:"primaryKey"`
	Seq        int64
	HolderUnit string
	HolderRole string
	HolderUser string
	Unread     bool
	At         int64
	Body       string
}

func (CopyRow) TableName() string { return "copies" }

// BodyRow is a row that is only read by case, in the order of the events that made it: a stage.
type BodyRow struct {
	CaseNumber string `gorm:"primaryKey"`
	ID         string `gorm:"primaryKey"`
	Seq        int64
	Body       string
}

const upsertStages = `INSERT INTO stages (case_number, id, seq, body) VALUES ?
	ON CONFLICT (case_number, id) DO UPDATE SET seq = excluded.seq, body = excluded.body`

func (r BodyRow) values() []any { return []any{r.CaseNumber, r.ID, r.Seq, r.Body} }

type deadlineRow struct {
	BodyRow
	Paused bool
}

const upsertDeadlines = `INSERT INTO deadlines (case_number, id, seq, body, paused) VALUES ?
	ON CONFLICT (case_number, id) DO UPDATE SET seq = excluded.seq, body = excluded.body, paused = excluded.paused`

func (r deadlineRow) values() []any { return append(r.BodyRow.values(), r.Paused) }

// WaitRow is a row of the table waits. Its body is a record.Wait.
type WaitRow struct {
	CaseNumber string `gorm:"primaryKey"`
	ID         string `gorm:"primaryKey"`
	Seq        int64
	Open       bool
	Until      int64
	Body       string
}

func (WaitRow) TableName() string { return "waits" }

// The tables of projections.
const (
	CasesTable     = visibility.CasesTable
	HoldersTable   = visibility.HoldersTable
	AreasTable     = visibility.AreasTable
	TasksTable     = "tasks"
	CopiesTable    = "copies"
	StagesTable    = "stages"
	DeadlinesTable = "deadlines"
	WaitsTable     = "waits"
	SpellsTable    = "spells"
	NoticesTable   = "notices"
	ListsTable     = "list_versions"
	EntriesTable   = "register_entries"
	CountsTable    = visibility.CountsTable
	WordsTable     = "case_words"
	FormUnitsTable = "case_form_units"

	AlterationsTable = "alterations"
)

// SearchText joins texts for a search column, normalised in letter case and character width.
func SearchText(parts ...string) string { return record.NormalizeForSearch(strings.Join(parts, "\n")) }

// CaseDoc is the stored JSON of a case: record.Case and the fields that only the store uses.
type CaseDoc struct {
	record.Case
	caseLateness
	Returns  []returnCount `json:"returns,omitempty"`
	Amended  []int64       `json:"amended,omitempty"`  // the events that carry the application as corrected
	Children []ChildCase   `json:"children,omitempty"` // cases that it has opened, in order
}

// returnCount is how often a case was sent back from one stage to another, by rounds of the stage that sent it back:
// communities that are asked side by side in one round count once.
type returnCount struct {
	From  string    `json:"from"`
	To    string    `json:"to"`
	N     int       `json:"n"`
	Round int       `json:"round"` // the last one counted
	Since time.Time `json:"since"` // the first time
}

func newCaseRow(c CaseDoc) (CaseRow, error) {
	body, err := db.Encode(c)
	words := []string{c.Number, c.Title, c.Initiator, c.InitiatorName}
	if c.Reference != "" {
		words = append(words, c.Reference)
	}

	return CaseRow{
		Number:        c.Number,
		Kind:          string(c.Kind),
		State:         string(c.State),
		Open:          c.State.Open(),
		District:      c.District,
		Unit:          c.Unit,
		Initiator:     c.Initiator,
		InitiatorRole: string(c.InitiatorRole),
		Card:          c.Card,
		StartedAt:     db.Micros(c.StartedAt),
		ChangedAt:     db.Micros(c.ChangedAt),
		NextDue:       db.MicrosOr(c.NextDue, db.Never),
		Returned:      c.maxReturns(),
		Search:        SearchText(words...),
		Body:          body,
	}, err
}

// TaskDoc is the stored JSON of a task: record.Task and the fields that only the store uses.
type TaskDoc struct {
	record.Task
	Back  string      `json:"back,omitempty"`  // the stage to which its answer sent the case back
	Worst string      `json:"worst,omitempty"` // the worst card that it ever had
	Stood []pauseSpan `json:"stood,omitempty"` // the pauses of its clock
	Since *time.Time  `json:"since,omitempty"` // when it came to a holder with a new deadline; nil: when it was opened
	// LateHolders have missed a deadline of the task, and hold it or will get it back.
	LateHolders []procedure.Holder `json:"late_holders,omitempty"`
	// HandedOnBy is counted as late because he handed the task on on its last day, and it was open when that day ended.
	HandedOnBy *procedure.Holder `json:"handed_on_by,omitempty"`
	// WasHeldBack says that its answer has waited for the confirmation of its earlier day.
	WasHeldBack bool `json:"held_back,omitempty"`
	// IsDayKnownAbove says that the superior has confirmed HappenedOn, or was told of it.
	IsDayKnownAbove bool `json:"day_confirmed,omitempty"`
	// Misrouted is set if a later revision has shown that the case belongs elsewhere. The case then does not count as
	// work of this task's unit.
	Misrouted bool `json:"misrouted,omitempty"`
	// Superseded is set if a later task repeats this one. See Fold.supersede.
	Superseded bool `json:"superseded,omitempty"`
}

func newTaskRow(number, id string, seq int64, t TaskDoc) (TaskRow, error) {
	body, err := db.Encode(t)
	return TaskRow{
		ID:         id,
		CaseNumber: number,
		OpenedSeq:  seq,
		State:      string(t.State),
		Open:       t.Unfinished(),
		HolderUnit: t.Holder.Unit,
		HolderRole: string(t.Holder.Role),
		HolderUser: t.Holder.User,
		Due:        db.MicrosOr(t.Due, db.Never),
		Day:        t.Day,
		Card:       t.Card,
		Paused:     t.Paused,
		ClosedAt:   db.MicrosOr(t.ClosedAt, db.Never),
		ActorUser:  t.ActorUser,
		ActorFor:   t.ActorFor,
		Search:     SearchText(t.Case, t.CaseTitle, t.Title, t.Subject),
		Body:       body,
		OpenedAt:   db.Micros(t.OpenedAt),
		Superseded: t.Superseded,
	}, err
}

func newCopyRow(number, id string, seq int64, c record.Copy) (CopyRow, error) {
	body, err := db.Encode(c)
	return CopyRow{
		CaseNumber: number,
		ID:         id,
		Seq:        seq,
		HolderUnit: c.To.Unit,
		HolderRole: string(c.To.Role),
		HolderUser: c.To.User,
		Unread:     c.ReadAt == nil,
		At:         db.Micros(c.At),
		Body:       body,
	}, err
}

func newWaitRow(number, id string, seq int64, w record.Wait) (WaitRow, error) {
	body, err := db.Encode(w)
	return WaitRow{
		CaseNumber: number,
		ID:         id,
		Seq:        seq,
		Open:       w.Closed == nil,
		Until:      db.MicrosOr(w.Until, db.Never),
		Body:       body,
	}, err
}

func newBodyRow[V any](number, id string, seq int64, v V) (BodyRow, error) {
	body, err := db.Encode(v)
	return BodyRow{CaseNumber: number, ID: id, Seq: seq, Body: body}, err
}

func newDeadlineRow(number, id string, seq int64, d record.Deadline) (deadlineRow, error) {
	row, err := newBodyRow(number, id, seq, d)
	return deadlineRow{BodyRow: row, Paused: d.State == "paused"}, err
}

func newHolderRow(number string, h procedure.Holder) HolderRow {
	return HolderRow{CaseNumber: number, Unit: h.Unit, Role: string(h.Role), UserID: h.User}
}
