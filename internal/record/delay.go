package record

import (
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// This file decides who hears of a delay first. The reports of tasks and of duties and the weekly digests share it.

// HeldPost is a post that somebody holds, with what is needed to name him and to find his leader.
type HeldPost struct {
	Post
	UserName string
	Above    string // the code of the parent of its unit
}

// HeldPosts are the posts that enabled accounts hold on one day.
type HeldPosts []HeldPost

// Delay is late work, as far as it decides who is told.
type Delay struct {
	Holders  []procedure.Holder // who is late
	Superior procedure.Holder   // the post to which the procedure reports it; zero if there is none
	Except   []string           // users who get no message about it
	// IsRestricted is set for a confined case and for a complaint that is hidden from a community. A report lets its
	// reader see the case, so it goes only where the procedure says.
	IsRestricted bool
	IsEmergency  bool // the superior does not wait for the leaders
}

// residentRoles are the posts of a community that its director does not lead. Residents hold them, and some check him.
var residentRoles = []procedure.Role{procedure.OwnersCommittee, procedure.Witness, procedure.ElectionCommittee}

// FirstTold returns to whom a delay is reported first: the own leaders of those who are late, or else d.Superior.
// Nobody who is late himself is among them, so the result may be empty.
func (all HeldPosts) FirstTold(d Delay) []procedure.Holder {
	late := HeldPosts(slicex.FlatMap(d.Holders, func(h procedure.Holder) []HeldPost { return all.Of(h) }))
	var leaders HeldPosts
	if !d.IsRestricted {
		leaders = slicex.FlatMap(late, all.leadersOf)
	}
	leaders = leaders.oncePerUser().without(slices.Concat(late.users(), d.Except))

	seated := all.Of(d.Superior)
	superiors := seated.without(late.users())
	if d.IsEmergency || len(leaders) == 0 {
		leaders = slices.Concat(leaders, superiors).oncePerUser()
	}

	isOnlySuperior := len(leaders) == len(seated) && len(leaders.without(seated.users())) == 0
	if isOnlySuperior && d.Superior.Unit != "" {
		return []procedure.Holder{d.Superior}
	}
	return slicex.Map(leaders, HeldPost.holder)
}

// Of returns one post for each person whom a holder stands for.
func (all HeldPosts) Of(h procedure.Holder) HeldPosts {
	return all.where(func(p HeldPost) bool {
		if h.User != "" {
			return p.Unit == h.Unit && p.User == h.User
		}
		return p.Unit == h.Unit && p.Carries(h.Role)
	}).oncePerUser()
}

// oncePerUser returns the first post of each user.
func (all HeldPosts) oncePerUser() (people HeldPosts) {
	for _, p := range all {
		if !slices.ContainsFunc(people, func(o HeldPost) bool { return o.User == p.User }) {
			people = append(people, p)
		}
	}
	return people
}

// leadersOf returns the superior who is entered for the holder of a post, or else the heads of his unit. One who leads
// the unit himself has only an entered superior.
func (all HeldPosts) leadersOf(own HeldPost) []HeldPost {
	near := all.where(func(p HeldPost) bool { return p.Unit == own.Unit || p.Unit == own.Above })
	ranks := Ranks(slicex.Map(near, func(p HeldPost) Post { return p.Post }))

	if superior, found := ranks.askedPost(ranks.placement(own.User, own.Unit).Superior, own.Unit); found {
		return near.where(func(p HeldPost) bool { return p.Post == superior })
	}
	if ranks.leads(own.User, own.Unit) || slices.Contains(residentRoles, own.Role) {
		return nil
	}
	return near.where(func(p HeldPost) bool { return p.Unit == own.Unit && p.Role == procedure.HeadAt(p.Role.Level()) })
}

func (all HeldPosts) where(keep func(HeldPost) bool) HeldPosts { return slicex.Filter(all, keep) }

func (all HeldPosts) without(users []string) HeldPosts {
	return all.where(func(p HeldPost) bool { return !slices.Contains(users, p.User) })
}

func (all HeldPosts) users() []string {
	return slicex.Map(all, func(p HeldPost) string { return p.User })
}

// holder names the person in this post.
func (p HeldPost) holder() procedure.Holder {
	return procedure.Holder{
		Unit:     p.Unit,
		UnitName: p.UnitName,
		Role:     p.Role,
		RoleName: p.Title(),
		User:     p.User,
		UserName: p.UserName,
	}
}
