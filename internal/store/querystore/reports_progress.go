package querystore

import (
	"context"
	"database/sql"
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/paymentstore"
	"gongzhi/internal/store/projection"
	"gongzhi/internal/store/unittable"
	"gongzhi/internal/store/visibility"
)

// This file has the queries of the burden ledger (减负台账). CaseHeads reads little, so that every request can run it.
// CaseProgress reads the forms and tasks, and is needed only for the cases whose head has changed.

// CaseHeads returns the cases of a kind that a scope sees and that are open or have closed at or after since, in no
// order.
func (r *Reader) CaseHeads(
	ctx context.Context, s record.Scope, kind procedure.Kind, since time.Time,
) ([]record.CaseHead, error) {
	const columns = "SELECT number, (SELECT hash FROM chains WHERE case_number = cases.number), " + paymentstore.IsSettled + " FROM "
	visible := visibility.To(s, projection.CasesTable, "number")
	open := db.Where(
		columns+projection.CasesTable+r.db.IndexedBy("cases_open_kind")+" WHERE open = TRUE AND kind = ?",
		string(kind),
	)
	closed := db.Where(columns+r.closedCasesTable()+" WHERE open = FALSE AND kind = ? AND changed_at >= ?",
		string(kind), db.Micros(since))
	query := db.UnionAll(open.And(visible), closed.And(visible))

	scan := func(rows *sql.Rows) (h record.CaseHead, err error) {
		err = rows.Scan(&h.Number, &h.Hash, &h.IsSettled)
		return h, err
	}
	var heads []record.CaseHead
	err := r.db.ReadWithCustomPlan(ctx, func(tx *gorm.DB) (err error) {
		heads, err = db.Gather(tx, "the heads of cases", scan, query.SQL(), query.Args()...)
		return err
	})
	return heads, err
}

// progressBatch is how many cases one statement of CaseProgress reads.
const progressBatch = 128

// CaseProgress returns the progress of some cases by number, with the tasks of some stages. It checks no visibility,
// and leaves out a case with a damaged row.
func (r *Reader) CaseProgress(
	ctx context.Context, numbers, stages []string,
) (map[string]*record.CaseProgress, error) {
	all := make(map[string]*record.CaseProgress, len(numbers))
	for part := range slices.Chunk(numbers, progressBatch) {
		batch := progressReader{Reader: r, tx: r.db.Read(ctx), cases: map[string]*record.CaseProgress{}}
		if err := batch.read(db.Padded(part), stages); err != nil {
			return nil, db.Wrap(err, "read the progress of cases")
		}
		maps.Copy(all, batch.cases)
	}
	return all, nil
}

// progressReader reads one batch of CaseProgress.
type progressReader struct {
	*Reader
	tx    *gorm.DB
	cases map[string]*record.CaseProgress
}

func (p progressReader) read(numbers, stages []string) error {
	amendments, err := p.readCases(numbers)
	if err != nil {
		return err
	}
	return errors.Join(p.readForms(numbers, amendments), p.readTasks(numbers, stages))
}

// readCases adds the cases. For each whose form has changed, it returns the condition for the event with the last form.
func (p progressReader) readCases(numbers []string) (amendments []db.Condition, err error) {
	err = db.Each(p.tx, func(rows *sql.Rows) error {
		var number, body string
		if err := rows.Scan(&number, &body); err != nil {
			return err
		}
		c, caseErr := p.core.DecodeCase(number, body, unittable.Row{})
		doc, docErr := db.Decode[struct{ Amended []int64 }](body)
		isDamaged := caseErr != nil || docErr != nil
		if isDamaged {
			return nil
		}

		p.cases[number] = &record.CaseProgress{Case: c}
		if n := len(doc.Amended); n > 0 {
			amendments = append(amendments, db.Where("case_number = ? AND seq = ?", number, doc.Amended[n-1]))
		}
		return nil
	}, "SELECT number, body FROM cases WHERE number IN ?", []any{numbers})
	return amendments, err
}

// readForms sets each case's form to the filed one, and then to the last amended one.
func (p progressReader) readForms(numbers []string, amendments []db.Condition) error {
	setForm := func(c *record.CaseProgress, form string) error {
		if c.Form = json.RawMessage(form); store.IsBrokenJSON(c.Form) {
			return store.ErrBrokenJSON
		}
		return nil
	}
	err := p.eachRow(db.Where("SELECT case_number, form FROM filings WHERE case_number IN ?", numbers), setForm)
	maps.DeleteFunc(p.cases, func(_ string, c *record.CaseProgress) bool { return c.Form == nil })
	if err != nil || len(amendments) == 0 {
		return err
	}

	last := db.Either(db.Padded(amendments))
	return p.eachRow(db.Where("SELECT case_number, fields FROM events WHERE "+last.SQL(), last.Args()...), setForm)
}

func (p progressReader) readTasks(numbers, stages []string) error {
	wanted := []db.Condition{db.Where("open = TRUE")}
	for _, stage := range stages {
		wanted = append(wanted, projection.MentionsStage(stage))
	}
	table := projection.TasksTable + p.db.IndexedBy("tasks_case")
	query := db.Where("SELECT case_number, body FROM "+table+" WHERE case_number IN ?", numbers).And(db.Either(wanted))

	inOrder := db.Where(query.SQL()+" ORDER BY case_number, opened_seq", query.Args()...)
	return p.eachRow(inOrder, func(c *record.CaseProgress, body string) error {
		task, err := db.Decode[record.TaskProgress](body)
		c.Tasks = append(c.Tasks, task)
		return err
	})
}

// eachRow runs a query for a case's number and a text, and passes each text to add. It drops a case for which add
// fails.
func (p progressReader) eachRow(query db.Condition, add func(c *record.CaseProgress, text string) error) error {
	return db.Each(p.tx, func(rows *sql.Rows) error {
		var number, text string
		if err := rows.Scan(&number, &text); err != nil {
			return err
		}
		if c := p.cases[number]; c != nil && add(c, text) != nil {
			delete(p.cases, number)
		}
		return nil
	}, query.SQL(), query.Args())
}
