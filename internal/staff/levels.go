package staff

import (
	"cmp"
	"crypto/rand"
	"maps"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// A custom post is a job title that an administrator defines. This file ties it to a level of the unit tree, so that,
// for example, the deputy director of a street and that of a community are different posts.

// levelName returns the word that distinguishes a post at a level from the same title at another, such as 街道
// (street) in 街道副主任 (deputy director of a street).
func levelName(level procedure.Level) string {
	if level == procedure.Department {
		return "部门"
	}
	return level.Title()
}

// postLevel returns the level of a custom post that is held in a unit of a level.
func postLevel(unit procedure.Level) procedure.Level { return procedure.StaffAt(unit).Level() }

// fitsLevel reports whether a custom post is meant for units of a level. One without a level is meant for all.
func fitsLevel(c record.CustomPost, unit procedure.Level) bool {
	return c.Level == "" || c.Level == postLevel(unit)
}

// withLevel returns c with a level, and with a role that is named after title and that none of the others has in unit.
func withLevel(
	c record.CustomPost, level procedure.Level, title string, unit record.Unit, others []record.CustomPost,
) record.CustomPost {
	taken := slicex.FilterMap(others, func(o record.CustomPost) (procedure.Role, bool) {
		return o.Role, o.AppliesTo(unit)
	})
	c.Level, c.Role = level, procedure.OwnRole(level, cmp.Or(title, c.Title), taken)
	return c
}

// holdersByLevel returns the posts of a custom post that have not ended, by the level of their units.
func (k Known) holdersByLevel(c record.CustomPost) map[procedure.Level][]record.Post {
	held := map[procedure.Level][]record.Post{}
	for _, p := range k.Ranks() {
		if p.Custom == c.ID {
			level := postLevel(k.Units[p.Unit].Level)
			held[level] = append(held[level], p)
		}
	}
	return held
}

// ProposeLevels returns the levels of the units in which a custom post without a level is held, the
// most frequent first.
func (k Known) ProposeLevels(c record.CustomPost) []procedure.Level {
	if c.Level != "" {
		return nil
	}
	held := k.holdersByLevel(c)
	return slices.SortedFunc(maps.Keys(held), func(a, b procedure.Level) int {
		return cmp.Or(len(held[b])-len(held[a]), cmp.Compare(a, b))
	})
}

// AddLevels adds to change what gives a custom post the first of its proposed levels. Its holders at each other level
// move to a new post of that level with the same duties.
func (k Known) AddLevels(change *record.Staffing, c record.CustomPost, today calendar.Date) {
	held := k.holdersByLevel(c)
	for i, level := range k.ProposeLevels(c) {
		post := withLevel(c, level, c.Title, k.Units[c.Owner], slices.Concat(k.Custom, change.Custom, change.Changed))
		if i == 0 {
			change.Changed = append(change.Changed, post)
			continue
		}
		post.ID, post.Title = rand.Text(), levelName(level)+c.Title
		change.Custom = append(change.Custom, post)
		for _, p := range held[level] {
			change.Ends[p.ID] = today.AddDays(-1).String()
			role := p.Role
			p.ID = ""
			p.From = max(p.From, today.String())
			p.Custom = post.ID
			p.RoleName = post.Title
			p.Role = post.Role // the store merges its repetitions
			change.Posts = append(change.Posts, p)
			p.Role = role
			change.Posts = append(change.Posts, p)
		}
	}
}
