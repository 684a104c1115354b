package flow_test

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/claims"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/checker"
	"gongzhi/internal/procedure/flow/flowtest"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/internal/procedure/flow/yamlfile"
	"gongzhi/internal/procedure/hook"
	"gongzhi/rules/identity"
)

// subsidy is a file with a source for every operation, and room for more fields.
const subsidy = `format: 2
name: 补助
summary: 补助
prefix: BZ
starts: [community.director]
title: 补助
above: {role: street.head, at: streets}
form:
  - {name: card, title: 号码, type: id, only: [review, mend], optional: true}
  - {name: cause, title: 原因, type: choice, choices: [{title: 重病}, {title: 火灾}], optional: true}
  - {name: day, title: 日期, type: date, optional: true}
  - {name: pay, title: 收入, type: money, optional: true}
  - {name: cost, title: 支出, type: money, optional: true}
  - {name: area, title: 面积, type: number, places: 2, optional: true}
%s
order:
  - name: review
    ask: &stage
      title: 审核
      does: 办理
      who: {role: street.office, at: streets}
      within: [{n: 3, unit: workday}]
      basis: {text: 本区设定, tag: D}
      answers: [{answer: agree, label: 同意}]
  - {name: decide, ask: {<<: *stage, title: 决定, answers: [{answer: done, label: 办好}, {answer: supplement, label: 要求补正, then: mend}]}}
  - end: {state: completed, text: 已办}
  - name: mend
    ask: {<<: *stage, title: 补正, corrects: true, who: {role: community.director, at: initiator}, answers: [{answer: submit, label: 提交, then: decide}]}
`

// computingX publishes subsidy with one more field, x.
func computingX(t *testing.T, field string) *flow.Published {
	d, err := yamlfile.Read([]byte(fmt.Sprintf(subsidy, "  - {name: x, title: 结果, "+field+"}")))
	require.NoError(t, err)
	require.Empty(t, checker.Check(d).Flaws, field)
	p, err := flow.Publish(d.Text(), "XW", "xw-own", 1)
	require.NoError(t, err)
	return p
}

// told is the last thing that a check says of x.
func told(t *testing.T, in hook.Intake, form string, who procedure.Filer, now time.Time) (message string) {
	check, err := in.Check(t.Context(), []byte(form), who, now)
	require.NoError(t, err)
	for _, f := range check.Findings {
		if f.Field == "x" {
			message = f.Message
		}
	}
	return message
}

func cardOf(year, month, day int) string {
	return identity.NewCard(flow.SampleRegion, calendar.Date{Year: year, Month: time.Month(month), Day: day}, 1)
}

func TestEveryOperation(t *testing.T) {
	t.Parallel()
	for field, forms := range map[string]map[string]string{
		"type: money, computed: {op: sum, of: [pay, cost]}": {
			`{"pay":100,"cost":1}`: "为 1.01 元",
			`{"cost":1}`:           "为 0.01 元",
			`{}`:                   "为 0.00 元",
		},
		"type: money, computed: {op: difference, of: [pay, cost]}": {
			`{"pay":100,"cost":1}`: "为 0.99 元",
			`{"pay":1,"cost":2}`:   "为 0.00 元",
			`{"pay":1}`:            "",
		},
		"type: money, computed: {op: product, of: [pay, area]}": {
			`{"pay":333,"area":150}`:                     "为 4.99 元（尾数已舍去）",
			`{"pay":10000000000000,"area":100000000000}`: "不得超过 100,000,000,000.00 元，按所填内容计算已超出",
			`{"pay":-1,"area":1}`:                        "",
		},
		"type: money, computed: {op: quotient, of: [pay, area]}": {
			`{"pay":1000,"area":250}`: "为 4.00 元",
			`{"pay":1,"area":0}`:      "「面积」为 0",
		},
		"type: number, places: 1, computed: {op: quotient, of: [pay, cost]}": {
			`{"pay":200,"cost":300}`: "为 0.6（尾数已舍去）",
		},
		"type: money, optional: true, computed: {op: quotient, of: [pay, area]}": {`{"pay":1,"area":0}`: ""},
		"type: date, computed: {op: after, of: [day], period: {n: １, unit: 年}}": {
			`{"day":"2028-02-29"}`: "为 2029年2月28日（周三）",
			`{"day":"2028-02-30"}`: "",
		},
		"type: number, computed: {op: age, of: [day]}": {
			`{"day":"2026-11-20"}`: "为 0 周岁",
			`{"day":"2026-11-21"}`: "晚于发起当天",
		},
		`type: money, computed: {op: 分档, bands: [{when: [{of: cause, is: [火灾]}], value: "200,000"}]}`: {
			`{"cause":"火灾"}`: "为 2,000.00 元",
			`{"cause":"重病"}`: "不符合任何分档条件",
		},
	} {
		in := computingX(t, field).Intake(flowtest.SampleDistrict{})
		for form, want := range forms {
			got := told(t, in, form, procedure.Filer{}, flowtest.Friday)
			if (want == "") != (got == "") || !strings.HasSuffix(got, want) {
				t.Errorf("%s with %s: %q, want %q", field, form, got, want)
			}
		}
	}
}

func TestABandInYuanIsRefusedWithItsValueInFen(t *testing.T) {
	t.Parallel()
	_, err := yamlfile.Read([]byte(
		fmt.Sprintf(subsidy, "  - {name: x, title: 结果, type: money, computed: {op: bands, bands: [{value: 200.00}]}}"),
	))
	require.ErrorContains(t, err, "20000")
}

func TestAnAgeRisesAtMidnightInChina(t *testing.T) {
	t.Parallel()
	in := computingX(t, "type: number, computed: {op: age, of: [card]}").Intake(flowtest.SampleDistrict{})
	age := func(card, utc string, who procedure.Filer) string {
		now, err := time.Parse(time.DateTime, utc)
		require.NoError(t, err)
		return told(t, in, `{"card":"`+card+`"}`, who, now)
	}
	require.Contains(t, age(cardOf(1946, 11, 21), "2026-11-20 15:59:59", procedure.Filer{}), "79 周岁")
	require.Contains(t, age(cardOf(1946, 11, 21), "2026-11-20 16:00:00", procedure.Filer{}), "80 周岁")
	require.Contains(t, age(cardOf(1948, 2, 29), "2027-02-27 04:00:00", procedure.Filer{}), "78 周岁")
	require.Contains(t, age(cardOf(1948, 2, 29), "2027-02-28 04:00:00", procedure.Filer{}), "79 周岁")
	require.Contains(t, age(cardOf(1948, 2, 29), "2028-02-28 04:00:00", procedure.Filer{}), "79 周岁")
	require.Contains(
		t,
		age(cardOf(1946, 11, 21), "2026-12-01 04:00:00", procedure.Filer{Stage: "mend", Filed: flowtest.Friday}),
		"79 周岁",
		"a correction keeps the day",
	)
}

// earlierCases is a district in which everybody has the same cases.
type earlierCases struct {
	flowtest.SampleDistrict
	cases []claims.PersonCase
}

func (e earlierCases) CasesOfPerson(context.Context, procedure.Kind, string) ([]claims.PersonCase, int64, error) {
	return e.cases, int64(len(e.cases)), nil
}

func TestCasesAreCountedByPersonCauseAndTime(t *testing.T) {
	t.Parallel()
	form := func(card, cause string) string { return fmt.Sprintf(`{"card":%q,"cause":%q}`, card, cause) }
	card, reads := cardOf(1950, 1, 1), earlierCases{}
	for i, c := range []struct {
		filed time.Time
		form  string
	}{
		{time.Date(2025, 12, 31, 15, 0, 0, 0, time.UTC), form(card, "重病")},
		{time.Date(2025, 12, 31, 16, 0, 0, 0, time.UTC), form(card, "重病")}, // 1 January in China
		{flowtest.Friday.AddDate(-1, 0, 0), form(card, "重病")},
		{flowtest.Friday, form(card, "火灾")},
		{flowtest.Friday, form(cardOf(1950, 1, 2), "重病")}, // the number was corrected since
	} {
		reads.cases = append(reads.cases, claims.PersonCase{
			Number: fmt.Sprint(i),
			Filed:  c.filed,
			Forms:  []json.RawMessage{[]byte(c.form)},
		})
	}

	for how, want := range map[string]string{
		"of: [card]":                                    "4 件",
		"of: [card, cause]":                             "3 件",
		"of: [card, cause], same_year: 是":               "1 件",
		"of: [card, cause], period: {n: 1, unit: year}": "2 件",
	} {
		in := computingX(t, "type: number, computed: {op: cases, "+how+"}").Intake(reads)
		require.Contains(t, told(t, in, form(card, "重病"), procedure.Filer{}, flowtest.Friday), want, how)
		require.Empty(
			t,
			told(t, in, form(card, "重病"), procedure.Filer{Actor: procedure.ResidentOf("0101")}, flowtest.Friday),
			"a resident is not told",
		)
	}
}

func TestAHouseholdIsCountedByEachOfItsMembers(t *testing.T) {
	t.Parallel()
	form := func(applicant, member int) []byte {
		return fmt.Appendf(nil, `{"card":%q,"household":[{"card":%[1]q},{"card":%q}]}`,
			cardOf(1950, 1, applicant), cardOf(1950, 1, member))
	}
	p, err := flow.Publish(library.Template("subsistence").Text(), "XW", "xw-own", 1)
	require.NoError(t, err)

	reads := earlierCases{
		cases: []claims.PersonCase{{Number: "1", Filed: flowtest.Friday, Forms: []json.RawMessage{form(1, 2)}}},
	}
	for filed, want := range map[string]int{
		string(form(2, 3)): 1,
		string(form(3, 2)): 1,
		string(form(2, 1)): 1,
		string(form(3, 4)): 0,
	} {
		counted, err := p.CountedCases(t.Context(), reads, "2", []byte(filed), flowtest.Friday)
		require.NoError(t, err)
		require.Len(t, counted, want, filed)
	}
}

func TestACorrectionThatChangesAComputedSumGoesBackToWhoAgreedToIt(t *testing.T) {
	t.Parallel()
	d, err := yamlfile.Read([]byte(fmt.Sprintf(subsidy, `  - {name: rate, title: 单价, type: money, at: review}
  - {name: x, title: 结果, type: money, at: review, computed: {op: product, of: [rate, area]}}`)))
	require.NoError(t, err)
	require.Empty(t, checker.Check(d).Flaws)
	p, err := flow.Publish(d.Text(), "XW", "xw-own", 1)
	require.NoError(t, err)
	stored := `{"area":%d,"rate":100,"x":100}`
	require.Contains(
		t,
		told(
			t,
			p.Intake(flowtest.SampleDistrict{}),
			fmt.Sprintf(stored, 300),
			procedure.Filer{Stage: "mend"},
			flowtest.Friday,
		),
		"3.00 元",
	)

	resumesAt := func(corrected int64) string {
		sum := func(fen int64) flow.Values { return flow.Values{d.Field("x").ValueOfNumber(fen)} }
		w, _ := d.Advance(
			flow.Walk{},
			d.Order,
			flow.Result{Answer: procedure.Agree},
			nil,
			flow.Change{Form: sum(100), Filled: true},
		)
		w, _ = d.Advance(w, d.Order, flow.Result{Answer: procedure.Supplement}, sum(100), flow.Change{Form: sum(100)})
		w, _ = d.Advance(w, d.Order, flow.Result{Answer: procedure.Submit}, sum(100),
			flow.Change{Form: sum(corrected), Filled: true})
		return d.Order[w.At].Name
	}
	require.Equal(t, "decide", resumesAt(100))
	require.Equal(t, "review", resumesAt(300))
}
