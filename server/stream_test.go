package server_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/server"
	"gongzhi/server/servertest"
)

func TestStream(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	far := servertest.SampleCase()
	far.Filing.District, far.Filing.Initiator = "HC", servertest.Actor("stranger")
	l := w.Listen("member", "")
	require.Equal(t, 200, l.Res.StatusCode)
	require.Equal(t, "text/event-stream", l.Res.Header.Get("Content-Type"))
	require.Equal(t, "no-store", l.Res.Header.Get("Cache-Control"))
	require.Equal(t, ": ok", l.First(), "the stream says at once that it is there")

	w.FileCase(far)
	id := w.Touch(servertest.SampleNumber)
	m := l.Next()
	require.Equal(t, "change", m.Event)
	require.Equal(t, fmt.Sprint(id), m.Id)
	var c server.StreamChange
	require.NoError(t, json.Unmarshal([]byte(m.Data), &c))
	require.Equal(t, server.StreamChange{
		ID:    id,
		Case:  "XW-ZR-2026-014",
		Seq:   8,
		Types: []procedure.EventType{procedure.CaseComplained},
	}, c)
	m = l.Next()
	require.Equal(t, "counts", m.Event)
	require.JSONEq(t,
		`{"todo":1,"today":0,"yellow":0,"red":0,"done":0,"started":0,"copied":0,"overdue":0,"messages":0}`, m.Data)
}

func TestStreamResumes(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	l := w.Listen("member", "3")
	m := l.Next()
	require.Equal(t, "7", m.Id)
	require.Contains(t, m.Data, `"seq":7`)
	servertest.RefusedWith(t, w.As("member").Do(http.MethodGet, "/stream", nil, "Last-Event-ID", "x"), 422,
		"stream.last")
}

func TestStreamThatMissedTooMuch(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	read := procedure.NewEvent(procedure.TaskRead, w.Now, procedure.SystemEngine, "", procedure.Tasked{Task: w.TaskID})
	w.AppendEvents(servertest.SampleNumber, slices.Repeat([]procedure.Event{read}, server.MaxReplayed)...)
	require.Equal(t, "resync", w.Listen("member", "1").Next().Event)
}

func TestStreamResyncsAfterARestore(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	_, err := w.RecordRestore(t.Context(), w.Now, w.Now)
	require.NoError(t, err)
	require.Equal(t, "resync", w.Listen("member", "900").Next().Event)
}

func TestStreamEndsWithTheSession(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	web := httptest.NewServer(w.App.Server.Handler())
	t.Cleanup(web.Close)
	t.Cleanup(w.App.Server.Close)
	c := w.As("member")
	l := w.ListenAt(web, c.Cookie, "")
	require.Equal(t, ": ok", l.First())
	require.Equal(t, 204, c.Do(http.MethodDelete, "/session", nil).Code)
	l.Ended()
}

func TestStreamEndsWithTheServer(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	l := w.Listen("member", "")
	require.Equal(t, ": ok", l.First())
	w.App.Server.Close()
	l.Ended()
	servertest.RefusedWith(t, w.As("member").Do(http.MethodGet, "/stream", nil), 503, "server.stopping")
}

// TestStreamTellsAJump: every open page, whoever's, learns at once that the demonstration's time has jumped.
func TestStreamTellsAJump(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	l := w.Listen("member", "")
	require.Equal(t, ": ok", l.First())
	view := servertest.Read[server.ClockView](t,
		w.As("stranger").Do(http.MethodPost, "/clock/jump", `{"to":"2026-09-28T09:00:00+08:00"}`))
	m := l.Next()
	require.Equal(t, servertest.Message{Event: "clock", Data: `{"now":"2026-09-28T09:00:00+08:00","speed":1}`}, m)
	require.True(t, view.Now.Equal(time.Date(2026, 9, 28, 1, 0, 0, 0, time.UTC)))
	servertest.RefusedWith(t, w.As("stranger").Do(http.MethodPost, "/clock/jump", `{"to":"2026-09-28T08:00:00+08:00"}`),
		422, "clock.past")
	w.Touch(servertest.SampleNumber)
	require.Equal(t, "change", l.Next().Event, "a jump that is refused is no news")
}
