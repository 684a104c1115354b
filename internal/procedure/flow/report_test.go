package flow_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/checker"
	"gongzhi/internal/procedure/flow/flowtest"
	"gongzhi/internal/procedure/flow/library"
)

func TestMistakesInReporting(t *testing.T) {
	t.Parallel()
	revise := func(d *flow.Definition) *flow.Answer { return d.Stage("local").Answer("revise") }
	for i, c := range []struct {
		found string
		plant func(d *flow.Definition)
	}{
		{"when.value ", func(d *flow.Definition) { d.Urgent = []flow.Test{{Of: "grid", Is: []string{"up"}}} }},
		{"reopen ", func(d *flow.Definition) { d.Reopen.Mark = "share" }},
		{"reopen ", func(d *flow.Definition) { d.Reopen.Reason = "what" }},
		{"silence local", func(d *flow.Definition) { d.Stage("local").Silence = "" }},
		{"silence street", func(d *flow.Definition) { d.Stage("street").Answer("lasting").When = nil }},
		{"answer.report local", func(d *flow.Definition) { revise(d).Revises = []string{"phone"} }},
		{"answer.report local", func(d *flow.Definition) { revise(d).Then = "street" }},
		{"answer.report local", func(d *flow.Definition) { revise(d).Joins = true }},
		{"answer.report local", func(d *flow.Definition) { d.Line("grid").When = d.Urgent }},
		{"answer.report local", func(d *flow.Definition) { d.Stage("local").Answer("join").Then = "done" }},
		{"triage ", func(d *flow.Definition) { d.Triage = "share" }},
		{"triage ", func(d *flow.Definition) { d.Triage = "again" }},
		{"triage ", func(d *flow.Definition) { d.Stage("sort").Who = d.Stage("street").Who }},
		{"triage ", func(d *flow.Definition) { d.Clocks[0].Late.Who = d.Stage("street").Who }},
		{"triage ", func(d *flow.Definition) { d.Stage("sort").Answer("refuse").Then = "grid" }},
		{"triage ", func(d *flow.Definition) { d.Stage("sort").Silence = flow.Onward }},
		{"clock.until ", func(d *flow.Definition) { d.Clocks[0].Until = "place" }},
	} {
		d := library.Template("report")
		c.plant(d)
		require.Contains(t, flowtest.Codes(checker.Check(d).Flaws), c.found, i)
	}
}

func TestTheTitleMarksAnEmergency(t *testing.T) {
	t.Parallel()
	title := func(group string, more ...flow.Value) string {
		return library.Template("report").Facts(
			append(flow.Values{{Name: "topic", Is: "停气", Group: group}, {Name: "place", Is: "楼道"}}, more...),
			procedure.Holder{},
		).Title
	}
	require.Equal(t, "停气：楼道", title("日常"))
	require.Equal(t, "【紧急】【重办】停气：楼道", title("紧急", flow.Value{Name: "again", Is: flow.Yes}))
}

func TestTheLayoutOfAReport(t *testing.T) {
	t.Parallel()
	report := library.Template("report")
	require.Equal(t, report.Concerned, report.LayoutHints()["movable"])
	require.Equal(t, []string{"still"}, report.LayoutHints()["stressed"], "the dispatcher reads why it was reopened")
	require.NotContains(t, library.Template("fund").LayoutHints(), "movable")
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
		require.Equal(t, plausible, flow.IsPhoneNumber(text), text)
	}
}

func TestTheFirstWayOfAReportIsAnOrdinaryOne(t *testing.T) {
	t.Parallel()
	for _, d := range []*flow.Definition{library.Template("report"), library.StreetTemplate("report")} {
		way := checker.Check(d).Ways[0]
		require.Empty(t, d.TitlePrefix(way.Form), d.Summarize(way))
		require.Equal(t, "grid", way.Steps[0].Line, d.Summarize(way))
	}
}
