package election

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/rules"
)

// Held is an election or a by-election, as a ruling on it needs it.
type Held struct {
	procedure.Filed
	Asked     Form
	Title     string
	Announced calendar.Date // the day of its first result; zero: it has none
	Winners   []Member
	Final     bool // no further ballot is due, and none is being counted again
	history   history
}

// ReadHeld reads a case of either kind.
func ReadHeld(ctx context.Context, r Records, filed procedure.Filed) (Held, error) {
	h := Held{Filed: filed}
	if err := json.Unmarshal(filed.Form, &h.Asked); err != nil {
		return h, fmt.Errorf("the form of %s: %w", filed.Number, err)
	}
	h.Asked.Drop()
	events, err := r.Events(ctx, filed.Number, 0, 0)
	if err != nil {
		return h, err
	}
	for _, e := range events {
		switch {
		case e.Type == procedure.CaseStarted:
			var started procedure.Started
			if err := json.Unmarshal(e.Data, &started); err != nil {
				return h, fmt.Errorf("the start of %s: %w", filed.Number, err)
			}
			h.Title, h.Asked.Partial = started.Title, filed.Kind != Kind
			h.Asked.Enrolled = h.Asked.Partial && started.Filing.Figures["by_election_roll"] == 1
		case e.Type == procedure.BallotCounted && h.Announced.IsZero():
			h.Announced = calendar.DateOf(e.At)
		}
	}
	if h.history, err = h.Asked.history(ctx, r, filed.Number); err != nil || h.history.last == nil {
		return h, err
	}
	last := h.history.last
	h.Final = !h.history.counting && (last.Result.Next == rules.NextCompleted || last.Result.Next == rules.NextMayRest)
	for _, s := range last.Result.Seated {
		m := Member{Name: s.Name, Office: s.Office, Sex: "male"}
		if s.Office == rules.WomanMember {
			m.Office = rules.Member
		}
		if slices.Contains(last.Women, s.Name) {
			m.Sex = female
		}
		if !s.Sitting {
			h.Winners = append(h.Winners, m)
		}
	}
	return h, nil
}

// Confirmed reports whether the result of the n-th ballot has been announced.
func (h Held) Confirmed(n int) bool { return n <= h.history.ballots }

// readHeld reads the case with a number.
func readHeld(ctx context.Context, r Records, number string) (Held, error) {
	filed, err := r.Filed(ctx, number)
	if err != nil {
		return Held{}, err
	}
	if filed == nil {
		return Held{}, fmt.Errorf("there is no election %s", number)
	}
	return ReadHeld(ctx, r, *filed)
}
