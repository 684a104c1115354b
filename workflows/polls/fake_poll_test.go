package polls

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	pollactivities "gongzhi/activities/polls"
	"gongzhi/calendar"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/voting"
	"gongzhi/rules"
	wt "gongzhi/workflows/workflowtest"
)

// fakePoll stands for the ballots, which the workflow never sees: it says what it is asked for, and notes
// what it was told.
type fakePoll struct {
	missing map[procedure.Precondition][]string // codes of what an answer is refused for, one try after the other
	few     int                                 // how often too few take part when the window ends
	tallies []ballot.Tally                      // one count after the other; the last one stays
	days    voting.VotingDays                   // that the organiser has chosen
	paper   bool                                // some ballots are on paper
	told    []string
	window  [2]time.Time
}

// pollOf returns the poll of a case that has been played.
func pollOf(c *wt.Harness) *fakePoll { return c.Fake.(*fakePoll) }

func (p *fakePoll) tell(what string) error {
	p.told = append(p.told, what)
	return nil
}

func (p *fakePoll) PreparePoll(_ context.Context, t ballot.Terms) error {
	if t.Rule.ID == "" || t.Unit == "" {
		return errors.New("terms are not complete")
	}
	return p.tell("prepare")
}

func (p *fakePoll) ReadyPoll(_ context.Context, r pollactivities.Answering) (procedure.BlockReason, error) {
	if r.Stands == voting.OnShownRoll && r.Shown.IsZero() {
		return procedure.BlockReason{}, errors.New("nobody says since when the roll is on display")
	}
	codes := p.missing[r.Stands]
	if len(codes) == 0 {
		return procedure.BlockReason{}, nil
	}
	p.missing[r.Stands] = codes[1:]
	return procedure.BlockReason{Code: codes[0], Why: "还缺：" + codes[0]}, nil
}

func (p *fakePoll) RollHead(context.Context, string) (voting.RollHead, error) {
	return voting.RollHead{
		Version:     1,
		Fingerprint: "5f1e",
		Voters:      87,
		Total:       rules.Weight{Heads: 87, Area: 800000},
	}, nil
}

func (p *fakePoll) DatePoll(_ context.Context, r ballot.Dating) (ballot.Dated, error) {
	r.Schedule.Days = cmp.Or(r.Schedule.Days, p.days)
	d, _, err := r.Dates(calendar.Official())
	if err != nil || d.Voting == nil {
		return ballot.Dated{Dates: d}, err
	}
	p.window = [2]time.Time{d.Notice.Due, d.Voting.Due}
	return ballot.Dated{Dates: d, Disclosure: "依据面积合计可能推算出各户的表决意见。"}, p.tell("announce")
}

func (p *fakePoll) PostponePoll(_ context.Context, r ballot.Postponing) (voting.Dates, error) {
	d := r.Dates(calendar.Official())
	p.window = [2]time.Time{d.Notice.Due, d.Voting.Due}
	return d, p.tell("postpone")
}

func (p *fakePoll) FreezeRoll(context.Context, string) (pollactivities.Frozen, error) {
	return pollactivities.Frozen{
		Version:     1,
		Fingerprint: "5f1e",
		Voters:      87,
		Total:       rules.Weight{Heads: 87, Area: 800000},
	}, p.tell("freeze")
}

func (p *fakePoll) OpenPoll(_ context.Context, w pollactivities.Window) error {
	p.window = [2]time.Time{w.Opens, w.Closes}
	return p.tell("open")
}

func (p *fakePoll) QuoratePoll(context.Context, string) (bool, error) {
	p.few--
	return p.few < 0, nil
}

func (p *fakePoll) ExtendPoll(_ context.Context, w pollactivities.Window) error {
	p.window[1] = w.Closes
	return p.tell("extend")
}

func (p *fakePoll) ClosePoll(context.Context, string) error { return p.tell("close") }

func (p *fakePoll) EndVoting(_ context.Context, e pollactivities.Ending) (bool, error) {
	return e.LateEntry, p.tell("close")
}

func (p *fakePoll) CountPoll(context.Context, string) (ballot.Tally, error) {
	t := p.tallies[0]
	if len(p.tallies) > 1 {
		p.tallies = p.tallies[1:]
	}
	if t.Why != "" {
		return ballot.Tally{Why: t.Why}, nil
	}
	return t, p.tell("count")
}

func (p *fakePoll) FinishPoll(context.Context, string) (pollactivities.Finished, error) {
	return pollactivities.Finished{}, p.tell("finish")
}

func (p *fakePoll) VoidPoll(context.Context, string) error { return p.tell("void") }

// Clone returns a copy for one play, which uses up its answers.
func (p *fakePoll) Clone() wt.Fake {
	clone := *p
	clone.missing = maps.Clone(p.missing)
	return &clone
}

func (p *fakePoll) FinishRuledPoll(context.Context, string) (pollactivities.Finished, error) {
	return pollactivities.Finished{}, p.tell("finish as ruled")
}

func (*fakePoll) CorrectPoll(context.Context, ballot.Terms) error { return nil }

func (p *fakePoll) DisputePoll(context.Context, pollactivities.Dispute) error {
	return p.tell("dispute")
}

func (p *fakePoll) HasPaperBallots(context.Context, string) (bool, error) { return p.paper, nil }

// HasResultObjections knows of no objection but the witness's.
func (p *fakePoll) HasResultObjections(context.Context, string) (bool, error) {
	return slices.Contains(p.told, "dispute"), nil
}
