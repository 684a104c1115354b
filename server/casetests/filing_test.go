package casetests

import (
	"errors"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
	"gongzhi/server/servertest"
)

func TestFiling(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	c := w.As("clerk")
	d := servertest.Read[record.Draft](t,
		c.Do(http.MethodPost, "/drafts", `{"kind":"admission","title":"x","form":{}}`))
	p := servertest.RefusedWith(t,
		c.Do(http.MethodPost, "/cases", `{"kind":"admission","form":{"title":"商户扫码率 95%"},"draft":"`+d.ID+`"}`),
		422,
		"case.blocked",
	)
	require.Equal(t, []rest.ProblemError{
		{Path: "form.title", Code: "list.negative", Message: "属于负面清单第 20 项，不得要求社区承担。"},
	}, p.Errors)
	require.Empty(t, w.Commands())
	require.Equal(t, 1, w.Rows("drafts"))

	check := servertest.Read[hook.Check](t,
		c.Do(http.MethodPost, "/procedures/admission/check", `{"form":{"title":"商户扫码率 95%"}}`))
	require.False(t, check.OK)
	check = servertest.Read[hook.Check](t,
		c.Keyed("", http.MethodPost, "/procedures/admission/check", `{"form":{}}`))
	require.True(t, check.OK)
	require.Equal(t, int64(4_800_000), check.Money.TotalFen)

	key := servertest.NewKey()
	body := `{"kind":"admission","form":{"title":"摸底"},"draft":"` + d.ID + `"}`
	r := c.Keyed(key, http.MethodPost, "/cases", body)
	require.Equal(t, 201, r.Code, r.Body.String())
	first := servertest.Read[cases.FilingResult](t, r)
	require.Equal(t, "XW-ZR-2026-015", first.Number)
	require.Zero(t, w.Rows("drafts"), "the draft is used up")
	f := w.Sent[0].Filing
	require.Equal(t, "XW", f.District)
	require.Equal(t, key, f.Command)
	require.Equal(t, "clerk", f.Initiator.User)
	require.Equal(t, first.Number,
		servertest.Read[cases.FilingResult](t, c.Keyed(key, http.MethodPost, "/cases", body)).Number)
	require.Equal(t, 2, w.Rows("cases"))
	require.Len(t, w.Sent, 1)

	w.OnSend = func(record.Command) error { return errors.New("no engine") }
	r = c.Do(http.MethodPost, "/cases", `{"kind":"admission","form":{}}`)
	require.Equal(t, 202, r.Code, r.Body.String())
	late := servertest.Read[cases.FilingResult](t, r)
	require.NotEmpty(t, late.Where)
	require.NotEmpty(t, late.Number)
	require.NotContains(t, r.Body.String(), "no engine")
}

func TestANamesakeIsNotNamedByAnotherPost(t *testing.T) {
	t.Parallel()
	for twoPosts, want := range map[bool]string{false: "示例-郑八（社区主任）", true: "示例-郑八（director）"} {
		w := servertest.New(t)
		w.Kind.Initiator = procedure.CommunityDirector
		w.Hires("namesake", "示例-郑八", "0101", procedure.Witness)
		if twoPosts {
			w.AlsoHolds("director", "0101", procedure.PartySecretary)
		}
		servertest.Expect(t, http.StatusCreated,
			w.As("director").Do(http.MethodPost, "/cases", `{"kind":"admission","form":{}}`))
		require.Equal(t, want, w.Sent[0].Filing.Initiator.Name)
	}
}

// withThreeVersions gives the sample procedure two earlier versions of its steps, and a field with a default.
func withThreeVersions(w *servertest.World) {
	w.Kind.Schema = []byte(`{"properties": {"version": {"title": "版本"}, "title": {}, "hidden": {"default": true}}}`)
	w.Kind = w.Kind.WithVersions(procedure.Versions{{"two reviews"}, {"no copy"}}, nil)
}

func TestANewCaseGetsTodaysStepsAndTheDefaults(t *testing.T) {
	t.Parallel()
	for sent, stored := range map[string]string{
		`{}`:                           `{"version":3,"hidden":true}`,
		`{"version":3,"hidden":false}`: `{"version":3,"hidden":false}`,
	} {
		w := servertest.New(t)
		withThreeVersions(w)

		r := w.As("clerk").Do(http.MethodPost, "/cases", `{"kind":"admission","form":`+sent+`}`)

		form, err := w.Reader().CaseForm(t.Context(), servertest.Read[cases.FilingResult](t, r).Number)
		require.NoError(t, err)
		require.JSONEq(t, stored, string(form))
	}
}

func TestEarlierStepsCannotBeAskedFor(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	withThreeVersions(w)
	const form = `"form":{"version":2}`

	for path, body := range map[string]string{
		"/cases":                         `{"kind":"admission",` + form + `}`,
		"/procedures/admission/check":    `{` + form + `}`,
		"/procedures/admission/forecast": `{` + form + `}`,
	} {
		servertest.RefusedWith(t, w.As("clerk").Do(http.MethodPost, path, body), 422, "form.version")
	}
	require.Empty(t, w.Commands())
}

func TestADraftOfAnEarlierReleaseOpensAsTodaysForm(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	withThreeVersions(w)
	c := w.As("clerk")
	saved := servertest.Read[record.Draft](t, c.Do(http.MethodPost, "/drafts",
		`{"kind":"admission","title":"摸底","form":{"title":"摸底","version":2,"former_switch":true}}`))

	opened := servertest.Read[record.Draft](t, c.Do(http.MethodGet, "/drafts/"+saved.ID, nil))

	require.JSONEq(t, `{"title":"摸底"}`, string(opened.Form))
}
