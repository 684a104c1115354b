package purchase

import (
	"context"
	"encoding/json"
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/purchases"
	"gongzhi/rules"
)

// TestDays: what has happened stands, what was late moves the rest, and a purchase that is started again counts anew.
func TestDays(t *testing.T) {
	t.Parallel()
	f := homeCare(t)
	pack := contextOf(t, "2026-08-20").Pack
	for name, r := range map[string]struct {
		today string
		done  []string
		want  map[string]string
	}{
		"nothing has happened": {
			today: "2026-08-20",
			done:  nil,
			want:  map[string]string{Intent: "2026-08-25", Start: "2026-09-24"},
		},
		"the intention came late": {
			today: "2026-09-01",
			done:  []string{Intent, "2026-09-01"},
			want:  map[string]string{Intent: "2026-09-01", Start: "2026-10-01"},
		},
		"the notice came late": {
			today: "2026-09-28",
			done:  []string{Intent, "2026-08-25"},
			want:  map[string]string{Start: "2026-09-28"},
		},
		"the documents are out": {
			today: "2026-09-24",
			done:  []string{Start, "2026-09-24"},
			want:  map[string]string{Open: "2026-10-12", Reported: "2026-10-14"},
		},
		"the report came a day earlier": {
			today: "2026-10-13",
			done:  []string{Start, "2026-09-24", Reported, "2026-10-13"},
			want:  map[string]string{Decided: "2026-10-20"},
		},
		"a round before counts for nothing": {
			today: "2026-10-20",
			done:  []string{Start, "2026-10-20", Reported, "2026-10-13"},
			want:  map[string]string{Start: "2026-10-20"},
		},
	} {
		f := f
		if name == "a round before counts for nothing" {
			f.Open = calendar.Date{}
		}
		p, err := f.buildSchedule(calendar.Official(), pack, days(t, r.done...), calendar.Date{}, day(t, r.today))
		require.NoError(t, err, name)
		for key, want := range r.want {
			require.Equal(t, want, read(t, p, key), "%s: %s", name, key)
		}
		_, there := p.Step("bond_losers")
		require.False(t, there, "no deposit was taken")
		start, _ := p.Step(Start)
		require.Equal(t, Invitation.Name, start.Stage)
	}
}

func TestAnUrgentPurchaseDoesNotWaitThirtyDaysAfterItsIntention(t *testing.T) {
	t.Parallel()
	f, c := homeCare(t), contextOf(t, "2026-09-01")
	f.Urgent = true
	p, err := f.buildSchedule(c.Calendar, c.Pack, days(t, Intent, "2026-09-01"), calendar.Date{}, c.Today)
	require.NoError(t, err)
	require.Equal(t, "2026-09-24", read(t, p, Start), "the day in the form")
}

// purchased is a purchase whose second supplier has signed, because the first did not.
type purchased struct {
	purchases.Reads
	form   Form
	events []procedure.Event
	book   *purchases.ContractBook
	merged []string
}

func (p purchased) MergedInto(context.Context, string) ([]string, error) { return p.merged, nil }

func (p purchased) ContractBook(context.Context, string) (*purchases.ContractBook, error) {
	return p.book, nil
}

func (p purchased) Filed(context.Context, string) (*procedure.Filed, error) {
	raw, err := json.Marshal(p.form)
	return &procedure.Filed{Form: raw}, err
}

func (p purchased) Calendar(context.Context, string) (*calendar.Calendar, error) {
	return calendar.Official(), nil
}

func (p purchased) Running(context.Context, string, procedure.Kind) ([]procedure.Filed, error) {
	raw, err := json.Marshal(p.form)
	return []procedure.Filed{
		{Number: "XW-CG-1", Unit: "XW-01", State: procedure.Running, Form: raw},
		{Number: "XW-CG-2", Unit: "XW-02", State: procedure.Running, Form: raw},
	}, err
}

func (p purchased) Concerning(ctx context.Context, _ string, kinds ...procedure.Kind) ([]procedure.Filed, error) {
	return p.Running(ctx, "", kinds[0]) // it is under way, and the unit has had a part in it
}

func (purchased) CommunitiesOf(_ context.Context, street string) ([]string, error) {
	return map[string][]string{"XW-01": {"0101", "0102"}}[street], nil
}

func (purchased) Holders(context.Context, procedure.HolderQuery) ([]procedure.Holder, error) {
	return nil, nil
}

func (p purchased) Events(context.Context, string, int64, int) ([]procedure.Event, error) {
	return p.events, nil
}

// TestSignedContract: what the purchase knows is not typed again. Who did not sign has no contract.
func TestSignedContract(t *testing.T) {
	t.Parallel()
	at := func(s string, kind procedure.EventType, payload any) procedure.Event {
		return procedure.NewEvent(kind, day(t, s).Start(), procedure.SystemEngine, "", payload)
	}

	p := purchased{
		form: homeCare(t),
		events: []procedure.Event{
			at("2026-10-23", procedure.NoticePosted, procedure.Posted{What: "result-1"}),
			at("2026-11-12", procedure.StageLeft, procedure.Left{Stage: Signed, Answer: Declined}),
			at("2026-11-16", procedure.NoticePosted, procedure.Posted{What: "result-2"}),
		},
	}

	c, err := Hooks(p).SignedContract(t.Context(), "XW-CG-1")
	require.NoError(t, err)
	require.Nil(t, c)
	p.events = append(p.events,
		at("2026-12-01", procedure.StageLeft, procedure.Left{Stage: Signed, Answer: procedure.Submit}))

	c, err = Hooks(p).SignedContract(t.Context(), "XW-CG-1")
	require.NoError(t, err)
	require.Equal(t, "乙", c.Provider)
	require.Equal(t, day(t, "2026-12-01"), c.Signed)
	require.Equal(t, []purchases.ContractPart{
		{Name: "第 1 期", Due: day(t, "2027-05-31"), Fen: 456_000_00, Standard: p.form.Need},
		{Name: "第 2 期", Due: day(t, "2027-11-30"), Fen: 456_000_00, Standard: p.form.Need},
	}, c.Parts)
}

func TestPurchasesOfAMergedStreetCount(t *testing.T) {
	t.Parallel()
	for want, merged := range map[int][]string{1: nil, 2: {"XW-02"}} {
		bought, err := intake{purchased{form: homeCare(t), merged: merged}}.listEarlier(t.Context(),
			procedure.Filer{Actor: procedure.Actor{Unit: "XW-01"}})
		require.NoError(t, err)
		require.Len(t, bought, want)
	}
}

// ledger adds one contract without a case for each unit.
type ledger struct{ purchased }

func (ledger) WithContracts(_ context.Context, unit string, cases []rules.Bought) ([]rules.Bought, error) {
	return append(cases, rules.Bought{Number: "HT-" + unit}), nil
}

// The ledger adds its own contracts to Purchases, so they must not be among them.
func TestPurchasesLeaveContractsToTheLedger(t *testing.T) {
	t.Parallel()
	i := intake{ledger{purchased{form: homeCare(t), merged: []string{"XW-02"}}}}
	who := procedure.Filer{Actor: procedure.Actor{Unit: "XW-01"}}
	inCases, err := i.Purchases(t.Context(), who)
	require.NoError(t, err)
	require.Len(t, inCases, 2)
	all, err := i.listEarlier(t.Context(), who)
	require.NoError(t, err)
	require.Len(t, all, 4)
}

// TestIntake: what the street buys already counts once, that of another street not at all, and no date
// breaks the check.
func TestIntake(t *testing.T) {
	t.Parallel()
	check := func(change func(*Form)) hook.Check {
		f := homeCare(t)
		f.From = day(t, "2026-12-31") // after the signing in the forecast
		change(&f)
		raw, err := json.Marshal(f)
		require.NoError(t, err)
		c, err := Intake(purchased{form: homeCare(t)}).Check(t.Context(), raw, procedure.Filer{
			District: "XW",
			Actor:    procedure.Actor{Unit: "XW-01"},
		}, day(t, "2026-08-20").Start().Add(9*time.Hour))
		require.NoError(t, err)
		return c
	}
	require.Empty(t, check(func(*Form) {}).Findings, "960,000 and 960,000 are less than two million")

	split := check(func(f *Form) { f.Budget = 1_100_000_00 }).Findings
	require.Len(t, split, 1)
	require.Equal(t, rules.CodePurchaseSplit, split[0].Code)
	plan := check(func(*Form) {}).Plan
	require.Equal(t, "社区意见", plan[0].Title)
	require.Greater(t, len(plan), 15, "the reviews, and every day of the purchase")
	for _, start := range []calendar.Date{{}, {Year: 1, Month: 1, Day: 1}, {Year: 9999, Month: 12, Day: 31}} {
		require.NotEmpty(t, check(func(f *Form) { f.Start = start }).Findings, start)
	}
}

// TestSettles: acceptance, payment and archive stand on the contract ledger, which says what is still to be done there.
func TestSettles(t *testing.T) {
	t.Parallel()
	left := func(stage string, n int) procedure.Event { // the n-th hour of a day
		return procedure.NewEvent(procedure.StageLeft, day(t, "2027-06-02").Start().Add(time.Duration(n)*time.Hour),
			procedure.SystemEngine, "", procedure.Left{Stage: stage, Answer: procedure.Submit})
	}

	judged := func(n int, passed bool) purchases.BookedMilestone {
		return purchases.BookedMilestone{
			Name:   "上半年",
			Due:    day(t, "2027-05-31"),
			Judged: day(t, "2027-06-02").Start().Add(time.Duration(n) * time.Hour),
			Items:  []purchases.AcceptedItem{{Name: "送餐", Passed: passed}},
		}
	}

	with := func(m purchases.BookedMilestone, change func(*purchases.BookedMilestone)) purchases.BookedMilestone {
		change(&m)
		return m
	}

	book := func(all ...purchases.BookedMilestone) *purchases.ContractBook {
		return &purchases.ContractBook{
			Milestones: append(all, purchases.BookedMilestone{Name: "下半年", Due: day(t, "2027-11-30"), Unjudged: true}),
		}
	}

	for name, test := range map[string]struct {
		stage      string
		events     []procedure.Event
		book       *purchases.ContractBook
		code, says string
	}{
		"it is not registered": {stage: Accepted, code: "purchase.unregistered", says: "尚未登记"},
		"nobody has judged": {
			stage: Accepted,
			book:  book(with(judged(0, true), func(m *purchases.BookedMilestone) { m.Unjudged = true })),
			code:  "purchase.unjudged",
			says:  "“上半年”",
		},
		"an item is refused": {stage: Accepted, book: book(judged(1, false))},
		"which was not judged again": {
			stage:  Accepted,
			events: []procedure.Event{left(Accepted, 2)},
			book:   book(judged(1, false)),
			code:   "purchase.unjudged",
			says:   "逐项验收",
		},
		"and is refused once more": {
			stage:  Accepted,
			events: []procedure.Event{left(Accepted, 2)},
			book:   book(judged(3, false)),
		},
		"what was mended": {
			stage:  Accepted,
			events: []procedure.Event{left(Accepted, 2)},
			book:   book(judged(3, true)),
		},
		"the second part is its own": {
			stage:  Accepted,
			events: []procedure.Event{left(Payment.Name, 2)},
			book:   book(judged(1, true)),
			code:   "purchase.unjudged",
			says:   "“下半年”",
		},
		"money is owed": {
			stage: Payment.Name,
			book:  book(with(judged(1, true), func(m *purchases.BookedMilestone) { m.Owed = 456_000_00 })),
			code:  "purchase.unpaid",
			says:  "456,000.00 元",
		},
		"it is paid": {
			stage: Payment.Name,
			book:  book(with(judged(1, true), func(m *purchases.BookedMilestone) { m.Payments = []string{"已付。"} })),
			says:  "已付。",
		},
		"something is left to do": {
			stage: Archive.Name,
			book:  &purchases.ContractBook{Left: []string{"退还履约保证金 45,600.00 元", "“下半年”完成并验收"}},
			code:  "purchase.unsettled",
			says:  "退还履约保证金 45,600.00 元；“下半年”",
		},
		"nothing is": {stage: Archive.Name, book: &purchases.ContractBook{}},
	} {
		s, err := Hooks(purchased{form: homeCare(t), events: test.events, book: test.book}).
			Settles(t.Context(), "XW-CG-1", test.stage)
		require.NoError(t, err, name)
		if test.code == "" {
			require.Nil(t, s.Lacks, name)
			require.Equal(t, test.says, s.Says, name)
			require.Equal(t, test.stage != Archive.Name, s.Closes, name)
			continue
		}
		require.NotNil(t, s.Lacks, name)
		require.Equal(t, test.code, s.Lacks.Code, name)
		require.Contains(t, s.Lacks.Message, test.says, name)
	}

	s, err := Hooks(purchased{}).Settles(t.Context(), "XW-CG-1", Opening.Name)
	require.NoError(t, err)
	require.Nil(t, s)
}

// TestHeard: whoever accepts a part finds what the communities have said of it, and not of the part before.
func TestHeard(t *testing.T) {
	t.Parallel()
	answers := map[string]procedure.Answer{"满意": procedure.Satisfied, "不满意": procedure.Dissatisfied}
	said := func(community, label, why string) procedure.Event {
		e := procedure.NewEvent(
			procedure.TaskAnswered,
			day(t, "2027-06-02").Start(),
			procedure.SystemEngine,
			"",
			procedure.Answered{
				Stage:  Opinion.Name,
				Answer: answers[label],
				Label:  label,
				Holder: procedure.Holder{UnitName: community},
			},
		)
		e.Note = why
		return e
	}

	paid := procedure.NewEvent(procedure.StageLeft, day(t, "2027-06-20").Start(), procedure.SystemEngine, "",
		procedure.Left{Stage: Payment.Name, Answer: procedure.Paid})
	form := homeCare(t)
	form.Parts = []Part{{Day: day(t, "2027-05-31")}, {Day: day(t, "2027-11-30")}}
	asked := eventOn(t, "2027-06-01", procedure.TaskOpened, procedure.Opened{Stage: Opinion.Name, Does: Opinion.Does})

	events := []procedure.Event{asked, said("槐荫社区", "满意", ""), said("听雨社区", "不满意", "送餐晚"), paid, said("听雨社区", "满意", "")}
	for due, want := range map[string]string{
		"2027-05-31": "[{槐荫社区：满意 false 槐荫社区：满意} {听雨社区：不满意，送餐晚 true 听雨社区：不满意，送餐晚}]",
		"2027-11-30": "[{听雨社区：满意 false 听雨社区：满意}]",
	} {
		got, err := Hooks(purchased{form: form, events: events}).Heard(t.Context(), "XW-CG-1",
			purchases.BookedMilestone{Due: day(t, due)})
		require.NoError(t, err)
		require.Equal(t, want, fmt.Sprint(got))
	}
}

func (purchased) OpenedOffers(context.Context, string, purchases.Tender) ([]purchases.OpenedOffer, error) {
	return nil, nil
}

func TestTheNoticeWaitsOnlyForAnIntentionThatTheLawRequires(t *testing.T) {
	t.Parallel()
	earliest := func(f Form) calendar.Date {
		return (&checker{Context: contextOf(t, "2026-10-12"), form: f}).earliestStart()
	}
	afterConsultation := earliest(Form{Channel: rules.Talks, IntentOn: day(t, "2026-01-05")})
	require.True(t, earliest(Form{Channel: rules.Talks}).After(afterConsultation))
	require.Equal(t, afterConsultation, earliest(Form{Channel: rules.Talks, Urgent: true}))
	require.Equal(t, afterConsultation, earliest(Form{Channel: rules.BelowLimit}))
	require.False(t, Facts{Channel: rules.Talks, IntentOn: day(t, "2026-01-05")}.NeedsIntent())
}

func TestThePlanKeepsOnlyTheDaysOfThisRound(t *testing.T) {
	t.Parallel()
	r := current(t)
	dayOf := func(key string, done ...string) string {
		p, err := r.buildSchedule(r.c.Calendar, r.c.Pack, days(t, done...), calendar.Date{}, r.c.Today)
		require.NoError(t, err)
		return read(t, p, key)
	}
	require.Equal(t, "2026-10-12", dayOf(Open, Start, "2026-09-24", Open, "2026-09-23"))
	require.Equal(t, "2026-08-03", dayOf(Intent, Start, "2026-09-24", Intent, "2026-08-03"))
	require.Equal(t, "2026-11-20", dayOf(Signed, Start, "2026-09-24", Signed, "2026-11-20"))
	require.Equal(t, "2027-06-01", dayOf(Accepted, Start, "2026-09-24", Accepted, "2027-06-01"))
	require.NotEqual(t, "2026-10-12", dayOf(Open, Open, "2026-10-12"), "the next round has no notice yet")
	r.SignedOn = day(t, "2026-09-01")
	require.NotEqual(t, "2026-09-01", dayOf(Signed, Start, "2026-09-24"), "that contract was cancelled")
}
