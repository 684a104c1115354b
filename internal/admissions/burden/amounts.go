package burden

import (
	"context"
	"encoding/json"
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// amounts are the amounts for each community that held at the steps of a case. A correction changes the form in force,
// but not what was paid or confirmed before it.
type amounts struct {
	today    int64
	atEnd    int64               // when the case closed
	byAnswer map[answerKey]int64 // empty if the case has had no correction
}

// answerKey finds the event that has answered a task. The time alone does not, since steps can share a moment.
type answerKey struct {
	stage  string
	round  int
	unit   string
	micros int64
}

func keyOf(stage string, round int, holder procedure.Holder, at time.Time) answerKey {
	return answerKey{stage: stage, round: round, unit: holder.Unit, micros: at.UnixMicro()}
}

// atAnswer returns the amount that held when a task was answered.
func (a amounts) atAnswer(task record.TaskProgress) int64 {
	if fen, found := a.byAnswer[keyOf(task.Stage, task.Round, task.Holder, task.ClosedAt)]; found {
		return fen
	}
	return a.today
}

// readAmounts returns the amounts of a case whose form in force has the amount today. It reads the store only for a
// case that has had a correction.
func (s Source) readAmounts(ctx context.Context, c record.Case, today int64) (amounts, error) {
	all := amounts{today: today, atEnd: today}
	wasCorrected := len(c.Correctors) > 0 || c.ResultNote != "" // while it was open, or after its end
	if !wasCorrected {
		return all, nil
	}

	filing, err := s.Events.CaseFiling(ctx, c.Number)
	if err != nil || len(filing.Versions) == 0 {
		return all, err
	}
	types := []procedure.EventType{procedure.TaskAnswered, procedure.CaseClosed}
	events, err := s.Events.EventsOfTypes(ctx, c.Number, c.Seq, types)
	if err != nil {
		return all, err
	}

	all.byAnswer = map[answerKey]int64{}
	for _, e := range events {
		fen, err := amountBefore(filing.Versions, e.Seq)
		if err != nil {
			return all, err
		}
		if e.Type == procedure.CaseClosed {
			all.atEnd = fen
			continue
		}

		var answer procedure.Answered
		if err := json.Unmarshal(e.Data, &answer); err != nil {
			return all, err
		}
		all.byAnswer[keyOf(answer.Stage, answer.Round, answer.Holder, e.At)] = fen
	}
	return all, nil
}

// amountBefore returns the amount of the version that was in force just before an event.
func amountBefore(versions []record.FormVersion, seq int64) (int64, error) {
	inForce := versions[0]
	for _, version := range versions[1:] {
		if version.Seq < seq {
			inForce = version
		}
	}

	var form struct {
		Fen int64 `json:"fen"`
	}
	err := json.Unmarshal(inForce.Form, &form)
	return form.Fen, err
}
