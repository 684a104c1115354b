package peoplestore

import (
	"fmt"

	"gorm.io/gorm"

	"gongzhi/internal/procedure"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/unittable"
)

// When a unit is merged into another (its successor), running cases still address the old unit by its code. So each
// post of the successor is copied into the old unit as an "inherited post", with the same holder and term. The code for
// tasks, voter rolls, conflicts of interest and messages then needs no special rule for merges.

// inheritedInUse hides inherited posts while the merged unit has no running case. Those of a street stay,
// for its contracts.
const inheritedInUse = `(NOT ` + inheritedPost + ` OR units.level = 'street' OR EXISTS (SELECT 1 FROM case_holders
	JOIN cases ON cases.number = case_holders.case_number WHERE case_holders.unit = units.code AND cases.open))`

// inheritedPost selects the inherited posts by the prefix of their ids.
const inheritedPost = "posts.id LIKE 'inherited-%'"

// inheritPosts replaces the copies of successor's posts in each unit merged into it. It copies no administrator,
// operator or auditor.
func inheritPosts(tx *gorm.DB, successor string) error {
	var merged []string
	err := db.Fresh(tx).Model(&unittable.Row{}).Where("merged_into = ?", successor).Pluck("code", &merged).Error
	if err != nil || len(merged) == 0 {
		return err
	}
	if err := tx.Where(inheritedPost).Where("unit IN ?", merged).Delete(&postRow{}).Error; err != nil {
		return fmt.Errorf("clear the inherited posts: %w", err)
	}

	var posts []postRow
	err = tx.Select(postColumns).Where("unit = ? AND role NOT IN ?", successor, procedure.SeparatedRoles()).
		Find(&posts).Error
	if err != nil {
		return fmt.Errorf("read the posts: %w", err)
	}

	var rows []postRow
	for _, unit := range merged {
		for _, p := range posts {
			p.ID, p.Unit = "inherited-"+db.KeyOf(p.ID, unit), unit
			rows = append(rows, p)
		}
	}

	return db.Upsert(tx, rows, "id")
}

// requireUnmergedUnit refuses if the unit of the post p has been merged, because its posts then follow
// those of its successor.
func requireUnmergedUnit(tx *gorm.DB, p postRow) error {
	units, err := unittable.ByCode(tx, []string{p.Unit})
	if u := units[p.Unit]; err == nil && u.MergedInto != "" {
		return db.Conflict("unit.merged", "「%s」已合并，不再单独任免岗位。请在合并后的单位办理任免", u.Name)
	}
	return err
}
