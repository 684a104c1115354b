package peoplestore

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
)

// SavePost stores a post (岗位) with savePost: it replaces the post of the same id or adds one, with a new id if p has
// none. A post without a user is vacant.
func (s *Store) SavePost(ctx context.Context, p record.Post) error {
	return s.db.Transaction(ctx, func(tx *gorm.DB) error { return savePost(tx, p) })
}

// savePost validates, stores and audits a post, makes its unit the user's home unit, and renews the unit's inherited
// posts. It merges overlapping terms: see mergeAppointment. It refuses a post of a merged unit, and a new post that
// breaks the separation of duties.
func savePost(tx *gorm.DB, p record.Post) error {
	if err := checkTerm(p.From, p.To); err != nil {
		return err
	}

	row := postRow{
		ID:        db.NewID(p.ID),
		Unit:      p.Unit,
		Role:      string(p.Role),
		RoleName:  p.RoleName,
		Custom:    p.Custom,
		FromDay:   p.From,
		ToDay:     p.To,
		Placement: p.Placement,
	}

	if p.User != "" {
		row.UserID = &p.User
		if err := db.RequireRow(tx, "users", "id", p.User, store.CodeUser, "账号"); err != nil {
			return err
		}
	}

	if err := db.RequireRow(tx, "units", "code", p.Unit, store.CodeUnit, "单位"); err != nil {
		return err
	}
	if err := checkCustomDuty(tx, p); err != nil {
		return err
	}
	if err := requireUnmergedUnit(tx, row); err != nil {
		return err
	}

	others, err := findOverlappingTerms(tx, row)
	if err != nil {
		return err
	}
	confirmation, err := confirmHolder(tx, row.ID, others)
	if err != nil {
		return err
	}
	now, old, err := mergeAppointment(tx, row, others)
	if err != nil {
		return err
	}

	isRepeated := now.ID != row.ID && now.FromDay == old.FromDay && now.ToDay == old.ToDay &&
		now.Placement == old.Placement
	if isRepeated && len(confirmation) == 0 {
		return nil
	}
	if err := db.Replace(tx, "id").Create(&now).Error; err != nil {
		return fmt.Errorf("save the post: %w", err)
	}

	if row.UserID != nil {
		if err := tx.Model(&userRow{}).Where("id = ?", p.User).Update("home", row.Unit).Error; err != nil {
			return fmt.Errorf("keep where somebody works: %w", err)
		}
		if old.ID != row.ID { // a post from before this rule stays, and its term may be changed
			if err := checkSeparationOfDuties(tx, row); err != nil {
				return err
			}
		}
	}

	if err := inheritPosts(tx, row.Unit); err != nil {
		return err
	}
	return auditPost(tx, old, now, confirmation...)
}

// checkTerm validates the first and the last civil day of a term. The last is inclusive, and may be empty.
func checkTerm(from, to string) error {
	first, err := calendar.ParseDate(from)
	if err != nil {
		return db.Invalid(store.CodeTerm, "起始日期 %.40q 无效", from)
	}
	if to == "" {
		return nil
	}

	last, err := calendar.ParseDate(to)
	if err != nil {
		return db.Invalid(store.CodeTerm, "终止日期 %.40q 无效", to)
	}
	if last.Before(first) {
		return db.Invalid(store.CodeTerm, "终止日期 %s 早于起始日期 %s", to, from)
	}

	return nil
}

// EndPost makes day the last day of a post. All duties of an appointment to a custom post end together.
func (s *Store) EndPost(ctx context.Context, id, day string) error {
	return s.db.Transaction(ctx, func(tx *gorm.DB) error { return endPost(tx, id, day) })
}

// endPost makes day a post's last day, and audits that. It refuses a merged unit's post, and that of an area's
// last administrator.
func endPost(tx *gorm.DB, id, day string) error {
	last, err := calendar.ParseDate(day)
	if err != nil {
		return db.Invalid(store.CodeTerm, "终止日期 %.40q 无效", day)
	}
	if err := LockAdmins(tx); err != nil {
		return err
	}

	old, err := db.One[postRow](wherePostID(db.ForUpdate(tx).Select(postColumns), id), "the post",
		db.NotFound(store.CodePost, "岗位不存在"))
	if err != nil {
		return err
	}
	if err := requireUnmergedUnit(tx, old); err != nil {
		return err
	}

	now := old
	now.ToDay = day
	if old.Custom != "" && old.ToDay == day {
		return nil
	}
	if err := appointmentOf(tx, old).Update("to_day", day).Error; err != nil {
		return fmt.Errorf("end the post: %w", err)
	}

	next := last.AddDays(1).String()
	if old.Role == string(procedure.Admin) && old.UserID != nil && (old.ToDay == "" || old.ToDay >= next) {
		if err := requireAdmin(tx, old.Unit, next); err != nil {
			return err
		}
	}

	if err := inheritPosts(tx, now.Unit); err != nil {
		return err
	}
	return auditPost(tx, old, now)
}

// appointmentOf selects the rows of p's appointment: p alone or, for a custom post, the rows of all its duties.
func appointmentOf(tx *gorm.DB, p postRow) *gorm.DB {
	if p.Custom == "" {
		return tx.Model(&postRow{}).Where("id = ?", p.ID)
	}
	return tx.Model(&postRow{}).Where("custom = ? AND user_id = ? AND unit = ? AND to_day = ?",
		p.Custom, p.UserID, p.Unit, p.ToDay)
}

// postQuery starts a sorted query of posts with their units' names. It omits inherited posts that are not in use
// (inheritedInUse).
func (r *Reader) postQuery(ctx context.Context) *gorm.DB {
	return r.db.Read(ctx).
		Select(postColumns + ", units.name AS unit_name").
		Joins("JOIN units ON units.code = posts.unit").
		Where(inheritedInUse).
		Order("units.merged_into, posts.unit, posts.role, posts.id")
}

func (r *Reader) readPosts(q *gorm.DB) ([]record.Post, error) {
	return db.List(q, "posts", postRow.post)
}

// heldOn limits a query to posts that hold on a civil day.
func heldOn(q *gorm.DB, day string) *gorm.DB {
	return q.Where("posts.from_day <= ?", day).Where("posts.to_day = ? OR posts.to_day >= ?", "", day)
}

// Post returns the post with this id, or a not-found error with the code CodePost.
func (r *Reader) Post(ctx context.Context, id string) (record.Post, error) {
	return db.Get(wherePostID(r.postQuery(ctx), id), "the post", db.NotFound(store.CodePost, "岗位不存在"),
		postRow.post)
}

// PostsOf returns the posts a user holds on a civil day.
func (r *Reader) PostsOf(ctx context.Context, user, day string) ([]record.Post, error) {
	return r.readPosts(heldOn(r.postQuery(ctx).Where("posts.user_id = ?", user), day))
}

const postColumns = `posts.id, posts.user_id, posts.unit, posts.role, posts.role_name, posts.custom, posts.from_day, posts.to_day,
	posts.office, posts.heads_office, posts.superior`
