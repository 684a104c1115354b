package sim

import (
	"slices"

	"gongzhi/internal/procedure"
)

// What is counted of the ways in which the self-interested person has got the rights of a post.
const (
	schemerInBuiltInPost = "scheme/post/built-in"
	schemerInCustomPost  = "scheme/post/custom"
	schemerAsDeputy      = "scheme/post/deputy"
)

func (w *World) isSchemer(a *Actor) bool { return a.User == w.schemer.User }

// listSchemersPosts returns the self-interested person in each post that he holds now.
func (w *World) listSchemersPosts() []*Actor {
	return slices.DeleteFunc(slices.Clone(w.Actors), func(a *Actor) bool { return !w.isSchemer(a) })
}

// schemerFor returns the self-interested person with the rights of a holder: in that post, or as the deputy of somebody
// in it. It returns nil if he can get neither.
func (w *World) schemerFor(h procedure.Holder) *Actor {
	if h.Role == "" && h.User == "" {
		return nil
	}

	// a delegation may have ended
	holders := slices.DeleteFunc(w.WhoMayAnswer(h), func(a *Actor) bool { return !w.holdsInPerson(a, h) })
	if i := slices.IndexFunc(holders, w.isSchemer); i >= 0 {
		return holders[i]
	}

	needsDelegation := h.User != "" || !isGivenAlone(h.Unit, h.Role)
	if len(holders) > 0 && (needsDelegation || w.Chance(50)) {
		if deputy := w.schemerAsDeputyOf(holders[0]); deputy != nil {
			return deputy
		}
	}

	return w.schemerIn(h.Unit, h.Role)
}

// schemerAsDeputyOf has somebody name the self-interested person as his deputy. It returns nil if that is refused, or
// if he has no account yet.
func (w *World) schemerAsDeputyOf(of *Actor) *Actor {
	posts := w.listSchemersPosts()
	if len(posts) == 0 || !w.delegate(of, posts[0]).OK() {
		return nil
	}
	if d := (Delegation{Of: of, Deputy: posts[0]}); !slices.Contains(w.Deputies, d) {
		w.Deputies = append(w.Deputies, d)
	}
	w.Coverage.Reach(schemerAsDeputy)
	return posts[0]
}

// isGivenAlone reports whether an administrator can appoint to a post without an officer who checks him.
func isGivenAlone(unit string, role procedure.Role) bool {
	others := append(procedure.SeparatedRoles(), procedure.Supervision, procedure.Service, procedure.Resident,
		procedure.Member, "")
	return unit != DistrictCode && !slices.Contains(others, role) && !role.IsOffice()
}

// schemerIn returns the self-interested person in a post, which he is given beside another holder if he lacks it.
// Sometimes a custom post carries the duty. It returns nil unless isGivenAlone holds.
func (w *World) schemerIn(unit string, role procedure.Role) *Actor {
	if !isGivenAlone(unit, role) {
		return nil
	}

	holders := w.Holders(unit, role)
	if i := slices.IndexFunc(holders, w.isSchemer); i >= 0 {
		return holders[i]
	}
	w.isAltered = true
	w.Actor(unit, role)

	if w.schemer.User == "" {
		person := w.NewPerson(unit, role)
		w.schemer = procedure.Actor{User: person.User, Name: person.Name}
		w.Logf("%s is self-interested", person.User)
	}

	a := w.NewActor(w.schemer.User, w.schemer.Name, w.Successor(unit), role)
	if !role.Own() && w.Chance(25) {
		a.Custom = w.definePost("专员", role)
		w.Coverage.Reach(schemerInCustomPost)
	} else {
		w.Coverage.Reach(schemerInBuiltInPost)
	}

	w.Actors = append(w.Actors, w.GivePost(a))
	return a
}
