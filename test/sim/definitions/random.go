package definitions

import (
	"fmt"
	"net/http"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/rules"
	"gongzhi/server/definitions"
	"gongzhi/test/sim"
)

// fileRandomDefinition publishes a definition that may open the earlier ones, sometimes tries to close a cycle,
// and files two cases.
func fileRandomDefinition(w *sim.World) {
	l := w.Library()
	applicant := sim.Pick(w, []procedure.Role{procedure.CommunityDirector, procedure.StreetOffice})
	if len(l.Kinds) > 0 {
		applicant = l.Newest(l.Kinds[0]).Starts[0]
	}

	for _, kind := range l.Kinds {
		setRetired(w, kind, false)
	}
	var v definitions.DefinitionView
	w.Admin.Post("/definitions", sim.Object{"file": string(newAuthor(w, applicant).write().Text())}).Into(&v)

	for tries := 0; !w.Publish(v); tries++ { // what is unsound is for the checker to refuse
		if tries > 30 {
			w.Fatalf("definition.refused", "", "no random definition is published")
		}
		v = DraftDefinition(w, v.Kind, newAuthor(w, applicant).write())
	}

	if earlier := l.Kinds[0]; earlier != v.Kind && w.Chance(40) {
		d := *l.Newest(earlier)
		d.Order = slices.Insert(slices.Clone(d.Order), 0, flow.Line{
			Name: fmt.Sprint("again", len(l.Kinds)),
			Open: opening(v.Kind),
		})
		w.Publish(DraftDefinition(w, earlier, &d))
	}

	for range 2 {
		fileDefinition(w, v.Kind)
	}
}

// DraftDefinition saves a definition as the draft of an existing kind.
func DraftDefinition(w *sim.World, kind procedure.Kind, d *flow.Definition) (saved definitions.DefinitionView) {
	var v definitions.DefinitionView
	w.Admin.Get("/definitions/" + string(kind)).Into(&v)
	w.Admin.Do(http.MethodPut, "/definitions/"+string(kind), sim.Object{"revision": v.Revision, "definition": d}).
		Into(&saved)
	return saved
}

func opening(kind procedure.Kind) *flow.Open {
	return &flow.Open{
		Kind: kind,
		Take: map[string]string{"matter": "matter", "amount": "amount", "places": "places"},
		Set:  sim.Object{"sort": "设备"},
	}
}

// author writes a random definition. Its names exist; whether silence is consent, and whether every line is
// reached, is left to chance.
type author struct {
	*sim.World
	def     *flow.Definition
	names   int
	stages  []string    // the stages of the top list, so far
	detours []flow.Line // stages behind the ends, which answers lead to
}

var ownBasis = procedure.Basis{Text: "本区设定", Tag: rules.Default}

func newAuthor(w *sim.World, applicant procedure.Role) *author {
	n := len(w.Library().Kinds)
	return &author{
		World: w,
		def: &flow.Definition{
			Format:  flow.Format,
			Name:    fmt.Sprint("支出审批", n),
			Summary: "随机生成",
			Title:   "{matter}",
			Prefix:  "SJ" + string(rune('A'+n)),
			Starts:  []procedure.Role{applicant},
			Above:   flow.Who{Role: procedure.GovernmentOffice, At: "district"},
			Form: []flow.Field{
				{Name: "matter", Title: "事项", Type: procedure.FieldText},
				{Name: "amount", Title: "金额", Type: procedure.FieldMoney},
				{
					Name:    "sort",
					Title:   "类别",
					Type:    procedure.FieldChoice,
					Choices: []flow.Choice{{Title: "活动"}, {Title: "设备"}, {Title: "工程"}},
				},
				{Name: "urgent", Title: "紧急", Type: procedure.FieldYes},
				{Name: "day", Title: "使用日期", Type: procedure.FieldDate, Optional: true},
				{Name: "places", Title: "社区", Type: procedure.FieldUnits, Level: procedure.Community, Most: 3},
				{Name: "quote", Title: "报价单", Type: procedure.FieldFile, Optional: true},
				{
					Name:     "uses",
					Title:    "用途",
					Type:     procedure.FieldChoices,
					Optional: true,
					Most:     2,
					Choices:  []flow.Choice{{Title: "养老"}, {Title: "托幼"}, {Title: "文体"}},
				},
				{
					Name:     "items",
					Title:    "明细",
					Type:     procedure.FieldRows,
					Optional: true,
					Columns: []flow.Field{
						{Name: "area", Title: "面积", Type: procedure.FieldNumber, Places: 2, Unit: "平方米", Least: 1},
						{Name: "price", Title: "价格", Type: procedure.FieldMoney},
					},
				},
			},
		},
	}
}

func (a *author) name(kind string) string {
	a.names++
	return fmt.Sprint(kind, a.names)
}

func (a *author) write() *flow.Definition {
	d := a.def
	if a.Chance(35) {
		a.addComputed()
	}
	if a.Chance(50) {
		d.Order = append(d.Order, a.correction(""))
		a.stages = append(a.stages, d.Order[0].Name)
	}

	d.Order = append(d.Order, a.approval(true))
	for range a.Between(1, 4) {
		d.Order = append(d.Order, a.lines()...)
	}
	d.Order = slices.Concat(d.Order, []flow.Line{
		{Name: "done", End: &flow.End{State: procedure.Completed, Text: "已批准 {amount}"}},
		{Name: "rejected", End: &flow.End{State: procedure.Rejected, Text: "没有批准"}},
	}, a.detours)
	return d
}

// lines are one step of the order.
func (a *author) lines() []flow.Line {
	if a.Chance(12) {
		return a.lanesWithFields()
	}

	line, kinds := flow.Line{Name: a.name("line"), When: a.condition(30)}, a.Library().Kinds
	switch n := a.Between(0, 13); {
	case n == 0 && a.Chance(50):
		line.Issue = &flow.Issue{Title: "告知书", Text: "{case.number}：{amount}{items}", Signed: "{case.host}"}
	case n == 0:
		line.Copy = &flow.Copy{Who: a.def.Above, Why: "请知悉 {amount}"}
	case n == 1:
		line.Show = &flow.Notice{Title: "公示", Text: "{matter}：{amount}", For: new(a.period()), Basis: ownBasis}
		if a.Chance(70) {
			return a.display(line)
		}
	case n == 2 || n == 3:
		line.Side = []flow.Lane{{Do: []flow.Line{a.approval(false)}}, {Do: []flow.Line{a.approval(false)}}}
	case n == 4:
		inner := a.approval(false)
		inner.When = nil
		inner.Ask.Who = flow.Who{Role: procedure.Witness, At: flow.Unit}
		inner.Ask.Sign = procedure.Single
		line.Each = &flow.Each{Of: "places", Do: []flow.Line{inner}}
	case n == 5: // a jump past an approval
		line.When = a.condition(100)
		passed := a.approval(true)
		after := flow.Line{Name: a.name("line"), Wait: &flow.Wait{Title: "等候", For: new(a.period()), Basis: ownBasis}}
		line.Go = after.Name
		return []flow.Line{line, passed, after}
	case n == 6:
		return []flow.Line{a.correction("")}
	case n == 7: // a stage fills in an amount, and another is asked when that is large
		assessment, field := a.approval(true), a.name("assessed")
		assessment.When = nil
		assessment.Ask.Sign = procedure.Single
		assessment.Ask.Answers = assessment.Ask.Answers[:2]
		assessment.Ask.Who = flow.Who{Role: procedure.StreetCounsel, At: "streets"}
		a.def.Form = append(a.def.Form, flow.Field{
			Name:   field,
			Title:  field,
			Type:   procedure.FieldMoney,
			At:     assessment.Name,
			Within: sim.Pick(a.World, []string{"", "amount"}),
		})
		if a.Chance(50) {
			refusal := verdicts("")[1]
			refusal.Then, refusal.SkipsForm = "", true
			refusal.Answer, refusal.Label = "unassessed", "无法评估"
			assessment.Ask.Answers = slices.Insert(assessment.Ask.Answers, 1, refusal)
		}
		large := a.approval(true)
		large.When = []flow.Test{{Of: field, AtLeast: new(int64(200_000))}}
		return []flow.Line{assessment, large}
	case n == 13:
		return a.systemLines(line)
	case n <= 10 && len(kinds) > 0:
		line.Open = opening(sim.Pick(a.World, kinds))
		return []flow.Line{
			line,
			{Name: a.name("line"), When: []flow.Test{{Of: line.Name, Is: []string{"rejected"}}}, Go: "rejected"},
		}
	default:
		line = a.approval(true)
	}

	return []flow.Line{line}
}

func (a *author) condition(percent int) []flow.Test {
	if !a.Chance(percent) {
		return nil
	}
	test := a.test()
	if a.Chance(20) {
		test.Or = []flow.Test{a.test()}
	}
	return []flow.Test{test}
}

func (a *author) test() flow.Test {
	amount := flow.Test{Of: "amount", AtLeast: new(sim.Pick(a.World, []int64{200_000, 500_000})), Not: a.Chance(20)}
	if a.def.Field("rest") != nil && a.Chance(40) {
		amount.Of = "rest"
		return amount
	}
	return sim.Pick(a.World, []flow.Test{
		amount,
		amount,
		amount,
		{Of: "amount", MoreThan: amount.AtLeast, Not: amount.Not},
		{Of: "sort", Is: []string{"工程"}},
		{Of: "uses", Is: []string{"养老"}, Not: amount.Not},
		{Of: "urgent", Is: []string{flow.Yes}, Not: a.Chance(50)},
		{Of: "day", After: &flow.Gap{N: 3, Unit: calendar.Day}, Not: amount.Not},
	})
}

func (a *author) period() flow.Period {
	return flow.Period{N: a.Between(1, 4), Unit: sim.Pick(a.World, []calendar.Unit{calendar.Workday, calendar.Day})}
}

func (a *author) stage(kind string, who flow.Who, answers ...flow.Answer) flow.Line {
	name := a.name(kind)
	return flow.Line{
		Name: name,
		Ask: &flow.Stage{
			Title:   name,
			Does:    "办理",
			Who:     who,
			Basis:   ownBasis,
			Within:  []flow.Period{a.period()},
			Answers: answers,
		},
	}
}

// correction is a stage at which the applicant corrects his application (补正).
func (a *author) correction(then string) flow.Line {
	l := a.stage("correct", flow.Who{Role: a.def.Starts[0], At: "initiator"}, flow.Answer{
		Answer: procedure.Submit,
		Label:  "提交",
		Then:   then,
	})
	l.Ask.Corrects = true
	return l
}

func verdicts(then string) []flow.Answer {
	return []flow.Answer{
		{Answer: procedure.Agree, Label: "同意", Then: then},
		{Answer: procedure.Object, Label: "不同意", Opinion: true, Danger: true, Then: "rejected"},
	}
}

// approval is a stage that agrees or refuses. In the top list it may also return the matter, or ask for a correction.
func (a *author) approval(top bool) flow.Line {
	l := a.stage("approve", flow.Who{
		Role: sim.Pick(a.World, []procedure.Role{procedure.StreetOffice, procedure.StreetHead, procedure.StreetParty}),
		At:   "streets",
	}, verdicts("")...)
	s := l.Ask
	l.When = a.condition(45)

	if a.Chance(15) {
		s.Who, s.Sign = flow.Who{Role: procedure.DepartmentHead, At: "district"}, sim.Pick(a.World, []procedure.Sign{
			procedure.Any, procedure.All, procedure.InTurn,
		})
		a.narrow(s)
	}

	if !top {
		return l
	}
	if len(a.stages) > 0 && a.Chance(70) {
		s.Back = slices.Compact([]string{a.stages[0], sim.Pick(a.World, a.stages)})
	}

	a.stages = append(a.stages, l.Name)
	if s.Sign != procedure.Single {
		return l
	}

	if a.Chance(35) {
		detour := a.correction(l.Name)
		a.detours, s.Answers = append(a.detours, detour), append(s.Answers, flow.Answer{
			Answer:  procedure.Supplement,
			Label:   "要求补正",
			Opinion: true,
			Then:    detour.Name,
		})
	}

	switch n := a.Between(0, 15); n {
	case 0, 1, 2:
		s.Silence = []string{flow.Onward, "done", "rejected"}[n]
	case 3, 4:
		instead := a.stage("instead", a.def.Above, verdicts("done")...)
		a.detours, s.Silence = append(a.detours, instead), instead.Name
	}

	return l
}
