package checker

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/flowtest"
	"gongzhi/internal/procedure/flow/library"
)

func TestWarnings_ACopyHasOnlyThoseOfItsOwnChanges(t *testing.T) {
	t.Parallel()
	warn := func(d *flow.Definition) []string {
		return flowtest.Codes(
			WithoutWarningsOfTemplate(d, Warnings(d.Expand(), func(procedure.Seat) (int, int) { return 1, 0 })),
		)
	}
	for _, name := range library.Templates() {
		require.Empty(t, warn(library.Template(name)), name)
	}
	d := library.Template("subsistence")
	d.Field("per_head").Only = nil
	require.Equal(t, []string{"private.derived per_head"}, warn(d))

	d = library.Template("leave")
	d.Template = ""
	require.Empty(t, warn(d), "all staff file, the approvers too")
}

func TestWarnings_ALinkedCaseThatNeedsNoConsent(t *testing.T) {
	t.Parallel()
	d, linked := library.Template("simple"), flow.Line{Name: "child", Open: &flow.Open{Kind: "xw-major"}}
	flowtest.Insert(d, "done", linked)
	require.Empty(t, WarnOfUnapprovedChild(d, linked, library.Template("major")), "it has an approval of its own")
	d.Order = d.Order[1:]
	require.Equal(
		t,
		[]string{"open.unapproved child"},
		flowtest.Codes(WarnOfUnapprovedChild(d, linked, library.Template("major"))),
	)
	require.Empty(t, WarnOfUnapprovedChild(d, linked, library.Template("simple")))
}

func TestWarnings_UnitsThatShareTheirPeriods(t *testing.T) {
	t.Parallel()
	staff := func(procedure.Seat) (all, vacant int) { return 3, 0 }
	report := func(at string, sign procedure.Sign, silence string) flow.Line {
		who := flow.Who{Role: procedure.CommunityDirector, At: at}
		return flow.Line{
			Name: "report",
			Ask:  &flow.Stage{Who: who, Sign: sign, Silence: silence, Answers: []flow.Answer{{Label: "已报告"}}},
		}
	}

	each := func(l flow.Line) flow.Line {
		return flow.Line{Name: "units", Each: &flow.Each{Of: "places", Do: []flow.Line{l}}}
	}
	every := func(l flow.Line) flow.Line {
		return flow.Line{
			Name:  "months",
			Every: &flow.Every{Period: flow.Period{N: 1, Unit: calendar.Month}, Times: 3, Do: []flow.Line{l}},
		}
	}
	for name, c := range map[string]struct {
		line flow.Line
		want []string
	}{
		"all units in each period": {every(each(report(flow.Unit, "", ""))), []string{"every.waits report"}},
		"all are consulted": {
			every(report("communities", procedure.Collect, "")),
			[]string{"every.waits report"},
		},
		"silence ends the stage":     {every(each(report(flow.Unit, "", flow.Onward))), nil},
		"each unit has its periods":  {each(every(report(flow.Unit, "", ""))), nil},
		"all must sign every period": {every(report("communities", procedure.All, "")), nil},
	} {
		d := library.Template("survey")
		flowtest.Insert(d, "tally", c.line)
		require.Equal(t, c.want, flowtest.Codes(Warnings(d, staff)), name)
	}
}
