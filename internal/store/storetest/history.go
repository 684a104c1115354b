package storetest

import (
	"encoding/json"
	"fmt"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// The people and posts of the cases in tests. Units: a city (T) with districts XW and LH; XW has the streets XW-01 and
// XW-02 with communities below.
var (
	Initiator = procedure.Actor{User: "sun", Name: "示例-孙一", Unit: "XW-CZ", Role: "department.officer"}
	Officer   = procedure.Actor{User: "li", Name: "示例-李四", Unit: "XW-BG", Role: "admission.office"}
	Delegate  = procedure.Actor{
		User:    "wang",
		Name:    "示例-王五",
		Unit:    "XW-BG",
		Role:    "admission.office",
		For:     "li",
		ForName: "示例-李四",
	}
	Office  = procedure.Holder{Unit: "XW-BG", UnitName: "示例区准入办", Role: "admission.office", RoleName: "准入办"}
	StreetA = procedure.Holder{Unit: "XW-01", UnitName: "梧桐里街道办事处", Role: "street.office"}
	StreetB = procedure.Holder{Unit: "XW-02", UnitName: "石板桥街道办事处", Role: "street.office"}
	Bureau  = procedure.Holder{Unit: "XW-GV", UnitName: "示例区政府", Role: "district.leader"}
	Helper  = procedure.Holder{
		Unit:     "XW-BG",
		UnitName: "示例区准入办",
		Role:     "admission.office",
		User:     "zhao",
		UserName: "示例-赵六",
	}
)

// Script writes the events of a case one after the other, an hour apart.
type Script struct {
	Number string
	Events []procedure.Event
	Next   time.Time // when the next event happens
}

// NewScript starts the event log of a case that Initiator has filed.
func NewScript(number string) *Script { return NewScriptBy(number, Initiator, "XW") }

// NewScriptBy begins the record of a case of a district.
func NewScriptBy(number string, by procedure.Actor, district string) *Script {
	return Begin(number, by, procedure.Started{
		Filing: procedure.Filing{
			Case:      number,
			Kind:      Kind,
			Version:   1,
			District:  district,
			Initiator: by,
			Pack:      "admission",
			Clock:     procedure.RealClock(),
			Figures:   map[string]int64{"review": 15},
			Facts:     json.RawMessage(`{"communities":["0101"]}`),
		},
		Title: "养老服务\t统计表进社区 𠮷",
	})
}

// Begin begins the record of a case with what it is to start with.
func Begin(number string, by procedure.Actor, p procedure.Started) *Script {
	s := &Script{Number: number, Next: Now}
	return s.Add(procedure.CaseStarted, by, "", p)
}

// Add writes the next event.
func (s *Script) Add(kind procedure.EventType, by procedure.Actor, command string, payload any) *Script {
	e := procedure.NewEvent(kind, s.Next, by, command, payload)
	e.Case, e.Seq = s.Number, int64(len(s.Events)+1)
	s.Events = append(s.Events, e)
	s.Next = s.Next.Add(time.Hour)
	return s
}

// Task opens a task due some days after the last event, and returns its id.
func (s *Script) Task(h procedure.Holder, days int) string {
	id := fmt.Sprintf("%s/%d", s.Number, len(s.Events)+1)
	due := s.Next.AddDate(0, 0, days)
	s.Add(procedure.TaskOpened, procedure.SystemEngine, "", procedure.Opened{
		Task:    id,
		Stage:   "review",
		Title:   "形式审查",
		Does:    "填报意见",
		Round:   1,
		Holder:  h,
		Clock:   "review",
		Due:     &due,
		Day:     calendar.DateOf(due).String(),
		Options: []procedure.Option{{Answer: procedure.Agree, Label: "同意"}},
	})

	return id
}

// Full returns the script of a case that has every kind of event.
func Full(number string) *Script {
	script := NewScript(number)
	engine, basis := procedure.SystemEngine, procedure.Basis{Text: "准入办法第八条", Tag: rules.TextRead}
	deadline := calendar.Deadline{
		Anchor:          Now,
		Rule:            calendar.Within(calendar.Workdays(15)),
		Day:             calendar.Date{Year: 2026, Month: 9, Day: 22},
		Due:             calendar.Date{Year: 2026, Month: 9, Day: 22}.End(),
		CalendarVersion: "2026",
	}

	clock := procedure.Clocked{Clock: "approval", Title: "审批时限", Basis: basis, Deadline: deadline}
	paused := clock
	paused.Ground, paused.Wait = "review", "鉴定机构"
	until := Now.AddDate(0, 6, 0)

	script.Add(procedure.StageEntered, engine, "", procedure.Entered{
		Stage:   "review",
		Title:   "形式审查",
		Segment: "审查",
		Round:   1,
	})

	script.Add(procedure.ClockStarted, engine, "", clock)
	a := script.Task(Office, 15)
	script.Add(procedure.TaskUnmanned, engine, "", procedure.Tasked{Task: a, Text: "无人在岗"})
	script.Add(procedure.TaskRead, Officer, "", procedure.Tasked{Task: a})
	script.Add(procedure.TaskReminded, procedure.SystemClock, "",
		procedure.Reminded{Task: a, Rung: procedure.RungYellow})

	script.Add(procedure.TaskReminded, procedure.SystemClock, "", procedure.Reminded{
		Task: a,
		Rung: procedure.RungEscalate,
		To:   &Bureau,
	})

	script.Add(procedure.TaskUrged, Initiator, "", procedure.Urged{Task: a, Nth: 1})
	script.Add(procedure.TaskMoved, Officer, "", procedure.Moved{Task: a, How: procedure.ActDelegate, Holder: Helper})
	script.Add(procedure.TaskMoved, Officer, "", procedure.Moved{Task: a, How: procedure.ActAnswer, Holder: Office})
	script.Add(procedure.TaskBlocked, engine, "", procedure.Tasked{Task: a})
	script.Add(procedure.TaskUnblocked, engine, "", procedure.Tasked{Task: a})
	script.Add(procedure.ClockPaused, engine, "", paused)
	script.Add(procedure.ClockRedated, engine, "", paused)
	script.Add(procedure.TaskRedated, engine, "", procedure.Redated{Task: a})
	script.Add(procedure.ClockResumed, engine, "", clock)
	script.Add(procedure.TaskRedated, engine, "", procedure.Redated{Task: a, Due: &until, Day: "2027-03-01"})
	script.Add(procedure.TaskAnswered, Delegate, "", Answered(a))
	script.Add(procedure.TaskReopened, Delegate, "", procedure.Tasked{Task: a, Text: "撤回"})
	script.Add(procedure.TaskAnswered, Delegate, "", Answered(a))
	b := script.Task(StreetA, 5)
	script.Add(procedure.TaskClosed, engine, "", procedure.Dropped{Task: b, Why: "由他人办理"})
	script.Task(StreetB, 3)
	script.Add(procedure.ClockStopped, engine, "", clock)

	script.Add(procedure.StageLeft, engine, "", procedure.Left{
		Stage:  "review",
		Title:  "形式审查",
		Round:  1,
		Answer: procedure.Agree,
		Text:   "同意 1",
	})

	script.Add(procedure.CaseCopied, Officer, "", procedure.Copied{Copy: number + "/c1", To: Bureau, Why: "知悉"})
	script.Add(procedure.TaskRead, procedure.Actor{
		User: "qu",
		Name: "示例-区长",
		Unit: Bureau.Unit,
		Role: Bureau.Role,
	}, "", procedure.Tasked{Task: number + "/c1"})

	script.Add(procedure.NoticePosted, engine, "", procedure.Posted{
		Notice: number + "/n1",
		Title:  "公告",
		Text:   "准入清单",
		From:   script.Next,
	})

	script.Add(procedure.NoticePlaced, Officer, "", struct{}{})
	script.Add(procedure.ListPublished, engine, "", procedure.Published{
		District: "XW",
		Version:  "2026.2",
		Base:     "2026.1",
		Why:      number,
		Changes: []procedure.ListChange{
			{Op: "add", Item: procedure.ListItem{No: "A-2", Title: "养老统计", Kind: "assist", Case: number}},
		},
	})

	script.Add(procedure.AmendmentOpened, Officer, "", procedure.Amending{Stage: "move", Title: "变更日期"})
	script.Add(procedure.ObjectionRaised, engine, "", procedure.Objected{No: 1})
	script.Add(procedure.ObjectionAnswered, engine, "", procedure.Replied{Nos: []int{1}})
	script.Add(procedure.CaseJoined, engine, "", procedure.Joined{Case: "XW-BS-2026-002", Undone: true})
	script.Add(procedure.CaseMigrated, Officer, "", procedure.Migrated{From: 1, To: 1})
	script.Add(procedure.CaseComplained, Officer, "", procedure.Complained{Unit: "0101"})
	script.Add(procedure.CaseSuspended, Officer, "", procedure.Suspended{Since: script.Next})
	script.Add(procedure.CaseContinued, Officer, "", procedure.Suspended{Since: script.Next})
	script.Add(procedure.CasePhased, engine, "", procedure.Phased{State: procedure.Executing, Text: "进入执行"})

	wait := procedure.Waiting{
		Wait:         "term",
		For:          "执行期届满",
		AwaitedParty: procedure.Time,
		Until:        &until,
		Basis:        basis,
		Segment:      "执行",
	}

	script.Add(procedure.WaitOpened, engine, "", wait)
	script.Add(procedure.WaitClosed, engine, "", wait)
	script.Add(procedure.WaitOpened, engine, "", wait)
	script.Add(procedure.ReceiptIssued, engine, "", procedure.Issued{Receipt: number + "/r1", Text: "拒绝回执"})
	script.Add(procedure.ReceiptSetAside, Officer, "", procedure.Overruled{Receipt: number + "/r1", Office: "准入办"})

	script.Add(procedure.CallEnded, engine, "", procedure.Called{
		Line:       "send",
		Round:      1,
		Title:      "派单",
		Connection: "城运平台",
	})

	script.Add(procedure.LetterIssued, engine, "", procedure.IssuedLetter{
		Line:   "decision",
		Title:  "决定书",
		Text:   "准予。",
		Signed: "街道",
	})

	child := procedure.Child{Key: "first", Kind: Kind, Name: "准入", Refused: "材料不全"}
	script.Add(procedure.ChildRefused, Officer, "", child)
	child.Refused, child.Case = "", number+"/k1"
	script.Add(procedure.ChildOpened, Officer, "", child)
	child.Outcome = &procedure.Outcome{State: procedure.Completed, Result: "办结"}
	script.Add(procedure.ChildEnded, engine, "", child)

	script.Add(procedure.BallotCounted, engine, "", procedure.Counted{
		Ballot:   1,
		State:    rules.ElectionValid,
		Voters:   100,
		Issued:   60,
		Returned: 60,
	})

	script.Add(procedure.RegisterEntered, engine, "", PartnersRow("结对中"))
	script.Add(procedure.CaseStopped, engine, "", procedure.Closed{
		Outcome: procedure.Outcome{State: procedure.Lapsed},
	})
	script.Add(procedure.CaseWithdrawn, Initiator, "", procedure.Closed{
		Outcome: procedure.Outcome{State: procedure.Cancelled},
	})
	script.Add(procedure.CaseClosed, engine, "", procedure.Closed{
		Outcome: procedure.Outcome{State: procedure.Completed, Result: "执行期满，办结。"},
	})
	return script
}

// Answered returns the payload with which the Office agrees to a task.
func Answered(task string) procedure.Answered {
	return procedure.Answered{
		Task:   task,
		Stage:  "review",
		Title:  "形式审查",
		Round:  1,
		Holder: Office,
		Answer: procedure.Agree,
		Label:  "同意",
	}
}

// Ends appends the event that closes the case in the given state.
func (s *Script) Ends(state procedure.CaseState) *Script {
	return s.Add(procedure.CaseClosed, procedure.SystemEngine, "", procedure.Closed{
		Outcome: procedure.Outcome{State: state},
	})
}

// Says appends the events that open a task of a stage and answer it, and returns the task's id.
func (s *Script) Says(stage string, round int, h procedure.Holder, added string, answer procedure.Answer) string {
	id := fmt.Sprintf("%s.%d", s.Number, len(s.Events)+1)
	s.Add(procedure.TaskOpened, procedure.SystemEngine, "", procedure.Opened{
		Task:   id,
		Stage:  stage,
		Title:  "回访",
		Round:  round,
		Holder: h,
		Added:  added,
	})

	s.Add(procedure.TaskAnswered, Officer, "", procedure.Answered{
		Task:   id,
		Stage:  stage,
		Round:  round,
		Holder: h,
		Answer: answer,
		Label:  string(answer),
	})
	return id
}

// Enters appends the event that writes the case's name, contact and fund into the register Partners.
func (s *Script) Enters(state string) *Script {
	return s.Add(procedure.RegisterEntered, procedure.SystemEngine, "", PartnersRow(state))
}

// SetDay lets the next event of a script happen at a moment.
func (s *Script) SetDay(month time.Month, day, hour int) *Script {
	s.Next = time.Date(2026, month, day, hour, 0, 0, 0, calendar.Zone)
	return s
}

// OpenTask opens a task of a stage, with a deadline or without.
func (s *Script) OpenTask(stage string, h procedure.Holder, due *time.Time) string {
	id := s.Number + "/" + stage + "/" + s.Next.Format("01021504")
	p := procedure.Opened{Task: id, Stage: stage, Title: stage, Does: "办理", Round: 1, Holder: h, Due: due}
	if due != nil {
		p.Clock, p.Day = stage, calendar.DateOf(due.Add(-time.Second)).String()
	}
	s.Add(procedure.TaskOpened, procedure.SystemEngine, "", p)
	return id
}

// AnswerTask has the Officer agree to a task.
func (s *Script) AnswerTask(id, stage string, h procedure.Holder, late bool) *Script {
	return s.Add(procedure.TaskAnswered, Officer, "", procedure.Answered{
		Task:   id,
		Stage:  stage,
		Round:  1,
		Holder: h,
		Answer: procedure.Agree,
		Late:   late,
	})
}

// Remind records a reminder about a task.
func (s *Script) Remind(id string, rung procedure.Rung) {
	s.Add(procedure.TaskReminded, procedure.SystemClock, "", procedure.Reminded{Task: id, Rung: rung})
}
