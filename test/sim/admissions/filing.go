package admissions

import (
	"maps"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/sampleform"
	"gongzhi/test/sim"
)

// probeFiling has a changed copy of a valid form checked, and reports if the result is not what the rules say. A nil
// value removes a field. Some invalid forms are filed too: that must be refused as well.
func probeFiling(
	by *sim.Actor, kind procedure.Kind, form sim.Object, valid bool, what string, change sim.Object,
) (check hook.Check) {
	w := by.W
	form = maps.Clone(form)
	maps.Copy(form, change)
	maps.DeleteFunc(form, func(_ string, value any) bool { return value == nil })
	r := by.Post("/procedures/"+string(kind)+"/check", sim.Object{"form": form})
	if r.OK() {
		r.Into(&check)
	}
	if check.OK != valid {
		w.Failf(string(kind)+".filing", "", "%s is valid: %t, and the check says %t: %s %+v",
			what, valid, check.OK, r, check.Findings)
	}
	if !valid && w.Chance(15) && by.Post("/cases", sim.Object{"kind": kind, "form": form, "files": []string{}}).OK() {
		w.Fatalf(string(kind)+".filing", "", "%s is filed", what)
	}

	return check
}

// The items of the sample list.
const (
	listedWork    = "调解民间纠纷"
	forbiddenWork = "拆除违法建筑"
)

// publishSampleList gives a district without a list one duty and one item that no community may be asked to do.
func publishSampleList(w *sim.World) {
	office := w.Actor(sim.DepartmentsWith(procedure.AdmissionOffice)[0], procedure.AdmissionOffice)
	items := []sim.Object{
		{"title": listedWork, "kind": "duty"},
		{"title": forbiddenWork, "kind": "negative", "keywords": []string{forbiddenWork}},
	}
	office.Post("/lists/"+sim.DistrictCode+"/edits", sim.Object{"base": "", "why": "首次公布", "items": items}).Must()
}

// probeAdmissionLimits tries an application on each side of the limits that do not depend on the day. The lengths and
// amounts are those that the form states.
func probeAdmissionLimits(by *sim.Actor, form sim.Object) {
	w := by.W
	probe := func(valid bool, what string, change sim.Object) {
		probeFiling(by, "admission", form, valid, what, change)
	}
	for _, field := range []string{"title", "legal", "need", "content", "payer", "exit", "contact"} {
		probe(false, "a blank "+field, sim.Object{field: " "})
	}

	probe(true, "the lowest values", sim.Object{
		"fen":         0,
		"person_days": 1,
		"training":    nil,
		"systems":     nil,
		"impact":      nil,
	})

	probe(true, "the highest values", sim.Object{
		"fen":         10_000_000_000,
		"person_days": 100_000,
		"title":       strings.Repeat("事", 80),
		"need":        strings.Repeat("需", 4000),
	})

	probe(false, "a title of 81 characters", sim.Object{"title": strings.Repeat("事", 81)})
	probe(false, "a text of 4001 characters", sim.Object{"need": strings.Repeat("需", 4001)})
	probe(false, "no word on money", sim.Object{"fen": nil})
	probe(false, "negative money", sim.Object{"fen": -1})
	probe(false, "too much money", sim.Object{"fen": 10_000_000_001})
	probe(false, "no workload", sim.Object{"person_days": 0})
	probe(false, "too much workload", sim.Object{"person_days": 100_001})
	first := w.Communities[0].Code
	probe(false, "no community", sim.Object{"communities": []string{}})
	probe(false, "one community twice", sim.Object{"communities": []string{first, first}})
	probe(false, "a street as a community", sim.Object{"communities": []string{first, w.Streets[0].Code}})
	probe(true, "no term", sim.Object{"term": nil})
	probe(false, "no first day", sim.Object{"start": nil})
	probe(false, "temporary work without a last day", sim.Object{"end": nil})
	probe(false, "long-term work with a last day", sim.Object{"term": "long_term"})
	probe(true, "long-term work", sim.Object{"term": "long_term", "end": nil})
	probe(false, "the renewal of an unknown case", sim.Object{"renews": "LH-ZR-2020-001"})
	probe(false, "a new application for an unknown case", sim.Object{
		"reapplies": "LH-ZR-2020-001",
		"new_facts": "经费已经落实",
	})
	if w.Chance(25) { // the district has no list
		return
	}

	// docs/handbook/lists.md
	publishSampleList(w)
	const reason, mention = "由我局负责，社区只告知居民", "告知居民，" + forbiddenWork + "由我局负责"
	probe(false, "forbidden work", sim.Object{"title": forbiddenWork, "not_negative": reason})
	probe(true, "a forbidden word in the title with a reason", sim.Object{
		"title":        forbiddenWork + "满意度问卷",
		"not_negative": reason,
	})
	probe(false, "a mention of forbidden work", sim.Object{"content": mention})
	probe(true, "a mention of forbidden work with a reason", sim.Object{"content": mention, "not_negative": reason})

	probe(false, "an emergency that mentions forbidden work", sim.Object{
		"content":      mention,
		"not_negative": reason,
		"urgent":       true,
		"declaration":  "临政发7号",
	})
	probe(true, "listed work", sim.Object{"title": listedWork})
}

// probeAdmissionDates tries an application on each side of the limits on its days, and checks the timetable that the
// applicant is shown.
func probeAdmissionDates(by *sim.Actor, form sim.Object) {
	w := by.W
	today := w.Today()
	probe := func(valid bool, what string, start, end calendar.Date, declaration string) hook.Check {
		change := sim.Object{"start": start.String(), "end": end.String()}
		if declaration != "" {
			change["urgent"] = true
			change["declaration"] = declaration
		}
		return probeFiling(by, "admission", form, valid, what, change)
	}

	first := sim.AddWorkingDays(today, sim.AdmissionLeadDays)
	check := probe(true, "the first day that keeps the lead time", first, first.AddDays(1), "")
	early := probe(true, "the day before it", first.AddDays(-1), first.AddDays(1), "")
	if hasWarning(check, "admission.short_lead") || !hasWarning(early, "admission.short_lead") {
		w.Failf("admission.filing", "", "the warning of a short lead does not end on %s", first)
	}
	probe(false, "work that ends before it begins", first, first.AddDays(-1), "")

	if len(w.Cases) == 0 {
		probe(true, "work that ends on its first day", first, first, "")
		probe(true, "an emergency from today", today, first, "临政发7号")
		probe(true, "an emergency from yesterday", today.AddDays(-1), first, "临政发7号")
		probe(false, "an emergency of two years ago", today.AddMonths(-24), first, "临政发7号")
		probe(false, "an emergency that nobody has declared", today, first, " ")
	}

	heard, decided := admissionReviewDays+admissionHearingDays, admissionReviewDays+admissionDecisionDays
	days := map[string]int{
		"formal-review":     admissionReviewDays,
		"street-hearing":    heard,
		"community-hearing": heard,
		"joint-review":      decided - admissionMeetingDays,
		"decision":          decided,
		"publication":       decided + admissionPublishDays,
		"funding":           sim.AdmissionLeadDays,
	}

	want, got := map[string]string{}, map[string]string{}
	for stage, n := range days {
		want[stage] = sim.AddWorkingDays(today, n).String()
	}
	for _, step := range check.Plan {
		got[step.Stage] = step.DueDay
	}

	if check.OK && !maps.Equal(want, got) {
		w.Failf("admission.timetable", "", "an application of %s is shown the days %v, not %v", today, got, want)
	}
	total := int64(form["fen"].(int) * len(form["communities"].([]string)))
	if check.OK && (check.Money == nil || check.Money.TotalFen != total) {
		w.Failf("admission.timetable", "", "the money of all communities is %+v, not %d", check.Money, total)
	}
}

// probeCorrectedStart checks that a correction cannot begin the work a day before the first possible one.
func probeCorrectedStart(c *sim.Case, t *sim.Turn, first calendar.Date) {
	form := maps.Clone(t.Form)
	form["start"] = first.AddDays(-1).String()
	var check hook.Check
	r := t.By.Post("/tasks/"+t.Task.ID+"/check", sim.Object{"form": form})
	if r.OK() {
		r.Into(&check)
	}
	if check.OK {
		c.Failf("admission.filing", "a correction may begin the work on %s", form["start"])
	}
}

// probeUnheardCommunity checks that the joint meeting is warned when it adds a community that was never asked.
func probeUnheardCommunity(c *sim.Case, t *sim.Turn) {
	for _, other := range c.W.InUse(admissionUnheard(c)) {
		form := maps.Clone(t.Form)
		form["communities"] = []string{other}
		var check hook.Check
		if r := t.By.Post("/tasks/"+t.Task.ID+"/check", sim.Object{"form": form}); r.OK() {
			r.Into(&check)
		}
		if check.OK && !hasWarning(check, "admission.not_heard") {
			c.Failf("admission.unheard", "the meeting adds %s without a warning", other)
		}
	}
}

func hasWarning(check hook.Check, code string) bool {
	return slices.ContainsFunc(check.Findings, func(f procedure.Finding) bool {
		return f.Code == code && f.Level == procedure.Warn
	})
}

// probeWarning is probeFiling for a valid form that gets the warning with a code, or must not get it.
func probeWarning(by *sim.Actor, form sim.Object, code string, isWarned bool, what string, change sim.Object) {
	if check := probeFiling(by, "admission", form, true, what, change); hasWarning(check, code) != isWarned {
		by.W.Failf("admission.filing", "", "%s must get %s: %t, and gets %+v", what, code, isWarned, check.Findings)
	}
}

// admissionUnheard returns the communities that no version of an application names, not even by a community
// merged into them.
func admissionUnheard(c *sim.Case) (codes []string) {
	named := admissionFormOf(c).Communities
	for _, v := range c.Filing.Versions {
		var form admissionForm
		c.Decode(v.Form, &form)
		named = append(named, form.Communities...)
	}
	for _, u := range c.W.Communities {
		if !slices.ContainsFunc(named, func(code string) bool {
			return code == u.Code || c.W.Successor(code) == u.Code
		}) {
			codes = append(codes, u.Code)
		}
	}
	return codes
}

// probeReferences checks who may refer to a case: its own department renews work that has been carried out, and applies
// once more for rejected work if it has new facts. Its other references are warned of. It returns the fields of a
// reference without such a warning; nil: there is none.
func probeReferences(earlier *sim.Case, form sim.Object) (reference sim.Object) {
	w, state := earlier.W, earlier.Case.State
	departments := w.InUse(sim.DepartmentsWith(procedure.DepartmentClerk))
	if !slices.Contains(departments, earlier.Case.Unit) {
		return nil
	}

	by := w.Actor(earlier.Case.Unit, procedure.DepartmentClerk)
	renewal := sim.Object{"renews": earlier.Number}
	again := sim.Object{"reapplies": earlier.Number, "new_facts": "经费已经落实"}
	renewable := state == procedure.Executing || state == procedure.Completed
	probeWarning(
		by,
		form,
		"admission.renews_state",
		!renewable,
		"the renewal of a case that is "+string(state),
		renewal,
	)
	repeatable := state == procedure.Rejected && earlier.Form()["reapplies"] == nil
	what := "a new application for a case that is " + string(state)
	probeWarning(by, form, "admission.reapplies_state", state != procedure.Rejected, what, again)

	switch {
	case renewable:
		reference = renewal
	case repeatable:
		reference = again
		probeUnnamedRepetition(earlier, by)
		probeWarning(by, form, "admission.new_facts", true, "a new application without new facts",
			sim.Object{"reapplies": earlier.Number})
	default:
		return nil
	}

	other := w.Actor(sim.Pick(w, departments), procedure.DepartmentClerk)
	if !slices.ContainsFunc(w.Holders(by.Unit, by.Role), func(a *sim.Actor) bool { return a.User == other.User }) {
		probeFiling(other, "admission", form, false, "a reference to the case of another department", reference)
	}
	return reference
}

// probeUnnamedRepetition checks that a rejected application is recognised by its title, although it is not named.
func probeUnnamedRepetition(rejected *sim.Case, by *sim.Actor) {
	w, was := rejected.W, admissionFormOf(rejected)
	start := sim.AddWorkingDays(w.Today(), sim.AdmissionLeadDays+1)
	communities := w.InUse(was.Communities)
	if len(communities) == 0 || start.After(sim.AddCivilMonths(was.Start, 5)) {
		return
	}
	same := sampleform.Override(sim.AdmissionApplication(w, start), sim.Object{
		"title":       was.Title,
		"communities": communities,
	})
	probeWarning(by, same, "admission.new_facts", true, "a rejected application, unchanged", nil)
	probeWarning(
		by,
		same,
		"admission.new_facts",
		false,
		"a rejected application with new facts",
		sim.Object{"new_facts": "经费已经落实"},
	)
}

// referToEarlierAdmission often makes an application renew or repeat the last case, and returns who files it.
func referToEarlierAdmission(by *sim.Actor, form sim.Object) *sim.Actor {
	w := by.W
	earlier := w.Cases[len(w.Cases)-1]
	if earlier.Case.Kind != "admission" {
		return by
	}
	reference := probeReferences(earlier, form)
	if reference == nil || w.Chance(25) {
		return by
	}
	maps.Copy(form, reference)
	return w.Actor(earlier.Case.Unit, procedure.DepartmentClerk)
}
