package caseapi_test

import (
	"encoding/json"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/cases/preparations"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/caseapi"
	"gongzhi/server/servertest"
)

// holdsOnly replaces the post of a user by a custom post with some duties.
func holdsOnly(w *servertest.World, login, unit, title string, duties ...procedure.Role) {
	c := record.CustomPost{ID: "c-" + login, Owner: "XW", Title: title, Duties: duties}
	w.Leaves(login)
	require.NoError(w.T, w.ApplyStaffing(w.T.Context(), record.Staffing{
		Custom: []record.CustomPost{c},
		Posts:  c.Appoint(record.Post{User: login, Unit: unit, From: "2026-01-01"}),
	}))
}

func deskOf(t *testing.T, c *servertest.Client) cases.PreparationDesk {
	return servertest.Read[cases.PreparationDesk](t, c.Do(http.MethodGet, "/preparations", nil))
}

func TestPreparedFiling(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	holdsOnly(w, "street", "XW-TJ", "科员", procedure.Assistant)
	holdsOnly(w, "street2", "XW-TJ", "科长", procedure.DepartmentClerk)
	w.Uploaded(servertest.Attachment("f9", "street"))
	w.Blobs["sha"] = []byte("内容")
	assistant := w.As("street")
	signer := w.As("street2")
	second := w.As("clerk")
	outsider := w.As("member")
	filing := cases.PreparedFiling{Kind: "admission", Form: json.RawMessage(`{"title":"摸底"}`), Files: []string{"f9"}}
	card := servertest.Read[[]caseapi.ProcedureCard](t, assistant.Do(http.MethodGet, "/procedures", nil))[0]
	require.Equal(t, []bool{false, true}, []bool{card.MayStart, card.MayPrepare})
	require.Equal(t, 200,
		assistant.Do(http.MethodPost, "/procedures/admission/check", caseapi.CheckInput{Form: filing.Form}).Code)
	servertest.RefusedWith(t, assistant.Do(http.MethodPost, "/cases", filing), 403, "case.not_initiator")
	servertest.RefusedWith(t, outsider.Do(http.MethodPost, "/preparations", filing), 403, "preparation.no_signer")
	require.Equal(t, 404, signer.Do(http.MethodGet, "/attachments/f9", nil).Code)

	p := servertest.Read[preparations.PreparationView](t, assistant.Do(http.MethodPost, "/preparations", filing))
	path := "/preparations/" + p.ID
	submit := cases.CaseInput{
		Kind:        "admission",
		Form:        filing.Form,
		Files:       filing.Files,
		Preparation: &cases.PreparationRef{ID: p.ID, Version: p.Version},
	}
	require.Len(t, deskOf(t, signer).Items, 1)
	require.Equal(t, "/launch/admission?preparation="+p.ID, w.DutiesOf("street2")[0].Page)
	require.Empty(t, w.DutiesOf("street"))
	require.Equal(t, 200, signer.Do(http.MethodGet, "/attachments/f9", nil).Code)
	require.Equal(t, 404, outsider.Do(http.MethodGet, path, nil).Code)
	servertest.RefusedWith(t, assistant.Do(http.MethodPost, "/cases", submit), 404, "preparation.not_found")
	servertest.RefusedWith(t, signer.Do(http.MethodDelete, path, nil), 403, "preparation.not_own")
	servertest.RefusedWith(t, assistant.Do(http.MethodPost, path+"/return", `{"reason":"改"}`), 403,
		"preparation.not_signer")
	servertest.RefusedWith(t, signer.Do(http.MethodPost, path+"/return", `{"reason":" "}`), 422, "opinion.required")
	require.Equal(t, 204, signer.Do(http.MethodPost, path+"/return", `{"reason":"补上依据"}`).Code)
	require.Empty(t, deskOf(t, signer).Items)
	require.Empty(t, w.DutiesOf("street2"))
	returned := deskOf(t, assistant).Items[0]
	require.Equal(t, "补上依据", returned.Reason)

	filing.Replaces = &cases.PreparationRef{ID: p.ID, Version: returned.Version}
	p = servertest.Read[preparations.PreparationView](t, assistant.Do(http.MethodPost, "/preparations", filing))
	servertest.RefusedWith(t, signer.Do(http.MethodPost, "/cases", submit), 409, "preparation.stale")
	require.Empty(t, w.Sent)
	submit.Preparation.Version = p.Version
	filed := signer.Do(http.MethodPost, "/cases", submit)
	require.Equal(t, 201, filed.Code, filed.Body.String())
	require.Equal(t, "示例-吴七（科长，示例-周六 代拟）", w.Sent[0].Filing.Initiator.Title())
	require.Equal(t, 201, signer.Do(http.MethodPost, "/cases", submit).Code, "a repeated request")
	servertest.RefusedWith(t, second.Do(http.MethodPost, "/cases", submit), 409, "preparation.submitted")
	servertest.RefusedWith(t, assistant.Do(http.MethodDelete, path, nil), 409, "preparation.submitted")
	require.Len(t, w.Commands(), 1)
	require.Empty(t, servertest.Read[preparations.PreparationView](t, assistant.Do(http.MethodGet, path, nil)).Content)
}

func TestPreparedAnswer(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	holdsOnly(w, "street", "XW-CZ", "科员", procedure.Assistant)
	holdsOnly(w, "street2", "XW-CZ", "干事", procedure.Assistant)
	holdsOnly(w, "witness", "XW-CZ", "局长", procedure.UnitReader)
	holdsOnly(w, "committee", "XW-CZ", "出纳")
	assistant := w.As("street")
	signer := w.As("member")
	reader := w.As("witness")
	task := w.TaskPath(w.TaskID)
	answer := cases.TaskAction{Action: procedure.ActAnswer, Answer: procedure.Agree, Opinion: "经费已落实"}
	require.Len(t, deskOf(t, assistant).Tasks, 1)
	require.True(t,
		servertest.Read[cases.CaseDetail](t, assistant.Do(http.MethodGet, task+"/preparation", nil)).Actions[0].Allowed)
	require.Equal(t, 403, assistant.Do(http.MethodPost, task+"/actions", answer).Code)
	require.Equal(t, 404, w.As("committee").Do(http.MethodGet, task, nil).Code, "a post without duties reads nothing")
	servertest.RefusedWith(t, reader.Do(http.MethodPut, task+"/preparation", answer), 403, "preparation.not_assistant")
	servertest.RefusedWith(t, reader.Do(http.MethodPost, task+"/actions", `{"action":"urge"}`), 403, "post.read_only")
	servertest.RefusedWith(t,
		signer.Do(http.MethodPost, task+"/actions",
			`{"action":"transfer","opinion":"请办","target":{"unit":"XW-CZ","user":"witness"}}`),
		422,
		"target.read_only",
	)
	servertest.RefusedWith(t, assistant.Do(http.MethodPut, task+"/preparation", `{"action":"urge"}`), 422,
		"preparation.action")
	servertest.RefusedWith(t,
		assistant.Do(http.MethodPut, task+"/preparation", `{"action":"answer","answer":"object"}`),
		422,
		"opinion.required",
	)

	require.Equal(t, 200, assistant.Do(http.MethodPut, task+"/preparation", answer).Code)
	servertest.RefusedWith(t, w.As("street2").Do(http.MethodPut, task+"/preparation", answer), 409, "preparation.taken")
	require.Empty(t, deskOf(t, assistant).Tasks)
	require.Empty(t, w.Sent)
	p := servertest.Read[cases.TaskDetail](t, signer.Do(http.MethodGet, task, nil)).Task.Preparation
	require.Equal(t, "经费已落实", p.Content.Opinion)
	answer.Preparation = &cases.PreparationRef{ID: p.ID, Version: p.Version + 1}
	servertest.RefusedWith(t, signer.Do(http.MethodPost, task+"/actions", answer), 409, "preparation.stale")
	answer.Preparation.Version = p.Version
	require.Equal(t, 200, signer.Do(http.MethodPost, task+"/actions", answer).Code)
	require.Equal(t, "示例-李四（示例-周六 代拟）", w.Sent[0].Actor.Title())
	require.Equal(t, record.PreparationSubmitted, deskOf(t, assistant).Items[0].State)
}

func TestCheckNamesVacantPosts(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	check := func() string {
		return w.As("clerk").Do(http.MethodPost, "/procedures/admission/check", `{"form":{"title":"摸底"}}`).Body.String()
	}
	w.Kind.Stages = []procedure.Stage{
		{Title: "会审", Seat: procedure.Seat{Role: procedure.AdmissionMember, Where: procedure.AtDistrict}},
	}
	require.NotContains(t, check(), "seat.vacant")
	w.Leaves("member")
	w.Shuts("colleague")
	require.Contains(t, check(), "区财政局尚未任命联审成员")
	require.Contains(t, check(), `"ok":true`)
}
