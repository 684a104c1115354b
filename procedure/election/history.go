package election

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/procedure/election/electing"
	"gongzhi/rules"
)

// history is the state of a running election, derived from its events. Later stages are validated against it.
type history struct {
	figures  map[string]int64 // with which the case was filed
	progress progress
	repeat   *Repeat // nil: it repeats no void election
	// diedBefore are the candidates of that election who have died; unseated have lost their seats in it while others have kept theirs.
	diedBefore, unseated []string

	// roll is the form with which the roll was published last, or the scheme of a by-election that has none of its own.
	roll Form
	// corrected tells that the objections to that roll were answered with a correction and its reason.
	corrected bool
	met       bool // the candidates' meeting is recorded
	heard     bool // the objections to it are answered

	vetted            []Person // everybody whom the street has found eligible
	standing          []Person // the list in force; a further nomination counts once it is vetted
	entered           []Person // see Selection
	withdrawn         []string // and those who have died
	checks            []Decision
	died              []string
	preVotes, ranking []PreVotes
	barred            []string
	// reinstatable are those who have left since the latest ballot was opened; called: another ballot has been announced since then.
	reinstatable []string
	called       bool
	leavers      []leaver
	// offList are the reserves and write-ins who have left since the last count. struck left before ballot papers were issued, and take no
	// seat as write-ins either.
	offList, struck []string
	// nominating is the stage that last asked for a further nomination.
	nominating string
	// last is the latest count; nil: nobody has voted. voting is true from then until another election day is set.
	last      *counted
	voting    bool
	countedOn calendar.Date // of the latest count
	ballots   int           // that have been counted
	// decided tells that a ballot was valid: whatever follows is about the seats that it left open.
	decided bool
	// decidedEarlier is the same without the latest ballot, which can be counted again. counting: a ballot is open, or open again.
	decidedEarlier, counting bool
}

// counted is a count as the record keeps it.
type counted struct {
	Sheet  rules.CountSheet      `json:"sheet"`
	Result rules.ElectionResult  `json:"result"`
	Void   []string              `json:"void"`
	Excess []string              `json:"excess"`
	Doubts []electing.Questioned `json:"doubts"`
	Open   []rules.Contest       `json:"open"`
	Women  []string              `json:"women"`
	Barred []string              `json:"barred"`

	Incidents []string        `json:"incidents"`
	Runners   []rules.Runners `json:"runners"`
}

// lastCount is the latest count among some events; nil: there is none.
func lastCount(events []procedure.Event) (*counted, error) {
	for _, e := range slices.Backward(events) {
		if e.Type == procedure.BallotCounted && len(e.Fields) > 0 {
			var c counted
			if err := json.Unmarshal(e.Fields, &c); err != nil {
				return nil, fmt.Errorf("the result of a ballot of %s: %w", e.Case, err)
			}
			return &c, nil
		}
	}
	return nil, nil
}

// elected are those whom this election has given a seat.
func (c *counted) elected() (names []string) {
	if c == nil {
		return nil
	}
	for _, s := range c.Result.Seated {
		if !s.Sitting {
			names = append(names, s.Name)
		}
	}
	return names
}

// wholeList reports whether the following ballot has all candidates: it is the first, or too few took part before anybody had a seat.
func (c *counted) wholeList() bool {
	return c == nil || len(c.Result.Seated) == 0 && c.Result.State == rules.ElectionTooFew
}

// next is what the following ballot asks, with the candidates of a list.
func (c *counted) next(list rules.Election) []rules.Contest {
	switch {
	case c == nil:
		return nil
	case c.Result.Next == rules.NextRevote:
		return c.Open
	}
	return rules.Election{Contests: c.Open, Runners: c.Runners, Seated: c.Result.Seated, Women: c.Women, Barred: c.Barred}.Refill(list).Contests
}

// Records is the read access needed to derive a case's history.
type Records interface {
	procedure.Calendars
	procedure.Cases
	electing.Electorates
}

// history reads the record of the case to which the form belongs.
func (f Form) history(ctx context.Context, r Records, number string) (history, error) {
	events, err := r.Events(ctx, number, 0, 0)
	if err != nil {
		return history{}, err
	}
	cal, err := r.Calendar(ctx, "")
	if err != nil {
		return history{}, err
	}
	h, err := f.fold(cal, events)
	if err == nil {
		err = h.inherit(ctx, r, f)
	}
	return h, err
}

// fold builds the history from events. Of the form it takes only whether it is that of a by-election.
func (f Form) fold(cal *calendar.Calendar, events []procedure.Event) (h history, err error) {
	pack, err := rules.Load(PackID)
	if err != nil {
		return h, err
	}
	h.figures = pack.Values()
	h.progress = progress{cal: cal, pack: pack, draft: Draft{Running: true, Partial: f.Partial, Enrolled: f.Enrolled, Chosen: map[string]calendar.Date{}}}
	var form Form // as of the event
	for _, e := range events {
		switch e.Type {
		case procedure.CaseStarted:
			err = h.started(e)
		case procedure.TaskAnswered:
			form, err = h.answered(e, form)
		case procedure.StageEntered:
			err = h.enteredStage(e)
		case procedure.StageLeft:
			err = h.left(e, form)
		case procedure.BallotCounted:
			var c procedure.Counted
			err = json.Unmarshal(e.Data, &c)
			if c.Ballot != h.ballots {
				h.decidedEarlier = h.decided
			}
			h.ballots, h.counting, h.leavers, h.offList = c.Ballot, false, nil, nil
			h.voting, h.decided, h.countedOn = true, h.decidedEarlier || c.State == rules.ElectionValid, calendar.DateOf(e.At)
		}
		if err != nil {
			return h, fmt.Errorf("event %d of %s: %w", e.Seq, e.Case, err)
		}
	}
	h.last, err = lastCount(events)
	return h, err
}

func (h *history) started(e procedure.Event) error {
	var started procedure.Started
	if err := json.Unmarshal(e.Data, &started); err != nil {
		return err
	}
	if figures := started.Filing.Figures; len(figures) > 0 {
		h.figures, h.progress.pack = figures, h.progress.pack.WithValues(figures).WithSources(started.Filing.Sources)
	}
	if !h.progress.draft.Partial {
		h.progress.draft.Chosen["programme"] = calendar.DateOf(e.At)
	}
	return h.resumed(started.Filing, calendar.DateOf(e.At))
}

// answered returns the form that an answer brought, or the one before it.
func (h *history) answered(e procedure.Event, before Form) (Form, error) {
	var a procedure.Answered
	if err := json.Unmarshal(e.Data, &a); err != nil || a.Amends == nil || len(e.Fields) == 0 {
		return before, err
	}
	var form Form
	if err := json.Unmarshal(e.Fields, &form); err != nil {
		return before, err
	}
	form.Drop()
	if a.Stage == Roll.Name || a.Stage == SchemeStage {
		h.roll, h.corrected, h.heard = form, false, false
	}
	h.barred = form.Barred
	h.leftOffBallot(a.Stage, before, form)
	h.leftLate(a.Stage, form)
	h.leftEarly(a.Stage, form)
	h.withdrawn, h.died = union(h.withdrawn, form.Withdrawn...), form.Died
	h.entered, h.checks, h.preVotes, h.ranking = form.entered, form.Checks, form.PreVotes, form.Ranking
	if slices.Contains([]string{Nomination.Name, Preselection.Name, Final.Name, StandDown.Name, EarlyLeave.Name}, a.Stage) {
		h.standing = form.People
	}
	h.standing = slices.DeleteFunc(slices.Clone(h.standing), func(p Person) bool { return p.among(form.Withdrawn) })
	return form, nil
}

func (h *history) left(e procedure.Event, form Form) error {
	var left procedure.Left
	if err := json.Unmarshal(e.Data, &left); err != nil || left.Answer == procedure.NoAnswer || left.Answer == procedure.Abandon {
		return err
	}
	h.met = h.met || left.Stage == Meeting.Name
	h.called = h.called || left.Stage == Arrange.Name || left.Stage == NewDay.Name
	switch {
	case left.Answer == Nominate, left.Stage == StandDown.Name, left.Stage == EarlyLeave.Name, left.Stage == Arrange.Name:
		h.nominating = left.Stage
		return nil
	case left.Answer == Replace:
		return nil
	case left.Stage == Vetting.Name, left.Stage == Revetting.Name:
		earlier := slices.DeleteFunc(h.vetted, func(p Person) bool { return indexOf(form.People, p) >= 0 })
		h.vetted, h.standing = slices.Concat(form.People, earlier), form.People
	case left.Stage == Objections.Name:
		h.corrected, h.heard = left.Answer == procedure.Publish, true
	case left.Stage == NewDay.Name:
		h.voting = false
	}
	return h.progress.take(left.Stage, calendar.DateOf(e.At), form.Day)
}
