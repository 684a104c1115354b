package casetests

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/servertest"
)

// allActions returns the actions on a case and on its unfinished tasks.
func allActions(loaded cases.Loaded) []cases.Action {
	actions := loaded.CaseActions()
	for _, task := range loaded.Tasks {
		if task.Unfinished() {
			actions = append(actions, loaded.TaskActions(task)...)
		}
	}
	return actions
}

// judge returns why the permission rules refuse a user's action on a case, or nil.
func judge(w *servertest.World, loaded cases.Loaded, by string, o cases.ActionView) *procedure.Error {
	snapshot := record.Desk{Case: loaded.Case, Tasks: loaded.Tasks}.Snapshot(w.Kind, nil, w.Now)
	return snapshot.May(procedure.Command{
		Action: o.Action,
		Task:   o.Task,
		Answer: o.Answer,
		Actor:  servertest.Actor(by),
	})
}

// TestSuspended: to a case that an operator has suspended nobody does anything but end it, or tell others of it; each
// refusal says by whom it was suspended.
func TestSuspended(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.Stock()

	for _, by := range []string{"member", "office", "clerk", "operator"} {
		loaded, err := w.App.Cases.Load(servertest.AsPrincipal(t, w, by), "XW-ZR-2026-014")
		require.NoError(t, err)
		before := allActions(loaded)
		loaded.Case.Suspended = &procedure.Suspension{By: "示例-白运", Since: w.Now, Why: "核查"}
		for i, o := range allActions(loaded) {
			allowed := before[i].Allowed
			switch o.Action {
			case procedure.ActTerminate, procedure.ActWithdraw, procedure.ActCopy, procedure.ActRead,
				procedure.ActRepublish:
				require.Equal(t, allowed, o.Allowed, "%s by %s", o.Action, by)
			case procedure.ActContinue:
				require.Equal(t, by == "operator", o.Allowed)
			default:
				require.False(t, o.Allowed, "%s by %s", o.Action, by)
				if allowed {
					refusal := judge(w, loaded, by, o.ActionView)
					require.Equal(t, "case.suspended", refusal.Code)
					require.ErrorContains(t, refusal, o.WhyNot)
					require.Contains(t, o.WhyNot, "示例-白运")
				}
			}
		}
	}
}

// TestActionsAreComplete: a page shows every action there is, one main button at most, and what each needs.
func TestActionsAreComplete(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.Stock()
	w.Kind.Stages = append(w.Kind.Stages, procedure.Stage{Name: "move", Title: "改期", Amends: &procedure.Amendment{}})
	w.Kind.Refuses = true // only a refusal of work can be set aside
	w.Kind.Stages = append(w.Kind.Stages, procedure.Stage{Name: "advice", Title: "会审", Advises: true})
	w.App.Cases.Extensions = []cases.Extension{{ // only a secretariat closes a review
		Serves:      func(procedure.Procedure) bool { return true },
		Secretariat: &cases.Secretariat{Role: procedure.AdmissionOffice},
	}}
	loaded, err := w.App.Cases.Load(servertest.AsPrincipal(t, w, "member"), "XW-ZR-2026-014")
	require.NoError(t, err)
	loaded.Case.JoinedTo = "XW-ZR-2026-001" // only a joined case can be separated

	actions := allActions(loaded)
	for _, action := range append(servertest.APIActions(w, "TaskAction"), servertest.APIActions(w, "CaseAction")...) {
		require.True(t, slices.ContainsFunc(actions, func(o cases.Action) bool { return o.Action == action }),
			"%s is missing", action)
	}

	mains := 0
	for _, o := range actions {
		if o.Main {
			mains++
			require.Equal(t, procedure.Agree, o.Answer)
		}
		if o.Answer == procedure.Return {
			require.Equal(t, []cases.StageRef{{Stage: "file", Title: "申请"}}, o.Needs.ReturnTo)
		}
		if o.Action == procedure.ActPause {
			require.Len(t, o.Needs.Ground, 4)
		}
	}

	require.Equal(t, 1, mains)
	_, err = cases.FindAction(actions, procedure.ActAnswer, procedure.Silent)
	require.ErrorContains(t, err, "answer.unknown")
}

// TestEveryActionIsJudged holds the rules of who may do what against the actions that the API accepts.
func TestEveryActionIsJudged(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	loaded, err := w.App.Cases.Load(servertest.AsPrincipal(t, w, "member"), "XW-ZR-2026-014")
	require.NoError(t, err)
	for schema, task := range map[string]string{"TaskAction": w.TaskID, "CaseAction": ""} {
		for _, a := range servertest.APIActions(w, schema) {
			require.NotEqual(t, string(a), a.Title())
			no := judge(w, loaded, "member", cases.ActionView{Action: a, Task: task})
			if a == procedure.ActUrge { // urging a case urges one of its tasks
				no = judge(w, loaded, "member", cases.ActionView{Action: a, Task: w.TaskID})
			}
			require.True(t, no == nil || no.Code != "action.unknown", "%s is not judged", a)
		}
	}
}
