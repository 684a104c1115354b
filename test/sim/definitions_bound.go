package sim

import (
	"context"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"

	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/procedure/flow"
	"gongzhi/server/definitions"
)

// templatesByBinding reads the library once: every seed needs the names.
var templatesByBinding = sync.OnceValue(func() map[bool][]string {
	names := map[bool][]string{}
	for _, name := range flow.Templates() {
		bound := flow.Template(name).NeedsBinding() || asksLeaders(flow.Template(name))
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
func (w *World) pickTemplate(bound bool) string {
	if w.tape != nil {
		return templateOfSlips(w.Seed, bound)
	}
	return Pick(w, templateNames(bound))
}

// boundTemplatesModel publishes a template that names departments or own posts, and drives its cases.
func boundTemplatesModel() Model {
	var kinds []procedure.Kind
	for _, name := range templateNames(true) {
		kinds = append(kinds, templateKind(name))
	}
	file := func(w *World) {
		if len(w.library().kinds) == 0 {
			w.publishBound(w.pickTemplate(true))
		}
		if asksLeaders(w.library().newest(w.library().kinds[0])) {
			w.drawPlacements()
		}
		for range w.casesAtOnce(3) { // at once, because some take years
			w.fileDefinition(w.library().kinds[0])
			w.Observe()
		}
	}
	return Model{Name: "bound-templates", Kinds: kinds, Weight: 5, Rounds: 2, MaxCalmSteps: 600, Drive: driveDefinition, File: file,
		KindOfSlips: func(seed uint64) procedure.Kind { return templateKind(templateOfSlips(seed, true)) }}
}

// publishBound copies a template, appoints people wherever the checker asks for them, and publishes it.
func (w *World) publishBound(template string) procedure.Kind {
	return w.publishBoundIn(flow.Format, template)
}

// publishBoundIn is publishBound for the template that a client of a format gets.
func (w *World) publishBoundIn(format int, template string) procedure.Kind {
	for i, u := range flow.Template(template).Placeholders() {
		word, _, _ := strings.Cut(u.Code[1:], "|")
		if !slices.ContainsFunc(w.Departments, func(o record.Unit) bool { return strings.Contains(o.Name, word) }) {
			var added record.Unit
			w.Admin.Post("/units", Object{"code": DistrictCode + "-B" + string(rune('A'+i)), "name": "区" + word + "局", "level": procedure.Department,
				"parent": DistrictCode}).Into(&added)
			w.Departments = append(w.Departments, added)
		}
	}
	var v definitions.DefinitionView
	w.Admin.Post("/definitions", Object{"template": template, "format": format}).Into(&v)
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
		for _, unit := range w.unitsFor(role) {
			w.Appoint(unit, role)
		}
	}
	if !w.publish(v) {
		w.Fatalf("template.refused", "", "%s cannot be published", v.Name)
	}
	return v.Kind
}

// ownPost returns the custom post that has a role of its own.
func (w *World) ownPost(role procedure.Role) *record.CustomPost {
	if known, ok := w.Memory[string(role)].(*record.CustomPost); ok {
		return known
	}
	posts, err := w.program.Store.CustomPosts(context.Background())
	i := slices.IndexFunc(posts, func(c record.CustomPost) bool { return c.Role == role })
	if i < 0 {
		w.Fatalf("sim.account", "", "no post has the role %s: %v", role, err)
	}
	w.Memory[string(role)] = &posts[i]
	return &posts[i]
}
