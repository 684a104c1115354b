package feedback_test

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/feedback"
	"gongzhi/server/servertest"
)

func write(c *servertest.Client, desk record.FeedbackDesk, about, text string) *httptest.ResponseRecorder {
	return c.Do(http.MethodPost, "/me/feedback", feedback.FeedbackInput{
		Kind:  "complaint",
		Desk:  desk,
		About: about,
		Text:  text,
	})
}

func written(c *servertest.Client, desk record.FeedbackDesk, about string) string {
	c.T.Helper()
	r := write(c, desk, about, " 重置密码\n等了一个星期 ")
	require.Equal(c.T, http.StatusCreated, r.Code, r.Body.String())
	return servertest.Read[feedback.FeedbackView](c.T, r).ID
}

func answer(c *servertest.Client, id string) *httptest.ResponseRecorder {
	return c.Do(http.MethodPost, "/feedback/"+id+"/answer", feedback.FeedbackAnswer{Text: "已经查明\n今后当天办"})
}

func list(c *servertest.Client, path string) []feedback.FeedbackView {
	c.T.Helper()
	return servertest.ReadOK[record.Page[feedback.FeedbackView]](c.T, c.Do(http.MethodGet, path, nil)).Items
}

// told returns who has messages of a kind in the outbox, once for each message.
func told(w *servertest.World, kind notify.Kind) (users []string) {
	w.T.Helper()
	err := w.Store.DB().Read(w.T.Context()).
		Table("outbox").
		Where("body LIKE ?", `%"kind":"`+string(kind)+`"%`).
		Order("user_id").
		Pluck("user_id", &users).Error
	require.NoError(w.T, err)
	return users
}

func TestFeedbackIsAnsweredOnce(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	clerk, admin := w.As("clerk"), w.As("admin")
	servertest.RefusedWith(t, write(clerk, record.DeskAdmin, "", "\u3000。"), 422, "feedback.blank")
	require.Equal(t, 422, write(clerk, record.DeskAdmin, "", strings.Repeat("长", 2001)).Code)
	id := written(clerk, record.DeskAdmin, "")
	require.Equal(t, []string{"admin"}, told(w, notify.Feedback))
	require.Equal(t, "重置密码\n等了一个星期", list(admin, "/feedback")[0].Text)
	require.EqualValues(t, 1,
		servertest.Read[feedback.FeedbackCount](t, admin.Do(http.MethodGet, "/feedback/count", nil)).Waiting)
	require.Equal(t, 404, admin.Do(http.MethodDelete, "/me/feedback/"+id, nil).Code, "only its writer withdraws it")

	require.Equal(t, 204, answer(admin, id).Code)
	servertest.RefusedWith(t, answer(admin, id), 409, "feedback.closed")
	servertest.RefusedWith(t, clerk.Do(http.MethodDelete, "/me/feedback/"+id, nil), 409, "feedback.closed")
	own := list(clerk, "/me/feedback")[0]
	require.Equal(t, record.FeedbackAnswered, own.State)
	require.Equal(t, "已经查明\n今后当天办", own.Answer)
	require.Equal(t, "示例-陈十（星梧区·系统管理）", own.AnsweredBy)
	require.Equal(t, []string{"clerk"}, told(w, notify.FeedbackAnswer))
	require.Empty(t, list(admin, "/feedback"))
	require.Len(t, list(admin, "/feedback?state=answered"), 1)

	log, err := w.Store.AuditEntries(t.Context(), record.AuditFilter{Kind: record.AuditFeedback, Limit: 10})
	require.NoError(t, err)
	require.Equal(t, []string{"admin", "答复投诉建议", "clerk", "提交投诉建议"}, []string{
		log.Items[0].By.User,
		log.Items[0].What,
		log.Items[1].By.User,
		log.Items[1].What,
	})
}

func TestWhoReadsFeedback(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.Hires("neighbour", "示例-邻区", "HC", procedure.Supervision)

	w.Hires("city", "示例-市督", "YT", procedure.Supervision)
	require.NoError(t, w.Store.SavePost(t.Context(), record.Post{
		ID:   "own",
		User: "admin",
		Unit: "XW",
		Role: procedure.Supervision,
		From: "2026-01-01",
	}))

	clerk := w.As("clerk")
	id := written(clerk, record.DeskOversight, "auditor")
	require.Equal(t, []string{"inspector"}, told(w, notify.Feedback),
		"the city is not told while the district has somebody")
	for login, reads := range map[string]bool{
		"inspector": true,
		"city":      true,
		"auditor":   false,
		"admin":     false,
		"neighbour": false,
	} {
		c := w.As(login)
		require.Equal(t, reads, len(list(c, "/feedback")) == 1, login)
		if !reads {
			require.Equal(t, 404, answer(c, id).Code, login)
		}
	}

	inspector := w.As("inspector")
	require.Equal(t, 404, answer(inspector, written(inspector, record.DeskOversight, "")).Code, "his own")
	servertest.RefusedWith(t, write(clerk, record.DeskAdmin, "admin", "太慢"), 409, "feedback.nobody")
	servertest.RefusedWith(t, write(clerk, record.DeskAdmin, "neighbour", "太慢"), 422, "feedback.about")
	written(w.As("stranger"), record.DeskOversight, "neighbour")
	require.Contains(t, told(w, notify.Feedback), "city", "a district with nobody else")
}

func TestFeedbackWaitsAndExpires(t *testing.T) {
	t.Parallel()
	const day = 24 * time.Hour
	w := servertest.New(t)
	s := feedback.New(feedback.Deps{Access: w.App.Access, Store: w.Store, KeepDays: 30, Clock: w.App.Clock})
	later := func(d time.Duration) {
		w.After(d)
		require.NoError(t, s.Sweep(t.Context()))
		require.NoError(t, s.Sweep(t.Context()))
	}
	clerk := w.As("clerk")
	written(clerk, record.DeskAdmin, "")
	require.Equal(t, 204,
		clerk.Do(http.MethodDelete, "/me/feedback/"+written(clerk, record.DeskOversight, "auditor"), nil).Code)
	require.Empty(t, list(w.As("inspector"), "/feedback"))
	later(6 * day)
	require.Equal(t, []string{"admin", "inspector"}, told(w, notify.Feedback))
	later(day)
	require.Equal(t, w.App.Clock.Today(), w.DutiesOf("admin")[0].Expected)
	require.Empty(t, w.DutiesOf("inspector"), "it is withdrawn")
	require.Equal(t, 7, list(w.As("admin"), "/feedback")[0].Days)
	require.Len(t, list(w.As("clerk"), "/me/feedback"), 2)

	later(day)
	duties, err := w.App.Cases.Duties().All(t.Context())
	require.NoError(t, err)
	require.Zero(t, duties[0].Superior, "only its readers know of it")

	require.NoError(t, w.Store.DB().Write(t.Context()).Exec("DELETE FROM posts WHERE user_id = 'admin'").Error)
	later(24 * day)
	left := list(w.As("clerk"), "/me/feedback")
	require.Len(t, left, 1, "what waits is never erased")
	require.True(t, left[0].Stranded)
}
