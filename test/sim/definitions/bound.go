package definitions

import (
	"math/rand/v2"
	"slices"
	"strings"
	"sync"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/internal/record"
	"gongzhi/server/definitions"
	"gongzhi/test/sim"
)

// templatesByBinding reads the library once: every seed needs the names.
var templatesByBinding = sync.OnceValue(func() map[bool][]string {
	names := map[bool][]string{}
	for _, name := range library.Templates() {
		bound := library.Template(name).NeedsBinding() || sim.AsksLeaders(library.Template(name))
		names[bound] = append(names[bound], name)
	}
	return names
})

// templateNames are the templates that a copy binds to the district, or the others.
func templateNames(bound bool) []string { return slices.Clone(templatesByBinding()[bound]) }

// templateOfSlips returns the template of a seed in a run with slips, where it must be known before the seed is played.
func templateOfSlips(seed uint64, bound bool) string {
	names := templateNames(bound)
	return names[rand.New(rand.NewPCG(seed, 5)).IntN(len(names))]
}

// pickTemplate returns the template that the world publishes.
func pickTemplate(w *sim.World, bound bool) string {
	if w.Tape != nil {
		return templateOfSlips(w.Seed, bound)
	}
	return sim.Pick(w, templateNames(bound))
}

// boundTemplatesModel publishes a template that names departments or own posts, and drives its cases.
func boundTemplatesModel() sim.Model {
	var kinds []procedure.Kind
	for _, name := range templateNames(true) {
		kinds = append(kinds, sim.TemplateKind(name))
	}

	file := func(w *sim.World) {
		if len(w.Library().Kinds) == 0 {
			template := pickTemplate(w, true)
			kind := publishBound(w, template)
			isBenefit := template == "allowance" || template == "subsistence"
			if isBenefit && w.Tape == nil && w.Chance(50) {
				drawOffices(w, kind)
			}
		}
		if sim.AsksLeaders(w.Library().Newest(w.Library().Kinds[0])) {
			w.DrawPlacements()
		}
		for range casesAtOnce(w, 3) { // at once, because some take years
			fileDefinition(w, w.Library().Kinds[0])
			w.Observe()
		}
	}

	return sim.Model{
		Name:         "bound-templates",
		Kinds:        kinds,
		Weight:       5,
		Rounds:       2,
		MaxCalmSteps: 600,
		Drive:        driveDefinition,
		File:         file,
		KindOfSlips:  func(seed uint64) procedure.Kind { return sim.TemplateKind(templateOfSlips(seed, true)) },
	}
}

// publishBound publishes what draftBound returns.
func publishBound(w *sim.World, template string) procedure.Kind {
	v := draftBound(w, template)
	if !w.Publish(v) {
		w.Fatalf("template.refused", "", "%s cannot be published", v.Name)
	}
	return v.Kind
}

// draftBound copies a template, and appoints people wherever the checker asks for them.
func draftBound(w *sim.World, template string) definitions.DefinitionView {
	for i, u := range library.Template(template).Placeholders() {
		word, _, _ := strings.Cut(u.Code[1:], "|")
		if !slices.ContainsFunc(w.Departments, func(o record.Unit) bool { return strings.Contains(o.Name, word) }) {
			var added record.Unit
			w.Admin.Post("/units", sim.Object{
				"code":   sim.DistrictCode + "-B" + string(rune('A'+i)),
				"name":   "区" + word + "局",
				"level":  procedure.Department,
				"parent": sim.DistrictCode,
			}).Into(&added)
			w.Departments = append(w.Departments, added)
		}
	}

	var v definitions.DefinitionView
	w.Admin.Post("/definitions", sim.Object{"template": template}).Into(&v)
	for _, l := range v.Definition.Expand().Lines() {
		var who flow.Who
		switch {
		case l.Ask != nil:
			who = l.Ask.Who
		case l.Copy != nil:
			who = l.Copy.Who
		}
		for _, u := range who.Units {
			w.Actor(u.Code, who.Role)
		}
	}

	for _, role := range v.Definition.OwnPosts() {
		for _, unit := range w.UnitsFor(role) {
			w.Appoint(unit, role)
		}
	}
	return v
}
