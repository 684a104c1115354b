package interpreter_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/checker"
)

// takeObjections lets some displays of a random list lead to one of its stages.
func (a *author) takeObjections(list []flow.Line) {
	for _, l := range list {
		if l.Show == nil || l.Show.For.Unit == calendar.Hour {
			continue
		}
		to := oneOf(a, list...)
		if to.Ask != nil && len(to.When) == 0 && to.Ask.Silence == "" && len(to.Ask.Back) == 0 {
			l.Show.Objections = to.Name
		}
	}
}

func displayWithObjections() *flow.Definition {
	office := flow.Who{Role: procedure.StreetOffice, At: "initiator"}
	return &flow.Definition{
		Format:  flow.Format,
		Name:    "低保",
		Summary: "低保",
		Prefix:  "DB",
		Title:   "低保",
		Starts:  []procedure.Role{procedure.StreetOffice},
		Above:   flow.Who{Role: procedure.GovernmentOffice, At: "district"},
		Form:    []flow.Field{{Name: "matter", Title: "事项", Type: procedure.FieldText}},
		Order: []flow.Line{
			{
				Name: "shown",
				Show: &flow.Notice{
					Title:      "公示",
					Text:       "拟予批准。",
					For:        &flow.Period{N: 7, Unit: calendar.Day},
					Basis:      ownBasis,
					Objections: "investigate",
				},
			},
			{
				Name: "investigate",
				Ask: &flow.Stage{
					Title:  "核查异议",
					Does:   "核查",
					Who:    office,
					Basis:  ownBasis,
					Within: []flow.Period{{N: 5, Unit: calendar.Workday}},
					Answers: []flow.Answer{
						{Answer: procedure.Agree, Label: "继续"},
						{Answer: "again", Label: "重新公示", Then: "shown"},
					},
				},
			},
			{Name: "done", End: &flow.End{State: procedure.Completed, Text: "批准"}},
		},
	}
}

func TestFlow_ObjectionsAreRehearsed(t *testing.T) {
	t.Parallel()
	d := displayWithObjections()
	proof := checker.Check(d)
	require.Empty(t, proof.Flaws)
	require.Len(t, proof.Ways, 3)
	for i, way := range proof.Ways {
		events := rehearse(t, d, way)
		require.Equal(t, planned(d, way), said(events))
		require.Equal(t, procedure.CaseClosed, events[len(events)-1].Type)
		answered := slices.ContainsFunc(events, func(e procedure.Event) bool {
			return e.Type == procedure.ObjectionAnswered
		})
		require.Equal(t, i > 0, answered, "the first way, which the demo takes, has no objection")
	}
}

func TestFlow_ObjectionsNeedAStageThatReplies(t *testing.T) {
	t.Parallel()
	for name, change := range map[string]func(*flow.Definition){
		"no period": func(d *flow.Definition) { d.Order[0].Show.For = nil },
		"no stage":  func(d *flow.Definition) { d.Order[0].Show.Objections = "done" },
		"silence":   func(d *flow.Definition) { d.Order[1].Ask.Silence = flow.Onward },
	} {
		d := displayWithObjections()
		change(d)
		require.True(t, slices.ContainsFunc(checker.Check(d).Flaws, func(f flow.Flaw) bool {
			return f.Code == "objections"
		}), name)
	}
}
