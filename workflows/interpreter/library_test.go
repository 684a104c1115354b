package interpreter_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/activities"
	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/checker"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/internal/record"
	"gongzhi/workflows/forecast"
	"gongzhi/workflows/interpreter"
	wt "gongzhi/workflows/workflowtest"
)

// staffed is a district in which every post is held.
type staffed struct{ *wt.Harness }

func (s staffed) Holders(ctx context.Context, q record.HolderQuery) ([]procedure.Holder, error) {
	units := map[procedure.Level][]string{
		procedure.Community: wt.Communities,
		procedure.Street:    wt.Streets,
	}[q.Seat.Role.Level()]
	if units != nil && q.Seat.Where == procedure.AtDistrict {
		q.Seat.Where, q.Communities = procedure.AtCommunities, units
	}
	return s.Harness.Holders(ctx, q)
}

func rehearse(t wt.TestingT, d *flow.Definition, way flow.Way) []procedure.Event {
	t.Helper()
	c := staffed{&wt.Harness{Cal: calendar.Official(), Street: "XW-01"}}
	events, err := forecast.Rehearse(context.Background(), forecast.Case{
		Workflow: interpreter.Flow,
		Filing:   procedure.Filing{District: "XW"},
		Calendar: c.Cal,
		Plan:     (&activities.Activities{Directory: c, Calendars: c}).Plan,
	}, d, way, wt.At(wt.Monday))
	require.NoError(t, err)
	return events
}

// said are the answers of a record, stage by stage; planned those of a way.
func said(events []procedure.Event) map[string][]procedure.Answer {
	all := map[string][]procedure.Answer{}
	for _, e := range events {
		if e.Type == procedure.StageLeft {
			// a way has no step for it
			if left := wt.Payload[procedure.Left](e); !strings.HasSuffix(left.Stage, procedure.ChildStartSuffix) {
				all[left.Stage] = append(all[left.Stage], left.Answer)
			}
		}
	}
	return all
}

func planned(d *flow.Definition, way flow.Way) map[string][]procedure.Answer {
	all := map[string][]procedure.Answer{}
	for _, step := range way.Steps {
		if d.Stage(step.Line) != nil {
			all[step.Line] = append(all[step.Line], step.Answer)
		}
	}
	return all
}

// Every template is proven, and every way that the checker finds is what the workflow does. The transcripts
// are for a lawyer.
func TestLibrary(t *testing.T) {
	t.Parallel()
	for _, name := range library.Templates() {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			d := library.Template(name).Expand()
			proof := checker.Check(d)
			require.Empty(t, proof.Flaws)
			t.Logf("%d states, %d ways", proof.States, len(proof.Ways))

			var text strings.Builder
			for _, p := range d.Words() {
				fmt.Fprintf(&text, "%s%s %s\n", strings.Repeat("  ", p.Depth), p.No, p.Text)
				for _, a := range p.Answers {
					fmt.Fprintf(&text, "%s  · %s\n", strings.Repeat("  ", p.Depth), a)
				}
			}

			published, err := flow.Publish(d.Text(), "XW", procedure.Kind(name), 1)
			require.NoError(t, err)
			for i, way := range proof.Ways {
				events := rehearse(t, d, way)
				require.Empty(t, wt.AwaitedFaults(published.Procedure, events), d.Summarize(way))
				last := events[len(events)-1]
				if way.Overdue == "" {
					require.Equal(t, procedure.CaseClosed, last.Type, "%s\n%v",
						d.Summarize(way), forecast.Diary(events))
					require.Equal(t, d.Line(way.End).End.State, wt.Payload[procedure.Closed](last).Outcome.State,
						d.Summarize(way))
				}

				if !way.Raced {
					require.Equal(t, planned(d, way), said(events), d.Summarize(way))
				}
				fmt.Fprintf(&text, "\n== %s\n", d.Summarize(way))
				if i > 0 && way.Overdue == "" { // the usual way is written out, and what happens when time runs out
					continue
				}

				for _, line := range forecast.Diary(events) {
					fmt.Fprintf(&text, "%s %s\n", line.At.In(calendar.Zone).Format("2006-01-02 15:04"), line.Text)
				}
			}

			wt.Golden(t, "library-"+name, text.String())
		})
	}
}

func TestSilent_TemplatesGoOnWithoutOneUnit(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ template, silent, next string }{
		{"appraisal", "write", "grade"},
		{"survey", "collect", "tally"},
		{"survey", "seal", "tally"},
		{"conference", "department_task", "account"},
		{"pairing", "of_partner", "renewal"},
	} {
		t.Run(c.template+"/"+c.silent, func(t *testing.T) {
			t.Parallel()
			d := library.Template(c.template)
			ways := checker.Check(d).Ways
			i := slices.IndexFunc(ways, func(w flow.Way) bool {
				return planned(d, w)[c.silent] != nil && planned(d, w)[c.next] != nil
			})
			require.GreaterOrEqual(t, i, 0)

			way := ways[i]
			// A step without an answer would have the rehearsal wait for the lanes to be left at that place.
			way.Steps = slices.DeleteFunc(slices.Clone(way.Steps), func(s flow.Step) bool {
				return s.Answer == procedure.NoAnswer
			})
			for n := range way.Steps {
				if way.Steps[n].Line == c.silent {
					way.Steps[n].Answer = procedure.Silent
				}
			}

			answers := said(rehearse(t, d, way))
			require.Subset(t, []procedure.Answer{procedure.NoAnswer, procedure.Silent}, answers[c.silent])
			require.NotEmpty(t, answers[c.next])
		})
	}
}
