package interpreter_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/checker"
	"gongzhi/internal/procedure/flow/yamlfile"
	"gongzhi/rules"
	"gongzhi/test/need"
	"gongzhi/workflows/interpreter"
	wt "gongzhi/workflows/workflowtest"
)

// Random definitions go to the checker and to the workflow, which must say the same of them.

// author writes a definition whose names exist. Whether its ways are sound is left to chance.
type author struct {
	*rapid.T
	lines  int
	stages []string
	fields []flow.Field // of stages in lanes
}

var ownBasis = procedure.Basis{Text: "试办", Tag: rules.Default}

func (a *author) upTo(n int) int { return rapid.IntRange(0, n).Draw(a.T, "n") }

// rarely is true about once in n times, and shrinks to false.
func (a *author) rarely(n int) bool {
	return rapid.Uint16().Draw(a.T, "chance")%uint16(n) == uint16(n-1)
}

func oneOf[T any](a *author, all ...T) T { return rapid.SampledFrom(all).Draw(a.T, "one") }

func (a *author) period() flow.Period {
	return flow.Period{N: 1 + a.upTo(4), Unit: oneOf(a, calendar.Workday, calendar.Hour, calendar.Day)}
}

func (a *author) when() []flow.Test {
	switch {
	case len(a.fields) > 0 && a.rarely(3):
		return []flow.Test{{Of: oneOf(a, a.fields...).Name, AtLeast: new(int64(5)), Not: a.rarely(3)}}
	case !a.rarely(5):
		return nil
	case len(a.stages) > 0 && a.rarely(2):
		return []flow.Test{{Of: oneOf(a, a.stages...), Is: []string{"agree"}, Not: a.rarely(2)}}
	}

	test := a.test()
	if a.rarely(4) {
		test.Or = []flow.Test{a.test()}
	}
	if a.rarely(4) {
		return []flow.Test{test, a.test()}
	}

	return []flow.Test{test}
}

func (a *author) test() flow.Test {
	test := oneOf(
		a,
		flow.Test{Of: "class", Is: []string{"急"}},
		flow.Test{Of: "cost", AtLeast: new(int64(20_000_000))},
		flow.Test{Of: "quota", MoreThan: new(int64(19_999_999))},
		flow.Test{Of: "cost", Share: &flow.Share{Ratio: rules.MoreThanHalf, Of: "quota"}},
		flow.Test{Of: "born", Before: &flow.Gap{N: 80, Unit: calendar.Year}},
	)
	test.Not = a.rarely(3)
	return test
}

func (a *author) act() flow.Act {
	return flow.Act{
		Do:    oneOf(a, flow.Start, flow.Stop, flow.Extend, flow.Pause, flow.Resume),
		Clock: "total",
		By:    new(a.period()),
		Why:   "试办",
	}
}

// list may lead to its own lines and to those around it. each: it is done for every unit; nested: within another.
func (a *author) list(around []string, depth int, each bool) []flow.Line {
	list := make([]flow.Line, 1+a.upTo(3-depth))
	for i := range list {
		a.lines++
		list[i].Name = fmt.Sprint("l", a.lines)
		around = append(slices.Clip(around), list[i].Name)
	}

	for i := range list {
		l, verb := &list[i], a.upTo(13)
		if depth == 0 && i == 0 { // random officials need somebody to begin with
			l.Ask = a.stage(list, i, around, depth, each)
			continue
		}
		switch l.When = a.when(); {
		case verb == 4 && depth < 2:
			l.Side = []flow.Lane{{Do: a.list(around, depth+1, each)}, {Do: a.list(around, depth+1, each)}}
		case verb == 5 && depth < 2 && !each:
			l.Each = &flow.Each{Of: "places", Do: a.list(around, depth+1, true)}
		case verb == 6 && depth == 0:
			l.Every = &flow.Every{
				Period:   flow.Period{N: 2, Unit: calendar.Day},
				Times:    2,
				Basis:    ownBasis,
				Separate: !a.rarely(3),
				Do:       a.list(around, depth+1, each),
			}
		case verb == 7:
			l.Show = &flow.Notice{
				Title: "公示",
				Text:  "<{" + oneOf(a, append([]string{"class"}, a.stages...)...) + "}>",
				For:   new(a.period()),
				Basis: ownBasis,
			}
		case verb == 8:
			l.Wait = &flow.Wait{Title: "等", For: new(a.period()), Basis: ownBasis}
		case verb == 9 && depth == 0:
			l.Clock = new(a.act())
		case verb == 10 && len(l.When) > 0:
			l.Go = oneOf(a, around...)
		case verb == 11 && len(l.When) > 0:
			l.End = &flow.End{State: procedure.Rejected, Text: l.Name}
		default:
			l.Ask = a.stage(list, i, around, depth, each)
		}
	}

	return list
}

func (a *author) stage(list []flow.Line, index int, around []string, depth int, each bool) *flow.Stage {
	stage := &flow.Stage{
		Title:   list[index].Name,
		Does:    "办",
		Basis:   ownBasis,
		Who:     flow.Who{Role: procedure.StreetOffice, At: "initiator"},
		Within:  []flow.Period{a.period()},
		Answers: []flow.Answer{{Answer: procedure.Agree, Label: "同意"}},
	}

	other := flow.Answer{Answer: procedure.Object, Label: "不同意", Then: oneOf(a, around...), When: a.when()}
	switch {
	case each:
		stage.Who = flow.Who{Role: procedure.CommunityDirector, At: flow.Unit}
	case a.rarely(4):
		stage.Who, stage.Sign = flow.Who{
			Role: procedure.StreetOffice,
			At:   "district",
		}, oneOf(a, procedure.Any, procedure.All, procedure.InTurn)
		if a.rarely(2) {
			stage.Who.Units = []flow.NamedUnit{{Code: "XW-02", Name: "望潮街道"}, {Code: "XW-01", Name: "梧桐里街道"}}
		}
		if a.rarely(3) {
			stage.Sign, stage.Quorum = procedure.ByQuorum, &procedure.Quorum{Count: oneOf[int64](a, 1, 2)}
		}
	case a.rarely(12) && a.lines > 1:
		stage.Who = flow.Who{At: "handler"}
	case a.rarely(3):
		stage.Answers[0].Names = &flow.Naming{As: "handler", Role: procedure.Supervision}
	case a.rarely(4) && index > 0 && list[index-1].Ask != nil: // the stage before may ask this one meanwhile
		list[index-1].Ask.Answers = append(list[index-1].Ask.Answers, flow.Answer{
			Answer: "aside",
			Label:  "先问",
			Aside:  true,
			Then:   list[index].Name,
		})
		other.Then, other.Clocks = flow.Back, []flow.Act{{Do: flow.Extend, Clock: flow.OwnClock, By: new(a.period())}}
	}

	if depth == 0 && a.rarely(8) {
		other.Clocks = append(other.Clocks, a.act())
	}
	if depth == 0 && a.rarely(8) {
		stage.Within, stage.On = nil, "total"
	}
	if !a.rarely(3) {
		stage.Answers = append(stage.Answers, other)
	}
	if index > 0 && list[index-1].Ask != nil && a.rarely(2) {
		stage.Back = []string{list[index-1].Name}
	}
	if a.rarely(6) {
		stage.Silence = oneOf(a, append([]string{flow.Onward}, around...)...)
	}

	if depth > 0 && stage.Sign == procedure.Single && a.rarely(2) {
		a.fields = append(a.fields, flow.Field{
			Name:     "of_" + stage.Title,
			Title:    stage.Title,
			Type:     procedure.FieldNumber,
			Optional: true,
			At:       stage.Title,
		})
	}

	a.stages = append(a.stages, list[index].Name)
	return stage
}

func anyDefinition(t *rapid.T) (*flow.Definition, []string) {
	a := &author{T: t}
	order := a.list([]string{"done"}, 0, false)
	a.takeObjections(order)

	return &flow.Definition{
		Format:  flow.Format,
		Name:    "试办",
		Summary: "试办",
		Prefix:  "SB",
		Title:   "试办",
		Starts:  []procedure.Role{procedure.StreetOffice},
		Above:   flow.Who{Role: procedure.GovernmentOffice, At: "district"},
		Pauses:  procedure.AdmissionOffice,
		Form: append([]flow.Field{
			{
				Name:    "class",
				Title:   "类别",
				Type:    procedure.FieldChoice,
				Choices: []flow.Choice{{Title: "缓"}, {Title: "急"}},
			},
			{Name: "quota", Title: "额度", Type: procedure.FieldMoney},
			{Name: "cost", Title: "预算", Type: procedure.FieldMoney, Within: "quota"},
			{Name: "born", Title: "出生日期", Type: procedure.FieldDate},
			{Name: "places", Title: "社区", Type: procedure.FieldUnits, Level: procedure.Community},
		}, a.fields...),
		Clocks: []flow.Clock{{
			Name:   "total",
			Title:  "全程",
			Within: []flow.Period{a.period()},
			Basis:  ownBasis,
			Late:   &flow.Copy{Who: flow.Who{Role: procedure.Supervision, At: "district"}, Why: "督办"},
		}},
		Order: slices.Concat([]flow.Line{{Name: "begin", Clock: &flow.Act{Do: flow.Start, Clock: "total"}}}, order,
			[]flow.Line{{Name: "done", End: &flow.End{State: procedure.Completed, Text: "done"}}}),
	}, a.stages
}

// Every way that the checker finds is played with the same answers to the same stages, and to the same end.
func TestProperty_ProvenWaysHappen(t *testing.T) {
	t.Parallel()
	need.Time(t)
	compared := 0

	rapid.Check(t, func(t *rapid.T) {
		for range 2 { // half of them have a flaw
			d, _ := anyDefinition(t)
			for _, way := range checker.Check(d).Ways {
				events := rehearse(t, d, way)
				if !way.Raced {
					file, _ := yamlfile.Write(d)
					require.Equal(t, planned(d, way), said(events), "%s", file)
					require.Equal(t, d.Line(way.End).End.Text,
						wt.Payload[procedure.Closed](events[len(events)-1]).Outcome.Result, "%s", file)
					compared++
				}
			}
		}
	})

	t.Logf("%d ways", compared)
	require.Greater(t, compared, 100)
}

// Whatever officials do to a definition that is proven, nothing happens that the checker has ruled out.
func TestProperty_NothingUnprovenHappens(t *testing.T) {
	t.Parallel()
	need.Time(t)
	played := 0

	rapid.Check(t, func(t *rapid.T) {
		d, stages := anyDefinition(t)
		flaws := checker.Check(d).Flaws
		if slices.ContainsFunc(flaws, func(f flow.Flaw) bool { return f.Code != "order.unreachable" }) {
			return
		}

		played++
		sums := rapid.SampledFrom([]int64{0, 10_000_000, 19_999_999, 20_000_000, 40_000_000})
		quota := sums.Draw(t, "quota")

		form := flow.Values{
			{Name: "class", Is: rapid.SampledFrom([]string{"缓", "急"}).Draw(t, "class")},
			{Name: "quota", Is: fmt.Sprint(quota)},
			{Name: "cost", Is: fmt.Sprint(min(quota, sums.Draw(t, "cost")))},
			{Name: flow.FiledOn, Is: "2026-09-07"},
			{Name: "born", Is: rapid.SampledFrom([]string{"1946-09-07", "1946-09-08"}).Draw(t, "born")},
			unitsValue("places", "0101", "0201"),
		}
		for _, e := range wt.PlayRandomly(t, interpreter.Flow, flowFiling(d, wt.Street("XW-01"), form), stages) {
			switch e.Type {
			case procedure.StageEntered:
				stage := wt.Payload[procedure.Entered](e).Stage
				require.False(t, slices.ContainsFunc(flaws, func(f flow.Flaw) bool {
					return f.Line == stage && strings.HasSuffix(f.Message, "这一步")
				}), stage)
			case procedure.NoticePosted:
				require.NotEqual(t, "<>", wt.Payload[procedure.Posted](e).Text, "a variable without a value")
			case procedure.ClockStarted:
				k := wt.Payload[procedure.Clocked](e)
				require.True(t, k.Clock != "total" || k.Title == "全程", "a stage has found its clock stopped")
			case procedure.CaseClosed:
				require.NotEmpty(t, wt.Payload[procedure.Closed](e).Outcome.Result, "the order has run out")
			}
		}
	})

	t.Logf("%d definitions", played)
	require.Greater(t, played, 10)
}
