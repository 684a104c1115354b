package admissions

import (
	"cmp"
	"maps"
	"reflect"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/sampleform"
	"gongzhi/test/sim"
)

// admissionModel drives 社区工作准入.
func admissionModel() sim.Model {
	return sim.Model{
		Name:    "admission",
		Kinds:   []procedure.Kind{"admission"},
		Weight:  2,
		File:    fileAdmission,
		Drive:   admissionPlan{}.drive,
		Precede: precedeAdmission,
	}
}

// precedeAdmission sometimes has an application completed or rejected, to which the next one can refer.
func precedeAdmission(w *sim.World) {
	if w.Chance(50) {
		return
	}

	plan := admissionPlan{
		detours: map[string][]procedure.Answer{
			"decision": {sim.Pick(w, []procedure.Answer{procedure.Agree, procedure.Object})},
		},
	}

	start := sim.AddWorkingDays(w.Today(), sim.AdmissionLeadDays+1)
	form := sampleform.Override(sim.AdmissionApplication(w, start), sim.Object{
		"end":         start.AddDays(1).String(),
		"communities": w.SomeOf(w.Communities, 1),
	})
	_, r := w.FileDriven(w.Actor(sim.DepartmentsWith(procedure.DepartmentClerk)[0], procedure.DepartmentClerk),
		"admission", form, plan.drive)
	r.Must()
	w.PlayOut()
}

// admissionDetours are the answers that leave the shortest path, each with the percentage of cases that give it once.
var admissionDetours = []struct {
	stage   string
	answer  procedure.Answer
	percent int
}{
	{stage: "formal-review", answer: procedure.Supplement, percent: 35},
	{stage: "formal-review", answer: procedure.Refuse, percent: 5},
	{stage: "correction", answer: procedure.Abandon, percent: 12},
	{stage: "street-hearing", answer: procedure.Object, percent: 25},
	{stage: "street-hearing", answer: procedure.AgreeIf, percent: 20},
	{stage: "community-hearing", answer: procedure.Object, percent: 30},
	{stage: "community-hearing", answer: procedure.AgreeIf, percent: 20},
	{stage: "joint-review", answer: procedure.Return, percent: 20},
	{stage: "joint-review", answer: procedure.AgreeIf, percent: 20},
	{stage: "joint-review", answer: procedure.Object, percent: 25},
	{stage: "decision", answer: procedure.Return, percent: 30},
	{stage: "decision", answer: procedure.Object, percent: 15},
	{stage: "decision", answer: procedure.AgreeIf, percent: 35},
	{stage: "handover", answer: procedure.Missing, percent: 45},
	{stage: "inquiry", answer: procedure.Revoke, percent: 30},
}

// admissionPlan holds the rare events of one case. They are drawn when it is filed, and happen in a calm world too. A
// case that a test has filed has none.
type admissionPlan struct {
	detours    map[string][]procedure.Answer // by stage
	delays     sim.DelayPlan
	lastDayAt  string // the stage that is answered on the last day of the matter, or on the day after
	mergeAt    string // the stage in which two of its communities merge
	silentAt   string // the stage that one holder never answers
	reports    string // that the joint meeting chooses; empty: it leaves that to the server
	complaints int
	// closesReview is set if the office closes the joint review once.
	closesReview bool
	deferrals    int  // how often the joint meeting puts the case off
	extendsLapse bool // the office extends the period of an emergency once
}

func drawAdmissionPlan(w *sim.World) admissionPlan {
	plan := admissionPlan{
		detours:    map[string][]procedure.Answer{},
		delays:     sim.DrawDelayPlan(w),
		complaints: sim.Pick(w, []int{0, 1, 2}),
	}

	for _, d := range admissionDetours {
		if w.Chance(d.percent) {
			plan.detours[d.stage] = append(plan.detours[d.stage], d.answer)
		}
	}

	if w.Chance(30) {
		plan.lastDayAt = sim.Pick(w, []string{"decision", "publication", "funding"})
	}
	if w.Chance(25) {
		plan.mergeAt = sim.Pick(w, []string{"formal-review", "community-hearing", "funding", "handover", "progress"})
	}
	if w.Chance(35) {
		plan.silentAt = sim.Pick(w, []string{
			"handover", "handover", "handover", "funding", "publication", "correction",
		})
	}

	plan.reports = sim.Pick(w, []string{"", "none", "final", "monthly", "monthly"})
	return plan
}

func fileAdmission(w *sim.World) {
	by, form := drawAdmission(w)
	drawTrueEntries(w, form)
	fileDrawnAdmission(by, form)
}

// drawAdmission returns a department's clerk, and an application that keeps the lead time unless it is urgent.
func drawAdmission(w *sim.World) (*sim.Actor, sim.Object) {
	if w.Now().Hour() == 23 { // the dates below are counted from today
		w.Advance(w.Now().Add(9 * time.Hour))
	}
	by := w.Actor(sim.Pick(w, sim.DepartmentsWith(procedure.DepartmentClerk)), procedure.DepartmentClerk)
	form := sim.AdmissionApplication(w,
		sim.AddWorkingDays(w.Today(), sim.AdmissionLeadDays).AddDays(sim.Pick(w, []int{0, w.Between(1, 30)})))
	if len(w.Cases) == 0 {
		probeAdmissionLimits(by, form)
	}

	probeAdmissionDates(by, form)
	if len(w.Cases) > 0 {
		by = referToEarlierAdmission(by, form)
	}

	switch {
	case w.Chance(20), w.Tape != nil && w.Chance(20):
		start := w.Today().AddDays(w.Between(0, 10))
		form["urgent"] = true
		form["declaration"] = "临政发〔2026〕7号"
		form["start"] = start.String()
		form["end"] = sim.DrawAdmissionEnd(w, start).String()
	case len(w.Cases) > 0 && w.Chance(25):
		form["term"] = "long_term"
		delete(form, "end")
	}

	if w.Tape != nil { // slips need the optional fields too
		form["not_negative"] = "由我局负责，社区只告知居民"
		form["demands"] = sim.Object{
			"plaque":    false,
			"body":      false,
			"ledger":    false,
			"appraisal": false,
			"system":    false,
		}
	}
	return by, form
}

// fileDrawnAdmission files an application with a plan of its own.
func fileDrawnAdmission(by *sim.Actor, form sim.Object) {
	w := by.W
	plan := drawAdmissionPlan(w)
	if w.Tape == nil {
		drawn := form["person_days"].(int) // a further draw would change every seed's course
		plan.closesReview = drawn%4 == 0
		plan.deferrals = max(drawn%5-2, 0)
		plan.extendsLapse = form["urgent"] != nil && drawn%2 == 0
	}
	_, r := w.FileDriven(by, "admission", form, plan.drive)
	r.Must()
	if form["reapplies"] != nil {
		probeWarning(by, form, "admission.reapplies_again", true, "a second application after one rejection", nil)
	}
}

// drawTrueEntries sometimes gives an application a start within the lead time, a single day, or no money.
func drawTrueEntries(w *sim.World, form sim.Object) {
	if w.Tape != nil || form["reapplies"] != nil {
		return
	}

	drawn := form["fen"].(int) / 10_000 // from 1 to 100; a further draw would change the course of every seed
	if drawn%5 == 0 {
		form["fen"] = 0
	}
	if form["urgent"] == nil && drawn%3 == 0 {
		form["start"] = w.Today().AddDays(1 + drawn/5).String()
	}
	if form["end"] != nil && drawn%7 == 0 {
		form["end"] = form["start"]
	}
}

// admissionRun drives one admission.
type admissionRun struct {
	*sim.Case
	admissionPlan
	delayer   *sim.Delayer
	abandon   bool   // its correction was refused
	wasProbed bool   // while it was carried out
	silent    string // the task that is never answered
}

func (plan admissionPlan) drive(c *sim.Case) sim.Driver {
	run := &admissionRun{Case: c, admissionPlan: plan, delayer: sim.NewDelayer(c, plan.delays)}
	audit := newAdmissionAudit(c)
	auditAddedCommunities(audit)
	return sim.Driver{
		Judges: func(stage string) bool {
			return slices.Contains([]string{"formal-review", "joint-review", "decision", "inquiry"}, stage)
		},
		Step:   run.step,
		Answer: run.answer,
		Check: func() {
			audit.check()
			run.delayer.Check()
		},
	}
}

func (r *admissionRun) step() {
	w, form := r.W, admissionFormOf(r.Case)
	switch {
	case r.At(r.mergeAt):
		r.mergeAt = ""
		r.mergeCommunities(w.InUse(form.Communities))
	case r.closesReview && r.At("joint-review"):
		r.closesReview = false
		r.closeReview()
	case r.extendsLapse && (r.At("joint-review") || r.At("decision")):
		r.extendsLapse = false
		r.extendEmergency()
	case r.deferrals > 0 && r.At("decision"):
		r.deferrals--
		r.putOff()
	case r.At(r.lastDayAt) && !form.End.IsZero():
		r.lastDayAt = ""
		w.Advance(sim.AtHour(form.End.AddDays(w.Between(0, 1)), 10))
	case r.Case.Case.State != procedure.Executing:
		r.delayer.Step()
	case !r.wasProbed:
		r.wasProbed = true
		probeReferences(r.Case, sim.AdmissionApplication(w, sim.AddWorkingDays(w.Today(), sim.AdmissionLeadDays+1)))
	case r.mustRevoke() && !r.At("inquiry"):
		r.complain(form)
	case r.complaints > 0 && w.Chance(30):
		r.complaints--
		r.complain(form)
	default:
		r.delayer.Step()
	}
}

// mustRevoke reports whether long-term work, which does not end by itself, has gone on long enough.
func (r *admissionRun) mustRevoke() bool {
	form := admissionFormOf(r.Case)
	return form.End.IsZero() && r.W.Today().After(sim.AddCivilMonths(form.Start, 1))
}

func (r *admissionRun) complain(form admissionForm) {
	by := r.W.Actor(sim.Pick(r.W, form.Communities), procedure.CommunityDirector)
	r.Act(by, sim.Object{"action": procedure.ActComplain, "opinion": "要求每天另报一张表。"})
}

// closeReview has the office close the joint review, if the page of the case lets it.
func (r *admissionRun) closeReview() {
	for _, office := range r.W.Holders("", procedure.AdmissionOffice) {
		var page cases.CaseDetail
		office.Get("/cases/" + r.Number).Must().Into(&page)

		isOffered := slices.ContainsFunc(page.Actions, func(o cases.ActionView) bool {
			return o.Action == procedure.ActCloseReview && o.Allowed
		})
		if isOffered {
			r.Act(office, sim.Object{"action": procedure.ActCloseReview}).Must()
			return
		}
	}
}

// mergeCommunities merges one community into another, unless it is the last of its street.
func (r *admissionRun) mergeCommunities(codes []string) {
	w := r.W
	codes = sim.Shuffled(w, codes)
	if len(codes) > 1 && len(w.CommunitiesOf(w.StreetOf(codes[0]))) > 1 {
		w.ApplyUnitChange(sim.UnitChange{Action: "merge", Unit: codes[0], To: codes[1]})
	}
}

func (r *admissionRun) answer(t *sim.Turn) {
	stage := t.Task.Stage
	if r.staysSilent(t) || r.delayer.Delay(t) {
		return
	}

	if planned := r.detours[stage]; len(planned) > 0 {
		t.Answer = planned[0]
		r.detours[stage] = planned[1:]
	}

	switch stage {
	case "correction":
		r.correct(t)
	case "decision":
		r.decide(t)
	case "funding", "handover":
		if t.Answer == procedure.Missing && admissionFormOf(r.Case).skipsPayment() {
			t.Answer = procedure.Received
		}
		isOffered := slices.ContainsFunc(t.Offers, func(o cases.ActionView) bool {
			return o.Answer == admission.NotBegun
		})
		if isOffered && r.W.Chance(20) {
			t.Answer = admission.NotBegun
		}
	case "inquiry":
		if r.mustRevoke() {
			t.Answer = procedure.Revoke
		} else if t.Answer == procedure.Keep && r.W.Chance(50) {
			t.Answer = admission.Rectified
		}
	}

	if t.Answer == procedure.Return && r.detours != nil && r.W.Chance(50) { // a correction comes between two hearings
		t.Body["return_to"] = "formal-review"
		t.Body["mode"] = procedure.Straight // which the correction must override
		r.detours["formal-review"] = []procedure.Answer{procedure.Supplement}
	}
}

// staysSilent skips a task that is never answered, and reports whether it did. Long-term work that has not begun would
// wait for good, and so would the payment of an emergency.
func (r *admissionRun) staysSilent(t *sim.Turn) bool {
	ends := !admissionFormOf(r.Case).End.IsZero() || (r.Case.Case.State == procedure.Executing && r.mergeAt == "")
	if r.silent == "" && t.Task.Stage == r.silentAt && ends && !admissionFormOf(r.Case).Urgent {
		r.silent = t.Task.ID
	}
	t.Skip = t.Skip || t.Task.ID == r.silent
	return t.Skip
}

// decide checks that the joint meeting can admit work as it was applied for until its last day. Afterwards it rejects
// it, or sets new days.
func (r *admissionRun) decide(t *sim.Turn) {
	offer := func(answer procedure.Answer) cases.ActionView {
		if i := slices.IndexFunc(t.Offers, func(o cases.ActionView) bool { return o.Answer == answer }); i >= 0 {
			return t.Offers[i]
		}
		return cases.ActionView{}
	}

	plain, conditional := offer(procedure.Agree), offer(procedure.AgreeIf)
	expired := admissionFormOf(r.Case).expiredOn(r.W.Today()) && !admissionFormOf(r.Case).Urgent
	if offer(procedure.Object).Allowed && (plain.Allowed == expired || !conditional.Allowed) {
		r.Failf("admission.expired", "the work has ended: %t; it can be admitted: %t, on conditions: %t",
			expired, plain.Allowed, conditional.Allowed)
	}
	if expired && t.Answer == procedure.Agree {
		t.Answer = sim.Pick(r.W, []procedure.Answer{procedure.Object, procedure.AgreeIf})
	}

	isEndless := admissionFormOf(r.Case).End.IsZero()
	if t.Form != nil && r.reports != "" && (r.reports != "final" || !isEndless) {
		t.Form["reports"] = r.reports
	}
	if t.Answer == procedure.AgreeIf && (expired || r.W.Chance(75)) {
		r.setScope(t)
	}
}

// setScope has the joint meeting set communities, days, workload and money. The lead time of a filing does not bind it.
func (r *admissionRun) setScope(t *sim.Turn) {
	w, form := r.W, admissionFormOf(r.Case)
	probeUnheardCommunity(r.Case, t)
	start := w.Today().AddDays(w.Between(-3, 40))
	want := form
	want.Communities = sim.Shuffled(w, form.Communities)[:w.Between(1, len(form.Communities))]
	want.Start = start
	want.End = sim.LaterDay(sim.DrawAdmissionEnd(w, start), w.Today().AddDays(1))
	want.Fen = int64(w.Between(0, 100)) * 10_000
	want.PersonDays = w.Between(1, form.PersonDays)
	if unheard := w.InUse(admissionUnheard(r.Case)); len(unheard) > 0 && w.Tape == nil && want.Fen%30_000 == 0 {
		want.Communities = append(want.Communities, unheard[0])
		want.PersonDays++
		r.planHearingOfAdded()
	}
	chosen, _ := t.Form["reports"].(string)
	want.Reports = cmp.Or(chosen, "final") // the work that it admits is temporary, and has not ended
	t.Form["person_days"] = want.PersonDays

	maps.Copy(t.Form, sim.Object{
		"communities": want.Communities,
		"term":        "temporary",
		"start":       want.Start.String(),
		"end":         want.End.String(),
		"fen":         want.Fen,
	})
	t.Done = func(answered *sim.Response) {
		w.Observe()
		if answered.OK() && !reflect.DeepEqual(admissionFormOf(r.Case), want) {
			r.Failf("admission.decided", "the meeting has decided %+v, and the case has %+v",
				want, admissionFormOf(r.Case))
		}
	}
}

// planHearingOfAdded often has a community that the meeting has added object.
func (r *admissionRun) planHearingOfAdded() {
	if r.detours != nil && r.W.Chance(50) {
		r.detours["community-hearing"] = []procedure.Answer{procedure.Object}
	}
}

// correct changes the communities and the days of the application. Its lead time still counts from the filing.
func (r *admissionRun) correct(t *sim.Turn) {
	w, form := r.W, admissionFormOf(r.Case)
	if r.abandon {
		t.Answer = procedure.Abandon
	}
	start := w.Today().AddDays(1)
	if !form.Urgent {
		start = sim.LaterDay(start, sim.AddWorkingDays(calendar.DateOf(r.Events[0].At), sim.AdmissionLeadDays))
	}

	t.Form["start"] = start.String()
	t.Form["communities"] = w.SomeOf(w.Communities, 4)
	if !form.End.IsZero() {
		t.Form["end"] = sim.DrawAdmissionEnd(w, start).String()
	}
	if form.hasStrictDates() && !form.Urgent && start.After(w.Today().AddDays(1)) {
		probeCorrectedStart(r.Case, t, start)
	}

	// a merged department may no longer refer to its earlier cases
	if w.Successor(r.Case.Case.Unit) != r.Case.Case.Unit {
		t.Doubtful = true
		t.Done = func(answered *sim.Response) { r.abandon = !answered.OK() }
	}
	if w.Upset(15) {
		t.Form["end"] = sim.Pick(w, []string{"9999-12-31", "0001-01-01", "2926-01-01"})
		t.Doubtful = true
	}
}
