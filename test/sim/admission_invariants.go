package sim

import (
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/procedure"
)

// The periods of an admission in working days, as the product is shipped (社区工作准入怎么走 in docs/handbook/lists.md).
const (
	admissionLeadDays       = 30
	admissionReviewDays     = 3
	admissionHearingDays    = 5
	admissionDecisionDays   = 15
	admissionPublishDays    = 5
	admissionRegulariseDays = 10
)

// In calendar days: how long an applicant has after the warning that a supplement lapses, and the longest remainder that joins
// the reporting period before it.
const (
	admissionWarningDays   = 7
	admissionRemainderDays = 14
)

// admissionRules say who acts in each stage, and who hears of his delay (docs/handbook/posts.md).
func admissionRules() map[string]stageRule {
	applicant := func(c *Case) []string { return []string{c.Case.Unit} }
	communities := func(c *Case) []string { return admissionFormOf(c).Communities }
	streets := func(c *Case) (units []string) {
		for _, community := range communities(c) {
			units = append(units, c.W.StreetOf(community))
		}
		return units
	}
	office, government := unitsHolding(procedure.AdmissionOffice), procedure.GovernmentOffice
	return map[string]stageRule{
		"formal-review":  {role: procedure.AdmissionOffice, units: office, workdays: admissionReviewDays, superior: government},
		"correction":     {role: procedure.DepartmentClerk, units: applicant, superior: procedure.DepartmentHead},
		"street-hearing": {role: procedure.StreetOffice, units: streets, workdays: admissionHearingDays, superior: government, hearing: true},
		"community-hearing": {role: procedure.CommunityDirector, units: communities, workdays: admissionHearingDays,
			superior: procedure.StreetOffice, hearing: true},
		"joint-review": {role: procedure.AdmissionMember, units: unitsHolding(procedure.AdmissionMember), workdays: admissionDecisionDays,
			superior: government, vetoes: true},
		"decision": {role: procedure.JointMeeting, units: unitsHolding(procedure.JointMeeting), workdays: admissionDecisionDays,
			superior: government, vetoes: true},
		"publication": {role: procedure.AdmissionOffice, units: office, workdays: admissionPublishDays, superior: government},
		"funding":     {role: procedure.DepartmentClerk, units: applicant, superior: procedure.DepartmentHead},
		"handover":    {role: procedure.CommunityDirector},
		"progress":    {role: procedure.CommunityDirector, superior: procedure.StreetOffice, hearing: true},
		"inquiry":     {role: procedure.AdmissionOffice, units: office, superior: procedure.Supervision},
	}
}

// approvalSteps are the stages of the approval, step by step.
var approvalSteps = [][]string{{"formal-review"}, {"street-hearing", "community-hearing"}, {"joint-review"}, {"decision"}, {"publication"}}

// approvalStep returns the step of a stage. A correction belongs to the formal review.
func approvalStep(stage string) int {
	return max(0, slices.IndexFunc(approvalSteps, func(step []string) bool { return slices.Contains(step, stage) }))
}

// admissionForm is what the invariants read of an application.
type admissionForm struct {
	Title       string
	Start, End  calendar.Date
	Communities []string
	Fen         int64
	Urgent      bool
	PersonDays  int `json:"person_days"`
	Reports     string
}

func admissionFormOf(c *Case) (form admissionForm) {
	c.Decode(c.Filing.Form, &form)
	return form
}

// expiredOn reports whether a day lies after the last day of a temporary matter.
func (f admissionForm) expiredOn(day calendar.Date) bool { return !f.End.IsZero() && day.After(f.End) }

// admissionAudit holds the invariants of one admission.
type admissionAudit struct {
	*roundAudit
	form admissionForm

	step        int
	straightTo  int       // the step that has returned the case and asked to get it straight back; 0: none
	corrected   bool      // since that return
	reviewFrom  time.Time // the start of the period of the formal review; zero: it does not run
	reviewClock string
	acceptedAt  time.Time
	decidedAt   time.Time                  // when the joint meeting last answered
	pausedBy    map[string]procedure.Actor // by clock
	decision    procedure.Answer
	approvedAt  time.Time

	lapseClock string    // of an emergency that is not regularised yet
	lapsesAt   time.Time // zero: no such period runs
	copies     []procedure.Holder

	supplementLapsesAt time.Time // of the last supplement that was requested; zero: never
	isWarned           bool      // of that

	admissionExecution
}

func newAdmissionAudit(c *Case) *admissionAudit {
	a := &admissionAudit{roundAudit: newRoundAudit(c, admissionRules(), "formal-review"), pausedBy: map[string]procedure.Actor{}}
	a.onEvent = a.followEvent
	a.onOpen = a.checkOpening
	a.onLeave = a.followResult
	a.received = map[string]bool{}
	return a
}

// check follows the events that are new.
func (a *admissionAudit) check() {
	a.form = admissionFormOf(a.c)
	a.roundAudit.check()
}

func (a *admissionAudit) followEvent(e cases.EventView) {
	a.followEmergency(e)
	a.followSupplement(e)
	a.followExecution(e)
	var p struct {
		Task, Clock string
		Cause       procedure.DropCause
		Amends      *procedure.Amends
	}
	a.c.Decode(e.Data, &p)
	switch e.Type {
	case procedure.ClockPaused:
		a.pausedBy[p.Clock] = e.Actor
	case procedure.ClockStarted, procedure.ClockResumed:
		delete(a.pausedBy, p.Clock)
	case procedure.TaskAnswered:
		a.corrected = a.corrected || p.Amends != nil && !p.Amends.Clerical
		if s := a.seats[p.Task]; s.round.stage == "decision" && s.added == "" {
			a.decidedAt = e.At
		}
	case procedure.TaskClosed:
		if p.Cause == procedure.DropTakenBack {
			a.takeBack(approvalStep(a.seats[p.Task].round.stage))
		}
	}
}

// takeBack follows an answer that is taken back after its stage has ended. The period of the decision has not begun without an acceptance.
func (a *admissionAudit) takeBack(step int) {
	if step == a.step {
		return
	}
	a.straightTo = 0
	if step < a.step-1 {
		a.straightTo = a.step
	}
	a.step = step
	if step == 0 {
		a.acceptedAt = time.Time{}
	}
}

// followEmergency checks the urgent path: the communities are told at once, and the matter lapses unless it is published in time.
func (a *admissionAudit) followEmergency(e cases.EventView) {
	if !a.lapsesAt.IsZero() && e.At.After(a.lapsesAt.Add(-sameMoment)) {
		a.end = procedure.Lapsed
		if !simultaneous(e.At, a.lapsesAt) {
			a.failf("emergency", "the emergency goes on after %s without being regularised", formatMoment(a.lapsesAt))
		}
	}
	switch e.Type {
	case procedure.CaseCopied:
		var copied procedure.Copied
		a.c.Decode(e.Data, &copied)
		a.copies = append(a.copies, copied.To)
	case procedure.StageEntered:
		if len(a.rounds) == 0 {
			a.checkEmergencyEntry()
		}
	case procedure.ClockStarted, procedure.ClockResumed, procedure.ClockPaused:
		var p procedure.Clocked
		a.c.Decode(e.Data, &p)
		if len(a.rounds) == 0 {
			a.lapseClock = p.Clock
		}
		if p.Clock == a.lapseClock {
			a.lapsesAt = p.Deadline.Due
		}
		if p.Clock == a.lapseClock && e.Type == procedure.ClockPaused {
			a.lapsesAt = time.Time{}
		}
	}
}

// followSupplement checks that an application which waits for a supplement lapses on its day, and after a warning.
func (a *admissionAudit) followSupplement(e cases.EventView) {
	due := a.supplementLapsesAt
	if due.IsZero() || a.end != "" || a.openRound("correction") == nil {
		return
	}
	a.isWarned = a.isWarned || e.Type == procedure.CaseCopied
	if e.At.Before(due.Add(-sameMoment)) {
		return
	}
	a.end = procedure.Lapsed
	if !simultaneous(e.At, due) || !a.isWarned {
		a.failf("abandoned", "it must lapse at %s, and goes on until %s; warned: %t", formatMoment(due), formatMoment(e.At), a.isWarned)
	}
}

func (a *admissionAudit) checkEmergencyEntry() {
	for _, community := range a.form.Communities {
		told := slices.ContainsFunc(a.copies, procedure.Holder{Unit: community, Role: procedure.CommunityDirector}.IsSame)
		if told != a.form.Urgent {
			a.failf("emergency", "urgent: %t; %s is told before the review: %t", a.form.Urgent, community, told)
		}
	}
	var want time.Time
	if a.form.Urgent {
		want = atHour(addWorkingDays(calendar.DateOf(a.now), admissionRegulariseDays), 24)
	}
	if !a.lapsesAt.Equal(want) {
		a.failf("emergency", "the matter lapses at %s, not at %s", formatMoment(a.lapsesAt), formatMoment(want))
	}
}

// checkOpening checks the deadline of a round. The formal review has one period over all corrections, which do not count, and the joint
// review and the decision share one from the acceptance.
func (a *admissionAudit) checkOpening(r *auditedRound, p procedure.Opened) {
	switch r.stage {
	case "formal-review":
		if a.reviewFrom.IsZero() {
			a.reviewFrom = r.entered
		}
		a.reviewClock = p.Clock
		a.checkPeriod(p, a.reviewFrom)
		if by, paused := a.pausedBy[p.Clock]; paused && by.User == "" {
			a.failf("period", "the period of the formal review stays paused after the correction")
		}
	case "correction":
		a.checkPeriod(p, r.entered)
		a.supplementLapsesAt, a.isWarned = time.Time{}, false
		if !a.form.End.IsZero() {
			a.supplementLapsesAt = atHour(laterDay(a.form.End, calendar.DateOf(r.entered).AddDays(1+admissionWarningDays)), 24)
		}
		if _, paused := a.pausedBy[a.reviewClock]; !paused {
			a.failf("period", "the period of the formal review runs during the correction")
		}
	case "joint-review", "decision":
		a.checkPeriod(p, a.acceptedAt)
	case "funding":
		a.checkDueDay(p, a.form.Start)
	case "handover":
		a.checkPeriod(p, r.entered)
		a.checkHandover(r)
	case "progress":
		a.checkProgress(r, p)
	default:
		a.checkPeriod(p, r.entered)
	}
}

// followResult says what must follow a round. Opinions, silence and the objection of a department lead on: only the office and the joint
// meeting end an application.
func (a *admissionAudit) followResult(r *auditedRound, result procedure.Answered) {
	answer := result.Answer
	switch {
	case a.approved:
		a.followExecutionResult(r, answer)
	case answer == procedure.Return && r.stage == "correction", answer == procedure.Submit:
		a.next = []string{"formal-review"}
	case answer == procedure.Return:
		a.straightTo = 0
		if result.Mode == procedure.Straight {
			a.straightTo = a.step
		}
		a.corrected = false
		a.goTo(approvalStep(result.ReturnTo))
	case answer == procedure.Supplement:
		a.next = []string{"correction"}
	case answer == procedure.Refuse:
		a.end = procedure.Refused
	case answer == procedure.Abandon:
		a.end = procedure.Withdrawn
	case r.stage == "decision" && answer == procedure.Object:
		a.end = procedure.Rejected
	case a.openRound("street-hearing") == nil && a.openRound("community-hearing") == nil:
		a.completeStep(r.stage, answer)
	}
}

// completeStep goes on to the next step, or straight to the one that has returned the case. A corrected application passes every step again.
func (a *admissionAudit) completeStep(stage string, answer procedure.Answer) {
	switch stage {
	case "formal-review":
		a.reviewFrom = time.Time{}
		if a.acceptedAt.IsZero() {
			a.acceptedAt = a.now
		}
	case "decision":
		a.approved = true
		a.decision = answer
		a.approvedAt = a.now
		if a.form.expiredOn(calendar.DateOf(a.decidedAt)) {
			a.failf("expired", "work that has ended on %s is admitted at %s", a.form.End, formatMoment(a.decidedAt))
		}
	}
	next := a.step + 1
	if !a.corrected {
		next = max(next, a.straightTo)
	}
	a.straightTo = 0
	a.goTo(min(next, len(approvalSteps)-1))
}

func (a *admissionAudit) goTo(step int) {
	a.step = step
	a.next = slices.Clone(approvalSteps[step])
}
