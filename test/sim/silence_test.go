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
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// silenceAtHandover brings an admission for two communities to 经费到位确认, which the first does not answer.
func silenceAtHandover(w *World) (*Case, *silence) {
	c := StepTo(FileSampleAdmission(w, false), "handover")
	c.beginSilence(OpenTask(c, "handover"))
	return c, w.silence
}

func TestSilence_OneCommunityNeverConfirmsItsMoney(t *testing.T) {
	t.Parallel()
	InCalmDistrict(t, func(w *World) {
		c, s := silenceAtHandover(w)
		w.PlayOut()

		require.Equal(t, toldWithinDays, s.daysLate)
		require.Empty(t, c.TaskByID(s.task).Answer)
		reported := func(task cases.TaskView) bool {
			return task.Stage == "progress" && task.Answer == procedure.Report
		}
		require.True(t, slices.ContainsFunc(c.Tasks, reported), "the other community has not reported")
	})
}

// TestSilence_Seeds plays one round of several models in which people stay silent.
func TestSilence_Seeds(t *testing.T) {
	t.Parallel()
	late := 0
	for _, m := range []Model{
		ModelNamed("admission"),
		ModelNamed("consent"),
		ModelNamed("party"),
		ModelNamed("grant"),
		ModelNamed("templates"),
		ModelNamed("definitions"),
	} {
		m.Rounds = 1
		m.Silent = true
		r, err := OnSQLite(t.Context(), silentSeedInterval, m)
		RequireSound(t, r, err)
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
	InCalmDistrict(t, func(world *World) {
		c, silence := silenceAtHandover(world)
		StepUntil(c, func() bool { return silence.daysLate == toldWithinDays })
		const anything, messages = `(?s).+`, "GET /me/messages"
		for _, control := range []struct {
			rule  string
			check func()
			fault PlantedFault
		}{
			{
				rule:  "unlisted",
				check: silence.checkListed,
				fault: PlantedFault{On: "GET /incidents", From: silence.task, To: "another"},
			},
			{
				rule:  "unreminded",
				check: silence.checkReminded,
				fault: PlantedFault{On: messages, From: `"at":"2026`, To: `"at":"2025`},
			},
			{
				rule:  "digests",
				check: silence.checkReminded,
				fault: PlantedFault{On: messages, From: `"at":"[^"]+"`, To: `"at":"2026-01-05T09:00:00+08:00"`},
			},
			{
				rule:  "repeated",
				check: silence.checkReminded,
				fault: PlantedFault{On: messages, From: `"kind":"daily"`, To: `"kind":"weekly"`},
			},
			{
				rule:  "red-card",
				check: silence.checkCard,
				fault: PlantedFault{On: "GET /tasks/", From: `"opened_at"`, To: `"card":"red","opened_at"`},
			},
			{
				rule:  "red-card",
				check: silence.checkCard,
				fault: PlantedFault{On: messages, From: `"kind":"opened"`, To: `"kind":"red"`},
			},
			{
				rule:  "untold",
				check: silence.checkAnotherTold,
				fault: PlantedFault{On: messages, From: anything, To: `{}`},
			},
			{
				rule:  "powerless",
				check: silence.checkAnotherTold,
				fault: PlantedFault{On: "GET /cases/", From: `"allowed":true`, To: `"allowed":false`},
			},
			{
				rule:  "closed-task",
				check: silence.checkReminded,
				fault: PlantedFault{On: messages, From: silence.task, To: c.Tasks[0].ID},
			},
			{
				rule:  "end-date",
				check: silence.checkMatterEnded,
				fault: PlantedFault{On: "GET /lists/", From: `"valid_until":"2026`, To: `"valid_until":"2025`},
			},
		} {
			require.Empty(t, ViolationsOf(world, control.check), control.rule)
			require.Contains(t, ViolationsWithFault(c, control.fault, control.check), "silence."+control.rule)
		}
		refused := PlantedFault{On: "POST /tasks/", Status: http.StatusConflict}
		require.Contains(t, ViolationsWithFault(c, refused, silence.stepIn), "silence.remedy")

		require.Empty(t, ViolationsOf(world, silence.checkPeersGoOn))
		c.Waits = nil
		c.Tasks = slices.DeleteFunc(c.Tasks, func(task cases.TaskView) bool { return task.Stage == "progress" })
		require.Contains(t, ViolationsOf(world, silence.checkPeersGoOn), "silence.idle.admission/handover")

		c.Tasks[slices.IndexFunc(c.Tasks, func(task cases.TaskView) bool {
			return task.ID == silence.task
		})].ClosedAt = new(world.Now())
		require.Contains(t, ViolationsOf(world, silence.checkForgotten), "silence.still-listed")
	})
}

func TestSilence_AJoinIsNoticed(t *testing.T) {
	t.Parallel()
	opened := time.Date(2026, time.March, 2, 9, 0, 0, 0, calendar.Zone)
	task := func(id, stage, unit, lane string, from, to int) cases.TaskView {
		return cases.TaskView{
			Task: record.Task{
				ID:       id,
				Stage:    stage,
				Holder:   procedure.Holder{Unit: unit},
				Lane:     lane,
				State:    record.TaskDone,
				OpenedAt: opened.AddDate(0, 0, from),
				ClosedAt: new(opened.AddDate(0, 0, to)),
			},
		}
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
		c := &Case{W: &World{Coverage: Coverage{}}}
		c.W.Cases = []*Case{c}
		c.Case.Kind = "admission"
		c.Tasks = []cases.TaskView{
			task("silent", tc.stage, "0101", "1.1", 0, 20),
			task("peer", tc.stage, "0102", "1.2", 0, 1),
			tc.next,
		}
		(&silence{c: c, task: "silent"}).checkOthersWentOn()
		require.Equal(t, tc.broken, slices.Contains(RulesOf(c.W.Violations), "silence.join.admission/"+tc.stage), name)
	}
}
