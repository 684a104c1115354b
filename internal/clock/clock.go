// Package clock gives services the platform's two times. Engine time is the real time, and case time is the time that
// cases and their deadlines use. They differ in the demo and in the simulator, where case time runs faster.
package clock

import (
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// Clock reads the time.
type Clock struct {
	// Engine is real time, by which sessions, lockouts and stored commands expire.
	Engine func() time.Time
	// Mapping converts the engine's time to the time of cases.
	Mapping func() procedure.Clock
	// Wall is for the deadlines of connections. It differs from Engine only in tests.
	Wall func() time.Time
}

// Now returns the current case time, which is virtual in a demo.
func (c Clock) Now() time.Time { return c.Mapping().Case(c.Engine()) }

// Today returns the current date in case time and China's time zone, as 2026-09-28.
func (c Clock) Today() string { return calendar.DateOf(c.Now()).String() }

// EngineTimeSince returns the real time from the case time at to the engine time now. What a jump of the demo's
// clock has skipped does not count, so the result is at most the time since the last jump.
func EngineTimeSince(mapping procedure.Clock, now, at time.Time) time.Duration {
	span := mapping.Sleep(max(0, mapping.Case(now).Sub(at)))
	if mapping.Since.IsZero() {
		return span
	}
	return min(span, max(0, now.Sub(mapping.Since)))
}
