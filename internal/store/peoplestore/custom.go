package peoplestore

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
)

// This file stores custom posts (自设岗位). A custom post is a job title that a district defines, together with the
// built-in roles ("duties") that its holders get.

// Refusals about custom posts.
const (
	CodeCustomPost      = "custom_post.not_found"
	CodeCustomPostTitle = "custom_post.exists"
	CodeCustomPostStale = "custom_post.stale"
	CodeCustomPostBusy  = "custom_post.open_tasks"
)

type customPostRow struct {
	ID      string `gorm:"primaryKey"`
	Owner   string
	Title   string
	Duties  string
	Version int64
	Role    string
}

func (customPostRow) TableName() string { return "custom_posts" }

func (r customPostRow) customPost() (record.CustomPost, error) {
	duties, err := db.Decode[[]procedure.Role](r.Duties)
	c := record.CustomPost{
		ID:      r.ID,
		Owner:   r.Owner,
		Title:   r.Title,
		Duties:  duties,
		Version: r.Version,
		Role:    procedure.Role(r.Role),
	}
	if c.Role != "" {
		c.Level = c.Role.Level()
	}
	return c, err
}

// CustomPosts returns the custom posts of all districts, in the order of their titles.
func (r *Reader) CustomPosts(ctx context.Context) ([]record.CustomPost, error) {
	return db.List(r.db.Read(ctx).Order("title, owner"), "custom posts", customPostRow.customPost)
}

func readCustomPost(tx *gorm.DB, id string) (record.CustomPost, error) {
	return db.Get(tx.Where("id = ?", id), "the custom post",
		db.NotFound(CodeCustomPost, "未找到该自设岗位，可能已被删除"), customPostRow.customPost)
}

// checkCustomDuty refuses an appointment whose title or duty no longer matches its custom post, which another user
// may have changed.
func checkCustomDuty(tx *gorm.DB, p record.Post) error {
	if p.Custom == "" {
		return nil
	}
	c, err := readCustomPost(tx, p.Custom)
	if err == nil && (c.Title != p.RoleName || !c.Allows(p.Role)) {
		return errCustomPostStale(c)
	}
	return err
}

func errCustomPostStale(c record.CustomPost) error {
	return db.Conflict(CodeCustomPostStale, "「%s」已被修改，请刷新页面后重试", c.Title)
}

// addCustomPost stores a new custom post, under a new id unless it has one.
func addCustomPost(tx *gorm.DB, c record.CustomPost) error {
	c.ID, c.Version = db.NewID(c.ID), 1
	if err := putCustomPost(tx, c); err != nil {
		return err
	}
	return auditCustomPost(tx, "新设岗位", record.CustomPost{}, c)
}

// putCustomPost inserts or replaces a custom post. It refuses a title that another post of the same owner has.
func putCustomPost(tx *gorm.DB, c record.CustomPost) error {
	var twins int64
	if err := tx.Model(&customPostRow{}).Where("owner = ? AND title = ? AND id <> ?", c.Owner, c.Title, c.ID).
		Count(&twins).Error; err != nil {
		return fmt.Errorf("look for the title: %w", err)
	}
	if twins > 0 {
		return db.Conflict(CodeCustomPostTitle, "岗位「%s」已存在，请更换名称或修改原岗位", c.Title)
	}

	duties, err := db.Encode(append([]procedure.Role{}, c.Duties...))
	if err != nil {
		return err
	}

	result := db.Replace(tx, "id").Create(&customPostRow{
		ID:      c.ID,
		Owner:   c.Owner,
		Title:   c.Title,
		Duties:  duties,
		Version: c.Version,
		Role:    string(c.Role),
	})
	return db.ErrorOf(result, "save the custom post")
}

// ChangeCustomPost renames a custom post and changes its duties, for all who hold it today or later. c.Version is the
// version that was read. It refuses to remove a duty in which a holder has open tasks.
func (s *Store) ChangeCustomPost(ctx context.Context, c record.CustomPost, today string) error {
	return s.db.Transaction(ctx, func(tx *gorm.DB) error {
		if err := LockAdmins(tx); err != nil { // as Staff does, which appoints to it
			return err
		}
		return changeCustomPost(tx, c, today)
	})
}

func changeCustomPost(tx *gorm.DB, c record.CustomPost, today string) error {
	old, err := readCustomPost(tx, c.ID)
	if err != nil {
		return err
	}
	if old.Version != c.Version {
		return errCustomPostStale(old)
	}

	removed := slices.DeleteFunc(slices.Clone(old.Duties), func(r procedure.Role) bool {
		return slices.Contains(c.Duties, r)
	})
	if err := requireNoTasks(tx, old, removed, false, today); err != nil {
		return err
	}

	c.Owner, c.Version = old.Owner, old.Version+1
	if err := putCustomPost(tx, c); err != nil {
		return err
	}
	if err := rewriteAppointments(tx, c, today); err != nil {
		return err
	}

	return auditCustomPost(tx, "修改自设岗位", old, c)
}

// DeleteCustomPost removes a custom post and ends its appointments as of yesterday. It refuses while a holder has open
// tasks in it, or a definition in force or a running case uses it.
func (s *Store) DeleteCustomPost(ctx context.Context, id string, today calendar.Date) error {
	return s.db.Transaction(ctx, func(tx *gorm.DB) error {
		if err := LockAdmins(tx); err != nil {
			return err
		}

		old, err := readCustomPost(tx, id)
		if err != nil {
			return err
		}
		if err := requireNoTasks(tx, old, old.Roles(), true, today.String()); err != nil {
			return err
		}
		if err := requireUnused(tx, old); err != nil {
			return err
		}
		if err := rewriteAppointments(tx, record.CustomPost{ID: id, Title: old.Title}, today.String()); err != nil {
			return err
		}

		var running []string
		err = tx.Model(&postRow{}).
			Where("custom = ? AND (to_day = '' OR to_day >= ?)", id, today.String()).
			Not(inheritedPost).
			Pluck("id", &running).Error
		if err != nil {
			return fmt.Errorf("read the appointments: %w", err)
		}

		for _, post := range running {
			if err := endPost(tx, post, today.AddDays(-1).String()); err != nil {
				return err
			}
		}

		if err := tx.Where("id = ?", id).Delete(&customPostRow{}).Error; err != nil {
			return fmt.Errorf("delete the custom post: %w", err)
		}
		return auditCustomPost(tx, "删除自设岗位", old, record.CustomPost{})
	})
}

// requireNoTasks refuses if today's holders of a custom post have open tasks in one of the duties or, with byName,
// tasks that were assigned to them personally in the unit of the post.
func requireNoTasks(tx *gorm.DB, c record.CustomPost, duties []procedure.Role, byName bool, today string) error {
	var tasks []struct{ CaseNumber, Name string }
	err := heldOn(tx.Table("posts"), today).Distinct("tasks.id", "tasks.case_number", "units.name").
		Joins("JOIN tasks ON tasks.holder_unit = posts.unit").Joins("JOIN units ON units.code = posts.unit").
		Where("posts.custom = ? AND tasks.open = ?", c.ID, true).
		Where("(tasks.holder_user = '' AND tasks.holder_role = posts.role AND posts.role IN ?) OR (? AND tasks.holder_user = posts.user_id)",
			duties, byName).
		Order("tasks.id").Scan(&tasks).Error
	if err != nil {
		return fmt.Errorf("look for open tasks: %w", err)
	}
	if len(tasks) == 0 {
		return nil
	}

	var examples []string
	for _, t := range tasks[:min(3, len(tasks))] {
		examples = append(examples, t.Name+"的 "+t.CaseNumber)
	}
	what := "无法删除"
	if !byName {
		what = "无法取消职责「" + dutyTitles(duties) + "」"
	}

	return db.Conflict(CodeCustomPostBusy,
		"「%s」尚有 %d 件待办未办结（如%s），%s。请在办结后修改，或先在「账号与岗位」中为相关单位的任职人员办理交接、免职",
		c.Title, len(tasks), strings.Join(examples, "、"), what)
}

// rewriteAppointments replaces the rows of each appointment to c by those of appointmentRows, and renews the inherited
// posts. The rows of a removed duty are deleted, not ended, because a stage asks every unit of the district that has
// ever had its role.
func rewriteAppointments(tx *gorm.DB, c record.CustomPost, today string) error {
	var rows []postRow
	err := tx.Select(postColumns).
		Where("custom = ? AND user_id IS NOT NULL", c.ID).
		Not(inheritedPost).
		Order("from_day, id").
		Find(&rows).Error
	if err != nil {
		return fmt.Errorf("read the appointments: %w", err)
	}

	appointments := map[[3]string][]postRow{}
	for _, row := range rows {
		key := [3]string{*row.UserID, row.Unit, row.ToDay}
		appointments[key] = append(appointments[key], row)
	}

	for _, held := range appointments {
		for _, row := range held {
			if err := tx.Where("id = ?", row.ID).Delete(&postRow{}).Error; err != nil {
				return fmt.Errorf("replace the appointment: %w", err)
			}
		}
		kept := appointmentRows(held, c, today)
		if err := tx.Create(&kept).Error; err != nil {
			return fmt.Errorf("replace the appointment: %w", err)
		}
		if err := inheritPosts(tx, held[0].Unit); err != nil {
			return err
		}
	}

	return nil
}

// appointmentRows returns the rows that replace held, the rows of one appointment, under the changed custom post c. A
// new duty begins today, unless it takes the place of the first row, whose id and first day it keeps. An appointment
// that is over gains no duty.
func appointmentRows(held []postRow, c record.CustomPost, today string) []postRow {
	first := held[0]
	rows := slices.DeleteFunc(slices.Clone(held), func(p postRow) bool { return !c.Allows(procedure.Role(p.Role)) })
	if first.ToDay != "" && first.ToDay < today {
		first.Role = string(procedure.Member)
		if len(rows) == 0 {
			return []postRow{first}
		}
		return rows
	}

	for _, role := range c.Roles() {
		if slices.ContainsFunc(rows, func(p postRow) bool { return p.Role == string(role) }) {
			continue
		}
		added := first
		added.Role, added.FromDay = string(role), max(first.FromDay, today)
		if slices.ContainsFunc(rows, func(p postRow) bool { return p.ID == first.ID }) {
			added.ID = db.NewID("")
		} else { // it replaces the first row, so that the holder's sessions and first day stay
			added.FromDay = first.FromDay
		}
		rows = append(rows, added)
	}

	for i := range rows {
		rows[i].RoleName = c.Title
	}
	return rows
}

func dutyTitles(duties []procedure.Role) string {
	return strings.Join(db.Map(duties, procedure.Role.Title), "、")
}

func auditCustomPost(tx *gorm.DB, what string, old, now record.CustomPost) (err error) {
	d := record.AuditEntry{
		Kind:  record.AuditPost,
		What:  what,
		Thing: cmp.Or(now.ID, old.ID),
		Name:  cmp.Or(now.Title, old.Title),
	}
	d.Changes = store.AppendChange(d.Changes, "名称", old.Title, now.Title)
	d.Changes = store.AppendChange(d.Changes, "层级", old.Level.Title(), now.Level.Title())
	d.Changes = store.AppendChange(d.Changes, "职责", dutyTitles(old.Duties), dutyTitles(now.Duties))
	if d.Area, err = store.AreaOfUnit(tx, cmp.Or(now.Owner, old.Owner)); err != nil || len(d.Changes) == 0 {
		return err
	}
	return store.Audit(tx, d)
}
