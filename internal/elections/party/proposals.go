package party

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// This file proposes the values that earlier elections, the units and the other fields of the form already give. The
// console shows a proposal only in a field that is empty, and the user can change it.

// usualSeats is proposed for an organisation that has not elected on the platform before.
const usualSeats = 5

// proposeValues returns the proposals for the form at its stage.
func (i intake) proposeValues(
	ctx context.Context, f Form, who procedure.Filer, s State, figures map[string]int64, today calendar.Date,
) (map[string]any, error) {
	proposed := map[string]any{}
	if propose := rulesByStage[who.Stage].propose; propose != nil {
		maps.Copy(proposed, propose(f, figures))
	}

	var err error
	switch {
	case who.Case == "":
		err = i.proposeFromLastTerm(ctx, f.electingCommunity(who.Actor.Unit), proposed)
	case who.Stage == Request.Name && f.Organisation == "":
		last := map[string]any{}
		err = i.proposeFromLastTerm(ctx, f.electingCommunity(s.Pinned.Initiator.Unit), last)
		proposed["organisation"] = last["organisation"]
	case who.Stage == Assembly.Name && f.Held.IsZero():
		proposed["held"] = f.guessMeetingDay(s, today)
	}

	asksContact := who.Stage == Recommend.Name || (who.Stage == Request.Name && !f.Has(CandidatesByTask))
	if err != nil || !asksContact || f.Contact != "" {
		return proposed, err
	}
	return proposed, i.proposeContact(ctx, s.Pinned.Initiator.Unit, proposed)
}

// proposeFromLastTerm adds the name, the seats and the next term of the community's last completed election. Without
// one it adds the usual name and seats.
func (i intake) proposeFromLastTerm(ctx context.Context, community string, proposed map[string]any) error {
	earlier, err := i.Concerning(ctx, community, Kind)
	if err != nil {
		return err
	}
	names, err := i.UnitNames(ctx, community)
	if err != nil {
		return err
	}

	var last Form
	for _, filed := range earlier {
		f, err := Parse(filed.Form)
		if err == nil && filed.State == procedure.Completed && f.electingCommunity(filed.Unit) == community {
			last = f
			proposed["term"] = f.Term + 1
		}
	}

	proposed["seats"] = cmp.Or(last.Seats, usualSeats)
	proposed["organisation"] = cmp.Or(last.Organisation, "中共"+names[0]+"委员会")
	return nil
}

// proposeContact adds the street's address and telephone from the latest election of the filing unit that has them. A
// street that has opened the elections of its communities is so described only once.
func (i intake) proposeContact(ctx context.Context, filer string, proposed map[string]any) error {
	others, err := i.Concerning(ctx, filer, Kind)
	for _, filed := range slices.Backward(others) {
		if f, _ := Parse(filed.Form); f.Contact != "" { // a form that cannot be read has none
			proposed["contact"] = f.Contact
			break
		}
	}
	return err
}

// guessMeetingDay returns the planned day of the members' meeting if the meeting can have been held then,
// and otherwise today.
func (f Form) guessMeetingDay(s State, today calendar.Date) calendar.Date {
	if f.Day.After(today) || !f.Day.After(s.DisplayEnd) || !f.Day.After(s.LastMeeting) {
		return today
	}
	return f.Day
}

// proposeCount proposes a blank row for each candidate, the ballot papers, and a blank row for each tied candidate. The
// street enters the ballot papers again from the count sheet, without a proposal. A proposal that no longer applies is
// replaced by an empty one.
func proposeCount(f Form, figures map[string]int64) map[string]any {
	proposed := map[string]any{}
	if len(f.Votes) == 0 && len(f.People) > 0 {
		proposed["votes"] = blankVotes(f.standing())
	}

	switch {
	case f.hasQuorum(figures):
		proposed["issued"], proposed["returned"] = f.Present, cmp.Or(f.Issued, f.Present)
	case f.Issued > 0 || f.Returned > 0:
		proposed["issued"], proposed["returned"] = nil, nil
	}

	if tied := f.findFirstTie(figures); len(tied) > 0 || len(f.Again) > 0 {
		proposed["again"] = append([]Vote{}, blankVotes(tied)...)
	}
	return proposed
}

// proposeRunoff suggests one blank row for each tied candidate as the value of f.Again. It returns nil if
// f.Again has rows.
func proposeRunoff(f Form, figures map[string]int64) map[string]any {
	if len(f.Again) > 0 {
		return nil
	}
	return map[string]any{"again": blankVotes(f.countVotes(figures, f.Due).tied)}
}

func blankVotes(names []string) []Vote {
	return slicex.Map(names, func(name string) Vote { return Vote{Name: name} })
}
