package access

import (
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// This file chooses the capacity in which a user acts on a contract or a vote. A Seat is one such capacity: either
// one of the user's own posts (roles in units), or a post of somebody whom the user represents as a deputy.

// Buyers are the roles that register contracts.
var Buyers = []procedure.Role{procedure.StreetOffice}

// Buyer returns the actor as which the principal registers a contract, and false if it has no seat with one of the
// roles in Buyers. Of several such seats it prefers the one in unit.
func Buyer(who *Principal, unit string) (by procedure.Actor, may bool) {
	for _, seat := range who.Seats("") {
		if slices.Contains(Buyers, seat.Post.Role) && (!may || (by.Unit != unit && seat.Post.Unit == unit)) {
			by, may = seat.Actor, true
		}
	}
	return by, may
}

// OwnSeats returns the principal's usable posts.
func (who *Principal) OwnSeats() []Seat {
	return slicex.Map(who.InEachPost(), func(in *Principal) Seat { return Seat{Post: in.Active, Actor: in.Actor()} })
}

// Seats returns the posts in which the principal can act: the usable posts, then those of users who delegated this
// kind of procedure. For the empty kind, only delegations of all procedures count.
func (who *Principal) Seats(kind procedure.Kind) []Seat {
	seats := who.OwnSeats()
	for _, r := range who.Represents {
		if !r.covers(kind) {
			continue
		}
		for _, post := range r.Posts {
			seats = append(seats, Seat{Post: post, Actor: who.actorAsDeputy(r, post)})
		}
	}
	return seats
}

// Enterers returns the roles that may enter ballots in a procedure's votes: its organisers and witnesses.
func Enterers(p procedure.Procedure) []procedure.Role {
	return slices.Concat(p.Witnesses, p.Organisers)
}

// FindVoteActor returns the actor of the first seat for which Serves is true, and whether there is one. Holding a
// task of the case is not enough, because a task can be transferred to anybody, whereas access to the voter list and
// the voting codes must not be.
func FindVoteActor(
	seats []Seat, roles []procedure.Role, unit string, units map[string]record.Unit,
) (procedure.Actor, bool) {
	i := slices.IndexFunc(seats, func(s Seat) bool { return Serves(s.Post, roles, unit, units) })
	if i < 0 {
		return procedure.Actor{}, false
	}
	return seats[i].Actor, true
}

// Serves reports whether a post has one of the roles and is responsible for a unit's votes: it is a post of that unit,
// or the street office above it.
func Serves(post record.Post, roles []procedure.Role, unit string, units map[string]record.Unit) bool {
	if !slices.Contains(roles, post.Role) {
		return false
	}
	above, of := units[post.Unit].Path, units[unit].Path
	return post.Unit == unit || (post.Role == procedure.StreetOffice && above != "" && strings.HasPrefix(of, above))
}

// Seat is a post with the person who acts in it.
type Seat struct {
	Post  record.Post
	Actor procedure.Actor
}

// FollowsBoard reports whether a role gets the page of polls or of elections (board): the role starts such cases,
// enters their ballots, leads a street, or reads a unit or the whole district.
func (dir *Directory) FollowsBoard(role procedure.Role, board string) bool {
	reads := slices.Contains(DistrictRoles, role) || role == procedure.StreetHead || role == procedure.UnitReader
	return reads || slices.ContainsFunc(dir.Catalog(), func(p procedure.Procedure) bool {
		return p.Board == board && (p.CanBeStartedBy(role) || slices.Contains(Enterers(p), role))
	})
}
