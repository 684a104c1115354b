package peoplestore

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongzhi/calendar"
	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/unittable"
)

// Officers returns the posts of some roles that enabled accounts hold on a civil day, or with an empty day all
// that were ever held.
func (r *Reader) Officers(ctx context.Context, day string, roles ...procedure.Role) ([]record.Post, error) {
	q := r.postQuery(ctx).Joins("JOIN users ON users.id = posts.user_id")
	if slices.Contains(roles, procedure.AnyOwnRole) {
		q = q.Where("(posts.role IN ? OR posts.role LIKE ?)", roles, string(procedure.AnyOwnRole)+"%")
	} else {
		q = q.Where("posts.role IN ?", roles)
	}
	if day != "" {
		q = heldOn(q.Where("users.disabled = ?", false), day)
	}
	return r.readPosts(q)
}

// LockAdmins locks the administrators' posts until the transaction ends. If two administrators end each other's post,
// the second sees what the first has done.
func LockAdmins(tx *gorm.DB) error {
	var ids []string
	err := db.ForUpdate(tx).Model(&postRow{}).
		Where("role = ?", string(procedure.Admin)).
		Order("id").
		Pluck("id", &ids).Error
	return db.Wrap(err, "lock the administrators")
}

// requireAdmin returns a conflict error unless, on day, an enabled administrator governs the unit's area or
// an area above it.
func requireAdmin(tx *gorm.DB, unit, day string) error {
	var own unittable.Row
	if err := tx.Where("code = ?", unit).Take(&own).Error; err != nil {
		return fmt.Errorf("read the unit: %w", err)
	}

	var left []unittable.Row
	err := heldOn(
		tx.Model(&unittable.Row{}).Joins("JOIN posts ON posts.unit = units.code").
			Joins("JOIN users ON users.id = posts.user_id"),
		day,
	).
		Where("users.disabled = ? AND posts.role = ?", false, string(procedure.Admin)).Find(&left).Error
	if err != nil {
		return fmt.Errorf("look for an administrator: %w", err)
	}

	area := func(r unittable.Row) string {
		return record.AreaOf(record.Unit{Path: r.Path, District: r.District})
	}
	if slices.ContainsFunc(left, func(r unittable.Row) bool { return strings.HasPrefix(area(own), area(r)) }) {
		return nil
	}
	return db.Conflict(store.CodeLastAdmin, "此人是最后一位系统管理员，操作后将无人管理账号。请先任命另一位系统管理员")
}

// requireOtherAdmin refuses if a user who has just been disabled was the last administrator of an area.
func (s *Store) requireOtherAdmin(tx *gorm.DB, user string) error {
	day := calendar.DateOf(s.core.CaseTime(tx)).String()
	var posts []postRow
	err := heldOn(tx, day).Select(postColumns).
		Where("user_id = ? AND role = ?", user, string(procedure.Admin)).
		Find(&posts).Error
	if err != nil {
		return fmt.Errorf("read the posts: %w", err)
	}
	for _, p := range posts {
		if err := requireAdmin(tx, p.Unit, day); err != nil {
			return err
		}
	}
	return nil
}

// checkSeparationOfDuties refuses a post if its user holds another of the mutually exclusive posts (三员分立) in an
// overlapping term.
func checkSeparationOfDuties(tx *gorm.DB, p postRow) error {
	if !slices.Contains(procedure.SeparatedRoles(), procedure.Role(p.Role)) {
		return nil
	}
	q := tx.Where("user_id = ? AND role IN ? AND role <> ? AND (to_day = ? OR to_day >= ?)",
		*p.UserID, procedure.SeparatedRoles(), p.Role, "", p.FromDay)
	if p.ToDay != "" {
		q = q.Where("from_day <= ?", p.ToDay)
	}
	other, found, err := db.Optional[postRow](q.Select(postColumns), "the other posts")
	if !found {
		return err
	}
	return db.Conflict(store.CodeApart, "同一人不得同时担任%s和%s，请另选人员或先免去原岗位",
		procedure.Role(other.Role).Title(), procedure.Role(p.Role).Title())
}

// SettleProposedChange applies the change in request if proposal p is confirmed. request is the JSON of a
// record.Watched, a change to an officer or to the rules. Whether p is confirmed or not, it returns request without the
// password's hash, for storing.
func (s *Store) SettleProposedChange(tx *gorm.DB, request string, p ops.Proposal) (string, error) {
	w, err := db.Decode[record.Watched](request)
	if err != nil {
		return "", err
	}
	if p.State == ops.Confirmed {
		if err := s.applyProposedChange(tx, w, p); err != nil {
			return "", err
		}
	}
	w.Password = ""
	return db.Encode(w)
}

// applyProposedChange carries out a confirmed proposal: new rules, an appointment, its placement or its end, disabling
// or enabling an account, or a reset of its credentials, of which the holder is notified.
func (s *Store) applyProposedChange(tx *gorm.DB, w record.Watched, p ops.Proposal) error {
	switch {
	case w.Rules != nil:
		return store.AddRuleVersion(tx, *w.Rules, p)
	case w.Post != nil:
		for _, post := range append([]record.Post{*w.Post}, w.Duties...) {
			if err := savePost(tx, post); err != nil {
				return err
			}
		}
		return s.requireNoCycle(tx, record.Staffing{Posts: []record.Post{*w.Post}})
	case w.Placements != nil:
		if err := placePosts(tx, w.Placements); err != nil {
			return err
		}
		return s.requireNoCycle(tx, record.Staffing{Placements: w.Placements})
	case w.Ends != "":
		return endPostUnlessEnded(tx, w.Ends, calendar.DateOf(*p.Decided).AddDays(-1).String())
	case w.Disable, w.Enable:
		return s.changeUser(tx, w.User, record.UserChange{Disabled: &w.Disable})
	case w.Identity != nil:
		if err := notifyOfReset(tx, w.User, record.ControlIdentity, p.ByName, *p.Decided); err != nil {
			return err
		}
		return assignLogin(tx, w.User, *w.Identity)
	case w.Workplace != nil:
		if err := notifyOfReset(tx, w.User, record.ControlWorkplace, p.ByName, *p.Decided); err != nil {
			return err
		}
		_, err := s.changeContact(tx, w.User, record.ContactChange{Workplace: w.Workplace})
		return err
	case w.Factor:
		if err := notifyOfReset(tx, w.User, record.ControlFactor, p.ByName, *p.Decided); err != nil {
			return err
		}
		return deleteAndAuditFactor(tx, w.User)
	}
	if err := notifyOfReset(tx, w.User, record.ControlPassword, p.ByName, *p.Decided); err != nil {
		return err
	}
	return s.changeUser(tx, w.User, record.UserChange{PasswordHash: &w.Password, Given: true})
}

// endPostUnlessEnded calls endPost to make day the last day of a post, unless its term already ends on
// or before that day.
func endPostUnlessEnded(tx *gorm.DB, id, day string) error {
	var ended int64
	err := wherePostID(tx.Model(&postRow{}), id).Where("to_day <> '' AND to_day <= ?", day).Count(&ended).Error
	if err != nil {
		return fmt.Errorf("read the post: %w", err)
	}
	if ended > 0 {
		return nil
	}
	return endPost(tx, id, day)
}
