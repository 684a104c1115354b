package server

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/server/rest"
)

// maxReminders is how many reminders listReminded reads. A jump of a year in the demo sends a few hundred.
const maxReminders = 5000

// RemindedCase is a case in which reminders were sent while the demo's clock moved.
type RemindedCase struct {
	Case      string `json:"case" doc:"the number of the case"`
	Title     string `json:"title" doc:"the title of the case"`
	Reminders int    `json:"reminders" doc:"the number of reminders, including reports to a superior"`
	Rung      string `json:"rung" enum:"red,escalate,due,yellow,early" doc:"the level of the reminder that matters most"`
	Who       string `json:"who" doc:"the people or the unit that the task of that reminder waits for"`
}

// rank orders reminders by how much they matter. A new red card is news, and a report to a superior follows one.
func rank(rung string) int {
	order := []procedure.Rung{
		procedure.RungRed, procedure.RungEscalate, procedure.RungDue, procedure.RungYellow, procedure.RungEarly,
	}
	return slices.Index(order, procedure.Rung(rung))
}

type remindedInput struct {
	After int64 `query:"after" minimum:"0" doc:"the position in the feed before the jump, from GET /events?after=now"`
}

// listReminded returns the visible cases that have sent reminders since a position in the feed, the most urgent first.
// In production it returns not found.
func (s *Server) listReminded(ctx context.Context, in *remindedInput) (*rest.Reply[[]RemindedCase], error) {
	if s.DemoClock == nil {
		return nil, procedure.ErrNotFound
	}

	last, err := s.News.LastChange(ctx)
	if err != nil {
		return nil, err
	}
	types := []procedure.EventType{procedure.TaskReminded}
	changes, err := s.Reader.VisibleChanges(ctx, access.From(ctx).Scope, types, "", in.After, last, maxReminders)
	if err != nil {
		return nil, err
	}

	ofCase := map[string][]record.Change{}
	for _, c := range changes {
		ofCase[c.Case] = append(ofCase[c.Case], c)
	}

	list := []RemindedCase{}
	for _, reminders := range ofCase {
		row, err := s.summarizeReminders(ctx, reminders)
		if err != nil {
			return nil, err
		}
		list = append(list, row)
	}

	slices.SortFunc(list, func(a, b RemindedCase) int {
		return cmp.Or(rank(a.Rung)-rank(b.Rung), cmp.Compare(a.Case, b.Case))
	})
	return rest.Answer(list), nil
}

// summarizeReminders returns the row of some reminders of one case, which are in the order of its log.
func (s *Server) summarizeReminders(ctx context.Context, reminders []record.Change) (RemindedCase, error) {
	first, last := reminders[0], reminders[len(reminders)-1]
	events, err := s.Cases.Reader.Events(ctx, first.Case, first.Seq-1, int(last.Seq-first.Seq)+1)
	if err != nil {
		return RemindedCase{}, err
	}

	var chosen procedure.Reminded
	for _, e := range events {
		if e.Type != procedure.TaskReminded {
			continue
		}
		var reminded procedure.Reminded
		if err := json.Unmarshal(e.Data, &reminded); err != nil {
			return RemindedCase{}, err
		}
		if chosen.Rung == "" || rank(string(reminded.Rung)) < rank(string(chosen.Rung)) {
			chosen = reminded
		}
	}

	detail, err := s.Cases.Task(ctx, chosen.Task)
	if err != nil {
		return RemindedCase{}, err
	}
	awaited, err := s.Cases.Awaited(ctx, []record.Task{detail.Task.Task})
	if err != nil {
		return RemindedCase{}, err
	}
	who := detail.Task.Holder.Title() // the task may have ended since
	if a := awaited[chosen.Task]; a != nil {
		who = a.Who
	}

	return RemindedCase{
		Case:      first.Case,
		Title:     detail.Task.CaseTitle,
		Reminders: len(reminders),
		Rung:      string(chosen.Rung),
		Who:       who,
	}, nil
}
