package purchase

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/purchases"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
	"gongzhi/test/findingtest"
)

// checkRow is a change of a valid form, with all the findings that it must draw.
type checkRow struct {
	name   string
	change func(*trial)
	want   []string
}

// when returns a row. Each finding is written as "level code field: words of the message".
func when(name string, change func(*trial), want ...string) checkRow {
	return checkRow{name, change, want}
}

func unchanged(*trial) {}

// current returns homeCare on the day of its opening.
func current(t *testing.T) *trial {
	t.Helper()
	return &trial{t: t, Form: homeCare(t), c: contextOf(t, "2026-10-12")}
}

func (r *trial) checker() *checker {
	r.t.Helper()
	rule, err := rules.NewPurchaseRule(r.c.Pack.Values())
	require.NoError(r.t, err)
	return &checker{Context: r.c, form: r.Form, rule: rule}
}

// checkRows runs a check on current for each row, after the change that all rows share.
func checkRows(t *testing.T, shared func(*trial), check func(*checker), rows ...checkRow) {
	t.Helper()
	for _, row := range rows {
		t.Run(row.name, func(t *testing.T) {
			r := current(t)
			shared(r)
			row.change(r)
			ch := r.checker()
			check(ch)
			findingtest.Require(t, ch.Findings, row.want...)
		})
	}
}

// caseLog is a stored purchase. Its methods return a longer copy, so that tests can branch from one log.
type caseLog struct {
	t      *testing.T
	number string
	today  string
	form   Form
	events []procedure.Event
}

func filedAs(t *testing.T, number string, f Form) caseLog {
	t.Helper()
	l := caseLog{t: t, number: number, today: "2026-08-10", form: f}
	return l.add(procedure.CaseStarted, procedure.Started{Filing: procedure.Filing{Case: number}})
}

func (l caseLog) on(today string) caseLog {
	l.today = today
	return l
}

func (l caseLog) add(kind procedure.EventType, payload any) caseLog {
	return l.record(eventOn(l.t, l.today, kind, payload))
}

func (l caseLog) record(e procedure.Event) caseLog {
	e.Case, e.Seq = l.number, int64(len(l.events)+1)
	l.events = append(slices.Clip(l.events), e)
	return l
}

// typed changes the form that the next answer carries.
func (l caseLog) typed(change func(*Form)) caseLog {
	f, err := Parse(encoded(l.t, l.form))
	require.NoError(l.t, err)
	change(&f)
	l.form = f
	return l
}

func (l caseLog) enter(s procedure.Stage) caseLog {
	return l.add(procedure.StageEntered, procedure.Entered{Stage: s.Name})
}

// answer answers an open stage with the form, and leaves it.
func (l caseLog) answer(s procedure.Stage, answer procedure.Answer) caseLog {
	e := eventOn(l.t, l.today, procedure.TaskAnswered, procedure.Answered{
		Stage:  s.Name,
		Answer: answer,
		Amends: &procedure.Amends{},
	})
	e.Fields = encoded(l.t, l.form)
	return l.record(e).add(procedure.StageLeft, procedure.Left{Stage: s.Name, Answer: answer})
}

func (l caseLog) pass(s procedure.Stage, answer procedure.Answer) caseLog {
	return l.enter(s).answer(s, answer)
}

func (l caseLog) post(what string) caseLog {
	notice, _ := recordedNotice(l.t, l.form, what, l.events...)
	notice.At = day(l.t, l.today).Start().Add(10 * time.Hour)
	return l.record(notice)
}

func (l caseLog) invite() caseLog {
	return l.pass(Invitation, procedure.Publish).post(NoticeStart).enter(Change)
}

func (l caseLog) propose(place int) caseLog {
	return l.enter(Award).add(procedure.TaskOpened, procedure.Opened{Stage: Decided, Ordinal: place})
}

func (l caseLog) award(place int) caseLog {
	return l.answer(Award, procedure.Agree).pass(Notice, procedure.Publish).post(fmt.Sprint("result-", place))
}

func (l caseLog) fail() caseLog { return l.post(NoticeVoid).enter(Again) }

func (l caseLog) close(state procedure.CaseState) caseLog {
	return l.add(procedure.CaseClosed, procedure.Closed{Outcome: procedure.Outcome{State: state}})
}

func (l caseLog) state() State { return folded(l.t, l.events...) }

// course has the log of one purchase at each of its points. With homeCare the ranking is 丙, 乙, 甲.
type course struct {
	preparing, invited, opened, evaluated, awarded, signed caseLog
	// declined: the winner has refused to sign, and the second is proposed.
	declined caseLog
}

func courseOf(t *testing.T, changes ...func(*Form)) (c course) {
	t.Helper()
	f := current(t).Form
	for _, change := range changes {
		change(&f)
	}
	c.preparing = filedAs(t, "CG-1", f).pass(Voices, procedure.Agree).pass(Need, procedure.Submit)
	c.invited = c.preparing.on("2026-09-24").invite()
	c.opened = c.invited.on("2026-10-12").add(procedure.StageLeft, procedure.Left{Stage: Change.Name}).
		pass(Opening, procedure.Submit)
	c.evaluated = c.opened.on("2026-10-13").pass(Evaluation, procedure.Submit).propose(1)
	c.awarded = c.evaluated.on("2026-10-23").award(1)
	c.signed = c.awarded.on("2026-11-20").pass(Signature, procedure.Submit).post(NoticeContract)
	c.declined = c.awarded.on("2026-11-12").pass(Signature, Declined).propose(2)
	return c
}

// storedCases reads running purchases from their logs.
type storedCases struct {
	purchased
	logs []caseLog
}

func intakeOf(logs ...caseLog) intake { return intake{storedCases{logs: logs}} }

func (s storedCases) Filed(_ context.Context, number string) (*procedure.Filed, error) {
	for _, l := range s.logs {
		if l.number == number {
			return &procedure.Filed{
				Number: number,
				Kind:   Kind,
				Unit:   "XW-01",
				State:  procedure.Running,
				Form:   encoded(l.t, l.form),
			}, nil
		}
	}
	return nil, nil
}

func (s storedCases) Events(_ context.Context, number string, _ int64, _ int) ([]procedure.Event, error) {
	for _, l := range s.logs {
		if l.number == number {
			return l.events, nil
		}
	}
	return nil, nil
}

func (s storedCases) Concerning(
	ctx context.Context, _ string, kinds ...procedure.Kind,
) (all []procedure.Filed, err error) {
	if !slices.Contains(kinds, Kind) {
		return nil, nil
	}
	for _, l := range s.logs {
		filed, _ := s.Filed(ctx, l.number)
		all = append(all, *filed)
	}
	return all, nil
}

func (storedCases) Running(context.Context, string, procedure.Kind) ([]procedure.Filed, error) {
	return nil, nil
}

func (storedCases) UnregisteredLetters(context.Context, string) ([]purchases.Letter, error) {
	return nil, nil
}

func (storedCases) PlacedDays(context.Context, string) (map[string]calendar.Date, error) {
	return nil, nil
}

func (storedCases) UnitNames(_ context.Context, codes ...string) ([]string, error) {
	return slicex.Map(codes, func(code string) string { return "单位" + code }), nil
}

// Incumbents returns one holder each for three posts of the street.
func (storedCases) Incumbents(_ context.Context, h procedure.Holder, _ string) ([]procedure.Person, error) {
	return map[procedure.Role][]procedure.Person{
		procedure.PurchaseAgent: {{User: "li", Name: "李代"}},
		procedure.StreetHead:    {{User: "sun", Name: "孙一"}},
		procedure.StreetCounsel: {{User: "qian", Name: "钱律"}},
	}[h.Role], nil
}

func (storedCases) FinalPrices(context.Context, string, purchases.Tender) ([]purchases.FinalPrice, bool, error) {
	return nil, true, nil
}

// withBook returns the intake of a case whose contract is registered.
func (l caseLog) withBook(book purchases.ContractBook) intake {
	return intake{storedCases{purchased{book: &book}, []caseLog{l}}}
}

// checkAt checks a form at a stage of the case, as the street's clerk.
func (l caseLog) checkAt(i intake, stage procedure.Stage, f Form) hook.Check {
	l.t.Helper()
	who := procedure.Filer{Actor: procedure.Actor{Unit: "XW-01"}, Case: l.number, Stage: stage.Name}
	check, err := i.Check(l.t.Context(), f, who, day(l.t, l.today).Start().Add(11*time.Hour))
	require.NoError(l.t, err)
	return check
}
