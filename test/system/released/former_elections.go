package released

import (
	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// firstElections has elections of version 1 at three stages, and a programme whose two elections have just been opened.
func (s *Script) firstElections() {
	story, c := "election before the poll", shiliu
	s.at(story, evening(firstSunday), c.submitsCount(1, c.committeeVotes(90, 85, 80, 45)...)...)
	s.on(story, firstSunday.AddDays(1), c.endsFirstElection()...)

	story, c = "election before nomination", tingyu
	s.campaignByTasks(story, c, laterSunday, c.nominees())
	s.at(story, evening(laterSunday), c.submitsCount(1, c.committeeVotes(90, 85, 80, 45)...)...)
	s.on(story, laterSunday.AddDays(1), c.endsFirstElection()...)

	story, c = "election before a second ballot", dengta
	s.on(story, KeptOn, Fills(c.Organiser, "arrange", "submit", fields{"next": firstSunday}))
	s.at(story, evening(firstSunday), c.submitsCount(2, c.votes("member", 6, 60, 40))...)
	s.on(story, firstSunday.AddDays(1), c.endsFirstElection()...)

	story, c = "election of a programme", huaiyin
	s.on(story, KeptOn, c.organises()...)
	s.on("party of a programme", KeptOn, Fills("sq0101.jing", "request", "submit", fields{}),
		Says(c.street, "reply", "object"), endsWith(procedure.Rejected, "暂不换届"))
	s.on(story, Civil("2026-12-23"), withdraws(c.street))
	s.on("programme", Civil("2026-12-23"), concludes(c)...)
}

// campaignByTasks is campaign in version 1, which has a task for every step of the timetable.
func (s *Script) campaignByTasks(story string, c community, day calendar.Date, people []fields) {
	s.on(
		story,
		day.AddDays(-18),
		Fills(c.Organiser, "nomination", "submit", fields{"people": people}),
		Says(c.street, "vetting", "agree"),
		Says(c.Organiser, "nominees", "publish"),
		Says(c.Organiser, "decision", "submit"),
	)
	s.on(story, day.AddDays(-6), Fills(c.Organiser, "final", "submit", fields{}),
		Fills(c.Organiser, "place", "submit", c.arrangements()),
		Fills(c.Organiser, "proxies", "submit", fields{}), Says(c.Organiser, "candidates_meeting", "submit"))
}

// submitsCount is counts in version 1, where the organisers hand the count to the witness.
func (c community) submitsCount(n int, offices ...fields) []ScriptAct {
	return append(c.entersTwice(n, offices...), Says(c.Organiser, "count", "submit"),
		Says(c.witness, "witness", "agree"))
}

// endsFirstElection is endsElection in version 1, where the organisers record the handover.
func (c community) endsFirstElection() []ScriptAct {
	return []ScriptAct{
		Says(c.street, "review", "agree"),
		Says(c.Organiser, "handover", "submit"),
		c.choosesSupervisors(c.street),
		endsWith(procedure.Completed, "应选 5 人，当选 5 人"),
	}
}

// laterElections has an election whose count sheets a correction has opened again, and one that waits for the
// appointment of its chair. Both hand over before the street's review.
func (s *Script) laterElections() {
	handsOver := func(story string, c community, login string) {
		s.on(story, KeptOn, Says(login, "handover", "submit"), c.choosesSupervisors(login),
			Says(c.street, "review", "agree"), endsWith(procedure.Completed, "应选 5 人，当选 5 人"))
	}

	story, c := "election 2 with reopened sheets", tingyu
	s.on(story, KeptOn, append(c.countsCommittee(90, 85, 45, 80), publishes("计票单已更正"))...)
	handsOver(story, c, c.street)
	s.on("programme 2", KeptOn, concludes(c)...)

	story, c = "election 3 before the appointment", shiliu
	s.on(story, KeptOn, Says(c.street, "appointment", "stand_in"))
	handsOver(story, c, c.director)
	s.on("programme 3", KeptOn, concludes(c)...)
}

// formerMidterm has by-elections, departures and recalls.
func (s *Script) formerMidterm() {
	story, c := "by-election", Chaosheng
	s.campaignByTasks(story, c, laterSunday, c.candidates("member", 8, 9))
	s.at(story, evening(laterSunday), c.submitsCount(1, c.votes("member", 8, 60, 40))...)
	s.on(story, laterSunday.AddDays(1), c.endsByElection()...)
	s.on("by-election before its scheme", KeptOn, withdraws(shiliu.street))

	c = huaiyin
	s.fillsSeat("by-election 2", c, 12)
	s.on("departure", KeptOn, c.recordsDeath()...)
	s.on("departure 2", KeptOn, c.recordsDeath()...)

	s.at("recall", evening(firstSunday), c.submitsCount(1, fields{
		"office": "recalled",
		"votes":  []fields{{"name": voterName(c.code, 9), "for": 70, "against": 30}},
	})...)
	s.on("recall", firstSunday.AddDays(1), Says(c.street, "change", "publish"),
		endsWith(procedure.Completed, "罢免通过：1 人"))
	s.keepsMember("recall 2", c, 10)
}

// formerParties has a Party election before its meeting, whose count is corrected after the approval. Another has gone
// back to its vetting, because a correction names a department.
func (s *Script) formerParties() {
	c, secretary := shiliu, "sq0102.duan"
	held := Civil("2026-12-23")
	s.on(
		"party",
		held,
		Fills(secretary, "meeting", "submit", fields{
			"held":     held,
			"due":      46,
			"present":  37,
			"issued":   37,
			"returned": 37,
			"votes":    c.votes("", 50, 36, 33, 30, 28, 26, 18)["votes"],
		}),
		Fills(secretary, "session", "submit", fields{"secretary": voterName(c.code, 50)}),
		Says(c.street, "approval", "agree"),
		corrects(secretary, "votes", c.votes("", 50, 36, 33, 30, 28, 26, 17)["votes"], procedure.Reconsider),
		Says(c.street, "approval", "agree"),
		Says(secretary, "handover", "submit"),
		endsWith(procedure.Completed, "应选 5 人，当选 5 人"),
	)

	const story, office = "party 2 gone back", "jd02.zhu"
	s.on(story, KeptOn, Says("zzb.he", "vetting", "agree"), Says(office, "approve", "agree"))
	s.on(story, partyDay, dengta.electsParty("sq0202.yin", office)...)
}
