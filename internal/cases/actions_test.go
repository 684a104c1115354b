package cases

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases/casestest"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/procedure/consent"
)

// TestActions is the table of all actions: who, in which state, may do what, and why not.
func TestActions(t *testing.T) {
	t.Parallel()
	at := time.Date(2026, 9, 20, 9, 0, 0, 0, time.UTC)
	later := at.Add(time.Hour)
	finance := procedure.Holder{Unit: "XW-CZ", UnitName: "区财政局", Role: procedure.AdmissionMember, RoleName: "联审成员"}
	other := procedure.Holder{Unit: "XW-SF", UnitName: "区司法局", Role: procedure.AdmissionMember}
	post := func(unit string, role procedure.Role) record.Post { return record.Post{Unit: unit, Role: role} }
	member := &access.Principal{User: record.User{ID: "li", Name: "示例-李四"}, Active: post("XW-CZ", procedure.AdmissionMember)}
	clerk := &access.Principal{User: record.User{ID: "sun"}, Active: post("XW-TJ", procedure.DepartmentClerk)}
	operator := &access.Principal{User: record.User{ID: "op"}, Active: post("XW", procedure.Operator)}
	office := &access.Principal{User: record.User{ID: "qian"}, Active: post("XW-SG", procedure.AdmissionOffice)}
	director := &access.Principal{User: record.User{ID: "zheng"}, Active: post("0101", procedure.CommunityDirector)}
	deputy := &access.Principal{User: record.User{ID: "wu", Name: "示例-吴七"}, Active: post("XW-02", procedure.StreetOffice),
		Represents: []access.Delegated{{Delegation: record.Delegation{From: "li", FromName: "示例-李四"}, Posts: []record.Post{post("XW-CZ", procedure.AdmissionMember)}}}}

	open := record.Task{ID: "t1", Stage: "review", Title: "会审", State: record.TaskOpen, Holder: finance, Options: casestest.Options()}
	with := func(change func(*record.Task)) record.Task { task := open; change(&task); return task }
	done := with(func(t *record.Task) {
		t.State, t.ClosedAt, t.ActorName, t.ActorUser, t.Label = record.TaskDone, &at, "示例-李四", "li", "同意"
	})
	next := record.Task{ID: "t2", Stage: "decide", State: record.TaskOpen, Holder: other, Options: casestest.Options()}
	answered := next
	answered.State, answered.ClosedAt = record.TaskDone, &later
	neighbour := answered
	neighbour.Stage = open.Stage
	before := record.Task{ID: "t0", Parent: "t1", Added: "before", Stage: open.Stage, State: record.TaskDone, ClosedAt: &at, Holder: other}
	after := before
	after.Added = "after"
	colleague := &access.Principal{User: record.User{ID: "wang"}, Active: member.Active}
	signer := record.Task{ID: "t3", Parent: "t1", Added: "before", Title: "会审", State: record.TaskOpen, Holder: other}
	stages := []record.Stage{{Stage: "file", Title: "申请"}, {Stage: "accept", Title: "受理"}, {Stage: "file", Title: "申请", Round: 2}, {Stage: "review", Title: "会审"}}
	clock := func(state, ground string) []record.Deadline {
		return []record.Deadline{{Clock: "approval", State: state, Ground: ground, Deadline: calendar.Deadline{Rule: calendar.Within(calendar.Workdays(5))}}}
	}
	running, byHand, byRule := clock("running", ""), clock("paused", "hearing"), clock("paused", "supplement")
	timed := with(func(t *record.Task) { t.Clock = "approval" })
	received := record.Task{ID: "t4", Stage: "handover", State: record.TaskDone, Answer: procedure.Received, Holder: procedure.Holder{Unit: "0101", Role: procedure.CommunityDirector}}

	for _, c := range []struct {
		name   string
		who    *access.Principal
		state  procedure.CaseState
		task   record.Task
		others []record.Task
		clocks []record.Deadline
		action procedure.Action
		answer procedure.Answer
		code   string // empty: allowed
	}{
		{"the holder agrees", member, "", open, nil, nil, procedure.ActAnswer, procedure.Agree, ""},
		{"another post does not", clerk, "", open, nil, nil, procedure.ActAnswer, procedure.Agree, "task.not_holder"},
		{"an operator does not decide", operator, "", open, nil, nil, procedure.ActAnswer, procedure.Agree, "task.not_holder"},
		{"the deputy does", deputy, "", open, nil, nil, procedure.ActAnswer, procedure.Agree, ""},
		{"a helper advises", member, "", with(func(t *record.Task) { t.Owner = &other }), nil, nil, procedure.ActAnswer, procedure.Known, ""},
		{"a person by name", deputy, "", with(func(t *record.Task) { t.Holder = procedure.Holder{Unit: "XW-02", User: "wu"} }), nil, nil, procedure.ActAnswer, procedure.Agree, ""},
		{"a task by name is not its post's", member, "", with(func(t *record.Task) { t.Holder.User = "wang" }), nil, nil, procedure.ActAnswer, procedure.Agree, "task.not_holder"},
		{"decided already", member, "", done, nil, nil, procedure.ActAnswer, procedure.Agree, "task.closed"},
		{"blocked", member, "", with(func(t *record.Task) { t.State = record.TaskBlocked }), nil, nil, procedure.ActAnswer, procedure.Agree, "task.blocked"},
		{"the case has ended", member, procedure.Withdrawn, open, nil, nil, procedure.ActAnswer, procedure.Agree, "case.closed"},
		{"back", member, "", open, nil, nil, procedure.ActAnswer, procedure.Return, ""},
		{"back from the first stage", member, "", with(func(t *record.Task) { t.Stage = "file" }), nil, nil, procedure.ActAnswer, procedure.Return, "return.nowhere"},
		{"hand on", member, "", open, nil, nil, procedure.ActTransfer, "", ""},
		{"reassign", operator, "", open, nil, nil, procedure.ActTransfer, "", ""},
		{"hand on what is not one's own", clerk, "", open, nil, nil, procedure.ActTransfer, "", "task.not_holder"},
		{"an operator does not delegate", operator, "", open, nil, nil, procedure.ActDelegate, "", "task.not_holder"},
		{"a helper hands nothing on", member, "", with(func(t *record.Task) { t.Owner = &other }), nil, nil, procedure.ActTransfer, "", "task.added"},
		{"delegate", member, "", open, nil, nil, procedure.ActDelegate, "", ""},
		{"a helper delegates no further", member, "", with(func(t *record.Task) { t.Owner = &other }), nil, nil, procedure.ActDelegate, "", "task.added"},
		{"a signer adds no signer", member, "", with(func(t *record.Task) { t.Parent, t.Added = "t0", "after" }), nil, nil, procedure.ActAddBefore, "", "task.added"},
		{"add before", member, "", open, nil, nil, procedure.ActAddBefore, "", ""},
		{"add after", member, "", open, nil, nil, procedure.ActAddAfter, "", ""},
		{"remove a signer", member, "", with(func(t *record.Task) { t.State = record.TaskBlocked }), []record.Task{signer}, nil, procedure.ActRemoveSigner, "", ""},
		{"no signer to remove", member, "", open, nil, nil, procedure.ActRemoveSigner, "", "signer.none"},
		{"take back", member, "", done, []record.Task{next}, nil, procedure.ActTakeBack, "", ""},
		{"take back beside a neighbour who was later", member, "", done, []record.Task{neighbour, next}, nil, procedure.ActTakeBack, "", ""},
		{"take back after somebody had signed before", member, "", done, []record.Task{before, next}, nil, procedure.ActTakeBack, "", ""},
		{"take back after somebody has signed after", member, "", done, []record.Task{after, next}, nil, procedure.ActTakeBack, "", "take_back.late"},
		{"take back what a colleague decided", colleague, "", done, []record.Task{next}, nil, procedure.ActTakeBack, "", "take_back.other"},
		{"take back too late", member, "", done, []record.Task{answered}, nil, procedure.ActTakeBack, "", "take_back.late"},
		{"take back what is not one's own", clerk, "", done, []record.Task{next}, nil, procedure.ActTakeBack, "", "task.not_holder"},
		{"take back after the end", member, procedure.Completed, done, nil, nil, procedure.ActTakeBack, "", "case.closed"},
		{"urge", clerk, "", open, nil, nil, procedure.ActUrge, "", ""},
		{"urge again at once", clerk, "", with(func(t *record.Task) { t.UrgedAt = &at }), nil, nil, procedure.ActUrge, "", "urge.interval"},
		{"urge oneself", member, "", open, nil, nil, procedure.ActUrge, "", "urge.self"},
		{"urge nobody", clerk, "", with(func(t *record.Task) { t.Unmanned = true }), nil, nil, procedure.ActUrge, "", "urge.unmanned"},
		{"escalate", operator, "", open, nil, nil, procedure.ActEscalate, "", ""},
		{"escalate without the post", office, "", open, nil, nil, procedure.ActEscalate, "", "auth.forbidden"},
		{"escalate twice a day", operator, "", with(func(t *record.Task) { t.ToldAt = &at }), nil, nil, procedure.ActEscalate, "", "escalate.told"},
		{"extend", operator, "", timed, nil, running, procedure.ActExtend, "", ""},
		{"extend what has no period", operator, "", open, nil, running, procedure.ActExtend, "", "extend.none"},
		{"extend what stands still", operator, "", timed, nil, byHand, procedure.ActExtend, "", "extend.paused"},
		{"extend without the post", member, "", open, nil, nil, procedure.ActExtend, "", "auth.forbidden"},
		{"send back", operator, "", open, nil, nil, procedure.ActSendBack, "", ""},
		{"send back from the first stage", operator, "", with(func(t *record.Task) { t.Stage = "file" }), nil, nil, procedure.ActSendBack, "", "return.nowhere"},
		{"send back what is decided", operator, "", done, nil, nil, procedure.ActSendBack, "", "task.closed"},
		{"send back without the post", clerk, "", open, nil, nil, procedure.ActSendBack, "", "auth.forbidden"},
		{"read", member, "", open, nil, nil, procedure.ActRead, "", ""},
		{"read twice", member, "", with(func(t *record.Task) { t.ReadAt = &at }), nil, nil, procedure.ActRead, "", "task.read"},
		{"withdraw", clerk, "", open, nil, nil, procedure.ActWithdraw, "", ""},
		{"withdraw while it runs", clerk, procedure.Executing, open, nil, nil, procedure.ActWithdraw, "", ""},
		{"withdraw another's", member, "", open, nil, nil, procedure.ActWithdraw, "", "case.not_initiator"},
		{"withdraw what has ended", clerk, procedure.Rejected, done, nil, nil, procedure.ActWithdraw, "", "case.closed"},
		{"terminate", operator, "", open, nil, nil, procedure.ActTerminate, "", ""},
		{"terminate without the post", office, "", open, nil, nil, procedure.ActTerminate, "", "auth.forbidden"},
		{"copy", clerk, "", open, nil, nil, procedure.ActCopy, "", ""},
		{"pause", office, "", open, nil, running, procedure.ActPause, "", ""},
		{"pause without the post", member, "", open, nil, running, procedure.ActPause, "", "auth.forbidden"},
		{"pause twice", office, "", open, nil, byHand, procedure.ActPause, "", "clock.paused"},
		{"pause nothing", office, "", open, nil, nil, procedure.ActPause, "", "clock.none"},
		{"resume", office, "", open, nil, byHand, procedure.ActResume, "", ""},
		{"an operator resumes for an outside body that has answered", operator, "", open, nil, byHand, procedure.ActResume, "", ""},
		{"resume what a correction has paused", office, "", open, nil, byRule, procedure.ActResume, "", "clock.running"},
		{"complain", director, procedure.Executing, open, []record.Task{received}, nil, procedure.ActComplain, "", ""},
		{"complain while an added signer is asked", director, "", open,
			[]record.Task{received, {ID: "added", Parent: received.ID, State: record.TaskOpen}}, nil, procedure.ActComplain, "", "complain.early"},
		{"complain before it is carried out", director, "", open, nil, nil, procedure.ActComplain, "", "complain.early"},
		{"complain without being concerned", director, procedure.Executing, open, nil, nil, procedure.ActComplain, "", "complain.not_concerned"},
		{"complain without the post", office, procedure.Executing, open, nil, nil, procedure.ActComplain, "", "auth.forbidden"},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			if c.state == "" {
				c.state = procedure.Running
			}
			m := Loaded{who: c.who, now: later, proc: casestest.Procedure(), Case: record.Case{Number: "n", Kind: "admission", Unit: "XW-TJ", UnitName: "区统计局", State: c.state},
				Tasks: append([]record.Task{c.task}, c.others...), stages: stages, deadlines: c.clocks}
			o, err := FindAction(append(m.TaskActions(c.task), m.CaseActions()...), c.action, c.answer)
			require.NoError(t, err)
			require.Equal(t, c.code == "", o.Allowed, o.WhyNot)
			require.Regexp(t, `\p{Han}`, o.Label)
			if c.code == "" {
				require.Empty(t, o.WhyNot)
				return
			}
			require.Equal(t, c.code, o.refusal.Code)
			require.Regexp(t, `\p{Han}`, o.WhyNot)
		})
	}
}

// Somebody to whom a task was delegated (委派) advises; he has no action to decide.
func TestAHelperDoesNotDecide(t *testing.T) {
	t.Parallel()
	owner := procedure.Holder{Unit: "XW-SF", Role: procedure.AdmissionMember}
	task := record.Task{ID: "t1", State: record.TaskOpen, Holder: procedure.Holder{User: "li"}, Options: casestest.Options(), Owner: &owner}
	m := Loaded{who: &access.Principal{User: record.User{ID: "li"}}, Case: record.Case{State: procedure.Running}, Tasks: []record.Task{task}}
	_, err := FindAction(m.TaskActions(task), procedure.ActAnswer, procedure.Agree)
	require.ErrorContains(t, err, "answer.unknown")
	task.Owner = nil
	_, err = FindAction(m.TaskActions(task), procedure.ActAnswer, procedure.Agree)
	require.NoError(t, err, "the owner decides")
}

// TestNextIsWhoeverStarted: what follows from an answer is done by the post that has started the vote, not by the one that usually does.
func TestNextIsWhoeverStarted(t *testing.T) {
	t.Parallel()
	for by, title := range map[procedure.Role]string{procedure.OwnersCommittee: "业委会主任", procedure.CommunityDirector: "社区主任", "": "社区主任"} {
		m := Loaded{proc: consent.Procedure(), Case: record.Case{InitiatorRole: by}}
		require.Equal(t, "下一步：核定清册（"+title+"）。", m.describeNextStep(consent.Advice.Options[0], record.Task{}))
		require.Contains(t, m.describeNextStep(consent.Advice.Options[1], record.Task{}), "到此为止")
		require.Contains(t, m.describeNextStep(procedure.Option{Effect: procedure.Stop, Then: []string{"roll"}}, record.Task{}), "下一步：核定清册")
		require.Contains(t, m.describeNextStep(consent.Count.Options[0], record.Task{}), "居务监督委员会主任")
	}
	require.Equal(t, "下一步：办结。", Loaded{}.describeNextStep(procedure.Option{Effect: procedure.Forward, Last: true}, record.Task{}))
}
