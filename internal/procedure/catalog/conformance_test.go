package catalog

import (
	"context"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/internal/procedure/hook"
)

func TestConformance_EveryProcedureKeepsTheRulesOfCaseData(t *testing.T) {
	t.Parallel()
	all := All()
	intakes := Intakes(nil)
	used := map[exception]bool{}
	for _, name := range library.Templates() {
		published, err := flow.Publish(library.Template(name).Text(), "XW", procedure.Kind(name), 1)
		require.NoError(t, err)
		all = append(all, published.Procedure)
	}
	for _, p := range all {
		s := check(p, intakes[p.Kind])
		assert.Empty(t, strings.Join(s.faults, "\n"), p.Kind)
		maps.Copy(used, s.used)
	}
	lists := append(slices.Collect(maps.Values(rewrites)), names, ownWork, waivers, unreasoned, owed)
	assertAllNeeded(t, slices.Concat(lists...), used)
}

func assertAllNeeded(t *testing.T, exceptions []exception, used map[exception]bool) {
	t.Helper()
	for _, e := range exceptions {
		for kind := range strings.FieldsSeq(e.kinds) {
			for what := range strings.FieldsSeq(e.what) {
				assert.True(t, used[exception{kind, what, e.why}], "%s of %s needs no exception any more", what, kind)
			}
		}
	}
}

// lawful is a small procedure that keeps every rule.
func lawful() procedure.Procedure {
	street := procedure.Seat{Role: procedure.StreetOffice, Where: procedure.AtStreets}
	submit := []procedure.Option{{Answer: procedure.Submit, Effect: procedure.Forward}}
	return procedure.Procedure{
		Kind:      "trial",
		Initiator: procedure.CommunityDirector,
		UI:        []byte(`{"widgets":{"parts.fen":"money"}}`),
		Schema: []byte(
			`{"properties":{"day":{"type":"string","title":"开会日期","format":"date"},"what":{"type":"string","title":"议题"},
			"parts":{"items":{"properties":{"fen":{"type":"integer","title":"金额"}}}}}}`,
		),
		Stages: []procedure.Stage{
			{
				Name: "review",
				Seat: street,
				Options: append(slices.Clone(submit), procedure.Option{
					Answer: procedure.Object,
					Effect: procedure.Stop,
				}),
			},
			{Name: "report", Editing: procedure.Editing{EditsForm: true, Asks: []string{"parts"}}, Options: submit},
			{
				Name:     "move",
				Seat:     street,
				Editing:  procedure.Editing{EditsForm: true, Writes: []string{"day"}},
				Optional: true,
				Binding:  true,
				Options:  procedure.AmendmentOptions("改期"),
				Amends:   &procedure.Amendment{During: []string{"review"}, Closed: "请重新申请"},
			},
		},
	}
}

// Each planted violation is found, and nothing else.
func TestConformance_FindsPlantedViolations(t *testing.T) {
	t.Parallel()
	require.Empty(t, check(lawful(), hook.Intake{}).faults)
	const review, report, move = 0, 1, 2
	type P = procedure.Procedure

	schema := func(old, changed string) func(*P) {
		return func(p *P) { p.Schema = []byte(strings.Replace(string(p.Schema), old, changed, 1)) }
	}
	for want, plant := range map[string]func(*P){
		"move writes hour, which the form does not have": func(p *P) { p.Stages[move].Writes = []string{"hour"} },
		"report lists settled fields":                    func(p *P) { p.Stages[report].Settled = []string{"day"} },
		"review takes the form exactly when":             func(p *P) { p.Stages[review].EditsForm = true },
		"report writes day again after the filing":       func(p *P) { p.Stages[report].Writes = []string{"day"} },
		"move must take the form, be optional":           func(p *P) { p.Stages[move].Optional = false },
		"move has no decider":                            func(p *P) { p.Stages[move].Seat = procedure.Seat{} },
		"the figure mover names no decider":              func(p *P) { p.Stages[move].Amends.Figure = "mover" },
		"move does not say until when":                   func(p *P) { p.Stages[move].Amends.During = nil },
		"move needs no reason":                           func(p *P) { p.Stages[move].Options[0].Opinion = false },
		"move cannot be abandoned": func(p *P) {
			p.Stages[move].Options = p.Stages[move].Options[:1]
		},
		"what (候选人姓名) may name a person": schema("议题", "候选人姓名"),
		"review judges an application":   func(p *P) { p.Initiator = procedure.StreetOffice },
		"names parties exactly when": func(p *P) {
			p.Stages[review].Excludes = []procedure.PartyKind{"candidate"}
		},
		"no answer to review leads on": func(p *P) {
			p.Stages[review].Options = p.Stages[review].Options[1:]
		},
		"cannot be withdrawn after review":  func(p *P) { p.Sealed = "review" },
		`day (开会日期) takes "9999-12-31"`:     schema(`,"format":"date"`, ""),
		"parts.fen (金额) takes 100000000001": func(p *P) { p.UI = []byte(`{}`) },
	} {
		p := lawful()
		plant(&p)
		faults := check(p, hook.Intake{}).faults
		require.Len(t, faults, 1, want)
		require.Contains(t, faults[0], want)
	}

	namer := hook.Intake{Parties: func(context.Context, []byte) ([]procedure.Party, error) { return nil, nil }}
	require.Equal(t, []string{
		"its intake names parties exactly when a stage excludes some",
	}, check(lawful(), namer).faults)
}
