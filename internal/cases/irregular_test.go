package cases

import (
	"context"
	"encoding/json"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases/casestest"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// doubtLog is a Reader with the doubts of the workplace's case.
type doubtLog struct {
	Reader
	entries []record.DoubtedAnswer
}

func (l doubtLog) DoubtedAnswers(context.Context, string) ([]record.DoubtedAnswer, error) {
	return slices.Clone(l.entries), nil
}

func (w *workplace) doubted(entries ...record.DoubtedAnswer) {
	w.service.Reader = doubtLog{Reader: w.service.Reader, entries: entries}
}

func begunEarly() (found procedure.Findings) {
	found.Irregular("begun", "amount", "服务先于合同签订开始")
	return found
}

func TestTheHeadIsToldOnceOfAnIrregularEntry(t *testing.T) {
	t.Parallel()
	clerk := procedure.Actor{User: "li", Unit: "street", Role: procedure.StreetOffice}
	head := procedure.Actor{User: "zhao", Unit: "street", Role: procedure.StreetHead}
	store := func(by procedure.Actor, told []procedure.Holder, earlier ...record.DoubtedAnswer) record.Command {
		w := newWorkplace()
		w.Appoint("feng", "district", procedure.GovernmentOffice)
		w.doubted(earlier...)
		command := record.Command{
			Command:       procedure.Command{Case: casestest.GrantNumber, Task: w.Review().ID, Actor: by},
			Warnings:      begunEarly(),
			ToldOfPayment: told,
		}
		require.NoError(t, w.service.addToldOfIrregular(w.As(t, "li"), &command))
		return command
	}

	require.Equal(t, new(casestest.StreetHead()), store(clerk, nil).ToldOfIrregular)
	require.Equal(
		t,
		new(casestest.StreetHead()),
		store(procedure.SystemEngine, nil).ToldOfIrregular,
		"of the task's unit",
	)
	require.Equal(t, procedure.GovernmentOffice, store(head, nil).ToldOfIrregular.Role, "the head's own entry")
	require.Nil(t, store(clerk, nil, record.DoubtedAnswer{Warnings: begunEarly()}).ToldOfIrregular, "told before")

	office := casestest.StreetOffice()
	for _, told := range [][]procedure.Holder{{office}, {office, casestest.StreetHead()}} {
		payment := store(clerk, told)
		require.Nil(t, payment.ToldOfIrregular, "the message about the payment tells him")
		require.Equal(t, []procedure.Holder{casestest.StreetOffice(), casestest.StreetHead()}, payment.ToldOfPayment)
	}
}

func TestAnIrregularAnswerIsStoredWithoutAnOpinion(t *testing.T) {
	t.Parallel()
	answer := func(earlier ...record.DoubtedAnswer) record.Command {
		w := newWorkplace()
		w.Stage("review").Editing = procedure.Editing{EditsForm: true, Writes: []string{"amount"}}
		w.SetIntake(func(intake *hook.Intake) {
			intake.Check = func(context.Context, []byte, procedure.Filer, time.Time) (hook.Check, error) {
				return hook.Check{Findings: begunEarly()}, nil
			}
			intake.File = func(context.Context, []byte, procedure.Filer, time.Time) (procedure.Filing, string, error) {
				return procedure.Filing{}, "", nil
			}
		})
		w.doubted(earlier...)

		action := TaskAction{
			Action: procedure.ActAnswer,
			Answer: procedure.Agree,
			Form:   json.RawMessage(`{"amount":1}`),
		}
		ctx := w.As(t, "li")
		a, err := w.service.PrepareOnTask(ctx, w.Review().ID, action)
		require.NoError(t, err)
		call := idempotency.Call{User: "li", Key: "key"}
		_, err = w.service.StoreAndDeliver(ctx, call, a.Case, a.Task, a.Command, a.Input)
		require.NoError(t, err)
		return w.Stored["key"]
	}

	first := answer()
	require.EqualValues(t, begunEarly(), first.Warnings)
	require.Equal(t, new(casestest.StreetHead()), first.ToldOfIrregular)
	require.Empty(t, answer(record.DoubtedAnswer{Type: procedure.CaseCorrected, Warnings: begunEarly()}).Warnings,
		"another entry has recorded it")
}

func TestAnApplicationKeepsItsIrregularFindings(t *testing.T) {
	t.Parallel()
	private := procedure.Procedure{UI: []byte(`{"only":{"amount":["review"]}}`)}
	require.EqualValues(t, begunEarly(), warningsToStore(private, begunEarly()))
}

func TestADoubtEndsWithItsCause(t *testing.T) {
	t.Parallel()
	missing := []procedure.Finding{{Code: "missing", Doubt: true}}
	standing := func(change func(*workplace) []record.DoubtedAnswer) []string {
		w := newWorkplace()
		w.service.Intakes = map[procedure.Kind]hook.Intake{
			"grant": {JudgedAgainAt: map[string]string{"missing": "decide"}},
		}
		w.Agreed(w.Review(), "li")
		answer := record.DoubtedAnswer{
			Type:     procedure.TaskAnswered,
			Seq:      w.Review().Seq,
			Task:     w.Review().ID,
			Warnings: slices.Concat(missing, begunEarly()),
		}
		later := change(w)
		w.doubted(append([]record.DoubtedAnswer{answer}, later...)...)

		doubts, err := w.service.currentDoubts(t.Context(), w.load(t, "li"), nil)
		require.NoError(t, err)
		return slicex.Map(doubts, func(d AnswerDoubt) string { return d.Code })
	}

	require.Equal(t, []string{"missing", "begun"}, standing(func(*workplace) []record.DoubtedAnswer { return nil }))
	require.Equal(t, []string{"begun"}, standing(func(w *workplace) []record.DoubtedAnswer {
		w.approvedBy("zhao")
		return nil
	}), "a later stage has judged it again")
	require.Equal(t, []string{"missing"}, standing(func(*workplace) []record.DoubtedAnswer {
		return []record.DoubtedAnswer{{Type: procedure.CaseCorrected, Ended: begunEarly()}}
	}), "a correction has removed the cause")
	require.Empty(t, standing(func(w *workplace) []record.DoubtedAnswer {
		w.Agreed(w.Open("review", casestest.StreetOffice()), "li")
		return nil
	}), "the answer is replaced")
}
