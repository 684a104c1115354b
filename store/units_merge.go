package store

import (
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongzhi/procedure"
	"gongzhi/store/db"
)

// A running case goes on addressing a merged unit by its code. So each post of the successor has an inherited post in the merged
// unit, with the same holder and term. Tasks, rolls, recusal and messages then need no rule for merges.

// inheritedInUse hides inherited posts while the merged unit has no running case. Those of a street stay, for its contracts.
const inheritedInUse = `(NOT ` + inheritedPost + ` OR units.level = 'street' OR EXISTS (SELECT 1 FROM case_holders
	JOIN cases ON cases.number = case_holders.case_number WHERE case_holders.unit = units.code AND cases.open))`

// inheritedPost selects the inherited posts by the prefix of their ids.
const inheritedPost = "posts.id LIKE 'inherited-%'"

// inheritPosts replaces the inherited posts of the units that were merged into one.
func inheritPosts(tx *gorm.DB, successor string) error {
	var merged []string
	if err := fresh(tx).Model(&unitRow{}).Where("merged_into = ?", successor).Pluck("code", &merged).Error; err != nil || len(merged) == 0 {
		return err
	}
	if err := tx.Where(inheritedPost).Where("unit IN ?", merged).Delete(&postRow{}).Error; err != nil {
		return fmt.Errorf("clear the inherited posts: %w", err)
	}
	var posts []postRow
	if err := tx.Select(postColumns).Where("unit = ? AND role NOT IN ?", successor, procedure.Separated()).Find(&posts).Error; err != nil {
		return fmt.Errorf("read the posts: %w", err)
	}
	var rows []postRow
	for _, unit := range merged {
		for _, p := range posts {
			p.ID, p.Unit = "inherited-"+registerKey(p.ID, unit), unit
			rows = append(rows, p)
		}
	}
	return upsert(tx, rows, "id")
}

// requireOwnPost refuses to change a post of a merged unit.
func requireOwnPost(tx *gorm.DB, p postRow) error {
	units, err := unitsByCode(tx, []string{p.Unit})
	if u := units[p.Unit]; err == nil && u.MergedInto != "" {
		return db.Conflict("unit.merged", "「%s」已经合并，它的岗位随并入单位的岗位任免。请在并入的单位办理", u.Name)
	}
	return err
}

// standingPosts returns the posts of some units that have not ended before the day of the reorganisation.
func (o *reorganiser) standingPosts(units any) ([]postRow, error) {
	var posts []postRow
	err := o.tx.Select(postColumns+", users.name AS user_name").Joins("LEFT JOIN users ON users.id = posts.user_id").
		Where("posts.unit IN (?) AND (posts.to_day = '' OR posts.to_day >= ?)", units, o.day.String()).Order("posts.role, posts.id").Find(&posts).Error
	if err != nil {
		return nil, fmt.Errorf("read the posts: %w", err)
	}
	return posts, nil
}

func (p postRow) title() string { return p.UserName + "（" + p.RoleName + "）" }

// covers reports whether a post gives the holder of another the same role for all of its remaining term.
func (p postRow) covers(q postRow, today string) bool {
	return p.UserID != nil && q.UserID != nil && *p.UserID == *q.UserID && p.Role == q.Role && p.Custom == q.Custom &&
		p.FromDay <= max(q.FromDay, today) && (p.ToDay == "" || q.ToDay != "" && q.ToDay <= p.ToDay)
}

// mergePosts moves the posts of the merged unit to its successor under their ids, so that sessions stay valid.
func (o *reorganiser) mergePosts() error {
	own, err := o.standingPosts([]string{o.Unit})
	if err != nil {
		return err
	}
	there, err := o.standingPosts([]string{o.To})
	if err != nil {
		return err
	}
	var moved []string
	for _, p := range own {
		column, value := "unit", o.To
		if slices.ContainsFunc(there, func(q postRow) bool { return q.covers(p, o.day.String()) }) {
			column, value = "to_day", o.day.AddDays(-1).String()
		} else if p.UserID != nil && !slices.Contains(moved, p.title()) { // a custom post has a row for each duty
			moved = append(moved, p.title())
		}
		if err := o.tx.Model(&postRow{}).Where("id = ?", p.ID).Update(column, value).Error; err != nil {
			return fmt.Errorf("move the post: %w", err)
		}
	}
	if len(moved) > 0 {
		o.say("%d 个岗位转到「%s」：%s。不再担任的，合并后请免去。", len(moved), o.after[o.To].Name, strings.Join(moved, "、"))
	}
	if err := o.tx.Model(&userRow{}).Where("home = ?", o.Unit).Update("home", o.To).Error; err != nil {
		return fmt.Errorf("move the accounts: %w", err)
	}
	if err := o.mergeServices(); err != nil {
		return err
	}
	return inheritPosts(o.tx, o.To)
}

// nameOwnCases names the running elections and votes of the merged unit. They do not end by themselves, though its committee is gone.
func (o *reorganiser) nameOwnCases() error {
	var numbers []string
	err := o.tx.Table(casesTable).Joins("JOIN filings ON filings.case_number = cases.number").
		Where("cases.open = ? AND cases.kind IN ?", true, []string{"election", "by-election", "recall", "party", "consent", "convention"}).
		Where("(cases.unit = ? OR filings.form LIKE ?)", o.Unit, `%"`+o.Unit+`"%`).Order("cases.number").Pluck("cases.number", &numbers).Error
	if err != nil {
		return fmt.Errorf("read the elections and votes of the unit: %w", err)
	}
	if len(numbers) > 0 && o.before[o.Unit].Level == procedure.Community {
		o.say("「%s」的选举、表决和公约还有在办的：%s。它们不会自动结束，不该再办的请终止；它的换届结束以前，「%s」不能部署换届。",
			o.before[o.Unit].Name, strings.Join(numbers, "、"), o.after[o.To].Name)
	}
	return nil
}
