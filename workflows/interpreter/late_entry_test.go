package interpreter_test

import (
	"cmp"
	"encoding/json"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/checker"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/internal/slicex"
	wt "gongzhi/workflows/workflowtest"
)

func TestTheDayOfEntryChangesNoDeadline(t *testing.T) {
	t.Parallel()
	const repeats = "no law sets the periods of a repeated step: the first begins when the case comes to it"
	limits := wt.LateEntry{
		FromEntry: map[string]string{
			"display":  wt.RunsHere,
			"years":    repeats,
			"quarters": repeats,
			"inspect":  repeats,
		},
	}

	paying := 0
	for _, name := range library.Templates() {
		d := library.Template(name).Expand()
		stages := payingStages(t, d, name)
		if len(stages) == 0 {
			continue
		}

		paying++
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			ways := checker.Check(d).Ways
			var played []string
			for _, stage := range stages {
				key := string(procedure.Interpreter) + "/" + stage
				if slices.Contains(played, key) {
					continue
				}
				pays := func(w flow.Way) bool { return slices.Contains(planned(d, w)[stage], procedure.Paid) }
				i := slices.IndexFunc(ways, pays)
				require.GreaterOrEqual(t, i, 0, "no way pays at %s", stage)
				story := storyUntilPayment(t, d, ways[i], stage)
				played = append(played, family.CheckStoryEnteredLate(t, story, limits)...)
				require.Contains(t, played, key, "the payment takes no real day")
			}
		})
	}
	require.Positive(t, paying)
}

// lateAcceptanceScript enters a week late the answer that starts the case's overall period.
func lateAcceptanceScript() wt.Script {
	d := testDefinition("permit")
	intake := *d.Stage("local")
	intake.Title, intake.Answers = "受理", library.Template("subsistence").Stage("intake").Answers
	d.Clocks = []flow.Clock{{Name: "total", Title: "办理时限", Within: intake.Within, Basis: intake.Basis}}
	d.Order = slices.Insert(d.Order, 0, flow.Line{Name: "intake", Ask: &intake})

	filing := flowFiling(d, wt.Director("0101"), flow.Values{{Name: "matter", Is: "临时占道"}})
	return wt.Script{
		Name:   "flow-late-acceptance",
		Start:  wt.Monday,
		Filing: filing,
		State:  procedure.Terminated,
		Street: "XW-01",
		Scenes: []wt.Scene{
			wt.Says("2026-09-15 10:00", "intake", "accept", wt.Street("XW-01")).HappenedOn("2026-09-08"),
			wt.Terminates("2026-09-16 10:00"),
		},
	}
}

// latePeriodScript enters the step of a first period after the second has ended, with a day before that end. The step
// of the second period is due from that end, and not from the day of the first step.
func latePeriodScript() wt.Script {
	d := testDefinition("permit")
	report := *d.Stage("local")
	report.Title, report.Answers = "月报", []flow.Answer{{Answer: procedure.Submit, Label: "已报送"}}
	months := flow.Every{
		Period: flow.Period{N: 1, Unit: calendar.Month},
		Times:  2,
		Basis:  report.Basis,
		Do:     []flow.Line{{Name: "report", Ask: &report}},
	}
	d.Order = []flow.Line{
		{Name: "months", Every: &months},
		{Name: "done", End: &flow.End{State: procedure.Completed, Text: "已报送"}},
	}

	office := wt.Street("XW-01")
	return wt.Script{
		Name:   "flow-late-period",
		Start:  wt.Monday,
		Filing: flowFiling(d, wt.Director("0101"), flow.Values{{Name: "matter", Is: "临时占道"}}),
		State:  procedure.Completed,
		Street: "XW-01",
		Scenes: []wt.Scene{
			wt.Says("2026-11-09 10:00", "report", procedure.Submit, office).HappenedOn("2026-10-09"),
			wt.Says("2026-11-10 10:00", "report", procedure.Submit, office),
		},
	}
}

// payingStages returns the names of a template's stages at which money is paid.
func payingStages(t *testing.T, d *flow.Definition, name string) []string {
	published, err := flow.Publish(d.Text(), "XW", procedure.Kind(name), 1)
	require.NoError(t, err)
	return slicex.FilterMap(published.Procedure.Stages, func(s procedure.Stage) (string, bool) {
		return s.Name, slices.ContainsFunc(s.Options, func(o procedure.Option) bool { return o.Pays })
	})
}

// storyUntilPayment returns the script of a way's rehearsal, up to the first payment at a stage.
func storyUntilPayment(t *testing.T, d *flow.Definition, way flow.Way, stage string) wt.Script {
	record := rehearse(t, d, way)
	filing := wt.Payload[procedure.Started](record[0]).Filing
	story := wt.Script{
		Name:   stage,
		Start:  wt.Monday,
		Filing: flowFiling(d, filing.Initiator, nil),
		State:  closingState(record),
		Street: "XW-01",
	}
	story.Filing.Facts = filing.Facts

	var facts flow.Facts
	require.NoError(t, json.Unmarshal(filing.Facts, &facts))

	isPaid := false
	for _, e := range record {
		scene, isScene := sceneOf(e)
		if !isScene {
			continue
		}
		if n := len(story.Scenes); n > 0 && scene.At <= story.Scenes[n-1].At {
			scene.At = story.Scenes[n-1].Shifted(time.Minute)
		}
		if isPaid {
			return story.Branch(stage, scene.At, procedure.Terminated, wt.Terminates(scene.At))
		}
		if entered := enteredValues(d, way, scene); len(entered) > 0 {
			for _, value := range entered {
				facts.Values = facts.Values.With(value)
			}
			amended := procedure.Amended{Title: facts.Title, Facts: wt.Marshalled(facts)}
			scene = scene.WithCommands(func(cmd *procedure.Command) { cmd.Amended = &amended })
		}
		story.Scenes = append(story.Scenes, scene)
		isPaid = scene.Stage == stage && scene.Answer == procedure.Paid
	}
	return story
}

// enteredValues returns what a way first enters in a scene. As in a rehearsal, an open date is 30 days ahead.
func enteredValues(d *flow.Definition, way flow.Way, scene wt.Scene) (entered flow.Values) {
	stage := scene.Stage
	i := slices.IndexFunc(way.Steps, func(s flow.Step) bool { return s.Line == stage })
	if i < 0 {
		return nil
	}
	for _, value := range way.Steps[i].Form {
		field := d.Field(value.Name)
		if value.Name == flow.CaseFiler || field == nil || field.At != stage {
			continue
		}
		_, undated := calendar.ParseDate(value.Is)
		if field.Type == procedure.FieldDate && undated != nil {
			value.Is = calendar.DateOf(wt.At(scene.At)).AddDays(30).String()
		}
		entered = append(entered, value)
	}
	return entered
}

func closingState(record []procedure.Event) procedure.CaseState {
	return wt.Payload[procedure.Closed](record[len(record)-1]).Outcome.State
}

// sceneOf returns the scene that causes an answer or the end of a child case.
func sceneOf(e procedure.Event) (wt.Scene, bool) {
	switch e.Type {
	case procedure.TaskAnswered:
		answered := wt.Payload[procedure.Answered](e)
		acts := func(c *wt.Harness) []procedure.Command {
			task := c.Task(answered.Stage, "")
			holder := task.Holder
			return []procedure.Command{{
				Action: procedure.ActAnswer,
				Task:   task.Task,
				Actor:  procedure.Actor{User: cmp.Or(holder.User, task.Task), Unit: holder.Unit, Role: holder.Role},
				Answer: answered.Answer,
			}}
		}
		return wt.Scene{At: wt.When(e), Stage: answered.Stage, Answer: answered.Answer, Acts: acts}, true
	case procedure.ChildEnded:
		child := wt.Payload[procedure.Child](e)
		scene := wt.Ends(wt.When(e), "XW-"+child.Key, child.Outcome.State, "")
		scene.News = procedure.FamilyNews{Case: "XW-" + child.Key, Outcome: *child.Outcome}
		return scene, true
	}
	return wt.Scene{}, false
}
