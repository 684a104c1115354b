package released

import (
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

const (
	pollingStation = "第一投票站"
	votersOnRoll   = 120
)

// community has the logins of those who hold an election.
type community struct{ code, street, director, Organiser, witness string }

var (
	huaiyin   = community{"0101", "jd01.jin", "sq0101.tao", "sq0101.song", "sq0101.zhong"}
	shiliu    = community{"0102", "jd01.jin", "sq0102.jiang", "sq0102.liu", "sq0102.lu"}
	tingyu    = community{"0103", "jd01.jin", "sq0103.qi", "sq0103.cheng", "sq0103.mei"}
	Chaosheng = community{"0201", "jd02.wei", "sq0201.xie", "sq0201.chi", "sq0201.luo"}
	dengta    = community{"0202", "jd02.wei", "sq0202.zou", "sq0202.deng", "sq0202.ding"}
)

// The days of the ballots that follow KeptOn.
var (
	firstSunday = Civil("2026-12-27")
	laterSunday = Civil("2027-01-10")
)

// elections has an election that has ended, and one of a programme in which a seat is still open on KeptOn.
func (s *Script) elections() {
	const ended = "election ended"
	day := Civil("2026-11-08")
	s.Election(ended, Chaosheng, day)
	s.at(ended, evening(day), Chaosheng.countsCommittee(90, 85, 80, 45)...)
	s.on(ended, day.AddDays(1), Chaosheng.endsElection()...)

	const programme, story = "programme 4", "election 4 before a second ballot"
	c, day := dengta, Civil("2026-12-20")
	s.on(programme, day.AddDays(-60), Files(c.street, "election-programme", fields{
		"version":     4,
		"parts":       "committee",
		"communities": []string{c.code},
		"term":        7,
		"day":         day,
		"chooser":     "representatives",
	}))
	s.on(story, day.AddDays(-60), openedBy(programme, "election"))
	s.preparesPoll(story, c, day)
	s.at(story, evening(day), c.countsCommittee(95, 90, 50, 45)...)
	s.on(story, eve, reaches(c.Organiser, "arrange"))

	s.on(story, KeptOn, Fills(c.Organiser, "arrange", "submit", fields{"next": firstSunday}))
	s.at(story, evening(firstSunday), c.counts(2, c.votes("member", 6, 60, 40))...)
	s.on(story, firstSunday.AddDays(1), c.endsElection()...)
	s.on(programme, firstSunday.AddDays(1), concludes(c)...)
}

// Election goes from the filing to the eve of the poll.
func (s *Script) Election(story string, c community, day calendar.Date) {
	s.on(story, day.AddDays(-60), Files(c.street, "election", fields{
		"community": c.code,
		"term":      7,
		"day":       day,
		"chooser":   "representatives",
	}))
	s.preparesPoll(story, c, day)
}

// preparesPoll goes from the audit to the eve of the poll.
func (s *Script) preparesPoll(story string, c community, day calendar.Date) {
	s.on(story, day.AddDays(-46), c.organises()...)
	s.on(story, day.AddDays(-25), c.registersVoters()...)
	s.campaign(story, c, day, c.nominees())
}

// campaign goes from the nomination to the eve of the poll.
func (s *Script) campaign(story string, c community, day calendar.Date, people []fields) {
	s.on(story, day.AddDays(-18), Fills(c.Organiser, "nomination", "submit", fields{"people": people}),
		Says(c.street, "vetting", "agree"))
	s.on(story, day.AddDays(-6), Fills(c.Organiser, "final", "submit", c.arrangements()),
		Says(c.Organiser, "candidates_meeting", "submit"))
}

// rulings has a complaint and a ruling about the election that has ended, and a postponement of the next.
func (s *Script) rulings() {
	c, ended := Chaosheng, map[string]string{"election": "election ended"}
	s.on("election complaint", eve, filesAbout(c.street, "election-complaint",
		fields{"community": c.code, "by": "示例-申诉人", "received": eve, "points": "唱票没有公开。"}, ended))
	s.on("election complaint", KeptOn, Says(c.street, "decide", "object"), endsWith(procedure.Rejected, "申诉不成立"))

	s.on("election void", eve,
		filesAbout(c.street, "election-void", fields{"community": c.code, "points": "唱票没有公开。"}, ended))
	s.on("election void", KeptOn, Says(c.street, "annul", "abandon"), endsWith(procedure.Rejected, "不认定无效"))

	s.on("postponement", eve, Files(c.street, "election-postponement", fields{
		"communities": []string{c.code},
		"until":       "2032-03-31",
		"reason":      "整体搬迁。",
	}))
	s.on("postponement", KeptOn, Says("zfb.yan", "approve", "object"), endsWith(procedure.Rejected, "不批准延期"))
}

// midterm has a member of the elected committee resign and his seat filled. A committee that was not elected on the
// platform has a death and a recall.
func (s *Script) midterm() {
	const resignation, byElection = "departure ended", "by-election 3"
	c, resigned := Chaosheng, Civil("2026-11-23")
	s.on(resignation, resigned, Files(c.street, "departure", fields{
		"community": c.code,
		"name":      voterName(c.code, 5),
		"cause":     "resignation",
		"day":       "2026-11-10",
		"proof":     "辞职书（示例）",
		"serving":   5,
	}), Fills(c.director, "adopt", "submit", fields{
		"body":     "representatives",
		"held":     resigned,
		"eligible": 45,
		"present":  40,
		"yes":      36,
	}), Says(c.street, "change", "publish"))
	s.on(byElection, resigned, openedBy(resignation, "by-election"), c.plansByElection(laterSunday))
	s.on(byElection, laterSunday.AddDays(-25), c.registersVoters()...)
	s.fillsSeat(byElection, c, 8)

	const death = "departure 3"
	c = huaiyin
	s.on(death, eve, Files(c.street, "departure", fields{
		"version":   3,
		"community": c.code,
		"name":      "示例-许安",
		"cause":     "death",
		"day":       "2026-12-18",
		"proof":     "死亡证明（示例）",
		"serving":   7,
	}))
	s.on(death, KeptOn, c.recordsDeath()...)

	const recall, member = "recall 3", 11
	s.on(recall, Civil("2026-12-14"), c.callsRecall(member)...)
	s.keepsMember(recall, c, member)
}

// plansByElection submits the scheme for one open seat in a committee of five.
func (c community) plansByElection(day calendar.Date) ScriptAct {
	sitting := slices.Concat(c.candidates("chair", 0, 0), c.candidates("vice_chair", 2, 2),
		c.candidates("member", 4, 4), c.candidates("member", 6, 6))
	for _, member := range sitting {
		delete(member, "by")
	}
	return Fills(c.Organiser, "scheme", "submit", fields{
		"mode":    "all_voters",
		"members": 1,
		"size":    5,
		"sitting": sitting,
		"day":     day,
	})
}

// fillsSeat takes a by-election from the nomination to its end. The voter with the number first and the next one stand.
func (s *Script) fillsSeat(story string, c community, first int) {
	s.campaign(story, c, laterSunday, c.candidates("member", first, first+1))
	s.at(story, evening(laterSunday), c.counts(1, c.votes("member", first, 60, 40))...)
	s.on(story, laterSunday.AddDays(1), c.endsByElection()...)
}

func (c community) endsByElection() []ScriptAct {
	return []ScriptAct{Says(c.street, "review", "agree"), endsWith(procedure.Completed, "现有成员 5 人")}
}

// recordsDeath takes a departure from the street's check to its end.
func (c community) recordsDeath() []ScriptAct {
	return []ScriptAct{
		Says(c.street, "verify", "agree"),
		Says(c.street, "change", "publish"),
		endsWith(procedure.Completed, "职务已终止"),
	}
}

// callsRecall goes from the filing to the notice of the ballot on the voter with a number.
func (c community) callsRecall(member int) []ScriptAct {
	return []ScriptAct{
		Files(c.street, "recall", fields{
			"version":   3,
			"community": c.code,
			"received":  "2026-12-14",
			"by":        "all_voters",
			"signed":    30,
			"all":       votersOnRoll,
			"serving":   7,
			"people":    []fields{{"name": voterName(c.code, member), "office": "member"}},
			"reasons":   "半年没有参加会议。",
		}),
		Says(c.street, "check", "accept"),
		Fills(c.street, "defence", "submit", fields{"defence": "因病请过假。"}),
		Fills(c.director, "call", "submit", fields{
			"mode":     "all_voters",
			"voters":   votersOnRoll,
			"day":      firstSunday,
			"hours":    "8:00 至 18:00",
			"stations": c.arrangements()["stations"],
		}),
	}
}

// keepsMember counts a recall that fails.
func (s *Script) keepsMember(story string, c community, member int) {
	s.at(story, evening(firstSunday), c.counts(1, fields{
		"office": "recalled",
		"votes":  []fields{{"name": voterName(c.code, member), "for": 30, "against": 70}},
	})...)
	s.on(story, firstSunday.AddDays(1), endsWith(procedure.Rejected, "罢免未通过"))
}

// partyDay is the day on which the Party members meet.
var partyDay = Civil("2027-01-06")

// party has a Party election whose candidates are on display on KeptOn.
func (s *Script) party() {
	const story, secretary, office = "party 3 on display", "sq0103.fu", "jd01.dang"
	s.on(
		story,
		eve,
		Files(secretary, "party", fields{"version": 3, "term": 5, "day": partyDay, "seats": 3}),
		Fills(office, "reply", "agree", fields{}),
		Fills(secretary, "recommend", "submit", fields{"people": tingyu.names(50, 51, 52, 53)}),
		Says(office, "approve", "agree"),
	)
	s.on(story, partyDay, tingyu.electsParty(secretary, office)...)
}

// electsParty goes from the members' meeting to the end.
func (c community) electsParty(secretary, office string) []ScriptAct {
	votes := c.votes("", 50, 36, 33, 30, 10)["votes"].([]fields)
	second := []fields{{"item": "due", "count": 46}}
	for _, item := range []string{"present", "issued", "returned"} {
		second = append(second, fields{"item": item, "count": 37})
	}
	for _, v := range votes {
		second = append(second, fields{"item": "votes", "name": v["name"], "count": v["for"]})
	}

	return []ScriptAct{
		Fills(secretary, "meeting", "submit", fields{
			"held":      partyDay,
			"due":       46,
			"present":   37,
			"issued":    37,
			"returned":  37,
			"votes":     votes,
			"secretary": voterName(c.code, 50),
		}),
		Fills(office, "recheck", "agree", fields{"second": second}),
		Says(office, "approval", "agree"),
		endsWith(procedure.Completed, "应选 3 人，当选 3 人"),
	}
}

func evening(day calendar.Date) time.Time { return day.Start().Add(20 * time.Hour) }

func (c community) names(numbers ...int) (all []string) {
	for _, n := range numbers {
		all = append(all, voterName(c.code, n))
	}
	return all
}

// candidates nominates the voters from one number up to another.
func (c community) candidates(office string, from, to int) (all []fields) {
	for n := from; n <= to; n++ {
		all = append(all, fields{
			"name":   voterName(c.code, n),
			"office": office,
			"sex":    []string{"female", "male"}[n%2],
			"by":     "party",
		})
	}
	return all
}

// nominees has voters 0 and 1 stand for the chair, 2 and 3 for the deputy, and 4 to 7 for three seats.
func (c community) nominees() []fields {
	return slices.Concat(c.candidates("chair", 0, 1), c.candidates("vice_chair", 2, 3), c.candidates("member", 4, 7))
}

// votes are those of the candidates for an office, beginning with the voter of a number.
func (c community) votes(office string, from int, votes ...int) fields {
	var all []fields
	for i, n := range votes {
		all = append(all, fields{"name": voterName(c.code, from+i), "for": n})
	}
	return fields{"office": office, "votes": all}
}

// committeeVotes are the votes of the nominees, with these for the members.
func (c community) committeeVotes(members ...int) []fields {
	return []fields{c.votes("chair", 0, 70, 30), c.votes("vice_chair", 2, 65, 35), c.votes("member", 4, members...)}
}

// organises goes from the audit to the method of the election.
func (c community) organises() []ScriptAct {
	return []ScriptAct{
		Says(c.street, "audit", "publish"),
		Fills(c.director, "committee", "submit", fields{"organisers": c.names(20, 21, 22, 23, 24)}),
		Fills(c.Organiser, "method", "submit", fields{"mode": "all_voters", "chairs": 1, "vices": 1, "members": 3}),
	}
}

func (c community) registersVoters() []ScriptAct {
	return []ScriptAct{
		enrols(c.Organiser, c.code, votersOnRoll),
		Fills(c.Organiser, "roll", "submit", fields{"voters": votersOnRoll}),
	}
}

// arrangements returns the hours, the station and the staff of a poll.
func (c community) arrangements() fields {
	var staff []fields
	for i, duty := range []string{"scrutineer", "scrutineer", "issuer", "counter", "writer"} {
		staff = append(staff, fields{"name": voterName(c.code, 30+i), "duty": duty})
	}
	return fields{
		"hours":    "8:00 至 18:00",
		"stations": []fields{{"name": pollingStation, "place": "党群服务中心"}},
		"staff":    staff,
	}
}

// entersTwice has two people enter the same sheet of 100 votes for the n-th ballot.
func (c community) entersTwice(n int, offices ...fields) []ScriptAct {
	sheet := fields{"issued": 100, "returned": 100, "offices": offices}
	return []ScriptAct{enters(c.Organiser, n, sheet), enters(c.witness, n, sheet)}
}

// counts has the sheet of the n-th ballot entered and confirmed.
func (c community) counts(n int, offices ...fields) []ScriptAct {
	return append(c.entersTwice(n, offices...), Says(c.witness, "witness", "agree"))
}

// countsCommittee is counts for the first ballot on the nominees.
func (c community) countsCommittee(members ...int) []ScriptAct {
	return c.counts(1, c.committeeVotes(members...)...)
}

// choosesSupervisors records the supervisors whom the new committee has.
func (c community) choosesSupervisors(login string) ScriptAct {
	return Fills(login, "leaders", "submit", fields{"supervisors": c.names(40, 41, 42)})
}

// endsElection goes from the street's review of the result to the end.
func (c community) endsElection() []ScriptAct {
	return []ScriptAct{
		Says(c.street, "review", "agree"),
		Says(c.street, "handover", "submit"),
		c.choosesSupervisors(c.street),
		endsWith(procedure.Completed, "应选 5 人，当选 5 人"),
	}
}

// concludes ends the programme of one community.
func concludes(c community) []ScriptAct {
	return []ScriptAct{Says(c.street, "conclude", "submit"), endsWith(procedure.Completed, "共 1 个")}
}
