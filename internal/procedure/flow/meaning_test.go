package flow_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/checker"
	"gongzhi/internal/procedure/flow/flowtest"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/internal/procedure/flow/yamlfile"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// splitAt2000 gives amounts below 2,000 yuan to one approval, and those above to another.
func splitAt2000(d *flow.Definition) {
	limit, large := int64(200_000), flowtest.NewApproval("large")
	d.Line("review").When, large.When = []flow.Test{
		{Of: "amount", AtLeast: &limit, Not: true},
	}, []flow.Test{{Of: "amount", MoreThan: &limit}}
	flowtest.Insert(d, "done", large)
}

func refusalGoesOn(d *flow.Definition) {
	flowtest.Insert(d, "done", flowtest.NewApproval("second"))
	d.Stage("review").Answers[1].Then = ""
}

// besideRefusal adds the line l in one lane. In the other a refusal is told, and then ends the case.
func besideRefusal(d *flow.Definition, l flow.Line) {
	right, tell := flowtest.NewApproval("right"), flowtest.NewWork("tell")
	right.Ask.Answers[1].Then, tell.Ask.Answers[0].Then = "", "rejected"
	tell.When = []flow.Test{{Of: "right", Is: []string{"object"}}}
	lanes := []flow.Lane{{[]flow.Line{flowtest.NewWork("left"), l}}, {[]flow.Line{right, tell}}}
	if l.End != nil {
		lanes[0].Do[1].When = []flow.Test{{Of: "minor", Is: []string{flow.Yes}}}
	}
	flowtest.Insert(d, "done", flow.Line{Name: "both", Side: lanes})
}

func TestAnEndMustFitTheAnswers(t *testing.T) {
	t.Parallel()
	monthly := func(do ...flow.Line) flow.Line {
		return flow.Line{
			Name:  "monthly",
			Every: &flow.Every{Period: flow.Period{N: 1, Unit: calendar.Month}, Times: 3, Basis: flowtest.Own, Do: do},
		}
	}
	for name, test := range map[string]struct {
		change func(d *flow.Definition)
		flaws  []string
	}{
		"an amount that nobody approves": {splitAt2000, []string{"consent.missing done"}},
		"and the end says why": {
			func(d *flow.Definition) { splitAt2000(d); d.Line("done").Unapproved = "定额" },
			nil,
		},
		"a phase without consent": {
			func(d *flow.Definition) { flowtest.Insert(d, "review", flow.Line{Name: "running", Phase: "执行"}) },
			[]string{"consent.missing running"},
		},
		"a later consent lifts nothing": {refusalGoesOn, []string{"refusal.ignored review"}},
		"unless it overrules": {
			func(d *flow.Definition) { refusalGoesOn(d); d.Stage("second").Answers[0].Overrules = true },
			nil,
		},
		"or the refusal is advice": {
			func(d *flow.Definition) { refusalGoesOn(d); d.Line("review").Nonbinding = "供参考" },
			nil,
		},
		"or a condition tests it": {
			func(d *flow.Definition) {
				refusalGoesOn(d)
				flowtest.Insert(d, "done", flow.Line{
					Name: "refused",
					When: []flow.Test{{Of: "review", Is: []string{"object"}}},
					Go:   "rejected",
				})
			},
			nil,
		},
		"a refusal that leads back is decided anew": {
			func(d *flow.Definition) {
				flowtest.Insert(d, "done", flowtest.NewApproval("second"))
				d.Stage("second").Answers[1].Then = "review"
			},
			nil,
		},
		"a lane leaves while another has refused": {
			func(d *flow.Definition) {
				left, right := flowtest.NewApproval("left"), flowtest.NewWork("right")
				left.Ask.Answers[1].Then, right.Ask.Answers[0].Then = "", "done"
				lanes := []flow.Lane{{Do: []flow.Line{left}}, {Do: []flow.Line{right}}}
				flowtest.Insert(d, "done", flow.Line{Name: "both", Side: lanes})
			},
			[]string{"refusal.ignored left"},
		},
		"a lane completes while another has refused": {
			func(d *flow.Definition) {
				besideRefusal(d, flow.Line{Name: "early", End: &flow.End{State: procedure.Completed, Text: "办成"}})
			},
			[]string{"refusal.ignored right"},
		},
		"a lane pays while another has refused": {
			func(d *flow.Definition) { besideRefusal(d, flowtest.NewPayment("pay")) },
			[]string{"refusal.ignored right"},
		},
		"a lane works while another has refused": {
			func(d *flow.Definition) { besideRefusal(d, flowtest.NewWork("work")) },
			nil,
		},
		"consent to more time approves nothing": {
			func(d *flow.Definition) {
				longer := flowtest.NewApproval("longer")
				longer.Ask.Answers[0].Then, longer.Ask.Answers[1].Then = flow.Back, flow.Back
				s := d.Stage("review")
				s.Answers[0].Means = flow.MeansDone
				s.Answers = append(s.Answers, flow.Answer{
					Answer: "longer",
					Label:  "申请延期",
					Means:  flow.MeansDone,
					Aside:  true,
					Then:   "longer",
				})
				s.Answers[0].When = []flow.Test{{Of: "longer", Is: []string{"agree"}}}
				d.Order = append(d.Order, longer)
			},
			[]string{"consent.missing done"},
		},
		"a refusal beside an answer that grants time": {
			func(d *flow.Definition) {
				refusalGoesOn(d)
				flowtest.GrantTime(d, "review")
			},
			[]string{"refusal.ignored review"},
		},
		"a failed vote is ignored": {
			func(d *flow.Definition) {
				d.Public = false
				flowtest.Insert(d, "done", flow.Line{Name: "vote", Open: &flow.Open{Kind: "consent"}})
			},
			[]string{"refusal.ignored vote"},
		},
		"a refusal that does not end a 会签": {
			func(d *flow.Definition) {
				s := d.Stage("review")
				s.Sign = procedure.All
				s.Answers[1].Answer = "no"
				s.Answers[1].Then = ""
			},
			[]string{"refusal.uncounted review"},
		},
		"a payment in each period": {
			func(d *flow.Definition) { flowtest.Insert(d, "done", monthly(flowtest.NewPayment("pay"))) },
			nil,
		},
		"twice in one period": {
			func(d *flow.Definition) {
				flowtest.Insert(d, "done", monthly(flowtest.NewPayment("pay"), flowtest.NewWork("check")))
				d.Stage("check").Back = []string{"pay"}
			},
			[]string{"pays.twice pay"},
		},
		"a letter gives consent as its reason": {
			func(d *flow.Definition) {
				flowtest.Insert(d, "done", flowtest.NewApproval("second"))
				flowtest.Insert(d, "rejected", flow.Line{
					Name:  "letter",
					Issue: &flow.Issue{Title: "告知书", Text: "理由：{review.opinion}"},
				})
				d.Stage("review").Answers[1].Then, d.Stage("second").Answers[1].Then = "letter", "letter"
			},
			[]string{"text.reason letter"},
		},
	} {
		d := flowtest.NewApplication()
		test.change(d)
		require.Equal(t, test.flaws, flowtest.Codes(checker.Check(d).Flaws), name)
	}
}

func TestAnEarlierFormatIsPublishedWithAWarning(t *testing.T) {
	t.Parallel()
	for doubt, change := range map[string]func(*flow.Definition){
		"consent.missing done": splitAt2000,
		"refusal.ignored review": func(d *flow.Definition) {
			refusalGoesOn(d)
			d.Stage("review").Answers[1].Answer = "a1"
		},
		"consent.own review": func(d *flow.Definition) {
			d.Stage("review").Answers[0].Resident = "同意"
			refusalGoesOn(d)
		},
	} {
		d := flowtest.NewApplication()
		change(d)
		d = flowtest.Undeclared(d)
		require.Less(t, d.StoredFormat(), flow.MeaningsFormat)
		require.Empty(t, checker.Check(d).Flaws, doubt)
		require.Contains(t, flowtest.Codes(checker.Doubts(d)), doubt)
	}
}

func TestAnEarlierCopyOfATemplateTakesItsMeanings(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"transfer", "membership", "major", "deliberation"} {
		d := flowtest.Undeclared(library.Template(name))
		require.Empty(t, checker.Doubts(d), name)
		first := slicex.Locate(d.Order, func(l flow.Line) bool { return l.Ask != nil })
		first.Ask.Answers[0].Means = library.Template(name).Stage(first.Name).Answers[0].Means
		d.DeclareMeanings()
		require.False(t, d.HasAnswer(func(a flow.Answer) bool { return a.Means == "" }), name)
		require.Empty(t, checker.Check(d).Flaws, name)
	}
}

func TestAnUnsignedNoticeKeepsItsSignerWhenMeaningsAreDeclared(t *testing.T) {
	t.Parallel()
	for format, signed := range map[int]string{2: "{case.host}", 6: ""} {
		d := flowtest.NewApplication()
		flowtest.Insert(d, "done", flowtest.NewDisplay("shown"))
		d.Format, d.Stage("review").Answers[0].Means = format, ""
		d.DeclareMeanings()
		require.Equal(t, signed, d.Line("shown").Show.Signed, format)
	}
}

func TestSmallConstructsNeedMeanings(t *testing.T) {
	t.Parallel()
	for name, l := range map[string]flow.Line{
		"a share above the whole": {
			When: []flow.Test{{Of: "part", Share: &flow.Share{Ratio: rules.Ratio{Num: 3, Den: 2}, Of: "all"}}},
			Go:   "done",
		},
		"a choice names a row": {Enter: &flow.Entry{Register: "登记", Fields: []string{"sort"}}},
	} {
		d := flowtest.Undeclared(library.Template("simple"))
		d.Form = append(d.Form, flow.Field{Name: "sort", Type: procedure.FieldChoice})
		require.False(t, d.NeedsMeanings())
		flowtest.Insert(d, "done", l)
		require.True(t, d.NeedsMeanings(), name)
	}
}

func TestAFileOfFormat6DeclaresEveryMeaning(t *testing.T) {
	t.Parallel()
	file, err := yamlfile.Write(library.Template("simple"))
	require.NoError(t, err)
	_, err = yamlfile.Read([]byte(strings.Replace(string(file), "means: refusal, ", "", 1)))
	require.ErrorContains(t, err, "「不同意」缺少 means")
	d, err := yamlfile.Read([]byte(strings.Replace(string(file), "means: refusal", "means: 退回", 1)))
	require.NoError(t, err)
	require.Equal(t, flow.MeansReturn, d.Stage("review").Answers[1].Means)
}

func TestALabelAgainstItsMeaningIsWarnedOf(t *testing.T) {
	t.Parallel()
	d := flowtest.NewApplication()
	d.Line("rejected").End.Letter = &flow.ClosingLetter{}
	d.Stage("review").Answers[0].Label = "不批准"
	require.Equal(t, []string{"answer.label review"},
		flowtest.Codes(checker.Warnings(d, func(procedure.Seat) (int, int) { return 1, 0 })))
}

func TestTheFilerNeverGivesTheOnlyConsent(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		next    flow.Line
		when    []flow.Test
		recused bool
	}{
		"an approval always follows": {flowtest.NewApproval("second"), nil, false},
		"it may be passed over": {
			flowtest.NewApproval("second"),
			[]flow.Test{{Of: "minor", Is: []string{flow.Yes}}},
			true,
		},
		"only work follows": {flowtest.NewWork("second"), nil, true},
	} {
		d := flowtest.NewApplication()
		d.Public, d.Starts = false, []procedure.Role{procedure.StreetParty, procedure.StreetOffice}
		c.next.When, c.next.Ask.Who.Role = c.when, procedure.StreetHead
		flowtest.Insert(d, "done", c.next)
		p := d.Procedure()
		require.Equal(t, c.recused, p.ExcludesApplicant(p.Stages[0], procedure.StreetOffice), name)
		require.Empty(t, checker.Check(d).Flaws, name)
		require.Equal(t, c.recused, len(checker.Doubts(flowtest.Undeclared(d))) > 0, name)
	}
}

func TestADocumentNamesWhoHasDecided(t *testing.T) {
	t.Parallel()
	d := flowtest.NewApplication()
	flowtest.Insert(d, "review", flowtest.NewApproval("first"))
	d.Stage("first").Who = flow.Who{Role: procedure.CommunityDirector, At: "communities"}
	d.Line("done").End.Letter, d.Line("rejected").End.Letter = &flow.ClosingLetter{}, &flow.ClosingLetter{}
	d = d.Expand()
	letter := func(line, first, review string) procedure.IssuedLetter {
		return d.Letter(
			*d.Line(line + flow.LetterSuffix),
			flow.Values{{Name: "first", Is: first}, {Name: "review", Is: review}},
		)
	}
	byStreet := letter("rejected", "agree", "object")
	require.Equal(t, "{review.unit}", byStreet.Signed)
	require.Contains(t, byStreet.Text, "理由：{review.opinion}\n"+flow.DefaultAppeal)

	byCommunity := letter("rejected", "object", "")
	require.Equal(t, "{first.unit}", byCommunity.Signed)
	require.Contains(t, byCommunity.Text, "理由：{first.opinion}")

	byCondition := letter("rejected", "agree", "agree")
	require.Contains(t, byCondition.Text, "理由：申请未获同意")
	require.Equal(t, "{review.unit}", letter("done", "agree", "agree").Signed)

	d.Appeal = "不服的，可以请求复查。"
	require.Contains(t, letter("rejected", "agree", "object").Text, "理由：{review.opinion}\n不服的，可以请求复查。")

	flowtest.GrantTime(d, "review")
	require.Equal(t, "{review.unit}", letter("rejected", "agree", "object").Signed, "although it can grant time too")

	d.Line("first").Nonbinding, d.Stage("first").Answers[1].Then = "供参考", ""
	afterAdvice := letter("rejected", "object", "agree")
	require.Equal(t, "{review.unit}", afterAdvice.Signed)
	require.NotContains(t, afterAdvice.Text, "{first.opinion}")
}

func TestACorrectedApplicationIsApprovedAgain(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		change func(d *flow.Definition)
		then   string
	}{
		"by the first who has consented": {func(*flow.Definition) {}, "review"},
		"work is not repeated": {
			func(d *flow.Definition) { flowtest.Insert(d, "review", flowtest.NewWork("sort")) },
			"review",
		},
		"unless it may pass him over": {
			func(d *flow.Definition) {
				flowtest.Insert(d, "review", flowtest.NewWork("sort"))
				d.Stage("sort").Answers = append(d.Stage("sort").Answers, flow.Answer{
					Answer: "direct",
					Label:  "直送",
					Means:  flow.MeansDone,
					Then:   "second",
				})
			},
			"sort",
		},
		"a payment is not repeated": {
			func(d *flow.Definition) {
				pay := flowtest.NewPayment("pay")
				// a corrected amount leads back before it
				pay.When = []flow.Test{{Of: "pay", Is: []string{"done"}, Not: true}}
				flowtest.Insert(d, "second", pay)
			},
			"second",
		},
		"the definition says where": {
			func(d *flow.Definition) { d.Stage("second").Supplement.Then = "second" },
			"second",
		},
	} {
		d := flowtest.NewApplication()
		flowtest.Insert(d, "done", flowtest.NewApproval("second"))
		d.Stage("second").Supplement = &flow.Supplement{}
		c.change(d)
		require.Empty(t, checker.Check(d).Flaws, name)
		require.Equal(t, c.then, d.Expand().Stage("second" + flow.SupplySuffix).Answers[0].Then, name)
	}
}

func TestAPaidCaseCanLeaveItsCorrectionUncorrected(t *testing.T) {
	t.Parallel()
	d := library.Template("relief").Expand()
	offered := func(stage, advance string) []procedure.Answer {
		return slicex.Map(d.Stage(stage).OfferedAnswers(flow.Values{{Name: "advance", Is: advance}}),
			func(a flow.Answer) procedure.Answer { return a.Answer })
	}
	require.Equal(t, []procedure.Answer{procedure.Submit, "drop"}, offered("appraise_supply", "ordinary"))
	require.Equal(t, []procedure.Answer{procedure.Submit, "lacking"}, offered("appraise_supply", "paid"))
	require.Contains(t, offered("appraise", "paid"), procedure.Answer("lacking"))
}

func TestARefusalWithAlternativeLettersSaysThatItEndsTheCase(t *testing.T) {
	t.Parallel()
	s, _ := library.Template("relief").Expand().Procedure().Stage("small")
	require.Equal(t, procedure.Stop, s.Options[1].Effect)
	require.Contains(t, s.Options[1].After, "意见将载入文书；办件结束")
}

func TestAConfinedCaseIsNotCopiedWithoutAWarning(t *testing.T) {
	t.Parallel()
	for _, confined := range []bool{false, true} {
		d := flowtest.NewApplication()
		d.Public, d.Confined = false, confined
		flowtest.Insert(d, "done", flow.Line{
			Name:  "row",
			Enter: &flow.Entry{Register: "登记", Fields: []string{"matter"}, Readers: procedure.ReadersDistrict},
		})
		found := checker.Warnings(d, func(procedure.Seat) (int, int) { return 1, 0 })
		_, linked := checker.CheckOpen(
			d,
			flow.Line{Name: "child", Open: &flow.Open{Kind: "simple"}},
			library.Template("simple").Procedure(),
		)
		require.Equal(t, confined, slices.Contains(flowtest.Codes(found), "register.unconfined row"))
		require.Equal(t, confined, slices.Contains(flowtest.Codes(linked), "open.unconfined child"))
	}
}

func TestSilenceAsConsentIsDoubtedWhereMoneyIsPaid(t *testing.T) {
	t.Parallel()
	d := flowtest.NewApplication()
	d.Stage("review").Coauthor = true
	warnings := func() []string {
		return flowtest.Codes(checker.Warnings(d, func(procedure.Seat) (int, int) { return 1, 0 }))
	}
	require.NotContains(t, warnings(), "silence.coauthor review")
	flowtest.Insert(d, "done", flowtest.NewPayment("pay"))
	require.Contains(t, warnings(), "silence.coauthor review")
}

func TestShorthandsAreCheckedWhereTheyAreWritten(t *testing.T) {
	t.Parallel()
	for flaw, change := range map[string]func(d *flow.Definition){
		"period review": func(d *flow.Definition) {
			d.Stage("review").Supplement.Within = []flow.Period{{Unit: calendar.Day}}
		},
		"supplement review":   func(d *flow.Definition) { d.Stage("review").Supplement.Then = "done" },
		"order.open_end last": func(d *flow.Definition) { d.Order = append(d.Order, flowtest.NewWork("last")) },
		"text.unknown done": func(d *flow.Definition) {
			d.Line("done").End.Letter = &flow.ClosingLetter{Text: "{nothing}"}
		},
		"seat.nobody shown": func(d *flow.Definition) { d.Line("shown").Show.Hearing.Who.At = "communities" },
	} {
		d := flowtest.NewApplication()
		d.Stage("review").Supplement = &flow.Supplement{}
		flowtest.Insert(d, "done", flowtest.NewDisplay("shown"))
		written := string(d.Text())
		require.Empty(t, checker.Check(d).Flaws)
		require.JSONEq(t, written, string(d.Text()), "the check leaves the definition as it was written")
		change(d)
		require.Equal(t, []string{flaw}, flowtest.Codes(checker.Check(d).Flaws))
	}
}

func TestAnUpheldObjectionLeadsThroughTheLetterOfRefusal(t *testing.T) {
	t.Parallel()
	d := flowtest.NewApplication()
	hearing := &flow.Hearing{Who: d.Above, Refuses: "rejected"}
	flowtest.Insert(d, "done", flow.Line{Name: "shown", Show: &flow.Notice{Title: "公示", Hearing: hearing}})
	d.Line("rejected").End.Letter = &flow.ClosingLetter{}
	d = d.Expand()

	refusal := d.Stage("shown" + flow.HearingSuffix).Answer(procedure.Object)
	answers := flow.Values{{Name: "review", Is: "agree"}, {Name: "shown" + flow.HearingSuffix, Is: "object"}}
	letter := d.Letter(*d.Line(refusal.Then), answers)
	require.Equal(t, "不予批准告知书", letter.Title)
	require.Contains(t, letter.Text, "理由：{shown_hearing.opinion}\n"+flow.DefaultAppeal)
}
