package api

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases/damage"
	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/storetest"
	"gongzhi/server/servertest"
)

// damages are the statements that make every case of a world unreadable, in several ways.
var damages = map[string][]string{
	"filing lost":   {"DELETE FROM filings"},
	"filing cut":    {"UPDATE filings SET form = substr(form, 1, 5)"},
	"events cut":    {"UPDATE events SET data = substr(data, 1, 5)"},
	"event lost":    {"DELETE FROM events WHERE seq = 1"},
	"case row cut":  {"UPDATE cases SET body = substr(body, 1, 40)"},
	"task rows cut": {"UPDATE tasks SET body = substr(body, 1, 40)", "UPDATE waits SET body = '{'"},
	"key does not open": {
		`UPDATE filings SET form = '{"$private":"v1.x"}'`,
		"DELETE FROM private_keys",
		`INSERT INTO private_keys (case_number, secret, fields, filled, retained, former, former_seal)
		SELECT number, 'v1.x', '[]', TRUE, FALSE, '', '' FROM cases`,
	},
}

// TestAnUnreadableCaseStopsNoOtherRead sends every GET that does not name a case.
func TestAnUnreadableCaseStopsNoOtherRead(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	all := samples(w)
	for way, statements := range damages {
		arriveDamaged := func(t *testing.T, s sample) *visited {
			v := arrive(t, s)
			for _, statement := range statements {
				v.Exec(statement)
			}
			return v
		}

		t.Run(way, func(t *testing.T) {
			t.Parallel()
			shared := arriveDamaged(t, sample{})
			others := []*visited{arriveDamaged(t, all["mandateFile"]), arriveDamaged(t, all["committees"])}
			for _, r := range w.App.Server.Routes() {
				s := all[r.ID]
				namesCase := strings.Contains(s.path, "-2026-") || r.ID == "mandateFile" // it asks for an offer
				if r.Method != http.MethodGet || s.streaming || namesCase || strings.Contains(r.Path, "{number}") {
					continue
				}

				v, path := shared, withIncident(shared.World, s.path)
				if !s.shared() {
					v = arriveDamaged(t, s)
					path = v.sample.path
				}
				v.Exec("DELETE FROM faults") // no earlier request has marked the case
				reply := v.enter(t, s.by).Do(r.Method, path, nil)
				assert.Equal(t, cmp.Or(s.status, http.StatusOK), reply.Code, "%s %.200s", r.ID, reply.Body)

				for _, other := range others { // worlds with a tender and with an election
					if s.shared() && !strings.Contains(r.Path, "{") {
						other.Exec("DELETE FROM faults")
						reply := other.enter(t, s.by).Do(r.Method, path, nil)
						assert.Less(t, reply.Code, http.StatusInternalServerError, "%s %.200s", r.ID, reply.Body)
					}
				}
			}

			export := shared.enter(t, "clerk").Do(http.MethodGet, "/cases.xlsx?kind=admission&fields=true", nil)
			require.Equal(t, http.StatusOK, export.Code)
			memberTasks := shared.enter(t, "member").Do(http.MethodGet, "/tasks", nil)
			require.Contains(t, memberTasks.Body.String(), shared.TaskID)
		})
	}
}

// sweepStore runs the detectors that read the database, the duties and the digests, and returns the live incidents of
// technical kinds.
func sweepStore(t *testing.T, w *servertest.World) (failures []ops.Incident) {
	t.Helper()
	r, now := w.Store.Reader(), servertest.Monday.AddDate(0, 1, 0)
	noStages := func(procedure.Kind, string) (s procedure.Stage, ok bool) { return s, false }
	sweep := ops.Sweep{
		Detectors: []ops.Detector{
			ops.UnreadableDetector{Cases: w.Store, Last: new(atomic.Value)},
			ops.UnmannedDetector{Tasks: r},
			ops.ChildDetector{Tasks: r},
			ops.UnlistedDetector{Cases: r},
			ops.LapsingDetector{Cases: r},
			ops.ClockDetector{Displays: r, Procedures: w.App.Cases.Catalog},
			ops.OverdueDetector{Items: r, Stages: noStages},
			ops.SilentDetector{Items: r},
			ops.CirclingDetector{Cases: r, Stages: noStages},
		},
		Store:   w.Store,
		Now:     func(context.Context) (time.Time, error) { return now, nil },
		Watch:   time.Now,
		Logger:  w.App.Server.Logger,
		Duties:  w.App.Cases.Duties().NextBatch,
		Suspect: w.Store.Suspect,
	}
	require.NoError(t, sweep.Run(t.Context()))
	require.NoError(t, w.Store.QueueDigests(t.Context(), now, w.App.Cases.RecusedUsers))

	return slices.DeleteFunc(storetest.Live(t, storetest.Bundle{Store: w.Store}), func(i ops.Incident) bool {
		return !i.Kind.DegradesHealth()
	})
}

func TestAnUnreadableCaseIsAnIncidentUntilItIsRepairedOrGivenUp(t *testing.T) {
	t.Parallel()
	for way, statements := range damages {
		t.Run(way, func(t *testing.T) {
			t.Parallel()
			w := newWorld(t)
			require.Empty(t, sweepStore(t, w))
			for _, statement := range statements {
				w.Exec(statement)
			}

			failures := sweepStore(t, w)
			require.Len(t, failures, 1)
			require.Equal(t, ops.Unreadable, failures[0].Kind)
			require.Equal(t, servertest.SampleNumber, failures[0].Cause)
			require.Equal(t, http.StatusOK, w.As("operator").Do(http.MethodGet, "/incidents/"+failures[0].ID, nil).Code)
			require.Contains(t, w.As("clerk").Do(http.MethodGet, "/cases", nil).Body.String(), `"unreadable":true`)

			if damage.IsLasting(w.Store.CheckCase(t.Context(), servertest.SampleNumber)) {
				order := map[string]any{"remedy": ops.Abandon, "reason": "无法找回", "version": failures[0].Version}
				servertest.Expect(t, http.StatusOK,
					w.As("operator").Do(http.MethodPost, "/incidents/"+failures[0].ID+"/remedies", order))

				end := procedure.NewEvent(procedure.CaseClosed, servertest.Monday, servertest.Actor("operator"), "",
					procedure.Closed{Outcome: procedure.Outcome{State: procedure.Terminated}})
				end.Seq = servertest.Ask[int64](w, "SELECT max(seq) + 1 FROM events")
				require.NoError(t, w.Store.AppendAbandonment(t.Context(), servertest.SampleNumber,
					[]procedure.Event{end}, record.RepairRequest{ID: "r", Reason: "无法找回"}))
				require.NoError(t, w.Store.GiveUpCase(t.Context(), servertest.SampleNumber))
			} else {
				require.Equal(t, []ops.Remedy{ops.Reconcile}, failures[0].Remedies())
				require.NoError(t, w.Store.Refold(t.Context(), servertest.SampleNumber))
			}
			require.Empty(t, sweepStore(t, w))
		})
	}
}

func TestAnEndedCaseIsGivenUpByItsOperatorUntilItIsRestored(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.EndsInDebt()
	w.Exec("UPDATE filings SET form = '?' || form")
	listCase := func() record.Case {
		listed, err := w.Store.CasesByNumber(t.Context(), []string{servertest.SampleNumber})
		require.NoError(t, err)
		return listed[servertest.SampleNumber]
	}
	checkOthers := func() error {
		_, err := w.Store.Concerning(t.Context(), listCase().Unit, w.Kind.Kind)
		return err
	}

	failures := sweepStore(t, w)
	require.Len(t, failures, 1)
	require.True(t, damage.Is(checkOthers()))

	closing := map[string]any{"text": "无法找回", "version": failures[0].Version}
	require.Less(t, w.As("operator").Do(http.MethodPost, "/incidents/"+failures[0].ID+"/resolve", closing).Code, 300)
	require.Empty(t, sweepStore(t, w))
	require.Empty(t, sweepStore(t, w))
	require.True(t, listCase().IsGivenUp)
	require.NoError(t, checkOthers())

	w.Exec("UPDATE filings SET form = substr(form, 2)")
	require.Empty(t, sweepStore(t, w))
	require.False(t, listCase().Unreadable)
}

func TestAWriteReportsTheCaseThatItCannotRead(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.Exec("UPDATE cases SET body = substr(body, 1, 40)")

	ticked := map[string]any{"cases": []string{servertest.SampleNumber}}
	reply := w.As("clerk").Do(http.MethodPost, "/documents/notice-list", ticked)
	servertest.Expect(t, http.StatusOK, reply)
	require.Contains(t, reply.Body.String(), damage.Title)

	suspects, err := w.Store.Suspects(t.Context())
	require.NoError(t, err)
	require.Equal(t, []string{servertest.SampleNumber}, suspects)
}
