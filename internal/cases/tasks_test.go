package cases

import (
	"context"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/cases/casestest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/procedure/wording"
	"gongzhi/internal/record"
)

func TestAsked_TheOpinionThatSentAStageBack(t *testing.T) {
	t.Parallel()
	at := time.Date(2026, 9, 7, 10, 0, 0, 0, time.UTC)
	for name, c := range map[string]struct {
		sign  procedure.Sign
		then  []string
		round int
		shown bool
	}{
		"one holder":                   {procedure.Single, []string{"draft"}, 2, true},
		"one for the group":            {procedure.Any, []string{"draft"}, 2, true},
		"one vote of several":          {procedure.ByQuorum, []string{"draft"}, 2, false},
		"to a stage with a condition":  {procedure.Single, nil, 2, true},
		"a stage that is not repeated": {procedure.Single, nil, 1, false},
		"to another stage":             {procedure.Single, []string{"lodge"}, 2, false},
	} {
		loaded := Loaded{Proc: procedure.Procedure{Origin: procedure.Origin{Definition: "text"}}}
		loaded.Tasks = []record.Task{{
			Stage:    "respond",
			State:    record.TaskDone,
			ClosedAt: &at,
			Sign:     c.sign,
			Answer:   "change",
			Opinion:  "更换孙三",
			Options:  []procedure.Option{{Answer: "change", Effect: procedure.Forward, Opinion: true, Then: c.then}},
		}}
		require.Equal(t, c.shown,
			loaded.requestToHolder(record.Task{Stage: "draft", Round: c.round, OpenedAt: at}) != nil, name)
	}
}

// taskLists lists the workplace's own tasks.
type taskLists struct {
	waitingLists
	w *workplace
}

func (l taskLists) Tasks(context.Context, record.Scope, record.TaskFilter) (record.Page[record.Task], error) {
	return record.Page[record.Task]{Items: slices.Clone(l.w.Tasks)}, nil
}

func (taskLists) FillExpected(context.Context, []record.Task) error { return nil }

// CasesNumbered finds no case, so that no row says who is awaited.
func (taskLists) CasesNumbered(context.Context, []string) (map[string]record.Case, error) {
	return nil, nil
}

func (taskLists) TaskDeadlines(context.Context, []record.Task) ([]record.Deadline, error) {
	return nil, nil
}

func (l taskLists) Filers(_ context.Context, numbers []string) (map[string]procedure.Actor, error) {
	filers := map[string]procedure.Actor{}
	for _, number := range numbers {
		filers[number] = l.w.Case.Filer()
	}
	return filers, nil
}

func TestWhatTheRowOfATaskOffers(t *testing.T) {
	t.Parallel()
	type offer struct {
		allowed  []procedure.Answer
		fen      int64
		isHalted bool
	}
	all := []procedure.Answer{procedure.Agree, procedure.Object, procedure.Paid}
	failed := func(w *workplace) {
		w.service.Lists = taskLists{w: w, waitingLists: waitingLists{stuck: []record.Focus{record.FocusFault}}}
	}
	rule := serviceRuleOf(t, func(w *workplace) (shown offer, _ error) {
		page, err := w.service.Tasks(w.As(t, "li"), record.TaskFilter{})
		require.NoError(t, err)
		row := page.Items[0]
		for _, action := range row.Actions {
			if action.Allowed {
				shown.allowed = append(shown.allowed, action.Answer)
			}
		}
		if row.Payment != nil {
			shown.fen = row.Payment.Fen
		}
		shown.isHalted = row.Halted
		return shown, nil
	}, func(w *workplace) { w.Grant.Amounts, w.service.Lists = []string{"amount"}, taskLists{w: w} })

	rule.gives(offer{allowed: all, fen: 200000}, "the answers, without the return, and the sum to pay")
	rule.gives(offer{allowed: all, fen: 200000, isHalted: true}, "a failure has stopped the case", failed)
	rule.gives(offer{}, "the task is answered", reviewIsDone, failed)
	rule.gives(offer{}, "it is another post's", func(w *workplace) { w.Review().Holder = casestest.StreetHead() })
	rule.gives(offer{fen: 200000}, "he has filed the case", func(w *workplace) { w.Case.Initiator = "li" })
	rule.gives(offer{fen: 200000}, "he is a party", func(w *workplace) { w.NameParty(procedure.Party{User: "li"}) })
}

func TestAnEndedTaskSaysHowItEnded(t *testing.T) {
	t.Parallel()
	service := newWorkplace().service
	answered := record.Task{State: record.TaskDone, ActorName: "李", Label: "同意", ClosedAt: new(noonOf(14))}
	dropped := record.Task{State: record.TaskClosed, WhyClosed: "已撤回"}

	assert.Equal(t, "李「同意」（10月14日（周三） 12:00）。", service.describeTask(answered, false, nil, nil).Text)
	assert.Equal(t, "已撤回。", service.describeTask(dropped, false, nil, nil).Text)
}

func TestWhenATaskWasLastEscalated(t *testing.T) {
	t.Parallel()
	logged := func(kind procedure.EventType, task string, rung procedure.Rung, day int) func(*workplace) {
		return func(w *workplace) {
			w.Log(kind, procedure.SystemEngine, procedure.Reminded{Task: task, Rung: rung}).At = noonOf(day)
		}
	}
	rule := serviceRuleOf(t, func(w *workplace) (*time.Time, error) {
		w.Review().Seq = w.Case.Seq + 1
		return w.service.escalatedAt(t.Context(), *w.Review())
	}, logged(procedure.TaskReminded, "G-1.1", procedure.RungEscalate, 13))

	rule.gives(new(noonOf(13)), "once")
	rule.gives(new(noonOf(14)), "again", logged(procedure.TaskReminded, "G-1.1", procedure.RungEscalate, 14))
	rule.gives(new(noonOf(13)), "another task", logged(procedure.TaskReminded, "G-1.2", procedure.RungEscalate, 14))
	rule.gives(new(noonOf(13)), "only a reminder", logged(procedure.TaskReminded, "G-1.1", "", 14))
	rule.gives(new(noonOf(13)), "another event", logged(procedure.TaskUrged, "G-1.1", procedure.RungEscalate, 14))
}

func TestOnlyWhoDecidesATaskLearnsWhomItIsAbout(t *testing.T) {
	t.Parallel()
	named := func(name string) func(*workplace) {
		return func(w *workplace) {
			w.SetIntake(func(intake *hook.Intake) {
				intake.NameSubject = func(context.Context, string, string, string) (string, error) { return name, nil }
			})
		}
	}
	rule := serviceRuleOf(t, func(w *workplace) (string, error) {
		view := w.service.taskView(w.load(t, "li"), *w.Review(), calendar.Official())
		view, err := w.service.withSubject(t.Context(), view)
		return view.Subject, err
	}, named("王五"), func(w *workplace) { w.Review().Subject = "申诉" })

	rule.gives("申诉：王五", "its holder")
	rule.gives("王五", "of a task without a subject", func(w *workplace) { w.Review().Subject = "" })
	rule.gives("申诉", "it is about nobody", named(""))
	rule.gives("申诉", "not another post", func(w *workplace) { w.Review().Holder = casestest.StreetHead() })
	rule.gives("申诉", "not after his answer", reviewIsDone)
	rule.gives("申诉", "not an added signer", reviewIsAdded)
	rule.gives("申诉", "not a helper", reviewIsHelpers)
}

func TestADeputyIsToldWhomHeRepresents(t *testing.T) {
	t.Parallel()
	service := newWorkplace().service
	represents := func(name string) func(*sample) {
		return func(s *sample) {
			asDeputy(s)
			s.Who.Represents[0].FromName = name
		}
	}
	rule := ruleOf(t, func(s *sample) string {
		s.task.Holder.UnitName = "东街"
		return service.taskView(s.Loaded, *s.task, calendar.Official()).For
	})

	rule.gives("", "the holder himself")
	rule.gives("李（东街）", "with the unit", represents("李"))
	rule.gives("李（办公室）", "a namesake is qualified only once", represents("李（办公室）"))
}

func TestALatePaymentStaysLateForANewPayer(t *testing.T) {
	t.Parallel()
	rule := serviceRuleOf(t, func(w *workplace) (*PaymentDay, error) {
		page, err := w.service.Tasks(w.As(t, "li"), record.TaskFilter{})
		require.NoError(t, err)
		return page.Items[0].PayBy, nil
	}, func(w *workplace) {
		w.service.Lists = taskLists{w: w}
		w.Review().Day, w.Review().Due = "2026-10-15", new(casestest.InOctober(15).End())
		w.Review().Overdue = &procedure.Overdue{Day: "2026-10-13", Due: casestest.InOctober(13).End()}
	})
	late := &wording.TimeLeft{Text: "超期 2 个工作日", Tone: wording.ToneRed, Late: true}

	rule.gives(&PaymentDay{Day: "2026-10-13", Left: late}, "the task has reached him after its day")
	rule.gives(nil, "it has reached him in time", func(w *workplace) { w.Review().Overdue = nil })
	rule.gives(nil, "he has answered", reviewIsDone)
}

func TestOnlyAnOpenTaskShowsItsTimeAndItsRequest(t *testing.T) {
	t.Parallel()
	service, s := newWorkplace().service, newSample()
	s.task.Day = "2026-10-15"
	s.task.Provisional = true
	s.task.Added = "before"
	s.task.Handed = &record.Handed{By: "赵", How: procedure.ActAddBefore, Text: "请把关"}

	open := service.taskView(s.Loaded, *s.task, calendar.Official())
	officeAgreed(s)
	answered := service.taskView(s.Loaded, *s.task, calendar.Official())

	assert.Equal(t, &wording.TimeLeft{Text: "今天到期", Tone: wording.ToneYellow}, open.Left)
	assert.Equal(t, &Asked{By: "赵", How: procedure.ActAddBefore.Title(), Text: "请把关"}, open.Asked)
	assert.Equal(t, procedure.AsksOpinion, open.Does)
	assert.False(t, open.Provisional, "the holidays of its year are known")
	assert.Nil(t, answered.Left)
	assert.Nil(t, answered.Asked)
}
