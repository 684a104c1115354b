package workflows

import (
	"encoding/json"

	"gongzhi/procedure"
	"gongzhi/procedure/party"
	"gongzhi/rules"
)

func partyFacts(change func(*party.Form)) json.RawMessage {
	f := party.Form{Term: 5, Day: date("2026-11-10"), Seats: 5}
	change(&f)
	facts, err := f.Facts(rules.District{}, "槐荫社区", "0101")
	if err != nil {
		panic(err)
	}
	raw, err := json.Marshal(facts)
	if err != nil {
		panic(err)
	}
	return raw
}

var partySecretary = person("景书", "0101", procedure.PartySecretary)

// partyScripts: a committee of five. Of 46 members 40 come; who has 22 votes is elected by one reading of the regulation only.
func partyScripts() []script {
	pack, err := rules.Load(party.PackID)
	if err != nil {
		panic(err)
	}
	filing := procedure.Filing{Case: e6().Case, Kind: party.Kind, Version: 1, District: "XW", Initiator: partySecretary,
		Pack: pack.ID, Figures: pack.Values(), Facts: partyFacts(func(*party.Form) {}), Command: "start"}
	office := street("XW-01")
	opened := filing
	opened.Initiator = office
	brings := func(moment, stage string, by procedure.Actor, answer procedure.Answer, change func(*party.Form)) scene {
		return does(moment, stage, procedure.Command{Action: procedure.ActAnswer, Actor: by, Answer: answer,
			Amended: &procedure.Amended{Title: "槐荫社区第 5 届党组织换届选举", Facts: partyFacts(change)}})
	}
	vetted := func(f *party.Form) { f.Departments = []string{"XW-ZZB", "XW-JW"} }
	named := func(f *party.Form) { vetted(f); f.People = []string{"甲", "乙", "丙", "丁", "戊", "己"} }
	met := func(present int64) func(*party.Form) {
		return func(f *party.Form) {
			named(f)
			f.Meeting = party.Meeting{Held: date("2026-11-10"), Due: 46, Present: present, Issued: present, Returned: present - 1,
				Votes: []party.Vote{{Name: "甲", For: new(int64(35))}, {Name: "乙", For: new(int64(34))}, {Name: "丙", For: new(int64(33))}, {Name: "丁", For: new(int64(24))}, {Name: "戊", For: new(int64(22))}, {Name: "己", For: new(int64(15))}}}
		}
	}
	voted := func(n ...int64) func(*party.Form) {
		return func(f *party.Form) {
			met(37)(f)
			for i := range n {
				f.Votes[i].For = &n[i]
			}
		}
	}
	runoff := func(f *party.Form) {
		voted(35, 34, 33, 30, 20, 20)(f)
		f.Again = []party.Vote{{Name: "戊", For: new(int64(15))}, {Name: "己", For: new(int64(22))}}
	}
	until := []scene{
		brings("2026-09-08 10:00", "reply", office, procedure.Agree, vetted),
		brings("2026-09-15 10:00", "recommend", partySecretary, procedure.Submit, named),
		says("2026-09-18 10:00", "vetting", procedure.Agree, member("XW-ZZB")),
	}
	second, partyOffice := opened, person("党建", "XW-01", procedure.StreetParty)
	second.Facts = partyFacts(func(f *party.Form) { f.Version = 2 })
	inSecond := func(changes ...func(*party.Form)) func(*party.Form) {
		return func(f *party.Form) {
			for _, change := range changes {
				change(f)
			}
			f.Version, f.Departments = 2, nil
		}
	}
	opens := func(moment string, stage procedure.Stage) scene {
		return does(moment, "", procedure.Command{Action: procedure.ActAmend, Stage: stage.Name, Actor: partyOffice})
	}
	decided := func(f *party.Form) { voted(35, 34, 33, 30, 28, 15)(f); f.Secretary = "甲" }
	unseated := func(f *party.Form) { f.Unseated = []string{"甲"} }
	undecided := voted(35, 34, 33, 30, 20, 10)
	refilled := func(f *party.Form) {
		f.RunoffPresent, f.RunoffIssued, f.RunoffReturned = 40, 40, 40
		f.Refill = []party.Vote{{Name: "己", For: new(int64(30))}}
	}
	return []script{
		{name: string(party.Kind), start: monday, filing: filing, state: procedure.Completed, street: "XW-01", scenes: append(until[:3:3],
			says("2026-09-18 11:00", "vetting", procedure.Object, member("XW-JW")),
			brings("2026-09-21 10:00", "recommend", partySecretary, procedure.Submit, named),
			says("2026-09-22 10:00", "vetting", procedure.Agree, member("XW-ZZB"), member("XW-JW")),
			says("2026-09-23 10:00", "approve", procedure.Agree, office),
			passes("2026-10-10 01:00"),
			brings("2026-10-10 10:00", "meeting", partySecretary, procedure.Submit, met(36)), // one too few
			brings("2026-10-17 10:00", "meeting", partySecretary, procedure.Submit, met(40)),
			says("2026-10-19 10:00", "base", procedure.Agree, office),
			brings("2026-10-20 10:00", "session", partySecretary, procedure.Submit, met(40)),
			says("2026-10-21 10:00", "approval", procedure.Object, office),
			brings("2026-10-22 10:00", "session", partySecretary, procedure.Submit, met(40)),
			says("2026-10-23 10:00", "approval", procedure.Agree, office),
			says("2026-10-26 10:00", "handover", procedure.Submit, partySecretary),
		)},
		{name: string(party.Kind) + "-runoff", start: monday, filing: filing, state: procedure.Completed, street: "XW-01", scenes: append(until[:3:3],
			says("2026-09-18 11:00", "vetting", procedure.Agree, member("XW-JW")),
			says("2026-09-23 10:00", "approve", procedure.Agree, office),
			passes("2026-10-10 01:00"),
			brings("2026-10-10 10:00", "meeting", partySecretary, procedure.Submit, voted(23, 22, 21, 20, 19, 10)),
			says("2026-10-12 10:00", "base", procedure.Object, office), // nobody is elected
			brings("2026-10-17 10:00", "meeting", partySecretary, procedure.Submit, voted(35, 34, 33, 30, 20, 20)),
			says("2026-10-19 10:00", "base", procedure.Agree, office), // two for the last seat
			brings("2026-10-20 09:00", "runoff", partySecretary, procedure.Submit, runoff),
			brings("2026-10-20 10:00", "session", partySecretary, procedure.Submit, runoff),
			says("2026-10-23 10:00", "approval", procedure.Agree, office),
			says("2026-10-26 10:00", "handover", procedure.Submit, partySecretary),
		)},
		{name: string(party.Kind) + "-street", start: monday, filing: opened, state: procedure.Rejected, street: "XW-01", scenes: []scene{
			brings("2026-09-08 10:00", "request", partySecretary, procedure.Submit, func(f *party.Form) { f.Seats = 7 }),
			says("2026-09-09 10:00", "reply", procedure.Object, office),
		}},
		{name: string(party.Kind) + "-second", start: monday, filing: second, state: procedure.Completed, street: "XW-01", scenes: []scene{
			brings("2026-09-08 10:00", "request", partySecretary, procedure.Submit, inSecond(named)),
			brings("2026-09-09 10:00", "reply", partyOffice, procedure.Agree, inSecond(named)),
			says("2026-09-09 11:00", "approve", procedure.Agree, partyOffice),
			opens("2026-09-11 09:00", party.Disqualify),
			brings("2026-09-11 10:00", "disqualify", partyOffice, procedure.Submit, inSecond(named, func(f *party.Form) { f.Unfit = []string{"己"} })),
			brings("2026-09-14 10:00", "recommend", partySecretary, procedure.Submit, inSecond(named)),
			says("2026-09-15 10:00", "approve", procedure.Agree, partyOffice),
			passes("2026-10-10 01:00"),
			brings("2026-10-10 10:00", "meeting", partySecretary, procedure.Submit, inSecond(decided)),
			says("2026-10-12 10:00", "recheck", procedure.Object, partyOffice),
			brings("2026-10-12 11:00", "meeting", partySecretary, procedure.Submit, inSecond(decided)),
			brings("2026-10-12 14:00", "recheck", partyOffice, procedure.Agree, inSecond(decided)),
			opens("2026-10-13 09:00", party.Unseat),
			brings("2026-10-13 10:00", "unseat", partyOffice, procedure.Submit, inSecond(decided, unseated)),
			brings("2026-10-14 10:00", "session", partySecretary, procedure.Submit, inSecond(decided, unseated, func(f *party.Form) { f.Secretary = "乙" })),
			says("2026-10-15 10:00", "approval", procedure.Agree, partyOffice),
		}},
		{name: string(party.Kind) + "-refill", start: monday, filing: second, state: procedure.Completed, street: "XW-01", scenes: []scene{
			brings("2026-09-08 10:00", "request", partySecretary, procedure.Submit, inSecond(named)),
			brings("2026-09-09 10:00", "reply", partyOffice, procedure.Agree, inSecond(named)),
			says("2026-09-09 11:00", "approve", procedure.Agree, partyOffice),
			passes("2026-10-10 01:00"),
			brings("2026-10-10 10:00", "meeting", partySecretary, procedure.Submit, inSecond(undecided)),
			brings("2026-10-12 09:00", "recheck", partyOffice, procedure.Agree, inSecond(undecided)),
			says("2026-10-12 10:00", "base", procedure.Object, partyOffice), // the last seat stays open
			brings("2026-10-13 10:00", "refill", partySecretary, procedure.Submit, inSecond(undecided, refilled)),
			brings("2026-10-13 14:00", "runoff_recheck", partyOffice, procedure.Agree, inSecond(undecided, refilled)),
			brings("2026-10-14 10:00", "session", partySecretary, procedure.Submit, inSecond(undecided, refilled)),
			says("2026-10-15 10:00", "approval", procedure.Agree, partyOffice),
		}},
		{name: string(party.Kind) + "-later", start: monday, filing: filing, state: procedure.Rejected, street: "XW-01",
			scenes: []scene{says("2026-09-08 10:00", "reply", procedure.Object, office)}},
	}
}
