package opsstore

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongzhi/internal/ops"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
)

type viewRow struct {
	ID       string `gorm:"primaryKey"`
	UserID   string
	UserName string
	Page     string
	Name     string
	Query    string
	Saved    int64
}

func (viewRow) TableName() string { return "saved_views" }

func (r viewRow) view() (ops.View, error) {
	return ops.View{
		ID:       r.ID,
		User:     r.UserID,
		UserName: r.UserName,
		Page:     r.Page,
		Name:     r.Name,
		Query:    r.Query,
		Saved:    db.Moment(r.Saved),
	}, nil
}

// maxViews is how many views one person may keep.
const maxViews = 100

// SaveView creates or updates a saved view. It refuses another user's id (CodeView), and more than maxViews
// views (CodeViews).
func (s *Store) SaveView(ctx context.Context, v ops.View) (ops.View, error) {
	if err := db.CheckText(v.ID, v.Page, v.Name, v.Query); err != nil {
		return v, err
	}

	row := viewRow{
		ID:       v.ID,
		UserID:   v.User,
		UserName: v.UserName,
		Page:     v.Page,
		Name:     v.Name,
		Query:    v.Query,
		Saved:    db.Micros(v.Saved),
	}

	err := s.db.Transaction(ctx, func(tx *gorm.DB) error {
		var n int64
		if err := tx.Model(&viewRow{}).Where("user_id = ? AND id <> ?", v.User, v.ID).Count(&n).Error; err != nil {
			return fmt.Errorf("count views: %w", err)
		}
		if n >= maxViews {
			return db.Conflict(store.CodeViews, "每人最多保存 %d 个视图，请先删除不再使用的视图", maxViews)
		}
		result := tx.Exec(`INSERT INTO saved_views (id, user_id, user_name, page, name, query, saved) VALUES ?
			ON CONFLICT (id) DO UPDATE SET user_name = excluded.user_name, page = excluded.page, name = excluded.name,
				query = excluded.query, saved = excluded.saved WHERE saved_views.user_id = excluded.user_id`,
			db.Tuples{{row.ID, row.UserID, row.UserName, row.Page, row.Name, row.Query, row.Saved}})
		return db.RequireChange(result, "save the view", db.NotFound(store.CodeView, "该视图不存在或属于他人"))
	})
	if err != nil {
		return v, err
	}

	return row.view()
}

// DeleteView removes a view of a user; CodeView when there is none.
func (s *Store) DeleteView(ctx context.Context, user, id string) error {
	result := s.db.Write(ctx).Where("id = ? AND user_id = ?", id, user).Delete(&viewRow{})
	return db.RequireChange(result, "delete the view", db.NotFound(store.CodeView, "该视图不存在或属于他人"))
}

// Views lists a user's saved views of one console page, or of all if page is empty, sorted by page and name.
func (r *Reader) Views(ctx context.Context, user, page string) ([]ops.View, error) {
	q := r.db.Read(ctx).Where("user_id = ?", user).Order("page, name, id")
	if page != "" {
		q = q.Where("page = ?", page)
	}
	return db.List(q, "views", viewRow.view)
}

// View returns any user's saved view by its id; CodeView when there is none.
func (r *Reader) View(ctx context.Context, id string) (ops.View, error) {
	return db.Get(r.db.Read(ctx).Where("id = ?", id), "the view",
		db.NotFound(store.CodeView, "未找到该视图，可能已被删除"), viewRow.view)
}
