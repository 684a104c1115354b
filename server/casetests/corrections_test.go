package casetests

import (
	"encoding/json"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/server/servertest"
)

func TestCorrection_TheReasonComesFirst(t *testing.T) {
	t.Parallel()
	w := servertest.Supplementing(t)
	d := servertest.Read[cases.TaskDetail](t,
		w.As("clerk").Do(http.MethodGet, w.TaskPath(servertest.SupplementID), nil))
	require.Equal(t, &cases.Asked{By: "示例-李四", How: "退回补正", Text: "事项写得不清", Disputed: []string{"title"}}, d.Task.Asked)
	require.True(t, d.Actions[0].Needs.Form)
}

// Whoever is asked for an opinion (加签) is told by whom and what, before all else that led to the task.
func TestAddedSigner_TheQuestionComesFirst(t *testing.T) {
	t.Parallel()
	w := servertest.Supplementing(t)
	signer := servertest.SupplementTask()
	signer.Task = servertest.SampleNumber + ".11"
	signer.Parent, signer.Added = w.TaskID, "before"
	adding := servertest.NewCommand("member", servertest.SampleNumber)
	adding.Opinion = "请看依据是否充分"
	w.RecordCommand(adding, procedure.TaskOpened, signer)
	d := servertest.Read[cases.TaskDetail](t, w.As("clerk").Do(http.MethodGet, w.TaskPath(signer.Task), nil))
	require.Equal(t, &cases.Asked{By: "示例-李四", How: procedure.ActAddBefore.Title(), Text: "请看依据是否充分"}, d.Task.Asked)
}

func TestCorrection_OfTheApplicationItself(t *testing.T) {
	t.Parallel()
	w := servertest.Supplementing(t)
	path := w.TaskPath(servertest.SupplementID)
	submit := func(form string) map[string]any {
		body := map[string]any{"action": "answer", "answer": "submit", "opinion": "已更正"}
		if form != "" {
			body["form"] = json.RawMessage(form)
		}
		return body
	}
	c := w.As("clerk")
	// It is judged as a new one is, while it is typed and when it is sent; what followed from the first
	// cannot be changed.
	check := servertest.Read[hook.Check](t, c.Do(http.MethodPost, path+"/check", `{"form":{"title":"扫码率"}}`))
	require.False(t, check.OK)
	servertest.RefusedWith(t, c.Do(http.MethodPost, path+"/actions", submit(`{"title":"扫码率"}`)), 422, "case.blocked")
	p := servertest.RefusedWith(t, c.Do(http.MethodPost, path+"/actions", submit(`{"title":"x","urgent":true}`)), 422,
		"case.blocked")
	require.Equal(t, "form.urgent", p.Errors[0].Path)
	servertest.RefusedWith(t, w.As("member").Do(http.MethodPost, path+"/check", `{"form":{}}`), 403, "task.not_holder")
	servertest.RefusedWith(t, w.As("member").Do(http.MethodPost, w.TaskPath(w.TaskID)+"/check", `{"form":{}}`), 422,
		"form.unexpected")
	servertest.RefusedWith(t,
		w.As("member").Do(http.MethodPost, w.TaskPath(w.TaskID)+"/actions", map[string]any{
			"action": "answer",
			"answer": "agree",
			"form":   json.RawMessage(`{}`),
		}),
		422,
		"form.unexpected",
	)
	require.Empty(t, w.Sent)

	require.Equal(t, 200, c.Do(http.MethodPost, path+"/actions", submit(`{"title":"网点登记","urgent":false}`)).Code)
	require.Equal(t, &procedure.Amended{Title: "摸底登记", Facts: []byte(`{}`), Base: w.Sent[0].Head}, w.Sent[0].Amended)
	require.JSONEq(t, `{"title":"网点登记"}`, string(w.Sent[0].Fields))
	for _, same := range []string{"", `{"title":"x"}`} { // who changes nothing sends words and files, as ever
		require.Equal(t, 200, c.Do(http.MethodPost, path+"/actions", submit(same)).Code)
		require.Nil(t, w.Sent[len(w.Sent)-1].Amended)
	}
}

func TestCorrection_NamesWhatIsDisputed(t *testing.T) {
	t.Parallel()
	w := servertest.Supplementing(t)
	c := w.As("member")
	path := w.TaskPath(w.TaskID) + "/actions"

	body := map[string]any{
		"action":   "answer",
		"answer":   "supplement",
		"opinion":  "请更正",
		"disputed": []string{"nothing"},
	}

	servertest.RefusedWith(t, c.Do(http.MethodPost, path, body), 422, "disputed.unexpected")
	body["disputed"] = []string{"title"}
	require.Equal(t, 200, c.Do(http.MethodPost, path, body).Code)
	require.JSONEq(t, `{"disputed":["title"]}`, string(w.Sent[0].Fields))
	body["answer"] = "agree"
	servertest.RefusedWith(t, c.Do(http.MethodPost, path, body), 422, "disputed.unexpected")
}
