package admissions

import (
	"context"
	"encoding/json"
	"runtime"
	"slices"
	"testing"
	"time"
	"weak"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/workflows/forecast"
	wt "gongzhi/workflows/workflowtest"
)

// TestForecast_Assumed: the days are those of the worked example, whose bodies answer when they do.
func TestForecast_Assumed(t *testing.T) {
	t.Parallel()
	c := wt.New(t, "2026-09-07 09:00")
	text := func(assumed ...schedule.Assumption) string {
		f, err := family.Foresee(t.Context(), c, sample(), 0, c.Now(), assumed...)
		require.NoError(t, err)
		return wt.ForecastText(f)
	}
	accepted := schedule.Assumption{Step: "formal-review#1", Day: wt.Date("2026-09-07")}
	require.Contains(t, text(accepted), "2026-09-28 至 2026-10-10 公布")
	late := text(accepted, schedule.Assumption{Step: "joint-review#1", Unit: "XW-CZJ", Day: wt.Date("2026-09-21")},
		schedule.Assumption{Step: "joint-review#1", Day: wt.Date("2026-09-18")},
		schedule.Assumption{Step: "decision#1", Day: wt.Date("2026-10-20")})
	require.Contains(t, late, "至 2026-09-21 评估会审\n")
	require.Contains(t, late, "至 2026-10-20 联席会议审定（超期）")
	require.Contains(t, late, "2026-10-20 至 2026-10-27 公布")
}

func TestForecast_OfADistantDay(t *testing.T) {
	t.Parallel()
	c, filing := wt.New(t, "2026-09-07 09:00"), sample()
	var facts map[string]any
	require.NoError(t, json.Unmarshal(filing.Facts, &facts))
	facts["start"], facts["end"] = "2099-12-01", "2099-12-31"
	var err error
	filing.Facts, err = json.Marshal(facts)
	require.NoError(t, err)
	f, err := family.Foresee(t.Context(), c, filing, 0, c.Now())
	require.NoError(t, err)
	require.Equal(t, "12 年内不会办结，仅推算至此。", f.Sentence)
}

// TestForecast_NoGuess: who is asked has changed since, so that the record cannot be repeated.
func TestForecast_NoGuess(t *testing.T) {
	t.Parallel()
	s := family.Script("admission-exit")
	c := family.Perform(t, s)
	n := slices.IndexFunc(c.Events, func(e procedure.Event) bool {
		return e.Type == procedure.TaskAnswered && wt.Payload[procedure.Answered](e).Stage == "decision"
	})
	_, err := family.Foresee(t.Context(), c, s.Filing, n, c.Events[n].At)
	require.NoError(t, err)
	c.Street = "XW-09"
	_, err = family.Foresee(t.Context(), c, s.Filing, n, c.Events[n].At)
	require.ErrorIs(t, err, forecast.ErrDiffers)
}

// TestForecast_ReleasesItsMemory: nothing refers to a request's context once its forecast has ended.
func TestForecast_ReleasesItsMemory(t *testing.T) {
	t.Parallel()
	type key struct{}
	c := wt.New(t, "2026-09-07 09:00")
	var values []weak.Pointer[[64]byte]
	for range 10 {
		value := new([64]byte)
		values = append(values, weak.Make(value))
		_, err := family.Foresee(context.WithValue(t.Context(), key{}, value), c, sample(), 0, c.Now())
		require.NoError(t, err)
	}
	require.Eventually(t, func() bool {
		runtime.GC()
		return !slices.ContainsFunc(values, func(p weak.Pointer[[64]byte]) bool { return p.Value() != nil })
	}, 30*time.Second, 50*time.Millisecond)
}
