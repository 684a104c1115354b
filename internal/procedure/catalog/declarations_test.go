package catalog

import (
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/elections/departure"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/elections/party"
	"gongzhi/internal/polls/convention"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/graph"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/purchases/grant"
	"gongzhi/internal/purchases/grant/project"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/internal/purchases/remedy"
	"gongzhi/internal/purchases/small"
	"gongzhi/internal/slicex"
)

// A procedure names its fields and stages in many lists, as strings. These tests compare the lists with the form and
// with the graph.

// factsTypes has the type of the facts of each procedure whose corrections are triggered by facts.
var factsTypes = map[procedure.Kind]any{
	convention.Kind:    convention.Facts{},
	departure.Kind:     departure.Facts{},
	party.Kind:         party.Facts{},
	election.Kind:      election.Facts{},
	purchase.Kind:      purchase.Facts{},
	grant.Kind:         grant.Facts{},
	grant.Project:      project.Facts{},
	small.Kind:         small.Facts{},
	purchase.Challenge: remedy.Facts{},
	"trial": struct {
		Carried bool `json:"carried"`
	}{},
}

// workflowLists has the lists of fields that only a procedure's workflow reads, by their Go names.
var workflowLists = map[procedure.Kind]map[string][]string{
	admission.Kind: {"ListedFields": admission.ListedFields, "AssessedFields": admission.AssessedFields},
}

// inEveryVersion returns each version of a procedure, today's first.
func inEveryVersion(p procedure.Procedure) (all []procedure.Procedure) {
	for version := p.Versions().Latest(); version > 0; version-- {
		all = append(all, p.InVersion(version))
	}
	return all
}

// compareDeclarations returns the procedure with the faults of its lists.
func compareDeclarations(p procedure.Procedure, intake hook.Intake) *subject {
	s := &subject{Procedure: p, intake: intake, used: map[exception]bool{}}
	s.checkFieldNames()
	s.checkFactNames()
	s.checkStageNames()
	s.checkAbsences()
	s.checkThen()
	s.checkSections()
	s.checkAmendmentTimes()
	return s
}

func listTriggers(r procedure.CorrectionRules) []procedure.Trigger {
	return slices.Concat(
		slicex.Map(r.Consequences, func(c procedure.Consequence) procedure.Trigger { return c.Trigger }),
		slicex.Map(r.Finals, func(f procedure.Final) procedure.Trigger { return f.Trigger }))
}

// listFieldNames returns the names of fields that the procedure declares, by the list that has them.
func (s *subject) listFieldNames() map[string][]string {
	r := s.intake.Corrections
	lists := map[string][]string{
		"Fixed": s.Fixed, "Early": s.Early, "Computed": s.Computed, "UnusedFields": s.UnusedFields,
		"StepRules.Fields": s.intake.StepRules.Fields, "Corrections.Clerical": r.Clerical, "Corrections.Names": r.Names,
		"ApprovalForm": s.intake.ApprovalForm, "Corrections.Informative": r.Informative,
		"Corrections.AskedUnits": slices.Collect(maps.Keys(r.AskedUnits)),
	}

	maps.Copy(lists, workflowLists[s.Kind])
	for _, t := range listTriggers(r) {
		lists["Trigger.Fields"] = append(lists["Trigger.Fields"], t.Fields...)
	}

	for _, stage := range s.Stages {
		lists[stage.Name+".Shows"] = stage.Shows
		lists[stage.Name+".Asks"] = stage.Asks
		lists[stage.Name+".Writes"] = stage.Writes
		lists[stage.Name+".Reviews"] = stage.Reviews
		if stage.DayField != "" {
			lists[stage.Name+".DayField"] = []string{stage.DayField}
		}
	}

	return lists
}

func (s *subject) checkFieldNames() {
	titles, _ := s.Fields()
	leaves := s.fields()
	for list, names := range s.listFieldNames() {
		for _, name := range names {
			_, exists := titles[name]
			switch {
			case list == "Corrections.Names":
				_, exists = leaves[name]
			case name == procedure.Application:
				exists = strings.HasSuffix(list, ".Writes")
			case strings.HasPrefix(name, procedure.FilesOf("")):
				_, exists = s.Stage(strings.TrimPrefix(name, procedure.FilesOf("")))
			}
			if !exists && !s.excepted(sharedNames, name) {
				s.fault("%s names the field %s: add it to the form, or correct the name", list, name)
			}
		}
	}
}

func (s *subject) checkFactNames() {
	var members []string
	if facts := factsTypes[s.Kind]; facts != nil {
		for _, f := range reflect.VisibleFields(reflect.TypeOf(facts)) {
			name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
			members = append(members, name)
		}
	}
	for _, t := range listTriggers(s.intake.Corrections) {
		for _, name := range t.Facts {
			if !slices.Contains(members, name) {
				s.fault("Trigger.Facts names %s: add it to the facts, and their type to factsTypes", name)
			}
		}
	}
}

// listStageNames returns the names of stages that the procedure declares, by the list that has them.
func (s *subject) listStageNames() map[string][]string {
	lists := map[string][]string{
		"Sealed": {s.Sealed, s.SealedToo}, "Corrections.Sections": slices.Concat(s.intake.Corrections.Sections...),
		"WarnsOnly": slices.Concat(slices.Collect(maps.Values(s.intake.WarnsOnly))...),
	}

	for _, c := range s.intake.Corrections.Consequences {
		if c.Rework != nil {
			lists["Rework.Stages"] = append(lists["Rework.Stages"], c.Rework.Stages...)
		}
	}

	for _, stage := range s.Stages {
		lists[stage.Name+".Confirms"] = stage.Confirms
		lists[stage.Name+".NoLaterThan"] = []string{stage.NoLaterThan}
		for _, o := range stage.Options {
			lists[stage.Name+".Then"] = append(lists[stage.Name+".Then"], o.Then...)
		}
	}

	return lists
}

func (s *subject) checkStageNames() {
	for list, names := range s.listStageNames() {
		for _, name := range names {
			if _, exists := s.Stage(name); !exists && name != "" && !s.excepted(sharedNames, name) {
				s.fault("%s names the stage %s: add it to Stages, or correct the name", list, name)
			}
		}
	}
}

// checkAbsences demands that some version has the difference in which a stage is absent. Otherwise running cases
// would get the stage.
func (s *subject) checkAbsences() {
	for _, stage := range s.Stages {
		if stage.AbsentIn != "" && !s.InVersion(1).Differences.Lacks(stage) {
			s.fault("%s.AbsentIn names %s: add it to the list in versions.go", stage.Name, stage.AbsentIn)
		}
	}
}

func TestConformance_DeclarationsAgreeWithTheFormAndTheGraph(t *testing.T) {
	t.Parallel()
	intakes, used := Intakes(nil), map[exception]bool{}
	for _, p := range All() {
		for _, version := range inEveryVersion(p) {
			s := compareDeclarations(version, intakes[p.Kind])
			slices.Sort(s.faults)
			assert.Empty(t, strings.Join(slices.Compact(s.faults), "\n"), "%s %v", p.Kind, version.Differences)
			maps.Copy(used, s.used)
		}
	}
	assertAllNeeded(t, slices.Concat(sharedNames, otherThen, amendmentGaps), used)
}

// declared returns a small procedure whose lists agree: review, hearing, a display, decision, and an amendment.
func declared() (procedure.Procedure, hook.Intake) {
	newStage := func(name string, then ...string) procedure.Stage {
		return procedure.Stage{
			Name:    name,
			Options: []procedure.Option{{Answer: procedure.Agree, Effect: procedure.Forward, Then: then}},
		}
	}

	review := newStage("review", "hearing")
	hearing := newStage("hearing", "decision")
	decision := newStage("decision")
	review.Options = append(review.Options, procedure.Option{Answer: procedure.Object, Effect: procedure.Stop})
	move := newStage("move")
	move.Amends = &procedure.Amendment{During: []string{"review", "hearing", "display", "decision"}}

	p := procedure.Procedure{
		Kind:   "trial",
		UI:     []byte(`{}`),
		Stages: []procedure.Stage{review, hearing, decision, move},
		Schema: []byte(`{"properties":{"day":{"title":"日期"},"people":{"items":{"properties":{"name":{}}}}}}`),
		Graph: graph.New(graph.Step(review).Ends(procedure.Object, procedure.Rejected, "不同意"), graph.Step(hearing),
			graph.Wait("display", "公示"), graph.Step(decision), graph.End(), graph.Optional(move)),
	}
	return p, hook.Intake{
		Corrections: procedure.CorrectionRules{
			Names:    []string{"people.name"},
			Sections: [][]string{{"review", "hearing", "decision"}},
			Consequences: []procedure.Consequence{
				{Trigger: procedure.Trigger{Facts: []string{"carried"}}, Rework: &procedure.Rework{}},
			},
			Finals: []procedure.Final{
				{Trigger: procedure.Trigger{Fields: []string{"day", procedure.FilesOf("review")}}},
			},
		},
	}
}

func TestConformance_FindsPlantedDisagreements(t *testing.T) {
	t.Parallel()
	require.Empty(t, compareDeclarations(declared()).faults)
	const review, hearing, decision, move = 0, 1, 2, 3
	type P = *procedure.Procedure
	type I = *hook.Intake

	hour := []string{"hour"}
	for want, plant := range map[string]func(P, I){
		"Fixed names the field hour":            func(p P, _ I) { p.Fixed = hour },
		"Early names the field hour":            func(p P, _ I) { p.Early = hour },
		"Computed names the field hour":         func(p P, _ I) { p.Computed = hour },
		"UnusedFields names the field hour":     func(p P, _ I) { p.UnusedFields = hour },
		"hearing.Asks names the field hour":     func(p P, _ I) { p.Stages[hearing].Asks = hour },
		"hearing.Writes names the field hour":   func(p P, _ I) { p.Stages[hearing].Writes = hour },
		"review.Reviews names the field hour":   func(p P, _ I) { p.Stages[review].Reviews = hour },
		"review.Shows names the field hour":     func(p P, _ I) { p.Stages[review].Shows = hour },
		"ApprovalForm names the field hour":     func(_ P, i I) { i.ApprovalForm = hour },
		"review.AbsentIn names no audit":        func(p P, _ I) { p.Stages[review].AbsentIn = "no audit" },
		"StepRules.Fields names the field hour": func(_ P, i I) { i.StepRules.Fields = hour },
		"Clerical names the field hour":         func(_ P, i I) { i.Corrections.Clerical = hour },
		"Names names the field people.title":    func(_ P, i I) { i.Corrections.Names[0] = "people.title" },
		"Trigger.Fields names the field hour":   func(_ P, i I) { i.Corrections.Consequences[0].Fields = hour },
		"Trigger.Fields names the field Files_x": func(_ P, i I) {
			i.Corrections.Finals[0].Fields[1] = procedure.FilesOf("x")
		},
		"Trigger.Facts names hour": func(_ P, i I) { i.Corrections.Consequences[0].Facts = hour },
		"Rework.Stages names the stage hour": func(_ P, i I) {
			i.Corrections.Consequences[0].Rework.Stages = hour
		},
		"Sections names the stage hour":    func(_ P, i I) { i.Corrections.Sections[0][decision] = "hour" },
		"review.Then names the stage hour": func(p P, _ I) { p.Stages[review].Options[0].Then = hour },
		"review:agree has Then decision": func(p P, _ I) {
			p.Stages[review].Options[0].Then = []string{"decision"}
		},
		"review:object has Then hearing": func(p P, _ I) {
			p.Stages[review].Options[1].Then = []string{"hearing"}
		},
		"add hearing to the section": func(_ P, i I) {
			i.Corrections.Sections[0] = []string{"review", "decision"}
		},
		"move names hour": func(p P, _ I) { p.Stages[move].Amends.Unless = hour },
		"add hearing to Amendment.During of move": func(p P, _ I) {
			p.Stages[move].Amends.During = []string{"review", "display"}
		},
		"add display to Amendment.During of move": func(p P, _ I) {
			p.Stages[move].Amends.During = []string{"hearing", "decision"}
		},
	} {
		p, intake := declared()
		plant(&p, &intake)
		faults := compareDeclarations(p, intake).faults
		require.Len(t, faults, 1, want)
		require.Contains(t, faults[0], want)
	}
}
