package purchase

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// Periods that begin with a notice run from the day that is registered for the designated medium (登记发布情况). This
// file reads those days.

// placedDays are the registered days that the case has been told of.
type placedDays struct {
	intent     calendar.Date
	lateResult calendar.Date // the day of the result in force, if that is after its step
}

// followPlacement updates the registered days with an event.
func (s *State) followPlacement(m procedure.Moment, payload any) {
	if posted, is := payload.(procedure.Posted); is && awardedPlace(posted.What) > 0 {
		s.placed.lateResult = calendar.Date{}
	}

	var placed procedure.Placed
	if m.Type != procedure.NoticePlaced || json.Unmarshal(m.Data, &placed) != nil {
		return
	}
	switch placed.What {
	case NoticeIntent:
		s.placed.intent = cmp.Or(placed.Day, placed.Later)
	case NoticeResult:
		s.placed.lateResult = placed.Later
	}
}

// intentDay returns the day from which the period of the intention runs, or zero if none was published.
func (f Form) intentDay(s State) calendar.Date {
	return cmp.Or(f.IntentOn, s.placed.intent, s.Days[Intent])
}

// loadPlacedIntent reads the registered day of the intention, of which an earlier release did not tell the case.
func (i intake) loadPlacedIntent(ctx context.Context, _ Form, c *Context) error {
	at := slices.IndexFunc(c.Publications, func(p Publication) bool { return p.What == NoticeIntent })
	if at < 0 || !c.placed.intent.IsZero() {
		return nil
	}
	days, err := i.PlacedDays(ctx, c.Case)
	c.placed.intent = days[c.Publications[at].Notice]
	return err
}

// startsWait reports whether the case may still wait for a period that begins with a notice. The result is not meant.
func (f Form) startsWait(s State, p Publication) bool {
	switch p.What {
	case NoticeIntent:
		return s.nextInvitation(p, nil).IsZero()
	case NoticeStart:
		return !f.isCompetitive() && UnderProcurementLaw(f.Channel) && p.Round == len(s.Rounds) &&
			s.Days[Objections.Name].Before(calendar.DateOf(p.At))
	}
	return false
}

// firstPossibleDay returns the first day on which a notice can have appeared at all. A notice cannot precede the
// opening or the invitation that it follows. Any other day that lies a year back is a mistyped year.
func (s State) firstPossibleDay(p Publication) calendar.Date {
	round := s.Rounds[p.Round-1]
	switch {
	case round.Opening != nil && round.Opening.Index < p.Index:
		return calendar.DateOf(round.Opening.At)
	case round.Invitation != nil && round.Invitation.Index < p.Index:
		return calendar.DateOf(round.Invitation.At)
	}
	return calendar.DateOf(p.At).AddMonths(-12).AddDays(1)
}
