package purchase

import (
	"context"
	"encoding/json"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/rules"
)

func TestServiceBeginsAfterTheNotice(t *testing.T) {
	t.Parallel()
	for stage, today := range map[string]string{
		"":         "2026-08-20",
		Need.Name:  "2026-08-20",
		Again.Name: "2026-09-24",
		Start:      "2026-09-24",
	} {
		r := planned(t, today)
		codes, _ := r.found(stage, procedure.Warn)
		require.Empty(t, codes, stage)
		for _, from := range []string{"2025-01-01", "2026-01-01", "2026-09-24"} {
			r.From, r.Until = day(t, from), day(t, from).AddDays(360)
			r.finds(stage, procedure.Block, "purchase.term_early", "第四十六条")
		}
		r.From = day(t, "2026-10-01")
		r.passes(stage)
		r.finds(stage, procedure.Warn, "purchase.term_early", "顺延")
	}
}

// atSigning is a purchase whose result was announced on 2026-10-23 and could be challenged until 2026-11-04.
func atSigning(t *testing.T, today string) *trial {
	r := &trial{t: t, Form: homeCare(t), c: contextOf(t, today)}
	r.c.Days[Result] = day(t, "2026-10-23")
	return r
}

// isIrregular requires that the signing is recorded as irregular under a code.
func (r *trial) isIrregular(code string) {
	r.t.Helper()
	found := Check(r.Form, Signed, r.c).Findings
	hasCode := func(f procedure.Finding) bool { return f.Code == code && f.Irregular }
	require.True(r.t, slices.ContainsFunc(found, hasCode), "%v", found)
}

func TestANewContractFollowsTheCancelledOne(t *testing.T) {
	t.Parallel()
	again := courseOf(t).signed.propose(2).award(2)
	replaced := func(r *trial) { r.c.State, r.c.Today = again.state(), day(t, "2026-11-23") }
	checkRows(t, replaced, (*checker).checkSigningDay,
		when("on its day", func(r *trial) { r.SignedOn = day(t, "2026-11-20") }, "block purchase.signed_on signed_on"),
		when("a day later", func(r *trial) { r.SignedOn = day(t, "2026-11-21") }),
	)

	undated := again.enter(Signature).on("2026-11-23").answer(Signature, procedure.Submit)
	require.Equal(t, "2026-11-21", undated.state().earliestDayOfContract().String())
}

func TestSigningDay(t *testing.T) {
	t.Parallel()
	r := atSigning(t, "2026-11-20")
	r.c.Holds = []purchases.Hold{{From: day(t, "2026-11-09"), Until: day(t, "2026-11-12")}}
	for _, good := range []string{"2026-10-23", "2026-11-04", "2026-11-09", "2026-11-12", "2026-11-20"} {
		r.SignedOn = day(t, good)
		ch := r.checker()
		ch.checkSigningDay()
		require.Empty(t, ch.Findings, good)
	}

	r.SignedOn = day(t, "2026-11-10")
	r.passes(Signed)
	r.isIrregular(purchases.CodeSignedOnHold)

	for bad, words := range map[string]string{
		"2026-10-22": "早于结果公告的日期2026年10月23日",
		"2026-11-21": "晚于今日",
	} {
		r.SignedOn = day(t, bad)
		r.finds(Signed, procedure.Block, "purchase.signed_on", words)
	}

	r.SignedOn, r.c.Days[Signed] = day(t, "2026-11-05"), day(t, "2026-11-20")
	plan, err := r.buildSchedule(r.c.Calendar, r.c.Pack, r.c.Days, calendar.Date{}, r.c.Today)
	require.NoError(t, err)
	notice, _ := plan.Step("contract_notice")
	require.Equal(t, "2026-11-09", notice.Day.String(), "two working days after the day on the paper")
}

func TestTermMovesAtTheSigning(t *testing.T) {
	t.Parallel()
	r := atSigning(t, "2026-12-10")
	r.passes(Signed)
	r.isIrregular(purchases.CodeBegunUnsigned)
	r.From = r.From.AddDays(-1)
	r.finds(Signed, procedure.Block, "purchase.term_early", "也早于公告的2026年12月1日")
	r.From = r.From.AddDays(1)
	r.SignedOn = day(t, "2026-12-01")
	r.passes(Signed)
	r.SignedOn = calendar.Date{}
	r.Steady = true
	r.From = day(t, "2027-03-01")
	r.Until = day(t, "2028-02-29")
	r.Parts[len(r.Parts)-1].Day = r.Until
	r.passes(Signed)
	r.Until = day(t, "2028-03-01")
	r.finds(Signed, procedure.Block, "purchase.term_longer", "2028年2月29日")
	r.Until = day(t, "2027-11-30")
	r.Parts[len(r.Parts)-1].Day = r.Until
	r.passes(Signed)
	r.finds(Signed, procedure.Warn, "purchase.term_shorter", "成交价不变")
	r.finds(Signed, procedure.Warn, "purchase.term_shorter", "不顺延的，")
}

func TestDoubtfulTermAtTheSigning(t *testing.T) {
	t.Parallel()
	r := atSigning(t, "2026-12-04")
	r.From, r.Until = day(t, "2026-12-08"), day(t, "2027-12-07")
	r.Parts = []Part{{r.Until, 912_000_00}}
	codes, text := r.found(Signed, procedure.Warn)
	require.Empty(t, codes, text)
	r.Parts[0].Day = day(t, "2027-01-07")
	r.doubts(Signed, "purchase.last_part")
	r.From = day(t, "2027-12-04")
	r.Until = day(t, "2028-12-03")
	r.Parts[0].Day = day(t, "2028-12-03")
	r.finds(Signed, procedure.Block, "purchase.term_late", "第四十六条")
	r.From = day(t, "2027-01-01")
	r.Until = day(t, "2027-12-31")
	r.Parts[0].Day = day(t, "2027-12-31")
	r.passes(Signed)
	r.finds(Signed, procedure.Warn, "purchase.term_late", "2027 年")
}

// signingRecord answers the reads of a purchase that waits for its signing.
type signingRecord struct {
	purchases.Reads
	t          *testing.T
	form       Form
	announced  string // of the winner
	signed     bool
	untimely   string // the challenge that waits for its dismissal
	letters    []purchases.Letter
	challenges []procedure.Filed
}

func (w signingRecord) Calendar(context.Context, string) (*calendar.Calendar, error) {
	return calendar.Official(), nil
}

func (w signingRecord) Filed(_ context.Context, number string) (*procedure.Filed, error) {
	raw, err := json.Marshal(w.form)
	return &procedure.Filed{Number: number, Form: raw}, err
}

func (w signingRecord) Events(_ context.Context, number string, _ int64, _ int) ([]procedure.Event, error) {
	if number == w.untimely {
		return []procedure.Event{
			procedure.NewEvent(procedure.StageEntered, time.Time{}, procedure.SystemEngine, "",
				procedure.Entered{Stage: purchases.LetterDismissal}),
		}, nil
	}

	left := func(stage, on string) procedure.Event {
		return procedure.NewEvent(procedure.StageLeft, day(w.t, on).Start(), procedure.SystemEngine, "",
			procedure.Left{Stage: stage, Answer: procedure.Submit})
	}
	notice := procedure.NewEvent(procedure.NoticePosted, time.Time{}, procedure.SystemEngine, "",
		procedure.Posted{What: NoticeResult + "-1"})
	notice.Note = w.announced

	events := []procedure.Event{
		procedure.NewEvent(procedure.TaskAnswered, time.Time{}, procedure.SystemEngine, "", procedure.Answered{
			Stage:  Start,
			Answer: procedure.Publish,
		}),
		procedure.NewEvent(procedure.TaskOpened, time.Time{}, procedure.SystemEngine, "",
			procedure.Opened{Stage: Open}),
		left(Start, "2026-09-24"),
		left(Result, "2026-10-23"),
		notice,
	}

	if w.signed {
		events = append(events, left(Signed, "2026-11-20"))
	}
	return events, nil
}

func (w signingRecord) UnregisteredLetters(context.Context, string) ([]purchases.Letter, error) {
	return w.letters, nil
}

func (w signingRecord) Running(context.Context, string, procedure.Kind) ([]procedure.Filed, error) {
	return w.challenges, nil
}

func (w signingRecord) OpenedOffers(context.Context, string, purchases.Tender) ([]purchases.OpenedOffer, error) {
	return []purchases.OpenedOffer{{Name: "丙", Code: codeA}}, nil
}

func TestSigningIsRefused(t *testing.T) {
	t.Parallel()
	letter := func(about purchases.LetterAbout, received string) func(*signingRecord) {
		return func(w *signingRecord) {
			w.letters = []purchases.Letter{{By: "乙", About: about, Received: day(t, received)}}
		}
	}

	open := func(purchase, received string) func(*signingRecord) {
		return func(w *signingRecord) {
			w.challenges = []procedure.Filed{{
				Number: "XW-ZY-1",
				Form: []byte(
					`{"purchase":"` + purchase + `","by":"乙","about":"outcome","received":"` + received + `"}`,
				),
			}}
		}
	}

	for name, c := range map[string]struct {
		change func(*signingRecord)
		code   string
	}{
		"nothing stands against it": {func(*signingRecord) {}, ""},
		"a letter of the last day": {
			letter(purchases.AboutOutcome, "2026-11-04"),
			"purchase.challenged",
		},
		"a late letter":     {letter(purchases.AboutOutcome, "2026-11-05"), ""},
		"a question":        {letter(purchases.AboutQuestion, "2026-09-25"), ""},
		"an open challenge": {open("XW-CG-1", "2026-11-04"), "purchase.challenged"},
		"a late one":        {open("XW-CG-1", "2026-11-05"), ""},
		"one that was late for an earlier result": {
			func(w *signingRecord) { open("XW-CG-1", "2026-10-20")(w); w.untimely = "XW-ZY-1" },
			"",
		},
		"one of another purchase": {open("XW-CG-2", "2026-11-04"), ""},
		"an invalid offer was announced": {
			func(w *signingRecord) { w.form.Offers[2].Void = true },
			"purchase.award",
		},
		"one valid offer was not enough": {
			func(w *signingRecord) { w.form.Offers = w.form.Offers[2:] },
			rules.CodeSuppliers,
		},
	} {
		w := signingRecord{t: t, form: homeCare(t), announced: "供应商：丙；成交价：912,000.00 元"}
		c.change(&w)
		refused, err := intake{w}.RefusedAnswers(t.Context(), "XW-CG-1", Signed, day(t, "2026-11-05").Start())
		require.NoError(t, err)
		if c.code == "" {
			require.Empty(t, refused, name)
			continue
		}
		require.Len(t, refused, 1, name)
		require.Equal(t, c.code, refused[procedure.Submit].Code, name)
	}
}

// The contract is with whoever was announced, on the day of the paper.
func TestSignedContractReadsTheRecord(t *testing.T) {
	t.Parallel()
	w := signingRecord{t: t, form: homeCare(t), announced: "供应商：丙；成交价：912,000.00 元；评审人员：一", signed: true}
	w.form.Offers[2].Void = true // an earlier release ranked it first all the same
	contract, err := intake{w}.SignedContract(t.Context(), "XW-CG-1")
	require.NoError(t, err)
	require.Equal(t, []string{"丙", "2026-11-20"}, []string{contract.Provider, contract.Signed.String()})
	w.form.SignedOn = day(t, "2026-11-18")
	contract, err = intake{w}.SignedContract(t.Context(), "XW-CG-1")
	require.NoError(t, err)
	require.Equal(t, "2026-11-18", contract.Signed.String())
}

func TestAMovedTermKeepsItsLengthInMonthsOrInDays(t *testing.T) {
	t.Parallel()
	term := func(from, until string) func(*trial) {
		return func(r *trial) { r.From, r.Until = day(t, from), day(t, until) }
	}
	const moved, longer = "ok purchase.term_moved from", "block purchase.term_longer until"
	const later = "doubt contract.term_later until"
	april := func(r *trial) { r.c.Stored.From, r.c.Stored.Until = day(t, "2027-04-01"), day(t, "2027-04-30") }
	checkRows(t, april, (*checker).checkChangedTerm,
		when("only the end moves", term("2027-04-01", "2027-05-01"), longer),
		when("a shorter month", term("2027-02-01", "2027-02-28"), moved),
		when("30 days from February", term("2027-02-01", "2027-03-02"), moved),
		when("31 days", term("2027-02-01", "2027-03-03"), longer),
		when("30 days of May", term("2027-05-01", "2027-05-30"), later),
		when("May, after a late signing", func(r *trial) {
			term("2027-05-01", "2027-05-30")(r)
			r.SignedOn = r.From
		}, moved),
		when("29 days", term("2027-05-01", "2027-05-29"), later, "warn purchase.term_shorter until"),
	)
}

func TestTheContractGoesToTheAnnouncedSupplierAtTheAnnouncedPrice(t *testing.T) {
	t.Parallel()
	r := current(t)
	result, rule := courseOf(t).awarded.state().Result(), r.checker().rule
	r.Offers[0].Price = r.Offers[2].Price
	won, _ := r.winningOffer(rule, result)
	require.Equal(t, "丙", won.Name)
	r.Offers[2].Price++
	_, found := r.winningOffer(rule, result)
	require.False(t, found)
}
