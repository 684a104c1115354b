// Package partial tells a reader that a list or a total has only a part of an area's cases.
//
// A department sees only the cases in which it has had a task. Without a notice, its reader would take an empty list to
// mean that nothing is running in the district.
package partial

import (
	"context"
	"fmt"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/cases/damage"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// View is the part of an answer that says whether the reader sees only some of what the answer is about.
type View struct {
	Partial string `json:"partial,omitempty" doc:"a notice in Chinese, present if the session sees only some of the cases of the requested unit, or without one, of its own community, street or district, or if some cases cannot be read; lists and totals then cover only those cases"`
}

// Page is a page of a list that may be partial.
type Page[T any] struct {
	record.Page[T]
	View
}

// Sight reports whether the reader sees everything of one subject in a unit and below it.
type Sight func(unit string) bool

// SightOf returns the session's sight of the cases of some procedures.
func SightOf(ctx context.Context, kinds []procedure.Kind) Sight {
	who := access.From(ctx)
	return func(unit string) bool {
		return slices.ContainsFunc(who.Scope, func(g record.Grant) bool {
			isLeftOut := func(kind procedure.Kind) bool { return !slices.Contains(g.Kinds, kind) }
			hasKinds := len(g.Kinds) == 0 || !slices.ContainsFunc(kinds, isLeftOut)
			return hasKinds && (g.Everything || access.IsBelowAny(who.Units()[unit].Path, g.Paths))
		})
	}
}

// Describe returns the session's view of a unit. Without a unit it is the view of the areas in which the session's
// posts are held. subject names what is listed, such as 表决. Call it after the cases have been read: the view also
// tells of those that could not be.
func Describe(ctx context.Context, subject, unit string, seesAll Sight) View {
	view := DescribeDamage(ctx)

	areas := []string{unit}
	if unit == "" {
		areas = listOwnAreas(access.From(ctx))
	}
	if !slices.ContainsFunc(areas, func(area string) bool { return !seesAll(area) }) {
		return view
	}

	readsItsUnit := func(post record.Post) bool { return !post.Role.Own() }
	if posts := access.From(ctx).Usable(); len(posts) > 0 && !slices.ContainsFunc(posts, readsItsUnit) {
		view.Partial += fmt.Sprintf("此处只列出您的岗位经办或负责的%s，本单位的全部%s可由本单位负责人或「%s」岗位查看。",
			subject, subject, procedure.UnitReader.Title())
		return view
	}

	view.Partial += fmt.Sprintf("您的岗位只能查看部分%s，此处不是全部情况。「%s」「%s」岗位可查看全区，如有需要请联系系统管理员任命。",
		subject, procedure.DistrictReader.Title(), procedure.Organisation.Title())
	return view
}

// DescribeDamage is Describe for an answer that lacks only the cases that could not be read.
func DescribeDamage(ctx context.Context) (view View) {
	if n := len(damage.Noted(ctx)); n > 0 {
		view.Partial = fmt.Sprintf("有 %d 件办件的%s，此处的列表和合计可能不全，请联系运行监控人员。", n, damage.Title)
	}
	return view
}

// listOwnAreas returns the community, street or district of each of a reader's posts. A department has no area of its
// own, so its readers ask about the one above it.
func listOwnAreas(who *access.Principal) (areas []string) {
	units := who.Units()
	for _, post := range who.Usable() {
		area := post.Unit
		for units[area].Level == procedure.Department && units[area].Parent != "" {
			area = units[area].Parent
		}
		areas = append(areas, area)
	}
	return areas
}
