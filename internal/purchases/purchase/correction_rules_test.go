package purchase

import (
	"cmp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// progress returns the case as a correction finds it that makes these changes.
func (l caseLog) progress(changes ...func(*Form)) procedure.Progress {
	corrected := l
	for _, change := range changes {
		corrected = corrected.typed(change)
	}
	return procedure.Progress{
		History:   l.state().History,
		Form:      encoded(l.t, l.form),
		Corrected: encoded(l.t, corrected.form),
		Today:     day(l.t, l.today),
	}
}

func TestEachValueHasItsPointOfNoReturn(t *testing.T) {
	t.Parallel()
	course := courseOf(t)
	project, lots := projectWithLots(t)
	failed := course.opened.fail()
	restarted := failed.answer(Again, procedure.Submit)
	ruled := course.awarded.add(procedure.ChildEnded, procedure.Child{
		Kind:    Challenge,
		Outcome: &procedure.Outcome{Asks: Anew},
	})

	renewal := course.preparing.typed(func(f *Form) { f.Origin = &Origin{Year: 2} })
	for name, row := range map[string]struct {
		log caseLog
		// changed is a field and a fact, and says the words of the refusal; empty: the correction is possible.
		changed, says string
	}{
		"the method before the invitation":  {log: course.preparing, changed: "channel", says: ""},
		"the method after it":               {log: course.invited, changed: "channel", says: "截止时间可在「澄清和修改」中修改"},
		"the budget while offers are taken": {log: course.invited, changed: "budget", says: ""},
		"whether a deposit is taken":        {log: course.invited, changed: "deposit", says: "收取保证金"},
		"a published clarification":         {log: course.invited, changed: "change", says: "请重新办理"},
		"the budget after the closing":      {log: course.opened, changed: "budget", says: "响应已截止"},
		"the budget after the result":       {log: course.awarded, changed: "budget", says: "请按公告的内容签订"},
		"the budget of a failed round":      {log: failed, changed: "budget", says: "本次采购未成交"},
		"the budget of the next round":      {log: restarted, changed: "budget", says: ""},
		"it while deposits are returned":    {log: restarted.enter(Losers), changed: "budget", says: "本次采购未成交"},
		"it in a case that has ended": {
			log:     restarted.close(procedure.Withdrawn),
			changed: "budget",
			says:    "本次采购未成交",
		},
		"the budget of a lot":              {log: lots[0].invite(), changed: "budget", says: "各采购包的预算已公布"},
		"the budget of a divided purchase": {log: project, changed: "budget", says: "各采购包的预算已公布"},
		"its title":                        {log: project, changed: "title", says: "各采购包已另立办件"},
		"the title of an undivided one":    {log: course.invited, changed: "title", says: ""},
		"the term before the signing":      {log: course.awarded, changed: "from", says: "顺延或缩短"},
		"the term after it":                {log: course.signed, changed: "from", says: ""},
		"the bidders of a failed round":    {log: failed, changed: "bidders", says: ""},
		"those of an earlier round":        {log: restarted, changed: "bidders", says: "该次采购已终止"},
		"those of the next round": {
			log:     restarted.invite().pass(Opening, procedure.Submit),
			changed: "bidders",
			says:    "",
		},
		"the offers after a ruling":          {log: ruled, changed: "offers", says: "该次采购已终止"},
		"the winner before the signing":      {log: course.awarded, changed: "first", says: ""},
		"the winner after it":                {log: course.signed, changed: "first", says: "合同已签订，该更正将改变采购结果"},
		"the winner after a refusal to sign": {log: course.declined, changed: "first", says: ""},
		"the winner of a cancelled contract": {log: course.signed.propose(2), changed: "first", says: ""},
		"the order behind a signed winner":   {log: course.signed, changed: "order", says: ""},
		"the order after the second has won": {
			log:     course.declined.award(2).pass(Signature, procedure.Submit),
			changed: "order",
			says:    "合同已签订，该更正将改变采购结果",
		},
		"the closing time of final prices":    {log: course.opened, changed: "final_at", says: "该时间已通知供应商"},
		"the count of paper offers":           {log: course.opened, changed: "on_paper", says: "可能已据此开启"},
		"an acceptance":                       {log: course.signed, changed: "checked", says: "取自合同台账"},
		"what a renewal has copied":           {log: renewal, changed: "offers", says: "续签沿用"},
		"the survey that a renewal has taken": {log: renewal, changed: "heard", says: ""},
	} {
		refusal := intake{}.correctionRules().FindFinal([]string{row.changed}, []string{row.changed},
			row.log.progress())
		if row.says == "" {
			require.Nil(t, refusal, name)
			continue
		}
		require.NotNil(t, refusal, name)
		require.Contains(t, refusal.Message, row.says, name)
	}
}

// consequencesOf lists what the correction of a field or a fact leads to: confirming posts, stages to go
// back to, and steps.
func consequencesOf(changed string, p procedure.Progress) (all []string) {
	for _, c := range (intake{}).correctionRules().Consequences {
		switch {
		case !c.Matches([]string{changed}, []string{changed}, p):
		case c.Rework == nil:
			all = append(all, string(c.Confirmer.Role))
		default:
			all = append(all, cmp.Or(strings.Join(c.Rework.Stages, " "), c.Steps))
		}
	}
	return all
}

func TestACorrectionReopensOnlyWhatItChanges(t *testing.T) {
	t.Parallel()
	course := courseOf(t)
	urgent := func(f *Form) { f.Urgent = true }
	restarted := course.opened.fail().answer(Again, procedure.Submit)
	quoted := course.awarded.typed(func(f *Form) { f.Channel = rules.BelowLimit })
	for name, row := range map[string]struct {
		progress procedure.Progress
		changed  string
		want     []string
	}{
		"a community": {
			progress: course.preparing.progress(),
			changed:  "communities",
			want:     []string{"新增的社区补办「社区意见」"},
		},
		"one before the consultation": {
			progress: filedAs(t, "CG-1", course.preparing.form).progress(),
			changed:  "communities",
			want:     nil,
		},
		"one of an ended case": {
			progress: course.preparing.close(procedure.Withdrawn).progress(),
			changed:  "communities",
			want:     nil,
		},
		"one of a second round": {progress: restarted.progress(), changed: "communities", want: nil},
		"the urgency": {
			progress: course.preparing.progress(urgent),
			changed:  "urgent",
			want:     []string{"补办或不再办理「采购意向公开」"},
		},
		"it during the consultation": {
			progress: filedAs(t, "CG-1", course.preparing.form).enter(Voices).progress(urgent),
			changed:  "urgent",
			want:     nil,
		},
		"a method with an intention too": {
			progress: course.preparing.progress(func(f *Form) { f.Channel = rules.Tender }),
			changed:  "channel",
			want:     nil,
		},
		"a lapse by a restart": {
			progress: restarted.enter(Counsel).progress(),
			changed:  "lapse",
			want:     []string{stepsOfLapse},
		},
		"a lapse by the invitation": {
			progress: course.preparing.pass(Invitation, procedure.Publish).enter(Review).progress(),
			changed:  "lapse",
			want:     []string{Start},
		},
		"a first review": {progress: course.preparing.enter(Review).progress(), changed: "lapse", want: nil},
		"no open review": {progress: restarted.progress(), changed: "lapse", want: nil},
		"the published need": {
			progress: course.invited.progress(),
			changed:  "need",
			want:     []string{string(procedure.PurchaseReview)},
		},
		"the unpublished need": {progress: course.preparing.progress(), changed: "need", want: nil},
		"a final price on paper": {
			progress: course.opened.progress(),
			changed:  "final_paper",
			want:     []string{string(procedure.StreetHead)},
		},
		"enough bidders":              {progress: course.opened.progress(), changed: "enough", want: []string{Decided}},
		"those of an earlier round":   {progress: restarted.invite().progress(), changed: "enough", want: nil},
		"the first before the report": {progress: course.opened.progress(), changed: "first", want: nil},
		"the first": {
			progress: course.evaluated.progress(),
			changed:  "first",
			want:     []string{Decided},
		},
		"a notified winner": {
			progress: course.awarded.progress(),
			changed:  "first",
			want:     []string{Decided, string(procedure.PurchaseOffice)},
		},
		"one below the limit":        {progress: quoted.progress(), changed: "first", want: []string{Decided}},
		"the order behind the first": {progress: course.evaluated.progress(), changed: "order", want: nil},
		"the order at the second": {
			progress: course.evaluated.answer(Award, Next).propose(2).progress(),
			changed:  "order",
			want:     []string{Decided},
		},
		"the order of a failed tender": {
			progress: course.evaluated.answer(Award, Next).fail().progress(),
			changed:  "order",
			want:     []string{Decided},
		},
	} {
		require.Equal(t, row.want, consequencesOf(row.changed, row.progress), name)
	}
}

func TestACorrectionKnowsWhichNoticesItLeaves(t *testing.T) {
	t.Parallel()
	c := courseOf(t)
	second := c.preparing.post(NoticeNeed).
		post(NoticeIntent).
		invite().post(NoticeChange).
		fail().answer(Again, procedure.Submit).
		invite()
	require.Equal(t, []string{NoticeStart, NoticeChange},
		listNoticesOfEndedRounds(second.progress(func(f *Form) { f.Budget++ })))
	require.Empty(t, listNoticesOfEndedRounds(second.progress(func(f *Form) { f.Contact.Name = "周七" })))

	retracted := func(l caseLog) []string {
		return slicex.Map(listOutcomeNotices(l.progress()), func(n procedure.PostedNotice) string { return n.What })
	}
	require.Equal(t, []string{"result-1", NoticeVoid}, retracted(c.awarded.fail()))
	require.Empty(t, retracted(second))
}

func TestPublishedTermsAreCorrectedUntilFiveDaysBeforeTheClosing(t *testing.T) {
	t.Parallel()
	invited := courseOf(t, func(f *Form) { f.Open = day(t, "2026-10-20") }).invited
	budget, title := func(f *Form) { f.Budget++ }, func(f *Form) { f.Title = "助餐" }
	refuse := intakeOf().correctionRules().Refuse
	require.NoError(t, refuse(t.Context(), "CG-1", invited.on("2026-10-15").progress(budget)))
	late := invited.on("2026-10-16")
	require.ErrorContains(t, refuse(t.Context(), "CG-1", late.progress(budget)), "最迟须在2026年10月15日")
	require.NoError(t, refuse(t.Context(), "CG-1", late.progress(title)))
	require.NoError(t, refuse(t.Context(), "CG-1", late.enter(Opening).progress(budget)), "another rule refuses it")
}

func TestACorrectionWarnsOfWhatHasCopiedTheValue(t *testing.T) {
	t.Parallel()
	c := courseOf(t)
	project, _ := projectWithLots(t)
	child := func(kind procedure.Kind, key, number string) caseLog {
		return c.signed.add(procedure.ChildOpened, procedure.Child{Kind: kind, Key: key, Case: number})
	}
	for _, row := range []struct {
		log   caseLog
		field string
		want  []string
	}{
		{child(Challenge, "letter", "ZY-1"), "title", []string{"ZY-1"}},
		{child(Challenge, "letter", "ZY-1"), "heard", nil},
		{child(Kind, "renewal-1", "CG-2"), "awardee", []string{"办件 CG-2 已沿用"}},
		{child(Kind, "renewal-1", ""), "awardee", nil},
		{project, "open", []string{"CG-1-1", "CG-1-2"}},
		{c.invited, "budget", []string{"当日及之前确认并公布更正的，响应截止时间不变"}},
		{c.invited, "title", []string{"响应将于 2026年10月12日（周一） 0 时 截止"}},
	} {
		all, err := intakeOf(row.log).correctionRules().FindConsequences(t.Context(), "CG-1")
		require.NoError(t, err)
		all = slices.DeleteFunc(all, func(c procedure.Consequence) bool {
			return !slices.Contains(c.Fields, row.field)
		})
		require.Len(t, all, len(row.want), row.field)
		for i, words := range row.want {
			require.Contains(t, all[i].Warning, words)
		}
	}
}

// goBack records a correction that sends the case back to the award.
func (l caseLog) goBack() caseLog {
	e := eventOn(l.t, l.today, procedure.CaseCorrected, procedure.Corrected{GoesBack: true})
	e.Fields = encoded(l.t, l.form)
	return l.record(e)
}

func TestACorrectionThatGoesBackResumesTheTender(t *testing.T) {
	t.Parallel()
	c := courseOf(t)
	s := c.opened.fail().goBack().state()
	require.Len(t, s.Rounds, 1)
	require.Equal(t, calendar.Date{}, s.Rounds[0].Ended)
	require.True(t, s.ScoringPublished)
	require.Equal(t, TooFewValid, s.Setback)
	require.Equal(t, []string{"", "开标或评审的记录经更正，已于2026年10月12日（周一）作废"},
		slicex.Map(s.Publications, func(p Publication) string { return p.Void.String() }))

	alone := c.awarded.typed(func(f *Form) { f.Bidders, f.Offers = f.Bidders[:1], f.Offers[:1] }).goBack()
	s = alone.state()
	require.Equal(t, TooFewQualified, s.Setback)
	require.Equal(t, recordCorrected, s.Result().Void.Cause)
	won, _ := alone.form.winningOffer(s.rule, s.Result())
	require.Equal(t, Offer{Name: "丙", Code: codeD, Price: 912_000_00}, won, "the void result keeps its winner")
}

func TestACorrectionKnowsASignedContractAndAnEndedRound(t *testing.T) {
	t.Parallel()
	c := courseOf(t)
	require.True(t, isSigned(c.signed.progress()))
	require.False(t, isSigned(c.awarded.pass(Losers, procedure.Submit).progress()))
	require.False(t, isSigned(c.awarded.pass(Signature, Declined).progress()))
	failed := c.evaluated.fail()
	require.True(t, hasRoundEnded(failed.progress()))
	require.False(t, hasRoundEnded(failed.answer(Again, procedure.Submit).invite().progress()))
	require.False(t, hasRoundEnded(failed.propose(2).progress()))
}
