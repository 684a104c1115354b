package elections

import (
	"fmt"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/rules/identity/strokes"
)

// partyCount is who sits by the votes of a meeting.
type partyCount struct {
	members []string
	tied    []string // for the seats that are free
	free    int
}

// valid: four fifths have come, and no more ballots came back than were issued (基层组织选举工作条例).
func (m partyMeeting) valid() bool { return 5*m.Present >= 4*m.Due && m.Returned <= m.Issued }

// count counts a meeting. A seat takes more than half of those who should attend or, by the street's
// ruling, of those present.
func (f partyForm) count(byPresent bool) partyCount {
	c := partyCount{free: f.Seats}
	if !f.valid() {
		return c
	}

	base := f.Due
	if byPresent {
		base = f.Present
	}

	for i, votes := range [][]partyVote{f.Votes, f.More} {
		// the second vote was only for the seats that neither reading fills
		if i == 1 && !byPresent && len(c.tied) == 0 {
			c.free = partyForm{
				Seats:        f.Seats,
				partyMeeting: partyMeeting{Due: f.Due, Present: f.Present, Votes: f.Votes, Again: f.Again},
			}.count(true).free
		}
		c.seat(slices.DeleteFunc(slices.Clone(votes), func(v partyVote) bool { return 2*v.For <= base }))
		if len(c.tied) > 0 && len(f.Again) == len(c.tied) {
			tied := c.tied
			c.seat(slices.DeleteFunc(slices.Clone(f.Again), func(v partyVote) bool { return !hasPerson(tied, v.Name) }))
		}
		if len(c.tied) > 0 {
			break
		}
	}

	return c
}

// seat gives the free seats to those who no more than free people equal or outvote.
func (c *partyCount) seat(votes []partyVote) {
	free := c.free
	c.tied = nil
	for _, v := range votes {
		more, equal := 0, 0
		for _, o := range votes {
			if o.For > v.For {
				more++
			} else if o.For == v.For {
				equal++
			}
		}
		if more+equal <= free {
			c.members, c.free = append(c.members, plainName(v.Name)), c.free-1
		} else if more < free {
			c.tied = append(c.tied, plainName(v.Name))
		}
	}
}

// partyAudit follows the record of a Party election and holds its invariants.
type partyAudit struct {
	run  *partyRun
	seen int

	form       partyForm // as of the event that is being read
	objected   bool      // a department, to the present list
	approved   []string
	posting    calendar.Date // the day that the approval of the candidates has named, or that of its entry
	displayEnd calendar.Date
	rechecked  bool // the last count has been entered a second time
	byPresent  bool // the street's ruling on the last meeting
}

func (a *partyAudit) check() {
	c := a.run.Case
	for ; a.seen < len(c.Events); a.seen++ {
		switch e := c.Events[a.seen].Event; e.Type {
		case procedure.TaskAnswered:
			a.answered(e)
		case procedure.StageLeft:
			var left procedure.Left
			c.Decode(e.Data, &left)
			a.left(left)
		case procedure.NoticePosted:
			a.posted(e)
		case procedure.CaseClosed:
			want := fmt.Sprintf("应选 %d 人，当选 %d 人", a.form.Seats, len(a.form.members(a.byPresent)))
			if c.Case.State == procedure.Completed && !strings.Contains(c.Case.Result, want) {
				c.Failf("party.result", "%s, and the case says: %s", want, c.Case.Result)
			}
		}
	}
}

func (a *partyAudit) answered(e procedure.Event) {
	c := a.run.Case
	var answer procedure.Answered
	c.Decode(e.Data, &answer)

	stands := func(name string) bool { return a.run.officials[name] != "" && a.run.officials[name] == e.Actor.User }
	if slices.Contains([]string{"vetting", "approve", "recheck", "base", "approval"}, answer.Stage) &&
		slices.ContainsFunc(a.form.People, stands) {
		c.Failf("party.recusal", "the candidate %s answers %s", e.Actor.Title(), answer.Title)
	}

	if answer.Stage == "approve" {
		a.posting = calendar.DateOf(e.At)
		if answer.Happened != nil {
			a.posting = answer.Happened.Day
		}
	}

	if answer.Amends == nil {
		return
	}
	a.form = partyForm{}
	c.Decode(e.Fields, &a.form)

	f := a.form
	switch answer.Stage {
	case "request", "recommend":
		var names []string
		for _, name := range f.standing() {
			names = append(names, plainName(name))
		}
		slices.Sort(names)
		a.objected = false
		if len(names) > 0 && 5*(len(slices.Compact(names))-f.Seats) < f.Seats {
			c.Failf("party.margin", "%v stand for %d seats", f.People, f.Seats)
		}
	case "meeting":
		a.met(f)
	case "session":
		members := f.members(a.byPresent)
		for _, name := range append(slices.Clone(f.Deputies), f.Secretary) {
			if !hasPerson(members, name) {
				c.Failf("party.leader", "%s leads a committee of %v", name, members)
			}
		}
	}
}

// met: the meeting follows the display, or is reported. It has voted on everybody who was approved.
func (a *partyAudit) met(f partyForm) {
	c := a.run.Case
	a.byPresent = false
	isReported := slices.ContainsFunc(c.Warnings, func(d cases.AnswerDoubt) bool {
		return d.Code == "party.short_display" && d.Irregular
	})
	if !f.Held.After(a.displayEnd) && !isReported {
		c.Failf("party.display", "the members met on %s, and the candidates were on display until %s",
			f.Held, a.displayEnd)
	}

	a.rechecked = false
	if 5*(len(f.standing())-f.Seats) < f.Seats {
		c.Failf("party.margin", "the members vote on %v for %d seats", f.standing(), f.Seats)
	}

	for _, name := range a.approved {
		if hasPerson(f.leavers(), name) {
			continue
		}
		rows := slices.DeleteFunc(slices.Clone(f.Votes), func(v partyVote) bool { return !samePerson(v.Name, name) })
		if f.valid() && len(f.count(true).members) > 0 && len(rows) != 1 {
			c.Failf("party.sheet", "the candidate %s has %d rows on the sheet", name, len(rows))
		}
	}
}

func (a *partyAudit) left(left procedure.Left) {
	agreed := left.Answer == procedure.Agree
	switch left.Stage {
	case "vetting":
		a.objected = a.objected || left.Answer == procedure.Object
	case "approve":
		a.approved = a.form.People
		if agreed && a.objected {
			a.run.Failf("party.unvetted", "candidates are approved to whom a department has objected")
		}
	case "runoff":
		a.rechecked = false
	case "recheck", "runoff_recheck":
		a.rechecked = agreed
	case "base":
		a.byPresent = agreed
	}
}

func (a *partyAudit) posted(e procedure.Event) {
	const displayDays = 5 // working days, and so at least as many days
	c := a.run.Case
	var notice procedure.Posted
	c.Decode(e.Data, &notice)

	switch notice.What {
	case "candidates":
		a.displayEnd, _ = calendar.ParseDate(notice.Until) // none: the check below reports it
		if notice.Until == "" && notice.Facts != nil {     // the display on paper is over
			var paper struct{ Last calendar.Date }
			c.Decode(notice.Facts, &paper)
			a.displayEnd = paper.Last
		}
		if (a.posting.DaysUntil(a.displayEnd) < displayDays && e.Actor.IsSystem()) ||
			!strings.Contains(notice.Text+e.Note, strings.Join(strokes.Sorted(a.form.standing()), "、")) {
			c.Failf("party.notice.candidates", "%s are displayed until %q; the candidates are %v",
				notice.Text+e.Note, notice.Until, a.form.People)
		}
	case "result":
		list, _, _ := strings.Cut(strings.TrimPrefix(plainName(e.Note), "委员："), "；")
		published, members := strings.Split(list, "、"), a.form.members(a.byPresent)
		if !a.rechecked {
			c.Failf("party.entered-once", "the result is published, and its count was entered only once")
		}
		if f := a.form; len(members)+len(f.Unseated) < f.Seats && f.Fewer == 0 && f.RefillFewer == 0 {
			c.Failf("party.open-seat", "%v fill %d seats, and nobody has agreed to fewer", members, f.Seats)
		}
		if !hasPerson(members, a.form.Secretary) ||
			slices.ContainsFunc(members, func(name string) bool { return hasPerson(a.form.leavers(), name) }) {
			c.Failf("party.leaver", "%s leads %v; %v had dropped out", a.form.Secretary, members, a.form.leavers())
		}
		slices.Sort(published)
		slices.Sort(members)
		if !slices.Equal(published, members) ||
			!strings.Contains(plainName(e.Note), "书记："+plainName(a.form.Secretary)) {
			c.Failf("party.notice.result", "%v are elected, and the notice says: %s", members, e.Note)
		}
	}
}
