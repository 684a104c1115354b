package flow

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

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
			func(d *Definition) { d.Order = append(d.Order, Ask("last")); callback(d).Then = "last" },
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
			func(d *Definition) { Insert(d, "done", Line{Name: "day", Wait: &Wait{Title: "等", Basis: Own}}) },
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
					Ask("a"),
					{Name: "day", Wait: &Wait{Title: "等", Basis: Own, Until: "visit"}},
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
				Insert(d, "done", Line{Name: "both", Side: []Lane{{[]Line{Ask("inner")}}}})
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
				second := Ask("second")
				second.When = []Test{{Of: "first", Is: []string{"agree"}}}
				Insert(d, "done", Line{Name: "both", Side: []Lane{{[]Line{Ask("first")}}, {[]Line{second}}}})
			},
		},
		{
			"side.shared stops",
			func(d *Definition) {
				Insert(d, "done", Line{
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
						Basis:  Own,
						Do:     []Line{Ask("monthly")},
					},
				}
				Insert(d, "done", Line{Name: "each", Each: &Each{"places", []Line{every}}})
			},
		},
	} {
		d := Template("report")
		test.plant(d)
		proof := Check(d)
		require.Contains(t, Codes(proof.Flaws), test.found, "%+v", proof.Flaws)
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
		Insert(d, "done", Line{
			Name: "if_" + string(c),
			When: []Test{{Of: string(c), Is: []string{Yes}}},
			Go:   "rejected",
		})
		if c == 'c' {
			require.Empty(t, Check(d).Flaws)
		}
	}
	require.Equal(t, []string{"size "}, Codes(Check(d).Flaws))
}

func TestVacantPosts(t *testing.T) {
	t.Parallel()
	d := Template("report")
	require.Empty(t, CheckVacancies(d, func(procedure.Role) bool { return true }))
	require.Empty(t, CheckVacancies(d, func(r procedure.Role) bool {
		return r != procedure.GridWorker
	}), "the director acts")
	d.Stage("grid").Silence = ""
	require.Equal(t, []string{"seat.vacant grid"}, Codes(CheckVacancies(d, func(r procedure.Role) bool {
		return r != procedure.GridWorker
	})))
}

func TestAQuorumIsTriedOnBothSides(t *testing.T) {
	t.Parallel()
	d := Meeting()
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
		Every: &Every{Period: Period{N: 1, Unit: calendar.Month}, Times: 60, Basis: Own, Do: []Line{Ask("monthly")}},
	}
	Insert(d, "done", Line{Name: "each", Each: &Each{"places", []Line{every}}})
	require.NotContains(t, Codes(Check(d).Flaws), "order.long monthly")
}
