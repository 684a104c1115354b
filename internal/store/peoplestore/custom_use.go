package peoplestore

import (
	"fmt"

	"gorm.io/gorm"

	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/unittable"
)

// CodeCustomPostUsed refuses to delete a custom post that cases would still look for.
const CodeCustomPostUsed = "custom_post.in_use"

// requireUnused refuses if a definition that takes new cases names a custom post, or the version of a
// running case does.
func requireUnused(tx *gorm.DB, c record.CustomPost) error {
	if c.Role == "" {
		return nil
	}

	area, err := store.AreaOfUnit(tx, c.Owner)
	if err != nil {
		return err
	}
	var versions []struct {
		Kind, Body       string
		Version, InForce int
		Retired          bool
	}

	err = tx.Table("definitions").
		Select("definitions.kind, definitions.retired, definitions.version AS in_force, definition_versions.version, definition_versions.body").
		Joins("JOIN definition_versions ON definition_versions.kind = definitions.kind").
		Where("definitions.district IN (?)", unittable.UnderPath(tx, area)).
		Order("definitions.kind, definition_versions.version DESC").
		Scan(&versions).Error
	if err != nil {
		return fmt.Errorf("read the definitions: %w", err)
	}

	for _, v := range versions {
		d, err := db.Decode[flow.Definition](v.Body)
		switch {
		case err != nil:
			return fmt.Errorf("read the definition %s: %w", v.Kind, err)
		case !d.UsesPost(c.Role):
			continue
		case v.Version == v.InForce && !v.Retired:
			return db.Conflict(CodeCustomPostUsed,
				"事项「%s」正在使用「%s」，无法删除。请先在「事项设计」中改用其他岗位并发布，或停用该事项",
				d.Name, c.Title)
		}
		if number, err := findRunningCase(tx, v.Kind, v.Version); err != nil {
			return err
		} else if number != "" {
			return db.Conflict(CodeCustomPostUsed, "「%s」仍有在办件使用「%s」（如 %s），请在办结后删除",
				d.Name, c.Title, number)
		}
	}

	return nil
}

// findRunningCase returns the number of an open case of one version of a procedure, or "".
func findRunningCase(tx *gorm.DB, kind string, version int) (string, error) {
	var bodies []string
	err := tx.Table("cases").Where("open = ? AND kind = ?", true, kind).Order("number").Pluck("body", &bodies).Error
	if err != nil {
		return "", fmt.Errorf("read the running cases: %w", err)
	}
	for _, body := range bodies {
		if kase, err := db.Decode[record.Case](body); err != nil || kase.Version == version {
			return kase.Number, err
		}
	}
	return "", nil
}
