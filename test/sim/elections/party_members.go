package elections

import (
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules/identity"
	"gongzhi/test/sim"
)

// leavers are the candidates who no longer stand.
func (f partyForm) leavers() []string { return slices.Concat(f.Unfit, f.Withdrawn, f.Deceased) }

func (f partyForm) standing() []string {
	return slices.DeleteFunc(slices.Clone(f.People), func(name string) bool { return hasPerson(f.leavers(), name) })
}

// members are the elected who have kept their seats.
func (f partyForm) members(byPresent bool) []string {
	members := f.count(byPresent).members
	for _, v := range f.Refill {
		hasLostTie := slices.Contains(f.RefillAgain, partyVote{v.Name, 0})
		if !byPresent && 2*v.For > f.Due && !hasLostTie {
			members = append(members, plainName(v.Name))
		}
	}
	return slices.DeleteFunc(members, func(name string) bool { return hasPerson(f.Unseated, name) })
}

// refill holds the meeting after a ruling that has left seats open. It may elect one person, and agrees to leave the
// rest open. For slips it has a tie where the ballot papers allow one.
func (p *partyRun) refill(t *sim.Turn) {
	f := p.form()
	elected := f.count(false).members
	rest := slices.DeleteFunc(f.standing(), func(name string) bool { return hasPerson(elected, name) })
	votes := []partyVote{}
	open, majority := f.Seats-len(elected), f.Due/2+1
	switch {
	case p.W.Tape != nil && len(rest) > open && (open+1)*majority <= open*f.Present:
		votes = voteFor(rest, rest[:open+1], majority)
		t.Form["refill_again"] = p.runoff(rest[:open+1], open, f.Present)
	case len(rest) > 0 && p.W.Chance(60):
		votes = voteFor(rest, []string{sim.Pick(p.W, rest)}, p.W.Between(f.Due/2, f.Present))
	}
	t.Form["runoff_held"] = p.W.Today()
	t.Form["refill"] = votes
	t.Form["refill_fewer"] = f.Present
	t.Form["runoff_present"] = f.Present
	t.Form["runoff_issued"] = f.Present
	t.Form["runoff_returned"] = f.Present
}

// voteFor returns a row for each candidate, with n votes for the chosen ones and none for the others.
func voteFor(candidates, chosen []string, n int) []partyVote {
	return slicex.Map(candidates, func(name string) partyVote {
		if slices.Contains(chosen, name) {
			return partyVote{name, n}
		}
		return partyVote{name, 0}
	})
}

// particulars returns a row for each of the names.
func (p *partyRun) particulars(names []string) (rows []sim.Object) {
	for i, name := range names {
		card := identity.NewCard("999999", calendar.Date{Year: 1960 + i, Month: 3, Day: 8}, 100+i)
		rows = append(rows, sim.Object{"name": name, "card": card, "joined": "2001年7月", "post": "社区工作者"})
	}
	return rows
}

// spoilsLeavers reports whether the property of slips needs people to leave this election.
func (p *partyRun) spoilsLeavers() bool {
	return p.W.Tape != nil && p.W.Model.Name == "party"
}

// dropOut takes one candidate or one elected member off the list. Sometimes the street picks somebody who is not on it.
func (p *partyRun) dropOut(t *sim.Turn) {
	w, f := p.W, p.form()
	field, listed := "unseated", f.members(p.audit.byPresent)
	if t.Task.Stage == "disqualify" {
		field, listed = sim.Pick(w, []string{"unfit", "withdrawn", "deceased"}), f.standing()
	}

	hasVoted := slices.ContainsFunc(p.Tasks, func(o cases.TaskView) bool { return o.Stage == "recheck" })
	if len(listed) < 2 || (hasVoted && t.Task.Stage == "disqualify") {
		t.Answer = procedure.Abandon
		return
	}
	if p.spoilsLeavers() && t.Task.Stage == "disqualify" && len(f.leavers()) == 0 {
		t.Form["unfit"] = listed[:1]
		t.Form["withdrawn"] = listed[1:2]
		t.Form["deceased"] = listed[2:3]
		t.Skip = false
		return
	}

	name := sim.Pick(w, listed)
	if w.Upset(15) {
		name, t.Doubtful = "无此人", true
	}
	earlier, _ := t.Form[field].([]any)
	t.Form[field], t.Skip = append(earlier, name), false
}

// enterAgain enters the numbers of a meeting a second time. An entry with a slip must be refused.
func (p *partyRun) enterAgain(t *sim.Turn) {
	w, f := p.W, p.form()
	if t.Task.Stage == "runoff_recheck" {
		n := f.RunoffPresent
		later := partyMeeting{Present: n, Issued: n, Returned: n, Again: f.Again}
		if len(f.Refill) > 0 {
			later.Due = f.Due
			later.Votes = f.Refill
			later.Again = f.RefillAgain
			later.Fewer = f.RefillFewer
		}
		f.partyMeeting = later
	}

	rows := f.secondEntry()
	if w.Upset(15) && t.Answer == procedure.Agree {
		row := sim.Pick(w, rows)
		row["count"], t.Doubtful = row["count"].(int)+1, true
		t.Done = func(r *sim.Response) {
			if r.OK() {
				p.Failf("party.second-entry", "a second entry that differs in %v is accepted", row)
			}
		}
	}

	t.Form["second"] = rows
}

// secondEntry returns the numbers of a meeting as the street enters them.
func (m partyMeeting) secondEntry() (rows []sim.Object) {
	add := func(item, name string, count int) {
		rows = append(rows, sim.Object{"item": item, "name": name, "count": count})
	}

	addVotes := func(item string, votes []partyVote) {
		for _, v := range votes {
			add(item, v.Name, v.For)
		}
	}

	if m.Due > 0 {
		add("due", "", m.Due)
	}
	add("present", "", m.Present)
	add("issued", "", m.Issued)
	add("returned", "", m.Returned)
	addVotes("votes", m.Votes)
	addVotes("more", m.More)
	addVotes("again", m.Again)
	if m.Fewer > 0 {
		add("fewer", "", m.Fewer)
	}

	return rows
}
