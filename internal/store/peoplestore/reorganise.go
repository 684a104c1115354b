package peoplestore

import (
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/unittable"
)

// unendedPosts returns the posts of some units that have not ended before the day of the reorganisation.
func unendedPosts(o *store.Reorganiser, units any) ([]postRow, error) {
	var posts []postRow
	result := o.TX.Select(postColumns+", users.name AS user_name").
		Joins("LEFT JOIN users ON users.id = posts.user_id").
		Where("posts.unit IN (?) AND (posts.to_day = '' OR posts.to_day >= ?)", units, o.Day.String()).
		Order("posts.role, posts.id").
		Find(&posts)
	return posts, db.ErrorOf(result, "read the posts")
}

func (p postRow) holderAndRole() string { return p.UserName + "（" + p.RoleName + "）" }

// covers reports whether the post p gives the holder of q the same role for all of q's remaining term.
func (p postRow) covers(q postRow, today string) bool {
	return p.UserID != nil && q.UserID != nil && *p.UserID == *q.UserID && p.Role == q.Role && p.Custom == q.Custom &&
		p.FromDay <= max(q.FromDay, today) && (p.ToDay == "" || (q.ToDay != "" && q.ToDay <= p.ToDay))
}

// MergePosts moves a merged unit's accounts and unended posts to its successor, under their ids so that sessions stay
// valid. It ends a post instead if its holder already has that role in the successor.
func MergePosts(o *store.Reorganiser) error {
	own, err := unendedPosts(o, []string{o.Unit})
	if err != nil {
		return err
	}

	there, err := unendedPosts(o, []string{o.To})
	if err != nil {
		return err
	}

	var moved []string
	for _, p := range own {
		if slices.ContainsFunc(there, func(q postRow) bool { return q.covers(p, o.Day.String()) }) {
			err = o.TX.Model(&postRow{}).Where("id = ?", p.ID).Update("to_day", o.Day.AddDays(-1).String()).Error
		} else {
			err = movePost(o, p)
			if p.UserID != nil { // a custom post has a row for each duty
				moved = record.AppendOnce(moved, p.holderAndRole())
			}
		}
		if err != nil {
			return fmt.Errorf("move the post: %w", err)
		}
	}

	if len(moved) > 0 {
		o.AddEffect("%d 个岗位转到「%s」：%s。不再担任的，合并后请免去。",
			len(moved), o.After[o.To].Name, strings.Join(moved, "、"))
	}
	if err := o.TX.Model(&userRow{}).Where("home = ?", o.Unit).Update("home", o.To).Error; err != nil {
		return fmt.Errorf("move the accounts: %w", err)
	}

	return inheritPosts(o.TX, o.To)
}

// movePost moves a post to the successor unit, and merges its holder's overlapping terms there into it.
func movePost(o *store.Reorganiser, p postRow) error {
	p.Unit = o.To
	others, err := findOverlappingTerms(o.TX, p)
	if err != nil {
		return err
	}
	if p, err = mergeTerms(o.TX, p, others); err != nil {
		return err
	}
	return db.Replace(o.TX, "id").Create(&p).Error
}

// JoinCustomPosts hands a joining street's custom posts to the district, and appends the street's name to
// titles that are taken.
func JoinCustomPosts(o *store.Reorganiser) error {
	var rows []customPostRow
	if err := o.TX.Where("owner IN ?", []string{o.Unit, o.To}).Order("title").Find(&rows).Error; err != nil {
		return fmt.Errorf("read the custom posts: %w", err)
	}

	var titles []string
	for _, row := range rows {
		if row.Owner != o.Unit {
			continue
		}
		if slices.ContainsFunc(rows, func(other customPostRow) bool {
			return other.Owner == o.To && other.Title == row.Title
		}) {
			row.Title += "（" + o.Before[o.Unit].Name + "）"
		}
		row.Owner, row.Version = o.To, row.Version+1
		titles = append(titles, row.Title)
		if err := db.Replace(o.TX, "id").Create(&row).Error; err != nil {
			return fmt.Errorf("move the custom post: %w", err)
		}
		if err := o.TX.Model(&postRow{}).Where("custom = ?", row.ID).Update("role_name", row.Title).Error; err != nil {
			return fmt.Errorf("move the custom post: %w", err)
		}
	}

	if len(titles) > 0 {
		o.AddEffect("街道自设的岗位成为全区的，任职不变：%s。", strings.Join(titles, "、"))
	}
	return nil
}

// JoinPosts ends the posts of a joining street's administrator, operator and auditor if the district has its own, since
// they would govern the whole district. If the district has none, the street's officer keeps the post, and widenTrust
// applies. The street's other district-level posts stay for the running cases: see narrowForJoinedStreets.
func JoinPosts(o *store.Reorganiser) error {
	posts, err := unendedPosts(o, unittable.UnderPath(o.TX, o.After[o.To].Path))
	if err != nil {
		return err
	}

	var ended, officers, staying []string
	for _, p := range posts {
		role := procedure.Role(p.Role)
		replaces := func(q postRow) bool {
			return q.Role == p.Role &&
				q.UserID != nil &&
				q.FromDay <= o.Day.String() &&
				!slices.Contains(o.Moved, q.Unit)
		}
		switch {
		case p.UserID == nil || !slices.Contains(o.Moved, p.Unit) || !role.IsDistrictRole():
		case !slices.Contains(procedure.SeparatedRoles(), role):
			staying = append(staying, p.holderAndRole())
		case !slices.ContainsFunc(posts, replaces):
			officers = append(officers, p.holderAndRole())
			if err := widenTrust(o, *p.UserID); err != nil {
				return err
			}
		default:
			ended = append(ended, p.holderAndRole())
			if err := endPost(o.TX, p.ID, o.Day.AddDays(-1).String()); err != nil {
				return err
			}
		}
	}

	if len(ended) > 0 {
		o.AddEffect("区里已有人担任，街道的这些岗位免去：%s。", strings.Join(ended, "、"))
	}
	if len(officers) > 0 {
		o.AddEffect("区里还没有人担任，以后管全区：%s。", strings.Join(officers, "、"))
	}
	if len(staying) > 0 {
		o.AddEffect("街道代行的区级岗位保留，办完手上的办件后请免去：%s。新的办件交给区里的岗位，区里没有的仍交给他们；其中准入办、督查、全区查阅看得到全区的办件。",
			strings.Join(staying, "、"))
	}

	return nil
}

// MoveTrust gives each controlRow.Anchor, the area in which a user is trusted as a first officer, the new path
// of its moved unit.
func MoveTrust(o *store.Reorganiser) error {
	for _, code := range o.Moved {
		err := o.TX.Model(&controlRow{}).Where("anchor = ?", o.Before[code].Path).
			Update("anchor", o.After[code].Path).Error
		if err != nil {
			return fmt.Errorf("move the trust in the first officers: %w", err)
		}
	}
	return nil
}

// widenTrust changes the area in which user is trusted as a first officer (controlRow.Anchor) from the joining
// street to its district.
func widenTrust(o *store.Reorganiser, user string) error {
	street := o.After[o.Unit]
	result := o.TX.Model(&controlRow{}).Where("user_id = ? AND anchor = ?", user, street.Path).
		Update("anchor", record.AreaOf(street))
	return db.ErrorOf(result, "trust the officer in the district")
}
