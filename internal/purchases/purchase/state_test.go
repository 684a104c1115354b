package purchase

import (
	"encoding/json"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/purchase/noticeformat"
	"gongzhi/rules"
)

func folded(t *testing.T, events ...procedure.Event) State {
	t.Helper()
	s, err := Fold(events)
	require.NoError(t, err)
	return s
}

func eventOn(t *testing.T, on string, kind procedure.EventType, payload any) procedure.Event {
	t.Helper()
	return procedure.NewEvent(kind, day(t, on).Start().Add(10*time.Hour), procedure.SystemEngine, "", payload)
}

// recordedNotice returns the event of a notice twice: with its facts and a text that says nothing, and with its text
// alone, as earlier releases recorded it.
func recordedNotice(t *testing.T, f Form, what string, before ...procedure.Event) (present, former procedure.Event) {
	t.Helper()
	posted := procedure.Posted{Notice: what, What: what}
	content, err := intake{}.WriteNotice(posted, encoded(t, f), before)
	require.NoError(t, err)
	facts, err := json.Marshal(content.Facts)
	require.NoError(t, err)
	present = eventOn(t, "2026-10-23", procedure.NoticePosted, posted)
	former = present
	present.Note, former.Note = "另一种写法", content.Body.String()
	present.Fields, err = json.Marshal(procedure.NoticeRecord{Facts: facts})
	require.NoError(t, err)
	return present, former
}

// The last round of a stage counts, and one that came to nothing does not.
func TestFoldDays(t *testing.T) {
	t.Parallel()
	s := folded(t,
		eventOn(t, "2026-09-24", procedure.StageEntered, procedure.Entered{Stage: Start}),
		eventOn(t, "2026-09-24", procedure.StageLeft, procedure.Left{Stage: Start, Answer: procedure.Publish}),
		eventOn(t, "2026-10-12", procedure.StageLeft, procedure.Left{Stage: Change.Name}),
		eventOn(t, "2026-10-12", procedure.StageLeft, procedure.Left{Stage: Open, Answer: procedure.Submit}),
		eventOn(t, "2026-10-23", procedure.NoticePosted, procedure.Posted{What: "result-1"}),
		eventOn(t, "2026-12-17", procedure.NoticePosted, procedure.Posted{What: "result-2"}),
		eventOn(t, "2026-12-18", procedure.StageEntered, procedure.Entered{Stage: Open}),
		eventOn(t, "2027-06-01", procedure.StageLeft, procedure.Left{Stage: Payment.Name, Answer: procedure.Paid}),
	)
	require.Equal(t, days(t, Start, "2026-09-24", Payment.Name, "2027-06-01"), s.Days)
	require.Equal(t, 2, s.Result().Place)
	require.Equal(t, day(t, "2026-12-17"), s.Announced)
	require.Equal(t, 1, s.Paid)
}

func TestFoldVoidsResultsAndEndsRounds(t *testing.T) {
	t.Parallel()
	f := homeCare(t)
	first, _ := recordedNotice(t, f, "result-1")
	second, _ := recordedNotice(t, f, "result-2")
	events := []procedure.Event{
		postedOn(t, "2026-09-24", NoticeStart, ""),
		first,
		eventOn(t, "2026-10-26", procedure.StageLeft, procedure.Left{Stage: Losers.Name, Answer: procedure.Submit}),
		eventOn(t, "2026-11-12", procedure.StageLeft, procedure.Left{Stage: Signed, Answer: Declined}),
		second,
		eventOn(t, "2026-11-20", procedure.StageLeft, procedure.Left{Stage: Signed, Answer: procedure.Submit}),
		postedOn(t, "2026-11-21", NoticeContract, ""),
	}
	s := folded(t, events...)
	require.Equal(t, []Voiding{{day(t, "2026-11-12"), winnerDeclined}, {}},
		[]Voiding{s.Results[0].Void, s.Results[1].Void})
	require.Equal(t, Refund{Day: day(t, "2026-10-26"), Winner: "丙", Replaced: true}, s.Refund)
	require.Len(t, s.Signings, 1)
	require.Equal(t, "乙", s.Signings[0].Result.Winner.Name)
	require.True(t, s.Signings[0].Published)
	require.True(t, s.Contracted)

	s = folded(t, append(events, postedOn(t, "2026-11-25", NoticeVoid, ""))...)
	ended := Voiding{day(t, "2026-11-25"), roundEnded}
	require.Equal(t, []Voiding{ended, ended, ended}, []Voiding{
		s.Results[1].Void,
		s.Signings[0].Void,
		s.Publications[3].Void,
	})
	require.Equal(t, winnerDeclined, s.Results[0].Void.Cause)
	require.Len(t, s.Rounds, 2)
	require.False(t, s.Contracted)
}

func TestCandidateDoesNotDependOnWording(t *testing.T) {
	t.Parallel()
	opened := func(stage, subject string, ordinal int) procedure.Event {
		return eventOn(t, "2026-10-20", procedure.TaskOpened, procedure.Opened{
			Stage:   stage,
			Subject: subject,
			Ordinal: ordinal,
		})
	}
	const unrecorded = 0 // by earlier releases
	for subject, ordinal := range map[string]int{"第 12 名候选供应商": unrecorded, "第 1 包的第十二名": 12} {
		s := folded(t, opened(Decided, subject, ordinal), opened(Decided, "", 0), opened(Payment.Name, "第 3 期", 3))
		require.Equal(t, 12, s.Candidate, subject)
	}
}

func TestFoldRefusesWhatItCannotRead(t *testing.T) {
	t.Parallel()
	facts := postedOn(t, "2026-10-23", "result-1", "")
	facts.Fields = json.RawMessage(`{"facts":{"winner":"甲"}}`)
	for _, damaged := range []procedure.Event{
		{Type: procedure.NoticePosted, Data: json.RawMessage(`{"what":1}`)},
		facts,
	} {
		_, err := Fold([]procedure.Event{damaged})
		require.Error(t, err)
	}
}

// The announced winner stays, whatever its notice's wording and however the offers are ranked later.
func TestWinnerIsRecorded(t *testing.T) {
	t.Parallel()
	f := homeCare(t)
	present, former := recordedNotice(t, f, "result-1")
	rule, _, err := loadRule(procedure.Filing{})
	require.NoError(t, err)
	f.Offers[0].Points = "400"
	first, _ := f.candidateAt(rule, 1)
	require.Equal(t, "甲", first.Name)

	for _, e := range []procedure.Event{present, former} {
		won, found := f.winningOffer(rule, folded(t, e).Result())
		require.True(t, found)
		require.Equal(t, "丙", won.Name)
	}

	f.Offers = f.Offers[:2]
	_, found := f.winningOffer(rule, folded(t, present).Result())
	require.False(t, found, "nobody takes the place of a recorded winner")
}

// The text of a notice without facts gives those that are recorded today.
func TestFormerNoticesHaveTheSameFacts(t *testing.T) {
	t.Parallel()
	f := homeCare(t)
	f.Deposit, f.Booked.Opinion = 10_000_00, "菜再软些"
	corrected := purchases.BookedMilestone{Name: "上半年"}
	f.Corrected = []string{f.correctionText(corrected, State{})}

	f.CorrectedResults = []noticeformat.CorrectedResult{{Milestone: corrected.Name, Result: correctedResult(corrected)}}
	attached := answeredWith(t, Contract.Name, nil)
	attached.Files = []string{"contract.pdf"}
	for what, want := range map[string]noticeformat.NoticeFacts{
		NoticeIntent:    {},
		NoticeStart:     {Scoring: true},
		NoticeChange:    {Scoring: true},
		NoticeVoid:      {Refund: true},
		NoticeContract:  {Files: true},
		NoticeAccepted:  {Part: 1, Verdicts: "送餐：合格；助浴：合格；服务对象的意见：菜再软些。"},
		NoticeCorrected: {Corrected: f.CorrectedResults},
	} {
		present, former := recordedNotice(t, f, what, attached)
		require.Equal(t, want, folded(t, present).Publications[0].Stated, what)
		require.Equal(t, want, folded(t, former).Publications[0].Stated, "former %s", what)
	}

	present, former := recordedNotice(t, f, "result-1")
	require.Equal(t, noticeformat.NoticeFacts{
		Files:  true,
		Winner: &noticeformat.NamedWinner{Name: "丙", Code: codeD, Supplier: "丙", Price: 912_000_00},
	}, folded(t, present).Publications[0].Stated)
	require.Equal(t, noticeformat.NoticeFacts{
		Files:  true,
		Winner: &noticeformat.NamedWinner{Supplier: "丙"},
	}, folded(t, former).Publications[0].Stated)
}

func TestFoldKnowsARepeatedNotice(t *testing.T) {
	t.Parallel()
	started := eventOn(t, "2026-09-24", procedure.CaseStarted, procedure.Started{
		Filing: procedure.Filing{Parent: &procedure.Parent{Case: "CG-1"}},
	})
	for command, want := range map[string]bool{"CG-1.lot-1.40": true, "typed": false} {
		answer := answeredWith(t, Start, nil)
		answer.Command = command
		require.Equal(t, want,
			folded(t, started, answer, postedOn(t, "2026-09-24", NoticeStart, "")).Publications[0].Repeats)
	}
}

func TestFoldKeepsHoldsClocksAndTheService(t *testing.T) {
	t.Parallel()
	remedy, other := procedure.Waiting{What: procedure.WaitRemedy}, procedure.Waiting{What: WaitBegin}
	signBy := day(t, "2026-11-23")

	l := courseOf(t).awarded.
		add(procedure.ClockStarted, procedure.Clocked{Clock: SigningClock, Deadline: calendar.Deadline{Day: signBy}}).
		add(procedure.ClockStarted, procedure.Clocked{Clock: "other"}).
		add(procedure.WaitOpened, remedy).
		on("2026-10-26").
		add(procedure.WaitOpened, other).
		add(procedure.WaitClosed, other).
		on("2026-10-28").
		add(procedure.WaitClosed, remedy).
		add(procedure.ChildEnded, procedure.Child{Outcome: &procedure.Outcome{}})

	s := l.state()
	require.Equal(t, purchases.Holds{{From: day(t, "2026-10-23"), Until: day(t, "2026-10-28")}}, s.Holds)
	require.Equal(t, signBy, s.Result().SignBy)
	require.False(t, s.Serving)
	require.Equal(t, TooFewValid, s.Setback)
	require.Equal(t, RemedyUpheld,
		l.add(procedure.ChildEnded, procedure.Child{Outcome: &procedure.Outcome{Asks: Anew}}).state().Setback)
	require.True(t, l.add(procedure.CasePhased, procedure.Phased{State: procedure.Executing}).
		add(procedure.CasePhased, procedure.Phased{}).state().Serving)
}

func TestFoldKnowsWhenTheDocumentsWereAmended(t *testing.T) {
	t.Parallel()
	changed := courseOf(t).invited.on("2026-09-28").post(NoticeChange)
	require.Equal(t, day(t, "2026-09-28"), changed.state().Amended)
	require.Zero(t, changed.fail().invite().state().Amended)
}

func TestFoldCountsPaperOffersUntilTheNextInvitation(t *testing.T) {
	t.Parallel()
	counted := courseOf(t, func(f *Form) {
		f.Channel, f.OnPaper = rules.Tender, []string{"戊"}
	}).invited.pass(Count, procedure.Submit)
	s := counted.state()
	require.Equal(t, []string{"戊"}, s.OnPaper)
	require.Equal(t, 2, s.Tenders[0].Least)
	r := current(t)
	r.c.State = s
	require.Equal(t, []Bidder{{Name: "戊"}}, Check(r.Form, Open, r.c).Proposed["bidders"])
	require.Empty(t, counted.fail().invite().state().OnPaper)
}

func TestACancelledContractKeepsItsPastHolds(t *testing.T) {
	t.Parallel()
	remedy := procedure.Waiting{What: procedure.WaitRemedy}
	cancelled := courseOf(t).signed.
		on("2026-11-25").
		add(procedure.WaitOpened, remedy).
		on("2026-11-30").
		add(procedure.WaitClosed, remedy).
		fail()
	require.False(t, cancelled.state().hasContractInForce())

	status, err := intakeOf(cancelled).ContractStatus(t.Context(), "CG-1")
	require.NoError(t, err)
	require.Equal(t, purchases.Holds{{From: day(t, "2026-11-25"), Until: day(t, "2026-11-30")}}, status.Holds)
}
