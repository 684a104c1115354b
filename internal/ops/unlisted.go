package ops

import (
	"context"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/wording"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// UnlistedCases reads what UnlistedDetector needs.
type UnlistedCases interface {
	// UnlistedCases returns the open cases whose admitted work has left the district's list without their doing, and
	// has not expired by today.
	UnlistedCases(ctx context.Context, today calendar.Date) ([]record.Case, error)
}

// UnlistedDetector finds admitted work that is no longer on the district's list, while its case goes on asking for
// money and reports. A revision ends such a case, but an earlier release did not, and its signal can be lost.
type UnlistedDetector struct {
	Cases UnlistedCases
}

// Kind returns Unlisted.
func (UnlistedDetector) Kind() Kind { return Unlisted }

// Detect returns one finding for each such case.
func (d UnlistedDetector) Detect(ctx context.Context, now time.Time) ([]Finding, error) {
	cases, unread := d.Cases.UnlistedCases(ctx, calendar.DateOf(now))
	if err := each.IgnoreBadItems(unread); err != nil {
		return nil, err
	}

	responsible := procedure.Operator.Title()
	return slicex.Map(cases, func(c record.Case) Finding {
		return Finding{
			Cause:       c.Number,
			Responsible: responsible,
			Unit:        c.Unit,
			Sentence: emphasisedSentence(wording.ToneRed, "该事项已移出清单，但办件尚未结束。请 ", responsible,
				" 终止办件，系统将通知有关社区。"),
			Cases: []Affected{{Number: c.Number, Title: c.Title}},
		}
	}), unread
}
