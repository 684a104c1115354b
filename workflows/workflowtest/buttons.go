package workflowtest

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"go.temporal.io/sdk/interceptor"
	"go.temporal.io/sdk/temporal"
	"go.temporal.io/sdk/worker"
	"go.temporal.io/sdk/workflow"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/storetest"
)

// This file checks that the page offers a button exactly when the workflow would accept its command. Each script is
// played, and at some moments both sides are asked about every possible command. The workflow answers through its
// update validator, and the page through the rows that are computed from the event log.

// inquiry is the id of a dummy update that is always refused. While it is validated, the real validator is asked about
// other commands.
const inquiry = "inquiry"

// asker is an interceptor that runs the update validator of a case on test commands. They reach neither the case nor
// its history.
type asker struct {
	interceptor.WorkerInterceptorBase
	questions []procedure.Command
	answers   []string // for each question the code of its refusal, or ""
}

func (a *asker) InterceptWorkflow(
	_ workflow.Context, next interceptor.WorkflowInboundInterceptor,
) interceptor.WorkflowInboundInterceptor {
	return &listener{interceptor.WorkflowInboundInterceptorBase{Next: next}, a}
}

type listener struct {
	interceptor.WorkflowInboundInterceptorBase
	*asker
}

func (a *listener) ValidateUpdate(ctx workflow.Context, in *interceptor.UpdateInput) error {
	if in.Args[0].(procedure.Command).ID != inquiry {
		return a.Next.ValidateUpdate(ctx, in)
	}
	a.answers = nil
	for _, q := range a.questions {
		var refusal *temporal.ApplicationError
		errors.As(a.Next.ValidateUpdate(ctx, &interceptor.UpdateInput{Name: in.Name, Args: []any{q}}), &refusal)
		code := ""
		if refusal != nil {
			code = refusal.Type()
		}
		a.answers = append(a.answers, code)
	}
	return errors.New("asked")
}

// asked is what a case said at one moment, and how far its record went then.
type asked struct {
	at        time.Time
	events    int
	questions []procedure.Command
	answers   []string
}

// everything returns the commands that various people could try on the case now, allowed or not.
func (c *Harness) everything(currentProcedure procedure.Procedure, filing procedure.Filing) (list []procedure.Command) {
	stages := []string{""}
	for _, s := range currentProcedure.Stages {
		stages = append(stages, s.Name)
	}
	people := []procedure.Actor{Clerk, Office, Operator, Director("0101"), Person("陈十", "XW", procedure.Admin)}

	add := func(cmd procedure.Command, by ...procedure.Actor) {
		for _, who := range by {
			cmd.Actor = who
			list = append(list, cmd)
		}
	}

	over := map[string]procedure.Actor{} // who answered
	for _, e := range c.Of(procedure.TaskAnswered) {
		over[Payload[procedure.Answered](e).Task] = e.Actor
	}

	for _, o := range All[procedure.Opened](c, procedure.TaskOpened) {
		holder := Person("某人", o.Holder.Unit, o.Holder.Role)
		if o.Holder.User != "" {
			holder = Person(o.Holder.User, o.Holder.Unit, o.Holder.Role)
		}
		by := []procedure.Actor{holder, Clerk, Operator}
		if who, answered := over[o.Task]; answered {
			by = append(by, who)
		}

		target := procedure.Holder{Unit: "XW-ZFB", Role: procedure.GovernmentOffice}
		for _, option := range append(
			slices.Clone(o.Options),
			procedure.Option{Answer: procedure.Known},
			procedure.Option{Answer: procedure.Silent},
		) {
			if option.Answer != procedure.Return {
				add(procedure.Command{Action: procedure.ActAnswer, Task: o.Task, Answer: option.Answer}, by...)
			}
		}

		for _, a := range []procedure.Action{
			procedure.ActTakeBack, procedure.ActRemoveSigner, procedure.ActUrge, procedure.ActRead,
			procedure.ActEscalate, procedure.ActExtend, procedure.ActTransfer, procedure.ActDelegate,
			procedure.ActAddBefore, procedure.ActAddAfter,
		} {
			add(procedure.Command{Action: a, Task: o.Task, Target: &target, Days: 1}, by...)
		}

		for _, s := range stages {
			add(procedure.Command{
				Action:   procedure.ActAnswer,
				Answer:   procedure.Return,
				Task:     o.Task,
				ReturnTo: s,
				Mode:     procedure.Rerun,
			}, holder)
			add(procedure.Command{
				Action:   procedure.ActSendBack,
				Task:     o.Task,
				ReturnTo: s,
				Mode:     procedure.Rerun,
			}, Operator)
		}
	}

	for _, a := range []procedure.Action{
		procedure.ActWithdraw, procedure.ActTerminate, procedure.ActCopy, procedure.ActPause, procedure.ActResume,
		procedure.ActComplain, procedure.ActSuspend, procedure.ActContinue, procedure.ActRepublish, procedure.ActRedate,
		procedure.ActExtend, procedure.ActCloseReview, procedure.ActSetAside, "dance",
	} {
		add(procedure.Command{
			Action: a,
			Target: &procedure.Holder{Unit: "XW-DC"},
			Ground: "hearing",
			Notice: &procedure.Posted{Title: "公告"},
			Days:   1,
		}, people...)
	}

	// For an amendment, the projections know too little about other units, so the workflow has to decide.
	for _, s := range currentProcedure.Amendments() {
		seat := s.Decider(filing.Figures)
		unit := filing.Initiator.Unit
		if seat.Where != procedure.AtInitiator {
			unit = "any"
		}
		add(procedure.Command{
			Action: procedure.ActAmend,
			Stage:  s.Name,
		}, append(people, Person("某人", unit, seat.Role))...)
	}

	return list
}

// questioned plays a script, and asks its case which of the commands from everything it would allow. It asks a minute
// after the start and a minute after each scene.
func (f *Family) questioned(t *testing.T, s Script) (c *Harness, said []asked) {
	var a asker
	def, _ := f.definitionOf(s.Filing)
	c = f.PerformBefore(t, s, func(c *Harness) {
		c.SetWorkerOptions(worker.Options{
			DeadlockDetectionTimeout: DeadlockTimeout,
			Interceptors:             []interceptor.WorkerInterceptor{&a},
		})
		moments := []time.Time{At(s.Start)}
		for _, scene := range s.Scenes {
			moments = append(moments, At(scene.At))
		}

		for i, moment := range moments {
			moment = moment.Add(time.Minute + time.Second)
			c.RegisterDelayedCallback(func() {
				a.questions, a.answers = c.everything(def, s.Filing), nil
				events := int(c.Head())
				c.UpdateWorkflow(procedure.ActUpdate, fmt.Sprint("inquiry-", i), &Reply{
					then: func(*Reply) {
						if len(a.answers) > 0 { // otherwise the case is over
							said = append(said, asked{moment, events, a.questions, a.answers})
						}
					},
				}, procedure.Command{ID: inquiry})
			}, moment.Sub(At(s.Start)))
		}
	})

	return c, said
}

func code(e *procedure.Error) string {
	if e == nil {
		return ""
	}
	return e.Code
}

func where(d record.Desk, task string) string {
	i := slices.IndexFunc(d.Tasks, func(t record.Task) bool { return t.ID == task })
	if i < 0 {
		return "the case"
	}
	return fmt.Sprintf("%s of %s, %s", d.Tasks[i].Title, d.Tasks[i].Holder.Title(), d.Tasks[i].State)
}

func describe(c procedure.Command) string {
	return strings.TrimSpace(fmt.Sprintf("%s %s %s by %s in %s %s",
		c.Action, c.Answer, c.ReturnTo, c.Actor.User, c.Actor.Unit, c.Actor.Role))
}

// CheckButtons requires that the page and the case allow the same actions at each step of a script.
func (f *Family) CheckButtons(t *testing.T, s Script) {
	def, known := f.definitionOf(s.Filing)
	require.True(t, known, "the family does not list the procedure %s", s.Filing.Kind)
	db := storetest.Open(t, storetest.WithIntakes(f.intakes()))
	c, said := f.questioned(t, s)
	require.NotEmpty(t, said)

	done := 0
	asked := 0
	admitted := 0
	for _, then := range said {
		_, err := db.Append(t.Context(), s.Filing.Case, c.Events[done:then.events])
		require.NoError(t, err)
		done = then.events
		desk, err := db.CaseDesk(t.Context(), record.Scope{{Everything: true}}, s.Filing.Case)
		require.NoError(t, err)
		clocks, err := db.CaseDeadlines(t.Context(), s.Filing.Case)
		require.NoError(t, err)
		desk.Waits, err = db.CaseWaits(t.Context(), s.Filing.Case)
		require.NoError(t, err)

		page := desk.Snapshot(def, clocks, then.at)
		page.Figures = s.Filing.Figures
		for i, cmd := range then.questions {
			want := then.answers[i]
			got := cmp.Or(code(page.May(cmd)), code(page.CheckArguments(cmd)))
			if code(page.May(cmd)) == "" && want == "" {
				admitted++
			}
			asked++
			require.Equal(t, want, got, "%s %s: %s",
				then.at.Format(time.DateTime), where(desk, cmd.Task), describe(cmd))
		}
	}

	require.Positive(t, admitted)
	t.Logf("%d questions, %d of them with the answer yes", asked, admitted)
}
