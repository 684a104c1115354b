package flow

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// splitAt2000 gives amounts below 2,000 yuan to one approval, and those above to another.
func splitAt2000(d *Definition) {
	limit, large := int64(200_000), NewApproval("large")
	d.Line("review").When, large.When = []Test{
		{Of: "amount", AtLeast: &limit, Not: true},
	}, []Test{{Of: "amount", MoreThan: &limit}}
	Insert(d, "done", large)
}

func refusalGoesOn(d *Definition) {
	Insert(d, "done", NewApproval("second"))
	d.Stage("review").Answers[1].Then = ""
}

// besideRefusal adds the line l in one lane. In the other a refusal is told, and then ends the case.
func besideRefusal(d *Definition, l Line) {
	right, tell := NewApproval("right"), NewWork("tell")
	right.Ask.Answers[1].Then, tell.Ask.Answers[0].Then = "", "rejected"
	tell.When = []Test{{Of: "right", Is: []string{"object"}}}
	lanes := []Lane{{[]Line{NewWork("left"), l}}, {[]Line{right, tell}}}
	if l.End != nil {
		lanes[0].Do[1].When = []Test{{Of: "minor", Is: []string{Yes}}}
	}
	Insert(d, "done", Line{Name: "both", Side: lanes})
}

func TestAnEndMustFitTheAnswers(t *testing.T) {
	t.Parallel()
	monthly := func(do ...Line) Line {
		return Line{
			Name:  "monthly",
			Every: &Every{Period: Period{N: 1, Unit: calendar.Month}, Times: 3, Basis: Own, Do: do},
		}
	}
	for name, test := range map[string]struct {
		change func(d *Definition)
		flaws  []string
	}{
		"an amount that nobody approves": {splitAt2000, []string{"consent.missing done"}},
		"and the end says why": {
			func(d *Definition) { splitAt2000(d); d.Line("done").Unapproved = "定额" },
			nil,
		},
		"a phase without consent": {
			func(d *Definition) { Insert(d, "review", Line{Name: "running", Phase: "执行"}) },
			[]string{"consent.missing running"},
		},
		"a later consent lifts nothing": {refusalGoesOn, []string{"refusal.ignored review"}},
		"unless it overrules": {
			func(d *Definition) { refusalGoesOn(d); d.Stage("second").Answers[0].Overrules = true },
			nil,
		},
		"or the refusal is advice": {
			func(d *Definition) { refusalGoesOn(d); d.Line("review").Nonbinding = "供参考" },
			nil,
		},
		"or a condition tests it": {
			func(d *Definition) {
				refusalGoesOn(d)
				Insert(d, "done", Line{
					Name: "refused",
					When: []Test{{Of: "review", Is: []string{"object"}}},
					Go:   "rejected",
				})
			},
			nil,
		},
		"a refusal that leads back is decided anew": {
			func(d *Definition) {
				Insert(d, "done", NewApproval("second"))
				d.Stage("second").Answers[1].Then = "review"
			},
			nil,
		},
		"a lane leaves while another has refused": {
			func(d *Definition) {
				left, right := NewApproval("left"), NewWork("right")
				left.Ask.Answers[1].Then, right.Ask.Answers[0].Then = "", "done"
				Insert(d, "done", Line{Name: "both", Side: []Lane{{[]Line{left}}, {[]Line{right}}}})
			},
			[]string{"refusal.ignored left"},
		},
		"a lane completes while another has refused": {
			func(d *Definition) {
				besideRefusal(d, Line{Name: "early", End: &End{State: procedure.Completed, Text: "办成"}})
			},
			[]string{"refusal.ignored right"},
		},
		"a lane pays while another has refused": {
			func(d *Definition) { besideRefusal(d, NewPayment("pay")) },
			[]string{"refusal.ignored right"},
		},
		"a lane works while another has refused": {func(d *Definition) { besideRefusal(d, NewWork("work")) }, nil},
		"consent to more time approves nothing": {
			func(d *Definition) {
				longer := NewApproval("longer")
				longer.Ask.Answers[0].Then, longer.Ask.Answers[1].Then = Back, Back
				s := d.Stage("review")
				s.Answers[0].Means = MeansDone
				s.Answers = append(s.Answers, Answer{
					Answer: "longer",
					Label:  "申请延期",
					Means:  MeansDone,
					Aside:  true,
					Then:   "longer",
				})
				s.Answers[0].When = []Test{{Of: "longer", Is: []string{"agree"}}}
				d.Order = append(d.Order, longer)
			},
			[]string{"consent.missing done"},
		},
		"a refusal beside an answer that grants time": {
			func(d *Definition) {
				refusalGoesOn(d)
				GrantTime(d, "review")
			},
			[]string{"refusal.ignored review"},
		},
		"a failed vote is ignored": {
			func(d *Definition) {
				d.Public = false
				Insert(d, "done", Line{Name: "vote", Open: &Open{Kind: "consent"}})
			},
			[]string{"refusal.ignored vote"},
		},
		"a refusal that does not end a 会签": {
			func(d *Definition) {
				s := d.Stage("review")
				s.Sign = procedure.All
				s.Answers[1].Answer = "no"
				s.Answers[1].Then = ""
			},
			[]string{"refusal.uncounted review"},
		},
		"a payment in each period": {func(d *Definition) { Insert(d, "done", monthly(NewPayment("pay"))) }, nil},
		"twice in one period": {
			func(d *Definition) {
				Insert(d, "done", monthly(NewPayment("pay"), NewWork("check")))
				d.Stage("check").Back = []string{"pay"}
			},
			[]string{"pays.twice pay"},
		},
		"a letter gives consent as its reason": {
			func(d *Definition) {
				Insert(d, "done", NewApproval("second"))
				Insert(d, "rejected", Line{Name: "letter", Issue: &Issue{Title: "告知书", Text: "理由：{review.opinion}"}})
				d.Stage("review").Answers[1].Then, d.Stage("second").Answers[1].Then = "letter", "letter"
			},
			[]string{"text.reason letter"},
		},
	} {
		d := NewApplication()
		test.change(d)
		require.Equal(t, test.flaws, Codes(Check(d).Flaws), name)
	}
}

func TestAnEarlierFormatIsPublishedWithAWarning(t *testing.T) {
	t.Parallel()
	for doubt, change := range map[string]func(*Definition){
		"consent.missing done":   splitAt2000,
		"refusal.ignored review": func(d *Definition) { refusalGoesOn(d); d.Stage("review").Answers[1].Answer = "a1" },
		"consent.own review": func(d *Definition) {
			d.Stage("review").Answers[0].Resident = "同意"
			refusalGoesOn(d)
		},
	} {
		d := NewApplication()
		change(d)
		d = Undeclared(d)
		require.Less(t, d.storedFormat(), MeaningsFormat)
		require.Empty(t, Check(d).Flaws, doubt)
		require.Contains(t, Codes(Doubts(d)), doubt)
	}
}

func TestAnEarlierCopyOfATemplateTakesItsMeanings(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"transfer", "membership", "major", "deliberation"} {
		d := Undeclared(Template(name))
		require.Empty(t, Doubts(d), name)
		first := findFirst(d.Order, func(l Line) bool { return l.Ask != nil })
		first.Ask.Answers[0].Means = Template(name).Stage(first.Name).Answers[0].Means
		d.DeclareMeanings()
		require.False(t, d.HasAnswer(func(a Answer) bool { return a.Means == "" }), name)
		require.Empty(t, Check(d).Flaws, name)
	}
}

func TestAnUnsignedNoticeKeepsItsSignerWhenMeaningsAreDeclared(t *testing.T) {
	t.Parallel()
	for format, signed := range map[int]string{2: "{case.host}", 6: ""} {
		d := NewApplication()
		Insert(d, "done", NewDisplay("shown"))
		d.Format, d.Stage("review").Answers[0].Means = format, ""
		d.DeclareMeanings()
		require.Equal(t, signed, d.Line("shown").Show.Signed, format)
	}
}

func TestSmallConstructsNeedMeanings(t *testing.T) {
	t.Parallel()
	for name, l := range map[string]Line{
		"a share above the whole": {
			When: []Test{{Of: "part", Share: &Share{Ratio: rules.Ratio{Num: 3, Den: 2}, Of: "all"}}},
			Go:   "done",
		},
		"a choice names a row": {Enter: &Entry{Register: "登记", Fields: []string{"sort"}}},
	} {
		d := Undeclared(Template("simple"))
		d.Form = append(d.Form, Field{Name: "sort", Type: procedure.FieldChoice})
		require.False(t, d.NeedsMeanings())
		Insert(d, "done", l)
		require.True(t, d.NeedsMeanings(), name)
	}
}

func TestAFileOfFormat6DeclaresEveryMeaning(t *testing.T) {
	t.Parallel()
	file, err := Write(Template("simple"))
	require.NoError(t, err)
	_, err = Read([]byte(strings.Replace(string(file), "means: refusal, ", "", 1)))
	require.ErrorContains(t, err, "「不同意」缺少 means")
	d, err := Read([]byte(strings.Replace(string(file), "means: refusal", "means: 退回", 1)))
	require.NoError(t, err)
	require.Equal(t, MeansReturn, d.Stage("review").Answers[1].Means)
}

func TestALabelAgainstItsMeaningIsWarnedOf(t *testing.T) {
	t.Parallel()
	d := NewApplication()
	d.Line("rejected").End.Letter = &ClosingLetter{}
	d.Stage("review").Answers[0].Label = "不批准"
	require.Equal(t, []string{"answer.label review"},
		Codes(Warnings(d, func(procedure.Seat) (int, int) { return 1, 0 })))
}

func TestTheFilerNeverGivesTheOnlyConsent(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		next    Line
		when    []Test
		recused bool
	}{
		"an approval always follows": {NewApproval("second"), nil, false},
		"it may be passed over":      {NewApproval("second"), []Test{{Of: "minor", Is: []string{Yes}}}, true},
		"only work follows":          {NewWork("second"), nil, true},
	} {
		d := NewApplication()
		d.Public, d.Starts = false, []procedure.Role{procedure.StreetParty, procedure.StreetOffice}
		c.next.When, c.next.Ask.Who.Role = c.when, procedure.StreetHead
		Insert(d, "done", c.next)
		p := d.Procedure()
		require.Equal(t, c.recused, p.ExcludesApplicant(p.Stages[0], procedure.StreetOffice), name)
		require.Empty(t, Check(d).Flaws, name)
		require.Equal(t, c.recused, len(Doubts(Undeclared(d))) > 0, name)
	}
}

func TestADocumentNamesWhoHasDecided(t *testing.T) {
	t.Parallel()
	d := NewApplication()
	Insert(d, "review", NewApproval("first"))
	d.Stage("first").Who = Who{Role: procedure.CommunityDirector, At: "communities"}
	d.Line("done").End.Letter, d.Line("rejected").End.Letter = &ClosingLetter{}, &ClosingLetter{}
	d = d.Expand()
	letter := func(line, first, review string) procedure.IssuedLetter {
		return d.Letter(*d.Line(line + letterSuffix), Values{{Name: "first", Is: first}, {Name: "review", Is: review}})
	}
	byStreet := letter("rejected", "agree", "object")
	require.Equal(t, "{review.unit}", byStreet.Signed)
	require.Contains(t, byStreet.Text, "理由：{review.opinion}\n"+defaultAppeal)

	byCommunity := letter("rejected", "object", "")
	require.Equal(t, "{first.unit}", byCommunity.Signed)
	require.Contains(t, byCommunity.Text, "理由：{first.opinion}")

	byCondition := letter("rejected", "agree", "agree")
	require.Contains(t, byCondition.Text, "理由：申请未获同意")
	require.Equal(t, "{review.unit}", letter("done", "agree", "agree").Signed)

	d.Appeal = "不服的，可以请求复查。"
	require.Contains(t, letter("rejected", "agree", "object").Text, "理由：{review.opinion}\n不服的，可以请求复查。")

	GrantTime(d, "review")
	require.Equal(t, "{review.unit}", letter("rejected", "agree", "object").Signed, "although it can grant time too")

	d.Line("first").Nonbinding, d.Stage("first").Answers[1].Then = "供参考", ""
	afterAdvice := letter("rejected", "object", "agree")
	require.Equal(t, "{review.unit}", afterAdvice.Signed)
	require.NotContains(t, afterAdvice.Text, "{first.opinion}")
}

func TestACorrectedApplicationIsApprovedAgain(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		change func(d *Definition)
		then   string
	}{
		"by the first who has consented": {func(*Definition) {}, "review"},
		"work is not repeated":           {func(d *Definition) { Insert(d, "review", NewWork("sort")) }, "review"},
		"unless it may pass him over": {
			func(d *Definition) {
				Insert(d, "review", NewWork("sort"))
				d.Stage("sort").Answers = append(d.Stage("sort").Answers, Answer{
					Answer: "direct",
					Label:  "直送",
					Means:  MeansDone,
					Then:   "second",
				})
			},
			"sort",
		},
		"a payment is not repeated": {
			func(d *Definition) {
				pay := NewPayment("pay")
				// a corrected amount leads back before it
				pay.When = []Test{{Of: "pay", Is: []string{"done"}, Not: true}}
				Insert(d, "second", pay)
			},
			"second",
		},
		"the definition says where": {func(d *Definition) { d.Stage("second").Supplement.Then = "second" }, "second"},
	} {
		d := NewApplication()
		Insert(d, "done", NewApproval("second"))
		d.Stage("second").Supplement = &Supplement{}
		c.change(d)
		require.Empty(t, Check(d).Flaws, name)
		require.Equal(t, c.then, d.Expand().Stage("second" + SupplySuffix).Answers[0].Then, name)
	}
}

func TestAPaidCaseCanLeaveItsCorrectionUncorrected(t *testing.T) {
	t.Parallel()
	d := Template("relief").Expand()
	offered := func(stage, advance string) []procedure.Answer {
		return slicex.Map(d.Stage(stage).OfferedAnswers(Values{{Name: "advance", Is: advance}}),
			func(a Answer) procedure.Answer { return a.Answer })
	}
	require.Equal(t, []procedure.Answer{procedure.Submit, "drop"}, offered("appraise_supply", "ordinary"))
	require.Equal(t, []procedure.Answer{procedure.Submit, "lacking"}, offered("appraise_supply", "paid"))
	require.Contains(t, offered("appraise", "paid"), procedure.Answer("lacking"))
}

func TestARefusalWithAlternativeLettersSaysThatItEndsTheCase(t *testing.T) {
	t.Parallel()
	s, _ := Template("relief").Expand().Procedure().Stage("small")
	require.Equal(t, procedure.Stop, s.Options[1].Effect)
	require.Contains(t, s.Options[1].After, "意见将载入文书；办件结束")
}

func TestAConfinedCaseIsNotCopiedWithoutAWarning(t *testing.T) {
	t.Parallel()
	for _, confined := range []bool{false, true} {
		d := NewApplication()
		d.Public, d.Confined = false, confined
		Insert(d, "done", Line{
			Name:  "row",
			Enter: &Entry{Register: "登记", Fields: []string{"matter"}, Readers: procedure.ReadersDistrict},
		})
		found := Warnings(d, func(procedure.Seat) (int, int) { return 1, 0 })
		_, linked := CheckOpen(d, Line{Name: "child", Open: &Open{Kind: "simple"}}, Template("simple").Procedure())
		require.Equal(t, confined, slices.Contains(Codes(found), "register.unconfined row"))
		require.Equal(t, confined, slices.Contains(Codes(linked), "open.unconfined child"))
	}
}

func TestSilenceAsConsentIsDoubtedWhereMoneyIsPaid(t *testing.T) {
	t.Parallel()
	d := NewApplication()
	d.Stage("review").Coauthor = true
	warnings := func() []string { return Codes(Warnings(d, func(procedure.Seat) (int, int) { return 1, 0 })) }
	require.NotContains(t, warnings(), "silence.coauthor review")
	Insert(d, "done", NewPayment("pay"))
	require.Contains(t, warnings(), "silence.coauthor review")
}

func TestShorthandsAreCheckedWhereTheyAreWritten(t *testing.T) {
	t.Parallel()
	for flaw, change := range map[string]func(d *Definition){
		"period review": func(d *Definition) {
			d.Stage("review").Supplement.Within = []Period{{Unit: calendar.Day}}
		},
		"supplement review":   func(d *Definition) { d.Stage("review").Supplement.Then = "done" },
		"order.open_end last": func(d *Definition) { d.Order = append(d.Order, NewWork("last")) },
		"text.unknown done":   func(d *Definition) { d.Line("done").End.Letter = &ClosingLetter{Text: "{nothing}"} },
		"seat.nobody shown":   func(d *Definition) { d.Line("shown").Show.Hearing.Who.At = "communities" },
	} {
		d := NewApplication()
		d.Stage("review").Supplement = &Supplement{}
		Insert(d, "done", NewDisplay("shown"))
		written := string(d.Text())
		require.Empty(t, Check(d).Flaws)
		require.JSONEq(t, written, string(d.Text()), "the check leaves the definition as it was written")
		change(d)
		require.Equal(t, []string{flaw}, Codes(Check(d).Flaws))
	}
}

func TestAnUpheldObjectionLeadsThroughTheLetterOfRefusal(t *testing.T) {
	t.Parallel()
	d := NewApplication()
	hearing := &Hearing{Who: d.Above, Refuses: "rejected"}
	Insert(d, "done", Line{Name: "shown", Show: &Notice{Title: "公示", Hearing: hearing}})
	d.Line("rejected").End.Letter = &ClosingLetter{}
	d = d.Expand()

	refusal := d.Stage("shown" + hearingSuffix).Answer(procedure.Object)
	answers := Values{{Name: "review", Is: "agree"}, {Name: "shown" + hearingSuffix, Is: "object"}}
	letter := d.Letter(*d.Line(refusal.Then), answers)
	require.Equal(t, "不予批准告知书", letter.Title)
	require.Contains(t, letter.Text, "理由：{shown_hearing.opinion}\n"+defaultAppeal)
}
