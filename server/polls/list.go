package polls

import (
	"context"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/access/partial"
	"gongzhi/internal/cases/damage"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/voting"
	"gongzhi/internal/procedure/wording"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/server/rest"
)

type pollsInput struct {
	rest.Paging
	PollQuery
}

// PollQuery is the filter of the list of votes and of its export.
type PollQuery struct {
	State ballot.PollState `query:"state"`
	Unit  string           `query:"unit" maxLength:"32" doc:"the code of a unit, which includes everything below it"`
	Text  string           `query:"text" maxLength:"100" doc:"a text to search for in the number, estate, title, unit or person"`
}

// PollRow is a row of the list of votes. For a running vote it has only what every reader of the case may
// know.
type PollRow struct {
	Number    string             `json:"number"`
	Title     string             `json:"title"`
	Estate    string             `json:"estate"`
	Unit      string             `json:"unit"`
	UnitName  string             `json:"unit_name"`
	Rule      string             `json:"rule" doc:"the name of the voting rule"`
	Counting  string             `json:"counting" doc:"业主, 户 or 居民"`
	Platform  string             `json:"platform,omitempty" doc:"the platform on which the vote is held, if not here"`
	State     ballot.PollState   `json:"state"`
	Opens     *time.Time         `json:"opens"`
	Closes    *time.Time         `json:"closes"`
	Extended  int                `json:"extended"`
	Turnout   Turnout            `json:"turnout"`
	Prospects Prospects          `json:"prospects"`
	Outcome   ballot.PollOutcome `json:"outcome" doc:"how the vote stands"`
	Result    string             `json:"result,omitempty" doc:"the label of the outcome, once voting is over"`
	Passed    bool               `json:"passed,omitempty" doc:"whether the result is final, and is 通过"`
	Next      PollNext           `json:"next"`
}

// PollNext is what the case of a vote waits for.
type PollNext struct {
	Title string              `json:"title,omitempty"`
	Who   string              `json:"who,omitempty"`
	Day   string              `json:"day,omitempty" doc:"the last day of the awaited step, as YYYY-MM-DD"`
	Card  string              `json:"card,omitempty" enum:"yellow,red"`
	State procedure.CaseState `json:"state"`
	Left  *wording.TimeLeft   `json:"left,omitempty"`
}

// List lists the votes of the cases that the session sees.
func (h *Handlers) List(ctx context.Context, in *pollsInput) (*rest.Reply[partial.Page[PollRow]], error) {
	page, err := h.loadPollPage(ctx, in.PollQuery, in.After, in.Limit)
	return rest.ReplyOf(partial.Page[PollRow]{Page: page, View: h.describeView(ctx, in.Unit)}, err)
}

// describeView says whether the session sees only some of the votes of a unit, or without one, of its own area.
func (h *Handlers) describeView(ctx context.Context, unit string) partial.View {
	kinds := slicex.FilterMap(h.Cases.Catalog(), func(p procedure.Procedure) (procedure.Kind, bool) {
		return p.Kind, p.Board == voting.Polls
	})
	return partial.Describe(ctx, "表决", unit, partial.SightOf(ctx, kinds))
}

func (h *Handlers) loadPollPage(
	ctx context.Context, q PollQuery, after string, limit int,
) (out record.Page[PollRow], _ error) {
	polls, err := h.Store.PollPage(ctx, access.From(ctx).Scope, ballot.PollFilter{
		State: q.State,
		Unit:  q.Unit,
		Text:  q.Text,
		After: after,
		Limit: limit,
	})
	if err != nil {
		return out, err
	}

	units := access.From(ctx).Units()
	out.Next = polls.Next
	for _, l := range polls.Items {
		row, err := h.buildPollRow(ctx, l)
		if err != nil {
			return out, err
		}
		row.UnitName = units[l.Unit].Name
		out.Items = append(out.Items, row)
	}

	return out, nil
}

func (h *Handlers) buildPollRow(ctx context.Context, l ballot.Listed) (PollRow, error) {
	p := l.Poll
	outcome, err := h.loadOutcome(ctx, p)
	if rest := damage.Skip(ctx, err); rest != nil {
		return PollRow{}, rest
	}
	if err != nil {
		outcome.Label, outcome.Text = damage.Title, ""
		l.Case.Unreadable = true
	}

	row := PollRow{
		Number:   p.Number,
		Title:    p.Title,
		Estate:   p.Estate,
		Unit:     p.Unit,
		Rule:     p.Rule.Title,
		Counting: p.Options.Counting.Label(),
		Platform: p.Platform,
		State:    p.State,
		Opens:    p.Opens,
		Closes:   p.Closes,
		Extended: p.Extended,
		Outcome:  outcome,
		Result:   labelAfterVoting(outcome),
		Passed:   outcome.Code == ballot.OutcomePassed,
		Next: PollNext{
			Title: l.Case.NextTitle,
			Who:   l.Case.NextWho,
			Day:   l.Case.NextDay,
			Card:  l.Case.Card,
			State: l.Case.State,
		},
	}

	cal, err := h.Reader.Calendar(ctx, "")
	if err != nil {
		return PollRow{}, err
	}

	row.Next.Left = h.Cases.CaseLeft(l.Case, cal)
	if p.State == ballot.Open { // a case has no task while people vote
		row.Next = PollNext{
			Title: "投票",
			Who:   p.Options.Counting.Label(),
			Day:   calendar.DateOf(voting.LastMoment(*p.Closes)).String(),
			State: l.Case.State,
			Left:  windowLeft(p, h.Clock.Now()),
		}
	}

	row.Turnout.fill(p, l.Totals)
	for _, n := range l.Channels {
		row.Turnout.Ballots += n
	}

	p.Hidden = p.Hidden || p.WithholdAreas // a forecast changes with single ballots
	if !p.Hidden && p.State == ballot.Open {
		p.Hidden, err = h.wasClerk(ctx, l.Case)
		if rest := damage.Skip(ctx, err); rest != nil {
			return PollRow{}, rest
		}
		l.Case.Unreadable = l.Case.Unreadable || err != nil
	}
	if l.Case.Unreadable {
		p.Hidden, row.Next = true, PollNext{Title: damage.Title, State: l.Case.State}
	}

	stands := pollStanding{poll: p, outcome: outcome, totals: l.Totals, channels: l.Channels}
	row.Prospects, err = h.assessProspects(ctx, stands)
	return row, err
}
