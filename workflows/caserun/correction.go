package caserun

import (
	"slices"
	"time"

	"go.temporal.io/sdk/workflow"

	"gongzhi/calendar"
	"gongzhi/internal/payments"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/jsontree"
	"gongzhi/workflows/gate"
)

// A correction (更正) fixes a value that was entered by mistake in a running case. This file holds a proposed
// correction until it is confirmed, records it, and then runs the callbacks ("followers") that update what depended on
// the value.

// WhyReplaced is the reason with which a task is closed that a correction has outdated.
const WhyReplaced = "内容已更正，按更正后的内容重新安排"

// correctionState is the state of a case's corrections (更正). It adds nothing to the history until one is made.
type correctionState struct {
	pending   *pendingCorrection
	lastMove  int64 // the last event that an assessment must have seen
	followers []func(Case, procedure.Correction)
	waiting   []*Lane // the lanes that are blocked in a wait, whose end a correction may hold up
}

// pendingCorrection is a correction that waits for its confirmation.
type pendingCorrection struct {
	procedure.PendingCorrection
	heldSince *time.Time         // since when the other tasks wait; nil: they do not
	last      procedure.Command  // the proposal or the last confirmation, with the newest assessment
	answer    *procedure.Command // the answer that waits in place of a correction: see proposeAnswer
	reviews   []string           // the stages whose holders want to decide again
	within    int                // see procedure.Correction.ConfirmWithin
	heldDay   calendar.Date      // see noteHeldWaits
	refused   bool
	withdrawn bool
}

// OnCorrection registers follow to run after each correction has been recorded. It updates what was copied or
// computed from the corrected values. It runs on the correction's own lane; other lanes continue when it first
// waits or calls an activity.
func (c Case) OnCorrection(follow func(c Case, made procedure.Correction)) {
	c.correction.followers = append(c.correction.followers, follow)
}

// ChangeOf returns a condition that is true once read has another result than now, and the followers of the
// correction have finished.
func ChangeOf[T comparable](c Case, read func() T) func() bool {
	was := read()
	return func() bool { return c.runningConsequences == 0 && read() != was }
}

// IsFollowingChanges reports whether the followers of a correction or an amendment are still running.
func (c Corrections) IsFollowingChanges() bool { return c.runningConsequences > 0 }

// IsCorrectingOnlyOpinions reports whether a correction is pending that changes nothing but opinions given at a stage.
func (c Corrections) IsCorrectingOnlyOpinions(stage procedure.Stage) bool {
	pending := c.correction.pending
	if pending == nil || pending.last.Correction == nil || c.IsFollowingChanges() {
		return false
	}
	proposed := pending.last.Correction
	isElsewhere := func(o procedure.CorrectedOpinion) bool { return o.Stage != stage.Name }
	return len(proposed.Fields) == 0 && len(proposed.Opinions) > 0 &&
		!slices.ContainsFunc(proposed.Opinions, isElsewhere)
}

// ExplainReplacement gives the open tasks of a stage the correction as the reason for closing them.
func (c Corrections) ExplainReplacement(stage procedure.Stage) {
	for _, t := range c.liveTasks() {
		if t.round.stage.Name == stage.Name {
			t.round.overtaken = WhyReplaced
		}
	}
}

// isHeld reports whether the case waits for a correction that will send it back.
func (state *caseState) isHeld() bool {
	return state.correction.pending != nil && state.correction.pending.heldSince != nil
}

// frozenSince returns since when nobody can answer a round, because of a suspension or a correction, or nil.
func (state *caseState) frozenSince(r *Round) *time.Time {
	if state.suspended == nil && state.isHeld() && r.stage.Name != procedure.ConfirmationStage {
		return state.correction.pending.heldSince
	}
	return state.suspended
}

// noteMove remembers the current event as the case's last move if it makes the assessment of a correction outdated.
// Answers, stage entries, notices and corrections do so, except those of the confirmation stage.
func (state *caseState) noteMove(payload any) {
	stage := ""
	switch p := payload.(type) {
	case procedure.Answered:
		stage = p.Stage
	case procedure.Entered:
		stage = p.Stage
	case procedure.Posted, procedure.Corrected:
	default:
		return
	}
	if stage != procedure.ConfirmationStage {
		state.correction.lastMove = state.seq
	}
}

// checkAssessment refuses a correction, or its confirmation, if its assessment is outdated or the case cannot
// go back as it must.
func (c Case) checkAssessment(cmd procedure.Command) error {
	switch a := cmd.Correction; {
	case a == nil:
	case a.Base < c.correction.lastMove:
		return procedure.AssessmentOutdated()
	case (a.Rework != nil || cmd.Answer == procedure.Reconsider) && c.section == nil && c.interpreter == nil:
		return procedure.CannotGoBack("")
	}
	return nil
}

// startCorrection applies ActCorrect. It makes the correction on a detached lane, after its
// confirmation if it needs one.
func (c Case) startCorrection(cmd procedure.Command) {
	a := cmd.Correction
	if len(a.Confirmers) == 0 {
		c.runDetached(func(c Case) { c.makeCorrection(cmd, cmd.Actor, 0, a.Rework) })
		return
	}

	proposal := procedure.Proposal{CorrectedFields: a.CorrectedFields, Holds: a.Rework != nil}
	p := &pendingCorrection{
		PendingCorrection: procedure.PendingCorrection{By: cmd.Actor, Titles: a.Titles, Monetary: a.Monetary},
		last:              cmd,
		within:            a.ConfirmWithin,
	}
	p.Seq = c.emit(c.ctx, procedure.CorrectionProposed, cmd.Actor, cmd.ID, proposal)
	c.correction.pending = p
	if proposal.Holds {
		c.holdTasks()
	}

	c.runDetached(func(c Case) { c.settleCorrection(p) })
}

// runDetached starts work on a lane of its own, which outlives the command and ends with the case.
func (c Case) runDetached(work func(Case)) {
	c.everOpened = true
	side := c.newDetachedLane()
	side.isAmendment = true
	c.markBusy(side)
	ctx, _ := workflow.NewDisconnectedContext(c.ctx)
	workflow.Go(ctx, func(ctx workflow.Context) {
		lane := Case{ctx: ctx, lane: side, caseState: c.caseState}
		work(lane)
		lane.Flush()
		lane.markIdle(side)
	})
}

// holdTasks stops answers to the case's other tasks, and their reminders, until the pending correction is settled.
func (c Case) holdTasks() {
	if p := c.correction.pending; !p.Holds {
		p.Holds, p.heldSince = true, new(c.now(c.ctx))
	}
}

// settleCorrection asks those who must confirm the pending correction p, and then makes it or drops it. Each
// confirmation brings a new assessment, which may name further posts.
func (c Case) settleCorrection(p *pendingCorrection) {
	var asked []procedure.Holder
	for !p.refused && !p.withdrawn && !c.IsOver() {
		var work []func(Case)
		for _, who := range p.last.Correction.Confirmers {
			if !slices.ContainsFunc(asked, who.Holder.IsSame) {
				asked = append(asked, who.Holder)
				work = append(work, func(c Case) { c.askToConfirm(p, who) })
			}
		}
		if len(work) == 0 {
			break
		}
		c.Together(work...)
	}

	if p.heldSince != nil && !c.IsOver() {
		c.postponeAlarmsOfOthers(p)
	}
	if c.IsOver() {
		return
	}

	c.correction.pending = nil
	switch {
	case p.withdrawn:
	case p.refused:
		c.emit(c.ctx, procedure.CorrectionDropped, procedure.SystemEngine, "", procedure.Abandoned{
			Proposal: p.Seq,
			Refused:  true,
			Task:     p.Task,
		})
	case p.answer != nil:
		c.applyConfirmedAnswer(p)
	default:
		c.makeCorrection(p.last, procedure.SystemEngine, p.Seq, withReviews(p.last.Correction.Rework, p.reviews))
	}
}

// postponeAlarmsOfOthers postpones the alarms by the time for which the correction p has held the case. The alarms of
// the proposer's own tasks are not postponed. Those that have passed and precede the deadline are dropped.
func (c Case) postponeAlarmsOfOthers(p *pendingCorrection) {
	var own []*Clock
	for _, t := range c.liveTasks() {
		if clock := t.round.clock; clock != nil && t.holder.IsHeldBy(p.By) && c.UsesNewPath(gate.ProposerGainsNoTime) {
			isMissed := func(a procedure.Alarm) bool {
				return a.At.Before(clock.deadline.Due) && a.At.Before(c.now(c.ctx))
			}
			clock.alarms = slices.DeleteFunc(slices.Clone(clock.alarms), isMissed)
			own = append(own, clock)
		}
	}

	restored := c.restoreHeldHearings(p, own)
	c.postponeAlarmsSince(*p.heldSince, append(own, restored...)...)
}

// withReviews returns rework, which may be nil, with further stages to ask again.
func withReviews(rework *procedure.Rework, reviews []string) *procedure.Rework {
	if len(reviews) == 0 {
		return rework
	}
	if rework == nil {
		return &procedure.Rework{Stages: reviews}
	}
	wider := *rework
	wider.Stages = slices.Concat(rework.Stages, reviews)
	return &wider
}

// askToConfirm asks one post to confirm the pending correction p, and notes its answer in p.
func (c Case) askToConfirm(p *pendingCorrection, who procedure.Confirmer) {
	stage, _ := c.def.Stage(procedure.ConfirmationStage)
	stage.Segment, stage.Seat.Role = c.segment, who.Holder.Role
	if who.Review == "" {
		stage.Options = slices.DeleteFunc(stage.Options, func(o procedure.Option) bool {
			return o.Answer == procedure.Reconsider
		})
	}
	if p.answer != nil {
		stage = stage.AsConfirmationOfDay()
	} else {
		stage = payments.WordConfirmation(stage, p.last.Correction.Transfer)
	}

	isMoot := func() bool { return p.refused || p.withdrawn || (p.answer != nil && !c.tasks[p.Task].isLive()) }
	how := []Option{
		exactly(stage),
		ToPeople([]procedure.Holder{who.Holder}),
		InSeries(""),
		About(who.Why),
		Until(isMoot),
		WithCloseReason(procedure.WhyNotConfirmed),
	}
	switch c.Decide(stage, append(how, c.dueOfConfirmation(p)...)...) {
	case procedure.Silent: // the held work has used up its time, so no alarm is postponed
		p.refused, p.heldSince = true, nil
	case procedure.Object:
		p.refused = true
	case procedure.Reconsider:
		p.reviews = append(p.reviews, who.Review)
		c.holdTasks()
	}
}

// withdrawCorrection applies ActDropCorrection.
func (c Case) withdrawCorrection(cmd procedure.Command) {
	p := c.correction.pending
	p.withdrawn = true
	c.emit(c.ctx, procedure.CorrectionDropped, cmd.Actor, cmd.ID, procedure.Abandoned{Proposal: p.Seq, Task: p.Task})
}

// makeCorrection records the correction that cmd brings, with its papers, and goes back if rework is not nil.
// proposal is the event that proposed it, or 0.
func (c Case) makeCorrection(cmd procedure.Command, by procedure.Actor, proposal int64, rework *procedure.Rework) {
	a := *cmd.Correction
	amended := *cmd.Amended
	amended.Facts = jsontree.NewPatch(a.FactsBefore, amended.Facts).Overwrite(c.encodeFacts())
	cmd.Amended = &amended
	amends := c.applyForm(cmd, procedure.Stage{})
	if amends == nil {
		return
	}

	c.emit(c.ctx, procedure.CaseCorrected, by, cmd.ID, procedure.Corrected{
		CorrectedFields: a.CorrectedFields,
		Amends:          *amends,
		Proposal:        proposal,
		GoesBack:        rework != nil,
		AffectsResult:   a.AffectsResult,
	})
	if a.Transfer != nil { // it changes no value, so nothing follows
		return
	}

	a.EmitPapers(c.filing.Case, c.now(c.ctx), c.nextSeq, func(kind procedure.EventType, payload any) {
		if sent, isCopy := payload.(procedure.Copied); isCopy {
			c.addCopy(sent.Copy, sent.To)
		}
		c.emit(c.ctx, kind, procedure.SystemEngine, cmd.ID, payload)
	})

	s := c.section
	a.Rework = rework
	if rework != nil && s != nil {
		s.leave(*rework)
	}

	c.runningConsequences++
	for _, opinion := range a.Opinions {
		if opinion.Day != nil {
			c.followCorrectedDay(*opinion.Day)
		}
	}

	for _, follow := range c.correction.followers {
		follow(c, a)
	}
	c.runningConsequences--
	if rework != nil && s != nil {
		c.stopUnreachedClocks(s)
	}
}
