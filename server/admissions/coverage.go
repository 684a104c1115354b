package admissions

import (
	"slices"
	"strings"

	"gongzhi/internal/access"
	"gongzhi/internal/admissions"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// coverage is the part of the tree whose admissions a reader sees.
type coverage struct {
	units []record.Unit // the tops of the reader's subtrees
}

func coverageOf(who *access.Principal) coverage {
	var paths []string
	for _, grant := range who.Scope {
		if len(grant.Kinds) == 0 || slices.Contains(grant.Kinds, admissions.Kind) {
			paths = append(paths, grant.Paths...)
		}
	}
	slices.Sort(paths)

	var c coverage
	for _, path := range paths {
		codes := strings.Split(strings.Trim(path, "/"), "/")
		top := who.Units()[codes[len(codes)-1]]
		if !c.contains(top) {
			c.units = append(c.units, top)
		}
	}
	return c
}

func (c coverage) contains(u record.Unit) bool {
	return access.IsBelowAny(u.Path, slicex.Map(c.units, func(top record.Unit) string { return top.Path }))
}

// isLocal reports whether the reader works only in streets and communities. Such a reader sees the cases of other
// communities only where they are shared, so rows of those communities would be too low, and are left out.
func (c coverage) isLocal() bool {
	return len(c.units) > 0 && !slices.ContainsFunc(c.units, func(u record.Unit) bool {
		return u.Level != procedure.Street && u.Level != procedure.Community
	})
}

// isDepartmental reports whether the reader sees the cases of a department, and not those of its whole district.
func (c coverage) isDepartmental() bool {
	return slices.ContainsFunc(c.units, func(u record.Unit) bool { return u.Level == procedure.Department })
}

// describe says whose cases are counted.
func (c coverage) describe() string {
	names := strings.Join(slicex.Map(c.units, func(u record.Unit) string { return u.Name }), "、")
	switch {
	case len(c.units) == 0:
		return "您经办的准入事项"
	case c.isLocal():
		return "已送达" + names + "的准入事项，不含其他社区承担的部分"
	case c.isDepartmental():
		return names + "申请或参与办理的准入事项，并非全区合计"
	}
	return names + "的全部准入事项"
}
