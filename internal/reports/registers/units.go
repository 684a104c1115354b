package registers

import (
	"regexp"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/spreadsheet"
)

// This file resolves the names of organisational units in an imported spreadsheet, and decides for which units a user
// may import rows. A street (街道) is a subdistrict office, and its communities (社区) are the units below it.

// Covers reports whether a post in the unit own may import rows for other: other is own, or a community
// of the street own.
func Covers(own, other record.Unit) bool {
	return own.Code == other.Code ||
		(own.Level == procedure.Street && other.Level == procedure.Community && other.Parent == own.Code)
}

// importableUnits returns the units for which the importer may bring rows, in the order of the tree.
func (r Register) importableUnits() (units []record.Unit) {
	for _, u := range r.Units {
		if Covers(r.Units[r.Unit], u) && isInUse(u) {
			units = append(units, u)
		}
	}
	slices.SortFunc(units, func(a, b record.Unit) int { return strings.Compare(a.Path, b.Path) })
	return units
}

func isInUse(u record.Unit) bool { return !u.Disabled && u.MergedInto == "" }

// unitEnding is what people add to the name of a street or a community, or leave off.
var unitEnding = regexp.MustCompile(`(社区|街道)?(居民委员会|居委会|办事处)?$`)

// directory finds units by their names.
type directory struct {
	own   record.Unit
	named map[string][]record.Unit // by code, by name, and by the name without its ending
}

// shortNameKey returns the lookup key of a unit's name without endings such as 社区 or 办事处.
func shortNameKey(name string) string { return "~" + unitEnding.ReplaceAllString(foldText(name), "") }

func indexUnitsByName(r Register) directory {
	d := directory{own: r.Units[r.Unit], named: map[string][]record.Unit{}}
	for _, u := range r.Units {
		for _, key := range slices.Compact([]string{foldText(u.Code), foldText(u.Name), shortNameKey(u.Name)}) {
			d.named[key] = append(d.named[key], u)
		}
	}
	return d
}

// find returns the unit that text names at a level (empty: any), or why there is none or several. A disabled or
// merged unit is returned together with a reason. Among namesakes, find prefers a unit that is in use, then one in
// the importer's area.
func (d directory) find(text string, level procedure.Level) (u record.Unit, why string) {
	for _, key := range []string{foldText(text), shortNameKey(text)} {
		found := slices.DeleteFunc(slices.Clone(d.named[key]), func(u record.Unit) bool {
			return level != "" && u.Level != level
		})
		for _, preferred := range []func(record.Unit) bool{
			isInUse,
			func(u record.Unit) bool { return Covers(d.own, u) },
		} {
			if slices.ContainsFunc(found, preferred) {
				found = slices.DeleteFunc(found, func(u record.Unit) bool { return !preferred(u) })
			}
		}
		switch {
		case len(found) > 1:
			return u, "有多个单位名为“" + spreadsheet.Shorten(text) + "”，请填写全称或单位代码"
		case len(found) == 1 && !isInUse(found[0]):
			return found[0], "“" + found[0].Name + "”已停用或已合并"
		case len(found) == 1:
			return found[0], ""
		}
	}
	if level != "" {
		return u, "本区未找到名为“" + spreadsheet.Shorten(text) + "”的" + level.Title()
	}
	return u, "本区未找到名为“" + spreadsheet.Shorten(text) + "”的单位"
}
