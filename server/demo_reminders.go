package server

import (
	"cmp"
	"context"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/server/rest"
)

// maxReminders is how many reminders listReminded reads. A jump of a year in the demo sends a few hundred.
const maxReminders = 5000

// RemindedCase is a case in which reminders were sent while the demo's clock moved.
type RemindedCase struct {
	Case      string `json:"case" doc:"the number of the case"`
	Title     string `json:"title" doc:"the title of the case"`
	Reminders int    `json:"reminders" doc:"the number of reminders that were sent, without reports to a superior; one that would only repeat another message is not sent"`
	Rung      string `json:"rung" enum:"red,escalate,due,yellow,early" doc:"the level of the reminder that matters most"`
	Who       string `json:"who" doc:"the people or the unit that the task of that reminder waits for"`
}

// rank orders reminders by how much they matter. A new red card is news, and a report to a superior follows one.
func rank(rung procedure.Rung) int {
	order := []procedure.Rung{
		procedure.RungRed, procedure.RungEscalate, procedure.RungDue, procedure.RungYellow, procedure.RungEarly,
	}
	return slices.Index(order, rung)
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
	reminders, err := s.Reader.VisibleReminders(ctx, access.From(ctx).Scope, in.After, last, maxReminders)
	if err != nil {
		return nil, err
	}

	// The periodic job would make the deliveries only some seconds later. It also retries what fails here.
	if err := s.DemoClock.Deliver(ctx); err != nil {
		s.Logger.WarnContext(ctx, "the reminders of a jump are not delivered yet", "error", err)
	}
	sent, err := s.Reader.CountSentReminders(ctx, in.After, last)
	if err != nil {
		return nil, err
	}

	slices.SortStableFunc(reminders, func(a, b record.Reminder) int {
		return cmp.Or(rank(a.Rung)-rank(b.Rung), cmp.Compare(a.Task.Case, b.Task.Case))
	})
	isListed := map[string]bool{}
	var chosen []record.Reminder // of each case, the one that matters most
	for _, r := range reminders {
		if !isListed[r.Task.Case] {
			chosen = append(chosen, r)
		}
		isListed[r.Task.Case] = true
	}

	awaited, err := s.Cases.Awaited(ctx, slicex.Map(chosen, func(r record.Reminder) record.Task { return r.Task }))
	if err != nil {
		return nil, err
	}

	list := []RemindedCase{}
	for _, r := range chosen {
		who := r.Task.Holder.Title() // the task may have ended since
		if a := awaited[r.Task.ID]; a != nil {
			who = a.Who
		}
		list = append(list, RemindedCase{
			Case:      r.Task.Case,
			Title:     r.Task.CaseTitle,
			Reminders: sent[r.Task.Case],
			Rung:      string(r.Rung),
			Who:       who,
		})
	}
	return rest.Answer(list), nil
}
