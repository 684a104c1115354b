package definitions

import (
	"encoding/json"
	"maps"
	"net/http"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/server/definitions"
	"gongzhi/server/residents"
	"gongzhi/test/sim"
)

// templatesModel publishes the templates of the library as they are, and drives their cases.
func templatesModel() sim.Model {
	var kinds []procedure.Kind
	for _, name := range templateNames(false) {
		kinds = append(kinds, sim.TemplateKind(name))
	}
	return sim.Model{
		Name:         "templates",
		Kinds:        kinds,
		Weight:       4,
		Rounds:       4,
		MaxCalmSteps: 600,
		File:         fileTemplate,
		Drive:        driveDefinition,
		KindOfSlips:  func(seed uint64) procedure.Kind { return sim.TemplateKind(templateOfSlips(seed, false)) },
	}
}

// definitionsModel publishes random definitions, which open each other, and drives their cases.
func definitionsModel() sim.Model {
	return sim.Model{
		Name:         "definitions",
		Weight:       2,
		Rounds:       4,
		MaxCalmSteps: 400,
		File:         fileRandomDefinition,
		Drive:        driveDefinition,
	}
}

// setRetired retires a definition, or restores it.
func setRetired(w *sim.World, kind procedure.Kind, retired bool) {
	var v definitions.DefinitionView
	w.Admin.Get("/definitions/" + string(kind)).Into(&v)
	if v.Retired != retired {
		w.Admin.Do(http.MethodPut, "/definitions/"+string(kind)+"/retirement",
			sim.Object{"revision": v.Revision, "retired": retired}).Must()
	}
}

// fileTemplate files one template in a world: publishing costs more than a case.
func fileTemplate(w *sim.World) {
	if len(w.Library().Kinds) == 0 {
		w.PublishTemplate(pickTemplate(w, false))
	}
	for range casesAtOnce(w, 2) {
		fileDefinition(w, w.Library().Kinds[0])
	}
}

// casesAtOnce returns how many cases a round files: the usual number, but one in a run whose every slip
// replays them all.
func casesAtOnce(w *sim.World, usual int) int {
	if w.Tape != nil {
		return 1
	}
	return usual
}

// fileDefinition files a case, sometimes after an attempt with a mistake in it.
func fileDefinition(w *sim.World, kind procedure.Kind) {
	d := w.Library().Newest(kind)
	role := sim.Pick(w, d.Starts)
	if role.IsAllStaff() {
		role = sim.Pick(w, slices.DeleteFunc(slices.Concat(procedure.Roles(), d.OwnPosts()),
			func(r procedure.Role) bool { return !role.Includes(r) }))
	}

	by := w.Actor(sim.Pick(w, w.UnitsFor(role)), role)
	var described procedure.Procedure
	by.Get("/procedures/" + string(kind)).Into(&described)
	filler, form := newFormFiller(w, d, described.Schema), sim.Object{}
	filler.fill(form, "")

	if f := d.Field(d.Concerned); f != nil && f.Type == procedure.FieldUnit && role.Level() == procedure.Community {
		form[f.Name] = by.Unit
	} else if f != nil && role.Level() == procedure.Street {
		own := w.SomeCommunities(by.Unit)
		form[f.Name] = own
		if f.Type == procedure.FieldUnit {
			form[f.Name] = own[0]
		}
	}

	file := func(form sim.Object) *sim.Response {
		c, r := w.File(by, kind, withPapers(d, form, by.Attach))
		if d.Public && r.OK() {
			w.IssueSlip(by, c.Number)
		}
		return r
	}

	if d.Triage != "" && w.Tape == nil && w.Chance(35) {
		fileAsHotline(w, kind, form)
		return
	}
	byResident := 70
	if w.Tape != nil { // what a resident enters is not spoiled
		byResident = 20
	}
	if d.Public && w.Chance(byResident) {
		maps.DeleteFunc(form, func(field string, _ any) bool { return d.SetOnReopening(field) || d.IsOfHotline(field) })
		file = func(form sim.Object) *sim.Response { return fileAsResident(w, kind, form) }
	}
	if w.Upset(20) {
		if wrong, mistake := filler.spoil(form, ""); file(wrong).OK() {
			w.Failf("definition.accepted", "", "%s was filed with %s", d.Name, mistake)
		}
	}

	file(form).Must()
}

func fileAsResident(w *sim.World, kind procedure.Kind, form sim.Object) *sim.Response {
	form, papers := residentPapers(w.Library().Newest(kind), form)
	raw, _ := json.Marshal(form) // it has nothing but texts, numbers and lists
	r := w.Stranger("resident").Upload("/public/cases", map[string]string{
		"kind": string(kind),
		"form": string(raw),
	}, papers...)
	if r.OK() {
		var receipt residents.PublicReceipt
		r.Into(&receipt)
		w.Library().Codes[receipt.Number] = receipt.Code
	}
	return r
}

// definitionCase drives a case of any definition.
type definitionCase struct {
	*sim.Case
	def         *flow.Definition
	filler      formFiller
	given       map[string]int // how often each answer of each stage was given
	withdrawals sim.Scenario   // the lines whose first child is withdrawn

	graph         lineGraph
	aim           string          // the stage that the case is steered to; empty: none
	enteredBefore int             // tasks of that stage when it became the aim
	aimed         map[string]bool // all aims so far
}

func driveDefinition(c *sim.Case) sim.Driver {
	versions := c.W.Library().Versions[c.Case.Kind]
	if len(versions) == 0 { // a procedure in Go that has no model
		return sim.Driver{}
	}

	def := versions[max(c.Case.Version, 1)-1]
	d := &definitionCase{
		Case:        c,
		def:         def,
		filler:      newFormFiller(c.W, def, c.Filing.Schema),
		given:       map[string]int{},
		graph:       newLineGraph(def),
		aimed:       map[string]bool{},
		withdrawals: drawWithdrawals(c.W, def),
	}

	driver := sim.Driver{Step: d.step, Answer: d.answer, Check: d.check, Judges: d.judges}
	if def.Template == "" {
		driver.Coverage = sim.NoCoverage
	}
	return driver
}

// judges: an approval is no work of the applicant when its post is another, nor when a street's only applying post can
// end the case with it.
func (d *definitionCase) judges(stage string) bool {
	s := d.def.Stage(stage)
	if s == nil || s.Answer(procedure.Object) == nil || s.Who.Role == "" || s.Anytime {
		return false
	}
	to := d.def.Line(s.Answer(procedure.Object).Then)
	sole := len(d.def.Starts) == 1 && s.Who.Role.Level() != procedure.Community
	return !slices.Contains(d.def.Starts, s.Who.Role) || (sole && to != nil && to.End != nil)
}

// step lets the resident answer his call back, and the administrator retire or restore a procedure that
// the case will open.
func (d *definitionCase) step() {
	w := d.W
	d.answerAsSystem()
	d.followUpAsHotline()
	d.oppose()
	d.withdrawChild()
	d.reviseAndMigrate()
	d.changeStandard()
	d.startChange()

	if code := w.Library().Codes[d.Number]; code != "" && w.Upset(20) {
		var seen residents.Followed
		resident := w.Stranger("resident")
		resident.Post("/public/cases/follow", sim.Object{"code": code}).Into(&seen)
		if len(seen.Asks) > 0 {
			ask := sim.Pick(w, seen.Asks)
			resident.Post("/public/cases/answer", sim.Object{
				"code":    code,
				"task":    ask.Task,
				"answer":  ask.Answer,
				"opinion": "我看过了。",
			})
		}
		d.object(resident, code, seen)
		d.actAsApplicant(resident, code, seen)
	}

	for _, l := range d.def.Lines() {
		switch {
		case l.Open == nil || w.Library().Versions[l.Open.Kind] == nil:
		case d.At(l.Name+procedure.ChildFailedSuffix) && !w.Upset(70):
			setRetired(w, l.Open.Kind, false)
		case w.Upset(6):
			setRetired(w, l.Open.Kind, true)
		}
	}
}

func (d *definitionCase) answer(turn *sim.Turn) {
	world, stage := d.W, turn.Task.Stage
	currentStage := d.def.Stage(stage)
	d.replyToObjections(turn)
	d.resend(turn)
	offers := slices.DeleteFunc(slices.Clone(turn.Offers), func(o cases.ActionView) bool {
		return !o.Allowed || (o.Needs.Join && len(d.duplicates(turn)) == 0)
	})
	d.fileLinked(turn)
	if currentStage == nil || len(offers) == 0 {
		return
	}

	d.takeAim(turn.Task)
	// a calm world leaves optional tasks alone, and slips need their fields
	if currentStage.Anytime && (world.ChanceOnTape(70) || d.endsBenefit(stage)) {
		turn.Skip = false
	}
	if currentStage.Payment != nil && world.Calm && d.awaitsCheck() {
		turn.Skip = true
		return
	}
	if currentStage.Silence != "" && turn.Task.Due != nil && world.Upset(15) {
		turn.Skip = true
		world.Advance(turn.Task.Due.Add(1))
		return
	}

	if currentStage.Due != "" && world.Now().Sub(turn.Task.OpenedAt) < 24*time.Hour &&
		(d.graph.repeated[d.aim] || world.Chance(15)) {
		// The work takes a quarter, and what repeats beside it falls due.
		turn.Skip = true
		world.Advance(world.Now().AddDate(0, 3, 2))
		return
	}

	offer, aimed := d.aimedAnswer(currentStage, stage, offers)
	if !aimed {
		offer = d.choose(currentStage, stage, offers)
	}
	if n := d.entered(stage); world.Calm && n <= min(2, len(offers)) && d.reviewsBenefit(stage) {
		offer = offers[n-1] // the second review finds a change, and the first change is an adjustment
	}
	turn.Answer = offer.Answer
	d.given[stage+"/"+string(turn.Answer)]++
	if a := currentStage.Answer(turn.Answer); a != nil && a.SkipsForm && offer.Needs.Form {
		d.Failf("definition.form", "%s of %s demands the form", a.Label, currentStage.Title)
	}

	switch {
	case offer.Needs.Join:
		turn.Body["join"] = sim.Pick(world, d.duplicates(turn)).Number
	case offer.Needs.Revises:
		d.revise(turn, currentStage.Answer(turn.Answer))
		return
	}

	if !offer.Needs.Form {
		return
	}
	d.addOwnRows(turn)

	d.filler.borderline, d.filler.filed = turn.Task.Round <= 2, calendar.DateOf(d.Case.Case.StartedAt)
	if d.aim != "" {
		turn.Form = d.aimedForm(turn, currentStage.Answer(turn.Answer))
	} else {
		d.filler.fill(turn.Form, stage)
	}

	turn.Form = withPapers(d.def, turn.Form, turn.By.Attach)
	if world.Upset(8) {
		var mistake string
		turn.Form, mistake = d.filler.spoil(turn.Form, stage)
		turn.Doubtful, turn.Done = true, func(r *sim.Response) {
			if r.OK() {
				d.Failf("definition.accepted", "%s took %s", currentStage.Title, mistake)
			}
		}
	}
}

// choose is mostly the first answer, and often one that the world has not seen: also in a calm world, or the late
// stages of a long template would never be left by another. Cooperating people do not repeat an answer that has led in
// a circle: they try the others in turn.
func (d *definitionCase) choose(s *flow.Stage, stage string, offers []cases.ActionView) cases.ActionView {
	w := d.W
	for _, o := range sim.Shuffled(w, offers[1:]) {
		seen, counted := w.Coverage[string(d.Case.Case.Kind)+"/"+stage+"/"+string(o.Answer)]
		percent := 60
		if a := s.Answer(o.Answer); a != nil && d.def.Line(a.Then) != nil && d.def.Line(a.Then).Ask == nil {
			percent = 20 // it ends the case, at once or after a notice
		}
		if (counted && seen == 0 && w.Chance(percent)) || w.Upset(percent/4) {
			return o
		}
	}

	if !w.Calm {
		return offers[0]
	}
	patience := 6                                  // the rounds of a stage that get its first answer
	if w.Today().Year > sim.LastFilingDay.Year+3 { // a yearly stage would outlast the world
		patience = 1
	}

	cost := func(o cases.ActionView) int {
		given := d.given[stage+"/"+string(o.Answer)] / max(1, len(d.roundTasks(stage)))
		if o.Answer == offers[0].Answer {
			return given / patience
		}
		return given + 1
	}
	return slices.MinFunc(offers, func(a, b cases.ActionView) int { return cost(a) - cost(b) })
}

// roundTasks are the tasks of a stage's first round: as many as answer it each time.
func (d *definitionCase) roundTasks(stage string) []cases.TaskView {
	return slices.DeleteFunc(slices.Clone(d.Tasks), func(t cases.TaskView) bool {
		return t.Stage != stage || t.Round > 1
	})
}
