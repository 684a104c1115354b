package burden

import (
	"context"
	"encoding/json"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// Course says in words what has followed a refusal of work.
type Course struct {
	Response  string // the assigner's answer
	Objection string // why the assigner has objected
	Ruling    string // the office's last decision; empty if none was needed
	Grounds   string // why the office has decided so
}

// readCourse returns the course of a refusal. It reads events only for one that was disputed or set aside.
func (s Source) readCourse(ctx context.Context, p record.CaseProgress) (Course, error) {
	response, ruling := s.findLastAnswers(p.Tasks)
	isDisputed := response != nil && response.Answer == s.Hooks.Refusal.Dispute
	isSetAside := p.Case.EndCause == procedure.SetAside

	var said opinions
	if isDisputed || isSetAside {
		var err error
		if said, err = s.readOpinions(ctx, p.Case); err != nil {
			return Course{}, err
		}
	}

	course := Course{Response: "未答复"}
	switch {
	case isDisputed:
		course.Response = "提出异议"
		course.Objection = said.of(*response)
	case response != nil:
		course.Response = "停止布置"
	}

	if ruling != nil {
		course.Grounds = said.of(*ruling)
	}
	if said.ownDecision != nil {
		course.Grounds = said.ownDecision.Note
	}
	switch {
	case isSetAside:
		course.Ruling = "撤销拒绝"
	case ruling != nil:
		course.Ruling = "维持拒绝"
	case isDisputed:
		course.Ruling = "待处理"
	}
	return course, nil
}

// findLastAnswers returns the tasks that the present assigner and the office have answered, or nil for either. A
// correction that names another assigner opens a new task, and the earlier answers then no longer count.
func (s Source) findLastAnswers(tasks []record.TaskProgress) (response, ruling *record.TaskProgress) {
	for _, task := range tasks {
		isDone := task.State == record.TaskDone
		switch {
		case task.Added != "": // an added signer only advises
		case slices.Contains(s.Hooks.Refusal.Responses, task.Stage):
			response, ruling = nil, nil
			if isDone {
				response = &task
			}
		case task.Stage == s.Hooks.Refusal.Ruling && isDone:
			ruling = &task
		}
	}
	return response, ruling
}

// opinions are the texts that were given with the answers of a refusal, as corrected.
type opinions struct {
	tasks  map[answerKey]string // the id of each answered task
	byTask map[string]string
	// ownDecision is the event with which the office has set the refusal aside without a task, or nil.
	ownDecision *procedure.Event
}

func (o opinions) of(task record.TaskProgress) string {
	return o.byTask[o.tasks[keyOf(task.Stage, task.Round, task.Holder, task.ClosedAt)]]
}

func (s Source) readOpinions(ctx context.Context, c record.Case) (opinions, error) {
	all := opinions{tasks: map[answerKey]string{}, byTask: map[string]string{}}
	types := []procedure.EventType{procedure.TaskAnswered, procedure.OpinionCorrected, procedure.ReceiptSetAside}
	events, err := s.Events.EventsOfTypes(ctx, c.Number, c.Seq, types)
	if err != nil {
		return all, err
	}

	for _, e := range events {
		var payload struct {
			Task, Stage string
			Round       int
			Holder      procedure.Holder
		}
		if err := json.Unmarshal(e.Data, &payload); err != nil {
			return all, err
		}

		switch {
		case e.Type == procedure.TaskAnswered:
			all.tasks[keyOf(payload.Stage, payload.Round, payload.Holder, e.At)] = payload.Task
			all.byTask[payload.Task] = e.Note
		case e.Type == procedure.OpinionCorrected:
			all.byTask[payload.Task] = e.Note
		case payload.Stage == "":
			all.ownDecision = &e
		}
	}
	return all, nil
}
