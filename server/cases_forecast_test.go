package server

import (
	"context"
	"encoding/json"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/procedure/consent"
	"gongzhi/rules"
)

// foreseeing ends a case on the day that is assumed last. Real forecasts are tested with the workflows.
type foreseeing struct{}

func (foreseeing) Forecast(_ context.Context, f procedure.Filing, _ json.RawMessage, assumed []procedure.Assumption) (out procedure.Forecast, _ error) {
	for _, a := range assumed {
		out.End = a.Day.String()
	}
	return out, nil
}

func forecastSamples() map[string]sample {
	return map[string]sample{
		"caseForecast": {path: "/cases/XW-ZR-2026-014/forecast", by: "clerk", body: `{}`},
		"formForecast": {path: "/procedures/admission/forecast", by: "clerk", body: `{"form":{}}`},
		"previewRules": {path: "/rules/preview", by: "admin", body: packWith(nil)},
	}
}

// packWith is the request about the pack of votes with other figures.
func packWith(figures map[string]int64) string {
	pack, _ := rules.Load(consent.PackID)
	pack.Base = ""
	file, _ := json.Marshal(pack.WithValues(figures))
	body, _ := json.Marshal(PackText{string(file)})
	return string(body)
}

func TestForecastRefusals(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	c, path := w.as("clerk"), "/cases/XW-ZR-2026-014/forecast"
	on := func(day string) string { return `{"assumed":[{"step":"review#1","day":"` + day + `"}]}` }
	require.Equal(t, "2026-09-21", read[procedure.Forecast](t, c.do(http.MethodPost, path, on("2026-09-21"))).End)
	refusedWith(t, c.do(http.MethodPost, path, on("2026-09-20")), 422, "forecast.past")
	require.Equal(t, 422, c.do(http.MethodPost, path, on("2026-09-31")).Code)
	refusedWith(t, c.do(http.MethodPost, "/procedures/admission/forecast", `{"form":{"title":"商户扫码率"}}`), 422, "case.blocked")
	w.s.Forecaster = nil
	require.Equal(t, 404, c.do(http.MethodPost, path, `{}`).Code)
	kase := w.cases["XW-ZR-2026-014"]
	kase.State = procedure.Completed
	w.cases[kase.Number] = kase
	refusedWith(t, c.do(http.MethodPost, path, `{}`), 409, procedure.CaseOver().Code)
}

func TestNewPackLeavesRunningCases(t *testing.T) {
	t.Parallel()
	admin := newVoting(t).as("admin")
	same := read[PackChanges](t, admin.do(http.MethodPost, "/rules/preview", packWith(nil)))
	require.NotEmpty(t, same.Name)
	require.Empty(t, same.Figures)
	require.Empty(t, same.Cases)
	v := read[PackChanges](t, admin.do(http.MethodPost, "/rules/preview", packWith(map[string]int64{consent.VotingPeriod: 45})))
	require.Len(t, v.Figures, 1)
	require.Equal(t, "30 日 45 日", v.Figures[0].Was+" "+v.Figures[0].Is)
	require.Equal(t, []PinnedCase{{pollNumber, "听雨花园外墙改造", v.Figures}}, v.Cases)
	refusedWith(t, admin.do(http.MethodPost, "/rules/preview", PackText{"{"}), 422, rules.CodePackInvalid)
}

func TestWhereCasesStand(t *testing.T) {
	t.Parallel()
	w := newVoting(t)
	w.happens(procedure.StageEntered, procedure.Entered{Stage: consent.Roll.Name, Segment: consent.Roll.Segment, Round: 1})
	for login, n := range map[string]int{"director": 1, "stranger": 0} {
		got := read[[]record.Standing](t, w.as(login).do(http.MethodGet, "/procedures/consent/standing", nil))
		require.Len(t, got, len(consent.Procedure().Segments))
		require.Contains(t, got, record.Standing{Segment: consent.Roll.Segment, Cases: n})
	}
	refusedWith(t, w.as("director").do(http.MethodGet, "/procedures/none/standing", nil), 404, "procedure.not_found")
}
