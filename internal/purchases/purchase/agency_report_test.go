package purchase

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/rules"
)

func withTotals(totals ...string) func(*trial) {
	return func(r *trial) {
		withAgency(r)
		r.Sheets = nil
		for i, total := range totals {
			r.Offers[i].Total = total
		}
	}
}

func TestTotalsRankTheOffersAndInventNoMarks(t *testing.T) {
	t.Parallel()
	r := current(t)
	withTotals("90.5", "70", "80")(r)

	standings := r.checker().standings()
	require.Empty(t, standings.Criteria)
	first := standings.Ranked()[0]
	require.Equal(t, []string{r.Offers[0].Name, "90.50"}, []string{first.Name, first.Total})
	require.Empty(t, first.PriceScore+first.OtherScore)
	require.Empty(t, first.Sheets)
}

func TestTotalsNeedAnAgencyAndNoSheets(t *testing.T) {
	t.Parallel()
	const refused = "block purchase.total_score offers"
	checkRows(t, withTotals("90.5", "70", "80"), func(ch *checker) { ch.checkTotals() },
		when("complete", unchanged),
		when("no agency", func(r *trial) { r.Agency = Agency{} }, refused+": 仅委托代理"),
		when("sheets too", func(r *trial) { r.Sheets = make([]purchases.ScoreSheet, 1) }, refused+": 已有评分表"),
		when("one is missing", withTotals("90", ""), refused+".1.total"),
		when("above 100", withTotals("100.01"), refused+".0.total"),
	)
}

func TestAConsultationOnPaperIsListed(t *testing.T) {
	t.Parallel()
	held := func(from, until string) func(*trial) {
		return func(r *trial) { r.ConsultedFrom, r.ConsultedUntil = day(t, from), day(t, until) }
	}
	finished := func(r *trial) {
		withAgency(r)
		r.Finished = true
	}
	const onPaper = "doubt happened.on_paper consulted_from: 线下征求意见"
	checkRows(t, unchanged, (*checker).checkConsultation,
		when("held here", unchanged),
		when("seven days", held("2026-08-01", "2026-08-07"), onPaper),
		when("seven days before a finished tender", func(r *trial) {
			finished(r)
			held("2026-08-01", "2026-08-07")(r)
		}),
		when("six days", held("2026-08-01", "2026-08-06"), "doubt purchase.consulted consulted_until: 仅 6 日", onPaper),
		when("still running", held("2026-10-10", "2026-10-17"), "block purchase.consulted consulted_until: 晚于今日"),
		when("never held", finished, "doubt purchase.consulted consulted_from: 未征求意见"),
	)
	checkRows(t, finished, (*checker).checkPaperRecords,
		when("finished", unchanged),
		when("no agency", func(r *trial) { r.Agency = Agency{} }, "block purchase.finished agency"),
		when("not announced yet", func(r *trial) { r.Start = r.c.Today }, "block purchase.finished start"),
		when("an earlier version", func(r *trial) { r.Version = 4 }, "block purchase.finished finished"),
	)
}

func TestANoticeThatIsAlreadyOutShortensNoBiddingHere(t *testing.T) {
	t.Parallel()
	out := func(r *trial) {
		r.c.Today, r.c.EnteredOn = day(t, "2026-09-24"), day(t, "2026-10-09")
		r.c.Days[Review.Name] = r.c.EnteredOn
	}
	agencysSecond := func(r *trial) {
		withAgency(r)
		r.c.Rounds = make([]Round, 2)
	}
	checkRows(t, out, (*checker).checkBiddingHere,
		when("an agency's second", agencysSecond, "block purchase.early open: 网上递交自今日开始"),
		when("an agency's second in version 4", func(r *trial) {
			agencysSecond(r)
			r.Version = 4
		}),
		when("three days are left", unchanged, "block purchase.early open: 网上递交自今日开始"),
		when("the full period is left", func(r *trial) { r.Open = day(t, "2026-10-21") }),
		when("offers have closed", func(r *trial) { r.c.EnteredOn = day(t, "2026-10-13") }),
		when("it was out during the wait", func(r *trial) {
			r.c.Days[Review.Name], r.IntentOn = day(t, "2026-09-01"), day(t, "2026-09-01")
		}, "block purchase.early open: 网上递交自今日开始"),
	)
}

func TestANoticeThatWasToBeOutStillKeepsThePeriodOfTheIntention(t *testing.T) {
	t.Parallel()
	intended := func(r *trial) {
		r.IntentOn, r.Start = day(t, "2026-10-01"), day(t, "2026-10-14")
		r.c.FiledOn, r.c.Today = day(t, "2026-09-07"), day(t, "2026-10-20")
	}
	const refused = "block purchase.intent"
	checkRows(t, intended, (*checker).checkInvitationDay,
		when("the case has waited", unchanged),
		when("out before the filing", func(r *trial) { r.c.FiledOn = r.c.Today }, refused),
		when("out before the new round", func(r *trial) { r.c.Days[Again.Name] = r.c.Today }, refused),
	)
}

func TestTheNoticeOfANewRoundMayBeOut(t *testing.T) {
	t.Parallel()
	startsOn := func(on string) func(*trial) { return func(r *trial) { r.Start = day(t, on) } }
	again := func(ch *checker) {
		ch.stage, ch.Today = Again.Name, day(t, "2026-10-20")
		ch.Stored.Open = day(t, "2026-10-12")
		ch.checkNewStartDay()
	}
	checkRows(t, unchanged, again,
		when("today", startsOn("2026-10-20")),
		when("after the last round", startsOn("2026-10-14"), "doubt purchase.start start: 重新发布"),
		when("during the last round", startsOn("2026-10-09"), "block purchase.start start: 上一次"),
	)
}

func TestTheIntentionAndTheChallengesRunFromRegisteredDays(t *testing.T) {
	t.Parallel()
	c := courseOf(t)
	intended := c.preparing.post(NoticeIntent).
		add(procedure.NoticePlaced, procedure.Placed{What: NoticeIntent, Later: day(t, "2026-08-12")})
	require.Equal(t, day(t, "2026-08-12"), intended.form.intentDay(intended.state()))

	s := c.awarded.add(procedure.NoticePlaced, procedure.Placed{What: NoticeResult, Later: day(t, "2026-10-27")}).
		state()
	last := c.awarded.form.ChallengeDeadline(purchases.AboutOutcome, s, calendar.Official(), s.pack)
	require.Equal(t, day(t, "2026-11-06"), last)
}

func TestAnObjectionToASingleSourceMustBeAnswered(t *testing.T) {
	t.Parallel()
	shown := courseOf(t, func(f *Form) { f.Channel = rules.SoleSource }).invited
	refusals := func(l caseLog) map[procedure.Answer]*procedure.Error {
		refused, err := intakeOf(l).RefusedAnswers(t.Context(), l.number, Objections.Name, day(t, l.today).Start())
		require.NoError(t, err)
		return refused
	}

	require.Empty(t, refusals(shown))
	require.Empty(t, refusals(shown.add(procedure.ChildOpened, procedure.Child{Kind: Inquiry})))
	require.Contains(t, refusals(shown.add(procedure.ChildOpened, procedure.Child{Kind: Challenge})), Unopposed)

	letter := purchases.Letter{About: purchases.AboutDocuments, Received: day(t, "2026-09-25")}
	require.True(t, shown.state().isObjectedTo([]purchases.Letter{letter}))
}

func TestAnEarlyInvitationNamesTheApprovalThatFollowsIt(t *testing.T) {
	t.Parallel()
	approved := func(r *trial) {
		r.c.Days[Review.Name], r.c.Days[Counsel.Name] = day(t, "2026-08-10"), day(t, "2026-10-09")
	}
	checkRows(t, approved, func(ch *checker) { ch.listEarlyInvitation(day(t, "2026-09-24")) },
		when("the counsel's", unchanged, "doubt purchase.real_day: 「法律顾问审定」办理日期"),
		when("on paper, without a day", func(r *trial) { r.ConsultedUntil = day(t, "2026-08-07") },
			"doubt purchase.real_day: 未填写实际办理日期"),
	)
}

func TestAReportWithoutCodesRaisesOneDoubt(t *testing.T) {
	t.Parallel()
	r := current(t)
	r.Reserve = KeptWhole
	ch := r.checker()
	ch.stage = AgencyReport.Name
	for i, b := range ch.form.Bidders {
		ch.checkQualification(i)
		ch.checkSizeClaim(Offer{Name: b.Name}, b)
	}
	require.Len(t, ch.Findings, 1)
}

func TestTheContractHasTheCodeThatIsTypedAtTheSigning(t *testing.T) {
	t.Parallel()
	signed := courseOf(t).awarded.typed(func(f *Form) { f.ProviderCode = codeD }).pass(Signature, procedure.Submit)
	dossier, err := intakeOf(signed).Dossier(t.Context(), signed.number, purchases.Unsent{})
	require.NoError(t, err)
	require.Equal(t, codeD, dossier.Contracts[0].Provider.Code)
}
