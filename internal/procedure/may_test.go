package procedure

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestMayTakeBack(t *testing.T) {
	t.Parallel()
	li := Actor{User: "li"}
	mine := TaskSnapshot{
		Task:   "t1",
		Lane:   "1.1",
		Round:  1,
		Done:   true,
		User:   "li",
		Name:   "示例-李四",
		Holder: Holder{Unit: "XW-CZ", Role: AdmissionMember},
	}

	next := TaskSnapshot{Task: "t9", Round: 2, Live: true}
	with := func(change func(*TaskSnapshot)) TaskSnapshot {
		o := TaskSnapshot{Task: "t2", Round: 1, Done: true, Name: "示例-王五"}
		change(&o)
		return o
	}
	for name, test := range map[string]struct {
		stage  Stage
		others []TaskSnapshot
		by     Actor
		code   string
	}{
		"the next has not acted": {
			stage:  Stage{CanTakeBack: true},
			others: []TaskSnapshot{next},
			by:     li,
			code:   "",
		},
		"the next has acted": {
			stage:  Stage{CanTakeBack: true},
			others: []TaskSnapshot{with(func(o *TaskSnapshot) { o.Round = 2 }), next},
			by:     li,
			code:   "take_back.late",
		},
		"one of the next let its time pass": {
			stage: Stage{CanTakeBack: true},
			others: []TaskSnapshot{
				with(func(o *TaskSnapshot) { o.Round, o.Done = 2, false }),
				{Task: "t9", Round: 3, Live: true},
			},
			by:   li,
			code: "",
		},
		"work beside it went on": {
			stage:  Stage{CanTakeBack: true},
			others: []TaskSnapshot{with(func(o *TaskSnapshot) { o.Round, o.Lane = 2, "1.2" }), next},
			by:     li,
			code:   "",
		},
		"work below it has begun": {
			stage:  Stage{CanTakeBack: true},
			others: []TaskSnapshot{with(func(o *TaskSnapshot) { o.Round, o.Lane = 2, "1.1.3" }), next},
			by:     li,
			code:   "take_back.late",
		},
		"work above it went on": {
			stage:  Stage{CanTakeBack: true},
			others: []TaskSnapshot{with(func(o *TaskSnapshot) { o.Round, o.Lane = 2, "1" }), next},
			by:     li,
			code:   "",
		},
		"a lane with a like number": {
			stage:  Stage{CanTakeBack: true},
			others: []TaskSnapshot{with(func(o *TaskSnapshot) { o.Round, o.Lane = 2, "1.10" }), next},
			by:     li,
			code:   "",
		},
		"a neighbour has acted later": {
			stage:  Stage{CanTakeBack: true},
			others: []TaskSnapshot{with(func(*TaskSnapshot) {}), next},
			by:     li,
			code:   "",
		},
		"somebody signed before": {
			stage:  Stage{CanTakeBack: true},
			others: []TaskSnapshot{with(func(o *TaskSnapshot) { o.Parent, o.Added = "t1", "before" }), next},
			by:     li,
			code:   "",
		},
		"somebody signed after": {
			stage:  Stage{CanTakeBack: true},
			others: []TaskSnapshot{with(func(o *TaskSnapshot) { o.Parent, o.Added = "t1", "after" }), next},
			by:     li,
			code:   "take_back.late",
		},
		"the next in turn has acted": {
			stage:  Stage{CanTakeBack: true, Sign: InTurn},
			others: []TaskSnapshot{with(func(*TaskSnapshot) {}), next},
			by:     li,
			code:   "take_back.late",
		},
		"the round goes on": {
			stage:  Stage{},
			others: []TaskSnapshot{{Task: "t2", Round: 1, Live: true}},
			by:     li,
			code:   "",
		},
		"another stage beside it goes on": {
			stage:  Stage{},
			others: []TaskSnapshot{{Task: "t2", Round: 1, Live: true}, with(func(o *TaskSnapshot) { o.Round = 2 })},
			by:     li,
			code:   "",
		},
		"the round has ended for good": {
			stage:  Stage{},
			others: []TaskSnapshot{next},
			by:     li,
			code:   "take_back.binding",
		},
		"what takes effect at once": {
			stage:  Stage{Binding: true},
			others: []TaskSnapshot{{Task: "t2", Round: 1, Live: true}},
			by:     li,
			code:   "take_back.binding",
		},
		"somebody else's": {
			stage:  Stage{CanTakeBack: true},
			others: []TaskSnapshot{next},
			by:     Actor{User: "wang", Unit: "XW-CZ", Role: AdmissionMember},
			code:   "take_back.other",
		},
		"a stranger's": {
			stage:  Stage{CanTakeBack: true},
			others: []TaskSnapshot{next},
			by:     Actor{User: "wang", Unit: "XW-SF", Role: AdmissionMember},
			code:   "task.not_holder",
		},
		"nobody": {
			stage:  Stage{CanTakeBack: true},
			others: []TaskSnapshot{next},
			by:     Actor{},
			code:   "task.not_holder",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			mine := mine
			mine.Stage = test.stage
			all := append([]TaskSnapshot{mine}, test.others...)
			passed := false
			d := Snapshot{State: Running, Tasks: all, Passed: func(TaskSnapshot) bool { return passed }}
			back := Command{Action: ActTakeBack, Task: "t1", Actor: test.by}
			err := d.May(back)
			if test.code == "" {
				require.Nil(t, err)
				if !slices.ContainsFunc(all, func(o TaskSnapshot) bool { return o.Round == 1 && o.Live }) {
					passed = true
					require.Equal(t, "take_back.late", d.May(back).Code, "the case has gone on")
				}
				return
			}
			require.Equal(t, test.code, err.Code)
		})
	}
}

func TestHandover(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		by             Role
		action         Action
		holder, leaver string
		may            bool
	}{
		"what the leaver held":   {Admin, ActTransfer, "gu", "gu", true},
		"what another holds":     {Admin, ActTransfer, "qian", "gu", false},
		"what a post holds":      {Admin, ActTransfer, "", "", false},
		"by a colleague":         {AdmissionMember, ActTransfer, "gu", "gu", false},
		"anything but giving it": {Admin, ActRead, "gu", "gu", false},
	} {
		task := TaskSnapshot{Holder: Holder{Unit: "XW-CZ", Role: AdmissionMember, User: c.holder}}
		refusal := Snapshot{}.checkActsForHolder(task, Command{
			Action: c.action,
			Actor:  Actor{User: "shui", Role: c.by},
			Leaver: c.leaver,
		})
		require.Equal(t, c.may, refusal == nil, name)
	}
}
