package party

import (
	"context"
	"encoding/json"
	"fmt"

	"gongzhi/calendar"
	"gongzhi/procedure"
)

// History holds what a case's events say and its form does not.
type History struct {
	DisplayEnd  calendar.Date    // the last day on which the candidates were on display (公示)
	LastMeeting calendar.Date    // the day of the last meeting that was registered
	Ruling      procedure.Answer // of the street on that meeting: Agree counts a majority of those present
}

// history reads the record of a case; one that is being filed has none.
func (i intake) history(ctx context.Context, number string) (History, error) {
	if number == "" {
		return History{}, nil
	}
	events, err := i.Events(ctx, number, 0, 0)
	if err != nil {
		return History{}, err
	}
	return historyOf(events)
}

func historyOf(events []procedure.Event) (h History, err error) {
	for _, e := range events {
		switch e.Type {
		case procedure.NoticePosted:
			err = h.posted(e)
		case procedure.TaskAnswered:
			err = h.answered(e)
		}
		if err != nil {
			return h, fmt.Errorf("event %d of %s: %w", e.Seq, e.Case, err)
		}
	}
	return h, nil
}

func (h *History) posted(e procedure.Event) error {
	var n procedure.Posted
	err := json.Unmarshal(e.Data, &n)
	if err == nil && n.What == PaperCandidates && n.Until != "" {
		h.DisplayEnd, err = calendar.ParseDate(n.Until)
	}
	return err
}

func (h *History) answered(e procedure.Event) error {
	var a procedure.Answered
	if err := json.Unmarshal(e.Data, &a); err != nil {
		return err
	}
	switch {
	case a.Stage == Assembly.Name && a.Amends != nil && len(e.Fields) > 0:
		f, err := Parse(e.Fields)
		h.LastMeeting, h.Ruling = f.Held, procedure.NoAnswer
		return err
	case a.Stage == Base.Name: // the last answer is the ruling: that of the street, or the veto of a signer added after it
		h.Ruling = a.Answer
	}
	return nil
}
