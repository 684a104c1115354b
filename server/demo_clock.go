package server

import (
	"context"
	"time"

	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

func (s *Server) getClock(ctx context.Context, _ *rest.None) (*rest.Reply[ClockView], error) {
	return s.clockView(ctx, s.Clock.Mapping())
}

// clockView returns the current case time, converted from engine time by clock. In a demo it adds the next due time and
// the case due first.
func (s *Server) clockView(ctx context.Context, clock procedure.Clock) (*rest.Reply[ClockView], error) {
	view := ClockView{Now: clock.Case(s.Clock.Engine()), Speed: max(clock.Speed, 1), Virtual: s.DemoClock != nil}
	if !view.Virtual {
		return rest.Answer(view), nil
	}

	at, ok, err := s.Reader.NextDue(ctx)
	if err != nil {
		return nil, err
	}

	if ok {
		view.Next = &NextEvent{At: at}
		page, err := s.Reader.Cases(ctx, access.Everything, record.CaseFilter{Open: new(true), Sort: "due", Limit: 1})
		if err != nil {
			return nil, err
		}
		if len(page.Items) > 0 {
			view.Next.Case, view.Next.Title = page.Items[0].Number, page.Items[0].NextTitle
		}
	}

	return rest.Answer(view), nil
}

// longestJump limits a jump, so that a typing error cannot run the demo to its end.
const longestJump = 400 * 24 * time.Hour

// jumpClock advances the demo's clock, by at most longestJump, to a given time or to the next due time, and notifies
// the live streams. In production it returns not found.
func (s *Server) jumpClock(ctx context.Context, in *rest.Body[JumpInput]) (*rest.Reply[ClockView], error) {
	if s.DemoClock == nil {
		return nil, procedure.ErrNotFound
	}

	now := s.Clock.Now()
	to, err := time.Parse(time.RFC3339, in.Body.To)
	if in.Body.To == "next" {
		var ok bool
		if to, ok, err = s.Reader.NextDue(ctx); err != nil {
			return nil, err
		}
		if !ok {
			return nil, procedure.Conflictf("clock.nothing", "暂无未届满的期限，无需快进。")
		}
	}

	switch {
	case err != nil:
		return nil, procedure.Invalidf("clock.time", "时间格式如 2026-09-28T09:00:00+08:00，也可填写 next。")
	case !to.After(now):
		return nil, procedure.Invalidf("clock.past", "快进时间须晚于当前时间 %s。", cases.ClockTime(now, now))
	case to.Sub(now) > longestJump:
		return nil, procedure.Invalidf("clock.far", "一次最多快进 400 天。")
	}

	clock, err := s.DemoClock.Jump(ctx, to)
	if err != nil {
		return nil, err
	}
	s.hub.broadcast(update{clock: &StreamClock{Now: clock.Case(s.Clock.Engine()), Speed: max(clock.Speed, 1)}})
	return s.clockView(ctx, clock)
}

// ClockView is the time of the platform; in a demonstration it is virtual.
type ClockView struct {
	Now     time.Time  `json:"now" doc:"the present case time, against which deadlines are measured"`
	Speed   int64      `json:"speed" doc:"the factor by which case time runs faster than real time; at least 1"`
	Virtual bool       `json:"virtual" doc:"whether this is a demo's clock, which POST /clock/jump can move forward"`
	Next    *NextEvent `json:"next,omitempty" doc:"the next scheduled event; only in a demo, and absent if nothing is due"`
}

// NextEvent is the next scheduled event of any case.
type NextEvent struct {
	At    time.Time `json:"at" doc:"the case time to which a jump to next leads"`
	Case  string    `json:"case,omitempty" doc:"the number of the open case whose deadline is nearest"`
	Title string    `json:"title,omitempty" doc:"the title of that case's next task"`
}

// JumpInput is a request to advance the demo clock.
type JumpInput struct {
	To string `json:"to" minLength:"1" maxLength:"40" doc:"the target of the jump: next, or an RFC 3339 time"`
}

// DemoClock moves the time of the demonstration. It is nil in production.
type DemoClock interface {
	Jump(ctx context.Context, to time.Time) (procedure.Clock, error)
	// Deliver turns the waiting messages into deliveries.
	Deliver(ctx context.Context) error
}
