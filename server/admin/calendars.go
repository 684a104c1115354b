package admin

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/server/rest"
)

// listCalendars returns the current calendar's version and each loaded year's holiday table, with its validation
// error if it has one.
func (s *Service) listCalendars(ctx context.Context, _ *rest.None) (*rest.Reply[Calendars], error) {
	cal, err := s.Reader.Calendar(ctx, "")
	if err != nil {
		return nil, err
	}

	view := Calendars{Version: cal.Version(), Revised: revisionOfCalendar(cal)}
	for _, t := range cal.Years() {
		y := CalendarYear{Year: t.Year, Loaded: true, Source: t.Source, Version: t.Version, Holidays: t.Holidays}
		y.Off = slicex.Map(t.Off, calendar.Date.String)
		y.Work = slicex.Map(t.Work, calendar.Date.String)
		if err := t.Validate(); err != nil { // it was loaded under laxer validation
			y.Problem = err.Error()
		}
		view.Years = append(view.Years, y)
	}

	return rest.Answer(view), nil
}

// revisionOfCalendar leaves out the years' versions, because a retry of a save gets a new one.
func revisionOfCalendar(cal *calendar.Calendar) rest.Revised {
	return rest.RevisionOf(slicex.Map(cal.Years(), func(t calendar.YearTable) calendar.YearTable {
		t.Version = ""
		return t
	}))
}

// readCalendar parses a year's holidays from pasted text. Nothing is stored.
func (s *Service) readCalendar(
	_ context.Context, in *rest.Body[CalendarText],
) (*rest.Reply[calendar.Transcript], error) {
	return rest.ReplyOf(calendar.Transcribe([]byte(in.Body.Text)))
}

// nextVersion returns the next version of a year's table: 2027-1, 2027-2.
func nextVersion(cal *calendar.Calendar, year int) string {
	n := 1
	for _, t := range cal.Years() {
		if t.Year == year {
			n++
			if _, err := fmt.Sscanf(t.Version, fmt.Sprint(year)+"-%d", &n); err == nil {
				n++
			}
		}
	}
	return fmt.Sprintf("%d-%d", year, n)
}

// previewCalendar returns the days and deadlines that a year's table would change. Nothing is stored.
func (s *Service) previewCalendar(ctx context.Context, in *yearInput) (*rest.Reply[CalendarChanges], error) {
	now, err := s.Reader.Calendar(ctx, "")
	if err != nil {
		return nil, err
	}
	table, err := prepareYearTable(now, in)
	if err != nil {
		return nil, err
	}

	next, err := now.With(table)
	if err != nil {
		return nil, err
	}
	moved, err := s.findMovedDeadlines(ctx, next)

	v := summarizeMoved(moved)
	for d := (calendar.Date{Year: in.Year, Month: time.January, Day: 1}); d.Year == in.Year; d = d.AddDays(1) {
		switch was, is := now.IsWorkday(d), next.IsWorkday(d); {
		case was && !is:
			v.Off = append(v.Off, d.String())
		case !was && is:
			v.Work = append(v.Work, d.String())
		}
	}

	return rest.Answer(v), err
}

// prepareYearTable returns the holiday table of in, with the next version if it has none. It refuses an invalid table,
// and a year other than in.Year.
func prepareYearTable(now *calendar.Calendar, in *yearInput) (calendar.YearTable, error) {
	table := in.Body.YearTable
	if table.Version == "" {
		table.Version = nextVersion(now, table.Year)
	}

	if err := table.Validate(); err != nil {
		return table, err
	}
	if table.Year != in.Year {
		return table, procedure.Invalidf("calendar.year", "数据所属年份为 %d 年，与地址中的 %d 年不一致。",
			table.Year, in.Year)
	}
	return table, nil
}

// saveCalendar validates and stores a year's holidays, and returns the new calendar. It requires an
// administrator of the city.
func (s *Service) saveCalendar(ctx context.Context, in *yearInput) (*rest.Reply[Calendars], error) {
	if err := s.Access.RequireCityAdmin(ctx); err != nil {
		return nil, err
	}
	now, err := s.Reader.Calendar(ctx, "")
	if err != nil {
		return nil, err
	}
	table, err := prepareYearTable(now, in)
	if err != nil {
		return nil, err
	}

	next, err := now.With(table)
	if err != nil {
		return nil, err
	}
	if err := in.Body.Check(revisionOfCalendar(now), revisionOfCalendar(next)); err != nil {
		return nil, err
	}

	if err := s.People.SaveCalendarYear(ctx, table); err != nil {
		return nil, err
	}
	return s.listCalendars(ctx, nil)
}

// listMovedDeadlines counts the running deadlines that the current calendar would move, and lists up to
// maxListedDeadlines.
func (s *Service) listMovedDeadlines(ctx context.Context, _ *rest.None) (*rest.Reply[CalendarChanges], error) {
	cal, err := s.Reader.Calendar(ctx, "")
	if err != nil {
		return nil, err
	}
	moved, err := s.findMovedDeadlines(ctx, cal)
	return rest.Answer(summarizeMoved(moved)), err
}

// maxListedDeadlines is how many changed deadlines a response lists; the rest are only counted.
const maxListedDeadlines = 500

// findMovedDeadlines returns the running deadlines in the caller's scope that a calendar would move. It leaves out
// those that cannot be read, which the job that moves deadlines reports.
func (s *Service) findMovedDeadlines(ctx context.Context, cal *calendar.Calendar) (moved []DeadlineChange, _ error) {
	running, err := s.Reader.RunningDeadlines(ctx, access.From(ctx).Scope)
	if each.IgnoreBadItems(err) != nil {
		return nil, err
	}

	now := s.Clock.Now()
	for _, d := range running {
		next, moves, err := d.Recompute(cal)
		if err != nil {
			return nil, err
		}
		if moves {
			moved = append(moved, DeadlineChange{
				Case:        d.Case,
				CaseTitle:   d.CaseTitle,
				Clock:       d.Clock,
				Title:       d.Title,
				From:        d.Deadline.Deadline.Day.String(),
				To:          next.Day.String(),
				Provisional: d.Deadline.Deadline.Provisional,
				Passed:      !next.Due.After(now),
			})
		}
	}

	return moved, nil
}

// summarizeMoved returns the first maxListedDeadlines of the moved deadlines, with the number of all.
func summarizeMoved(moved []DeadlineChange) CalendarChanges {
	return CalendarChanges{Deadlines: moved[:min(len(moved), maxListedDeadlines)], Total: len(moved)}
}

// redateConcurrency is how many cases are updated concurrently, and redateBudget how long the request waits. The
// remaining commands are stored, and housekeeping delivers them.
const (
	redateConcurrency = 8
	redateBudget      = 20 * time.Second
)

// redate recomputes running deadlines with the current calendar, for the chosen cases or all that would move, at most
// maxRedated. It sends each case a command with the caller's reason, and reports which are done, refused or pending
// after redateBudget.
func (s *Service) redate(ctx context.Context, in *rest.Body[RedateOrder]) (*rest.Reply[Redating], error) {
	if strings.TrimSpace(in.Body.Reason) == "" {
		return nil, procedure.Invalidf("opinion.required", "请填写重算理由，理由将记入各办件。")
	}

	cal, err := s.Reader.Calendar(ctx, "")
	if err != nil {
		return nil, err
	}
	moved, err := s.findMovedDeadlines(ctx, cal)
	if err != nil {
		return nil, err
	}

	var numbers []string
	for _, d := range moved {
		if !slices.Contains(numbers, d.Case) && (in.Body.All || slices.Contains(in.Body.Cases, d.Case)) {
			numbers = append(numbers, d.Case)
		}
	}

	out := Redating{Left: max(len(numbers)-maxRedated, 0), Refused: []RedateRefusal{}}
	numbers = numbers[:min(len(numbers), maxRedated)]
	stored := make([]*record.Command, len(numbers))
	for i, number := range numbers {
		c := record.Command{Opinion: strings.TrimSpace(in.Body.Reason)}
		c.Case = number
		c.Action = procedure.ActRedate
		c.Actor = access.From(ctx).Actor()
		if stored[i], err = s.Cases.Store(ctx, rest.CallOf(ctx).Part(number), c); err != nil {
			return nil, err
		}
	}

	ends := make([]error, len(stored))
	waiting, cancel := context.WithTimeout(ctx, redateBudget)
	defer cancel()
	var g errgroup.Group
	g.SetLimit(redateConcurrency)

	for i, c := range stored {
		g.Go(func() error {
			ends[i] = s.Cases.SendAndSettle(waiting, *c)
			return nil
		})
	}

	_ = g.Wait() // the errors are in ends
	for i, end := range ends {
		switch why := rest.Refusal(end); {
		case end == nil:
			out.Done++
		case why != "":
			out.Refused = append(out.Refused, RedateRefusal{Case: numbers[i], Why: why})
		case errors.Is(end, cases.ErrUnconfirmed):
			out.Pending++
		default:
			return nil, end
		}
	}

	return rest.Answer(out), nil
}

// maxRedated limits the cases of one redate request.
const maxRedated = 1000
