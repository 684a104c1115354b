package consent

import (
	"context"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// This file advises against voting on a scheme again soon after the voters have rejected it. No law bars such a vote.

// codeCoolOff is the code of that warning.
const codeCoolOff = "consent.cool_off"

// Earlier is an earlier vote in which the voters rejected a scheme.
type Earlier struct {
	Number  string
	Scheme  string        // estate and matter, as Facts.Title
	Content string        // see polls.FailedVote.Content
	Again   calendar.Date // the first day after the advised interval
}

// repeats reports whether the vote e had the same estate and title as f, even if e.Scheme was stored with
// the estate twice.
func (f Form) repeats(e Earlier) bool {
	return e.Scheme == f.Scheme() || e.Scheme == f.Estate+"："+f.Title
}

// revises reports whether f states another question, other work or another cost than the vote e did. Spacing is no
// difference, and neither is leaving out the work and its cost.
func (f Form) revises(e Earlier) bool {
	was := strings.Join(strings.Fields(e.Content), "")
	is := strings.Join(strings.Fields(f.Question+f.Effect+f.Cost), "")
	return strings.TrimSpace(f.Effect+f.Cost) != "" && is != was
}

// warnOfRejection returns a warning for each vote that has rejected the same scheme within the advised interval.
func (f Form) warnOfRejection(today calendar.Date, failed []Earlier) (out procedure.Findings) {
	for _, e := range failed {
		if f.repeats(e) && !f.revises(e) && today.Before(e.Again) {
			out.Warn(codeCoolOff, "title", "同一方案在 %s 中未通过，建议先协商修改，或自%s起再次表决。",
				e.Number, e.Again.Long())
		}
	}
	return out
}

// loadFailedVotes returns the unit's rejected votes, each with the end of its advised interval.
func (i intake) loadFailedVotes(
	ctx context.Context, unit string, cal *calendar.Calendar, figures map[string]int64,
) ([]Earlier, error) {
	votes, err := i.FailedVotes(ctx, unit)
	if err != nil {
		return nil, err
	}

	period, err := procedure.Span{Figure: CoolOff, Unit: calendar.Day}.Period(figures)
	if err != nil {
		return nil, err
	}

	var out []Earlier
	for _, v := range votes {
		d, err := cal.Deadline(v.Ended, calendar.Within(period), nil)
		if err != nil {
			return nil, err
		}
		out = append(out, Earlier{Number: v.Number, Scheme: v.Title, Content: v.Content, Again: d.Day.AddDays(1)})
	}

	return out, nil
}
