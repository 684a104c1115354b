package flow_test

import (
	"encoding/json"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/flowtest"
	"gongzhi/internal/procedure/flow/library"
)

func TestTheGraphOfADefinitionFollowsItsFlow(t *testing.T) {
	ask := func(name string, answers ...flow.Answer) flow.Line {
		return flow.Line{
			Name: name,
			Ask: &flow.Stage{
				Title:   name,
				Answers: append([]flow.Answer{{Answer: procedure.Agree, Label: "同意"}}, answers...),
			},
		}
	}

	end := func(name string, state procedure.CaseState) flow.Line {
		return flow.Line{Name: name, End: &flow.End{State: state}}
	}
	urgent := []flow.Test{{Of: "urgent", Is: []string{flow.Yes}}}
	d := &flow.Definition{
		Form: []flow.Field{{Name: "urgent", Title: "紧急", Type: procedure.FieldYes}},
		Order: []flow.Line{
			ask("check", flow.Answer{Answer: procedure.Object, Label: "不同意", Then: "no"}),
			{Name: "copy", Copy: &flow.Copy{}},
			{Name: "jump", When: urgent, Go: "quick"},
			{Name: "both", Side: []flow.Lane{{Do: []flow.Line{ask("left")}}, {Do: []flow.Line{ask("right")}}}},
			{Name: "monthly", Every: &flow.Every{Times: 2, Do: []flow.Line{ask("report")}}},
			end("done", procedure.Completed),
			ask("quick"),
			{Name: "rejoin", Go: "monthly"},
			end("no", procedure.Rejected),
		},
	}

	g := d.Flowchart()
	var steps, edges []string
	for _, s := range g.Steps {
		steps = append(steps, s.Phase+"/"+s.Group+"/"+s.ID)
	}

	for _, e := range g.Edges {
		edges = append(edges, e.From+map[bool]string{false: ">", true: "<"}[e.Back]+e.To)
		if e.From == "check" && e.To != "no" {
			facts, err := json.Marshal(flow.Facts{Values: flow.Values{{Name: "urgent", Is: flow.Yes}}})
			require.NoError(t, err)
			require.Equal(t, e.To == "quick", e.Applies(procedure.Filing{Facts: facts}), e.To)
		}
	}

	require.Equal(t, []string{
		"check//check", "left/both/left", "left/both/right", "quick//quick", "left//monthly", "report//report",
		"report//done", "check//no",
	}, steps)
	require.ElementsMatch(t, []string{
		">check", "check>no", "check>quick", "check>left", "check>right", "left>monthly", "right>monthly",
		"quick>monthly", "monthly>report", "report<monthly", "report>done",
	}, edges)
}

func TestWhatOnlyAFurtherAnswerLeadsToIsAnException(t *testing.T) {
	g := library.Template("report").Flowchart()
	var exceptions []string
	for _, s := range g.Steps {
		if s.Exception {
			exceptions = append(exceptions, s.ID)
		}
	}
	require.ElementsMatch(t, []string{
		"ruling", "extension", "holding", "street_review", "review", "settled", "refused",
	}, exceptions)
	i := slices.IndexFunc(g.Edges, func(e procedure.GraphEdge) bool { return e.From == "holding" && e.To == "review" })
	require.Equal(t, "已派单", g.Edges[i].Label)
}

func TestAWaitAfterTheApprovalIsNoPartOfItsPhase(t *testing.T) {
	t.Parallel()
	d := newBenefit()
	require.Equal(t, "monthly", d.Flowchart().Step("month").Phase)
	flowtest.Remove(d, "monthly")
	require.Equal(t, "执行", d.Flowchart().Step("month").Phase)
}
