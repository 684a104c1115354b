package ops

import (
	"context"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/wording"
	"gongzhi/internal/procedure/worklist"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// Emergency is an open case whose procedure.EmergencyClock runs.
type Emergency struct {
	Case   record.Case
	Period record.Deadline
}

// Emergencies reads what LapsingDetector needs.
type Emergencies interface {
	Calendars
	// Emergencies returns the emergencies whose period is neither paused nor stopped.
	Emergencies(ctx context.Context) ([]Emergency, error)
}

// LapsingDetector finds emergency work that lapses soon unless it is approved. No task of it need be overdue, since
// the case lapses at the moment at which they are due.
type LapsingDetector struct {
	Cases Emergencies
}

// Kind returns Lapsing.
func (LapsingDetector) Kind() Kind { return Lapsing }

// ListLapsing returns the emergencies that lapse soon. An error that names damaged cases comes with the others.
func ListLapsing(ctx context.Context, cases Emergencies, now time.Time) ([]Emergency, error) {
	cal, err := cases.Calendar(ctx, "")
	if err != nil {
		return nil, err
	}

	emergencies, unread := cases.Emergencies(ctx)
	if err := each.IgnoreBadItems(unread); err != nil {
		return nil, err
	}

	return slicex.Filter(emergencies, func(e Emergency) bool {
		return cal.WorkdaysBetween(calendar.DateOf(now), e.Period.Deadline.Day) <= worklist.LapseWarningDays
	}), unread
}

// Detect returns one finding for each such case and last day.
func (d LapsingDetector) Detect(ctx context.Context, now time.Time) ([]Finding, error) {
	emergencies, unread := ListLapsing(ctx, d.Cases, now)

	var found []Finding
	for _, e := range emergencies {
		last := e.Period.Deadline.Day
		responsible := procedure.Operator.Title()
		before := "该紧急事项最迟须于" + last.Seen(now) + "审定并公布，逾期失效。确需更多时间的，请 "
		found = append(found, Finding{
			Cause:       e.Case.Number + "/" + last.String(),
			Responsible: responsible,
			Unit:        e.Case.Unit,
			Basis:       e.Period.Basis,
			Sentence:    emphasisedSentence(wording.ToneYellow, before, responsible, " 办理延期。"),
			Cases:       []Affected{{Number: e.Case.Number, Title: e.Case.Title}},
		})
	}

	return found, unread
}
