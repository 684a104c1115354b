package caseapi_test

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/consent"
	"gongzhi/internal/polls/votetest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/internal/record"
	"gongzhi/rules"
	"gongzhi/server/admin"
	"gongzhi/server/servertest"
)

func TestForecastRefusals(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	c, path := w.As("clerk"), "/cases/XW-ZR-2026-014/forecast"
	on := func(day string) string { return `{"assumed":[{"step":"review#1","day":"` + day + `"}]}` }
	require.Equal(t, "2026-09-21",
		servertest.Read[schedule.Forecast](t, c.Do(http.MethodPost, path, on("2026-09-21"))).End)
	servertest.RefusedWith(t, c.Do(http.MethodPost, path, on("2026-09-20")), 422, "forecast.past")
	require.Equal(t, 422, c.Do(http.MethodPost, path, on("2026-09-31")).Code)
	servertest.RefusedWith(t, c.Do(http.MethodPost, "/procedures/admission/forecast", `{"form":{"title":"商户扫码率"}}`),
		422, "case.blocked")
	w.App.CaseAPI.Forecaster = nil
	require.Equal(t, 404, c.Do(http.MethodPost, path, `{}`).Code)
	w.CloseCase(servertest.SampleNumber, procedure.Completed)
	servertest.RefusedWith(t, c.Do(http.MethodPost, path, `{}`), 409, procedure.CaseOver().Code)
}

func TestNewPackLeavesRunningCases(t *testing.T) {
	t.Parallel()
	administrator := votetest.New(t).As("admin")
	same := servertest.Read[admin.PackChanges](t,
		administrator.Do(http.MethodPost, "/rules/preview", votetest.PackWith(nil)))
	require.NotEmpty(t, same.Name)
	require.Empty(t, same.Figures)
	require.Empty(t, same.Cases)

	v := servertest.Read[admin.PackChanges](t, administrator.Do(http.MethodPost, "/rules/preview",
		votetest.PackWith(map[string]int64{consent.VotingPeriod: 45})))
	require.Len(t, v.Figures, 1)
	require.Equal(t, "30 日 45 日", v.Figures[0].Was+" "+v.Figures[0].Is)
	require.Equal(t, []admin.PinnedCase{
		{Number: servertest.PollNumber, Title: "听雨花园外墙改造", Figures: v.Figures},
	}, v.Cases)
	servertest.RefusedWith(t, administrator.Do(http.MethodPost, "/rules/preview", admin.PackText{Text: "{"}), 422,
		rules.CodePackInvalid)
}

func TestWhereCasesStand(t *testing.T) {
	t.Parallel()
	w := votetest.New(t)
	w.Record(servertest.PollNumber, procedure.StageEntered, procedure.Entered{
		Stage:   consent.Roll.Name,
		Segment: consent.Roll.Segment,
		Round:   1,
	})

	for login, n := range map[string]int{"director": 1, "stranger": 0} {
		got := servertest.Read[[]record.Standing](t,
			w.As(login).Do(http.MethodGet, "/procedures/consent/standing", nil))
		require.Len(t, got, len(consent.Procedure().Segments()))
		require.Contains(t, got, record.Standing{Segment: consent.Roll.Segment, Cases: n})
	}

	servertest.RefusedWith(t, w.As("director").Do(http.MethodGet, "/procedures/none/standing", nil), 404,
		"procedure.not_found")
}
