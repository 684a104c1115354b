package flow

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

func TestWarnings_ACopyHasOnlyThoseOfItsOwnChanges(t *testing.T) {
	t.Parallel()
	warn := func(d *Definition) []string {
		return Codes(WithoutWarningsOfTemplate(d, Warnings(d.Expand(), func(procedure.Seat) (int, int) { return 1, 0 })))
	}
	for _, name := range Templates() {
		require.Empty(t, warn(Template(name)), name)
	}
	d := Template("subsistence")
	d.Field("per_head").Only = nil
	require.Equal(t, []string{"private.derived per_head"}, warn(d))

	d = Template("leave")
	d.Template = ""
	require.Empty(t, warn(d), "all staff file, the approvers too")
}

func TestWarnings_ALinkedCaseThatNeedsNoConsent(t *testing.T) {
	t.Parallel()
	d, linked := Template("simple"), Line{Name: "child", Open: &Open{Kind: "xw-major"}}
	Insert(d, "done", linked)
	require.Empty(t, WarnOfUnapprovedChild(d, linked, Template("major")), "it has an approval of its own")
	d.Order = d.Order[1:]
	require.Equal(t, []string{"open.unapproved child"}, Codes(WarnOfUnapprovedChild(d, linked, Template("major"))))
	require.Empty(t, WarnOfUnapprovedChild(d, linked, Template("simple")))
}

func TestWarnings_UnitsThatShareTheirPeriods(t *testing.T) {
	t.Parallel()
	staff := func(procedure.Seat) (all, vacant int) { return 3, 0 }
	report := func(at string, sign procedure.Sign, silence string) Line {
		who := Who{Role: procedure.CommunityDirector, At: at}
		return Line{
			Name: "report",
			Ask:  &Stage{Who: who, Sign: sign, Silence: silence, Answers: []Answer{{Label: "已报告"}}},
		}
	}

	each := func(l Line) Line { return Line{Name: "units", Each: &Each{Of: "places", Do: []Line{l}}} }
	every := func(l Line) Line {
		return Line{Name: "months", Every: &Every{Period: Period{N: 1, Unit: calendar.Month}, Times: 3, Do: []Line{l}}}
	}
	for name, c := range map[string]struct {
		line Line
		want []string
	}{
		"all units in each period": {every(each(report(Unit, "", ""))), []string{"every.waits report"}},
		"all are consulted": {
			every(report("communities", procedure.Collect, "")),
			[]string{"every.waits report"},
		},
		"silence ends the stage":     {every(each(report(Unit, "", Onward))), nil},
		"each unit has its periods":  {each(every(report(Unit, "", ""))), nil},
		"all must sign every period": {every(report("communities", procedure.All, "")), nil},
	} {
		d := Template("survey")
		Insert(d, "tally", c.line)
		require.Equal(t, c.want, Codes(Warnings(d, staff)), name)
	}
}
