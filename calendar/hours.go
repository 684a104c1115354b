package calendar

import (
	"fmt"
	"slices"
	"strings"
	"time"
)

// pauseSpan is a stretch of time that does not count; an open one has no end.
type pauseSpan struct {
	from, to time.Time
	open     bool
}

// mergePauses returns the parts of the pauses after the anchor, sorted and merged so that an overlap counts once.
func mergePauses(anchor time.Time, pauses []Pause) []pauseSpan {
	var all []pauseSpan
	for _, p := range pauses {
		s := pauseSpan{from: p.From, open: p.To == nil}
		if p.To != nil {
			s.to = *p.To
		}
		if s.from.Before(anchor) {
			s.from = anchor
		}
		if s.open || s.to.After(s.from) {
			all = append(all, s)
		}
	}

	slices.SortFunc(all, func(a, b pauseSpan) int { return a.from.Compare(b.from) })
	var merged []pauseSpan
	for _, s := range all {
		if n := len(merged); n > 0 && (merged[n-1].open || !s.from.After(merged[n-1].to)) {
			last := &merged[n-1]
			last.open = last.open || s.open
			if s.to.After(last.to) {
				last.to = s.to
			}
			continue
		}
		merged = append(merged, s)
	}

	return merged
}

// countHoursForward sets Due, Day and the ledger of a forward deadline in hours; an unended pause makes it Open.
// Hours run from the stated moment and through days off (Civil Code, 民法典, art. 201); the exact spans of the
// pauses do not count.
func (c *Calendar) countHoursForward(d *Deadline) {
	need := time.Duration(d.Rule.Period.N) * time.Hour
	out := mergePauses(d.Anchor, d.Pauses)
	end, left := d.Anchor, need
	for _, s := range out {
		run := s.from.Sub(end)
		if left <= run {
			break
		}
		left -= run
		if s.open {
			d.Open, d.Remaining = true, ceilHours(left)
			d.writeHourLedger(s.from, need, out)
			return
		}
		end = s.to
	}

	d.Due = end.Add(left)
	d.Day = DateOf(d.Due)
	d.writeHourLedger(d.Due, need, out)
}

// countHoursBackward fills in the end and the ledger of a backward deadline in hours.
func (c *Calendar) countHoursBackward(d *Deadline) {
	d.Due = d.Anchor.Add(-time.Duration(d.Rule.Period.N) * time.Hour)
	d.Day = DateOf(d.Due)
	d.addLedgerDay(DateOf(d.Anchor), StatusStart, 0, "自 "+formatMinute(d.Anchor)+" 倒推")
	for day := DateOf(d.Anchor).AddDays(-1); !day.Before(d.Day); day = day.AddDays(-1) {
		d.addLedgerDay(day, StatusCounted, floorHours(d.Anchor.Sub(maxTime(day.Start(), d.Due))), "")
	}
	last := &d.Ledger[len(d.Ledger)-1]
	last.Status, last.Count = StatusDue, d.Rule.Period.N
	last.Note = joinNotes(last.Note, "至 "+formatMinute(d.Due))
}

// writeHourLedger adds a ledger line for each day from d.Anchor to end: the due time, or the start of the open pause if
// d.Open. need is the length of the period, and out holds the merged pauses.
func (d *Deadline) writeHourLedger(end time.Time, need time.Duration, out []pauseSpan) {
	d.addLedgerDay(DateOf(d.Anchor), StatusStart, 0, "自 "+formatMinute(d.Anchor)+" 起算")
	for day := DateOf(d.Anchor); !day.After(DateOf(end)); day = day.AddDays(1) {
		until := minTime(day.End(), end)
		begin := maxTime(day.Start(), d.Anchor)
		counted := min(countedTime(d.Anchor, until, out), need)
		status, note := StatusCounted, ""
		if paused := until.Sub(begin) - countedTime(begin, until, out); paused > 0 {
			note = "含暂停：" + d.pauseReasonsBetween(begin, until)
			if paused == until.Sub(begin) {
				status, note = StatusPaused, "暂停："+d.pauseReasonsBetween(begin, until)
			}
		}
		if day == DateOf(d.Anchor) {
			first := &d.Ledger[0]
			first.Count, first.Note = floorHours(counted), joinNotes(first.Note, note)
			continue
		}
		d.addLedgerDay(day, status, floorHours(counted), note)
	}

	last := &d.Ledger[len(d.Ledger)-1]
	if d.Open {
		last.Note = joinNotes(last.Note, fmt.Sprintf("自 %s 暂停，尚未恢复", formatMinute(end)))
		if last.Status != StatusStart {
			last.Status = StatusPaused
		}
		return
	}

	last.Status, last.Note = StatusDue, joinNotes(last.Note, "至 "+formatMinute(end)+" 届满")
}

func (d *Deadline) pauseReasonsBetween(from, to time.Time) string {
	var reasons []string
	for _, p := range d.Pauses {
		if p.From.Before(to) && (p.To == nil || p.To.After(from)) {
			reasons = append(reasons, pauseReason(p))
		}
	}
	return strings.Join(reasons, "、")
}

// countedTime returns the time between from and to that lies outside the pauses in out, which must not overlap.
func countedTime(from, to time.Time, out []pauseSpan) time.Duration {
	run := to.Sub(from)
	for _, s := range out {
		begin, end := maxTime(s.from, from), to
		if !s.open {
			end = minTime(s.to, to)
		}
		if end.After(begin) {
			run -= end.Sub(begin)
		}
	}
	return run
}

func ceilHours(d time.Duration) int  { return int((d + time.Hour - 1) / time.Hour) }
func floorHours(d time.Duration) int { return int(d / time.Hour) }

func maxTime(a, b time.Time) time.Time {
	if a.After(b) {
		return a
	}
	return b
}

func minTime(a, b time.Time) time.Time {
	if a.Before(b) {
		return a
	}
	return b
}
