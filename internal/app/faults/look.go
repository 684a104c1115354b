package faults

import (
	"context"
	"errors"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/notify"
	"gongzhi/internal/ops"
	"gongzhi/internal/platform/retry"
)

// Detectors returns a copy of list in which the detector of repeated returns (反复退回) fails while the fault
// Detector is injected.
func (f *Faults) Detectors(list []ops.Detector) []ops.Detector {
	out := make([]ops.Detector, len(list))
	for i, d := range list {
		out[i] = d
		if d.Kind() == ops.Circling {
			out[i] = failingDetector{d, f}
		}
	}
	return out
}

type failingDetector struct {
	ops.Detector
	faults *Faults
}

// Detect returns an error while the fault Detector is injected, and otherwise runs the wrapped detector.
func (b failingDetector) Detect(ctx context.Context, now time.Time) ([]ops.Finding, error) {
	if b.faults.isInjected(Detector, "") {
		return nil, errors.New("演示故障：检测失败")
	}
	return b.Detector.Detect(ctx, now)
}

// Displays wraps d so that the notices of a case with the fault Notice appear to end missingNoticeDays early. The event
// log does not change. Only notices that are already published are affected, so republishing repairs the fault.
func (f *Faults) Displays(d ops.Displays) ops.Displays { return displays{d, f} }

type displays struct {
	ops.Displays
	faults *Faults
}

// OpenDisplays returns the notices on display, with an earlier last day for those that the fault Notice affects.
func (d displays) OpenDisplays(ctx context.Context) ([]ops.Shown, error) {
	list, err := d.Displays.OpenDisplays(ctx)
	for i := range list {
		if d.faults.shouldLookShort(list, list[i]) {
			list[i].Until = shortenDisplay(list[i].Until)
		}
	}
	return list, err
}

const missingNoticeDays = 3

// shortenDisplay returns the day missingNoticeDays before until, or until itself if it is not a date.
func shortenDisplay(until string) string {
	day, err := calendar.ParseDate(until)
	if err != nil {
		return until // the detector reports the invalid date
	}
	return day.AddDays(-missingNoticeDays).String()
}

// shouldLookShort reports whether the fault Notice affects n. The first call under that fault marks the case's notices
// in all as affected.
func (f *Faults) shouldLookShort(all []ops.Shown, n ops.Shown) bool {
	if !f.isInjected(Notice, n.Case) {
		return false
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	if !f.seen[n.Case] {
		f.seen[n.Case] = true
		for _, o := range all {
			if o.Case == n.Case {
				f.short[o.ID] = true
			}
		}
	}
	return f.short[n.ID]
}

// Senders replaces the SMS sender in all with one that permanently fails messages about cases with the fault Delivery.
func (f *Faults) Senders(all map[notify.Channel]notify.Sender) {
	if s := all[notify.SMS]; s != nil {
		all[notify.SMS] = refusingSender{s, f}
	}
}

type refusingSender struct {
	notify.Sender
	faults *Faults
}

// Send returns a permanent error for each message about a case with the fault Delivery, and sends the other messages.
func (r refusingSender) Send(ctx context.Context, parcels []notify.Parcel) []error {
	errs := make([]error, len(parcels))
	var rest []notify.Parcel
	var at []int
	for i, p := range parcels {
		if r.faults.isInjected(Delivery, p.Case) {
			errs[i] = &retry.PermanentError{Reason: "演示故障：号码是空号"}
			continue
		}
		rest, at = append(rest, p), append(at, i)
	}

	if len(rest) == 0 {
		return errs
	}
	for i, err := range r.Sender.Send(ctx, rest) {
		errs[at[i]] = err
	}

	return errs
}
