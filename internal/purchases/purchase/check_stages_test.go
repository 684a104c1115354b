package purchase

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/internal/purchases"
	"gongzhi/rules"
)

func TestAClarificationLeavesTheReviewedTerms(t *testing.T) {
	t.Parallel()
	published := func(r *trial) {
		r.Need, r.Qualifications = "为独居老人上门探访，陪同就医。", "有护理员证书"
		r.Criteria = []purchases.Criterion{{Name: "服务方案", Most: 80, Standard: "每缺一个方面扣 10 分"}}
		r.c.Today, r.c.Stored = day(t, "2026-09-28"), r.Form
	}

	replace := func(was, now string) func(*trial) { return func(r *trial) { r.ChangeWas, r.Change = was, now } }
	const barred, mentioned = "block purchase.change_reviewed change: ", "doubt purchase.change_mentions change: "
	checkRows(t, published, stageChecks[Change.Name].check,
		when("the number of copies", replace("响应文件一式两份", "响应文件一式三份")),
		when("a standard", replace("每缺一个方面扣 10 分", "从宽掌握"), barred+"“每缺一个方面”"),
		when("the need", replace("陪同就医", "代为取药"), barred+"“陪同就医”"),
		when("the need with its chapter", replace("第三章：陪同就医", "删去"), barred+"请在办件页点击「更正」"),
		when("a qualification", replace("护理员", "厨师"), barred+"“护理员”"),
		when("eight letters in the new text", replace("", "不再为独居老人上门探望"), barred+"“为独居老人上门探”"),
		when("seven", replace("", "不再为独居老人上门")),
		when("a barrier", replace("第三页", "只算青岚区内的项目"), barred),
		when("four letters by chance", replace("独居老人服务站二楼会议室", "三楼会议室"), mentioned+"“独居老人”"),
		when("a reviewed subject", replace("", "需求不变，答疑会每家限 2 人"), mentioned+"“需求”"),
		when("the need of a lot", func(r *trial) {
			divide(&r.Form)
			r.ChangeWas, r.c.Stored = "每日送餐", r.Form
		}, barred+"各采购包的办件页"),
		when("another deduction", func(r *trial) { r.Deduction = 20 }, "block purchase.scoring_reviewed weight"),
		when("no text", replace("", ""), "block form.required change: 最多 2000 字"),
		when("a ceiling above the budget", func(r *trial) { r.Ceiling = r.Budget + 1 },
			"block purchase.ceiling ceiling"),
		when("no place", func(r *trial) { r.Place = "" }, "block purchase.notice_incomplete place"),
		when("an earlier day", func(r *trial) { r.c.Stored.Open = r.Open.AddDays(1) },
			"block purchase.closing_earlier open: 2026年10月13日"),
		when("an earlier hour", func(r *trial) {
			r.OpenAt, r.c.Stored.OpenAt = "09:29", "09:30"
		}, "block purchase.closing_earlier open_at"),
	)
}

func TestOnlyANewAnswerGetsTheUsualClosingHour(t *testing.T) {
	t.Parallel()
	for _, stage := range []string{Invitation.Name, AgencyReport.Name} {
		r := current(t)
		r.OpenAt = ""
		require.Equal(t, "09:30", Check(r.Form, stage, r.c).Derived["open_at"], stage)

		r.c.IsRecheck = true
		require.NotContains(t, Check(r.Form, stage, r.c).Derived, "open_at", stage)

		r.OpenAt, r.c.IsRecheck = "0点", false
		require.Equal(t, "00:00", Check(r.Form, stage, r.c).Derived["open_at"], stage)
	}
}

func TestOnlyANewAnswerGetsTheProposedTerms(t *testing.T) {
	t.Parallel()
	r := current(t)
	r.Rhythm, r.Industry = "", ""
	r.c.LastUsed.Rhythm = "monthly"
	require.Equal(t, map[string]any{"rhythm": r.c.LastUsed.Rhythm, "industry": usualIndustry},
		Check(r.Form, Need.Name, r.c).Derived)

	r.Rhythm = "quarterly"
	require.NotContains(t, Check(r.Form, Need.Name, r.c).Derived, "rhythm")

	r.c.Stored.Industry = "餐饮业"
	require.Equal(t, map[string]any{"industry": "餐饮业"}, Check(r.Form, Again.Name, r.c).Derived, "a new round keeps it")

	r.c.IsRecheck = true
	require.Empty(t, Check(r.Form, Need.Name, r.c).Derived)
}

func TestAClarificationKeepsWhatItOmits(t *testing.T) {
	t.Parallel()
	r := current(t)
	r.c.Stored.OpenAt, r.ScoringRules = "09:30", ScoringRules{}
	require.Equal(t, map[string]any{
		"open_at":   "09:30",
		"weight":    int64(20),
		"deduction": int64(10),
		"criteria":  r.Criteria,
	}, Check(r.Form, Change.Name, r.c).Derived)
}

func TestACorrectionOfVersion1IsAppendedToTheNeedThatItQuotes(t *testing.T) {
	t.Parallel()
	f := Form{Need: "每日 30 份", Lots: []Lot{{Need: "每周助浴"}}}
	f.Change = "40 份"
	for _, row := range []struct{ was, need, whyNot string }{
		{"30份", "每日 30 份\n2026年10月12日（周一）更正：“30份”更正为“40 份”。", ""},
		{"", "", ""},
		{"助浴", "", ""},
		{"陪诊", "", "需求中未找到该段原文"},
	} {
		f.ChangeWas = row.was
		need, whyNot := f.correctedNeed(day(t, "2026-10-12"))
		require.Equal(t, row.need, need, row.was)
		require.Equal(t, row.whyNot == "", whyNot == "", row.was)
		require.Contains(t, whyNot, row.whyNot)
	}

	r := &trial{t: t, Form: homeCare(t), c: contextOf(t, "2026-09-28")}
	r.Version, r.ChangeWas = 1, "助浴"
	require.Contains(t, Check(r.Form, Change.Name, r.c).Derived["need"], "“助浴”更正为")
	r.Need += strings.Repeat("餐", 4970)
	r.finds(Change.Name, procedure.Warn, "purchase.change_need", "超出字数")
}

// reviewed gives the trial scoring rules with a standard, and makes its form the stored one.
func reviewed(r *trial) {
	r.Criteria = []purchases.Criterion{{Name: "服务方案", Most: 80, Standard: "每缺一个方面扣 10 分"}}
	r.c.Case = "CG-1"
	r.c.Today = day(r.t, "2026-09-24")
	r.c.Stored = r.Form
}

func TestAnInvitationStatesEverythingAsItWasReviewed(t *testing.T) {
	t.Parallel()
	const again = "warn purchase.review_again need"
	hour := func(typed string) func(*trial) { return func(r *trial) { r.OpenAt = typed } }

	checkRows(t, reviewed, stageChecks[Start].check,
		when("as reviewed", unchanged),
		when("no contact", func(r *trial) { r.Contact = Contact{} }, "block purchase.notice_incomplete contact"),
		when("no place", func(r *trial) { r.Place = "" }, "block purchase.notice_incomplete place"),
		when("a long place", func(r *trial) { r.Place = strings.Repeat("室", 101) },
			"block form.too_long place: 最多 100 字"),
		when("the longest", func(r *trial) { r.Place = strings.Repeat("室", 100) }),
		when("seven o'clock", hour("7点")),
		when("the last minute", hour("23：59")),
		when("before seven", hour("6:59"), "warn purchase.hour open_at: 06:59"),
		when("24 o'clock", hour("24:00"), "block purchase.hour open_at"),
		when("60 minutes", hour("9:60"), "block purchase.hour open_at"),
		when("no opening day", func(r *trial) { r.Open = calendar.Date{} }, "block purchase.open open"),
		when("a ceiling at the budget", func(r *trial) { r.Ceiling = r.Budget }),
		when("a tenth of it", func(r *trial) { r.Ceiling = 96_000_00 }, "warn purchase.ceiling ceiling: 96,000.00"),
		when("a fen more", func(r *trial) { r.Ceiling = 96_000_01 }),
		when("the term is too long", func(r *trial) { r.Until = r.Until.AddDays(1) }, "block "+rules.CodeTerm+" until"),
		when("the service has begun", func(r *trial) { r.From, r.Until = r.c.Today, r.From },
			"block purchase.term_early from"),
		when("the communities in another order", func(r *trial) { r.Form.Communities = []string{"0102", "0101"} }),
		when("another need", func(r *trial) { r.Need += "陪诊。" }, again),
		when("a renewal", func(r *trial) { r.Renewals = 1 }, "block purchase.renewals renewals", again),
		when("one lot", func(r *trial) { r.Lots = []Lot{{}} }, "block purchase.lots lots", again),
		when("no standard", func(r *trial) {
			r.Criteria = []purchases.Criterion{{Name: "方案", Most: 80}}
		}, "block purchase.standard criteria: “方案”", again),
		when("no factor", func(r *trial) { r.Criteria = nil }, "block purchase.standard criteria: 价格以外的 80 分", again),
		when("no scoring rules", func(r *trial) { r.ScoringRules = ScoringRules{} },
			"block form.required weight", again),
	)
}

func TestASingleSourceNoticeNamesSupplierExpertsAndFinance(t *testing.T) {
	t.Parallel()
	sole := func(r *trial) {
		r.Channel = rules.SoleSource
		r.Place = ""
		r.Finance = r.Contact
		r.Sole = Sole{Supplier: "独家", Address: "西街 1 号", Reasons: "专有技术"}
		r.SoleExperts = []SoleExpert{{Name: "岑", Employer: "某大学", Title: "教授", Opinion: "只此一家"}}
	}
	checkRows(t, sole, (*checker).checkNoticeFields,
		when("complete", unchanged),
		when("no supplier", func(r *trial) { r.Sole = Sole{} }, "block purchase.notice_incomplete sole"),
		when(
			"only a wrong code",
			func(r *trial) { r.Sole = Sole{Code: "1"} },
			"block form.required sole.supplier: 60 字",
			"block purchase.code sole.code",
			"block form.required sole.address: 100 字",
			"block form.required sole.reasons: 2000 字",
		),
		when(
			"a blank expert",
			func(r *trial) { r.SoleExperts = []SoleExpert{{}} },
			"block form.required sole_experts: 姓名，最多 30 字",
			"block form.required sole_experts: 单位，最多 60 字",
			"block form.required sole_experts: 职称，最多 30 字",
			"block form.required sole_experts: 意见，最多 1000 字",
		),
		when("an emergency", func(r *trial) {
			r.SoleExperts = nil
			r.Urgent = true
			r.Budget = 2_000_000_00
		}, "warn purchase.notice_incomplete sole_experts"),
		when("no finance", func(r *trial) { r.Finance = Contact{} }, "block purchase.notice_incomplete finance: 财政部门"),
		when(
			"only its phone",
			func(r *trial) { r.Finance = Contact{Phone: "问前台"} },
			"block form.required finance.name: 30 字",
			"block form.required finance.address: 100 字",
			"block purchase.phone finance.phone",
		),
	)
}

func TestTheNeedAndARestartCheckWhatTheyChange(t *testing.T) {
	t.Parallel()
	for _, stage := range []string{Need.Name, Again.Name} {
		unreviewed := func(r *trial) {
			reviewed(r)
			r.c.Case = ""
		}
		checkRows(t, unreviewed, stageChecks[stage].check,
			when("nothing", unchanged),
			when("no title", func(r *trial) { r.Title = "" }, "block form.required title: 60 字"),
			when("no community", func(r *trial) { r.Form.Communities = nil }, "block form.required communities"),
			when("a merged community stays", func(r *trial) { r.c.Communities = nil }),
			when("no budget line", func(r *trial) { r.BudgetLine = "" }, "block purchase.unbudgeted budget_line"),
			when("a high deposit", func(r *trial) { r.Deposit = 19_200_01 }, "block "+rules.CodeBond+" deposit"),
			when("a lot gives back a fen", func(r *trial) {
				r.c.Stored.Origin, r.Budget = &Origin{Lot: 1}, r.Budget-1
			}),
			when("a lot takes one", func(r *trial) {
				r.c.Stored.Origin, r.Budget = &Origin{Lot: 1}, r.Budget+1
			}, "block purchase.lots_sum budget"),
			when("a whole purchase takes one", func(r *trial) { r.Budget++ }),
			when("a lot changes only its deposit", func(r *trial) {
				r.c.Stored.Origin, r.Deposit = &Origin{Lot: 1}, 100_00
			}),
			when("a high ceiling", func(r *trial) { r.Ceiling = r.Budget + 1 }, "block purchase.ceiling ceiling"),
			when("no need", func(r *trial) { r.Need = "" }, "block form.required need: 5000 字"),
			when("a long term", func(r *trial) { r.Until = r.Until.AddDays(1) }, "block "+rules.CodeTerm+" until"),
			when("an early service", func(r *trial) { r.From, r.Until = r.Start, r.From },
				"block purchase.term_early from"),
			when("no reason against reserving", func(r *trial) { r.KeptWhy = "" },
				"block "+rules.CodeReserve+" kept_why"),
			when("a bond of a tenth", func(r *trial) { r.BondRate = 10 }),
			when("a higher one", func(r *trial) { r.BondRate = 11 }, "block "+rules.CodeBond+" bond_rate: 10%"),
			when("no factor", func(r *trial) { r.Criteria = nil }, "block purchase.standard criteria"),
			when("an intention of today", func(r *trial) { r.IntentOn = r.c.Today }),
			when("one of tomorrow", func(r *trial) { r.IntentOn = r.c.Today.AddDays(1) },
				"block purchase.intent_on intent_on"),
			when("long qualifications", func(r *trial) {
				r.Qualifications = strings.Repeat("证", 2001)
			}, "block form.too_long qualifications: 2000 字"),
		)
	}
}

func TestReviewsLapseWithWhatTheyHaveApproved(t *testing.T) {
	t.Parallel()
	both, counsel := []string{Funding.Name, Counsel.Name}, []string{Counsel.Name}
	stored := filedAs(t, "CG-1", current(t).Form)
	for name, row := range map[string]struct {
		stage  string
		change func(*Form)
		want   []string
	}{
		"the budget":         {Again.Name, func(f *Form) { f.Budget++ }, both},
		"its line":           {Again.Name, func(f *Form) { f.BudgetLine = "助餐" }, both},
		"the method":         {Again.Name, func(f *Form) { f.Channel = rules.Tender }, counsel},
		"the weight":         {Start, func(f *Form) { f.Weight++ }, counsel},
		"spacing":            {Start, func(f *Form) { f.Need += "\n" }, nil},
		"before the reviews": {Need.Name, func(f *Form) { f.Budget++ }, nil},
	} {
		lapse, err := intakeOf(stored).loadLapse(t.Context(), stored.typed(row.change).form,
			procedure.Filer{Case: "CG-1", Stage: row.stage})
		require.NoError(t, err)
		require.Equal(t, row.want, lapse.Stages(), name)
	}

	s := stored.pass(Invitation, procedure.Publish).enter(Counsel).state()
	require.Empty(t, s.Tenders, "an invitation that leads to reviews invites nobody")
	require.NotContains(t, s.Days, Start)
}

func TestNoRecordLacksWhatItMustState(t *testing.T) {
	t.Parallel()
	checkRows(t, unchanged, stageChecks[Open].check,
		when("complete", unchanged),
		when("no reason", func(r *trial) { r.Bidders[3].Why = " " }, "block purchase.why_unqualified bidders: 丁"),
		when("nobody is examined", func(r *trial) {
			r.Bidders = []Bidder{{Name: "甲"}, {Name: "乙"}}
		}, "block "+rules.CodeSuppliers+" bidders: 请逐家登记"),
		when("nobody has come", func(r *trial) { r.Bidders = nil }, "warn "+rules.CodeSuppliers+" bidders: 尚未登记"),
		when("only one is qualified", func(r *trial) { r.Bidders = r.Bidders[2:] },
			"warn "+rules.CodeSuppliers+" bidders"),
		when("a negative price", func(r *trial) { r.Bidders[0].Price = -1 }, "block "+rules.CodeMoney+" bidders: 甲的报价"),
	)

	checkRows(t, func(r *trial) { r.c.Candidate = 3 }, stageChecks[Result].check,
		when("complete result", unchanged),
		when("no address", func(r *trial) { r.Awardee = Awardee{} },
			"block purchase.notice_incomplete awardee.address"),
		when("none below the limit", func(r *trial) {
			r.Awardee = Awardee{}
			r.Channel = rules.BelowLimit
			r.c.Candidate = 2
		}),
		when("long details", func(r *trial) { r.Awardee = Awardee{strings.Repeat("路", 101), strings.Repeat("1", 41)} },
			"block form.too_long awardee.address: 100 字", "block form.too_long awardee.phone: 40 字"),
		when("a declaration", func(r *trial) { r.c.Candidate = 1 }, "ok purchase.declaration_file awardee: 丙"),
		when("a missing one", func(r *trial) {
			r.c.Candidate, r.Offers[2].Declared = 1, ""
		}, "block purchase.declaration awardee: 丙"),
	)
}

func TestTheStreetsPeopleAreNoDrawnExperts(t *testing.T) {
	t.Parallel()
	people := func(name string) []procedure.Person { return []procedure.Person{{Name: name}} }
	checkRows(t, func(r *trial) { r.c.Staff = people("二") }, (*checker).checkExpertsAreOutsiders,
		when("a consultation", unchanged, "block purchase.own_expert judges: 第七条"),
		when("a tender", func(r *trial) { r.Channel = rules.Tender }, "block purchase.own_expert judges: 第四十七条"),
		when("below the limit", func(r *trial) { r.Channel = rules.BelowLimit }),
		when("the buyer's representative", func(r *trial) { r.c.Staff = people("五") }),
		when("the counsel", func(r *trial) {
			r.c.Staff, r.c.Counsels = nil, people("二")
		}, "doubt purchase.own_expert judges: 第 2 位"),
	)
}

func TestAPriceOverTheLimitIsRecordedAtTheOpening(t *testing.T) {
	t.Parallel()
	checkRows(t,
		func(r *trial) { r.Bidders[0].Price = r.Budget + 1 },
		func(ch *checker) { ch.warnOfPriceOverLimit(ch.form.Bidders[0]) },
		when("a first price", unchanged, "warn purchase.over_limit bidders: 以最后报价为准"),
		when("a tender's", func(r *trial) { r.Channel = rules.Tender }, "warn purchase.over_limit bidders: 第六十三条"),
		when("at the limit", func(r *trial) { r.Budget++ }),
		when("an unqualified bidder's", func(r *trial) { r.Bidders[0].Passed = false }),
	)
}

func TestAClosingOnTheFirstLawfulDayGetsAHint(t *testing.T) {
	t.Parallel()
	checkRows(t,
		func(r *trial) {
			r.c.Days[Start] = r.c.Today
			r.Open = day(t, "2026-10-22")
			r.OpenAt = "09:30"
		},
		(*checker).checkClosing,
		when("the tenth day", unchanged, "ok purchase.last_day open_at"),
		when("without an hour", func(r *trial) { r.OpenAt = "" }),
		when("the eleventh", func(r *trial) { r.Open = r.Open.AddDays(1) }),
	)
}

func TestAForecastAssumesThatEachStepSucceeds(t *testing.T) {
	t.Parallel()
	f := homeCare(t)
	for stage, want := range map[string]map[string]any{
		Start:    {"open": day(t, "2026-10-22"), "lapse": nil},
		Open:     {"enough": true},
		Reported: {"ranked": 1},
		Signed:   {"parts": []calendar.Date{f.Until}},
		Accepted: {"refused": 0},
		"change": nil,
		"need":   nil,
	} {
		got, err := intake{}.Suppose(schedule.Supposing{
			Stage:    stage,
			Day:      day(t, "2026-10-12"),
			Form:     encoded(t, f),
			Facts:    []byte(`{"channel": "talks"}`),
			Calendar: calendar.Official(),
		})
		require.NoError(t, err, stage)
		require.Equal(t, want, got.Facts, stage)
		require.Equal(t, stage == "change", got.Unused, stage)
	}
}

func TestOnlyTooFewSmallFirmsEndTheReserveAtARestart(t *testing.T) {
	t.Parallel()
	reserved := func(r *trial) {
		r.Reserve, r.Deduction = KeptWhole, 0
		reviewed(r)
		r.c.Case = ""
	}

	const stillReserved = "warn purchase.reserve_excludes reserve"
	checkRows(t, reserved, (*checker).checkNewRoundForm,
		when("three had qualified", unchanged, stillReserved),
		when("nothing was opened", func(r *trial) { r.c.Stored.Bidders = nil }, stillReserved),
		when("two", func(r *trial) { r.c.Stored.Bidders = r.Bidders[:2] }, stillReserved,
			"block "+rules.CodeSuppliers+" reserve"),
		when("two, and now open to all", func(r *trial) {
			r.c.Stored.Bidders = r.Bidders[:2]
			r.Reserve = KeptOpen
			r.Deduction = 10
		}),
	)
}

func TestAnAcceptedItemNeedsAName(t *testing.T) {
	t.Parallel()
	r := current(t)
	r.Checked[0].Item = " "
	r.finds(Accepted, procedure.Block, "purchase.name", "第 1 项")
}
