package purchase

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/rules"
)

func withAgency(r *trial) { r.Agency = Agency{Name: "示例-正信招标代理"} }

// enterLate answers a stage today, and says that its step was taken on an earlier day.
func (l caseLog) enterLate(s procedure.Stage, on string) caseLog {
	happened := &procedure.Happened{Day: day(l.t, on)}
	return l.enter(s).
		add(procedure.TaskAnswered, procedure.Answered{Stage: s.Name, Answer: procedure.Publish, Happened: happened}).
		add(procedure.StageLeft, procedure.Left{Stage: s.Name, Answer: procedure.Publish, Happened: happened})
}

func TestAPurchaseThatIsFiledAfterItsInvitationIsListed(t *testing.T) {
	t.Parallel()
	announced := func(r *trial) { r.Start, r.Open = day(t, "2026-09-24"), calendar.Date{} }
	checkRows(t, announced, (*checker).checkStartDay,
		when("no agency", func(r *trial) { r.Urgent = true }, "doubt purchase.start start: 事后登记"),
		when("an agency", func(r *trial) {
			withAgency(r)
			r.IntentOn = day(t, "2026-08-01")
		}, "doubt purchase.start start: 事后登记"),
		when("no day of the intention", withAgency,
			"doubt purchase.start start: 事后登记", "warn purchase.intent intent_on: 未提前 30 日"),
	)
}

func TestARealDayBeforeTheBuyersApprovalIsDoubted(t *testing.T) {
	t.Parallel()
	enteredLate := func(r *trial) { r.c.EnteredOn = day(t, "2026-10-15") }
	ended := func(stage, on string) func(*trial) { return func(r *trial) { r.c.Days[stage] = day(t, on) } }

	checkRows(t, enteredLate, (*checker).checkInvitationDay,
		when("reviewed that day", ended(Review.Name, "2026-10-12")),
		when("reviewed later", ended(Review.Name, "2026-10-13"), "doubt purchase.real_day: 早于本系统记录的审查通过日期"),
		when("an intention in time", ended(Intent, "2026-09-12")),
		when("a late intention", ended(Intent, "2026-09-13"), "doubt purchase.real_day: 不足 30 日"),
	)
	checkRows(t, enteredLate, (*checker).checkResultDay,
		when("awarded that day", ended(Decided, "2026-10-12")),
		when("awarded later", ended(Decided, "2026-10-15"), "doubt purchase.real_day: 早于本系统记录"),
	)
}

func TestAContractMayFollowTheResultInTheDesignatedMedium(t *testing.T) {
	t.Parallel()
	signed := func(r *trial) {
		r.c.Today = day(t, "2026-10-30")
		r.c.Days[Result] = day(t, "2026-10-15")
		r.SignedOn = day(t, "2026-10-14")
	}
	checkRows(t, signed, (*checker).checkSigningDay,
		when("no placement", unchanged, "block purchase.signed_on signed_on: 10月15日"),
		when("placed two days before", func(r *trial) { r.c.ResultPlacedOn = day(t, "2026-10-13") }),
	)
}

func TestALateEntryShortensNoPeriodOnThisPlatform(t *testing.T) {
	t.Parallel()
	evaluated := courseOf(t).evaluated
	s := evaluated.on("2026-10-22").enterLate(Notice, "2026-10-20").post("result-1").state()
	cal, f := calendar.Official(), evaluated.form

	require.Equal(t, "2026-10-20", s.Announced.String())
	require.Equal(t, "2026-10-30", f.resultChallengeEnd(s, cal, s.pack).String(), "the signing follows the real day")
	require.Equal(t, "2026-11-03", f.ChallengeDeadline(purchases.AboutOutcome, s, cal, s.pack).String())

	f.Channel = rules.BelowLimit
	require.Equal(t, "2026-10-27", f.resultChallengeEnd(s, cal, s.pack).String(), "it is displayed only here")
	f.Agency.Name = "示例-正信招标代理"
	require.Equal(t, "2026-10-23", f.resultChallengeEnd(s, cal, s.pack).String())
}

func TestASuspensionEndsOnTheRealDayOfTheRuling(t *testing.T) {
	t.Parallel()
	wait := procedure.Waiting{What: procedure.WaitRemedy}
	ruled := procedure.Child{Holds: true, Outcome: &procedure.Outcome{DecidedOn: day(t, "2026-11-06")}}
	s := courseOf(t).awarded.
		on("2026-11-02").add(procedure.WaitOpened, wait).
		on("2026-11-11").add(procedure.ChildEnded, ruled).add(procedure.WaitClosed, wait).
		state()
	require.Equal(t, purchases.Holds{{From: day(t, "2026-11-02"), Until: day(t, "2026-11-06")}}, s.Holds)
}

func TestASuspensionBeginsOnTheRealDayOfTheChallenge(t *testing.T) {
	t.Parallel()
	wait := procedure.Waiting{What: procedure.WaitRemedy}
	answered := procedure.Child{
		Holds:    true,
		HeldFrom: day(t, "2026-10-27"),
		Outcome:  &procedure.Outcome{DecidedOn: day(t, "2026-11-04")},
	}
	s := courseOf(t).awarded.on("2026-11-09").
		add(procedure.WaitOpened, wait).add(procedure.ChildEnded, answered).add(procedure.WaitClosed, wait).
		state()
	require.Equal(t, purchases.Holds{{From: day(t, "2026-10-27"), Until: day(t, "2026-11-04")}}, s.Holds)
}
