package cases

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases/casestest"
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// TestActions is the table of all actions: who, in which state, may do what, and why not.
func TestActions(t *testing.T) {
	t.Parallel()
	at := time.Date(2026, 9, 20, 9, 0, 0, 0, time.UTC)
	later := at.Add(time.Hour)
	finance := procedure.Holder{Unit: "XW-CZ", UnitName: "区财政局", Role: procedure.AdmissionMember, RoleName: "联审成员"}
	other := procedure.Holder{Unit: "XW-SF", UnitName: "区司法局", Role: procedure.AdmissionMember}
	post := func(unit string, role procedure.Role) record.Post { return record.Post{Unit: unit, Role: role} }
	member := &access.Principal{
		User:   record.User{ID: "li", Name: "示例-李四"},
		Active: post("XW-CZ", procedure.AdmissionMember),
	}
	clerk := &access.Principal{User: record.User{ID: "sun"}, Active: post("XW-TJ", procedure.DepartmentClerk)}
	operator := &access.Principal{User: record.User{ID: "op"}, Active: post("XW", procedure.Operator)}
	office := &access.Principal{User: record.User{ID: "qian"}, Active: post("XW-SG", procedure.AdmissionOffice)}
	director := &access.Principal{User: record.User{ID: "zheng"}, Active: post("0101", procedure.CommunityDirector)}
	deputy := &access.Principal{
		User:   record.User{ID: "wu", Name: "示例-吴七"},
		Active: post("XW-02", procedure.StreetOffice),
		Represents: []access.Delegated{{
			Delegation: record.Delegation{From: "li", FromName: "示例-李四"},
			Posts:      []record.Post{post("XW-CZ", procedure.AdmissionMember)},
		}},
	}

	open := record.Task{
		ID:      "t1",
		Stage:   "review",
		Title:   "会审",
		State:   record.TaskOpen,
		Holder:  finance,
		Options: casestest.Options(),
	}
	with := func(change func(*record.Task)) record.Task { task := open; change(&task); return task }
	done := with(func(t *record.Task) {
		t.State = record.TaskDone
		t.ClosedAt = &at
		t.ActorName = "示例-李四"
		t.ActorUser = "li"
		t.Label = "同意"
	})
	next := record.Task{ID: "t2", Stage: "decide", State: record.TaskOpen, Holder: other, Options: casestest.Options()}
	answered := next
	answered.State, answered.ClosedAt = record.TaskDone, &later
	neighbour := answered
	neighbour.Stage = open.Stage
	before := record.Task{
		ID:       "t0",
		Parent:   "t1",
		Added:    "before",
		Stage:    open.Stage,
		State:    record.TaskDone,
		ClosedAt: &at,
		Holder:   other,
	}
	after := before
	after.Added = "after"
	colleague := &access.Principal{User: record.User{ID: "wang"}, Active: member.Active}
	signer := record.Task{ID: "t3", Parent: "t1", Added: "before", Title: "会审", State: record.TaskOpen, Holder: other}
	stages := []record.Stage{
		{Stage: "file", Title: "申请"},
		{Stage: "accept", Title: "受理"},
		{Stage: "file", Title: "申请", Round: 2},
		{Stage: "review", Title: "会审"},
	}
	clock := func(state, ground string) []record.Deadline {
		return []record.Deadline{{
			Clock:    "approval",
			State:    state,
			Ground:   ground,
			Deadline: calendar.Deadline{Rule: calendar.Within(calendar.Workdays(5))},
		}}
	}
	running := clock("running", "")
	byHand := clock("paused", "hearing")
	byRule := clock("paused", "supplement")
	timed := with(func(t *record.Task) { t.Clock = "approval" })
	received := record.Task{
		ID:     "t4",
		Stage:  "handover",
		State:  record.TaskDone,
		Answer: procedure.Received,
		Holder: procedure.Holder{Unit: "0101", Role: procedure.CommunityDirector},
	}

	for _, test := range []struct {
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
		{name: "the holder agrees", who: member, task: open, action: procedure.ActAnswer, answer: procedure.Agree},
		{
			name:   "another post does not",
			who:    clerk,
			task:   open,
			action: procedure.ActAnswer,
			answer: procedure.Agree,
			code:   "task.not_holder",
		},
		{
			name:   "an operator does not decide",
			who:    operator,
			task:   open,
			action: procedure.ActAnswer,
			answer: procedure.Agree,
			code:   "task.not_holder",
		},
		{name: "the deputy does", who: deputy, task: open, action: procedure.ActAnswer, answer: procedure.Agree},
		{
			name:   "a helper advises",
			who:    member,
			task:   with(func(t *record.Task) { t.Owner = &other }),
			action: procedure.ActAnswer,
			answer: procedure.Known,
		},
		{
			name:   "a person by name",
			who:    deputy,
			task:   with(func(t *record.Task) { t.Holder = procedure.Holder{Unit: "XW-02", User: "wu"} }),
			action: procedure.ActAnswer,
			answer: procedure.Agree,
		},
		{
			name:   "a task by name is not its post's",
			who:    member,
			task:   with(func(t *record.Task) { t.Holder.User = "wang" }),
			action: procedure.ActAnswer,
			answer: procedure.Agree,
			code:   "task.not_holder",
		},
		{
			name:   "decided already",
			who:    member,
			task:   done,
			action: procedure.ActAnswer,
			answer: procedure.Agree,
			code:   "task.closed",
		},
		{
			name:   "blocked",
			who:    member,
			task:   with(func(t *record.Task) { t.State = record.TaskBlocked }),
			action: procedure.ActAnswer,
			answer: procedure.Agree,
			code:   "task.blocked",
		},
		{
			name:   "the case has ended",
			who:    member,
			state:  procedure.Withdrawn,
			task:   open,
			action: procedure.ActAnswer,
			answer: procedure.Agree,
			code:   "case.closed",
		},
		{name: "back", who: member, task: open, action: procedure.ActAnswer, answer: procedure.Return},
		{
			name:   "back from the first stage",
			who:    member,
			task:   with(func(t *record.Task) { t.Stage = "file" }),
			action: procedure.ActAnswer,
			answer: procedure.Return,
			code:   "return.nowhere",
		},
		{name: "hand on", who: member, task: open, action: procedure.ActTransfer},
		{name: "reassign", who: operator, task: open, action: procedure.ActTransfer},
		{
			name:   "hand on what is not one's own",
			who:    clerk,
			task:   open,
			action: procedure.ActTransfer,
			code:   "task.not_holder",
		},
		{
			name:   "an operator does not delegate",
			who:    operator,
			task:   open,
			action: procedure.ActDelegate,
			code:   "task.not_holder",
		},
		{
			name:   "a helper hands nothing on",
			who:    member,
			task:   with(func(t *record.Task) { t.Owner = &other }),
			action: procedure.ActTransfer,
			code:   "task.added",
		},
		{name: "delegate", who: member, task: open, action: procedure.ActDelegate},
		{
			name:   "a helper delegates no further",
			who:    member,
			task:   with(func(t *record.Task) { t.Owner = &other }),
			action: procedure.ActDelegate,
			code:   "task.added",
		},
		{
			name:   "a signer adds no signer",
			who:    member,
			task:   with(func(t *record.Task) { t.Parent, t.Added = "t0", "after" }),
			action: procedure.ActAddBefore,
			code:   "task.added",
		},
		{name: "add before", who: member, task: open, action: procedure.ActAddBefore},
		{name: "add after", who: member, task: open, action: procedure.ActAddAfter},
		{
			name:   "remove a signer",
			who:    member,
			task:   with(func(t *record.Task) { t.State = record.TaskBlocked }),
			others: []record.Task{signer},
			action: procedure.ActRemoveSigner,
		},
		{name: "no signer to remove", who: member, task: open, action: procedure.ActRemoveSigner, code: "signer.none"},
		{name: "take back", who: member, task: done, others: []record.Task{next}, action: procedure.ActTakeBack},
		{
			name:   "take back beside a neighbour who was later",
			who:    member,
			task:   done,
			others: []record.Task{neighbour, next},
			action: procedure.ActTakeBack,
		},
		{
			name:   "take back after somebody had signed before",
			who:    member,
			task:   done,
			others: []record.Task{before, next},
			action: procedure.ActTakeBack,
		},
		{
			name:   "take back after somebody has signed after",
			who:    member,
			task:   done,
			others: []record.Task{after, next},
			action: procedure.ActTakeBack,
			code:   "take_back.late",
		},
		{
			name:   "take back what a colleague decided",
			who:    colleague,
			task:   done,
			others: []record.Task{next},
			action: procedure.ActTakeBack,
			code:   "take_back.other",
		},
		{
			name:   "take back too late",
			who:    member,
			task:   done,
			others: []record.Task{answered},
			action: procedure.ActTakeBack,
			code:   "take_back.late",
		},
		{
			name:   "take back what is not one's own",
			who:    clerk,
			task:   done,
			others: []record.Task{next},
			action: procedure.ActTakeBack,
			code:   "task.not_holder",
		},
		{
			name:   "take back after the end",
			who:    member,
			state:  procedure.Completed,
			task:   done,
			action: procedure.ActTakeBack,
			code:   "case.closed",
		},
		{name: "urge", who: clerk, task: open, action: procedure.ActUrge},
		{
			name:   "urge again at once",
			who:    clerk,
			task:   with(func(t *record.Task) { t.UrgedAt = &at }),
			action: procedure.ActUrge,
			code:   "urge.interval",
		},
		{name: "urge oneself", who: member, task: open, action: procedure.ActUrge, code: "urge.self"},
		{
			name:   "urge nobody",
			who:    clerk,
			task:   with(func(t *record.Task) { t.Unmanned = true }),
			action: procedure.ActUrge,
			code:   "urge.unmanned",
		},
		{name: "escalate", who: operator, task: open, action: procedure.ActEscalate},
		{
			name:   "escalate without the post",
			who:    office,
			task:   open,
			action: procedure.ActEscalate,
			code:   "auth.forbidden",
		},
		{
			name:   "escalate twice a day",
			who:    operator,
			task:   with(func(t *record.Task) { t.ToldAt = &at }),
			action: procedure.ActEscalate,
			code:   "escalate.told",
		},
		{name: "extend", who: operator, task: timed, clocks: running, action: procedure.ActExtend},
		{
			name:   "extend what has no period",
			who:    operator,
			task:   open,
			clocks: running,
			action: procedure.ActExtend,
			code:   "extend.none",
		},
		{
			name:   "extend what stands still",
			who:    operator,
			task:   timed,
			clocks: byHand,
			action: procedure.ActExtend,
			code:   "extend.paused",
		},
		{name: "extend without the post", who: member, task: open, action: procedure.ActExtend, code: "auth.forbidden"},
		{name: "send back", who: operator, task: open, action: procedure.ActSendBack},
		{
			name:   "send back from the first stage",
			who:    operator,
			task:   with(func(t *record.Task) { t.Stage = "file" }),
			action: procedure.ActSendBack,
			code:   "return.nowhere",
		},
		{
			name:   "send back what is decided",
			who:    operator,
			task:   done,
			action: procedure.ActSendBack,
			code:   "task.closed",
		},
		{
			name:   "send back without the post",
			who:    clerk,
			task:   open,
			action: procedure.ActSendBack,
			code:   "auth.forbidden",
		},
		{name: "read", who: member, task: open, action: procedure.ActRead},
		{
			name:   "read twice",
			who:    member,
			task:   with(func(t *record.Task) { t.ReadAt = &at }),
			action: procedure.ActRead,
			code:   "task.read",
		},
		{name: "withdraw", who: clerk, task: open, action: procedure.ActWithdraw},
		{
			name:   "withdraw while it runs",
			who:    clerk,
			state:  procedure.Executing,
			task:   open,
			action: procedure.ActWithdraw,
		},
		{
			name:   "withdraw another's",
			who:    member,
			task:   open,
			action: procedure.ActWithdraw,
			code:   "case.not_initiator",
		},
		{
			name:   "withdraw what has ended",
			who:    clerk,
			state:  procedure.Rejected,
			task:   done,
			action: procedure.ActWithdraw,
			code:   "case.closed",
		},
		{name: "terminate", who: operator, task: open, action: procedure.ActTerminate},
		{
			name:   "terminate without the post",
			who:    office,
			task:   open,
			action: procedure.ActTerminate,
			code:   "auth.forbidden",
		},
		{name: "copy", who: clerk, task: open, action: procedure.ActCopy},
		{name: "pause", who: office, task: open, clocks: running, action: procedure.ActPause},
		{
			name:   "pause without the post",
			who:    member,
			task:   open,
			clocks: running,
			action: procedure.ActPause,
			code:   "auth.forbidden",
		},
		{
			name:   "pause twice",
			who:    office,
			task:   open,
			clocks: byHand,
			action: procedure.ActPause,
			code:   "clock.paused",
		},
		{name: "pause nothing", who: office, task: open, action: procedure.ActPause, code: "clock.none"},
		{name: "resume", who: office, task: open, clocks: byHand, action: procedure.ActResume},
		{
			name:   "an operator resumes for an outside body that has answered",
			who:    operator,
			task:   open,
			clocks: byHand,
			action: procedure.ActResume,
		},
		{
			name:   "resume what a correction has paused",
			who:    office,
			task:   open,
			clocks: byRule,
			action: procedure.ActResume,
			code:   "clock.running",
		},
		{
			name:   "complain",
			who:    director,
			state:  procedure.Executing,
			task:   open,
			others: []record.Task{received},
			action: procedure.ActComplain,
		},
		{
			name:   "complain while an added signer is asked",
			who:    director,
			task:   open,
			others: []record.Task{received, {ID: "added", Parent: received.ID, State: record.TaskOpen}},
			action: procedure.ActComplain,
			code:   "complain.early",
		},
		{
			name:   "complain before it is carried out",
			who:    director,
			task:   open,
			action: procedure.ActComplain,
			code:   "complain.early",
		},
		{
			name:   "complain without being concerned",
			who:    director,
			state:  procedure.Executing,
			task:   open,
			action: procedure.ActComplain,
			code:   "complain.not_concerned",
		},
		{
			name:   "complain without the post",
			who:    office,
			state:  procedure.Executing,
			task:   open,
			action: procedure.ActComplain,
			code:   "auth.forbidden",
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			t.Parallel()
			if test.state == "" {
				test.state = procedure.Running
			}

			loaded := Loaded{
				Who:  test.who,
				Now:  later,
				Proc: casestest.Procedure(),
				Case: record.Case{
					Number:   "n",
					Kind:     "admission",
					Unit:     "XW-TJ",
					UnitName: "区统计局",
					State:    test.state,
				},
				Tasks:     append([]record.Task{test.task}, test.others...),
				Stages:    stages,
				deadlines: test.clocks,
			}

			o, err := FindAction(append(loaded.TaskActions(test.task), loaded.CaseActions()...),
				test.action, test.answer)
			require.NoError(t, err)
			require.Equal(t, test.code == "", o.Allowed, o.WhyNot)
			require.Regexp(t, `\p{Han}`, o.Label)

			if test.code == "" {
				require.Empty(t, o.WhyNot)
				return
			}
			require.Equal(t, test.code, o.refusal.Code)
			require.Regexp(t, `\p{Han}`, o.WhyNot)
		})
	}
}

// Somebody to whom a task was delegated (委派) advises; he has no action to decide.
func TestAHelperDoesNotDecide(t *testing.T) {
	t.Parallel()
	owner := procedure.Holder{Unit: "XW-SF", Role: procedure.AdmissionMember}
	task := record.Task{
		ID:      "t1",
		State:   record.TaskOpen,
		Holder:  procedure.Holder{User: "li"},
		Options: casestest.Options(),
		Owner:   &owner,
	}

	loaded := Loaded{
		Who:   &access.Principal{User: record.User{ID: "li"}},
		Case:  record.Case{State: procedure.Running},
		Tasks: []record.Task{task},
	}

	_, err := FindAction(loaded.TaskActions(task), procedure.ActAnswer, procedure.Agree)
	require.ErrorContains(t, err, "answer.unknown")
	task.Owner = nil
	_, err = FindAction(loaded.TaskActions(task), procedure.ActAnswer, procedure.Agree)
	require.NoError(t, err, "the owner decides")
}

// TestNextIsWhoeverStarted: what follows from an answer is done by the post that has started the vote, not by the one
// that usually does.
func TestNextIsWhoeverStarted(t *testing.T) {
	t.Parallel()
	for by, title := range map[procedure.Role]string{
		procedure.OwnersCommittee:   "业委会主任",
		procedure.CommunityDirector: "社区主任",
		"":                          "社区主任",
	} {
		loaded := Loaded{Proc: consent.Procedure(), Case: record.Case{InitiatorRole: by}}
		require.Equal(t, "下一步：核定清册（"+title+"）。", loaded.nextSteps().Describe(consent.Advice.Options[0], record.Task{}))
		require.Contains(t, loaded.nextSteps().Describe(consent.Advice.Options[1], record.Task{}), "本办件结束，不再流转")
		require.Contains(
			t,
			loaded.nextSteps().
				Describe(procedure.Option{Effect: procedure.Stop, Then: []string{"roll"}}, record.Task{}),
			"下一步：核定清册",
		)
		require.Contains(t, loaded.nextSteps().Describe(consent.Count.Options[0], record.Task{}), "居务监督委员会主任")
	}
	require.Equal(t, "下一步：办结。",
		Loaded{}.nextSteps().Describe(procedure.Option{Effect: procedure.Forward, Last: true}, record.Task{}))
}
