package cases

import (
	"context"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// This file collects the replies that staff have written for the resident who reported a problem. If the case was
// joined to an earlier one about the same problem (its lead case), the replies of that case count too.

// maxLeads bounds a chain of joined cases: a lead case may itself be joined to an earlier one later.
const maxLeads = 20

// Leads returns the lead case to which c is joined (并案), that case's lead, and so on, without tasks that ended before
// c was joined. It is nil if c ended other than by completion. It checks no permission, so the caller must show nothing
// about the leads' residents.
func (s *Service) Leads(ctx context.Context, c record.Case) (leads []record.Desk, err error) {
	if c.JoinedTo == "" || (!c.State.Open() && c.State != procedure.Completed) {
		return nil, nil
	}

	since := *c.JoinedAt
	for c.JoinedTo != "" && len(leads) < maxLeads {
		desk, err := s.Reader.CaseDesk(ctx, access.Everything, c.JoinedTo)
		if err != nil {
			return nil, err
		}
		desk.Tasks = slices.DeleteFunc(slices.Clone(desk.Tasks), func(t record.Task) bool {
			return !t.Unfinished() && t.ClosedAt.Before(since)
		})
		leads, c = append(leads, desk), desk.Case
	}

	return leads, nil
}

// Reply is an answer that is meant for the resident (答复). A hotline passes it on to its caller.
type Reply struct {
	At    time.Time `json:"at" doc:"the time of the answer"`
	Unit  string    `json:"unit" doc:"the name of the unit that has replied"`
	Label string    `json:"label" doc:"the Chinese label of the answer"`
	Text  string    `json:"text" doc:"the words that are meant for the resident"`
	// HappenedOn is the true day of a reply that was entered later, or else zero.
	HappenedOn calendar.Date `json:"-"`
}

// loadReplies returns the answers meant for the resident (答复), oldest first, from the case and the cases to
// which it is joined.
func (s *Service) loadReplies(ctx context.Context, loaded Loaded) (all []Reply, err error) {
	leads, err := s.Leads(ctx, loaded.Case)
	tasks := slices.Clip(loaded.Tasks)
	for _, lead := range leads {
		tasks = append(tasks, lead.Tasks...)
	}
	for _, t := range tasks {
		o, _ := (procedure.Stage{Options: t.Options}).Option(t.Answer)
		if o.Told && t.State == record.TaskDone && t.Added == "" && t.ClosedAt != nil {
			all = append(all, Reply{
				At:         *t.ClosedAt,
				Unit:       t.Holder.UnitName,
				Label:      o.Word(),
				Text:       t.Opinion,
				HappenedOn: t.HappenedOn,
			})
		}
	}
	slices.SortStableFunc(all, func(a, b Reply) int { return a.At.Compare(b.At) })
	return all, err
}
