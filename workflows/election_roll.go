package workflows

import (
	"gongzhi/calendar"
	"gongzhi/internal/features/elections/electorate"
	"gongzhi/procedure"
	"gongzhi/procedure/election"
)

// voters names the activities of a voters' roll by method; its value is never used.
var voters *electorate.Activities

func (c electionCase) register() {
	wait := procedure.Waiting{What: election.WaitRegistration, For: "选民登记", Court: procedure.Time, Outside: true,
		Until: new(c.matter.Days["registration_to"].End()), Basis: election.Roll.Basis}
	if c.since("segment of the registration") {
		wait.Segment = election.Roll.Segment
	}
	c.Await(wait, never)
	c.publishRoll()
}

func (c electionCase) publishRoll() {
	answer := c.by(election.Roll)
	c.roll.published, c.roll.madeFor, c.roll.outdated = c.now(c.ctx), c.matter.Day, false
	// The days were counted when the form was sent. A signer after it makes the publication later.
	if c.matter.Timed && c.day().After(c.matter.Due(election.Roll.Name)) && c.since("objections from publication") {
		from := c.day()
		for _, p := range [][2]string{{"objection", "roll_objection"}, {"decision", "objection_decision"}} {
			from = c.daysFrom(from.Start(), p[1], calendar.Days(int(c.filing.Figures[p[1]]))).Day
			c.matter.Days[p[0]] = from
		}
	}
	c.post(election.Roll.Name, answer)
}

// markRollIfOutdated marks the roll for new verification if the election is postponed too long (四川 art. 17).
func (c electionCase) ageRoll() {
	if made := c.roll.madeFor; !made.IsZero() && c.matter.Day.After(made.AddDays(int(c.filing.Figures["postponement"]))) {
		c.roll.outdated = true
	}
}

// renewRoll has an outdated roll verified and published anew.
func (c electionCase) renewRoll() {
	if !c.roll.outdated || c.roll.renewing {
		return
	}
	c.roll.renewing = true
	c.park(nil, "选民名单", func() bool { return !c.roll.hearing })
	for c.roll.outdated && !c.over() {
		c.rollUp()
	}
	c.roll.renewing = false
}

func (c electionCase) rollUp() {
	kept := c.since("voters' roll")
	if kept {
		c.writeActivity("重新核实选民名单", voters.ReopenElectorate, nil, c.filing.Case)
	}
	c.publishRoll()
	if c.since("objections to a renewed roll") { // voters who are missing now may object too
		c.object()
		return
	}
	if kept {
		c.writeActivity("确定选民名单", voters.SettleElectorate, nil, c.filing.Case)
	}
}

// hearRollObjections waits out the period for objections to the roll, and has them answered. If the roll becomes outdated
// meanwhile, they are answered with those to the next roll.
func (c electionCase) object() {
	c.roll.hearing = true
	defer func() { c.roll.hearing = false }()
	outdated := func() bool { return c.roll.outdated }
	c.untilOr(election.WaitObjections, "对选民名单提出申诉", c.matter.Days["objection"].End(), election.Objections.Basis, outdated)
	if outdated() {
		return
	}
	kept, how := c.since("voters' roll"), []Option{Until(outdated)}
	if kept {
		how = append(how, Provided(c.rollReady))
	}
	answer := c.by(election.Objections, how...)
	if answer == procedure.NoAnswer {
		return
	}
	if kept && c.since("corrections of the roll") && c.corrected() {
		answer = procedure.Publish
	}
	c.post(election.Objections.Name, answer)
	if kept {
		c.writeActivity("确定选民名单", voters.SettleElectorate, nil, c.filing.Case)
	}
}

// corrected reports whether the roll differs from the one that was published. Then a notice says so, whatever the answer (art. 17).
func (c electionCase) corrected() bool {
	var changes electorate.Changes
	c.fail(readActivity(c.ctx, "核对名单的更正", voters.ElectorateChanges, &changes, c.filing.Case, c.roll.published, c.matter.Voters))
	c.matter.OnRoll = changes.Voters
	return changes.Corrected
}

// checkRollReady refuses to settle the roll while an objection is unanswered, or a voter is also on another community's roll.
func (c electionCase) rollReady(k Case, _ string, _ procedure.Answer) error {
	at := electorate.Place{District: c.filing.District, Community: c.matter.Community, Day: c.matter.Day.String()}
	return k.checkReady("核对选民名单", voters.ReadyElectorate, c.filing.Case, at)
}
