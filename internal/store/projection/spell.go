package projection

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
)

// This file records how long tasks and waits took, for the performance report (效能报表). Each such period is called a
// spell. A spell is stored when a task is answered, when a task ends unanswered and late, and when a wait for an
// outside party ends. It depends only on the events. Working days are counted when the report is read.

// durationRow is one spell: the days on which a task or a wait began and ended. It names no person.
type durationRow struct {
	CaseNumber   string
	ID           string
	What         string
	Kind         string
	Stage        string
	Unit         string
	AwaitedParty string // the party that a wait was for; empty for a task
	Opened       int64
	Closed       int64
	Dated        bool
	Late         bool
	Silent       bool
	Returned     bool
	Card         string // the worst card that the task has had, or BackfilledCard
	Stood        string // the pauses of the clock, as formatPauses writes them
}

// BackfilledCard stands in a spell in place of the card of a task that is timely only by an earlier day (事后补录).
const BackfilledCard = "backfilled"

const upsertSpells = `INSERT INTO spells (case_number, id, what, kind, stage, unit, court, opened, closed, dated, late, silent, returned,
	card, stood) VALUES ?
	ON CONFLICT (case_number, id) DO UPDATE SET unit = excluded.unit, closed = excluded.closed, dated = excluded.dated,
		late = excluded.late, silent = excluded.silent, returned = excluded.returned, card = excluded.card, stood = excluded.stood`

func (r durationRow) values() []any {
	return []any{
		r.CaseNumber, r.ID, r.What, r.Kind, r.Stage, r.Unit, r.AwaitedParty, r.Opened, r.Closed, r.Dated, r.Late,
		r.Silent, r.Returned, r.Card, r.Stood,
	}
}

// Epoch is day 0 of spells.
var Epoch = calendar.Date{Year: 1970, Month: time.January, Day: 1}

// DayNumber returns the number of days from 1 January 1970 to a date.
func DayNumber(d calendar.Date) int64 { return int64(Epoch.DaysUntil(d)) }

// DayNumberOf is DayNumber for the day of a moment.
func DayNumberOf(t time.Time) int64 { return DayNumber(calendar.DateOf(t)) }

// pauseSpan is a period in which the clock of a task was paused.
type pauseSpan struct {
	From time.Time  `json:"from"`
	To   *time.Time `json:"to,omitempty"`
}

// trackPause records that the task's clock is paused (stands is true) or running from at on. An unchanged
// state adds nothing.
func (t *TaskDoc) trackPause(stands bool, at time.Time) {
	n := len(t.Stood)
	open := n > 0 && t.Stood[n-1].To == nil
	switch {
	case stands && !open:
		t.Stood = append(t.Stood, pauseSpan{From: at})
	case !stands && open:
		t.Stood[n-1].To = &at
	}
}

// formatPauses returns pauses as ranges of day numbers, «20700-20703 20710-20711». One that is still open ends at end.
func formatPauses(list []pauseSpan, end time.Time) string {
	var days []string
	for _, s := range list {
		to := end
		if s.To != nil {
			to = *s.To
		}
		days = append(days, fmt.Sprintf("%d-%d", DayNumberOf(s.From), DayNumberOf(to)))
	}
	return strings.Join(days, " ")
}

// putSpell collects a spell for writing. It replaces one with the same id, because PostgreSQL can write a row only
// once in a statement.
func (f *Fold) putSpell(row durationRow) {
	if f.spells == nil {
		f.spells = map[string]durationRow{}
	}
	row.CaseNumber, row.Kind = f.Number, string(f.Doc.Kind)
	f.spells[row.ID] = row
}

// putTaskSpell collects the duration row of a task that has ended. A reopened task's row gets no end, so that reports
// skip it. The confirmation of a correction gets no row: it is no step of the procedure, and must not change the
// reports on a closed case.
func (f *Fold) putTaskSpell(t *TaskDoc) {
	if t.Stage == procedure.ConfirmationStage {
		return
	}

	row := durationRow{
		ID:     t.ID,
		What:   record.SpellTask,
		Stage:  t.Stage,
		Unit:   t.Holder.Unit,
		Opened: DayNumberOf(*cmp.Or(t.Since, &t.OpenedAt)),
		Closed: db.Never,
		Dated:  t.Clock != "" || t.Due != nil,
		Card:   t.Worst,
	}

	if t.ClosedAt != nil {
		row.Closed, row.Silent = DayNumberOf(*t.ClosedAt), t.State == record.TaskClosed
		row.Late, row.Returned = t.Late || row.Silent, t.countsAsReturn()
		row.Stood = formatPauses(t.Stood, *t.ClosedAt)
	}
	if !t.HappenedOn.IsZero() {
		row.Closed = max(row.Opened, DayNumber(t.HappenedOn))
	}
	if t.Backfilled && !row.Late {
		row.Card = BackfilledCard
	}

	f.putSpell(row)
}

// countsAsReturn reports whether the task's answer asks for a correction (补正), or sends the case to an earlier stage.
// A submission, as of a correction or a rectification, may lead to an earlier stage too, but is no return. Events do
// not store Option.Returns, so the answer's code stands in for it, although a definition may use a code differently.
func (t *TaskDoc) countsAsReturn() bool {
	switch t.Answer {
	case procedure.Supplement, flow.AskSupplement:
		return true
	case procedure.Submit:
		return false
	}
	return t.Back != ""
}

// putLateHolderSpell stores a spell for a holder who was late when a task moved on, so that the delay stays with
// that holder's unit.
func (f *Fold) putLateHolderSpell(t TaskDoc, holder procedure.Holder, e procedure.Event) {
	t.ID += "/" + holder.Unit
	t.Holder = holder
	t.State = record.TaskDone
	t.ClosedAt = new(db.Clean(e.At))
	t.Late = true
	f.putTaskSpell(&t)
}

// putWaitSpell stores the spell of a wait that has ended. party names the party that was waited for.
func (f *Fold) putWaitSpell(id, party string, from, to time.Time) {
	f.putSpell(durationRow{
		ID:           id,
		What:         record.SpellWait,
		Unit:         f.Doc.Unit,
		AwaitedParty: cmp.Or(party, "外部单位"),
		Opened:       DayNumberOf(from),
		Closed:       DayNumberOf(to),
	})
}

// putPauseSpell collects a wait spell for the open pause of clock d, if it has one. e resumes or stops the clock, and
// so ends the spell.
func (f *Fold) putPauseSpell(e procedure.Event, d record.Deadline) {
	for _, p := range d.Deadline.Pauses {
		if p.To != nil {
			continue
		}
		party := procedure.GroundTitle(d.Ground)
		if d.WaitFor == procedure.Applicant {
			party = procedure.Applicant + "（" + party + "）"
		}
		f.putWaitSpell("clock/"+d.Clock+"/"+strconv.FormatInt(e.Seq, 10), party, p.From, e.At)
	}
}
