package opsapi_test

import (
	"context"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/server/opsapi"
	"gongzhi/server/servertest"
)

const (
	caseRemedies = "/cases/" + servertest.SampleNumber + "/remedies"
	proposedEnd  = `{"remedy":"terminate","reason":"重复立项"}`
	agreed       = `{"reason":"属实"}`
)

func TestCaseRemedy_NeedsASecondPerson(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	first, second := w.As("operator"), w.As("inspector")
	propose := func() string {
		return "/remedies/" +
			servertest.Read[opsapi.RemedyResult](t, first.Do(http.MethodPost, caseRemedies, proposedEnd)).Pending
	}
	proposal := propose()
	servertest.RefusedWith(t, first.Do(http.MethodPost, caseRemedies, proposedEnd), 409, "remedy.proposed")
	servertest.Expect(t, 409, first.Do(http.MethodPost, proposal+"/confirm", agreed))
	servertest.Expect(t, 403, w.As("admin").Do(http.MethodPost, proposal+"/confirm", agreed))
	servertest.Expect(t, 204, second.Do(http.MethodPost, proposal+"/decline", agreed))
	require.Empty(t, w.Sent)

	require.True(t,
		servertest.Read[opsapi.RemedyResult](t, second.Do(http.MethodPost, propose()+"/confirm", agreed)).Mended)
	require.Len(t, w.Sent, 1)
	require.Equal(t, procedure.ActTerminate, w.Sent[0].Action)
	require.Equal(t, "operator", w.Sent[0].Actor.User)
	require.NotEmpty(t, w.Sent[0].SecondPerson)
}

func TestCaseRemedy_IsCheckedBeforeItIsProposed(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	c := w.As("operator")
	order := func(remedy, task, to string) servertest.Object {
		return servertest.Object{"remedy": remedy, "reason": "材料有误", "task": task, "return_to": to, "mode": "straight"}
	}
	servertest.Expect(t, 404, c.Do(http.MethodPost, caseRemedies, order("send_back", "XW-ZR-2026-015.3", "file")))
	servertest.Expect(t, 422, c.Do(http.MethodPost, caseRemedies, order("send_back", w.TaskID, "moon")))
	servertest.Expect(t, 422, c.Do(http.MethodPost, caseRemedies, order("terminate", w.TaskID, "file")))
	servertest.Expect(t, 422, c.Do(http.MethodPost, caseRemedies, `{"remedy":"suspend","reason":"待查"}`))
	servertest.Expect(t, 200, c.Do(http.MethodPost, caseRemedies, order("send_back", w.TaskID, "file")))
	list := servertest.Read[[]opsapi.ProposalView](t, w.As("inspector").Do(http.MethodGet, "/remedies", nil))
	require.Len(t, list, 1)
	require.True(t, list[0].MayDecide)
	require.Equal(t, "退回到「申请」，补办后直达本环节", list[0].Details)
}

// newWorldAccusing returns a world whose sample case names a user as a party.
func newWorldAccusing(t *testing.T, user string) *servertest.World {
	accusing := servertest.Intake()
	accusing.Parties = func(context.Context, []byte) ([]procedure.Party, error) {
		return []procedure.Party{{Kind: "accused", User: user}}, nil
	}
	w := servertest.New(t, func(o *servertest.Config) { o.Intakes["admission"] = accusing })
	w.Kind.Stages[0].Excludes = []procedure.PartyKind{"candidate"} // so the stage itself does not exclude him
	return w
}

func TestCaseRemedy_IsRefusedToAPartyThatTheFormNames(t *testing.T) {
	t.Parallel()
	w := newWorldAccusing(t, "operator")
	servertest.RefusedWith(t, w.As("operator").Do(http.MethodPost, caseRemedies, proposedEnd), 403, "case.recused")
	const back = `{"action":"send_back","opinion":"材料有误","return_to":"file","mode":"straight"}`
	servertest.RefusedWith(t, w.As("operator").Do(http.MethodPost, w.TaskPath(w.TaskID)+"/actions", back), 403,
		"case.recused")
}

func TestCaseRemedy_HasNoWayAroundTheSecondPerson(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	for path, action := range map[string]string{
		"/cases/" + servertest.SampleNumber: `{"action":"terminate","opinion":"重复立项"}`,
		w.TaskPath(w.TaskID):                `{"action":"send_back","opinion":"材料有误","return_to":"file","mode":"straight"}`,
	} {
		r := w.As("operator").Do(http.MethodPost, path+"/actions", action)
		servertest.RefusedWith(t, r, 403, "action.needs_review")
	}
	require.Empty(t, w.Sent)
}

func TestCaseRemedy_AsksNoPartyToConfirm(t *testing.T) {
	t.Parallel()
	for accused, asked := range map[string]int{"inspector": 0, "clerk": 1} {
		w := newWorldAccusing(t, accused)
		before := w.Rows("outbox")
		servertest.Expect(t, 200, w.As("operator").Do(http.MethodPost, caseRemedies, proposedEnd))
		require.Len(t, w.DutiesOf("inspector"), asked)
		require.Equal(t, asked, w.Rows("outbox")-before)
	}
}

func TestCaseRemedy_LapsesWithItsTaskOrCase(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	back := servertest.Object{
		"remedy":    "send_back",
		"reason":    "材料有误",
		"task":      w.TaskID,
		"return_to": "file",
		"mode":      "straight",
	}

	servertest.Expect(t, 200, w.As("operator").Do(http.MethodPost, caseRemedies, back))
	servertest.Expect(t, 200, w.As("operator").Do(http.MethodPost, caseRemedies, proposedEnd))
	require.Len(t, w.DutiesOf("inspector"), 2)
	w.AgreeTask(w.TaskID, "clerk")
	require.Len(t, w.DutiesOf("inspector"), 1)

	w.CloseCase(servertest.SampleNumber, procedure.Completed)
	require.Empty(t, w.DutiesOf("inspector"))
	list := servertest.Read[[]opsapi.ProposalView](t, w.As("inspector").Do(http.MethodGet, "/remedies", nil))
	require.Contains(t, list[0].WhyNot, "已失效")
}

func TestBatch_SkipsTheCaseOfItsSecondPerson(t *testing.T) {
	t.Parallel()
	w := newWorldAccusing(t, "inspector")
	first := w.As("operator")
	b := w.Make(first, `{"cases":{"kind":"admission"},"remedy":"terminate","reason":"区划调整。"}`)
	b = servertest.Read[opsapi.BatchView](t,
		w.As("inspector").Do(http.MethodPost, "/batches/"+b.ID+"/confirm", `{"version":1,"reason":"同意"}`))
	carry(w, w.Decide(first, b, "run"))
	require.Empty(t, w.Sent)
	require.Equal(t, ops.ItemSkipped, itemsOf(w, first, b)[0].State)
}

func TestAbandon_IsRefusedToAParty(t *testing.T) {
	t.Parallel()
	const abandon = `{"remedy":"abandon","reason":"损坏","version":1}`
	remediesOf := func(w *servertest.World, numbers ...string) string {
		return "/incidents/" + w.Stuck(ops.Disagree, "", numbers...) + "/remedies"
	}
	proposeAndConfirm := func(w *servertest.World, numbers ...string) int {
		proposed := servertest.Read[opsapi.RemedyResult](t,
			w.As("operator").Do(http.MethodPost, remediesOf(w, numbers...), abandon))
		return w.As("inspector").Do(http.MethodPost, "/remedies/"+proposed.Pending+"/confirm", agreed).Code
	}
	require.Equal(t, 403, proposeAndConfirm(newWorldAccusing(t, "inspector"), servertest.SampleNumber))

	w := newWorldAccusing(t, "operator")
	servertest.RefusedWith(t, w.As("operator").Do(http.MethodPost, remediesOf(w, servertest.SampleNumber), abandon),
		409, "remedy.impossible")
}
