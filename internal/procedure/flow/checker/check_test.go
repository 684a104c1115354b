package checker

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/flowtest"
	"gongzhi/internal/procedure/flow/library"
)

// Every mistake is planted in 我要报事, which has none, and is found where it is.
func TestPlantedMistakes(t *testing.T) {
	t.Parallel()
	require.Empty(t, Check(library.Template("report")).Flaws)
	callback := func(d *flow.Definition) *flow.Answer { return d.Stage("callback").Answer("unsolved") }
	for _, test := range []struct {
		found string
		plant func(d *flow.Definition)
	}{
		// Ways
		{"order.unreachable ruling", func(d *flow.Definition) { d.Stage("sign").Answer("decline").Then = "dispatch" }},
		{
			"order.unreachable grid",
			func(d *flow.Definition) {
				d.Stage("grid").Answers[1].When = []flow.Test{{Of: "topic", Is: []string{"投诉"}}}
			},
		},
		{"order.dead_end review", func(d *flow.Definition) { d.Stage("review").Answers[0].Then = "review" }},
		{
			"order.open_end last",
			func(d *flow.Definition) { d.Order = append(d.Order, flowtest.Ask("last")); callback(d).Then = "last" },
		},
		{"order.spin sort", func(d *flow.Definition) { d.Line("complaint").Go = "begin" }},
		{
			"answer.none sign",
			func(d *flow.Definition) {
				d.Stage("sign").Answers[0].When = []flow.Test{{Of: "topic", Is: []string{"投诉"}}}
				d.Stage("sign").Answers[1].When = []flow.Test{{Of: "topic", Is: []string{"日常"}}}
			},
		},
		// Clocks
		{"clock.lost dispatch", func(d *flow.Definition) { callback(d).Clocks = nil }},
		{"clock.lost holding", func(d *flow.Definition) { d.Order = d.Order[1:] }},
		{"clock.held handle", func(d *flow.Definition) { d.Stage("review").Answers[1].Then = "handle" }},
		{
			"clock.held review",
			func(d *flow.Definition) { d.Stage("review").Within, d.Stage("review").On = nil, "total" },
		},
		{"clock.unknown begin", func(d *flow.Definition) { d.Order[0].Clock.Clock = "other" }},
		{"clock.unknown callback", func(d *flow.Definition) { callback(d).Clocks[0].Clock = flow.OwnClock }},
		// Dates
		{"wait.undated sign", func(d *flow.Definition) { d.Stage("sign").Within = nil }},
		{"wait.undated grid", func(d *flow.Definition) { d.Stage("grid").Within = d.Stage("grid").Within[:1] }},
		{
			"wait.undated day",
			func(d *flow.Definition) {
				flowtest.Insert(d, "done", flow.Line{Name: "day", Wait: &flow.Wait{Title: "等", Basis: flowtest.Own}})
			},
		},
		{
			"wait.undated day",
			func(d *flow.Definition) {
				d.Public = false
				d.Discreet = nil
				d.Reopen = nil
				d.Form = append(d.Form, flow.Field{
					Name:     "visit",
					Title:    "上门",
					Type:     procedure.FieldDate,
					Optional: true,
				})
				d.Triage = ""
				d.Order = []flow.Line{
					flowtest.Ask("a"),
					{Name: "day", Wait: &flow.Wait{Title: "等", Basis: flowtest.Own, Until: "visit"}},
					*d.Line("refused"),
				}
				d.Field("phone").Only = []string{"a"}
			},
		},
		{"period sign", func(d *flow.Definition) { d.Stage("sign").Within[0].N = 0 }},
		// Who
		{"seat.nobody grid", func(d *flow.Definition) { d.Stage("grid").Who.At = "streets" }},
		{"seat.nobody street", func(d *flow.Definition) { d.Stage("street").Who.At = "initiator" }},
		{"seat.role grid", func(d *flow.Definition) { d.Stage("grid").Who.Role = procedure.Admin }},
		{"text.unknown sign", func(d *flow.Definition) { d.Stage("street").Answers[1].Then = "sign" }},
		{"text.unknown done", func(d *flow.Definition) { d.Line("done").End.Text = "{ruling}" }},
		{"text.unknown done", func(d *flow.Definition) { d.Line("done").End.Text = "{nothing}" }},
		// Names
		{"then.nowhere callback", func(d *flow.Definition) { callback(d).Then = "nowhere" }},
		{"then.nowhere sign", func(d *flow.Definition) { d.Stage("sign").Back = []string{"handle"} }},
		{
			"then.nowhere callback",
			func(d *flow.Definition) {
				flowtest.Insert(d, "done", flow.Line{
					Name: "both",
					Side: []flow.Lane{{Do: []flow.Line{flowtest.Ask("inner")}}},
				})
				callback(d).Then = "inner"
			},
		},
		{"then.aside ruling", func(d *flow.Definition) { d.Stage("ruling").Answers[0].Then = flow.Back }},
		{"then.answer sign", func(d *flow.Definition) { d.Stage("sign").Answers[1].Answer = "sign" }},
		{"when.value complaint", func(d *flow.Definition) { d.Line("complaint").When[0].Is[0] = "表扬" }},
		{"name.twice topic", func(d *flow.Definition) { d.Line("begin").Name = "topic" }},
		{"name.reserved voting", func(d *flow.Definition) { d.Line("begin").Name = "voting" }},
		{"order.verb begin", func(d *flow.Definition) { d.Line("begin").Go = "grid" }},
		// What an office may not have
		{
			"silence extension",
			func(d *flow.Definition) {
				d.Stage("extension").Answers[0].Then, d.Stage("extension").Silence = "", flow.Onward
			},
		},
		{"answer.reason sign", func(d *flow.Definition) { d.Stage("sign").Answer("decline").Opinion = false }},
		{"sign sign", func(d *flow.Definition) { d.Stage("sign").Sign = procedure.All }},
		{"form.private phone", func(d *flow.Definition) { d.Field("phone").Only = nil }},
		{"form.private phone", func(d *flow.Definition) { d.Line("done").End.Text = "{phone}" }},
		{"form.private phone", func(d *flow.Definition) { d.Stage("handle").Corrects = true }},
		{"form.concerned ", func(d *flow.Definition) { d.Concerned = "" }},
		{
			"side.shared both",
			func(d *flow.Definition) {
				second := flowtest.Ask("second")
				second.When = []flow.Test{{Of: "first", Is: []string{"agree"}}}
				flowtest.Insert(d, "done", flow.Line{
					Name: "both",
					Side: []flow.Lane{{Do: []flow.Line{flowtest.Ask("first")}}, {Do: []flow.Line{second}}},
				})
			},
		},
		{
			"side.shared stops",
			func(d *flow.Definition) {
				flowtest.Insert(d, "done", flow.Line{
					Name: "both",
					Side: []flow.Lane{
						{Do: []flow.Line{{Name: "stops", Clock: &flow.Act{Do: flow.Stop, Clock: "total"}}}},
					},
				})
			},
		},
		{
			"order.long monthly",
			func(d *flow.Definition) {
				d.Form = append(
					d.Form,
					flow.Field{
						Name:  "places",
						Title: "各社区",
						Type:  procedure.FieldUnits,
						Level: procedure.Community,
						Most:  100,
					},
					flow.Field{Name: "visits", Title: "走访户数", Type: procedure.FieldNumber, At: "monthly"},
				)
				every := flow.Line{
					Name: "every",
					Every: &flow.Every{
						Period: flow.Period{N: 1, Unit: calendar.Month},
						Times:  12,
						Basis:  flowtest.Own,
						Do:     []flow.Line{flowtest.Ask("monthly")},
					},
				}
				flowtest.Insert(d, "done", flow.Line{
					Name: "each",
					Each: &flow.Each{Of: "places", Do: []flow.Line{every}},
				})
			},
		},
	} {
		d := library.Template("report")
		test.plant(d)
		proof := Check(d)
		require.Contains(t, flowtest.Codes(proof.Flaws), test.found, "%+v", proof.Flaws)
		require.Empty(t, proof.Ways)
		require.NotEmpty(t, d.Words(), "what is wrong can still be read")
		require.NotPanics(t, func() { d.Picture() }, test.found)
	}
}

func TestALostClockIsToldInWords(t *testing.T) {
	t.Parallel()
	d := library.Template("report")
	d.Stage("callback").Answer("unsolved").Clocks = nil
	require.Equal(t, flow.Flaw{
		Code:    "clock.lost",
		Line:    "dispatch",
		Clock:   "total",
		Message: "「派单」：返回本步骤时「全程时限」已停止计时，须在返回前重新起算",
	}, Check(d).Flaws[0])
}

// Twelve ticks that the order looks at are 4,096 forms: the checker says so instead of working for ever.
func TestTooManyWaysAreRefused(t *testing.T) {
	t.Parallel()
	d := library.Template("simple")
	for _, c := range "abcdefghijkl" {
		d.Form = append(d.Form, flow.Field{Name: string(c), Title: string(c), Type: procedure.FieldYes})
		flowtest.Insert(d, "done", flow.Line{
			Name: "if_" + string(c),
			When: []flow.Test{{Of: string(c), Is: []string{flow.Yes}}},
			Go:   "rejected",
		})
		if c == 'c' {
			require.Empty(t, Check(d).Flaws)
		}
	}
	require.Equal(t, []string{"size "}, flowtest.Codes(Check(d).Flaws))
}

func TestVacantPosts(t *testing.T) {
	t.Parallel()
	d := library.Template("report")
	require.Empty(t, CheckVacancies(d, func(procedure.Role) bool { return true }))
	require.Empty(t, CheckVacancies(d, func(r procedure.Role) bool {
		return r != procedure.GridWorker
	}), "the director acts")
	d.Stage("grid").Silence = ""
	require.Equal(t, []string{"seat.vacant grid"}, flowtest.Codes(CheckVacancies(d, func(r procedure.Role) bool {
		return r != procedure.GridWorker
	})))
}

func TestAQuorumIsTriedOnBothSides(t *testing.T) {
	t.Parallel()
	d := flowtest.Meeting()
	var told []string
	for _, way := range Check(d).Ways {
		told = append(told, d.Summarize(way))
	}
	require.Contains(t, strings.Join(told, "\n"), "到会：30", "half of 60 is not more than half")
}

func TestAStageWithoutFieldsMayBeDoneByAllUnitsInAllPeriods(t *testing.T) {
	t.Parallel()
	d := library.Template("report")
	d.Form = append(d.Form, flow.Field{
		Name:  "places",
		Title: "各社区",
		Type:  procedure.FieldUnits,
		Level: procedure.Community,
		Most:  200,
	})

	every := flow.Line{
		Name: "every",
		Every: &flow.Every{
			Period: flow.Period{N: 1, Unit: calendar.Month},
			Times:  60,
			Basis:  flowtest.Own,
			Do:     []flow.Line{flowtest.Ask("monthly")},
		},
	}
	flowtest.Insert(d, "done", flow.Line{Name: "each", Each: &flow.Each{Of: "places", Do: []flow.Line{every}}})
	require.NotContains(t, flowtest.Codes(Check(d).Flaws), "order.long monthly")
}
