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

// undeclared returns d as an earlier format has it: without meanings, waivers and declared payments.
func undeclared(d *Definition) *Definition {
	d = d.Expand()
	d.Appeal = ""
	for _, l := range d.Lines() {
		l.Nonbinding, l.Unapproved = "", ""
		if l.Show != nil && l.namesDecider() {
			l.Show.Signed = ""
		}
		if l.Issue != nil && l.namesDecider() {
			l.Issue = &Issue{Title: l.Issue.Title, Text: "特此告知。", Signed: "{case.host}"}
		}
		if l.Ask != nil {
			l.Ask.Payment = nil
		}
		for i := range d.meaningsOf(*l) {
			l.Ask.Answers[i].Means, l.Ask.Answers[i].Overrules = "", false
		}
	}

	return d
}

// splitAt2000 gives amounts below 2,000 yuan to one approval, and those above to another.
func splitAt2000(d *Definition) {
	limit, large := int64(200_000), newApproval("large")
	d.Line("review").When, large.When = []Test{
		{Of: "amount", AtLeast: &limit, Not: true},
	}, []Test{{Of: "amount", MoreThan: &limit}}
	d.insert("done", large)
}

func refusalGoesOn(d *Definition) {
	d.insert("done", newApproval("second"))
	d.Stage("review").Answers[1].Then = ""
}

// besideRefusal adds the line l in one lane. In the other a refusal is told, and then ends the case.
func besideRefusal(d *Definition, l Line) {
	right, tell := newApproval("right"), newWork("tell")
	right.Ask.Answers[1].Then, tell.Ask.Answers[0].Then = "", "rejected"
	tell.When = []Test{{Of: "right", Is: []string{"object"}}}
	lanes := []Lane{{[]Line{newWork("left"), l}}, {[]Line{right, tell}}}
	if l.End != nil {
		lanes[0].Do[1].When = []Test{{Of: "minor", Is: []string{Yes}}}
	}
	d.insert("done", Line{Name: "both", Side: lanes})
}

// grantTime lets a stage of its own clock give itself more time.
func grantTime(d *Definition, stage string) {
	d.Clocks = []Clock{{Name: "total", Title: "总时限", Within: []Period{{N: 30, Unit: calendar.Day}}, Basis: own}}
	d.insert(d.Order[0].Name, Line{Name: "begin", Clock: &Act{Do: Start, Clock: "total"}})
	s := d.Stage(stage)
	s.Answers = append(s.Answers, Answer{
		Answer: "longer",
		Label:  "同意延期",
		Means:  MeansConsent,
		Then:   stage,
		Clocks: []Act{{Do: Extend, Clock: "total", By: &Period{N: 5, Unit: calendar.Day}}},
	})
}

func TestAnEndMustFitTheAnswers(t *testing.T) {
	t.Parallel()
	monthly := func(do ...Line) Line {
		return Line{
			Name:  "monthly",
			Every: &Every{Period: Period{N: 1, Unit: calendar.Month}, Times: 3, Basis: own, Do: do},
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
			func(d *Definition) { d.insert("review", Line{Name: "running", Phase: "执行"}) },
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
				d.insert("done", Line{
					Name: "refused",
					When: []Test{{Of: "review", Is: []string{"object"}}},
					Go:   "rejected",
				})
			},
			nil,
		},
		"a refusal that leads back is decided anew": {
			func(d *Definition) {
				d.insert("done", newApproval("second"))
				d.Stage("second").Answers[1].Then = "review"
			},
			nil,
		},
		"a lane leaves while another has refused": {
			func(d *Definition) {
				left, right := newApproval("left"), newWork("right")
				left.Ask.Answers[1].Then, right.Ask.Answers[0].Then = "", "done"
				d.insert("done", Line{Name: "both", Side: []Lane{{[]Line{left}}, {[]Line{right}}}})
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
			func(d *Definition) { besideRefusal(d, newPayment("pay")) },
			[]string{"refusal.ignored right"},
		},
		"a lane works while another has refused": {func(d *Definition) { besideRefusal(d, newWork("work")) }, nil},
		"consent to more time approves nothing": {
			func(d *Definition) {
				longer := newApproval("longer")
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
				grantTime(d, "review")
			},
			[]string{"refusal.ignored review"},
		},
		"a failed vote is ignored": {
			func(d *Definition) {
				d.Public = false
				d.insert("done", Line{Name: "vote", Open: &Open{Kind: "consent"}})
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
		"a payment in each period": {func(d *Definition) { d.insert("done", monthly(newPayment("pay"))) }, nil},
		"twice in one period": {
			func(d *Definition) {
				d.insert("done", monthly(newPayment("pay"), newWork("check")))
				d.Stage("check").Back = []string{"pay"}
			},
			[]string{"pays.twice pay"},
		},
		"a letter gives consent as its reason": {
			func(d *Definition) {
				d.insert("done", newApproval("second"))
				d.insert("rejected", Line{Name: "letter", Issue: &Issue{Title: "告知书", Text: "理由：{review.opinion}"}})
				d.Stage("review").Answers[1].Then, d.Stage("second").Answers[1].Then = "letter", "letter"
			},
			[]string{"text.reason letter"},
		},
	} {
		d := newApplication()
		test.change(d)
		require.Equal(t, test.flaws, codes(Check(d).Flaws), name)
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
		d := newApplication()
		change(d)
		d = undeclared(d)
		require.Less(t, d.storedFormat(), meaningsFormat)
		require.Empty(t, Check(d).Flaws, doubt)
		require.Contains(t, codes(Doubts(d)), doubt)
	}
}

func TestAnEarlierCopyOfATemplateTakesItsMeanings(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"transfer", "membership", "major", "deliberation"} {
		d := undeclared(Template(name))
		require.Empty(t, Doubts(d), name)
		first := findFirst(d.Order, func(l Line) bool { return l.Ask != nil })
		first.Ask.Answers[0].Means = Template(name).Stage(first.Name).Answers[0].Means
		d.DeclareMeanings()
		require.False(t, d.hasAnswer(func(a Answer) bool { return a.Means == "" }), name)
		require.Empty(t, Check(d).Flaws, name)
	}
}

func TestAnUnsignedNoticeKeepsItsSignerWhenMeaningsAreDeclared(t *testing.T) {
	t.Parallel()
	for format, signed := range map[int]string{2: "{case.host}", 6: ""} {
		d := newApplication()
		d.insert("done", newDisplay("shown"))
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
		d := undeclared(Template("simple"))
		d.Form = append(d.Form, Field{Name: "sort", Type: procedure.FieldChoice})
		require.False(t, d.needsMeanings())
		d.insert("done", l)
		require.True(t, d.needsMeanings(), name)
	}
}

func TestAFileOfFormat6DeclaresEveryMeaning(t *testing.T) {
	t.Parallel()
	file, err := Template("simple").File()
	require.NoError(t, err)
	_, err = Read([]byte(strings.Replace(string(file), "means: refusal, ", "", 1)))
	require.ErrorContains(t, err, "「不同意」缺少 means")
	d, err := Read([]byte(strings.Replace(string(file), "means: refusal", "means: 退回", 1)))
	require.NoError(t, err)
	require.Equal(t, MeansReturn, d.Stage("review").Answers[1].Means)
}

func TestALabelAgainstItsMeaningIsWarnedOf(t *testing.T) {
	t.Parallel()
	d := newApplication()
	d.Line("rejected").End.Letter = &ClosingLetter{}
	d.Stage("review").Answers[0].Label = "不批准"
	require.Equal(t, []string{"answer.label review"},
		codes(d.Warnings(func(procedure.Seat) (int, int) { return 1, 0 })))
}

func TestTheFilerNeverGivesTheOnlyConsent(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		next    Line
		when    []Test
		recused bool
	}{
		"an approval always follows": {newApproval("second"), nil, false},
		"it may be passed over":      {newApproval("second"), []Test{{Of: "minor", Is: []string{Yes}}}, true},
		"only work follows":          {newWork("second"), nil, true},
	} {
		d := newApplication()
		d.Public, d.Starts = false, []procedure.Role{procedure.StreetParty, procedure.StreetOffice}
		c.next.When, c.next.Ask.Who.Role = c.when, procedure.StreetHead
		d.insert("done", c.next)
		p := d.Procedure()
		require.Equal(t, c.recused, p.ExcludesApplicant(p.Stages[0], procedure.StreetOffice), name)
		require.Empty(t, Check(d).Flaws, name)
		require.Equal(t, c.recused, len(Doubts(undeclared(d))) > 0, name)
	}
}

func TestADisplayThatIsPassedOverTakesItsObjectionsAlong(t *testing.T) {
	t.Parallel()
	d := Template("subsistence")
	d.Line("posted").When = []Test{{Of: "kin", Is: []string{Yes}}}
	list := d.Expand().Order
	w, _ := Walk{At: lineIndex(list, "posted")}.Next(list, Result{})
	w, _ = w.Next(list, Result{Go: list[w.At].Go})
	require.Equal(t, "visit", list[w.At].Name)

	d.Line("posted").Show.Signed = "街道"
	for _, l := range d.Lines() {
		for i := range d.meaningsOf(*l) {
			l.Ask.Answers[i].Means = ""
		}
	}
	c := &checker{d: d}
	c.checkList(d.Order, listContext{tasks: 1})
	require.Contains(t, codes(c.warnings), "objections.skipped posted")
}

func TestADocumentNamesWhoHasDecided(t *testing.T) {
	t.Parallel()
	d := newApplication()
	d.insert("review", newApproval("first"))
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

	grantTime(d, "review")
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
		"work is not repeated":           {func(d *Definition) { d.insert("review", newWork("sort")) }, "review"},
		"unless it may pass him over": {
			func(d *Definition) {
				d.insert("review", newWork("sort"))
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
				pay := newPayment("pay")
				// a corrected amount leads back before it
				pay.When = []Test{{Of: "pay", Is: []string{"done"}, Not: true}}
				d.insert("second", pay)
			},
			"second",
		},
		"the definition says where": {func(d *Definition) { d.Stage("second").Supplement.Then = "second" }, "second"},
	} {
		d := newApplication()
		d.insert("done", newApproval("second"))
		d.Stage("second").Supplement = &Supplement{}
		c.change(d)
		require.Empty(t, Check(d).Flaws, name)
		require.Equal(t, c.then, d.Expand().Stage("second" + supplySuffix).Answers[0].Then, name)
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
		d := newApplication()
		d.Public, d.Confined = false, confined
		d.insert("done", Line{
			Name:  "row",
			Enter: &Entry{Register: "登记", Fields: []string{"matter"}, Readers: procedure.ReadersDistrict},
		})
		found := d.Warnings(func(procedure.Seat) (int, int) { return 1, 0 })
		_, linked := d.CheckOpen(Line{Name: "child", Open: &Open{Kind: "simple"}}, Template("simple").Procedure())
		require.Equal(t, confined, slices.Contains(codes(found), "register.unconfined row"))
		require.Equal(t, confined, slices.Contains(codes(linked), "open.unconfined child"))
	}
}

func TestSilenceAsConsentIsDoubtedWhereMoneyIsPaid(t *testing.T) {
	t.Parallel()
	d := newApplication()
	d.Stage("review").Coauthor = true
	warnings := func() []string { return codes(d.Warnings(func(procedure.Seat) (int, int) { return 1, 0 })) }
	require.NotContains(t, warnings(), "silence.coauthor review")
	d.insert("done", newPayment("pay"))
	require.Contains(t, warnings(), "silence.coauthor review")
}

func TestShorthandsAreCheckedWhereTheyAreWritten(t *testing.T) {
	t.Parallel()
	for flaw, change := range map[string]func(d *Definition){
		"period review": func(d *Definition) {
			d.Stage("review").Supplement.Within = []Period{{Unit: calendar.Day}}
		},
		"supplement review":   func(d *Definition) { d.Stage("review").Supplement.Then = "done" },
		"order.open_end last": func(d *Definition) { d.Order = append(d.Order, newWork("last")) },
		"text.unknown done":   func(d *Definition) { d.Line("done").End.Letter = &ClosingLetter{Text: "{nothing}"} },
		"seat.nobody shown":   func(d *Definition) { d.Line("shown").Show.Hearing.Who.At = "communities" },
	} {
		d := newApplication()
		d.Stage("review").Supplement = &Supplement{}
		d.insert("done", newDisplay("shown"))
		written := string(d.Text())
		require.Empty(t, Check(d).Flaws)
		require.JSONEq(t, written, string(d.Text()), "the check leaves the definition as it was written")
		change(d)
		require.Equal(t, []string{flaw}, codes(Check(d).Flaws))
	}
}

func TestAnUpheldObjectionLeadsThroughTheLetterOfRefusal(t *testing.T) {
	t.Parallel()
	d := newApplication()
	hearing := &Hearing{Who: d.Above, Refuses: "rejected"}
	d.insert("done", Line{Name: "shown", Show: &Notice{Title: "公示", Hearing: hearing}})
	d.Line("rejected").End.Letter = &ClosingLetter{}
	d = d.Expand()

	refusal := d.Stage("shown" + hearingSuffix).Answer(procedure.Object)
	answers := Values{{Name: "review", Is: "agree"}, {Name: "shown" + hearingSuffix, Is: "object"}}
	letter := d.Letter(*d.Line(refusal.Then), answers)
	require.Equal(t, "不予批准告知书", letter.Title)
	require.Contains(t, letter.Text, "理由：{shown_hearing.opinion}\n"+defaultAppeal)
}
