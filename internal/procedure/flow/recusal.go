package flow

import (
	"slices"

	"gongzhi/internal/procedure"
)

// Nobody may decide their own application (recusal). A definition does not say where that matters, so this file infers
// it for the stages that go to a job role (post) which can also file the case.

// markApplicantRecusal sets Judges and Screens on the stages of p that are held by a post which may also file the case.
//
// Judges recuses every applicant. It is set on a stage that decides the application, and on one that agrees to it where
// no other post is ever asked. It is not set on a first check: a stage of a post that files for others (a community's
// committees, a post that enters residents' applications, or one of several posts that may file), followed by a post
// that cannot file or is of another level.
//
// Screens recuses only an applicant who filed in another post. It is set on a deciding stage, including such a first
// check, that can agree or that comes before every stage of a post which cannot file.
//
// The triage has neither: it approves nothing, and its holder is usually the one who is responsible for the
// hotline's account.
func (d *Definition) markApplicantRecusal(p *procedure.Procedure) {
	for i := range p.Stages {
		s := &p.Stages[i]
		line := d.Line(s.Name)
		if !p.CanBeOpenedFor(s.Seat.Role) || line == nil || !IsHumanStage(line) || line == d.TriageLine() {
			continue
		}
		other := func(o procedure.Stage) bool { return o.Seat.Role != s.Seat.Role }
		outside := func(o procedure.Stage) bool { return !p.CanBeOpenedFor(o.Seat.Role) }
		independent := func(o procedure.Stage) bool { return outside(o) || o.Seat.Role.Level() != s.Seat.Role.Level() }
		forOthers := d.Public || len(d.Starts) > 1 || s.Seat.Role.Level() == procedure.Community
		agrees := line.Ask.canAgree()
		decides := (slices.ContainsFunc(line.Ask.Answers, d.leadsToRefusal) || d.choosesEnd(line)) &&
			(agrees || !d.resubmits(line))
		isFirstCheck := forOthers && slices.ContainsFunc(p.Stages[i+1:], independent)
		agreesAlone := agrees && !slices.ContainsFunc(p.Stages, other)
		s.Judges = s.Judges || (decides && !isFirstCheck) || agreesAlone
		s.Screens = decides && (agrees || !slices.ContainsFunc(p.Stages[:i], outside))
	}
}

// markSoleApprovals sets Judges on each stage that overrules, that updates an approved amount, or whose declared
// consent may be the only one of a case. So the filer does none of these. It begins with the last stage, so that a
// first check stays with the filer if an approval always follows.
func (d *Definition) markSoleApprovals(p *procedure.Procedure) {
	isIndependent := func(l *Line) bool {
		s, _ := p.Stage(l.Name)
		return l.Open != nil || (AsksConsent(l) && ExcludesFiler(*p, s))
	}
	for i, s := range slices.Backward(p.Stages) {
		own := d.Stage(s.Name)
		if own == nil || ExcludesFiler(*p, s) {
			continue
		}
		overrules := slices.ContainsFunc(own.Answers, func(a Answer) bool { return a.Overrules && own.DecidesCase(a) })
		consents := slices.ContainsFunc(own.Answers, func(a Answer) bool {
			return a.Means == MeansConsent && own.DecidesCase(a)
		})
		updates := !own.Anytime && !own.Who.IsFiler() && d.FindUpdatedAmount(own) != nil
		if overrules || updates || (consents && d.canApproveAlone(s.Name, isIndependent)) {
			p.Stages[i].Judges = true
		}
	}
}

// canApproveAlone reports whether some path leads through a stage to an approval that needs consent, and carries out no
// line for which isIndependent returns true. Conditions may come out either way. A correction leads back only to a line
// that the case has passed, so it opens no further path.
func (d *Definition) canApproveAlone(stage string, isIndependent func(*Line) bool) bool {
	g := NewControlGraph(d, nil)
	closed := func(a Arc) bool {
		l := a.From.Line
		if a.done && (isIndependent(l) || IsApproval(l)) {
			return true
		}
		returnsFromCorrection := a.returns && l.Ask.Corrects
		return returnsFromCorrection && !slices.Contains(l.Ask.Back, a.To.Line.Name)
	}
	needsConsent := func(v *Vertex) bool { return IsApproval(v.Line) && v.Line.Unapproved == "" }
	return g.Search("", closed).Find(stage) != nil && slices.ContainsFunc(g.Search(stage, closed).Order, needsConsent)
}

// ExcludesFiler reports whether the filer is recused from a stage, in whichever post he has filed.
func ExcludesFiler(p procedure.Procedure, s procedure.Stage) bool {
	mayAnswer := func(filedAs procedure.Role) bool { return !p.ExcludesApplicant(s, filedAs) }
	return !mayAnswer(p.Initiator) && !slices.ContainsFunc(p.Also, mayAnswer)
}

// markCallBacks sets Confirms on each call-back stage (回访), which asks whether the resident is satisfied. It
// lists the stages of other posts that reply to the resident, so that the users who wrote those replies are recused
// from the call-back.
func markCallBacks(stages []procedure.Stage) {
	for i := range stages {
		s := &stages[i]
		if !slices.ContainsFunc(s.Options, procedure.Option.IsCallBack) {
			continue
		}
		for _, work := range stages {
			if work.Seat.Role != s.Seat.Role &&
				slices.ContainsFunc(work.Options, func(o procedure.Option) bool { return o.Told }) {
				s.Confirms = append(s.Confirms, work.Name)
			}
		}
	}
}

// resubmits reports whether a stage corrects the application and sends it back to an earlier stage (补正). Giving the
// application up there is not a decision on it.
func (d *Definition) resubmits(stage *Line) bool {
	return stage.Ask.Corrects && slices.ContainsFunc(stage.Ask.Answers, func(a Answer) bool {
		to := d.Line(a.Then)
		return a.Then == Back || (to != nil && to.Ask != nil && d.IsLater(stage.Name, a.Then))
	})
}

// choosesEnd reports whether the answer to a stage decides at which `end` line the case closes: some answer reaches an
// end that consent does not, or every answer ends the case and not all at the same line.
func (d *Definition) choosesEnd(stage *Line) bool {
	g, answers := newRoutes(d, stage, nil), stage.Ask.Answers
	ends := make([][]*Line, len(answers))
	for i, a := range answers {
		ends[i] = slices.DeleteFunc(g.reachableAfter(a, func(l *Line) bool {
			return l.Ask != nil
		}), func(l *Line) bool { return l.End == nil })
	}

	last := !slices.ContainsFunc(ends, func(reached []*Line) bool { return len(reached) == 0 })
	for i, a := range answers {
		differs := func(end *Line) bool { return !slices.Contains(ends[i], end) }
		if (last || a.IsConsent()) && slices.ContainsFunc(slices.Concat(ends...), differs) {
			return true
		}
	}

	return false
}
