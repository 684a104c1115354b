package store

import (
	"context"
	"crypto/rand"
	"fmt"
	"strconv"

	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/store/db"
)

// The feed tells the pages that are open what has changed.

type changeRow struct {
	ID         int64 `gorm:"primaryKey;autoIncrement:false"`
	CaseNumber string
	Seq        int64
	Type       string
	At         int64
	Tag        string
}

func (changeRow) TableName() string { return "changes" }

func (r changeRow) change() (record.Change, error) {
	return record.Change{ID: r.ID, Case: r.CaseNumber, Seq: r.Seq, Type: procedure.EventType(r.Type), At: db.Moment(r.At), Tag: r.Tag}, nil
}

// tagLength gives a tag 50 random bits. It only has to tell apart events with the same case number and sequence number.
const tagLength = 10

// Announce adds events to the feed. The row of feed stays locked until the commit, so ids become visible in order.
func Announce(c *db.Script, list []procedure.Event) error {
	rows := make(db.Tuples, len(list)) // as texts, see join
	for i, e := range list {
		rows[i] = []any{
			strconv.Itoa(len(list) - 1 - i), e.Case, strconv.FormatInt(e.Seq, 10), string(e.Type), strconv.FormatInt(db.Micros(e.At), 10),
		}
	}
	if err := c.Add("UPDATE feed SET last = last + ? WHERE id = 1", len(list)); err != nil {
		return fmt.Errorf("advance the feed: %w", err)
	}
	tag := rand.Text()[:tagLength]
	for piece := range db.Pieces(rows) {
		if err := c.Add(insertChanges, tag, piece); err != nil {
			return fmt.Errorf("write the feed: %w", err)
		}
	}
	return nil
}

const insertChanges = `INSERT INTO changes (id, case_number, seq, type, at, tag)
	SELECT last - CAST(v.column1 AS BIGINT), v.column2, CAST(v.column3 AS BIGINT), v.column4, CAST(v.column5 AS BIGINT),
		CAST(? AS TEXT)
	FROM feed, (VALUES ?) v WHERE feed.id = 1`

// Changes returns the feed after an id, oldest first.
func (r *Reader) Changes(ctx context.Context, afterID int64, limit int) ([]record.Change, error) {
	var rows []changeRow
	err := r.db.Read(ctx).Where("id > ?", afterID).Order("id").Limit(limit).Find(&rows).Error
	if err != nil {
		return nil, fmt.Errorf("read the feed: %w", err)
	}
	return db.Convert(rows, changeRow.change)
}

// LastChange returns the id of the newest line of the feed, 0 when it is empty: where a new reader begins.
func (r *Reader) LastChange(ctx context.Context) (int64, error) {
	var last int64
	err := r.db.Read(ctx).Table("feed").Select("last").Where("id = 1").Scan(&last).Error
	if err != nil {
		return 0, fmt.Errorf("read the feed: %w", err)
	}
	return last, nil
}

// VisibleChanges returns, oldest first, the changes of some types that a scope sees, with ids in (after, upTo]. number may name one case.
func (r *Reader) VisibleChanges(ctx context.Context, scope record.Scope, types []procedure.EventType, number string, after, upTo int64, limit int,
) ([]record.Change, error) {
	visible := seen(scope, "changes", "case_number")
	q := r.db.Read(ctx).Where("id > ? AND id <= ? AND type IN ?", after, upTo, types).Where(visible.sql, visible.args...)
	if number != "" {
		q = q.Where("case_number = ?", number)
	}
	var rows []changeRow
	if err := q.Order("id").Limit(limit).Find(&rows).Error; err != nil {
		return nil, fmt.Errorf("read the feed: %w", err)
	}
	return db.Convert(rows, changeRow.change)
}
