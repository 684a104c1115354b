package remedy

import (
	"context"
	"encoding/json"
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/rules"
)

func day(t testing.TB, s string) calendar.Date {
	t.Helper()
	d, err := calendar.ParseDate(s)
	require.NoError(t, err)
	return d
}

// world is what the judge reads: one purchase, whose result was announced on 2026-10-23, and a 质疑 that
// came on 2026-11-02.
type world struct {
	purchases.Reads
	t          testing.TB
	ended      bool
	silent     bool              // the 质疑 has no answer yet
	early      bool              // the result is not known
	more       []procedure.Event // of the purchase
	terminated calendar.Date     // the day on which its contract was ended early
	empty      int               // complaints of 乙 that came to nothing, one a month
}

func (w world) Concerning(context.Context, string, ...procedure.Kind) ([]procedure.Filed, error) {
	var all []procedure.Filed
	for i := range w.empty {
		raw, err := json.Marshal(Form{By: "乙", Received: day(w.t, "2026-12-01").AddMonths(-i)})
		require.NoError(w.t, err)
		all = append(all, procedure.Filed{State: procedure.Rejected, Form: raw})
	}
	return all, nil
}

func (w world) Calendar(context.Context, string) (*calendar.Calendar, error) {
	return calendar.Official(), nil
}

func (w world) Holders(context.Context, procedure.HolderQuery) ([]procedure.Holder, error) {
	return nil, nil
}

func (w world) UnitNames(_ context.Context, codes ...string) ([]string, error) { return codes, nil }

// MergedInto has XW-03 take over the street that buys.
func (w world) MergedInto(_ context.Context, unit string) ([]string, error) {
	return map[string][]string{"XW-03": {"XW-01"}}[unit], nil
}

func (w world) Running(context.Context, string, procedure.Kind) ([]procedure.Filed, error) {
	bought, err := w.Filed(context.Background(), "XW-CG-1")
	return []procedure.Filed{*bought, {Number: "XW-CG-2", District: "XW", Unit: "XW-02"}}, err
}

func (w world) Filed(_ context.Context, number string) (*procedure.Filed, error) {
	f := &procedure.Filed{Number: number, District: "XW", Unit: "XW-01", State: procedure.Running}
	var form any
	switch number {
	case "XW-CG-1":
		f.Kind, form = purchase.Kind, purchase.Form{
			Version:      purchase.Procedure().Versions().Latest(),
			Title:        "居家养老服务",
			Channel:      rules.Talks,
			Start:        day(w.t, "2026-09-24"),
			Solicitation: purchase.Solicitation{Open: day(w.t, "2026-10-12")},
			Delivery:     purchase.Delivery{TerminatedOn: w.terminated},
			Budget:       100,
			ScoringRules: purchase.ScoringRules{Weight: 20},
			Bidders:      []purchase.Bidder{{Name: "甲", Passed: true}, {Name: "乙", Passed: true}},
			Report: purchase.Report{
				Judges: []rules.Assessor{{Name: "一"}},
				Offers: []purchase.Offer{{Name: "甲", Price: 90, Points: "70"}, {Name: "乙", Price: 90, Points: "60"}},
			},
		}
		if w.ended {
			f.State = procedure.Completed
		}
	case "XW-ZY-1", "XW-ZY-2":
		f.Kind, f.State = purchase.Challenge, procedure.Rejected
		if w.silent {
			f.State = procedure.Running
		}
		about := map[string]string{"XW-ZY-1": "XW-CG-1", "XW-ZY-2": "XW-CG-2"}
		form = Form{Purchase: about[number], By: "乙", Received: day(w.t, "2026-11-02")}
	default:
		return nil, nil
	}

	raw, err := json.Marshal(form)
	f.Form = raw
	return f, err
}

func (w world) Events(context.Context, string, int64, int) ([]procedure.Event, error) {
	var events []procedure.Event
	for _, s := range []struct{ day, stage string }{
		{"2026-09-24", purchase.Start},
		{"2026-10-12", purchase.Open},
		{"2026-10-14", purchase.Reported},
		{"2026-10-21", purchase.Decided},
		{"2026-10-23", purchase.Result},
	} {
		if w.early && s.stage == purchase.Result {
			break
		}
		events = append(events, procedure.NewEvent(procedure.StageLeft, day(w.t, s.day).Start(), procedure.SystemEngine,
			"", procedure.Left{Stage: s.stage, Answer: procedure.Submit}))
	}
	return append(events, w.more...), nil
}

// TestLetters: on its last day a letter is in time, a day later it is warned of with the day and
// the article. Such a letter can be registered, and holds nothing.
func TestLetters(t *testing.T) {
	t.Parallel()
	letter := Form{
		Purchase: "XW-CG-1",
		By:       "乙",
		Points:   "评分有误。",
		Received: day(t, "2026-11-04"),
		About:    purchases.AboutOutcome,
	}

	of := func(change func(*Form)) Form {
		f := letter
		change(&f)
		return f
	}

	complaint := of(func(f *Form) {
		f.Challenge = "XW-ZY-1"
		f.About = ""
		f.Received = day(t, "2026-12-02")
	})
	corrected := world{
		more: []procedure.Event{
			procedure.NewEvent(procedure.NoticePosted, day(t, "2026-10-12").Start(), procedure.SystemEngine, "",
				procedure.Posted{What: purchase.NoticeChange}),
		},
	}

	late := func(f Form, received string) Form {
		f.Received = day(t, received)
		return f
	}

	for name, test := range map[string]struct {
		judge func(purchases.Reads) hook.Intake
		world world
		unit  string
		form  Form
		code  string // of the first finding; empty: it has none
		says  string
	}{
		"the result, on the last day": {judge: ChallengeIntake, world: world{}, unit: "XW-01", form: letter},
		"at the street's successor":   {judge: ChallengeIntake, world: world{}, unit: "XW-03", form: letter},
		"the result, a day later": {
			judge: ChallengeIntake,
			world: world{},
			unit:  "XW-01",
			form:  late(letter, "2026-11-05"),
			code:  "remedy.late",
			says:  "第十条",
		},
		"the result is not known": {
			judge: ChallengeIntake,
			world: world{early: true},
			unit:  "XW-01",
			form:  letter,
			code:  "remedy.early",
		},
		"the documents, on the last day": {
			judge: ChallengeIntake,
			world: world{},
			unit:  "XW-01",
			form:  late(of(func(f *Form) { f.About = purchases.AboutDocuments }), "2026-10-21"),
		},
		"the documents, a day later": {
			judge: ChallengeIntake,
			world: world{},
			unit:  "XW-01",
			form:  late(of(func(f *Form) { f.About = purchases.AboutDocuments }), "2026-10-22"),
			code:  "remedy.late",
			says:  "10月21日",
		},
		"a correction, on the last day": {
			judge: ChallengeIntake,
			world: corrected,
			unit:  "XW-01",
			form:  late(of(func(f *Form) { f.About = purchases.AboutDocuments }), "2026-10-21"),
		},
		"a correction, a day later": {
			judge: ChallengeIntake,
			world: corrected,
			unit:  "XW-01",
			form:  late(of(func(f *Form) { f.About = purchases.AboutDocuments }), "2026-10-22"),
			code:  "remedy.late",
			says:  "10月21日",
		},
		"a step, on the last day": {
			judge: ChallengeIntake,
			world: world{},
			unit:  "XW-01",
			form:  late(of(func(f *Form) { f.About = purchases.AboutSteps }), "2026-10-30"),
		},
		"nobody says against what": {
			judge: ChallengeIntake,
			world: world{},
			unit:  "XW-01",
			form:  of(func(f *Form) { f.About = "" }),
			code:  "form.required",
		},
		"of another street": {
			judge: ChallengeIntake,
			world: world{},
			unit:  "XW-02",
			form:  letter,
			code:  "remedy.purchase",
		},
		"of a purchase that has ended": {
			judge: ChallengeIntake,
			world: world{ended: true},
			unit:  "XW-01",
			form:  letter,
			code:  "remedy.ended",
		},
		"tomorrow": {
			judge: ChallengeIntake,
			world: world{},
			unit:  "XW-01",
			form:  late(letter, "2027-01-01"),
			code:  "remedy.received",
		},
		"when nobody lived": {
			judge: ChallengeIntake,
			world: world{},
			unit:  "XW-01",
			form:  late(letter, "0001-01-01"),
			code:  "remedy.received",
		},
		"at the end of time": {
			judge: InquiryIntake,
			world: world{},
			unit:  "XW-01",
			form:  late(letter, "9999-12-31"),
			code:  "remedy.received",
		},
		"a question needs no last day": {
			judge: InquiryIntake,
			world: world{},
			unit:  "XW-01",
			form:  late(letter, "2026-12-01"),
		},
		"a 投诉 on the last day": {judge: ComplaintIntake, world: world{}, unit: "XW-CZJ", form: complaint},
		"a day later": {
			judge: ComplaintIntake,
			world: world{},
			unit:  "XW-CZJ",
			form:  late(complaint, "2026-12-03"),
			code:  "remedy.late",
			says:  "12月2日",
		},
		"without a 质疑": {
			judge: ComplaintIntake,
			world: world{},
			unit:  "XW-CZJ",
			form:  of(func(f *Form) { f.Challenge = "" }),
			code:  "remedy.unchallenged",
			says:  "第五十五条",
		},
		"after a 质疑 of another purchase": {
			judge: ComplaintIntake,
			world: world{},
			unit:  "XW-CZJ",
			form:  of(func(f *Form) { f.Challenge = "XW-ZY-2" }),
			code:  "remedy.unchallenged",
		},
		"before the answer": {
			judge: ComplaintIntake,
			world: world{silent: true},
			unit:  "XW-CZJ",
			form:  late(complaint, "2026-11-11"),
			code:  "remedy.unanswered",
			says:  "11月11日",
		},
		"when there is no answer in time": {
			judge: ComplaintIntake,
			world: world{silent: true},
			unit:  "XW-CZJ",
			form:  late(complaint, "2026-11-12"),
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			test.world.t = t
			raw, err := json.Marshal(test.form)
			require.NoError(t, err)
			who := procedure.Filer{District: "XW", Actor: procedure.Actor{Unit: test.unit}}
			now := time.Date(2026, 12, 31, 9, 0, 0, 0, calendar.Zone)
			check, err := test.judge(test.world).Check(t.Context(), raw, who, now)
			require.NoError(t, err)

			if test.code == "" {
				require.Empty(t, check.Findings)
				filing, title, err := test.judge(test.world).File(t.Context(), raw, who, now)
				require.NoError(t, err)
				require.Equal(t, &procedure.Parent{Case: "XW-CG-1"}, filing.Parent)
				require.Contains(t, title, "居家养老服务：采购")
				return
			}

			require.NotEmpty(t, check.Findings)
			require.Equal(t, test.code, check.Findings[0].Code)
			require.Contains(t, check.Findings[0].Message, test.says)

			isInadmissible := purchases.IsInadmissible(check.Findings[0])
			isRegistered := isInadmissible ||
				slices.Contains([]string{"remedy.unchallenged", "remedy.unanswered", "remedy.ended"}, test.code)
			require.Equal(t, isRegistered, check.Findings[0].Level == procedure.Warn)
			if isRegistered {
				filing, _, err := test.judge(test.world).File(t.Context(), raw, who, now)
				require.NoError(t, err)
				var facts Facts
				require.NoError(t, json.Unmarshal(filing.Facts, &facts))
				require.False(t, facts.Holds)
				require.Equal(t, filing.Kind == purchase.Challenge && isInadmissible, facts.Inadmissible)
			}
		})
	}
}

// TestPeriods has a row for each period of a remedy, counted from 30 September 2026 across the National Day break and a
// Saturday on which people work.
func TestPeriods(t *testing.T) {
	t.Parallel()
	pack, err := rules.Load(purchase.PackID)
	require.NoError(t, err)

	for _, r := range []struct {
		stage procedure.Stage
		want  string
	}{
		{Reply, "2026-10-10"},
		{Answer, "2026-10-15"},
		{Admission, "2026-10-13"},
		{Refusal, "2026-10-10"},
		{Copies, "2026-10-16"},
		{Defence, "2026-10-13"},
		{Decision, "2026-11-17"},
	} {
		period, err := r.stage.Within.Period(pack.Values())
		require.NoError(t, err)
		due, err := calendar.Official().Deadline(day(t, "2026-09-30").Start(), calendar.Within(period), nil)
		require.NoError(t, err)
		require.Equal(t, r.want, due.Day.String(), r.stage.Title)
	}
}

// TestAbuse: the third unfounded complaint within a year is pointed out, and bars nobody.
func TestAbuse(t *testing.T) {
	t.Parallel()
	raw, err := json.Marshal(Form{
		Purchase:  "XW-CG-1",
		Challenge: "XW-ZY-1",
		By:        "乙",
		Points:    "不服。",
		Received:  day(t, "2026-12-02"),
	})
	require.NoError(t, err)

	for n, want := range map[int]int{2: 0, 3: 1} {
		check, err := ComplaintIntake(world{t: t, empty: n}).Check(t.Context(), raw, procedure.Filer{
			District: "XW",
			Actor:    procedure.Actor{Unit: "XW-CZJ"},
		}, time.Date(2026, 12, 2, 9, 0, 0, 0, calendar.Zone))
		require.NoError(t, err)
		require.Len(t, check.Findings, want)
		if want > 0 {
			require.Equal(t, procedure.Warn, check.Findings[0].Level)
			require.Contains(t, check.Findings[0].Message, "第三十七条")
		}
	}
}

// TestTheOnlyPurchase: nobody looks up a number when there is no other.
func TestTheOnlyPurchase(t *testing.T) {
	t.Parallel()
	who := procedure.Filer{District: "XW", Actor: procedure.Actor{Unit: "XW-01"}}
	check, err := ChallengeIntake(world{t: t}).Check(t.Context(), []byte(`{}`), who, time.Now())
	require.NoError(t, err)
	require.Equal(t, map[string]any{"purchase": "XW-CG-1"}, check.Proposed)
	check, err = ComplaintIntake(world{t: t}).Check(t.Context(), []byte(`{}`), who, time.Now())
	require.NoError(t, err)
	require.Empty(t, check.Proposed, "there are two in the district")
}

// TestRegistration: what a supplier has written on his page is an application as it stands.
func TestRegistration(t *testing.T) {
	t.Parallel()
	in := purchase.Hooks(nil)
	for about, want := range map[purchases.LetterAbout]struct {
		kind procedure.Kind
		form Form
	}{
		purchases.AboutQuestion: {
			purchase.Inquiry,
			Form{Purchase: "XW-CG-1", By: "乙", Points: "何时开标？", Received: day(t, "2026-11-04")},
		},
		purchases.AboutDocuments: {
			purchase.Challenge,
			Form{
				Purchase: "XW-CG-1",
				By:       "乙",
				Points:   "何时开标？",
				Received: day(t, "2026-11-04"),
				About:    purchases.AboutDocuments,
			},
		},
		purchases.AboutSteps: {
			purchase.Challenge,
			Form{
				Purchase: "XW-CG-1",
				By:       "乙",
				Points:   "何时开标？",
				Received: day(t, "2026-11-04"),
				About:    purchases.AboutSteps,
			},
		},
		purchases.AboutOutcome: {
			purchase.Challenge,
			Form{
				Purchase: "XW-CG-1",
				By:       "乙",
				Points:   "何时开标？",
				Received: day(t, "2026-11-04"),
				About:    purchases.AboutOutcome,
			},
		},
	} {
		kind, raw, err := in.Registration(purchases.Letter{
			Case:     "XW-CG-1",
			By:       "乙",
			Received: day(t, "2026-11-04"),
			About:    about,
			Points:   "何时开标？",
		})
		require.NoError(t, err)
		require.Equal(t, want.kind, kind)
		form, err := Parse(raw)
		require.NoError(t, err)
		require.Equal(t, want.form, form)
	}
}

func findingCodes(t *testing.T, in hook.Intake, unit string, f Form) (codes []string) {
	t.Helper()
	raw, err := json.Marshal(f)
	require.NoError(t, err)
	check, err := in.Check(t.Context(), raw, procedure.Filer{
		District: "XW",
		Actor:    procedure.Actor{Unit: unit},
	}, day(t, "2026-12-02").Start())
	require.NoError(t, err)
	for _, found := range check.Findings {
		codes = append(codes, found.Code)
	}
	return codes
}

// Only a bidder challenges the result, and only the challenger complains. The office is told, and still registers the
// letter to answer it.
func TestStanding(t *testing.T) {
	t.Parallel()
	w := world{t: t}
	letter := Form{
		Purchase: "XW-CG-1",
		By:       " 乙",
		Points:   "评分有误。",
		Received: day(t, "2026-10-19"),
		About:    purchases.AboutOutcome,
	}
	require.Empty(t, findingCodes(t, ChallengeIntake(w), "XW-01", letter))
	letter.By = "戊"
	require.Equal(t, []string{"remedy.outsider"}, findingCodes(t, ChallengeIntake(w), "XW-01", letter))
	letter.About = purchases.AboutDocuments
	require.Empty(t, findingCodes(t, ChallengeIntake(w), "XW-01", letter),
		"a potential supplier may challenge the documents")
	letter.Code = "123"
	require.Equal(t, []string{"remedy.code"}, findingCodes(t, ChallengeIntake(w), "XW-01", letter))

	complaint := Form{
		Purchase:  "XW-CG-1",
		Challenge: "XW-ZY-1",
		By:        "乙 ",
		Points:    "不服。",
		Received:  day(t, "2026-12-02"),
	}
	require.Empty(t, findingCodes(t, ComplaintIntake(w), "XW-CZJ", complaint))
	complaint.By = "甲"
	require.Equal(t, []string{"remedy.other_supplier"}, findingCodes(t, ComplaintIntake(w), "XW-CZJ", complaint))
}

func serving() procedure.Event {
	return procedure.NewEvent(procedure.CasePhased, time.Time{}, procedure.SystemEngine, "",
		procedure.Phased{State: procedure.Executing})
}

// A timely 质疑 holds the purchase without a tick; a late one holds nothing.
func TestChallengeFacts(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		received string
		role     procedure.Role
		more     []procedure.Event
		want     [3]bool // holds, online, untimely
	}{
		"on paper":           {"2026-11-04", procedure.StreetOffice, nil, [3]bool{true, false, false}},
		"online":             {"2026-11-04", procedure.Supplier, nil, [3]bool{true, true, false}},
		"online, a day late": {"2026-11-05", procedure.Supplier, nil, [3]bool{false, true, true}},
		"during the service": {"2026-11-04", procedure.StreetOffice, []procedure.Event{serving()}, [3]bool{true}},
		"on paper, late":     {"2026-11-05", procedure.StreetOffice, nil, [3]bool{false, false, true}},
	} {
		raw, err := json.Marshal(Form{
			Purchase: "XW-CG-1",
			By:       "乙",
			Points:   "评分有误。",
			Received: day(t, c.received),
			About:    purchases.AboutOutcome,
		})
		require.NoError(t, err)
		who := procedure.Filer{District: "XW", Actor: procedure.Actor{Unit: "XW-01", Role: c.role}}
		filing, _, err := ChallengeIntake(world{t: t, more: c.more}).
			File(t.Context(), raw, who, day(t, "2026-11-05").Start())
		require.NoError(t, err)
		var facts Facts
		require.NoError(t, json.Unmarshal(filing.Facts, &facts))
		require.Equal(t, c.want, [3]bool{facts.Holds, facts.Online, facts.Inadmissible}, name)
	}
}

func TestATimelyChallengeOfAnEndedPurchaseIsAnsweredAndHoldsNothing(t *testing.T) {
	t.Parallel()
	void, err := json.Marshal(procedure.Posted{What: purchase.NoticeVoid})
	require.NoError(t, err)
	cancelled := []procedure.Event{{Type: procedure.NoticePosted, At: day(t, "2026-11-09").Start(), Data: void}}

	for name, c := range map[string]struct {
		world     world
		received  string
		dismissal string
	}{
		"in time":                      {world{}, "2026-11-04", ""},
		"late":                         {world{}, "2026-11-05", "未在法定期限内"},
		"in time for the cancellation": {world{early: true, more: cancelled}, "2026-11-18", ""},
		"late for the cancellation":    {world{early: true, more: cancelled}, "2026-11-19", "未在法定期限内"},
		"without a result":             {world{early: true}, "2026-11-04", "未进行所质疑的环节"},
	} {
		c.world.t, c.world.ended = t, true
		raw, err := json.Marshal(Form{
			Purchase: "XW-CG-1",
			By:       "乙",
			Points:   "不应废标。",
			Received: day(t, c.received),
			About:    purchases.AboutOutcome,
		})
		require.NoError(t, err)
		who := procedure.Filer{District: "XW", Actor: procedure.Actor{Unit: "XW-01"}}

		filing, _, err := ChallengeIntake(c.world).File(t.Context(), raw, who, day(t, "2026-11-20").Start())
		require.NoError(t, err)

		var facts Facts
		require.NoError(t, json.Unmarshal(filing.Facts, &facts))
		require.False(t, facts.Holds, name)
		require.Equal(t, c.dismissal != "", facts.Inadmissible, name)
		if facts.Inadmissible {
			require.Contains(t, facts.DescribeDismissal(), c.dismissal, name)
		}
	}
}

// A ruling orders only what can still happen.
func TestRefusedRulings(t *testing.T) {
	t.Parallel()
	candidate := func(place int) procedure.Event {
		return procedure.NewEvent(procedure.TaskOpened, time.Time{}, procedure.SystemEngine, "", procedure.Opened{
			Stage:   purchase.Decided,
			Ordinal: place,
		})
	}

	void := procedure.NewEvent(procedure.NoticePosted, time.Time{}, procedure.SystemEngine, "",
		procedure.Posted{What: purchase.NoticeVoid})
	for name, c := range map[string]struct {
		more []procedure.Event
		want []procedure.Answer
	}{
		"nobody is ranked": {nil, []procedure.Answer{purchase.Next, Compensate}},
		"the first of two": {[]procedure.Event{candidate(1)}, []procedure.Answer{purchase.Next, Compensate}},
		"the last of two": {
			[]procedure.Event{candidate(1), candidate(2)},
			[]procedure.Answer{purchase.Next, Compensate},
		},
		"the round is void": {[]procedure.Event{candidate(1), void}, []procedure.Answer{purchase.Next, Compensate}},
		"during the service": {
			[]procedure.Event{candidate(1), serving()},
			[]procedure.Answer{purchase.Next, purchase.Anew},
		},
	} {
		refused, err := ChallengeIntake(world{t: t, more: c.more}).
			RefusedAnswers(t.Context(), "XW-ZY-1", Answer.Name, time.Time{})
		require.NoError(t, err)
		require.ElementsMatch(t, c.want, slices.Collect(maps.Keys(refused)), name)
	}

	early := world{t: t, more: []procedure.Event{candidate(1)}, terminated: day(t, "2026-11-04")}
	refused, err := ChallengeIntake(early).RefusedAnswers(t.Context(), "XW-ZY-1", Answer.Name, time.Time{})
	require.NoError(t, err)
	require.ElementsMatch(t, []procedure.Answer{purchase.Next, purchase.Anew}, slices.Collect(maps.Keys(refused)),
		"terminated before the service")
}

func TestChallengeThatLayUnregisteredAtTheSigning(t *testing.T) {
	t.Parallel()
	raw, err := json.Marshal(Form{
		Purchase: "XW-CG-1",
		By:       "乙",
		Points:   "评分有误。",
		Received: day(t, "2026-11-04"),
		About:    purchases.AboutOutcome,
	})
	require.NoError(t, err)
	at := day(t, "2026-11-06").Start()

	codes := func(more ...procedure.Event) (all []string) {
		check, err := ChallengeIntake(world{t: t, more: more}).
			Check(t.Context(), raw, procedure.Filer{District: "XW", Actor: procedure.Actor{Unit: "XW-01"}}, at)
		require.NoError(t, err)
		for _, f := range check.Findings {
			all = append(all, f.Code)
		}
		return all
	}
	require.Empty(t, codes())

	signed := procedure.NewEvent(procedure.StageLeft, at, procedure.SystemEngine, "", procedure.Left{
		Stage:  purchase.Signed,
		Answer: procedure.Submit,
	})
	require.Equal(t, []string{"remedy.signed_meanwhile"}, codes(signed))

	signed.At = day(t, "2026-11-04").Start()
	require.Empty(t, codes(signed), "the letter may have come after the signing")
}

// outsider is a world whose 质疑 came from a supplier that did not bid.
type outsider struct{ world }

func (w outsider) Filed(ctx context.Context, number string) (*procedure.Filed, error) {
	f, err := w.world.Filed(ctx, number)
	if number == "XW-ZY-1" {
		f.Form = []byte(`{"purchase":"XW-CG-1","by":"戊","received":"2026-11-02","about":"outcome"}`)
	}
	return f, err
}

func TestTasksPointOutAnOutsider(t *testing.T) {
	t.Parallel()
	for stage, want := range map[string]string{
		Receipt.Name:   "开标时登记的供应商中无戊",
		Answer.Name:    "开标时登记的供应商中无戊",
		Dismissal.Name: "",
	} {
		said, err := intake{outsider{world{t: t}}, Challenges}.NameSubject(t.Context(), "XW-ZY-1", stage, "")
		require.NoError(t, err)
		require.Equal(t, want, said)
	}
}

func TestAComplaintShowsItsChallengeWithTheAnswerAndTheLastDay(t *testing.T) {
	left := procedure.Left{Stage: Answer.Name, Answer: procedure.Object}
	w := world{
		t: t,
		more: []procedure.Event{
			procedure.NewEvent(procedure.StageLeft, day(t, "2026-11-05").Start(), procedure.SystemEngine, "", left),
		},
	}
	for received, want := range map[string]string{"2026-12-02": "remedy.in_time", "2026-12-03": "remedy.late"} {
		form, err := json.Marshal(Form{Purchase: "XW-CG-1", Challenge: "XW-ZY-1", Received: day(t, received)})
		require.NoError(t, err)
		b, err := ComplaintIntake(w).Brief(t.Context(), hook.Briefing{Stage: "review", Form: form})
		require.NoError(t, err)
		require.Equal(t, "此前的质疑：2026年11月2日（周一）收到", b.Headline)
		require.Contains(t, b.Note, "2026年11月5日（周四）答复：质疑不成立。")
		require.Equal(t, want, b.Findings[0].Code)
	}
}

func TestALetterLeadsToItsPurchase(t *testing.T) {
	form := []byte(`{"purchase": "XW-CG-1"}`)
	b, err := intake{world{t: t}, Challenges}.brief(t.Context(), hook.Briefing{Stage: Answer.Name, Form: form})
	require.NoError(t, err)
	require.Equal(t, []hook.BriefLink{{Label: "查看采购 XW-CG-1", Link: "/cases/XW-CG-1"}}, b.Links)
}

func (world) ContractBook(context.Context, string) (*purchases.ContractBook, error) {
	return nil, nil
}
