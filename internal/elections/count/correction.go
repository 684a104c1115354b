package count

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/jsontree"
	"gongzhi/rules"
)

// This file applies corrections (更正) of mistyped data to ballots, the rounds of voting of an election. One kind
// reopens a ballot, so that its count sheets are entered again. The other updates the values that ballots have copied
// from the case's form.

// Reopening is what a ballot was before its sheets were last entered again.
type Reopening struct {
	Outcome string `json:"outcome"`         // the outcome of its result: see Result.outcome
	Skips   int    `json:"skips,omitempty"` // see Ballot.Skips
	// Announced has the winners, who keep their seats if the new sheets elect the same people.
	Announced *elections.Announcement `json:"announced,omitempty"`
}

// Standing returns the ballots that are in force. It omits those that are on hold, or were discarded, because an
// earlier ballot was reopened for a recount. It overwrites all.
func Standing(all []Ballot) []Ballot {
	standing, next := all[:0], 0
	for _, b := range all {
		if b.N >= next {
			standing, next = append(standing, b), b.nextNumber()
		}
	}
	return standing
}

// nextNumber returns the number of the ballot that follows b; 1 for the zero Ballot.
func (b Ballot) nextNumber() int { return b.N + 1 + b.Skips }

// outcome returns a text that is equal for two results which lead to the same next ballot.
func (r Result) outcome() string {
	text := outcomeKey(r.Result)
	for _, c := range r.Open {
		text += fmt.Sprint(c.Office, c.Seats, slices.Sorted(slices.Values(c.Candidates)))
	}
	return text
}

// Reopen drops the ballot's result, starts a new round of sheets, and holds back the later ballots up to the number
// last. It does nothing if the ballot has no result.
func (b *Ballot) Reopen(last int) {
	if b.Result == nil {
		return
	}
	b.Reopened = &Reopening{Outcome: b.Result.outcome(), Skips: b.Skips, Announced: b.Result.announcement()}
	b.Result = nil
	b.Round++
	b.Skips = last - b.N
}

// RestoreLater lets the later ballots stand again, and returns true, if the recount has left the outcome as it was.
func (b *Ballot) RestoreLater() bool {
	stand := b.Result != nil && b.Reopened != nil && b.Result.outcome() == b.Reopened.Outcome
	if stand {
		b.Skips = b.Reopened.Skips
	}
	return stand
}

// RespellAfterClosing gives ballots the names that were corrected after their case had closed, in place. No workflow
// runs then that could call CorrectBallots.
func RespellAfterClosing(ballots []Ballot, events []procedure.Event) error {
	closed := false
	for _, e := range events {
		closed = closed || e.Type == procedure.CaseClosed
		if !closed || e.Type != procedure.CaseCorrected {
			continue
		}
		patch := jsontree.NewPatch(procedure.FormBefore(events, e.Seq), e.Fields)
		for i := range ballots {
			if err := ballots[i].respell(patch); err != nil {
				return err
			}
		}
	}
	return nil
}

// respell gives the ballot and its result the candidates' names as a correction spells them. Its sheets stay as
// they were entered.
func (b *Ballot) respell(patch jsontree.Patch) error {
	names := procedure.Respellings(patch)
	if len(names) == 0 {
		return nil
	}

	raw, err := json.Marshal(b)
	if err != nil {
		return err
	}
	*b = Ballot{}
	if err := json.Unmarshal(procedure.RespellCandidates(patch, raw), b); err != nil {
		return err
	}

	maps.Copy(names, b.Spellings)
	b.Spellings = names
	return nil
}

// Correction is what a correction of a case's form changes in its ballots.
type Correction struct {
	patch   jsontree.Patch
	was, is terms
}

// NewCorrection compares the forms of a case before and after a correction.
func NewCorrection(
	ctx context.Context, hooks elections.Hooks, number string, before, after json.RawMessage, figures map[string]int64,
) (c Correction, err error) {
	c.patch = jsontree.NewPatch(before, after)
	if c.was, err = readTerms(hooks, procedure.RespellCandidates(c.patch, before), figures); err != nil {
		return c, err
	}
	if c.is, err = readTerms(hooks, after, figures); err != nil {
		return c, err
	}
	return c, hooks.MarkStruck(ctx, number, after, c.is.stations)
}

// Apply gives b the right spelling of names, and the right terms too if it is still to be counted.
func (c Correction) Apply(b *Ballot, counting bool) error {
	err := b.respell(c.patch)
	if counting {
		b.correctTerms(c.was, c.is)
	}
	return err
}

// terms is what a ballot takes from a form.
type terms struct {
	rules.Election
	stations []elections.Station
	hours    string
	base     elections.Base
}

func readTerms(hooks elections.Hooks, form []byte, figures map[string]int64) (t terms, err error) {
	if t.Election, t.stations, err = hooks.Elect(form, figures); err != nil {
		return t, err
	}
	if hooks.Base != nil {
		if t.base, err = hooks.Base(form); err != nil {
			return t, err
		}
	}
	t.hours, err = hooks.Hours(form)
	return t, err
}

// correctTerms replaces in the ballot what differs between the terms was and is.
func (b *Ballot) correctTerms(was, is terms) {
	if b.Election.Voters == was.Voters || (is.base.IsList() && is.Voters != was.Voters) {
		b.Election.Voters = is.Voters
	}
	b.Election.Women = applyDifference(b.Election.Women, was.Women, is.Women)
	b.Election.Relatives = applyDifference(b.Election.Relatives, was.Relatives, is.Relatives)
	for i, s := range b.Stations {
		if at := slices.IndexFunc(is.stations, func(o elections.Station) bool { return o.Name == s.Name }); at >= 0 {
			b.Stations[i] = is.stations[at]
		}
	}
	if was.hours != is.hours && b.Result == nil && b.Reopened == nil {
		b.Closes, _ = elections.ClosingTime(is.hours, b.Day)
	}
}

// applyDifference returns list without the elements that only was has, and with those that only is has.
func applyDifference[T comparable](list, was, is []T) []T {
	list = slices.DeleteFunc(slices.Clone(list), func(e T) bool {
		return slices.Contains(was, e) && !slices.Contains(is, e)
	})
	for _, e := range is {
		if !slices.Contains(was, e) && !slices.Contains(list, e) {
			list = append(list, e)
		}
	}
	return list
}
