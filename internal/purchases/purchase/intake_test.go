package purchase

import (
	"encoding/json"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/planning"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
	"gongzhi/test/findingtest"
)

func TestAStageProposesWhatTheStreetHasUsedBefore(t *testing.T) {
	t.Parallel()
	earlier := homeCare(t)
	earlier.Qualifications = "有许可证"
	earlier.Industry = "餐饮业"
	earlier.Rhythm = "monthly"
	earlier.DepositAccount = "6200 0001"
	earlier.Weight, earlier.Criteria = 30, []purchases.Criterion{{Name: "方案", Most: 70, Standard: "缺一项扣 10 分"}}
	proposed := func(stage procedure.Stage, item string, channel rules.Channel) map[string]any {
		own := filedAs(t, "CG-2", Form{
			Version: versions.Latest(),
			Item:    item,
			Channel: channel,
			Reserve: KeptOpen,
			Deposit: 1,
		}).pass(Voices, procedure.Agree)
		return own.checkAt(intakeOf(filedAs(t, "CG-1", earlier), own), stage, own.form).Proposed
	}
	require.Equal(t, map[string]any{
		"contact.name": "周六", "contact.phone": "010-5550100", "contact.address": "梧桐路 1 号",
		"qualifications": "有许可证", "industry": "餐饮业", "rhythm": earlier.Rhythm, "survey": day(t, "2026-08-10"),
		"heard":  "已答复的社区均表示需要该项服务，未提出修改意见。",
		"weight": int64(30), "criteria": earlier.Criteria, "deduction": int64(10), "consortium_deduction": int64(4),
	}, proposed(Need, earlier.Item, rules.Talks))
	other := proposed(Need, "绿化养护", rules.Talks)
	require.Equal(t, "无", other["qualifications"])
	require.Equal(t, usualIndustry, other["industry"])
	require.Equal(t, int64(20), other["weight"])
	require.Equal(t, "周六", other["contact.name"])
	require.Equal(t, int64(20), proposed(Again, earlier.Item, rules.Tender)["weight"],
		"scoring rules stay with their method")
	require.NotContains(t, proposed(Need, earlier.Item, rules.Negotiation), "weight")
	invitation := proposed(Invitation, "绿化养护", rules.Talks)
	require.Equal(t, earlier.Place, invitation["place"])
	require.Equal(t, "6200 0001", invitation["deposit_account"])

	earlier.Agency.Name = "正信招标代理"
	invitation = proposed(Invitation, "绿化养护", rules.Talks)
	require.NotEqual(t, earlier.Place, invitation["place"], "it is the agency's office")
	require.NotContains(t, invitation, "deposit_account")

	contact, err := ProposeContact(t.Context(), intakeOf(filedAs(t, "CG-1", earlier), filedAs(t, "CG-2", Form{})),
		"XW-01", nil, Kind)
	require.NoError(t, err)
	require.Equal(t, "周六", contact["contact.name"])
}

func TestNothingIsProposedForWhatACommunityHasAskedFor(t *testing.T) {
	t.Parallel()
	r := current(t)
	r.c.State = filedAs(t, "CG-1", r.Form).pass(Voices, procedure.Agree).pass(Voices, procedure.AgreeIf).state()
	require.NotContains(t, Check(r.Form, Need.Name, r.c).Proposed, "heard")
	require.Nil(t, usualCriteria(30))
	require.Equal(t, []int64{1, 20, 10},
		slicex.Map(usualCriteria(31), func(c purchases.Criterion) int64 { return c.Most }))
}

func TestAStageReadsWhatItsChecksNeed(t *testing.T) {
	t.Parallel()
	c := courseOf(t)
	report := c.opened.typed(func(f *Form) { f.Judges[0].Name, f.Judges[1].Name = "孙一", "钱律" }).form
	findingtest.Require(t, c.opened.checkAt(intakeOf(c.opened), Evaluation, report).Findings,
		"block purchase.own_expert judges: 孙一", "doubt purchase.own_expert judges: 第 2 位")

	called := c.opened.typed(func(f *Form) { f.FinalDay, f.FinalAt = f.Open, "12:00" }).
		pass(FinalCall, procedure.Submit)
	findingtest.Require(t, called.checkAt(intakeOf(called), Evaluation, called.form).Findings,
		"block purchase.final_sealed offers")

	require.Equal(t, map[string]any{"served": "单位0101、单位0102"},
		c.evaluated.checkAt(intakeOf(c.evaluated), Notice, c.evaluated.form).Derived)

	r := current(t)
	secondYear(r)
	renewal := filedAs(t, "CG-2", r.Form)
	r.From = r.c.PreviousUntil
	findingtest.Require(t, renewal.checkAt(intakeOf(c.signed, renewal), RenewalTerms, r.Form).Findings,
		"block purchase.renewal_term from")
}

func TestTheFilingHasTheFactsThatTheWorkflowDecidesOn(t *testing.T) {
	t.Parallel()
	l := courseOf(t, renewable, func(f *Form) {
		f.Origin = &Origin{Case: "CG-0", Lot: 2}
		f.Deposit = 1
		f.Advance = 1
		f.Agency = Agency{Agent: "李代", Until: f.From}
	}).signed
	dropped := purchases.BookedMilestone{Due: l.form.Until, Items: []purchases.AcceptedItem{{Dropped: true}}}
	i := l.withBook(purchases.ContractBook{Milestones: []purchases.BookedMilestone{dropped}})
	file := func(change func(*Form)) (facts Facts) {
		who := procedure.Filer{Actor: procedure.Actor{Unit: "XW-01"}, Case: "CG-1", Stage: Again.Name}
		filing, _, err := i.File(t.Context(), l.typed(change).form, who, day(t, l.today).Start())
		require.NoError(t, err)
		require.NoError(t, json.Unmarshal(filing.Facts, &facts))
		return facts
	}
	f := file(func(f *Form) { f.Budget++ })
	require.Equal(t, "单位XW-01", f.Host)
	require.Equal(t, 2, f.Lot)
	require.True(t, f.Deposit)
	require.True(t, f.Advance)
	require.Equal(t, l.form.Until, f.RenewsAfter)
	require.Equal(t, Lapse{Reviews: true, Funding: true}, f.Lapse)
	require.Equal(t, []int{2}, f.Cancelled)
	require.Equal(t, "li", f.Mandate.Agent.User)
	require.Equal(t, l.form.From, f.Mandate.Until)
	require.Equal(t, []calendar.Date{l.form.Parts[0].Day, l.form.Until}, f.Parts)
	require.Equal(t, f.Order[0], f.First)

	plain := file(func(f *Form) {
		f.Agency.Agent = "王五"
		f.Deposit = 0
		f.Advance = 0
		f.Renewals = 0
		f.Offers[1].Price = f.Offers[1].Price + 1
	})
	require.Nil(t, plain.Mandate)
	require.False(t, plain.Deposit)
	require.False(t, plain.Advance)
	require.Equal(t, calendar.Date{}, plain.RenewsAfter)
	require.Equal(t, f.First, plain.First)
	require.NotEqual(t, f.Order, plain.Order)
}

func TestReviewedAndPublishedFieldsAreLocked(t *testing.T) {
	t.Parallel()
	c := courseOf(t)
	_, lots := projectWithLots(t)
	for name, row := range map[string]struct {
		log   caseLog
		stage string
		want  []string
	}{
		"a clarification": {
			log:   c.invited,
			stage: Change.Name,
			want:  []string{"consortium_deduction", "weight", "deduction", "criteria"},
		},
		"one of version 1":     {log: c.invited.typed(func(f *Form) { f.Version = 1 }), stage: Change.Name, want: nil},
		"an invitation":        {log: c.preparing, stage: Start, want: nil},
		"the restart of a lot": {log: lots[0], stage: Again.Name, want: []string{"lots"}},
		"the need of a lot":    {log: lots[0], stage: Need.Name, want: nil},
		"a report": {
			log:   c.opened,
			stage: Reported,
			want:  []string{"ranking", "weight", "deduction", "criteria"},
		},
		"one under the default": {
			log:   c.opened.typed(func(f *Form) { f.ScoringRules = ScoringRules{} }),
			stage: Reported,
			want:  []string{"ranking"},
		},
		"one without a notice": {log: c.preparing, stage: Reported, want: []string{"ranking"}},
	} {
		locked, err := intakeOf(row.log).LockedFields(t.Context(), row.log.number, row.stage)
		require.NoError(t, err)
		require.Equal(t, row.want, locked, name)
	}
}

func TestTheLiveStandingsUseThePublishedRules(t *testing.T) {
	t.Parallel()
	l := courseOf(t).opened
	s, err := intakeOf(l).Standings(t.Context(), "CG-1",
		encoded(t, l.typed(func(f *Form) { f.Weight, f.Deduction = 30, 20 }).form), time.Time{})
	require.NoError(t, err)
	require.Equal(t, int64(20), s.Weight)
	require.Equal(t, int64(10), s.Deduction)
	require.Equal(t, "93.55", s.Bidders[2].Total)
}

func TestTheTimetableWaitsThirtyDaysAfterTheIntention(t *testing.T) {
	t.Parallel()
	start := func(change func(*Form)) string {
		l := filedAs(t, "", current(t).Form).typed(func(f *Form) { f.Start = day(t, "2026-08-10") }).typed(change)
		plan := l.checkAt(intakeOf(), procedure.Stage{}, l.form).Plan
		at := slices.IndexFunc(plan, func(s schedule.PlanStep) bool {
			return s.Title == planning.TitlesOf(rules.Talks).Start
		})
		return plan[at].DueDay
	}
	reviewed := day(t, start(func(f *Form) { f.Urgent = true }))
	first, _ := calendar.Official().AddWorkdays(reviewed.AddDays(29), 1)
	require.Equal(t, first.String(), start(func(*Form) {}))
	require.Equal(t, reviewed.String(), start(func(f *Form) { f.IntentOn = f.Start }),
		"an earlier intention counts from its own day")
}

func TestThePlanFollowsTheRecord(t *testing.T) {
	t.Parallel()
	planOf := func(l caseLog, other string, done ...string) schedule.DayPlan {
		in := schedule.Planning{
			Calendar: calendar.Official(),
			Form:     encoded(t, l.form),
			Events:   l.events,
			Done:     days(t, done...),
			Today:    day(t, l.today),
		}
		if other != "" {
			in.Other = day(t, other)
		}
		p, err := intake{}.PlanDays(in)
		require.NoError(t, err)
		return p
	}
	c := courseOf(t, func(f *Form) { f.OpenAt = "09:30" })
	require.Equal(t, "2026-09-28", read(t, planOf(c.preparing, "2026-09-28"), Start))
	public := planOf(c.preparing.on("2026-08-29").post(NoticeIntent), "")
	intent, _ := public.Step(Intent)
	require.Equal(t, "2026-09-28", read(t, public, Start))
	require.True(t, *intent.Done)

	signed := planOf(c.signed.typed(func(f *Form) { f.SignedOn = day(t, "2026-11-18") }), "", Start, "2026-09-24",
		Signed, "2026-11-20")
	filing, _ := signed.Step(Copy.Name)
	require.Equal(t, "2026-11-18", read(t, signed, Signed))
	require.Empty(t, filing.Stage)
	require.False(t, *filing.Done)

	held := c.awarded.enter(Signature).add(procedure.StageLeft, procedure.Left{Stage: Signed})
	signing, _ := planOf(held, "", Start, "2026-09-24", Signed, "2026-11-20").Step(Signed)
	require.Equal(t, new(false), signing.Done, "a challenge has ended the task, and nothing is signed")

	steps := planOf(c.invited.typed(divide), "", Start, "2026-09-24").Steps
	require.True(t, slices.ContainsFunc(steps, func(s schedule.DayStep) bool {
		return s.Title == "响应截止，磋商（09:30）（后续日程见各采购包）"
	}))
	require.False(t, slices.ContainsFunc(steps, func(s schedule.DayStep) bool { return s.Key == Reported }))
}

func TestALetterBecomesAnInquiryOrAChallenge(t *testing.T) {
	t.Parallel()
	letter := purchases.Letter{
		Case:     "CG-1",
		By:       "乙",
		Received: day(t, "2026-10-12"),
		Points:   "有误",
		About:    purchases.AboutQuestion,
	}

	const shared = `"purchase": "CG-1", "by": "乙", "received": "2026-10-12", "points": "有误"`
	kind, form, err := intake{}.Registration(letter)
	require.NoError(t, err)
	require.Equal(t, Inquiry, kind)
	require.JSONEq(t, "{"+shared+"}", string(form))

	letter.Code, letter.About = codeA, purchases.AboutOutcome
	kind, form, err = intake{}.Registration(letter)
	require.NoError(t, err)
	require.Equal(t, Challenge, kind)
	require.JSONEq(t, "{"+shared+`, "code": "`+codeA+`", "about": "outcome"}`, string(form))
}
