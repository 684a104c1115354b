package flow_test

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/internal/procedure/flow/yamlfile"
)

// waysOf returns the edges of g that lead forward and not to the step no, as from>to and their label.
func waysOf(g *procedure.Graph) (ways []string) {
	for _, e := range g.Edges {
		if !e.Back && e.To != "no" {
			ways = append(ways, strings.TrimSpace(e.From+">"+e.To+" "+e.Label))
		}
	}
	return ways
}

func stageWhen(name string, when ...flow.Test) flow.Line {
	return flow.Line{
		Name: name,
		When: when,
		Ask:  &flow.Stage{Title: name, Answers: []flow.Answer{{Answer: procedure.Agree, Label: "同意"}}},
	}
}

func orderWithSum(lines ...flow.Line) *flow.Definition {
	return &flow.Definition{
		Format: flow.Format,
		Order:  append(lines, flow.Line{Name: "done", End: &flow.End{State: procedure.Completed}}),
		Form: []flow.Field{
			{Name: "sum", Title: "金额", Type: procedure.FieldMoney},
			{Name: "days", Title: "天数", Type: procedure.FieldNumber},
			{Name: "urgent", Title: "紧急", Type: procedure.FieldYes},
			{
				Name:    "kind",
				Title:   "类别",
				Type:    procedure.FieldChoice,
				Choices: []flow.Choice{{Title: "事假"}, {Title: "病假"}},
			},
		},
	}
}

func TestConditionsAreDrawnAsBranches(t *testing.T) {
	t.Parallel()
	over := func(yuan int64) flow.Test { return flow.Test{Of: "sum", MoreThan: new(100 * yuan)} }
	upTo := func(yuan int64) flow.Test { return flow.Test{Of: "sum", MoreThan: new(100 * yuan), Not: true} }

	urgent := flow.Test{Of: "urgent", Is: []string{flow.Yes}}
	correcting := stageWhen("a", upTo(2000))
	correcting.Ask.Corrects = true
	for name, test := range map[string]struct {
		lines []flow.Line
		ways  []string
	}{
		"tiers, with a copy between them": {
			[]flow.Line{
				stageWhen("a", upTo(2000)),
				{Name: "copy", When: []flow.Test{over(1000)}, Copy: &flow.Copy{}},
				stageWhen("b", over(2000)),
			},
			[]string{">a 不超过 2,000 元", ">b 超过 2,000 元", "a>done", "b>done"},
		},
		"cumulative tiers": {
			[]flow.Line{stageWhen("a", over(2000)), stageWhen("b", over(5000))},
			[]string{">a 超过 2,000 元", ">done 不超过 2,000 元", "a>b 超过 5,000 元", "a>done 超过 2,000 元，不超过 5,000 元", "b>done"},
		},
		"a gap between tiers": {
			[]flow.Line{stageWhen("a", upTo(500)), stageWhen("b", over(2000))},
			[]string{">a 不超过 500 元", ">b 超过 2,000 元", ">done 超过 500 元，不超过 2,000 元", "a>done", "b>done"},
		},
		"a stage that may change the amount": {
			[]flow.Line{correcting, stageWhen("b", over(2000))},
			[]string{">a 不超过 2,000 元", ">b 超过 2,000 元", "a>b 超过 2,000 元", "a>done 不超过 2,000 元", "b>done"},
		},
		"choices": {
			[]flow.Line{
				stageWhen("a", flow.Test{Of: "kind", Is: []string{"事假"}}),
				stageWhen("b", flow.Test{Of: "kind", Is: []string{"病假"}}),
			},
			[]string{">a 「类别」是事假", ">b 「类别」是病假", "a>done", "b>done"},
		},
		"two subjects": {
			[]flow.Line{stageWhen("a", urgent), stageWhen("b", flow.Test{Of: "days", AtLeast: new(int64(3))})},
			[]string{">a 「紧急」已勾选", ">b 天数达到 3", ">done 其他情况", "a>b 天数达到 3", "a>done 天数低于 3", "b>done"},
		},
		"a second condition that covers the rest": {
			[]flow.Line{
				stageWhen("a", urgent),
				stageWhen("b", flow.Test{
					Of:      "days",
					AtLeast: new(int64(3)),
					Or:      []flow.Test{{Of: "urgent", Is: []string{flow.Yes}, Not: true}},
				}),
			},
			[]string{">a 「紧急」已勾选", ">b 「天数」达到 3，或者「紧急」未勾选", "a>b 「天数」达到 3，或者「紧急」未勾选", "a>done 其他情况", "b>done"},
		},
		"the same two tests twice": {
			[]flow.Line{stageWhen("a", urgent, over(1)), stageWhen("b", urgent, over(1))},
			[]string{">a 「紧急」已勾选并且「金额」超过 1.00 元", ">done 其他情况", "a>b 「紧急」已勾选并且「金额」超过 1.00 元", "b>done"},
		},
	} {
		require.Equal(t, test.ways, waysOf(orderWithSum(test.lines...).Flowchart()), name)
	}
}

func TestThePictureOfTiersSaysWhoSigns(t *testing.T) {
	t.Parallel()
	file, err := os.ReadFile("testdata/spending.yaml")
	require.NoError(t, err)
	d, err := yamlfile.Read(file)
	require.NoError(t, err)

	g := d.Picture().Graph
	var tiers []string
	for _, e := range g.Edges {
		to := g.Step(e.To)
		if e.From == "@start" {
			tiers = append(tiers, to.Phase+"/"+e.Label+"/"+to.Title)
		} else if to.When != "" {
			require.True(t, e.Back && g.Step(e.From).Title == "补正", "%+v", e)
		}
	}

	require.Equal(t, []string{
		"按条件审批/低于 500 元/办公室主任审批",
		"按条件审批/达到 500 元，低于 3,000 元/分管领导审批",
		"按条件审批/达到 3,000 元，低于 50,000 元/主任审批",
		"按条件审批/达到 50,000 元/党工委会议决定",
	}, tiers)
}

func TestACaseReturnsToTheTierThatSentIt(t *testing.T) {
	t.Parallel()
	over := flow.Test{Of: "sum", MoreThan: new(int64(100))}
	upTo := flow.Test{Of: "sum", MoreThan: new(int64(100)), Not: true}
	targets := func(from string, d *flow.Definition) (all []string) {
		for _, e := range d.Picture().Graph.Edges {
			if e.From == from && !strings.HasSuffix(e.To, flow.DroppedSuffix) {
				all = append(all, e.To)
			}
		}
		return all
	}
	low, high := stageWhen("low", upTo), stageWhen("high", over)
	high.Ask.Supplement = &flow.Supplement{Then: "high"}
	require.Equal(t, []string{"high"}, targets("high_supply", orderWithSum(low, high)))

	low.Ask.Supplement, high.Ask.Supplement = &flow.Supplement{Then: "low"}, &flow.Supplement{Then: "low"}
	require.Equal(t, []string{"low", "high"}, targets("low_supply", orderWithSum(low, high)),
		"both tiers ask for this correction")

	asking, extend := stageWhen("high", over), stageWhen("extend")
	asking.Ask.Answers = append(
		asking.Ask.Answers,
		flow.Answer{Answer: "delay", Label: "申请延期", Then: "extend", Aside: true},
	)
	extend.Ask.Answers[0].Then = flow.Back
	d := orderWithSum(stageWhen("low", upTo), asking)
	d.Order = append(d.Order, extend)
	require.Equal(t, []string{"high"}, targets("extend", d))
}

func TestAStageWithTheTitleOfATierKeepsItsPhase(t *testing.T) {
	t.Parallel()
	low := stageWhen("low", flow.Test{Of: "sum", MoreThan: new(int64(100)), Not: true})
	low.Ask.Supplement = &flow.Supplement{}
	later := stageWhen("later")
	later.Ask.Title = low.Ask.Title
	g := orderWithSum(
		low,
		stageWhen("high", flow.Test{Of: "sum", MoreThan: new(int64(100))}),
		stageWhen("between"),
		later,
	).
		Picture().
		Graph
	require.Equal(t, g.Step("high").Phase, g.Step("low").Phase)
	require.Equal(t, g.Step("high").Phase, g.Step("low_supply").Phase)
	require.Equal(t, "low", g.Step("later").Phase)
	require.NotEqual(t, "low", g.Step("low").Phase)
}

func TestThePictureOfSubsistenceLeadsToItsApproval(t *testing.T) {
	t.Parallel()
	g := library.Template("subsistence").Picture().Graph
	require.Subset(t, waysOf(&g), []string{
		"posted>recheck 有异议", "posted>confirm 其他情况", "visit>confirm", "confirm>decision",
		"adjust>stopped 每月低保金不超过 0 元等", "periodic>due 其他情况",
	})
	require.False(t, slices.ContainsFunc(g.Edges, func(e procedure.GraphEdge) bool {
		return e.From == "periodic" && e.To == "relisted"
	}))

	for _, id := range []string{"means", "posted", "confirm", "decision", "periodic", "done"} {
		require.False(t, g.Step(id).Exception, id)
	}
	for _, id := range []string{"recheck", "excess", "reported"} {
		require.True(t, g.Step(id).Exception, id)
	}
}

func TestThePictureOfEveryTemplateHasAWayToEachLineThatIsNoJump(t *testing.T) {
	t.Parallel()
	for _, name := range library.Templates() {
		d := library.Template(name)
		g := d.Picture().Graph
		for _, l := range d.Lines() {
			isDrawn := slices.ContainsFunc(g.Edges, func(e procedure.GraphEdge) bool {
				return g.Step(e.To).Line == l.Name
			})
			require.Equal(t, l.Go == "", isDrawn, "%s: %s", name, l.Name)
		}
	}
}

func TestATemplateIsDrawnWithAWayRoundItsApprovalsOnlyIfACaseTakesIt(t *testing.T) {
	t.Parallel()
	var bypassed []string
	for _, name := range library.Templates() {
		d := library.Template(name).Expand()
		approves := func(line string) bool {
			return d.Stage(line) != nil && slices.ContainsFunc(d.Stage(line).Answers, flow.Answer.Agrees)
		}
		completes := func(line string) bool {
			return d.Line(line) != nil && d.Line(line).End != nil && d.Line(line).End.State == procedure.Completed
		}
		g := library.Template(name).Picture().Graph
		round := flow.ReachFrom("@start", slices.DeleteFunc(g.Edges, func(e procedure.GraphEdge) bool {
			return approves(e.From)
		}))
		if slices.ContainsFunc(round, approves) &&
			slices.ContainsFunc(round, func(id string) bool { return completes(g.Step(id).Line) }) {
			bypassed = append(bypassed, name)
		}
	}

	require.Equal(t, []string{"report"}, bypassed, "only a report can be completed without an approval")
}

func TestAFaultyDraftHasAPicture(t *testing.T) {
	t.Parallel()
	require.Equal(t, []string{"@start>@unfinished"}, waysOf(&(&flow.Definition{}).Picture().Graph))

	astray := stageWhen("a")
	astray.Ask.Supplement = &flow.Supplement{}
	astray.Ask.Answers = append(astray.Ask.Answers, flow.Answer{Answer: procedure.Object, Then: "gone"})
	d := &flow.Definition{Order: []flow.Line{{Name: "both", Side: []flow.Lane{{Do: []flow.Line{astray}}, {}}}}}
	p := d.Picture()
	require.Equal(t, "a", p.Graph.Step("a_supply").Line)
	require.Subset(t, p.Openings, []flow.Opening{
		{From: "@start", To: "both", List: nil},
		{From: "both", To: "a", List: new(0)},
		{From: "both", To: "@unfinished", List: new(1)},
		{From: "a", To: "@unfinished", List: nil},
	})

	require.Empty(t, orderWithSum(flow.Line{Name: "circle", Go: "circle"}).Picture().Graph.Edges)
	require.Nil(t, orderWithSum(stageWhen("a"), stageWhen("a")).Picture())
}

func TestJumpsThatMeetAgainDoNotMultiplyTheWays(t *testing.T) {
	t.Parallel()
	var lines []flow.Line
	for i := range 50 {
		when := []flow.Test{{Of: "urgent", Is: []string{flow.Yes}}, {Of: "days", AtLeast: new(int64(i))}}
		lines = append(lines, flow.Line{
			Name: fmt.Sprint("jump", i),
			When: when,
			Go:   fmt.Sprint("copy", i),
		}, flow.Line{Name: fmt.Sprint("copy", i), Copy: &flow.Copy{}})
	}
	require.Equal(t, []string{">done"}, waysOf(orderWithSum(lines...).Flowchart()))
}
