package workflowtest

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/activities"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/workflows/forecast"
)

// Foresee forecasts the rest of a case, as if only the first events of the harness had happened. lines is their number.
func (f *Family) Foresee(ctx context.Context, c *Harness, filing procedure.Filing, lines int, now time.Time,
	assumed ...schedule.Assumption) (schedule.Forecast, error) {
	b := f.Procedures[filing.Kind]
	return forecast.Of(ctx, forecast.Case{
		Procedure: b.Declare(),
		Workflow:  f.Workflows[filing.Kind],
		Suppose:   b.Intake.Suppose,
		Filing:    filing,
		Form:      []byte(`{"until":"2027-11-30"}`),
		Events:    c.Events[:lines],
		Command: func(_ context.Context, id string) (procedure.Command, error) {
			return c.commands[slices.IndexFunc(c.commands, func(cmd procedure.Command) bool {
				return cmd.ID == id
			})], nil
		},
		Calendar: c.Cal,
		Plan:     (&activities.Activities{Directory: c, Calendars: c}).Plan,
	}, now, assumed)
}

// ForecastText writes a forecast with one step on each line.
func ForecastText(f schedule.Forecast) string {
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

// checkForecasts requires that a forecast can replay a script to its middle and its end, and continue from there. For
// the script that is named after its procedure, the forecast of a new case is compared with a golden file.
func (f *Family) checkForecasts(t *testing.T, s Script) {
	c := f.PerformOnce(t, s)
	if s.Name == strings.ReplaceAll(string(s.Filing.Kind), "_", "-") {
		future, err := f.Foresee(t.Context(), c, s.Filing, 0, c.Events[0].At)
		require.NoError(t, err)
		Golden(t, "forecast-"+s.Name, ForecastText(future))
	}

	var rests []int
	for n := 1; n < len(c.Events); n++ {
		if c.Events[n].At.Sub(c.Events[n-1].At) > time.Hour {
			rests = append(rests, n)
		}
	}

	for some := range slices.Chunk(rests, len(rests)/2+1) {
		n := some[len(some)-1]
		future, err := f.Foresee(t.Context(), c, s.Filing, n, c.Events[n-1].At.Add(time.Minute))
		require.NoError(t, err, "after line %d, %s", n, c.Events[n-1].At)
		require.True(t, future.End != "" || strings.Contains(future.Sentence, "取决于"), "after line %d:\n%s",
			n, ForecastText(future))
	}
}
