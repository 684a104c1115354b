package workflows

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/activities"
	"gongzhi/procedure"
	"gongzhi/workflows/forecast"
)

// foresee asks how a case goes on of which the harness's first lines are on record.
func (f *family) foresee(ctx context.Context, c *harness, filing procedure.Filing, lines int, now time.Time,
	assumed ...procedure.Assumption) (procedure.Forecast, error) {
	b := f.Procedures[filing.Kind]
	return forecast.Of(ctx, forecast.Case{
		Procedure: b.Declare(), Workflow: f.Workflows[filing.Kind], Suppose: b.Intake.Suppose,
		Filing: filing, Form: []byte(`{"until":"2027-11-30"}`), Events: c.events[:lines],
		Command: func(_ context.Context, id string) (procedure.Command, error) {
			return c.commands[slices.IndexFunc(c.commands, func(cmd procedure.Command) bool { return cmd.ID == id })], nil
		},
		Calendar: c.cal, Plan: (&activities.Activities{Directory: c, Calendars: c}).Plan,
	}, now, assumed)
}

func forecastText(f procedure.Forecast) string {
	var b strings.Builder
	for _, s := range f.Steps {
		fmt.Fprintf(&b, "%s 至 %-10s %s", s.From, s.To, s.Title)
		if s.Late || s.Silent {
			b.WriteString("（超期）")
		}
		b.WriteString("\n")
	}
	return b.String() + f.Sentence + strings.Join(f.Supposed, "；") + "\n"
}

// checkForecasts requires that a forecast reaches the middle and the end of a script, and goes on from there. For the script
// that is named after its procedure, the forecast of the new case has a transcript.
func (f *family) checkForecasts(t *testing.T, s script) {
	c := f.performOnce(t, s)
	if s.name == strings.ReplaceAll(string(s.filing.Kind), "_", "-") {
		future, err := f.foresee(t.Context(), c, s.filing, 0, c.events[0].At)
		require.NoError(t, err)
		golden(t, "forecast-"+s.name, forecastText(future))
	}
	var rests []int
	for n := 1; n < len(c.events); n++ {
		if c.events[n].At.Sub(c.events[n-1].At) > time.Hour {
			rests = append(rests, n)
		}
	}
	for some := range slices.Chunk(rests, len(rests)/2+1) {
		n := some[len(some)-1]
		future, err := f.foresee(t.Context(), c, s.filing, n, c.events[n-1].At.Add(time.Minute))
		require.NoError(t, err, "after line %d, %s", n, c.events[n-1].At)
		require.True(t, future.End != "" || strings.Contains(future.Sentence, "要看"), "after line %d:\n%s", n, forecastText(future))
	}
}
