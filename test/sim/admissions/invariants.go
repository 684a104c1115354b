package admissions

import (
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// The periods of an admission in working days, as the product is shipped (社区工作准入怎么走 in
// docs/handbook/lists.md).
const (
	admissionReviewDays     = 3
	admissionHearingDays    = 5
	admissionDecisionDays   = 15
	admissionMeetingDays    = 3
	admissionPublishDays    = 5
	admissionRegulariseDays = 10
)

// In calendar days: how long an applicant has after the warning that a supplement lapses, and the longest remainder
// that joins the reporting period before it.
const (
	admissionWarningDays   = 7
	admissionRemainderDays = 14
)

// admissionFinalReportDays is how many days before its due day the final report is asked for.
const admissionFinalReportDays = 7

// admissionRules say who acts in each stage, and who hears of his delay (docs/handbook/accounts.md).
func admissionRules() map[string]sim.StageRule {
	applicant := func(c *sim.Case) []string { return []string{c.Case.Unit} }
	communities := func(c *sim.Case) []string { return admissionFormOf(c).Communities }
	streets := func(c *sim.Case) (units []string) {
		for _, community := range communities(c) {
			units = append(units, c.W.StreetOf(community))
		}
		return units
	}

	office, government := sim.UnitsHolding(procedure.AdmissionOffice), procedure.GovernmentOffice
	return map[string]sim.StageRule{
		"formal-review": {
			Role:     procedure.AdmissionOffice,
			Units:    office,
			Workdays: admissionReviewDays,
			Superior: government,
		},
		"correction": {Role: procedure.DepartmentClerk, Units: applicant, Superior: procedure.DepartmentHead},
		"street-hearing": {
			Role:     procedure.StreetOffice,
			Units:    streets,
			Workdays: admissionHearingDays,
			Superior: government,
			Hearing:  true,
		},
		"community-hearing": {
			Role:     procedure.CommunityDirector,
			Units:    communities,
			Workdays: admissionHearingDays,
			Superior: procedure.StreetOffice,
			Hearing:  true,
		},
		"joint-review": {
			Role:     procedure.AdmissionMember,
			Units:    sim.UnitsHolding(procedure.AdmissionMember),
			Workdays: admissionDecisionDays,
			Superior: government,
			Vetoes:   true,
		},
		"decision": {
			Role:     procedure.JointMeeting,
			Units:    sim.UnitsHolding(procedure.JointMeeting),
			Workdays: admissionDecisionDays,
			Superior: government,
			Vetoes:   true,
		},
		"publication": {
			Role:     procedure.AdmissionOffice,
			Units:    office,
			Workdays: admissionPublishDays,
			Superior: government,
		},
		"funding":  {Role: procedure.DepartmentClerk, Units: applicant, Superior: procedure.DepartmentHead},
		"handover": {Role: procedure.CommunityDirector},
		"progress": {Role: procedure.CommunityDirector, Superior: procedure.StreetOffice, Hearing: true},
		"inquiry":  {Role: procedure.AdmissionOffice, Units: office, Superior: procedure.Supervision},
	}
}

// approvalSteps are the stages of the approval, step by step.
var approvalSteps = [][]string{
	{"formal-review"},
	{"street-hearing", "community-hearing"},
	{"joint-review"},
	{"decision"},
	{"publication"},
}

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
	Version     procedure.StepsVersion
}

func admissionFormOf(c *sim.Case) (form admissionForm) {
	c.Decode(c.Filing.Form, &form)
	return form
}

// notesSilence reports whether the joint review ends when its time is up.
func (f admissionForm) notesSilence() bool {
	return !admission.Form{Version: f.Version}.Has(admission.ReviewAwaitsEverybody)
}

// hasStrictDates reports whether the application had to keep the lead time.
func (f admissionForm) hasStrictDates() bool {
	return admission.Form{Version: f.Version}.Has(admission.StrictDates)
}

// skipsPayment reports whether the communities get the work without a payment.
func (f admissionForm) skipsPayment() bool {
	return f.Fen == 0 && !admission.Form{Version: f.Version}.Has(admission.AsksToPayNothing)
}

// expiredOn reports whether a day lies after the last day of a temporary matter.
func (f admissionForm) expiredOn(day calendar.Date) bool { return !f.End.IsZero() && day.After(f.End) }

// admissionAudit holds the invariants of one admission.
type admissionAudit struct {
	*sim.RoundAudit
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

	lapseClock string    // the clock of an emergency that is not regularised yet
	lapsesAt   time.Time // zero: no such period runs
	copies     []procedure.Holder

	supplementLapsesAt time.Time // the lapse of the last supplement that was requested; zero: never
	isWarned           bool      // whether a warning of that lapse was given

	rules       map[string]sim.StageRule
	decisionDay calendar.Date

	admissionExecution
	admissionArrears
}

func newAdmissionAudit(c *sim.Case) *admissionAudit {
	rules := admissionRules()
	a := &admissionAudit{
		RoundAudit: sim.NewRoundAudit(c, rules, "formal-review"),
		rules:      rules,
		pausedBy:   map[string]procedure.Actor{},
	}
	a.OnEvent = a.followEvent
	a.OnOpen = a.checkOpening
	a.OnLeave = a.followResult
	a.received = map[string]bool{}
	a.askedIn = map[string]int{}
	return a
}

// check follows the events that are new.
func (a *admissionAudit) check() {
	a.form = admissionFormOf(a.C)
	review := a.rules["joint-review"]
	review.Hearing = a.form.notesSilence()
	a.rules["joint-review"] = review
	a.RoundAudit.Check()
}

func (a *admissionAudit) followEvent(e cases.EventView) {
	a.followEmergency(e)
	a.followSupplement(e)
	a.followExecution(e)
	a.followArrears(e)

	var p struct {
		Task, Clock string
		Cause       procedure.DropCause
		Amends      *procedure.Amends
		Deadline    struct{ Day string }
	}

	a.C.Decode(e.Data, &p)
	if p.Clock == "decision" && p.Deadline.Day != "" {
		a.decisionDay, _ = calendar.ParseDate(p.Deadline.Day)
	}

	switch e.Type {
	case procedure.CaseWithdrawn:
		a.followWithdrawal()
	case procedure.ClockPaused:
		a.pausedBy[p.Clock] = e.Actor
	case procedure.ClockStarted, procedure.ClockResumed:
		delete(a.pausedBy, p.Clock)
	case procedure.TaskAnswered:
		a.corrected = a.corrected || (p.Amends != nil && !p.Amends.Clerical)
		if s := a.Seats[p.Task]; s.Round.Stage == "decision" && s.Added == "" {
			a.decidedAt = e.At
		}
	case procedure.TaskClosed:
		if p.Cause == procedure.DropTakenBack {
			a.takeBack(approvalStep(a.Seats[p.Task].Round.Stage))
		}
	}
}

// takeBack follows an answer that is taken back after its stage has ended. The period of the decision has not begun
// without an acceptance.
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

// followEmergency checks the urgent path: the communities are told at once, and the matter lapses unless it is
// published in time.
func (a *admissionAudit) followEmergency(e cases.EventView) {
	if !a.lapsesAt.IsZero() && e.At.After(a.lapsesAt.Add(-sim.SameMoment)) {
		if !sim.Simultaneous(e.At, a.lapsesAt) {
			a.Failf("emergency", "the emergency goes on after %s without being regularised",
				sim.FormatMoment(a.lapsesAt))
		}
		a.expectEmergencyLapse()
	}
	switch e.Type {
	case procedure.CaseCopied:
		var copied procedure.Copied
		a.C.Decode(e.Data, &copied)
		a.copies = append(a.copies, copied.To)
	case procedure.StageEntered:
		if len(a.Rounds) == 0 {
			a.checkEmergencyEntry()
		}
	case procedure.ClockStarted, procedure.ClockResumed, procedure.ClockPaused, procedure.ClockRedated:
		var p procedure.Clocked
		a.C.Decode(e.Data, &p)
		if len(a.Rounds) == 0 {
			a.lapseClock = p.Clock
		}
		if p.Clock == a.lapseClock {
			a.lapsesAt = sim.LaterTime(p.Deadline.Due, e.At) // a pause on the last day leaves no day
		}
		if p.Clock == a.lapseClock && e.Type == procedure.ClockPaused {
			a.lapsesAt = time.Time{}
		}
	}
}

// followSupplement checks that an application which waits for a supplement lapses on its day, and after a warning.
func (a *admissionAudit) followSupplement(e cases.EventView) {
	due := a.supplementLapsesAt
	if due.IsZero() || a.End != "" || a.OpenRound("correction") == nil {
		return
	}
	a.isWarned = a.isWarned || e.Type == procedure.CaseCopied
	if e.At.Before(due.Add(-sim.SameMoment)) {
		return
	}
	a.End = procedure.Lapsed
	if !sim.Simultaneous(e.At, due) || !a.isWarned {
		a.Failf("abandoned", "it must lapse at %s, and goes on until %s; warned: %t",
			sim.FormatMoment(due), sim.FormatMoment(e.At), a.isWarned)
	}
}

func (a *admissionAudit) checkEmergencyEntry() {
	a.ordered = a.form
	for _, community := range a.form.Communities {
		isTold := func(role procedure.Role) bool {
			return slices.ContainsFunc(a.copies, procedure.Holder{Unit: community, Role: role}.IsSame)
		}

		// The secretary gets the copy for a vacant post.
		told := isTold(procedure.CommunityDirector) || (a.form.Urgent && isTold(procedure.PartySecretary))
		if told != a.form.Urgent {
			a.Failf("emergency", "urgent: %t; %s is told before the review: %t", a.form.Urgent, community, told)
		}
	}

	var want time.Time
	if a.form.Urgent {
		want = sim.AtHour(sim.AddWorkingDays(calendar.DateOf(a.Now), admissionRegulariseDays), 24)
	}
	if !a.lapsesAt.Equal(want) {
		a.Failf("emergency", "the matter lapses at %s, not at %s", sim.FormatMoment(a.lapsesAt), sim.FormatMoment(want))
	}
}

// checkOpening checks the deadline of a round. The formal review has one period over all corrections, which do not
// count, and the joint review and the decision share one from the acceptance.
func (a *admissionAudit) checkOpening(r *sim.AuditedRound, p procedure.Opened) {
	switch r.Stage {
	case "formal-review":
		if a.reviewFrom.IsZero() {
			a.reviewFrom = r.Entered
		}
		a.reviewClock = p.Clock
		a.checkPeriod(p, a.reviewFrom)
		if by, paused := a.pausedBy[p.Clock]; paused && by.User == "" {
			a.Failf("period", "the period of the formal review stays paused after the correction")
		}
	case "correction":
		a.checkPeriod(p, r.Entered)
		a.supplementLapsesAt, a.isWarned = time.Time{}, false
		if !a.form.End.IsZero() && !a.form.Urgent {
			a.supplementLapsesAt = sim.AtHour(
				sim.LaterDay(a.form.End, calendar.DateOf(r.Entered).AddDays(1+admissionWarningDays)), 24,
			)
		}
		if _, paused := a.pausedBy[a.reviewClock]; !paused {
			a.Failf("period", "the period of the formal review runs during the correction")
		}
	case "joint-review":
		a.checkReviewDay(r, p)
	case "decision":
		a.checkPeriod(p, a.acceptedAt)
	case "funding":
		a.checkDueDay(p, a.fundingDay(r.Entered))
	case "handover":
		a.checkPeriod(p, r.Entered)
		a.checkHandover(r)
	case "progress":
		a.checkProgress(r, p)
	default:
		a.checkPeriod(p, r.Entered)
	}
}

// checkReviewDay checks that the joint review leaves the meeting its days, unless the members would
// have no time themselves.
func (a *admissionAudit) checkReviewDay(r *sim.AuditedRound, p procedure.Opened) {
	if !a.form.notesSilence() {
		a.checkPeriod(p, a.acceptedAt)
		return
	}
	after := calendar.DateOf(r.Entered)
	if a.form.Urgent {
		after = after.AddDays(-1)
	}
	if _, isPaused := a.pausedBy["decision"]; !isPaused {
		a.checkDueDay(p,
			sim.LaterDay(sim.AddWorkingDays(a.decisionDay, -admissionMeetingDays), sim.AddWorkingDays(after, 1)))
	}
}

// followResult says what must follow a round. Opinions, silence and the objection of a department lead on: only the
// office and the joint meeting end an application.
func (a *admissionAudit) followResult(r *sim.AuditedRound, result procedure.Answered) {
	answer := result.Answer
	switch {
	case a.Approved || a.endsAs != "":
		a.followExecutionResult(r, answer)
	case answer == procedure.Return && r.Stage == "correction", answer == procedure.Submit:
		a.noteScope()
		a.Next = []string{"formal-review"}
	case answer == procedure.Return:
		a.straightTo = 0
		if result.Mode == procedure.Straight {
			a.straightTo = a.step
		}
		a.corrected = false
		a.goTo(approvalStep(result.ReturnTo))
	case answer == procedure.Supplement:
		a.Next = []string{"correction"}
	case answer == procedure.Refuse:
		a.expectUnadmitted(procedure.Refused)
	case answer == procedure.Abandon:
		a.expectUnadmitted(procedure.Withdrawn)
	case r.Stage == "decision" && answer == procedure.Object:
		a.expectUnadmitted(procedure.Rejected)
	case a.OpenRound("street-hearing") == nil && a.OpenRound("community-hearing") == nil:
		a.completeStep(r.Stage, answer)
	}
}

// completeStep goes on to the next step, or straight to the one that has returned the case. A corrected application
// passes every step again.
func (a *admissionAudit) completeStep(stage string, answer procedure.Answer) {
	switch stage {
	case "formal-review":
		a.reviewFrom = time.Time{}
		if a.acceptedAt.IsZero() {
			a.acceptedAt = a.Now
		}
	case "decision":
		a.noteScope()
		a.Approved = true
		a.decision = answer
		a.approvedAt = a.Now
		if !a.form.Urgent && a.form.expiredOn(calendar.DateOf(a.decidedAt)) {
			a.Failf("expired", "work that has ended on %s is admitted at %s", a.form.End, sim.FormatMoment(a.decidedAt))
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
	a.Next = slices.Clone(approvalSteps[step])
}
