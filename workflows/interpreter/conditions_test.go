package interpreter_test

import (
	"fmt"
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"go.temporal.io/sdk/interceptor"
	"go.temporal.io/sdk/worker"
	"go.temporal.io/sdk/workflow"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/checker"
	"gongzhi/internal/procedure/flow/library"
	wt "gongzhi/workflows/workflowtest"
)

// flowMove is an answer to the open task of a stage, by its holder.
type flowMove struct {
	stage  string
	answer procedure.Answer
	form   flow.Values // as corrected
	back   string      // returns it there, straight
}

// playFlow plays moves a minute apart. older are the changes that the case's history lacks. It gives the stages
// that were entered.
func playFlow(
	t *testing.T, d *flow.Definition, form flow.Values, state procedure.CaseState, older []string, moves ...flowMove,
) (entered []string) {
	t.Helper()
	s := wt.Script{Start: wt.Monday, Filing: flowFiling(d, wt.Director("0101"), form), State: state, Street: "XW-01"}
	for i, m := range moves {
		s.Scenes = append(s.Scenes, wt.Scene{
			At: wt.At(wt.Monday).Add(time.Duration(i+1) * time.Minute).Format("2006-01-02 15:04"),
			Acts: func(c *wt.Harness) []procedure.Command {
				task := c.Task(m.stage, "")
				cmd := procedure.Command{
					Action: procedure.ActAnswer,
					Task:   task.Task,
					Answer: m.answer,
					Actor:  wt.Person(m.stage, task.Holder.Unit, task.Holder.Role),
				}
				if m.back != "" {
					cmd.Answer = procedure.Return
					cmd.ReturnTo = m.back
					cmd.Mode = procedure.Straight
				}
				if m.form != nil {
					cmd.Amended = &procedure.Amended{Title: "报销", Facts: flowFacts(d, "0101", m.form)}
				}
				return []procedure.Command{cmd}
			},
		})
	}

	for _, e := range wt.All[procedure.Entered](family.PerformBefore(t, s, func(c *wt.Harness) {
		recordedBefore(c, older...)
	}), procedure.StageEntered) {
		entered = append(entered, e.Stage)
	}

	return entered
}

// recordedBefore makes the case behave as on the replay of a history that lacks some changes.
func recordedBefore(c *wt.Harness, changes ...string) {
	c.SetWorkerOptions(worker.Options{
		DeadlockDetectionTimeout: wt.DeadlockTimeout,
		Interceptors:             []interceptor.WorkerInterceptor{&lackingWorker{changes: changes}},
	})
}

type lackingWorker struct {
	interceptor.WorkerInterceptorBase
	changes []string
}

func (w *lackingWorker) InterceptWorkflow(
	_ workflow.Context, next interceptor.WorkflowInboundInterceptor,
) interceptor.WorkflowInboundInterceptor {
	return &lackingInbound{interceptor.WorkflowInboundInterceptorBase{Next: next}, w.changes}
}

type lackingInbound struct {
	interceptor.WorkflowInboundInterceptorBase
	changes []string
}

func (in *lackingInbound) Init(next interceptor.WorkflowOutboundInterceptor) error {
	return in.Next.Init(&lackingOutbound{interceptor.WorkflowOutboundInterceptorBase{Next: next}, in.changes})
}

type lackingOutbound struct {
	interceptor.WorkflowOutboundInterceptorBase
	changes []string
}

func (out *lackingOutbound) GetVersion(
	ctx workflow.Context, change string, least, most workflow.Version,
) workflow.Version {
	if slices.Contains(out.changes, change) {
		return workflow.DefaultVersion
	}
	return out.Next.GetVersion(ctx, change, least, most)
}

func yuan(n int) flow.Values {
	return flow.Values{{Name: "matter", Is: "报销"}, {Name: "amount", Is: strconv.Itoa(100 * n)}}
}

func TestFlow_ACorrectionIsJudgedAgain(t *testing.T) {
	t.Parallel()
	filed, returned := flowMove{stage: "fix", answer: "done"}, flowMove{stage: "fin", back: "fix"}
	head, fin := flowMove{stage: "head", answer: procedure.Agree}, flowMove{stage: "fin", answer: procedure.Agree}
	corrected := func(form flow.Values) flowMove { return flowMove{stage: "fix", answer: "done", form: form} }

	// The correction is a stage at the end of the order, whose answer names the stage that asked for it.
	detour := func(d *flow.Definition) {
		d.Order = append(d.Order[1:], d.Order[0])
		d.Stage("fix").Answers[0].Then, d.Stage("fin").Back = "fin", nil
		d.Stage("fin").Answers = append(d.Stage("fin").Answers, flow.Answer{
			Answer: procedure.Supplement,
			Label:  "补正",
			Then:   "fix",
		})
	}

	asked := flowMove{stage: "fin", answer: procedure.Supplement}
	for name, test := range map[string]struct {
		change func(*flow.Definition)
		form   flow.Values
		older  []string
		state  procedure.CaseState
		moves  []flowMove
	}{
		"raised above the limit": {
			form:  yuan(1500),
			moves: []flowMove{filed, returned, corrected(yuan(90_000)), head, fin},
		},
		"raised after the approval": {
			form:  yuan(2500),
			moves: []flowMove{filed, head, returned, corrected(yuan(90_000)), head, fin},
		},
		"lowered below the limit": {
			form:  yuan(2500),
			moves: []flowMove{filed, head, returned, corrected(yuan(1500)), fin},
		},
		"another field is corrected": {
			form: yuan(2500),
			moves: []flowMove{
				filed,
				head,
				returned,
				corrected(yuan(2500).With(flow.Value{Name: "matter", Is: "差旅"})),
				fin,
			},
		},
		"nothing is corrected": {form: yuan(2500), moves: []flowMove{filed, head, returned, filed, fin}},
		"on a detour": {
			change: detour,
			form:   yuan(1500),
			moves:  []flowMove{asked, corrected(yuan(90_000)), head, fin},
		},
		"on a detour, unchanged": {
			change: detour,
			form:   yuan(2500),
			moves:  []flowMove{head, asked, corrected(yuan(2500)), fin},
		},
		"after the condition": {
			change: func(d *flow.Definition) { d.Order[0], d.Order[1] = d.Order[1], d.Order[0] },
			form:   yuan(1500),
			moves:  []flowMove{corrected(yuan(90_000)), head, filed, fin},
		},
		"within a lane": {
			change: func(d *flow.Definition) {
				d.Order[1] = flow.Line{Name: "lanes", Side: []flow.Lane{{Do: []flow.Line{d.Order[1]}}}}
			},
			form:  yuan(1500),
			moves: []flowMove{filed, returned, corrected(yuan(90_000)), head, fin},
		},
		"an answer for small sums": {
			change: func(d *flow.Definition) {
				small := []flow.Test{{Of: "amount", AtLeast: new(int64(200_001)), Not: true}}
				d.Line("head").When, d.Stage("fix").Answers = nil, append(d.Stage("fix").Answers, flow.Answer{
					Answer: "short",
					Label:  "简易",
					When:   small,
					Then:   "fin",
				})
			},
			form:  yuan(1500),
			moves: []flowMove{{stage: "fix", answer: "short", form: yuan(90_000)}, filed, head, fin},
		},
		"another answer after the return": {
			change: func(d *flow.Definition) {
				d.Line("head").When = []flow.Test{{Of: "fix", Is: []string{"unusual"}}}
				d.Stage("fix").Answers = append(d.Stage("fix").Answers, flow.Answer{Answer: "unusual", Label: "特殊"})
			},
			form:  yuan(1500),
			moves: []flowMove{filed, returned, {stage: "fix", answer: "unusual"}, head, fin},
		},
		"a field that the return has dropped": {
			change: func(d *flow.Definition) {
				d.Line("head").When, d.Form =
					nil, append(d.Form, flow.Field{Name: "account", Title: "科目", Type: procedure.FieldText, At: "head"})
			},
			form:  yuan(1500),
			moves: []flowMove{filed, head, returned, corrected(yuan(1500)), head, fin},
		},
		"skipped by older code": {
			older: []string{"flow-reevaluate-1", "flow-reevaluate-2"},
			form:  yuan(1500),
			moves: []flowMove{filed, returned, corrected(yuan(90_000)), fin, head, fin},
		},
		"skipped by older code, and turned down": {
			older: []string{"flow-reevaluate-1", "flow-reevaluate-2"},
			form:  yuan(1500),
			state: procedure.Rejected,
			moves: []flowMove{filed, returned, corrected(yuan(90_000)), {stage: "fin", answer: procedure.Object}},
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			d := testDefinition("expenses")
			if test.change != nil {
				test.change(d)
			}

			proof := checker.Check(d)
			require.Empty(t, proof.Flaws)
			if test.state == "" {
				test.state = procedure.Completed
			}

			var want []string
			for _, m := range test.moves {
				want = append(want, m.stage)
			}
			require.Equal(t, want, playFlow(t, d, test.form, test.state, test.older, test.moves...))
			for _, way := range proof.Ways {
				require.Equal(t, planned(d, way), said(rehearse(t, d, way)), "checker and workflow agree")
			}
		})
	}
}

func TestFlow_ANoticeIsRepeatedWhenItsFactsAreCorrected(t *testing.T) {
	t.Parallel()
	d := testDefinition("expenses")
	d.Order[1] = flow.Line{Name: "posted", Show: &flow.Notice{Title: "报销公告", Text: "{amount}"}}
	require.Empty(t, checker.Check(d).Flaws)
	correction := procedure.Command{
		Action:  procedure.ActAnswer,
		Actor:   wt.Director("0101"),
		Answer:  "done",
		Amended: &procedure.Amended{Title: "报销", Facts: flowFacts(d, "0101", yuan(90))},
	}

	c := family.Perform(t, wt.Script{
		Start:  wt.Monday,
		Filing: flowFiling(d, wt.Director("0101"), yuan(15)),
		State:  procedure.Completed,
		Street: "XW-01",
		Scenes: []wt.Scene{
			wt.Says("2026-09-07 10:00", "fix", "done", wt.Director("0101")),
			wt.Does("2026-09-07 11:00", "fin", wt.Returning(wt.Street("XW-01"), "fix", procedure.Straight)),
			wt.Does("2026-09-07 12:00", "fix", correction),
			wt.Says("2026-09-07 13:00", "fin", procedure.Agree, wt.Street("XW-01")),
		},
	})

	notices := wt.All[procedure.Posted](c, procedure.NoticePosted)
	require.Len(t, notices, 2)
	require.Equal(t, "9000", notices[1].Text)
}

// A version whose stage is come back to without its clock must still reach its end.
func TestFlow_ACorrectionLeadsBackToAStoppedClock(t *testing.T) {
	t.Parallel()
	d := testDefinition("expenses")
	d.Clocks = []flow.Clock{
		{Name: "total", Title: "审批时限", Within: []flow.Period{{N: 5, Unit: calendar.Workday}}, Basis: ownBasis},
	}
	d.Stage("head").Within, d.Stage("head").On = nil, "total"
	clock := func(do flow.Verb) flow.Line {
		return flow.Line{Name: "clock_" + string(do), Clock: &flow.Act{Do: do, Clock: "total"}}
	}
	d.Order = slices.Concat([]flow.Line{clock(flow.Start), d.Order[1], clock(flow.Stop), d.Order[0]}, d.Order[2:])
	require.Equal(t, []string{"fix", "head", "fix", "fin"}, playFlow(t, d, yuan(1500), procedure.Completed, nil,
		flowMove{stage: "fix", answer: "done", form: yuan(90_000)}, flowMove{stage: "head", answer: procedure.Agree},
		flowMove{stage: "fix", answer: "done"}, flowMove{stage: "fin", answer: procedure.Agree}))
}

func TestFlow_SilenceIsNoConsentInAVersionInForce(t *testing.T) {
	t.Parallel()
	// older code has opened the round, and noted its silence
	for rounds, older := range map[int][]string{1: nil, 2: {"flow-silence-1"}} {
		t.Run(fmt.Sprint(rounds), func(t *testing.T) {
			t.Parallel()
			s := wt.Script{
				Start:  wt.Monday,
				Filing: flowFiling(testDefinition("venue"), wt.Director("0101"), yuan(0)),
				State:  procedure.Rejected,
				Street: "XW-01",
				Scenes: []wt.Scene{wt.Says("2026-10-20 10:00", "a", procedure.Object, wt.Street("XW-01"))},
			}
			c := family.PerformBefore(t, s, func(c *wt.Harness) { recordedBefore(c, older...) })
			require.Equal(t, rounds, c.Count(procedure.StageEntered))
		})
	}
}

func TestFlow_AFailedChildIsNoDecision(t *testing.T) {
	t.Parallel()
	definition := library.Template("simple")
	definition.Order = slices.Insert(
		definition.Order,
		1,
		flow.Line{
			Name: "vote",
			Open: &flow.Open{
				Kind: "consent",
				Take: map[string]string{"title": "matter"},
				Set:  map[string]any{"animal": "UNIT_LIFT"},
			},
		},
		flow.Line{Name: "lost", When: []flow.Test{{Of: "vote", Is: []string{"rejected"}}}, Go: "rejected"},
	)

	const failed = "vote" + procedure.ChildFailedSuffix
	colleague := wt.Person("继任", "0101", procedure.CommunityDirector)
	ends := func(moment, key string, state procedure.CaseState) wt.Scene {
		return wt.Scene{
			At:     moment,
			Signal: procedure.FamilySignal,
			Acts:   wt.Passes("").Acts,
			News:   procedure.FamilyNews{Case: "XW-" + key, Outcome: procedure.Outcome{State: state}},
		}
	}

	retry := wt.Says("2026-09-10 10:00", failed, flow.Retry, colleague)
	giveUp := wt.Says("2026-09-10 10:00", failed, flow.GiveUp, colleague)
	for name, c := range map[string]struct {
		bars   string
		older  []string
		scenes []wt.Scene
		state  procedure.CaseState
	}{
		"turned down": {
			scenes: []wt.Scene{ends("2026-09-09 10:00", "vote-1", procedure.Rejected)},
			state:  procedure.Rejected,
		},
		"not filed, given up": {bars: "已停用。", scenes: []wt.Scene{giveUp}, state: procedure.Terminated},
		"not filed, retried": {
			bars:   "已停用。",
			scenes: []wt.Scene{retry, ends("2026-09-11 10:00", "vote-2", procedure.Completed)},
			state:  procedure.Completed,
		},
		"terminated, retried": {
			scenes: []wt.Scene{
				ends("2026-09-09 10:00", "vote-1", procedure.Terminated),
				retry,
				ends("2026-09-11 10:00", "vote-2", procedure.Completed),
			},
			state: procedure.Completed,
		},
		"withdrawn, given up": {
			scenes: []wt.Scene{ends("2026-09-09 10:00", "vote-1", procedure.Withdrawn), giveUp},
			state:  procedure.Terminated,
		},
		"a history that has it": {bars: "已停用。", older: []string{"flow-child-failure-1"}, state: procedure.Rejected},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			filing := flowFiling(definition, wt.Director("0101"), yuan(0))
			filing.Parent = &procedure.Parent{
				Case:  "XW-SQ-2026-001",
				Key:   "above-1",
				Kinds: []procedure.Kind{"xw-above"},
			}

			played := family.PerformBefore(t,
				wt.Script{
					Start:        wt.Monday,
					Filing:       filing,
					State:        c.state,
					Street:       "XW-01",
					ChildRefusal: c.bars,
					Scenes: append([]wt.Scene{
						wt.Says("2026-09-08 10:00", "review", procedure.Agree, wt.Street("XW-01")),
					}, c.scenes...),
				},
				func(k *wt.Harness) { recordedBefore(k, c.older...) },
			)

			opened := played.Linked.Opened
			require.JSONEq(t, `{"animal":"UNIT_LIFT"}`, string(opened[0].Form))
			require.Equal(t, []procedure.Kind{"xw-above", filing.Kind}, opened[0].Kinds)
			if len(opened) > 1 {
				require.Equal(t, colleague, opened[1].By, "whoever filed the case may have left")
			}
		})
	}
}

func TestFlow_AChildEndsWithItsWithdrawnParent(t *testing.T) {
	t.Parallel()
	d := library.Template("simple")
	d.Order = slices.Insert(d.Order, 0, flow.Line{
		Name: "vote",
		Open: &flow.Open{Kind: "consent", Take: map[string]string{"title": "matter"}},
	})

	s := wt.Script{
		Start:  wt.Monday,
		Filing: flowFiling(d, wt.Director("0101"), yuan(0)),
		State:  procedure.Withdrawn,
		Street: "XW-01",
		Scenes: []wt.Scene{wt.Does("2026-09-08 10:00", "", wt.Withdrawing(wt.Director("0101")))},
	}
	require.Contains(t, family.Perform(t, s).Linked.Told, "case:XW-vote-1")
	require.Empty(t,
		family.PerformBefore(t, s, func(c *wt.Harness) { recordedBefore(c, "flow-child-ends-1") }).Linked.Told)
}
