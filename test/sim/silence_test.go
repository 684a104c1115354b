package sim

import (
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// silenceAtHandover brings an admission for two communities to 经费到位确认, which the first does not answer.
func silenceAtHandover(w *World) (*Case, *silence) {
	c := stepTo(fileSampleAdmission(w, false), "handover")
	c.beginSilence(openTask(c, "handover"))
	return c, w.silence
}

func TestSilence_OneCommunityNeverConfirmsItsMoney(t *testing.T) {
	t.Parallel()
	inCalmDistrict(t, func(w *World) {
		c, s := silenceAtHandover(w)
		w.PlayOut()

		require.Equal(t, toldWithinDays, s.daysLate)
		require.Empty(t, c.task(s.task).Answer)
		reported := func(task cases.TaskView) bool { return task.Stage == "progress" && task.Answer == procedure.Report }
		require.True(t, slices.ContainsFunc(c.Tasks, reported), "the other community has not reported")
	})
}

// TestSilence_Seeds plays one round of several models in which people stay silent.
func TestSilence_Seeds(t *testing.T) {
	t.Parallel()
	late := 0
	for _, m := range []Model{admissionModel(), consentModel(), partyModel(), grantModel(), templatesModel(), definitionsModel()} {
		m.Rounds = 1
		m.Silent = true
		r, err := onSQLite(t.Context(), silentSeedInterval, m)
		requireSound(t, r, err)
		for key, n := range r.Coverage {
			if strings.HasPrefix(key, "silence/late/") {
				late += n
			}
		}
	}
	require.GreaterOrEqual(t, late, 5, "too few silences have lasted until their bounds")
}

// TestSilence_FaultsAreNoticed is the control of each invariant of a silence.
func TestSilence_FaultsAreNoticed(t *testing.T) {
	t.Parallel()
	inCalmDistrict(t, func(w *World) {
		c, s := silenceAtHandover(w)
		stepUntil(c, func() bool { return s.daysLate == toldWithinDays })
		const anything, messages = `(?s).+`, "GET /me/messages"
		for _, control := range []struct {
			rule  string
			check func()
			fault plantedFault
		}{
			{"unlisted", s.checkListed, plantedFault{on: "GET /incidents", from: s.task, to: "another"}},
			{"unreminded", s.checkReminded, plantedFault{on: messages, from: `"at":"2026`, to: `"at":"2025`}},
			{"digests", s.checkReminded, plantedFault{on: messages, from: `"at":"[^"]+"`, to: `"at":"2026-01-05T09:00:00+08:00"`}},
			{"red-card", s.checkCard, plantedFault{on: "GET /tasks/", from: `"opened_at"`, to: `"card":"red","opened_at"`}},
			{"red-card", s.checkCard, plantedFault{on: messages, from: `"kind":"opened"`, to: `"kind":"red"`}},
			{"untold", s.checkAnotherTold, plantedFault{on: messages, from: anything, to: `{}`}},
			{"powerless", s.checkAnotherTold, plantedFault{on: "GET /cases/", from: `"allowed":true`, to: `"allowed":false`}},
			{"closed-task", s.checkReminded, plantedFault{on: messages, from: s.task, to: c.Tasks[0].ID}},
			{"end-date", s.checkMatterEnded, plantedFault{on: "GET /lists/", from: `"valid_until":"2026`, to: `"valid_until":"2025`}},
		} {
			require.Empty(t, violationsOf(w, control.check), control.rule)
			require.Contains(t, violationsWithFault(c, control.fault, control.check), "silence."+control.rule)
		}
		refused := plantedFault{on: "POST /tasks/", status: http.StatusConflict}
		require.Contains(t, violationsWithFault(c, refused, s.stepIn), "silence.remedy")

		require.Empty(t, violationsOf(w, s.checkPeersGoOn))
		c.Waits = nil
		c.Tasks = slices.DeleteFunc(c.Tasks, func(task cases.TaskView) bool { return task.Stage == "progress" })
		require.Contains(t, violationsOf(w, s.checkPeersGoOn), "silence.idle.admission/handover")

		c.Tasks[slices.IndexFunc(c.Tasks, func(task cases.TaskView) bool { return task.ID == s.task })].ClosedAt = new(w.Now())
		require.Contains(t, violationsOf(w, s.checkForgotten), "silence.still-listed")
	})
}

func TestSilence_AJoinIsNoticed(t *testing.T) {
	t.Parallel()
	opened := time.Date(2026, time.March, 2, 9, 0, 0, 0, calendar.Zone)
	task := func(id, stage, unit, lane string, from, to int) cases.TaskView {
		return cases.TaskView{Task: record.Task{ID: id, Stage: stage, Holder: procedure.Holder{Unit: unit}, Lane: lane, State: record.TaskDone,
			OpenedAt: opened.AddDate(0, 0, from), ClosedAt: new(opened.AddDate(0, 0, to))}}
	}
	for name, tc := range map[string]struct {
		stage  string
		next   cases.TaskView
		broken bool
	}{
		"the peer goes on at once":       {"handover", task("next", "progress", "0102", "1.2", 1, 30), false},
		"the peer waits":                 {"handover", task("next", "progress", "0102", "1.2", 20, 30), true},
		"the peer waits for a later day": {"handover", task("next", "progress", "0102", "1.2", 25, 30), false},
		"the silent unit's own step":     {"handover", task("next", "funding", "LH-TJJ", "1.1", 20, 30), false},
		"a common step waits":            {"handover", task("next", "decision", "LH-SGB", "1", 20, 30), true},
		"a lawful join":                  {"joint-review", task("next", "decision", "LH-SGB", "1", 20, 30), false},
	} {
		c := &Case{W: &World{coverage: Coverage{}}}
		c.W.Cases = []*Case{c}
		c.Case.Kind = "admission"
		c.Tasks = []cases.TaskView{task("silent", tc.stage, "0101", "1.1", 0, 20), task("peer", tc.stage, "0102", "1.2", 0, 1), tc.next}
		(&silence{c: c, task: "silent"}).checkOthersWentOn()
		require.Equal(t, tc.broken, slices.Contains(rulesOf(c.W.violations), "silence.join.admission/"+tc.stage), name)
	}
}
