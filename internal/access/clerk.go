package access

import (
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// A clerk (经办人) is named for one case, and keeps that role only while working in the case's unit. This file answers
// the questions about a clerk's posts.

// WorkingPosts returns those of some posts, past ones included, that are in a unit and may do more than read.
func WorkingPosts(posts []record.Post, unit string, units record.Tree) []record.Post {
	return slicex.Filter(posts, func(p record.Post) bool { return servesUnit(p, unit, units) && !p.Role.IsReadOnly() })
}

// HeldOn returns those of some posts that are in force on a day.
func HeldOn(posts []record.Post, day string) []record.Post {
	return slicex.Filter(posts, func(p record.Post) bool { return p.From <= day && !p.Ended(day) })
}

// CoverDays reports whether some posts follow each other without a gap from the day first until today.
func CoverDays(posts []record.Post, first, today string) bool {
	for day := first; ; {
		held := HeldOn(posts, day)
		if len(held) == 0 {
			return false
		}
		if slices.ContainsFunc(held, func(p record.Post) bool { return !p.Ended(today) }) {
			return true
		}
		last, _ := calendar.ParseDate(held[0].To) // the store has checked it
		day = last.AddDays(1).String()
	}
}

// workingPostIn returns a post of the user's own in a unit that may do more than read, the active one if possible.
func (p *Principal) workingPostIn(unit string) (record.Post, bool) {
	posts := WorkingPosts(slices.Concat([]record.Post{p.Active}, p.Posts), unit, p.units)
	if len(posts) == 0 {
		return record.Post{}, false
	}
	return posts[0], true
}

// ActorIn returns the user as an actor in a post of the user's own in a unit, or false if there is none.
func (p *Principal) ActorIn(unit string) (procedure.Actor, bool) {
	post, found := p.workingPostIn(unit)
	return p.actorIn(post), found
}

// AsSignerFor returns a principal like those of AsSigners for one post of a unit in which p works, or nil if p does
// not work there. The caller must check that p may draft for that post.
func (p *Principal) AsSignerFor(h procedure.Holder) *Principal {
	post, found := p.workingPostIn(h.Unit)
	if !found {
		return nil
	}
	return p.asSignerInPost(post, h.Role)
}

func (p *Principal) asSignerInPost(post record.Post, role procedure.Role) *Principal {
	unit := p.units[post.Unit]
	return p.asSigner(assignment{
		post:     post,
		district: DistrictOf(post.Unit, p.units),
		area:     record.AreaOf(unit),
		disabled: unit.Disabled,
	}, role)
}

// AsSignerIn is AsSignerFor for a post of any unit. The caller must check that p may draft for that post.
func (p *Principal) AsSignerIn(h procedure.Holder) *Principal {
	post := p.Active
	post.Unit = h.Unit
	return p.asSignerInPost(post, h.Role)
}
