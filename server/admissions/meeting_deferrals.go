package admissions

import (
	"context"
	"encoding/json"
	"math"

	"gongzhi/calendar"
	"gongzhi/internal/admissions/burden"
	"gongzhi/internal/procedure"
)

// MeetingDeferral is a meeting that has put an application off (暂缓).
type MeetingDeferral struct {
	Day    calendar.Date `json:"day" doc:"the civil day of the meeting"`
	Reason string        `json:"reason" doc:"the reason that the admission office has entered"`
}

// loadDeferrals returns the deferrals of an application, in the order of their entry.
func (s *Service) loadDeferrals(ctx context.Context, number string) (deferrals []MeetingDeferral, _ error) {
	events, err := s.Reader.EventsOfTypes(ctx, number, math.MaxInt64, []procedure.EventType{procedure.ClockPaused})
	if err != nil {
		return nil, err
	}

	for _, e := range events {
		var pause procedure.Clocked
		if err := json.Unmarshal(e.Data, &pause); err != nil {
			return nil, err
		}
		if pause.Ground == procedure.GroundDeferred {
			deferrals = append(deferrals, MeetingDeferral{Day: pause.DeferredOn, Reason: e.Note})
		}
	}
	return deferrals, nil
}

// listResultDays returns the days, from since on, of the meetings that have decided a matter or put it off.
func (s *Service) listResultDays(
	ctx context.Context, m *burden.Matter, since calendar.Date,
) (days []string, _ error) {
	if !m.Decided.IsZero() {
		if m.Decided.Before(since) {
			return nil, nil
		}
		days = append(days, m.Decided.String())
	}

	deferrals, err := s.loadDeferrals(ctx, m.Number)
	for _, d := range deferrals {
		if !d.Day.Before(since) {
			days = append(days, d.Day.String())
		}
	}
	return days, err
}
