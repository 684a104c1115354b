package flow

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

func codes(flaws []Flaw) (all []string) {
	for _, f := range flaws {
		all = append(all, f.Code+" "+f.Line+f.Field)
	}
	return all
}

func (d *Definition) insert(before string, lines ...Line) {
	d.Order = slices.Insert(d.Order, lineIndex(d.Order, before), lines...)
}

func ask(name string) Line {
	return Line{
		Name: name,
		Ask: &Stage{
			Title:   name,
			Does:    "办",
			Who:     Who{Role: procedure.Hotline, At: "district"},
			Undated: "不设期限",
			Basis:   own,
			Answers: []Answer{{Answer: procedure.Agree, Label: "同意"}},
		},
	}
}

var own = procedure.Basis{Text: "本区设定", Tag: rules.Default}

// Every mistake is planted in 我要报事, which has none, and is found where it is.
func TestPlantedMistakes(t *testing.T) {
	t.Parallel()
	require.Empty(t, Check(Template("report")).Flaws)
	callback := func(d *Definition) *Answer { return d.Stage("callback").Answer("unsolved") }
	for _, test := range []struct {
		found string
		plant func(d *Definition)
	}{
		// Ways
		{"order.unreachable ruling", func(d *Definition) { d.Stage("sign").Answer("decline").Then = "dispatch" }},
		{
			"order.unreachable grid",
			func(d *Definition) { d.Stage("grid").Answers[1].When = []Test{{Of: "topic", Is: []string{"投诉"}}} },
		},
		{"order.dead_end review", func(d *Definition) { d.Stage("review").Answers[0].Then = "review" }},
		{
			"order.open_end last",
			func(d *Definition) { d.Order = append(d.Order, ask("last")); callback(d).Then = "last" },
		},
		{"order.spin sort", func(d *Definition) { d.Line("complaint").Go = "begin" }},
		{
			"answer.none sign",
			func(d *Definition) {
				d.Stage("sign").Answers[0].When = []Test{{Of: "topic", Is: []string{"投诉"}}}
				d.Stage("sign").Answers[1].When = []Test{{Of: "topic", Is: []string{"日常"}}}
			},
		},
		// Clocks
		{"clock.lost dispatch", func(d *Definition) { callback(d).Clocks = nil }},
		{"clock.lost holding", func(d *Definition) { d.Order = d.Order[1:] }},
		{"clock.held handle", func(d *Definition) { d.Stage("review").Answers[1].Then = "handle" }},
		{"clock.held review", func(d *Definition) { d.Stage("review").Within, d.Stage("review").On = nil, "total" }},
		{"clock.unknown begin", func(d *Definition) { d.Order[0].Clock.Clock = "other" }},
		{"clock.unknown callback", func(d *Definition) { callback(d).Clocks[0].Clock = OwnClock }},
		// Dates
		{"wait.undated sign", func(d *Definition) { d.Stage("sign").Within = nil }},
		{"wait.undated grid", func(d *Definition) { d.Stage("grid").Within = d.Stage("grid").Within[:1] }},
		{
			"wait.undated day",
			func(d *Definition) { d.insert("done", Line{Name: "day", Wait: &Wait{Title: "等", Basis: own}}) },
		},
		{
			"wait.undated day",
			func(d *Definition) {
				d.Public = false
				d.Discreet = nil
				d.Reopen = nil
				d.Form = append(d.Form, Field{
					Name:     "visit",
					Title:    "上门",
					Type:     procedure.FieldDate,
					Optional: true,
				})
				d.Triage = ""
				d.Order = []Line{
					ask("a"),
					{Name: "day", Wait: &Wait{Title: "等", Basis: own, Until: "visit"}},
					*d.Line("refused"),
				}
				d.Field("phone").Only = []string{"a"}
			},
		},
		{"period sign", func(d *Definition) { d.Stage("sign").Within[0].N = 0 }},
		// Who
		{"seat.nobody grid", func(d *Definition) { d.Stage("grid").Who.At = "streets" }},
		{"seat.nobody street", func(d *Definition) { d.Stage("street").Who.At = "initiator" }},
		{"seat.role grid", func(d *Definition) { d.Stage("grid").Who.Role = procedure.Admin }},
		{"text.unknown sign", func(d *Definition) { d.Stage("street").Answers[1].Then = "sign" }},
		{"text.unknown done", func(d *Definition) { d.Line("done").End.Text = "{ruling}" }},
		{"text.unknown done", func(d *Definition) { d.Line("done").End.Text = "{nothing}" }},
		// Names
		{"then.nowhere callback", func(d *Definition) { callback(d).Then = "nowhere" }},
		{"then.nowhere sign", func(d *Definition) { d.Stage("sign").Back = []string{"handle"} }},
		{
			"then.nowhere callback",
			func(d *Definition) {
				d.insert("done", Line{Name: "both", Side: []Lane{{[]Line{ask("inner")}}}})
				callback(d).Then = "inner"
			},
		},
		{"then.aside ruling", func(d *Definition) { d.Stage("ruling").Answers[0].Then = Back }},
		{"then.answer sign", func(d *Definition) { d.Stage("sign").Answers[1].Answer = "sign" }},
		{"when.value complaint", func(d *Definition) { d.Line("complaint").When[0].Is[0] = "表扬" }},
		{"name.twice topic", func(d *Definition) { d.Line("begin").Name = "topic" }},
		{"name.reserved voting", func(d *Definition) { d.Line("begin").Name = "voting" }},
		{"order.verb begin", func(d *Definition) { d.Line("begin").Go = "grid" }},
		// What an office may not have
		{
			"silence extension",
			func(d *Definition) {
				d.Stage("extension").Answers[0].Then, d.Stage("extension").Silence = "", Onward
			},
		},
		{"answer.reason sign", func(d *Definition) { d.Stage("sign").Answer("decline").Opinion = false }},
		{"sign sign", func(d *Definition) { d.Stage("sign").Sign = procedure.All }},
		{"form.private phone", func(d *Definition) { d.Field("phone").Only = nil }},
		{"form.private phone", func(d *Definition) { d.Line("done").End.Text = "{phone}" }},
		{"form.private phone", func(d *Definition) { d.Stage("handle").Corrects = true }},
		{"form.concerned ", func(d *Definition) { d.Concerned = "" }},
		{
			"side.shared both",
			func(d *Definition) {
				second := ask("second")
				second.When = []Test{{Of: "first", Is: []string{"agree"}}}
				d.insert("done", Line{Name: "both", Side: []Lane{{[]Line{ask("first")}}, {[]Line{second}}}})
			},
		},
		{
			"side.shared stops",
			func(d *Definition) {
				d.insert("done", Line{
					Name: "both",
					Side: []Lane{{[]Line{{Name: "stops", Clock: &Act{Do: Stop, Clock: "total"}}}}},
				})
			},
		},
		{
			"order.long monthly",
			func(d *Definition) {
				d.Form = append(
					d.Form,
					Field{
						Name:  "places",
						Title: "各社区",
						Type:  procedure.FieldUnits,
						Level: procedure.Community,
						Most:  100,
					},
					Field{Name: "visits", Title: "走访户数", Type: procedure.FieldNumber, At: "monthly"},
				)
				every := Line{
					Name: "every",
					Every: &Every{
						Period: Period{N: 1, Unit: calendar.Month},
						Times:  12,
						Basis:  own,
						Do:     []Line{ask("monthly")},
					},
				}
				d.insert("done", Line{Name: "each", Each: &Each{"places", []Line{every}}})
			},
		},
	} {
		d := Template("report")
		test.plant(d)
		proof := Check(d)
		require.Contains(t, codes(proof.Flaws), test.found, "%+v", proof.Flaws)
		require.Empty(t, proof.Ways)
		require.NotEmpty(t, d.Words(), "what is wrong can still be read")
		require.NotPanics(t, func() { d.Picture() }, test.found)
	}
}

func TestALostClockIsToldInWords(t *testing.T) {
	t.Parallel()
	d := Template("report")
	d.Stage("callback").Answer("unsolved").Clocks = nil
	require.Equal(t, Flaw{
		Code:    "clock.lost",
		Line:    "dispatch",
		Clock:   "total",
		Message: "「派单」：返回本步骤时「全程时限」已停止计时，须在返回前重新起算",
	}, Check(d).Flaws[0])
}

// Twelve ticks that the order looks at are 4,096 forms: the checker says so instead of working for ever.
func TestTooManyWaysAreRefused(t *testing.T) {
	t.Parallel()
	d := Template("simple")
	for _, c := range "abcdefghijkl" {
		d.Form = append(d.Form, Field{Name: string(c), Title: string(c), Type: procedure.FieldYes})
		d.insert("done", Line{
			Name: "if_" + string(c),
			When: []Test{{Of: string(c), Is: []string{Yes}}},
			Go:   "rejected",
		})
		if c == 'c' {
			require.Empty(t, Check(d).Flaws)
		}
	}
	require.Equal(t, []string{"size "}, codes(Check(d).Flaws))
}

func TestVacantPosts(t *testing.T) {
	t.Parallel()
	d := Template("report")
	require.Empty(t, d.CheckVacancies(func(procedure.Role) bool { return true }))
	require.Empty(t, d.CheckVacancies(func(r procedure.Role) bool {
		return r != procedure.GridWorker
	}), "the director acts")
	d.Stage("grid").Silence = ""
	require.Equal(t, []string{"seat.vacant grid"}, codes(d.CheckVacancies(func(r procedure.Role) bool {
		return r != procedure.GridWorker
	})))
}

// meeting is a template in which the law has fixed a display and a quorum.
func meeting() *Definition {
	d := Template("simple")
	d.Form = append(d.Form, Field{Name: "all", Title: "应到", Type: procedure.FieldNumber, At: "review"},
		Field{Name: "came", Title: "到会", Type: procedure.FieldNumber, At: "review", Within: "all"})

	d.insert(
		"done",
		Line{
			Name: "quorum",
			When: []Test{{Of: "came", Share: &Share{rules.MoreThanHalf, "all"}, Not: true, Fixed: true}},
			Go:   "review",
		},
		Line{
			Name: "hangs",
			Show: &Notice{
				Title: "公开",
				Text:  "{came}人到会",
				For:   &Period{N: 15, Unit: calendar.Day, Fixed: true},
				Basis: own,
			},
		},
	)

	return d
}

func TestAQuorumIsTriedOnBothSides(t *testing.T) {
	t.Parallel()
	d := meeting()
	var told []string
	for _, way := range Check(d).Ways {
		told = append(told, d.Summarize(way))
	}
	require.Contains(t, strings.Join(told, "\n"), "到会：30", "half of 60 is not more than half")
}

func TestAStageWithoutFieldsMayBeDoneByAllUnitsInAllPeriods(t *testing.T) {
	t.Parallel()
	d := Template("report")
	d.Form = append(d.Form, Field{
		Name:  "places",
		Title: "各社区",
		Type:  procedure.FieldUnits,
		Level: procedure.Community,
		Most:  200,
	})

	every := Line{
		Name:  "every",
		Every: &Every{Period: Period{N: 1, Unit: calendar.Month}, Times: 60, Basis: own, Do: []Line{ask("monthly")}},
	}
	d.insert("done", Line{Name: "each", Each: &Each{"places", []Line{every}}})
	require.NotContains(t, codes(Check(d).Flaws), "order.long monthly")
}
