package flow_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/checker"
	"gongzhi/internal/procedure/flow/flowtest"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/internal/procedure/flow/yamlfile"
)

const refusedInWriting = `format: 2
name: 救助申请
summary: 救助申请
prefix: JZ
starts: [community.director]
public: true
title: "{community}"
concerned: community
above: {role: street.head, at: streets}
form:
  - {name: community, title: 所在社区, type: unit, level: community}
  - {name: card, title: 身份证号码, type: id, only: [review]}
  - {name: note, title: 备注, type: text, optional: true}
  - {name: earlier, title: 以前的申请, type: number, computed: {op: cases, of: [card]}}
  - {name: grant, title: 救助金, type: money, at: review}
order:
  - name: review
    ask:
      title: 审核
      does: 审核
      who: {role: street.office, at: streets}
      within: [{n: 3, unit: workday}]
      basis: {text: 本区设定, tag: D}
      answers: [{answer: agree, label: 同意}, {answer: object, label: 不同意, skips_form: true, then: refusal}]
  - {name: decision, issue: {title: 决定书, text: "{card}{grant}{note}", signed: "{review.unit}", applicant: true}}
  - end: {state: completed, text: 已批准}
  - {name: refusal, issue: {title: 告知书, text: "{review.opinion}", signed: "{case.host}", applicant: true}}
  - end: {state: rejected, text: 没有批准}
`

func readRefusedInWriting(t *testing.T) *flow.Definition {
	t.Helper()
	d, err := yamlfile.Read([]byte(refusedInWriting))
	require.NoError(t, err)
	return d
}

func TestTheCheckerProvesWhatADocumentQuotes(t *testing.T) {
	for name, c := range map[string]struct {
		change func(decision, refusal *flow.Issue)
		flaw   string
	}{
		"as it is":                        {func(_, _ *flow.Issue) {}, ""},
		"a private field in the title":    {func(d, _ *flow.Issue) { d.Title = "{card}" }, "form.private"},
		"an opinion that nobody writes":   {func(d, _ *flow.Issue) { d.Text = "{review.opinion}" }, "text.unknown"},
		"a field that the refusal skips":  {func(_, r *flow.Issue) { r.Text = "{grant}" }, "text.unknown"},
		"an unknown part":                 {func(d, _ *flow.Issue) { d.Signed = "{review.name}" }, "text.unknown"},
		"earlier cases, for the resident": {func(d, _ *flow.Issue) { d.Text = "{earlier}" }, "computed.private"},
		"earlier cases, for staff":        {func(d, _ *flow.Issue) { d.Text, d.Applicant = "{earlier}", false }, ""},
	} {
		t.Run(name, func(t *testing.T) {
			d := readRefusedInWriting(t)
			c.change(d.Line("decision").Issue, d.Line("refusal").Issue)
			flaws := checker.Check(d).Flaws
			if c.flaw == "" {
				require.Empty(t, flaws)
			} else {
				require.Contains(t, fmt.Sprintf("%+v", flaws), c.flaw)
			}
		})
	}
}

func TestALetterRecordsNoPrivateValue(t *testing.T) {
	d := readRefusedInWriting(t)
	form := flow.Values{{Name: "card", Is: "990101194003020010"}, {Name: "grant", Is: "30000", Text: "300.00 元"}}
	letter := d.Letter(*d.Line("decision"), d.Facts(form, procedure.Holder{}).Values)
	require.Equal(t, "〔身份证号码〕300.00 元（未填）", letter.Fill(letter.Text))
	require.Equal(t, []string{"card"}, letter.Private)
}

func TestARefusalThroughADocumentIsStillARefusal(t *testing.T) {
	stage, _ := readRefusedInWriting(t).Procedure().Stage("review")
	refusal := stage.Options[1]
	require.Equal(t, procedure.Stop, refusal.Effect)
	require.True(t, refusal.Opinion)
	require.True(t, strings.HasPrefix(refusal.After, "出具《告知书》，意见将载入文书"), refusal.After)
}

func TestWhoeverHasChosenAnEndSignsItsLetter(t *testing.T) {
	t.Parallel()
	d, work := flowtest.NewApplication(), flowtest.NewWork("work")
	work.Ask.Answers[0].Then = "done"
	work.Ask.Answers = append(
		work.Ask.Answers,
		flow.Answer{Answer: "failed", Label: "终止", Means: flow.MeansDone, Then: "ended"},
	)
	flowtest.Insert(d, "done", work)
	d.Line("done").End.Letter = &flow.ClosingLetter{}
	d.Order = append(d.Order, flow.Line{
		Name: "ended",
		End:  &flow.End{State: procedure.Completed, Text: "已终止", Letter: &flow.ClosingLetter{}},
	})
	d = d.Expand()

	signer := func(line, answer string) string {
		return d.Letter(*d.Line(line + flow.LetterSuffix), flow.Values{
			{Name: "review", Is: "agree"},
			{Name: "work", Is: answer},
		}).Signed
	}
	require.Equal(t, "{review.unit}", signer("done", "done"))
	require.Equal(t, "{work.unit}", signer("ended", "failed"))
}

func TestAClosingLetterAddressesAMemberOfStaffByName(t *testing.T) {
	t.Parallel()
	salute := func(d *flow.Definition) string {
		d.Line("done").End.Letter = &flow.ClosingLetter{}
		d = d.Expand()
		facts := d.Facts(flow.Values{
			{Name: flow.CaseFiler, Is: string(procedure.CommunityDirector), Text: "丁一"},
		}, procedure.Holder{})
		return d.Letter(*d.Line("done" + flow.LetterSuffix), facts.Values).Salutation()
	}
	require.Equal(t, "丁一：", salute(library.Template("simple")))
	require.Equal(t, "申请人：", salute(flowtest.NewApplication()))
}
