package procedure

import (
	"maps"
	"slices"

	"gongzhi/internal/slicex"
)

// A clerk (经办人) is a colleague who is named to do the clerical work of one case. The naming is stored outside the
// case's workflow, which learns of a clerk only as the holder of a task.

// Clerking declares the clerks of a procedure. The zero value means that it has none.
type Clerking struct {
	// NamedBy are the posts that name clerks, in the case's unit or its street. If one of them has filed a case
	// without HoldTasks, only that one does.
	NamedBy []Role
	// Stages are the clerical stages: those that only an organiser or a clerk can do.
	Stages []string
	// Answers are, by stage, the answers that decide nothing. A clerk may give them while the organiser holds the task.
	// She drafts any other answer (代拟), or receives its task by a transfer.
	Answers map[string][]Answer

	// HoldTasks makes the clerks those of the community that the form names, and gives them the tasks of Stages by
	// name, with every answer: they enter what the community's bodies have decided. The post that a stage asks may
	// still answer. A task of the community that has neither a clerk nor a holder of its post goes to the street.
	// The first clerks are those of ClerksField, or a default.
	HoldTasks bool
	// Excludes are the kinds of party who cannot be clerks, although they may answer Stages in their own posts.
	Excludes []PartyKind
	// NamedAt is the stage of the street that asks for ClerksField, unless the case has had a clerk by then.
	NamedAt string
	// ForChildren is set on a procedure without clerks whose ClerksField names those of the cases that it opens.
	ForChildren bool
}

// ClerksField is the field of a form in which a street names the first clerks of a procedure with HoldTasks, as a list
// of names or logins. A case that another has opened reads it from that one's form.
const ClerksField = "clerks"

// CommunityClerking returns the Clerking with HoldTasks in which the posts namedBy name the clerks. They do those of
// some stages that a post of the community can hold, other than the witness's.
func CommunityClerking(stages []Stage, namedBy ...Role) Clerking {
	c := Clerking{NamedBy: namedBy, HoldTasks: true}
	for _, s := range stages {
		seats := []Seat{s.Seat}
		if s.Amends != nil {
			seats = slices.Concat(seats, s.Amends.Also, slices.Collect(maps.Values(s.Amends.Deciders)))
		}
		if s.Seat.Role != Witness && slices.ContainsFunc(seats, Seat.isInCommunity) {
			c.Stages = append(c.Stages, s.Name)
		}
	}
	return c
}

func (s Seat) isInCommunity() bool { return s.Role != "" && s.Role.Level() == Community }

// CommunityRole returns the post of the community that a stage asks in a case with these figures, or "".
func (s Stage) CommunityRole(figures map[string]int64) Role {
	seats := []Seat{s.Seat}
	if s.Amends != nil {
		seats = append([]Seat{s.Decider(figures)}, s.Amends.Also...)
	}
	return slicex.First(seats, Seat.isInCommunity).Role
}

// isSharedWith reports whether an actor may answer a task that a clerk holds by name: as another clerk, or in the post
// for which she works. The server checks which of the community's posts that is.
func (c Clerking) isSharedWith(t TaskSnapshot, by Actor) bool {
	isWithClerk := c.HoldTasks && c.IsClerical(t.Stage.Name) && t.Holder.User != "" && t.Added == ""
	return isWithClerk && by.Unit == t.Holder.Unit && Seat{Role: by.Role}.isInCommunity()
}

// ClerkTitleFor returns the Actor.Post of a clerk who holds the task of a post. It says whose decision she enters.
func ClerkTitleFor(post Role) string {
	switch post {
	case ElectionCommittee:
		return ClerkTitle + "，代选举委员会录入"
	case PartySecretary:
		return ClerkTitle + "，代党组织录入"
	}
	return ClerkTitle
}

// ClerkTitle is the Actor.Post of a clerk who answers the organiser's task.
const ClerkTitle = "经办人"

// MayAnswer reports whether a clerk may give an answer to the organiser's task of a stage.
func (c Clerking) MayAnswer(stage string, answer Answer) bool {
	return c.HoldTasks || slices.Contains(c.Answers[stage], answer)
}

// IsClerical reports whether a stage needs the rights of an organiser or a clerk.
func (c Clerking) IsClerical(stage string) bool { return slices.Contains(c.Stages, stage) }

// IsCheckedAt reports whether a stage witnesses or judges the work of clerks, so that they are recused from it.
func (c Clerking) IsCheckedAt(s Stage) bool {
	return s.Seat.Role == Witness || slices.ContainsFunc(s.Confirms, c.IsClerical)
}

// Namers returns the roles that name the clerks of a case that was filed in the post filedAs.
func (c Clerking) Namers(filedAs Role) []Role {
	if !c.HoldTasks && slices.Contains(c.NamedBy, filedAs) {
		return []Role{filedAs}
	}
	return c.NamedBy
}

// HasClerks reports whether clerks can be named for the procedure's cases.
func (v Voting) HasClerks() bool { return len(v.Clerks.NamedBy) > 0 }

// OrganiserOf returns the role for which the clerks of a case work: the post filedAs if that is one of the Organisers,
// and otherwise the first of those.
func (v Voting) OrganiserOf(filedAs Role) Role {
	if len(v.Organisers) == 0 || slices.Contains(v.Organisers, filedAs) {
		return filedAs
	}
	return v.Organisers[0]
}
