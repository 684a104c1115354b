package procedure

import "slices"

// A clerk (经办人) is a colleague who is named to do the clerical work of one case. The naming is stored outside the
// case's workflow, which knows nothing of clerks.

// Clerking declares the clerks of a procedure. The zero value means that it has none.
type Clerking struct {
	// NamedBy are the posts that name clerks, in the case's unit or its street. If one of them has filed the case, only
	// that one does.
	NamedBy []Role
	// Stages are the clerical stages: those that only an organiser or a clerk can do.
	Stages []string
	// Answers are, by stage, the answers that decide nothing. A clerk may give them while the organiser holds the task.
	// She drafts any other answer (代拟), or receives its task by a transfer.
	Answers map[string][]Answer
}

// ClerkTitle is the Actor.Post of a clerk who answers the organiser's task.
const ClerkTitle = "经办人"

// MayAnswer reports whether a clerk may give an answer to the organiser's task of a stage.
func (c Clerking) MayAnswer(stage string, answer Answer) bool {
	return slices.Contains(c.Answers[stage], answer)
}

// IsClerical reports whether a stage needs the rights of an organiser or a clerk.
func (c Clerking) IsClerical(stage string) bool { return slices.Contains(c.Stages, stage) }

// IsCheckedAt reports whether a stage witnesses or judges the work of clerks, so that they are recused from it.
func (c Clerking) IsCheckedAt(s Stage) bool {
	return s.Seat.Role == Witness || slices.ContainsFunc(s.Confirms, c.IsClerical)
}

// Namers returns the roles that name the clerks of a case that was filed in the post filedAs.
func (c Clerking) Namers(filedAs Role) []Role {
	if slices.Contains(c.NamedBy, filedAs) {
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
