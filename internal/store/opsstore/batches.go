package opsstore

import (
	"context"
	"encoding/json"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongzhi/internal/ops"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
)

// This file stores batches. A batch is an operator's order to apply one repair to many cases, with an item for each.

type batchRow struct {
	ID      string `gorm:"primaryKey"`
	Area    string
	State   string
	Version int64
	At      int64
	Body    string
}

func (batchRow) TableName() string { return "batches" }

// storedBatch is the stored JSON of a batch, with the fields that the API omits.
type storedBatch struct {
	ops.Batch
	Post  string          `json:"post"`
	Area  string          `json:"area"`
	Order json.RawMessage `json:"order"`
}

func newBatchRow(b ops.Batch) (batchRow, error) {
	b.Counts = ops.BatchCounts{} // they are those of the items
	body, err := db.Encode(storedBatch{Batch: b, Post: b.Post, Area: b.Area, Order: b.Order})
	return batchRow{
		ID:      b.ID,
		Area:    b.Area,
		State:   string(b.State),
		Version: b.Version,
		At:      db.Micros(b.At),
		Body:    body,
	}, err
}

func (r batchRow) batch() (ops.Batch, error) {
	s, err := db.Decode[storedBatch](r.Body)
	s.Batch.Post = s.Post
	s.Batch.Area = s.Area
	s.Batch.Order = s.Order
	return s.Batch, err
}

type batchItemRow struct {
	Batch      string `gorm:"primaryKey"`
	N          int64  `gorm:"primaryKey"`
	CaseNumber string
	Task       string
	Title      string
	Place      string
	State      string
	Plan       string
	Text       string
	At         int64
}

func (batchItemRow) TableName() string { return "batch_items" }

const insertBatchItems = `INSERT INTO batch_items (batch, n, case_number, task, title, place, state, plan, text, at) VALUES ?`

func (r batchItemRow) values() []any {
	return []any{r.Batch, r.N, r.CaseNumber, r.Task, r.Title, r.Place, r.State, r.Plan, r.Text, r.At}
}

func (r batchItemRow) item() (ops.BatchItem, error) {
	return ops.BatchItem{
		N:      r.N,
		Number: r.CaseNumber,
		Task:   r.Task,
		Title:  r.Title,
		Place:  r.Place,
		State:  ops.ItemState(r.State),
		Plan:   r.Plan,
		Text:   r.Text,
		At:     db.Moment(r.At),
	}, nil
}

// CodeBatch is the error code for a batch that is unknown or belongs to another area.
const CodeBatch = "batch.not_found"

// SaveBatch stores and audits a new batch with its cases. It does nothing if a batch with that id exists.
func (s *Store) SaveBatch(ctx context.Context, b ops.Batch, items []ops.BatchItem) error {
	b.At = db.Clean(b.At)
	row, err := newBatchRow(b)
	if err != nil {
		return err
	}

	rows := make([]batchItemRow, len(items))
	for i, it := range items {
		rows[i] = batchItemRow{
			Batch:      b.ID,
			N:          it.N,
			CaseNumber: it.Number,
			Task:       it.Task,
			Title:      it.Title,
			Place:      it.Place,
			State:      string(it.State),
			Plan:       it.Plan,
			Text:       it.Text,
			At:         db.Micros(it.At),
		}
	}

	return s.db.Script(ctx, func(script *db.Script) error {
		made := db.Once(script.TX, "id").Create(&row)
		if made.Error != nil || made.RowsAffected == 0 {
			return db.ErrorOf(made, "keep the batch")
		}
		if err := db.Insert(script, insertBatchItems, rows, batchItemRow.values); err != nil {
			return fmt.Errorf("keep the cases of the batch: %w", err)
		}
		return store.Audit(script.TX, newBatchAuditEntry("选定", b))
	})
}

var (
	batchOrder = db.Descending("batches", "at", "id")
	itemOrder  = db.Ascending("batch.items", "n", "case_number")
)

// batchesInArea limits a query to the batches of a subtree of units.
func batchesInArea(q *gorm.DB, area string) *gorm.DB {
	return q.Where("area >= ? AND area < ?", area, area+string(db.MaxRune))
}

// Batches lists the batches of an area, the newest first, a page at a time.
func (r *Reader) Batches(ctx context.Context, area, after string, limit int) (record.Page[ops.Batch], error) {
	var page record.Page[ops.Batch]
	rows, next, err := db.ReadPage(batchOrder, batchesInArea(r.db.Read(ctx), area), after, limit,
		func(row batchRow) (int64, string) { return row.At, row.ID })
	if err != nil {
		return page, err
	}
	page.Next = next
	if page.Items, err = db.Convert(rows, batchRow.batch); err != nil {
		return page, err
	}
	return page, countItems(r.db.Read(ctx), page.Items)
}

// DraftBatches returns the batches of all areas that were made since a moment and have not begun, without their counts.
func (r *Reader) DraftBatches(ctx context.Context, since time.Time) ([]ops.Batch, error) {
	q := r.db.Read(ctx).Where("at >= ? AND state = ?", db.Micros(since), string(ops.BatchDraft)).Order("at, id")
	return db.List(q, "the drafts of batches", batchRow.batch)
}

// Batch returns a batch of an area. It returns CodeBatch both for another area's and for an unknown one.
func (r *Reader) Batch(ctx context.Context, area, id string) (ops.Batch, error) {
	return readBatch(r.db.Read(ctx), area, id)
}

func readBatch(tx *gorm.DB, area, id string) (ops.Batch, error) {
	row, err := db.One[batchRow](batchesInArea(tx.Where("id = ?", id), area), "the batch",
		db.NotFound(CodeBatch, "未找到该批量处置，或您无权查看"))
	if err != nil {
		return ops.Batch{}, err
	}
	b, err := row.batch()
	if err != nil {
		return b, err
	}
	list := []ops.Batch{b}
	err = countItems(db.Fresh(tx), list)
	return list[0], err
}

// countItems fills in how many items of each batch are in each state.
func countItems(tx *gorm.DB, list []ops.Batch) error {
	if len(list) == 0 {
		return nil
	}

	at := make(map[string]*ops.Batch, len(list))
	ids := make([]string, len(list))
	for i := range list {
		at[list[i].ID], ids[i] = &list[i], list[i].ID
	}

	var rows []struct {
		Batch, State string
		N            int
	}

	err := tx.Table("batch_items").
		Select("batch, state, count(*) AS n").
		Where("batch IN ?", ids).
		Group("batch, state").
		Scan(&rows).Error
	if err != nil {
		return fmt.Errorf("count the cases of batches: %w", err)
	}

	for _, row := range rows {
		at[row.Batch].Counts.Add(ops.ItemState(row.State), row.N)
	}
	return nil
}

// BatchItems returns a page of a batch's cases in their order. A non-empty state limits it to the items in that state.
func (r *Reader) BatchItems(
	ctx context.Context, id string, state ops.ItemState, after string, limit int,
) (record.Page[ops.BatchItem], error) {
	var page record.Page[ops.BatchItem]
	q := r.db.Read(ctx).Where("batch = ?", id)
	if state != "" {
		q = q.Where("state = ?", string(state))
	}
	rows, next, err := db.ReadPage(itemOrder, q, after, limit, func(row batchItemRow) (int64, string) {
		return row.N, row.CaseNumber
	})
	if err != nil {
		return page, err
	}
	page.Next = next
	page.Items, err = db.Convert(rows, batchItemRow.item)
	return page, err
}

// ActOnBatch confirms, starts, stops or resumes a batch of an area, audits that, and returns the changed batch. It
// locks the batch's row.
func (s *Store) ActOnBatch(ctx context.Context, area, id string, a ops.BatchAct) (b ops.Batch, err error) {
	a.At = db.Clean(a.At)
	err = s.db.Transaction(ctx, func(tx *gorm.DB) error {
		old, err := readBatch(db.ForUpdate(tx), area, id)
		if err != nil {
			return err
		}
		if b, err = old.Act(a); err != nil {
			return err
		}
		row, err := newBatchRow(b)
		if err != nil {
			return err
		}
		err = tx.Model(&batchRow{ID: id}).Select("state", "version", "body").Updates(row).Error
		if err != nil {
			return fmt.Errorf("write the batch: %w", err)
		}
		return store.Audit(tx, newBatchAuditEntry(batchActs[a.What], b))
	})
	return b, err
}

var batchActs = map[string]string{
	ops.BatchConfirm: "复核同意",
	ops.BatchRun:     "开始执行",
	ops.BatchStop:    "停止执行",
	ops.BatchResume:  "继续执行",
}

func newBatchAuditEntry(what string, b ops.Batch) record.AuditEntry {
	return record.AuditEntry{
		Kind:    record.AuditOperation,
		What:    what + "批量「" + b.Label + "」",
		Thing:   b.ID,
		Name:    b.Chosen,
		Changes: store.AppendChange(nil, "理由", "", b.Reason),
	}
}

// RunningBatches returns the ids of the batches that need a worker.
func (r *Reader) RunningBatches(ctx context.Context) ([]string, error) {
	return db.Column[string](r.db.Read(ctx).Model(&batchRow{}).Where("state = 'running'").Order("id"), "id",
		"the running batches")
}

// NextItem returns the first planned item of the batch id, or else the unanswered one sent longest ago. found is false
// if all are final.
func (r *Reader) NextItem(ctx context.Context, id string) (item ops.BatchItem, found bool, err error) {
	for _, state := range []ops.ItemState{ops.ItemPlanned, ops.ItemSent} {
		var rows []batchItemRow
		err := r.db.Read(ctx).
			Where("batch = ? AND state = ?", id, string(state)).
			Order("at, n").
			Limit(1).
			Find(&rows).Error
		if err != nil {
			return item, false, fmt.Errorf("read the next case of the batch: %w", err)
		}
		if len(rows) > 0 {
			item, err = rows[0].item()
			return item, err == nil, err
		}
	}
	return item, false, nil
}

// SettleItem stores the state and result text of item n of the batch id, unless the item has a final result already.
func (s *Store) SettleItem(
	ctx context.Context, id string, n int64, state ops.ItemState, text string, at time.Time,
) error {
	result := s.db.Write(ctx).Model(&batchItemRow{}).
		Where("batch = ? AND n = ? AND state IN ('planned', 'sent')", id, n).
		Select("state", "text", "at").
		Updates(batchItemRow{State: string(state), Text: text, At: db.Micros(at)})
	return db.ErrorOf(result, "note the result of a case")
}
