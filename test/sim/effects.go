package sim

import (
	"slices"
	"time"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
)

// The rules on money, time, those affected and truth hold on every route by which a value reaches a case. They are
// computed here from the record, the messages and the API's answers. The fifth rule, recovery, is in loss.go.

// effectsAudit follows the record of one case of a mixed seed.
type effectsAudit struct {
	*Case
	seen    int              // events
	form    Object           // after the last of them
	before  []cases.TaskView // the tasks before the new events
	pending *change
	isOver  bool
	moneyAudit
	latenessAudit
	recorded map[string]time.Time // by field: the entry that first had its value
	removals []removal
	// hasOwnTask: somebody's answer has opened a task for himself. Only the first such task is checked.
	hasOwnTask bool
}

// change is a correction, or an answer with an earlier day.
type change struct {
	proposal  cases.EventView
	fields    []string
	task      string // the task of an answer with an earlier day
	goesBack  bool
	confirmed []signature // by other persons than its author
}

// signature is a person's consent, and the post that was asked for it.
type signature struct {
	by   procedure.Actor
	post procedure.Holder
}

// isSamePerson reports whether two acts have a person in common, who has acted or was represented.
func isSamePerson(a, b procedure.Actor) bool {
	isInB := func(user string) bool { return user != "" && (user == b.User || user == b.For) }
	return isInB(a.User) || isInB(a.For)
}

func isSamePost(a, b procedure.Holder) bool { return a.Unit == b.Unit && a.Role == b.Role }

// checkEffects checks the events of a case that are new, and what its page shows after them.
func (c *Case) checkEffects() {
	if c.effects == nil {
		c.effects = &effectsAudit{Case: c, recorded: map[string]time.Time{}, moneyAudit: newMoneyAudit()}
	}
	a := c.effects
	events := slices.DeleteFunc(slices.Clone(c.Events[a.seen:]), func(e cases.EventView) bool {
		return e.Type == procedure.TaskReminded
	})
	a.seen = len(c.Events)
	if len(events) == 0 {
		return
	}

	isConfirmed := false
	for _, e := range events {
		if made := a.follow(e); made != nil {
			isConfirmed = isConfirmed || a.hasSuperiorConfirmed(made)
			a.checkDeadlines(made)
			a.noteRemovals(made)
			a.checkPicture()
		}
	}

	a.checkLateness(events, isConfirmed || slices.ContainsFunc(events, a.isBackfill))
	a.checkOwnTask(events)
	a.checkDaysDue()
	a.readPayersBriefs()
	a.before = c.Tasks
}

// follow takes up one event. It returns the change that takes effect with it, or nil.
func (a *effectsAudit) follow(e cases.EventView) *change {
	switch e.Type {
	case procedure.CaseStarted:
		a.enter(e, a.Form(), writer{by: e.Actor})
	case procedure.CaseMigrated:
		a.enter(e, a.formOf(e), writer{by: e.Actor})
	case procedure.CorrectionProposed:
		var p procedure.Proposal
		a.Decode(e.Data, &p)
		a.pending = &change{proposal: e, fields: p.Fields, task: p.Task}
	case procedure.CorrectionDropped:
		a.pending = nil
	case procedure.CaseCorrected:
		return a.followCorrection(e)
	case procedure.TaskAnswered:
		return a.followAnswer(e)
	case procedure.NoticePosted:
		a.checkSigner(e)
	case procedure.CaseClosed:
		a.isOver = true
		a.checkEndTold(e)
		a.checkRemovals()
		a.checkPicture()
	}
	return nil
}

// enter makes form the current one, and notes who has written its new values and when.
func (a *effectsAudit) enter(e cases.EventView, form Object, by writer) {
	for field, value := range form {
		if isSameValue(value, a.form[field]) {
			continue
		}
		a.writers[field] = by
		if !by.hasCorrected {
			a.recorded[field] = e.At
		}
	}
	a.form = form
}

func (a *effectsAudit) formOf(e cases.EventView) (form Object) {
	if len(e.Fields) == 0 {
		return a.form
	}
	a.Decode(e.Fields, &form)
	return form
}

func (a *effectsAudit) followAnswer(e cases.EventView) *change {
	var p procedure.Answered
	a.Decode(e.Data, &p)
	if a.TaskByID(p.Task).Added != "" { // an added signer only advises
		return nil
	}

	signed := signature{by: e.Actor, post: a.lastSeat(p.Task)}
	if p.Stage == procedure.ConfirmationStage {
		if a.pending != nil && p.Answer != procedure.Object && !isSamePerson(e.Actor, a.pending.proposal.Actor) {
			a.pending.confirmed = append(a.pending.confirmed, signed)
		}
		return nil
	}

	a.enter(e, a.formOf(e), writer{by: e.Actor, seq: e.Seq})
	// the same value may be entered anew
	for _, field := range slices.Concat(a.Stage(p.Stage).Asks, a.Stage(p.Stage).Writes) {
		a.recorded[field] = e.At
	}

	a.followMoney(e, p, signed)
	if p.Happened == nil {
		return nil
	}
	made := &change{proposal: e, task: p.Task}
	if a.pending != nil && a.pending.task == p.Task {
		made, a.pending = a.pending, nil
	}

	return made
}

func (a *effectsAudit) followCorrection(e cases.EventView) *change {
	var p procedure.Corrected
	a.Decode(e.Data, &p)
	made := &change{proposal: e}
	if p.Proposal != 0 && a.pending != nil {
		made, a.pending = a.pending, nil
	}

	was := a.form
	a.enter(e, a.formOf(e), writer{by: made.proposal.Actor, seq: e.Seq, hasCorrected: true})
	made.fields, made.goesBack = listChanges(was, a.form), p.GoesBack
	a.checkCorrectedMoney(made, was)
	a.checkCorrectedDays(made)
	onlyRepeats := p.Transfer != nil && p.Transfer.IsRepeat() && len(made.fields) == 0
	if a.isOver && !onlyRepeats && !a.hasSuperiorConfirmed(made) && !a.onlyInform(made.fields) {
		a.Failf("told.closed", "%v of the closed case are corrected without the superior", made.fields)
	}

	return made
}

// leadingRoles are the posts that are above others whatever the procedure.
var leadingRoles = []procedure.Role{
	procedure.StreetHead, procedure.DepartmentHead, procedure.GovernmentOffice, procedure.Supervision,
}

// hasSuperiorConfirmed reports whether a change was confirmed by a head, by a post to which the procedure escalates, or
// for a community by a post outside it.
func (a *effectsAudit) hasSuperiorConfirmed(made *change) bool {
	isOfCommunity := made.proposal.Actor.Role.Level() == procedure.Community
	return slices.ContainsFunc(made.confirmed, func(s signature) bool {
		role := s.post.Role
		isEscalatedTo := slices.ContainsFunc(a.Procedure.Stages, func(stage procedure.Stage) bool {
			return stage.EscalateTo.Role == role
		})
		return slices.Contains(leadingRoles, role) || isEscalatedTo ||
			(isOfCommunity && role.Level() != procedure.Community)
	})
}
