package ops

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync/atomic"
	"time"

	"gongzhi/internal/procedure/wording"
	"gongzhi/internal/record"
)

// OversizedDetector finds cases whose workflow is near one of Temporal's size limits (办件过长), while they still
// work.
type OversizedDetector struct {
	Inspector interface {
		Inside(ctx context.Context, number string) (in record.Inside, ok bool, err error)
	}
	Record interface {
		// CaseSizes returns the open cases that have at least some events.
		CaseSizes(ctx context.Context, leastEvents int64) ([]record.CaseSize, error)
		PersistingCauses(ctx context.Context, kind Kind) ([]string, error)
		Runs(ctx context.Context) ([]Run, error)
	}
	Titles Titles
	// Next keeps the first case that a sweep had no time to ask the engine about.
	Next *atomic.Pointer[string]
}

// Kind returns Oversized.
func (OversizedDetector) Kind() Kind { return Oversized }

// leastEvents is the number of recorded events from which a case is checked. Each adds up to a dozen events to the
// engine's history.
const leastEvents = 300

// Detect returns findings for open cases with too many recorded inputs or too long an engine history; it ignores those
// below leastEvents. It asks the engine only about the cases that have changed or already have an incident, and twice
// an hour about all. After sampleTime it leaves the cases without an incident to the next sweep.
func (d OversizedDetector) Detect(ctx context.Context, now time.Time) ([]Finding, error) {
	sizes, err := d.Record.CaseSizes(ctx, leastEvents)
	if err != nil || len(sizes) == 0 {
		return nil, err
	}

	listed, err := d.Record.PersistingCauses(ctx, Oversized)
	if err != nil {
		return nil, err
	}
	runs, err := d.Record.Runs(ctx)
	if err != nil {
		return nil, err
	}

	last := lastSuccess(runs, Oversized)
	thorough := isThoroughDue(now, runs, Oversized)
	first := d.Next.Load()
	var next *string
	share, cancel := context.WithTimeout(ctx, sampleTime)
	defer cancel()

	var found []Finding
	add := func(cause, number, text string) error {
		cases, err := loadAffected(ctx, d.Titles, []string{number})
		found = append(found, Finding{
			Cause:       cause,
			Responsible: technicians,
			Cases:       cases,
			Sentence:    plainSentence(text, wording.ToneYellow),
		})
		return err
	}

	for _, size := range sizes {
		if size.Inputs > record.ManyInputs {
			if err := add(size.Case+"/inputs", size.Case, describeManyInputs(size)); err != nil {
				return nil, err
			}
		}

		changed := !size.Since.Before(last.Add(-time.Minute))
		isDue := changed || thorough
		if first != nil {
			isDue = changed || size.Case >= *first
		}

		switch {
		case slices.Contains(listed, size.Case):
		case !isDue:
			continue
		case share.Err() != nil:
			next = cmp.Or(next, &size.Case)
			continue
		}

		in, _, err := d.Inspector.Inside(ctx, size.Case)
		if err == nil && in.Long() {
			err = add(size.Case, size.Case, describeLongHistory(size.Case, in))
		}
		if err != nil {
			return nil, err
		}
	}

	d.Next.Store(next)
	return found, nil
}

func describeLongHistory(number string, in record.Inside) string {
	return fmt.Sprintf("办件 %s 在流程引擎中的执行历史已达 %d 条、%d MB，达到引擎上限后将无法办理。请执行「校正」：执行历史将重新计数，待办和期限不变。",
		number, in.Events, in.Bytes>>20)
}

func describeManyInputs(size record.CaseSize) string {
	return fmt.Sprintf(
		"办件 %s 重建时需重新执行的步骤已达 %d 步，达到约 8000 步时将无法重建，随后也无法继续办理。「校正」无法减少步骤数。"+
			"请通知发起单位尽早办结，剩余工作另行发起。",
		size.Case,
		size.Inputs,
	)
}
