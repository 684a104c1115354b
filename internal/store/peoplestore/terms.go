package peoplestore

import (
	"cmp"
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
)

// A person holds a post once at a time, so that one dismissal ends it. Overlapping terms of the same person, unit, role
// and custom post are merged into one, which is also found by the ids of the others.

type mergedPostRow struct {
	ID    string `gorm:"primaryKey"`
	Kept  string
	Ended string // see OutlastedTerms
}

func (mergedPostRow) TableName() string { return "merged_posts" }

// wherePostID limits a query to the post that has an id, or into which the term with that id was merged.
func wherePostID(q *gorm.DB, id string) *gorm.DB {
	return q.Where("posts.id = coalesce((SELECT kept FROM merged_posts WHERE merged_posts.id = ?), ?)", id, id)
}

// findOverlappingTerms returns the other terms of p's holder in the same post that share a day with p, the last first.
// It locks the holder, so that two appointments wait for each other.
func findOverlappingTerms(tx *gorm.DB, p postRow) ([]postRow, error) {
	if p.UserID == nil {
		return nil, nil
	}
	if _, err := lockUser(tx, *p.UserID); err != nil {
		return nil, err
	}

	q := tx.Select(postColumns).
		Where("user_id = ? AND unit = ? AND role = ? AND custom = ?", p.UserID, p.Unit, p.Role, p.Custom).
		Where("id <> ?", p.ID).
		Where("to_day = '' OR (to_day >= ? AND to_day >= from_day)", p.FromDay)
	if p.ToDay != "" {
		q = q.Where("from_day <= ?", p.ToDay)
	}

	var terms []postRow
	return terms, db.ErrorOf(q.Order("from_day DESC").Find(&terms), "read the other terms")
}

// mergeTerms deletes the terms others, and returns kept with a term that covers them all. The caller stores it.
func mergeTerms(tx *gorm.DB, kept postRow, others []postRow) (postRow, error) {
	if len(others) == 0 {
		return kept, nil
	}

	for _, other := range others {
		kept.FromDay = min(kept.FromDay, other.FromDay)
		if kept.ToDay != "" && (other.ToDay == "" || other.ToDay > kept.ToDay) {
			kept.ToDay = other.ToDay
		}
	}

	ids := db.Map(others, func(p postRow) string { return p.ID })
	if err := tx.Where("id IN ?", ids).Delete(&postRow{}).Error; err != nil {
		return kept, fmt.Errorf("delete the merged terms: %w", err)
	}

	if err := tx.Model(&mergedPostRow{}).Where("kept IN ?", ids).Update("kept", kept.ID).Error; err != nil {
		return kept, fmt.Errorf("move the ids of merged terms: %w", err)
	}

	rows := db.Map(ids, func(id string) mergedPostRow { return mergedPostRow{ID: id, Kept: kept.ID} })
	return kept, db.Wrap(db.Upsert(tx, rows, "id"), "keep the ids of the merged terms")
}

// confirmHolder takes a post off OutlastedTerms if its appointment overlaps the terms others, since that confirms that
// the holder stays. It returns the overruled dismissals for the audit log.
func confirmHolder(tx *gorm.DB, id string, others []postRow) ([]record.AuditChange, error) {
	if len(others) == 0 {
		return nil, nil
	}

	ids := append(db.Map(others, func(p postRow) string { return p.ID }), id)
	ended := tx.Model(&mergedPostRow{}).Where("kept IN ? AND ended <> ''", ids).Session(&gorm.Session{})
	changes, err := db.List(ended, "the ended terms", func(term mergedPostRow) (record.AuditChange, error) {
		return record.AuditChange{Name: "重复的任职", Before: term.Ended + " 已免去", After: "确认继续任职"}, nil
	})
	if err != nil {
		return nil, err
	}

	return changes, db.Wrap(ended.Update("ended", "").Error, "confirm the holder")
}

// mergeAppointment returns the row to store for the appointment p, which overlaps the terms others, and the stored row
// that it replaces, which is zero if there is none. A new appointment to a post that its holder has extends that term,
// and keeps its id and placement.
func mergeAppointment(tx *gorm.DB, p postRow, others []postRow) (now, old postRow, err error) {
	if err := tx.Select(postColumns).Where("id = ?", p.ID).Limit(1).Find(&old).Error; err != nil {
		return p, old, fmt.Errorf("read the post: %w", err)
	}

	now = p
	if old.ID == "" && len(others) > 0 {
		old, now = others[0], others[0]
		now.Placement = cmp.Or(old.Placement, p.Placement)
		others[0] = p
	}

	now, err = mergeTerms(tx, now, others)
	return now, old, err
}

// MergedPostIDs returns, by the ids of a user's posts, the ids of the terms that were merged into each.
func (r *Reader) MergedPostIDs(ctx context.Context, user string) (map[string][]string, error) {
	var rows []mergedPostRow
	result := r.db.Read(ctx).Where("kept IN (SELECT id FROM posts WHERE user_id = ?)", user).Find(&rows)

	ids := map[string][]string{}
	for _, row := range rows {
		ids[row.Kept] = append(ids[row.Kept], row.ID)
	}
	return ids, db.ErrorOf(result, "read the ids of merged terms")
}

// OutlastedTerms returns the posts that enabled accounts hold on a civil day although an overlapping term, which an
// earlier release had stored beside them, was ended. A repeated appointment takes a post off this list.
func (r *Reader) OutlastedTerms(ctx context.Context, day string) ([]record.Post, error) {
	q := r.postQuery(ctx).Joins("JOIN users ON users.id = posts.user_id").
		Where("users.disabled = ? AND NOT "+inheritedPost, false).
		Where("posts.id IN (SELECT kept FROM merged_posts WHERE ended <> '' AND ended < ?)", day)
	return r.readPosts(heldOn(q, day))
}
