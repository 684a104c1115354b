package flow

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
)

func TestMistakesInReporting(t *testing.T) {
	t.Parallel()
	revise := func(d *Definition) *Answer { return d.Stage("local").Answer("revise") }
	for i, c := range []struct {
		found string
		plant func(d *Definition)
	}{
		{"when.value ", func(d *Definition) { d.Urgent = []Test{{Of: "grid", Is: []string{"up"}}} }},
		{"reopen ", func(d *Definition) { d.Reopen.Mark = "share" }},
		{"reopen ", func(d *Definition) { d.Reopen.Reason = "what" }},
		{"silence local", func(d *Definition) { d.Stage("local").Silence = "" }},
		{"silence street", func(d *Definition) { d.Stage("street").Answer("lasting").When = nil }},
		{"answer.report local", func(d *Definition) { revise(d).Revises = []string{"phone"} }},
		{"answer.report local", func(d *Definition) { revise(d).Then = "street" }},
		{"answer.report local", func(d *Definition) { revise(d).Joins = true }},
		{"answer.report local", func(d *Definition) { d.Line("grid").When = d.Urgent }},
		{"answer.report local", func(d *Definition) { d.Stage("local").Answer("join").Then = "done" }},
		{"triage ", func(d *Definition) { d.Triage = "share" }},
		{"triage ", func(d *Definition) { d.Triage = "again" }},
		{"triage ", func(d *Definition) { d.Stage("sort").Who = d.Stage("street").Who }},
		{"triage ", func(d *Definition) { d.Clocks[0].Late.Who = d.Stage("street").Who }},
		{"triage ", func(d *Definition) { d.Stage("sort").Answer("refuse").Then = "grid" }},
		{"triage ", func(d *Definition) { d.Stage("sort").Silence = Onward }},
		{"clock.until ", func(d *Definition) { d.Clocks[0].Until = "place" }},
	} {
		d := Template("report")
		c.plant(d)
		require.Contains(t, Codes(Check(d).Flaws), c.found, i)
	}
}

func TestTheTitleMarksAnEmergency(t *testing.T) {
	t.Parallel()
	title := func(group string, more ...Value) string {
		return Template("report").Facts(
			append(Values{{Name: "topic", Is: "停气", Group: group}, {Name: "place", Is: "楼道"}}, more...),
			procedure.Holder{},
		).Title
	}
	require.Equal(t, "停气：楼道", title("日常"))
	require.Equal(t, "【紧急】【重办】停气：楼道", title("紧急", Value{Name: "again", Is: Yes}))
}

func TestTheLayoutOfAReport(t *testing.T) {
	t.Parallel()
	report := Template("report")
	require.Equal(t, report.Concerned, report.layoutHints()["movable"])
	require.Equal(t, []string{"still"}, report.layoutHints()["stressed"], "the dispatcher reads why it was reopened")
	require.NotContains(t, Template("fund").layoutHints(), "movable")
}

func TestAMaskedTelephoneNumberIsOne(t *testing.T) {
	t.Parallel()
	for text, plausible := range map[string]bool{
		"139****0731":   true,
		"１３９＊＊＊＊０７３１":   true,
		"0571-88****21": true,
		"139**0731":     false,
		"********":      false,
	} {
		require.Equal(t, plausible, isPhoneNumber(text), text)
	}
}

func TestTheFirstWayOfAReportIsAnOrdinaryOne(t *testing.T) {
	t.Parallel()
	for _, d := range []*Definition{Template("report"), StreetTemplate("report")} {
		way := Check(d).Ways[0]
		require.Empty(t, d.titlePrefix(way.Form), d.Summarize(way))
		require.Equal(t, "grid", way.Steps[0].Line, d.Summarize(way))
	}
}
