package store

import (
	"fmt"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/store/db"
)

// A street (subdistrict office) can use the platform alone, acting as its own district. This file merges its data into
// a real district that it joins later. The district's own data takes precedence, and what the district lacks is taken
// over from the street.

// DescribeDepartments adds an effect that names the joining street's enabled departments, which a person must match
// with the district's.
func DescribeDepartments(o *Reorganiser) error {
	var names []string
	for _, code := range o.Moved {
		if u := o.After[code]; u.Level == procedure.Department && !u.Disabled {
			names = append(names, u.Name)
		}
	}
	if len(names) > 0 {
		o.AddEffect("街道下面的部门仍在街道下面：%s。区里也有的，请随后合并；没有的，请划转到区。",
			strings.Join(names, "、"))
	}
	return nil
}

// JoinDefinitions moves the joining street's definitions to the district, and retires each whose name the district
// already has in force.
func JoinDefinitions(o *Reorganiser) error {
	var rows []struct {
		Kind, District, Body string
	}

	err := o.TX.Table("definitions").
		Select("definitions.kind, definitions.district, definition_versions.body").
		Joins("JOIN definition_versions ON definition_versions.kind = definitions.kind AND definition_versions.version = definitions.version").
		Where("definitions.district IN ? AND definitions.retired = ?", []string{o.Unit, o.To}, false).
		Order("definitions.kind").
		Scan(&rows).Error
	if err != nil {
		return fmt.Errorf("read the definitions: %w", err)
	}

	names, taken := make([]string, len(rows)), map[string]bool{}
	for i, row := range rows {
		d, err := db.Decode[flow.Definition](row.Body)
		if err != nil {
			return fmt.Errorf("read the definition %s: %w", row.Kind, err)
		}
		names[i] = d.Name
		if row.District == o.To {
			taken[d.Name] = true
		}
	}

	for i, row := range rows {
		switch {
		case row.District == o.To:
		case taken[names[i]]:
			o.AddEffect("区里已有事项「%s」，以后用区里的；街道的停用，在办的照常办完。", names[i])
			err := o.TX.Model(&definitionRow{}).Where("kind = ?", row.Kind).Update("retired", true).Error
			if err != nil {
				return fmt.Errorf("retire the definition: %w", err)
			}
		default:
			o.AddEffect("事项「%s」成为全区的事项，各个版本都保留。", names[i])
		}
	}

	err = o.TX.Exec("UPDATE definitions SET district = ?, revision = revision + 1 WHERE district = ?",
		o.To, o.Unit).Error
	if err != nil {
		return fmt.Errorf("move the definitions: %w", err)
	}

	o.AddEffect("已有的编号不变，以后发起的办件以 %s 开头。", o.To)
	return nil
}

// JoinRules copies the joining street's rules to the district as version 1, if the district has neither rules nor
// another street. Otherwise it only adds an effect saying that the district's rules apply: other streets must not get
// rules that nobody has confirmed for them.
func JoinRules(o *Reorganiser) error {
	var own, theirs []ruleVersionRow
	if err := o.TX.Where("district = ?", o.Unit).Order("version DESC").Limit(1).Find(&own).Error; err != nil {
		return fmt.Errorf("read the rules: %w", err)
	}
	if err := o.TX.Where("district = ?", o.To).Limit(1).Find(&theirs).Error; err != nil {
		return fmt.Errorf("read the rules: %w", err)
	}

	inUse := len(theirs) > 0
	for _, u := range o.Before {
		inUse = inUse || (u.District == o.To && u.Level == procedure.Street)
	}

	switch {
	case len(own) == 0:
		o.AddEffect("以后发起的办件用区里的规则包，在办的不变。")
	case inUse:
		o.AddEffect("以后发起的办件用区里的规则包，在办的不变。街道改过的规则不带过去，以后仍可在「规则包」里导出；要全区沿用的，再导入并复核。")
	default:
		o.AddEffect("区里还没有自己的规则，也没有别的街道：街道的现行规则成为区里的第 1 版。")
		first := own[0]
		first.District, first.Version = o.To, 1
		first.Reason = "沿用" + o.Before[o.Unit].Name + "的规则"
		first.At = db.Micros(o.Now())
		if err := o.TX.Create(&first).Error; err != nil {
			return fmt.Errorf("carry the rules over: %w", err)
		}
	}

	return nil
}
