package byelection

import (
	"context"
	"encoding/json"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/committee"
	"gongzhi/internal/elections/election"
	"gongzhi/rules"
)

// Inherit prefills the form of a by-election that is held because an authority's ruling has voided an election or
// part of it. It fills in the seats that became vacant, the members who stay in office and the void election's
// arrangements. It returns any other form unchanged.
func (i intake) Inherit(ctx context.Context, raw []byte) ([]byte, error) {
	f, err := Parse(raw)
	if err != nil || f.Repeats == "" {
		return raw, err
	}

	g, err := f.FindRepeatedRuling(ctx, i)
	if err != nil || g == nil {
		return raw, err
	}
	var old Form
	if err := json.Unmarshal(g.Void.Form, &old); err != nil {
		return nil, err
	}

	seats := map[rules.Office]int64{}
	f.Stay, f.Since = old.Stay, calendar.DateOf(g.At)
	for _, m := range g.Void.Winners {
		if elections.HasName(g.Unseated, m.Name) {
			seats[m.Office]++
		} else {
			f.Stay = append(slices.DeleteFunc(f.Stay, func(o election.Member) bool { return o.Name == m.Name }), m)
		}
	}

	f.Chairs = seats[rules.Chair]
	f.Vices = seats[rules.ViceChair]
	f.Members = seats[rules.Member]

	f.Size = old.Size
	if g.Scope == elections.Whole {
		f.Chairs = old.Chairs
		f.Vices = old.Vices
		f.Members = old.Members
	}

	now, err := committee.Load(ctx, i, f.Community)
	if err != nil {
		return nil, err
	}
	if now.Known() {
		f.Stay, f.Size = now.Members, now.Size()
	}

	f.Sitting = f.Stay
	if err := f.CopyFromVoidElection(ctx, i, *g); err != nil {
		return nil, err
	}
	return marshalForm(f)
}

// marshalForm encodes a form without the fields that only a whole election has.
func marshalForm(f Form) ([]byte, error) {
	raw, err := json.Marshal(f)
	if err != nil {
		return nil, err
	}
	var fields map[string]json.RawMessage
	if err := json.Unmarshal(raw, &fields); err != nil {
		return nil, err
	}
	delete(fields, "term")
	delete(fields, "chooser")
	return json.Marshal(fields)
}
