package record

import (
	"time"

	"gongzhi/calendar"
)

// Ended reports whether the post's last day is before a civil day.
func (p Post) Ended(today string) bool { return p.To != "" && p.To < today }

// HeldUntil returns the end of the day after p.To, by which the holder of an ended post had certainly left it. A
// dismissal takes effect at once by setting To to yesterday, so the holder may have worked on the day after To.
func (p Post) HeldUntil() time.Time {
	last, _ := calendar.ParseDate(p.To) // the store has checked it
	return last.AddDays(2).Start()
}

// HeldSince reports whether the post was held at some time between a moment and today.
func (p Post) HeldSince(since time.Time, today string) bool {
	return p.From <= today && (!p.Ended(today) || since.Before(p.HeldUntil()))
}
