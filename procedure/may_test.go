package procedure

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestMayTakeBack(t *testing.T) {
	t.Parallel()
	li := Actor{User: "li"}
	mine := TaskSnapshot{Task: "t1", Lane: "1.1", Round: 1, Done: true, User: "li", Name: "示例-李四", Holder: Holder{Unit: "XW-CZ", Role: AdmissionMember}}
	next := TaskSnapshot{Task: "t9", Round: 2, Live: true}
	with := func(change func(*TaskSnapshot)) TaskSnapshot {
		o := TaskSnapshot{Task: "t2", Round: 1, Done: true, Name: "示例-王五"}
		change(&o)
		return o
	}
	for name, c := range map[string]struct {
		stage  Stage
		others []TaskSnapshot
		by     Actor
		code   string
	}{
		"the next has not acted":            {Stage{CanTakeBack: true}, []TaskSnapshot{next}, li, ""},
		"the next has acted":                {Stage{CanTakeBack: true}, []TaskSnapshot{with(func(o *TaskSnapshot) { o.Round = 2 }), next}, li, "take_back.late"},
		"one of the next let its time pass": {Stage{CanTakeBack: true}, []TaskSnapshot{with(func(o *TaskSnapshot) { o.Round, o.Done = 2, false }), {Task: "t9", Round: 3, Live: true}}, li, ""},
		"work beside it went on":            {Stage{CanTakeBack: true}, []TaskSnapshot{with(func(o *TaskSnapshot) { o.Round, o.Lane = 2, "1.2" }), next}, li, ""},
		"work below it has begun":           {Stage{CanTakeBack: true}, []TaskSnapshot{with(func(o *TaskSnapshot) { o.Round, o.Lane = 2, "1.1.3" }), next}, li, "take_back.late"},
		"work above it went on":             {Stage{CanTakeBack: true}, []TaskSnapshot{with(func(o *TaskSnapshot) { o.Round, o.Lane = 2, "1" }), next}, li, ""},
		"a lane with a like number":         {Stage{CanTakeBack: true}, []TaskSnapshot{with(func(o *TaskSnapshot) { o.Round, o.Lane = 2, "1.10" }), next}, li, ""},
		"a neighbour has acted later":       {Stage{CanTakeBack: true}, []TaskSnapshot{with(func(*TaskSnapshot) {}), next}, li, ""},
		"somebody signed before":            {Stage{CanTakeBack: true}, []TaskSnapshot{with(func(o *TaskSnapshot) { o.Parent, o.Added = "t1", "before" }), next}, li, ""},
		"somebody signed after":             {Stage{CanTakeBack: true}, []TaskSnapshot{with(func(o *TaskSnapshot) { o.Parent, o.Added = "t1", "after" }), next}, li, "take_back.late"},
		"the next in turn has acted":        {Stage{CanTakeBack: true, Sign: InTurn}, []TaskSnapshot{with(func(*TaskSnapshot) {}), next}, li, "take_back.late"},
		"the round goes on":                 {Stage{}, []TaskSnapshot{{Task: "t2", Round: 1, Live: true}}, li, ""},
		"another stage beside it goes on":   {Stage{}, []TaskSnapshot{{Task: "t2", Round: 1, Live: true}, with(func(o *TaskSnapshot) { o.Round = 2 })}, li, ""},
		"the round has ended for good":      {Stage{}, []TaskSnapshot{next}, li, "take_back.binding"},
		"what takes effect at once":         {Stage{Binding: true}, []TaskSnapshot{{Task: "t2", Round: 1, Live: true}}, li, "take_back.binding"},
		"somebody else's":                   {Stage{CanTakeBack: true}, []TaskSnapshot{next}, Actor{User: "wang", Unit: "XW-CZ", Role: AdmissionMember}, "take_back.other"},
		"a stranger's":                      {Stage{CanTakeBack: true}, []TaskSnapshot{next}, Actor{User: "wang", Unit: "XW-SF", Role: AdmissionMember}, "task.not_holder"},
		"nobody":                            {Stage{CanTakeBack: true}, []TaskSnapshot{next}, Actor{}, "task.not_holder"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			mine := mine
			mine.Stage = c.stage
			all := append([]TaskSnapshot{mine}, c.others...)
			passed := false
			d := Snapshot{State: Running, Tasks: all, Passed: func(TaskSnapshot) bool { return passed }}
			back := Command{Action: ActTakeBack, Task: "t1", Actor: c.by}
			err := d.May(back)
			if c.code == "" {
				require.Nil(t, err)
				if !slices.ContainsFunc(all, func(o TaskSnapshot) bool { return o.Round == 1 && o.Live }) {
					passed = true
					require.Equal(t, "take_back.late", d.May(back).Code, "the case has gone on")
				}
				return
			}
			require.Equal(t, c.code, err.Code)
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
		refusal := Snapshot{}.checkActsForHolder(task, Command{Action: c.action, Actor: Actor{User: "shui", Role: c.by}, Leaver: c.leaver})
		require.Equal(t, c.may, refusal == nil, name)
	}
}
