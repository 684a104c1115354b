package cases

import (
	"context"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// DutyView is work that somebody owes and that no task asks for.
type DutyView struct {
	ID       string              `json:"id" doc:"the identifier of the duty; it is not the id of a task"`
	Title    string              `json:"title" doc:"the work that is to be done"`
	Matter   string              `json:"matter" doc:"the matter that the duty is about"`
	Case     string              `json:"case,omitempty" doc:"the number of the case to which the duty belongs, if there is one"`
	Kind     procedure.Kind      `json:"kind,omitempty" doc:"the code of that case's procedure"`
	Holder   procedure.Holder    `json:"holder" doc:"the post or person that owes the work"`
	Vacant   bool                `json:"vacant,omitempty" doc:"whether nobody can do the work"`
	My       bool                `json:"my" doc:"whether the session is one of the duty's holders"`
	Page     string              `json:"page,omitempty" doc:"the console's page on which it is done; for its holders only"`
	Note     string              `json:"note,omitempty" doc:"a note on the duty, for its holders only"`
	Payment  *awaited.Payment    `json:"payment,omitempty" doc:"the money that the duty moves; for its holders only"`
	Task     string              `json:"task,omitempty" doc:"a task that includes this work, without a deadline or with a later one"`
	Tasks    []string            `json:"tasks,omitempty" doc:"the tasks that are all answered by doing the duty"`
	Debt     bool                `json:"debt,omitempty" doc:"whether the duty is done by recording the settlement of its case"`
	Since    time.Time           `json:"since" doc:"the time from which the work is owed"`
	Day      string              `json:"day,omitempty" doc:"the last day of its deadline"`
	Left     *procedure.TimeLeft `json:"left,omitempty" doc:"the time left until the deadline; absent without one"`
	Card     string              `json:"card,omitempty" doc:"the warning about the deadline: yellow or red"`
	Expected string              `json:"expected,omitempty" doc:"the day by which it is expected, if it has no deadline"`
	Optional bool                `json:"optional,omitempty" doc:"whether the duty is optional, so that nobody waits for it"`
}

// OwnDuties returns the duties that the user may do, the earliest first.
func (s *Service) OwnDuties(ctx context.Context) ([]DutyView, error) {
	duties := s.listOwnDuties(ctx, access.From(ctx))
	duties, err := s.planDutiesForPage(ctx, duties)
	if err != nil {
		return nil, err
	}
	return s.viewDuties(ctx, duties)
}

// LateDuties returns the late duties that the user holds, or that are reported to him.
func (s *Service) LateDuties(ctx context.Context) ([]DutyView, error) {
	who := access.From(ctx)
	around := awaited.DutyFilter{Units: listUnitsAround(who.AllPosts(), who.Units()), User: who.User.ID}
	duties := s.collectReadableDuties(ctx, func(source awaited.DutySource) ([]awaited.Duty, error) {
		return source.List(ctx, around)
	})
	duties, err := s.planDutiesForPage(ctx, duties)
	if err != nil {
		return nil, err
	}
	return s.viewDuties(ctx, slicex.Filter(duties, func(d awaited.Duty) bool {
		d.Holders = slices.Concat(d.Holders, d.FirstTold)
		if d.Superior.Unit != "" {
			d.Holders = append(d.Holders, d.Superior)
		}
		return d.IsLate(s.Clock.Now()) && findOwnHolder(who, d) >= 0
	}))
}

// listCaseDuties returns the duties for the page of a case, whoever holds them.
func (s *Service) listCaseDuties(ctx context.Context, c record.Case) ([]DutyView, error) {
	duties := s.collectReadableDuties(ctx, func(source awaited.DutySource) ([]awaited.Duty, error) {
		if source.OfCase == nil {
			return nil, nil
		}
		return source.OfCase(ctx, c)
	})
	if len(duties) == 0 {
		return nil, nil
	}
	duties, err := s.planDutiesForPage(ctx, duties)
	if err != nil {
		return nil, err
	}
	return s.viewDuties(ctx, duties)
}

// CountsWithDuties returns Counts with the number of the user's duties.
func (s *Service) CountsWithDuties(ctx context.Context, who *access.Principal) (record.Counts, error) {
	counts, err := s.Counts(ctx, who)
	if err != nil {
		return counts, err
	}

	var replaced []string
	for _, d := range s.listOwnDuties(ctx, who) {
		switch {
		case d.Optional:
		case len(d.Tasks) > 0: // Todo has counted each, and the desk has one row for all
			counts.Duties -= len(d.Tasks) - 1
		case d.Task != "" && !slices.Contains(replaced, d.Task): // Todo has counted it
			replaced = append(replaced, d.Task)
		default:
			counts.Duties++
		}
	}

	return counts, nil
}

// viewDuties returns planned duties as the user may read them.
func (s *Service) viewDuties(ctx context.Context, duties []awaited.Duty) ([]DutyView, error) {
	cal, err := s.Reader.Calendar(ctx, "")
	if err != nil {
		return nil, err
	}

	views := []DutyView{}
	for _, d := range duties {
		v := DutyView{
			ID:       d.Key,
			Title:    d.Title,
			Matter:   d.Matter,
			Case:     d.Case.Number,
			Kind:     d.Case.Kind,
			Holder:   d.Holders[0],
			Vacant:   d.Vacant,
			Task:     d.Task,
			Tasks:    d.Tasks,
			Since:    d.Since,
			Optional: d.Optional,
		}

		v.Debt = strings.HasPrefix(d.Key, debtKeyPrefix)
		if own := findOwnHolder(access.From(ctx), d); own >= 0 {
			v.My = true
			v.Holder = d.Holders[own]
			v.Page = d.Page
			v.Note = d.Note
			v.Payment = d.Payment
		}

		if d.HasDeadline {
			v.Day = d.Day.String()
			v.Card = d.Card(cal, s.Clock.Now())
			v.Left = FormatTimeLeft(s.timeLeft(calendar.Day, v.Day, nil, false, cal), v.Card)
		} else {
			v.Expected = d.Day.String()
		}

		views = append(views, v)
	}

	return views, nil
}
