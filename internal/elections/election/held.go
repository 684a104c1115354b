package election

import (
	"context"
	"encoding/json"
	"fmt"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// This file loads an election for the procedures that judge it afterwards, such as a complaint about its result.

// Held is a stored election or by-election, with the facts that an authority needs to decide about it. Asked is its
// current form.
type Held struct {
	procedure.Filed
	Asked     Form
	Title     string
	Announced calendar.Date // the day of its first result; zero: it has none
	Winners   []Member
	Final     bool // no further ballot is due, and none is being counted again
	history   *history
}

// ReadHeld loads the form, history and winners of a filed election or by-election.
func ReadHeld(ctx context.Context, r Records, filed procedure.Filed) (Held, error) {
	h := Held{Filed: filed}
	if err := json.Unmarshal(filed.Form, &h.Asked); err != nil {
		return h, fmt.Errorf("the form of %s: %w", filed.Number, err)
	}

	h.Asked.Normalize()
	h.Asked.Partial = filed.Kind != Kind
	var err error
	if h.history, err = h.Asked.loadHistory(ctx, r, filed.Number); err != nil {
		return h, err
	}

	h.Title, h.Asked.Enrolled = h.history.Title, h.history.progress.draft.Enrolled
	if counts := h.history.Counts; len(counts) > 0 {
		h.Announced = calendar.DateOf(h.history.AnnouncedAt(counts[0]))
	}
	last := h.history.last
	if last == nil {
		return h, nil
	}

	h.Final = !h.history.counting && (last.Result.Next == rules.NextCompleted || last.Result.Next == rules.NextMayRest)
	rulings, err := RulingsOn(ctx, r, filed.Number)
	for _, s := range rulings.Reseat(last.Result).Seated {
		if !s.Sitting {
			h.Winners = append(h.Winners, SeatedMember((*elections.Tally)(last), s))
		}
	}

	return h, err
}

// State returns what the events of the election say about its ballots.
func (h Held) State() elections.State { return h.history.State.State }

// Confirmed reports whether the result of the n-th ballot has been announced.
func (h Held) Confirmed(n int) bool { return n <= h.history.LastCount().Ballot }

// FindHeld loads the form, history and winners of an election by its case number. It returns an error if
// there is no such case.
func FindHeld(ctx context.Context, r Records, number string) (Held, error) {
	filed, err := r.Filed(ctx, number)
	if err != nil {
		return Held{}, err
	}
	if filed == nil {
		return Held{}, fmt.Errorf("there is no election %s", number)
	}
	return ReadHeld(ctx, r, *filed)
}
