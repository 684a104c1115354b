package flow_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/checker"
	"gongzhi/internal/procedure/flow/flowtest"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/internal/slicex"
)

func TestTheFilerIsTestedByPostAndNeverConsents(t *testing.T) {
	t.Parallel()
	leader := func(posts ...procedure.Role) flow.Leader {
		return flow.Leader{Person: flow.NamedPerson{Login: "li", Name: "李某"}, Posts: posts}
	}
	for name, c := range map[string]struct {
		change func(d *flow.Definition)
		flaw   string
	}{
		"nobody approves a leader's leave": {
			func(d *flow.Definition) { d.Line("head").When[0].Or = nil },
			"consent.missing granted",
		},
		"he approves his own": {
			func(d *flow.Definition) { d.Stage("deputy").Who = flow.Who{At: flow.CaseFiler} },
			"consent.missing granted",
		},
		"a post that cannot file": {
			func(d *flow.Definition) { d.Line("deputy").When[0].Is = []string{"department.clerk"} },
			"when.value deputy",
		},
		"a post with two leaders": {
			func(d *flow.Definition) {
				d.Stage("deputy").Who.Leaders = []flow.Leader{
					leader(procedure.StreetOffice),
					leader(procedure.StreetOffice),
				}
			},
			"seat.leaders deputy",
		},
	} {
		d := library.Template("leave")
		require.Empty(t, checker.Check(d).Flaws)
		c.change(d)
		require.Contains(t, flowtest.Codes(checker.Check(d).Flaws), c.flaw, name)
	}
}

func TestOnlyACoauthorsSilenceIsConsent(t *testing.T) {
	t.Parallel()
	flaws := func(coauthor bool, days int, decided bool) []string {
		d, asked := flowtest.NewApplication(), flowtest.NewApproval("asked")
		asked.Ask.Silence = flow.Onward
		asked.Ask.Coauthor = coauthor
		asked.Ask.Within = []flow.Period{{N: days, Unit: calendar.Workday}}
		flowtest.Insert(d, map[bool]string{true: "review", false: "done"}[decided], asked)
		return flowtest.Codes(checker.Check(d).Flaws)
	}
	require.Empty(t, flaws(true, 15, true))
	require.Equal(t, []string{"silence asked"}, flaws(false, 15, true))
	require.Equal(t, []string{"silence asked"}, flaws(true, 14, true))
	require.Equal(t, []string{"silence asked"}, flaws(true, 15, false))
}

func TestAPaperOfTheApplicationIsPrivateOrWarnedAbout(t *testing.T) {
	t.Parallel()
	isWarned := func(change func(*flow.Definition)) bool {
		d := flowtest.NewApplication()
		d.Form = append(d.Form, flow.Field{Name: "paper", Title: "病历", Type: procedure.FieldFile})
		change(d)
		warnings := checker.Warnings(d, func(procedure.Seat) (int, int) { return 1, 0 })
		return slicex.Locate(warnings, func(f flow.Flaw) bool { return f.Code == "papers.open" }) != nil
	}
	require.True(t, isWarned(func(*flow.Definition) {}))
	require.False(t, isWarned(func(d *flow.Definition) { d.Field("paper").Only = []string{"review"} }))
	require.False(t, isWarned(func(d *flow.Definition) { d.Confined = true }))
}

func TestDaysIncludeBothEndsAndReceiptsDiffer(t *testing.T) {
	t.Parallel()
	for last, days := range map[string]any{"2028-02-28": int64(1), "2028-03-01": int64(3), "2028-02-27": nil} {
		require.Equal(
			t,
			days,
			flowtest.ReadAt(t, "leave", "", `"first":"2028-02-28","last":"`+last+`"`).Derived["days"],
			last,
		)
	}

	earlier, err := flow.Publish(flowtest.TemplateOfFormat10("expenses").Text(), "XW", "xw-own", 1)
	require.NoError(t, err)
	for numbers, repeats := range map[[2]string]bool{{"7", "7"}: true, {"7", "8"}: false, {"", ""}: false} {
		row := func(i int) object {
			return object{"day": "2026-11-02", "item": "纸", "amount": 1, "number": numbers[i]}
		}
		form := flow.MustMarshal(object{"receipts": []object{row(0), row(1)}})
		r, err := flow.FormIntake{
			Reads:     flowtest.NoEarlierCases{},
			Published: earlier,
		}.ReadForm(
			t.Context(),
			form,
			procedure.Filer{},
			flowtest.Friday,
		)
		require.NoError(t, err)
		require.Equal(t, repeats,
			slicex.Locate(r.Findings, func(f procedure.Finding) bool { return f.Code == "form.twice" }) != nil, numbers)
	}
}

func TestTickedChoicesAreCountedAndAShareMayExceedOne(t *testing.T) {
	t.Parallel()
	d := household()
	d.Form = append(
		d.Form,
		flow.Field{
			Name:     "ticked",
			Title:    "项数",
			Type:     procedure.FieldNumber,
			Computed: &flow.Computed{Op: flow.OpCount, Of: []string{"needs"}},
		},
		flow.Field{Name: "wanted", Title: "申请面积", Type: procedure.FieldNumber, Places: 2},
	)

	flowtest.AskIf(
		flowtest.AskIf(d, "several", flowtest.Reaches("ticked", 2)),
		"larger",
		flowtest.ShareOf("wanted", 3, 2, true, "area"),
	)
	require.Empty(t, checker.Check(d).Flaws)
	form := householdForm(object{"needs": []string{"残疾", "失业"}, "area": 200, "wanted": 301})

	r, err := flow.FormIntake{
		Reads:     flowtest.SampleDistrict{},
		Published: &flow.Published{Definition: d},
	}.ReadForm(
		t.Context(),
		form,
		procedure.Filer{},
		flowtest.Friday,
	)
	require.NoError(t, err)
	require.Equal(t, int64(2), r.Derived["ticked"])
	require.True(t, r.Values.Hold(d.Line("larger").When))
	require.False(t, r.Values.With(flow.Value{Name: "wanted", Is: "300"}).Hold(d.Line("larger").When))
}
