package polls

import (
	"context"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// This file works out who may type in a poll's paper and door-to-door ballots. People may do so because of
// their post (their role in a unit), or because the organiser has named them.

// enterer is a person who may enter ballots of a poll.
type enterer struct {
	record.User
	posts       []procedure.Holder // those that enter ballots, at the organising unit or its street
	byName      procedure.Holder   // the holder of a task for this person, at the unit of one of posts
	door, paper bool               // the organiser has named the person for such ballots
	isClerk     bool
}

// opensBoard reports whether the person enters ballots on the poll's board, and so reads the case anyway.
func (e enterer) opensBoard() bool { return len(e.posts) > 0 || e.isClerk }

// mayEnter reports whether the person may make a paper ballot's next entry.
func (e enterer) mayEnter(s ballot.PaperBallot) bool {
	isNamed := e.paper
	if s.Channel == ballot.Door {
		isNamed = e.door
	}
	return (e.opensBoard() || isNamed) && s.Admits(e.ID, e.Name)
}

// holds reports whether the person would get a task whose holder is h.
func (e enterer) holds(h procedure.Holder) bool {
	return h.User == e.ID || slices.ContainsFunc(e.posts, h.IsSame)
}

// entryStaff is everybody who may enter ballots of a poll today.
type entryStaff struct {
	people []enterer
	// the roles that enter paper ballots, by preference: the count's witness, the organiser, the others
	roles             []procedure.Role
	organiser, street procedure.Holder
}

func (h *Handlers) loadEntryStaff(ctx context.Context, kase record.Case, p ballot.Poll) (entryStaff, error) {
	of, _ := h.Cases.Procedure(kase.Kind)
	users, err := h.loadPostsAndNamed(ctx, loadedPoll{kase: kase, proc: of, poll: p},
		slices.Concat(p.Canvassers, p.Enterers))
	if err != nil {
		return entryStaff{}, err
	}

	units, err := h.Access.Units(ctx)
	if err != nil {
		return entryStaff{}, err
	}
	clerks, err := h.loadClerks(ctx, kase, p)
	if err != nil {
		return entryStaff{}, err
	}

	staff := entryStaff{
		roles:     append([]procedure.Role{procedure.Witness, kase.InitiatorRole}, access.Enterers(of)...),
		organiser: procedure.Holder{Unit: kase.Unit, Role: kase.InitiatorRole},
		street:    procedure.Holder{Unit: units[kase.Unit].Parent, Role: procedure.StreetOffice},
	}

	for _, u := range users {
		person := enterer{User: u, door: hasUser(p.Canvassers, u.ID), paper: hasUser(p.Enterers, u.ID)}
		if person.isClerk = hasUser(clerks, u.ID); person.isClerk {
			person.byName = procedure.Holder{Unit: kase.Unit, UnitName: kase.UnitName, User: u.ID, UserName: u.Name}
		}
		for _, post := range u.Posts {
			if !h.isHeldToday(post) || post.Role.IsReadOnly() ||
				!access.Serves(post, access.Enterers(of), p.Unit, units) {
				continue
			}
			person.posts = append(person.posts, procedure.Holder{Unit: post.Unit, Role: post.Role})
			if person.byName.User == "" || post.Unit == kase.Unit {
				person.byName = procedure.Holder{Unit: post.Unit, UnitName: post.UnitName, User: u.ID, UserName: u.Name}
			}
		}
		staff.people = append(staff.people, person)
	}

	return staff, nil
}

// chooseEnterers returns the users to ask for a paper ballot's next entry: those of the first of these groups in which
// somebody may make it, or nil. The order is: the authors of differing entries; a door ballot's two people; those whom
// the organiser has named for paper ballots; the clerks; the count's witness; the unit's other posts; the street.
func (staff entryStaff) chooseEnterers(s ballot.PaperBallot) []enterer {
	unit := staff.organiser.Unit
	preferences := []func(enterer) bool{
		func(e enterer) bool {
			return s.State == ballot.PaperDifferent && (e.ID == s.First.By || e.ID == s.Second.By)
		},
		func(e enterer) bool { return s.IsWitness(e.ID, e.Name) || e.ID == nextDoorEnterer(s) },
		func(e enterer) bool { return e.paper && s.Channel != ballot.Door },
		func(e enterer) bool { return e.isClerk },
		func(e enterer) bool { return e.holds(procedure.Holder{Unit: unit, Role: procedure.Witness}) },
		func(e enterer) bool {
			return slices.ContainsFunc(e.posts, func(h procedure.Holder) bool { return h.Unit == unit })
		},
		func(e enterer) bool { return len(e.posts) > 0 },
	}

	for _, preferred := range preferences {
		people := slicex.Filter(staff.people, func(e enterer) bool { return preferred(e) && e.mayEnter(s) })
		if len(people) > 0 {
			return people
		}
	}

	return nil
}

// areAskedWithoutTask reports whether each of the paper ballots is left to people who hear of it without a task: to
// helpers
// whom the organiser has named, or to the witness of a ballot that was taken at the door.
func (staff entryStaff) areAskedWithoutTask(sheets []ballot.WaitingPaper) bool {
	return !slices.ContainsFunc(sheets, func(s ballot.WaitingPaper) bool {
		people := staff.chooseEnterers(s.PaperBallot)
		needsTask := func(e enterer) bool { return e.opensBoard() && !wasAskedToWitness(s.PaperBallot, e.ID) }
		return len(people) == 0 || slices.ContainsFunc(people, needsTask)
	})
}

// chooseHolders returns who may hold the task for some waiting paper ballots, the preferred one first. These are the
// posts of the people chosen for a paper ballot, and then those people by name. If nobody can enter a paper ballot, it
// is the organiser, who
// can name somebody or set the ballot aside, or the street if the organiser has made the first entries.
func (staff entryStaff) chooseHolders(sheets []ballot.WaitingPaper) []procedure.Holder {
	// A task lets its holder and the heads of the holder's unit read the case. Helpers whom the organiser has only
	// named to enter ballots, and who have no post for this work, therefore get no task.
	staff.people = slices.DeleteFunc(slices.Clone(staff.people), func(e enterer) bool { return !e.opensBoard() })
	var posts, named []procedure.Holder
	for _, s := range sheets {
		for _, e := range staff.chooseEnterers(s.PaperBallot) {
			posts = record.AppendOnce(posts, e.posts...)
			named = record.AppendOnce(named, e.byName)
		}
	}

	slices.SortStableFunc(posts, func(a, b procedure.Holder) int {
		return slices.Index(staff.roles, a.Role) - slices.Index(staff.roles, b.Role)
	})

	isBarred := func(h procedure.Holder) bool { return staff.reachesFirstEnterer(h, sheets) }
	for _, candidates := range [][]procedure.Holder{slices.Concat(posts, named), {staff.organiser}} {
		if holders := slices.DeleteFunc(candidates, isBarred); len(holders) > 0 {
			return holders
		}
	}

	return []procedure.Holder{staff.street}
}

// reachesFirstEnterer reports whether a task with holder h would go to somebody who has made the first entry of one of
// the paper ballots, and may enter none of them.
func (staff entryStaff) reachesFirstEnterer(h procedure.Holder, sheets []ballot.WaitingPaper) bool {
	return slices.ContainsFunc(staff.people, func(e enterer) bool {
		wasFirst := slices.ContainsFunc(sheets, func(s ballot.WaitingPaper) bool { return s.First.By == e.ID })
		mayEnter := slices.ContainsFunc(sheets, func(s ballot.WaitingPaper) bool { return e.mayEnter(s.PaperBallot) })
		return e.holds(h) && wasFirst && !mayEnter
	})
}
