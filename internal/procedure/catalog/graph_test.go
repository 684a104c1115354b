package catalog_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/catalog"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/library"
)

// withTemplates returns the built-in procedures in all their versions, and those of the library.
func withTemplates(t *testing.T) []procedure.Procedure {
	all := catalog.All()
	for _, today := range catalog.All() {
		all = append(all, earlierVersions(today)...)
	}
	for _, name := range library.Templates() {
		published, err := flow.Publish(library.Template(name).Text(), "XW", procedure.Kind(name), 1)
		require.NoError(t, err)
		all = append(all, published.Procedure)
	}
	return all
}

// reachFrom returns the steps that the edges of g lead to from the filing.
func reachFrom(g *procedure.Graph) []string {
	reached := []string{""}
	for i := 0; i < len(reached); i++ {
		for _, e := range g.Edges {
			if e.From == reached[i] && !slices.Contains(reached, e.To) {
				reached = append(reached, e.To)
			}
		}
	}
	return reached
}

func TestEveryStageIsOnItsGraphWithAWayInAndOut(t *testing.T) {
	for _, p := range withTemplates(t) {
		g := p.Graph
		require.NotNil(t, g, p.Kind)
		for _, s := range p.Stages {
			hasStep := func(version procedure.Procedure) bool { return version.Graph.StepOfStage(s.Name) != nil }
			isDrawn := hasStep(p.InVersion(p.Versions().Latest())) || slices.ContainsFunc(earlierVersions(p), hasStep)
			assert.True(t, isDrawn, "%s: the stage %s is no step", p.Kind, s.Name)
		}
		reached := reachFrom(g)
		for i, s := range g.Steps {
			assert.Same(t, &g.Steps[i], g.Step(s.ID), "%s: two steps are %s", p.Kind, s.ID)
			assert.Contains(t, g.PhaseNames(), s.Phase, "%s: %s", p.Kind, s.ID)
			assert.Equal(t, !s.Optional, slices.Contains(reached, s.ID), "%s: the way into %s", p.Kind, s.ID)
			leadsOn := slices.ContainsFunc(g.Edges, func(e procedure.GraphEdge) bool { return e.From == s.ID })
			assert.Equal(t, !s.Optional && s.Kind != procedure.StepEnd, leadsOn, "%s: the way out of %s", p.Kind, s.ID)
			for _, name := range s.Stages {
				_, known := p.Stage(name)
				assert.True(t, known || s.Line != "", "%s has no stage %s", p.Kind, name)
			}
		}
	}
}

func TestEveryAnswerLeadsSomewhereAndAReturnLeadsBack(t *testing.T) {
	for _, p := range withTemplates(t) {
		for _, s := range p.Stages {
			step := p.Graph.StepOfStage(s.Name)
			if step == nil || step.Optional || step.ID != s.Name {
				continue
			}
			for _, o := range s.Options {
				takes := func(e procedure.GraphEdge) bool {
					return e.From == step.ID && slices.Contains(e.Answers, o.Answer) &&
						(e.Back || o.Effect != procedure.Back)
				}
				assert.True(t, slices.ContainsFunc(p.Graph.Edges, takes), "%s: %s at %s", p.Kind, o.Answer, s.Name)
			}
		}
	}
}
