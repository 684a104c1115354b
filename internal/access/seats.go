package access

import (
	"slices"
	"strings"

	"gongzhi/internal/record"
	"gongzhi/procedure"
)

var Buyers = []procedure.Role{procedure.StreetOffice}

// Buyer is as whom somebody registers a contract.
func Buyer(who *Principal) (procedure.Actor, bool) {
	for _, seat := range who.Seats("") {
		if slices.Contains(Buyers, seat.Post.Role) {
			return seat.Actor, true
		}
	}
	return procedure.Actor{}, false
}

// Seats are the posts in which somebody acts: the own one, and those of whoever has delegated that kind of procedure; none: everything.
func (who *Principal) Seats(kind procedure.Kind) []Seat {
	seats := []Seat{{Post: who.Active, Actor: who.Actor()}}
	for _, r := range who.Represents {
		if !r.covers(kind) {
			continue
		}
		for _, post := range r.Posts {
			seats = append(seats, Seat{Post: post, Actor: who.as(r, post)})
		}
	}
	return seats
}

// Enterers are the posts that may enter ballots of a procedure's votes: those that organise them, and their witnesses.
func Enterers(p procedure.Procedure) []procedure.Role {
	return slices.Concat(p.Witnesses, p.Organisers)
}

// Acting finds the first seat of one of the roles that serves the unit of a vote. Holding a task of the case is no such seat: a task can
// be handed to anybody, the roll and the codes cannot.
func Acting(seats []Seat, roles []procedure.Role, unit string, units map[string]record.Unit) (procedure.Actor, bool) {
	i := slices.IndexFunc(seats, func(s Seat) bool { return Serves(s.Post, roles, unit, units) })
	if i < 0 {
		return procedure.Actor{}, false
	}
	return seats[i].Actor, true
}

// Serves tells whether a post of one of the roles serves the votes of a unit: a post of the unit, or the street above it.
func Serves(post record.Post, roles []procedure.Role, unit string, units map[string]record.Unit) bool {
	if !slices.Contains(roles, post.Role) {
		return false
	}
	above, of := units[post.Unit].Path, units[unit].Path
	return post.Unit == unit || post.Role == procedure.StreetOffice && above != "" && strings.HasPrefix(of, above)
}

// Seat is a post with the person who acts in it.
type Seat struct {
	Post  record.Post
	Actor procedure.Actor
}

// Follows tells whether a role has to do with the votes or elections of a board: it starts them, enters ballots, or sees the whole district.
func (dir *Directory) Follows(role procedure.Role, board string) bool {
	return slices.Contains(DistrictRoles, role) || slices.ContainsFunc(dir.Catalog(), func(p procedure.Procedure) bool {
		return p.Board == board && (p.Starts(role) || slices.Contains(Enterers(p), role))
	})
}
