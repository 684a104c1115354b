package caserun_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"go.temporal.io/sdk/workflow"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
	wt "gongzhi/workflows/workflowtest"
)

// This file supports the examples. It declares their procedure, plays the officials, and prints the events of a case.

// The procedure of the examples is an application for a repair. One office holds all of its stages.
var (
	registration = submissionStage("registration")
	costing      = submissionStage("costing")
	review       = wt.TrialStage("review", wt.OfficeSeat, procedure.Single)
	approval     = wt.TrialStage("approval", wt.OfficeSeat, procedure.Single)

	repair = procedure.Procedure{Kind: "repair", Stages: []procedure.Stage{registration, costing, review, approval}}

	supervisors = procedure.Seat{Role: procedure.Supervision, Where: procedure.AtDistrict}
)

// submissionStage returns a stage whose only answer is Submit, so a workflow need not look at it.
func submissionStage(name string) procedure.Stage {
	stage := wt.TrialStage(name, wt.OfficeSeat, procedure.Single)
	stage.Options = []procedure.Option{{Answer: procedure.Submit, Label: "提交", Effect: procedure.Forward}}
	return stage
}

// exampleDay is the day on which everything in an example happens. The case is filed at 09:00.
const exampleDay = "2026-09-07 "

// exampleStep schedules one command for the case of a filing.
type exampleStep func(*wt.Harness, procedure.Filing)

// answerAt answers the open task of a stage at a time of day, such as "10:00".
func answerAt(timeOfDay string, stage procedure.Stage, a procedure.Answer) exampleStep {
	return func(h *wt.Harness, _ procedure.Filing) { h.Say(exampleDay+timeOfDay, stage.Name, wt.Office, a, "") }
}

// returnAt returns the case from the open stage to an earlier one, from which every stage is repeated.
func returnAt(timeOfDay string, from, to procedure.Stage) exampleStep {
	return func(h *wt.Harness, _ procedure.Filing) {
		h.On(exampleDay+timeOfDay, from.Name, "", wt.Returning(wt.Office, to.Name, procedure.Rerun), "")
	}
}

// correctAt corrects one field of the filed facts. In the product the server works out from the procedure's
// CorrectionRules whether the case goes back. Here the command says that it does, and that all answers stand.
func correctAt(timeOfDay, field string, value any) exampleStep {
	return func(h *wt.Harness, filing procedure.Filing) {
		slip := wt.Slip{
			By:     filing.Initiator,
			Before: filing.Facts,
			Right:  map[string]any{field: value},
			Rework: &procedure.Rework{},
		}

		scene := slip.Corrected(exampleDay + timeOfDay)
		h.At(scene.At, func() { h.Send(scene.Acts(h)[0], h.Must) })
	}
}

// play is playFiling for a workflow that needs no facts. It opens the case, and passes it to run.
func play(run func(caserun.Case) (procedure.Outcome, error), steps ...exampleStep) {
	openAndRun := func(ctx workflow.Context, filing procedure.Filing) (procedure.Outcome, error) {
		return run(caserun.NewCase(ctx, repair, filing, caserun.Facts{Title: "Repair of a roof"}))
	}
	playFiling(openAndRun, "{}", steps...)
}

// playFiling files a case whose facts are the given JSON, runs it to its end in Temporal's test environment, and prints
// its events.
func playFiling(run caserun.Func, facts string, steps ...exampleStep) {
	filing := wt.SampleFiling()
	filing.Kind = repair.Kind
	filing.Facts = json.RawMessage(facts)

	h := wt.New(exampleT{}, exampleDay+"09:00")
	for _, schedule := range steps {
		schedule(h, filing)
	}
	h.Play(run, filing)

	printEvents(h.Events)
}

// printEvents prints the lines of describeEvents. Parallel lanes open their tasks in no fixed order, so it sorts each
// run of lines that open a task.
func printEvents(events []procedure.Event) {
	lines := describeEvents(events)
	first := 0
	for i, line := range lines {
		if !strings.HasSuffix(line, " opens") {
			slices.Sort(lines[first:i])
			first = i + 1
		}
	}
	fmt.Println(strings.Join(lines, "\n"))
}

// describeEvents returns a line for each event about a task, a copy, a correction or the end of the case. It leaves out
// the others, such as those of deadlines.
func describeEvents(events []procedure.Event) (lines []string) {
	rounds := map[string]string{} // the stage and round of each task, by the task's id
	for _, e := range events {
		var text string
		switch e.Type {
		case procedure.TaskOpened:
			opened := wt.Payload[procedure.Opened](e)
			rounds[opened.Task] = fmt.Sprintf("%s #%d", opened.Stage, opened.Round)
			text = rounds[opened.Task] + " opens"
		case procedure.TaskAnswered:
			answered := wt.Payload[procedure.Answered](e)
			text = rounds[answered.Task] + " is answered: " + string(answered.Answer)
		case procedure.TaskClosed:
			text = rounds[wt.Payload[procedure.Dropped](e).Task] + " is closed without an answer"
		case procedure.CaseCopied:
			text = "a copy is sent: " + wt.Payload[procedure.Copied](e).Why
		case procedure.CaseCorrected:
			text = "the form is corrected: " + strings.Join(wt.Payload[procedure.Corrected](e).Fields, ", ")
		case procedure.CaseClosed:
			text = "the case is closed: " + wt.Payload[procedure.Closed](e).Outcome.Result
		default:
			continue
		}
		lines = append(lines, e.At.In(calendar.Zone).Format("15:04 ")+text)
	}
	return lines
}

// exampleT takes the place of the *testing.T that an example lacks. A failed check of the harness panics with its
// message, which fails the example.
type exampleT struct{}

func (exampleT) Errorf(format string, args ...any) { panic(fmt.Sprintf(format, args...)) }
func (exampleT) FailNow()                          { panic("a check of the harness has failed") }
func (exampleT) Helper()                           {}
