package sim

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// TestCommonInvariants gives each invariant a record that breaks it, beside one that just does not.
func TestCommonInvariants(t *testing.T) {
	t.Parallel()
	due := time.Date(2026, time.March, 2, 0, 0, 0, 0, time.UTC)
	seat := procedure.Holder{Unit: "LH-SGB", Role: procedure.JointMeeting}
	colleague := procedure.Holder{Unit: "LH-SGB", User: "u3"}
	event := func(kind procedure.EventType, after time.Duration, by procedure.Actor, payload any) procedure.Event {
		return procedure.NewEvent(kind, due.Add(after), by, "", payload)
	}

	answered := func(after time.Duration, by procedure.Actor, h procedure.Holder, late bool) procedure.Event {
		return event(procedure.TaskAnswered, after, by, procedure.Answered{
			Task:   "t",
			Stage:  "decision",
			Holder: h,
			Late:   late,
		})
	}

	moved := func(after time.Duration) procedure.Event {
		return event(procedure.TaskMoved, after, procedure.Actor{}, procedure.Moved{
			Task:   "t",
			How:    procedure.ActTransfer,
			Holder: colleague,
		})
	}

	notice := func(text string) procedure.Event {
		return event(procedure.NoticePosted, 0, procedure.SystemEngine, procedure.Posted{Title: "公告", Text: text})
	}
	passed := event(procedure.StageLeft, 0, procedure.SystemEngine, procedure.Left{
		Stage:  "decision",
		Answer: procedure.Agree,
	})

	other := procedure.Actor{User: "u3"}
	for name, test := range map[string]struct {
		seat   procedure.Holder
		events []procedure.Event
		rule   string
	}{
		"another decides": {seat: seat, events: []procedure.Event{answered(0, other, seat, false)}, rule: ""},
		"the applicant decides": {
			seat:   seat,
			events: []procedure.Event{answered(0, procedure.Actor{User: "u1"}, seat, false)},
			rule:   "self-approval",
		},
		"his deputy decides": {
			seat:   seat,
			events: []procedure.Event{answered(0, procedure.Actor{User: "u3", For: "u1"}, seat, false)},
			rule:   "self-approval",
		},
		"late after a transfer": {
			seat:   seat,
			events: []procedure.Event{moved(-time.Hour), answered(time.Minute, other, colleague, true)},
			rule:   "",
		},
		"late for another's delay": {
			seat:   seat,
			events: []procedure.Event{moved(time.Hour), answered(61*time.Minute, other, colleague, true)},
			rule:   "late.unjust",
		},
		"a filled notice": {seat: seat, events: []procedure.Event{notice("选举日为2026年11月1日。")}, rule: ""},
		"a notice with a variable": {
			seat:   seat,
			events: []procedure.Event{notice("选举日为{day}。")},
			rule:   "notice.unfilled",
		},
		"signed in a real seat": {seat: seat, events: []procedure.Event{passed}, rule: ""},
		"one signature for all": {
			seat:   procedure.Holder{Unit: DistrictCode, Role: procedure.AdmissionMember},
			events: []procedure.Event{passed},
			rule:   "countersign.cut",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := &World{
				Coverage: Coverage{},
				District: District{
					Actors: []*Actor{
						{Unit: "LH-ZZB", Role: procedure.AdmissionMember},
						{Unit: "LH-CZJ", Role: procedure.AdmissionMember},
					},
				},
			}

			c := &Case{W: w, Driver: Driver{Judges: func(stage string) bool { return stage == "decision" }}}
			c.Case.Initiator = "u1"
			c.Procedure.Stages = []procedure.Stage{{Name: "decision", Sign: procedure.All}}
			c.Tasks = []cases.TaskView{
				{Task: record.Task{ID: "t", Stage: "decision", Due: &due, State: record.TaskDone}},
			}

			opened := event(procedure.TaskOpened, -48*time.Hour, procedure.SystemEngine,
				procedure.Opened{Task: "t", Holder: test.seat})
			for i, e := range append([]procedure.Event{opened}, test.events...) {
				e.Seq = int64(i + 1)
				c.Events = append(c.Events, cases.EventView{Event: e})
			}

			c.checkCommon()
			require.Equal(t, test.rule, strings.Join(RulesOf(w.Violations), " "))
		})
	}
}
