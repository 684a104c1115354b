package forecast

import (
	"encoding/json"
	"fmt"
	"slices"

	"go.temporal.io/sdk/interceptor"
	"go.temporal.io/sdk/workflow"

	"gongzhi/activities"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/rules"
)

// A simulated workflow must not touch the outside world. These Temporal interceptors catch its activities and signals,
// and let the simulation answer them.

// simulationInterceptor routes a workflow's activities, signals and update handler to the simulation.
type simulationInterceptor struct {
	interceptor.WorkerInterceptorBase
	p *simulation
}

// InterceptWorkflow wraps a workflow in an inboundInterceptor.
func (e *simulationInterceptor) InterceptWorkflow(
	_ workflow.Context, next interceptor.WorkflowInboundInterceptor,
) interceptor.WorkflowInboundInterceptor {
	return &inboundInterceptor{interceptor.WorkflowInboundInterceptorBase{Next: next}, e.p}
}

type inboundInterceptor struct {
	interceptor.WorkflowInboundInterceptorBase
	p *simulation
}

// Init installs the outboundInterceptor.
func (e *inboundInterceptor) Init(next interceptor.WorkflowOutboundInterceptor) error {
	return e.Next.Init(&outboundInterceptor{interceptor.WorkflowOutboundInterceptorBase{Next: next}, e.p})
}

type outboundInterceptor struct {
	interceptor.WorkflowOutboundInterceptorBase
	p *simulation
}

// SetUpdateHandler stores the workflow's command handler in the simulation, which calls it directly.
func (w *outboundInterceptor) SetUpdateHandler(
	_ workflow.Context, _ string, handler any, _ workflow.UpdateHandlerOptions,
) error {
	w.p.act = handler.(func(workflow.Context, procedure.Command) (procedure.Reply, error))
	return nil
}

// GetSignalChannel returns the simulation's own channel for a signal.
func (w *outboundInterceptor) GetSignalChannel(ctx workflow.Context, name string) workflow.ReceiveChannel {
	return w.p.signalChannel(ctx, name)
}

// SignalExternalWorkflow drops the signal and reports success.
func (w *outboundInterceptor) SignalExternalWorkflow(workflow.Context, string, string, string, any) workflow.Future {
	return readyFuture{}
}

func (w *outboundInterceptor) ExecuteLocalActivity(ctx workflow.Context, name string, args ...any) workflow.Future {
	return w.ExecuteActivity(ctx, name, args...)
}

// ExecuteActivity returns a simulated result instead of running the activity.
func (w *outboundInterceptor) ExecuteActivity(ctx workflow.Context, name string, args ...any) workflow.Future {
	if name == "CallSystem" {
		return w.p.callSystem(ctx, args[0].(procedure.SystemCall))
	}
	result, err := w.p.simulateActivity(name, args)
	return readyFuture{result, err}
}

type readyFuture struct {
	result any
	err    error
}

func (readyFuture) IsReady() bool { return true }

// Get returns the stored error, or copies the stored result to into through JSON.
func (r readyFuture) Get(_ workflow.Context, into any) error {
	if r.err != nil || r.result == nil || into == nil {
		return r.err
	}
	return copyThroughJSON(r.result, into)
}

func copyThroughJSON(from, into any) error {
	raw, err := json.Marshal(from)
	if err != nil {
		return err
	}
	return json.Unmarshal(raw, into)
}

func (p *simulation) signalChannel(ctx workflow.Context, name string) workflow.Channel {
	if p.signals[name] == nil {
		p.signals[name] = workflow.NewBufferedChannel(ctx, 1)
	}
	return p.signals[name]
}

// simulateActivity returns the named activity's result as the event log shows it, or else assumes success. The activity
// Record adds its events to the timeline. The activity Plan calls the real planner and keeps only red-card alarms.
// Unknown activities return nil.
func (p *simulation) simulateActivity(name string, args []any) (any, error) {
	switch name {
	case "Record":
		p.timeline.addEvents(args[1].([]procedure.Event)...)
	case "Plan":
		plan, err := p.Plan(p.request, p.withRecordedDay(args[0].(activities.PlanRequest)))
		plan = p.applyRecordedHolders(args[0].(activities.PlanRequest), plan)
		// Keep only the red card, which is the only alarm that can end a step.
		plan.Alarms = slices.DeleteFunc(plan.Alarms, func(a procedure.Alarm) bool {
			return a.Rung != procedure.RungRed
		})
		return plan, err
	case "DatePoll":
		return args[0].(dating).DatesWithDays(p.Calendar, p.Days)
	case "PostponePoll":
		return args[0].(postponing).Dates(p.Calendar), nil
	case "QuoratePoll":
		return record.FirstPayload(p.Events, procedure.NoticePosted, func(notice procedure.Posted) bool {
			return notice.What == "extended"
		}) == nil, nil
	case "EndVoting":
		var e ending
		err := copyThroughJSON(args[0], &e)
		return e.LateEntry, err
	case "HasPaperBallots":
		return p.isNextTaskDue("count"), nil
	case "HasResultObjections":
		return p.isNextTaskDue("settle"), nil
	case "CountPoll":
		if why := p.recordedCountRefusal(); why != "" {
			return tally{Why: why}, nil
		}
		if p.Tally != nil {
			return p.Tally, nil
		}
		p.noteAssumption("表决通过")
		return tally{Passed: true}, nil
	case "ElectorateChanges":
		return map[string]bool{
			"corrected": record.FirstPayload(p.Events, procedure.NoticePosted, func(notice procedure.Posted) bool {
				return notice.What == "corrected"
			}) != nil,
		}, nil
	case "IsElectorateUnchallenged":
		return p.isRollUnchallenged(), nil
	case "IsChairAwaited":
		return p.isChairAwaited(), nil
	case "CountBallot":
		var o opening
		if err := copyThroughJSON(args[0], &o); err != nil {
			return nil, err
		}
		return p.judgeBallot(o), nil
	case "CancelBallot":
		return true, nil
	case "RestoreLaterBallots":
		return record.FirstPayload(p.Events, procedure.NoticePosted, func(notice procedure.Posted) bool {
			return notice.What == "set_aside"
		}) == nil, nil
	case "MoveElections":
		o := record.FirstPayload(p.Events, procedure.TaskOpened, func(o procedure.Opened) bool {
			return o.Stage == "follow"
		})
		if o != nil {
			return []string{o.Subject}, nil
		}
	case "OpenCase":
		return p.openChild(args[0].(procedure.Opening).Parent.Key), nil
	}
	return nil, nil
}

// openChild returns the recorded result of the next attempt to open a child case. An attempt beyond the
// event log succeeds.
func (p *simulation) openChild(key string) procedure.Child {
	earlier := p.attempts[key]
	p.attempts[key]++
	for _, e := range p.Events {
		if e.Type != procedure.ChildOpened && e.Type != procedure.ChildRefused {
			continue
		}
		if child := decodePayload[procedure.Child](p.timeline, e); child.Key == key {
			earlier--
			if earlier < 0 {
				return child
			}
		}
	}

	if p.Filing.Kind == rehearsalKind { // it ends its children, and tells them apart by their numbers
		return procedure.Child{
			Key:  key,
			Name: "子办件",
			Case: fmt.Sprint("预演 ", len(p.attempts), "-", p.attempts[key]),
		}
	}

	return procedure.Child{Key: key, Name: "子办件", Case: "尚未发起"}
}

// nextCount returns the election's next count from the event log, or else notes an assumption and returns a
// valid, final count.
func (p *simulation) nextCount(o opening) judged {
	earlier := p.timeline.counts
	c := record.FirstPayload(p.Events, procedure.BallotCounted, func(procedure.Counted) bool {
		earlier--
		return earlier < 0
	})
	if c != nil {
		return judged{Counted: *c}
	}
	p.noteAssumption("投票有效，一次得出结果")
	return judged{
		Counted: procedure.Counted{Ballot: o.N, State: rules.ElectionValid, Next: rules.NextCompleted, Filled: 1},
	}
}

// noteAssumption adds text to the assumptions that the forecast shows, unless it is empty or already listed.
func (p *simulation) noteAssumption(text string) {
	if text != "" && !slices.Contains(p.supposed, text) {
		p.supposed = append(p.supposed, text)
	}
}
