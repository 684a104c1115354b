package elections

import (
	"encoding/json"

	"gongzhi/internal/elections/party"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
	wt "gongzhi/workflows/workflowtest"
)

func partyFacts(change func(*party.Form)) json.RawMessage {
	f := party.Form{Term: 5, Day: wt.Date("2026-11-10"), Seats: 5}
	f.Version = party.Procedure().Versions().Latest()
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

// The people of the Party elections of 槐荫社区.
var (
	partySecretary = wt.Person("景书", "0101", procedure.PartySecretary)
	streetParty    = wt.Person("党建", "XW-01", procedure.StreetParty)
)

// partyScripts: a committee of five. Of 46 members 40 come; who has 22 votes is elected by one reading of
// the regulation only.
func partyScripts() []wt.Script {
	pack, err := rules.Load(party.PackID)
	if err != nil {
		panic(err)
	}

	filing := procedure.Filing{
		Case:      wt.SampleFiling().Case,
		Kind:      party.Kind,
		Version:   1,
		District:  "XW",
		Initiator: partySecretary,
		Pack:      pack.ID,
		Figures:   pack.Values(),
		Facts:     partyFacts(func(*party.Form) {}),
		Command:   "start",
	}

	opened := filing
	opened.Initiator = wt.Street("XW-01")

	brings := func(
		moment, stage string, by procedure.Actor, answer procedure.Answer, change func(*party.Form),
	) wt.Scene {
		return wt.Does(moment, stage, procedure.Command{
			Action:  procedure.ActAnswer,
			Actor:   by,
			Answer:  answer,
			Amended: &procedure.Amended{Title: "槐荫社区第 5 届党组织换届选举", Facts: partyFacts(change)},
		})
	}

	vetted := func(f *party.Form) { f.Departments = []string{"XW-ZZB", "XW-JW"} }
	named := func(f *party.Form) { vetted(f); f.People = []string{"甲", "乙", "丙", "丁", "戊", "己"} }
	met := func(present int64) func(*party.Form) {
		return func(f *party.Form) {
			named(f)
			f.Meeting = party.Meeting{
				Held:     wt.Date("2026-11-10"),
				Due:      46,
				Present:  present,
				Issued:   present,
				Returned: present - 1,
				Votes: []party.Vote{
					{Name: "甲", For: new(int64(35))},
					{Name: "乙", For: new(int64(34))},
					{Name: "丙", For: new(int64(33))},
					{Name: "丁", For: new(int64(24))},
					{Name: "戊", For: new(int64(22))},
					{Name: "己", For: new(int64(15))},
				},
			}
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

	until := []wt.Scene{
		brings("2026-09-08 10:00", "reply", streetParty, procedure.Agree, vetted),
		brings("2026-09-15 10:00", "recommend", partySecretary, procedure.Submit, named),
		wt.Says("2026-09-18 10:00", "vetting", procedure.Agree, wt.Member("XW-ZZB")),
	}

	// onPaper applies changes to the form of an election whose candidates are vetted on paper.
	onPaper := func(changes ...func(*party.Form)) func(*party.Form) {
		return func(f *party.Form) {
			for _, change := range changes {
				change(f)
			}
			f.Departments = nil
		}
	}

	decided := func(f *party.Form) { voted(35, 34, 33, 30, 28, 15)(f); f.Secretary = "甲" }
	unseated := func(f *party.Form) { f.Unseated = []string{"甲"} }
	undecided := voted(35, 34, 33, 30, 20, 10)
	refilled := func(f *party.Form) {
		f.RunoffPresent = 40
		f.RunoffIssued = 40
		f.RunoffReturned = 40
		f.Refill = []party.Vote{{Name: "己", For: new(int64(30))}}
	}

	return []wt.Script{
		{
			Name:   string(party.Kind),
			Start:  wt.Monday,
			Filing: filing,
			State:  procedure.Completed,
			Street: "XW-01",
			Scenes: append(until[:3:3],
				wt.Says("2026-09-18 11:00", "vetting", procedure.Object, wt.Member("XW-JW")),
				brings("2026-09-21 10:00", "recommend", partySecretary, procedure.Submit, named),
				wt.Says("2026-09-22 10:00", "vetting", procedure.Agree, wt.Member("XW-ZZB"), wt.Member("XW-JW")),
				wt.Says("2026-09-23 10:00", "approve", procedure.Agree, streetParty),
				wt.Passes("2026-10-10 01:00"),
				brings("2026-10-10 10:00", "meeting", partySecretary, procedure.Submit, met(36)), // one too few
				brings("2026-10-17 10:00", "meeting", partySecretary, procedure.Submit, met(40)),
				wt.Says("2026-10-17 10:30", "recheck", procedure.Agree, streetParty),
				wt.Says("2026-10-19 10:00", "base", procedure.Agree, streetParty),
				brings("2026-10-20 10:00", "session", partySecretary, procedure.Submit, met(40)),
				wt.Says("2026-10-21 10:00", "approval", procedure.Object, streetParty),
				brings("2026-10-22 10:00", "session", partySecretary, procedure.Submit, met(40)),
				wt.Says("2026-10-23 10:00", "approval", procedure.Agree, streetParty),
			),
		},
		{
			Name:   string(party.Kind) + "-runoff",
			Start:  wt.Monday,
			Filing: filing,
			State:  procedure.Completed,
			Street: "XW-01",
			Scenes: append(until[:3:3],
				wt.Says("2026-09-18 11:00", "vetting", procedure.Agree, wt.Member("XW-JW")),
				wt.Says("2026-09-23 10:00", "approve", procedure.Agree, streetParty),
				wt.Passes("2026-10-10 01:00"),
				brings("2026-10-10 10:00", "meeting", partySecretary, procedure.Submit, voted(23, 22, 21, 20, 19, 10)),
				wt.Says("2026-10-10 10:30", "recheck", procedure.Agree, streetParty),
				wt.Says("2026-10-12 10:00", "base", procedure.Object, streetParty), // nobody is elected
				brings("2026-10-17 10:00", "meeting", partySecretary, procedure.Submit, voted(35, 34, 33, 30, 20, 20)),
				wt.Says("2026-10-17 10:30", "recheck", procedure.Agree, streetParty),
				wt.Says("2026-10-19 10:00", "base", procedure.Agree, streetParty), // two for the last seat
				brings("2026-10-20 09:00", "runoff", partySecretary, procedure.Submit, runoff),
				wt.Says("2026-10-20 09:30", "runoff_recheck", procedure.Agree, streetParty),
				brings("2026-10-20 10:00", "session", partySecretary, procedure.Submit, runoff),
				wt.Says("2026-10-23 10:00", "approval", procedure.Agree, streetParty),
			),
		},
		{
			Name:   string(party.Kind) + "-street",
			Start:  wt.Monday,
			Filing: opened,
			State:  procedure.Rejected,
			Street: "XW-01",
			Scenes: []wt.Scene{
				brings("2026-09-08 10:00", "request", partySecretary, procedure.Submit, func(f *party.Form) {
					f.Seats = 7
				}),
				wt.Says("2026-09-09 10:00", "reply", procedure.Object, streetParty),
			},
		},
		{
			Name:   string(party.Kind) + "-second",
			Start:  wt.Monday,
			Filing: opened,
			State:  procedure.Completed,
			Street: "XW-01",
			Scenes: []wt.Scene{
				brings("2026-09-08 10:00", "request", partySecretary, procedure.Submit, onPaper(named)),
				brings("2026-09-09 10:00", "reply", streetParty, procedure.Agree, onPaper(named)),
				wt.Says("2026-09-09 11:00", "approve", procedure.Agree, streetParty),
				opens("2026-09-11 09:00", party.Disqualify, streetParty),
				brings("2026-09-11 10:00", "disqualify", streetParty, procedure.Submit,
					onPaper(named, func(f *party.Form) { f.Unfit = []string{"己"} })),
				brings("2026-09-14 10:00", "recommend", partySecretary, procedure.Submit, onPaper(named)),
				wt.Says("2026-09-15 10:00", "approve", procedure.Agree, streetParty),
				wt.Passes("2026-10-10 01:00"),
				brings("2026-10-10 10:00", "meeting", partySecretary, procedure.Submit, onPaper(decided)),
				wt.Says("2026-10-12 10:00", "recheck", procedure.Object, streetParty),
				brings("2026-10-12 11:00", "meeting", partySecretary, procedure.Submit, onPaper(decided)),
				brings("2026-10-12 14:00", "recheck", streetParty, procedure.Agree, onPaper(decided)),
				opens("2026-10-13 09:00", party.Unseat, streetParty),
				brings("2026-10-13 10:00", "unseat", streetParty, procedure.Submit, onPaper(decided, unseated)),
				brings("2026-10-14 10:00", "session", partySecretary, procedure.Submit,
					onPaper(decided, unseated, func(f *party.Form) { f.Secretary = "乙" })),
				wt.Says("2026-10-15 10:00", "approval", procedure.Agree, streetParty),
			},
		},
		{
			Name:   string(party.Kind) + "-refill",
			Start:  wt.Monday,
			Filing: opened,
			State:  procedure.Completed,
			Street: "XW-01",
			Scenes: []wt.Scene{
				brings("2026-09-08 10:00", "request", partySecretary, procedure.Submit, onPaper(named)),
				brings("2026-09-09 10:00", "reply", streetParty, procedure.Agree, onPaper(named)),
				wt.Says("2026-09-09 11:00", "approve", procedure.Agree, streetParty),
				wt.Passes("2026-10-10 01:00"),
				brings("2026-10-10 10:00", "meeting", partySecretary, procedure.Submit, onPaper(undecided)),
				brings("2026-10-12 09:00", "recheck", streetParty, procedure.Agree, onPaper(undecided)),
				wt.Says("2026-10-12 10:00", "base", procedure.Object, streetParty), // the last seat stays open
				brings("2026-10-13 10:00", "refill", partySecretary, procedure.Submit, onPaper(undecided, refilled)),
				brings("2026-10-13 14:00", "runoff_recheck", streetParty, procedure.Agree,
					onPaper(undecided, refilled)),
				brings("2026-10-14 10:00", "session", partySecretary, procedure.Submit, onPaper(undecided, refilled)),
				wt.Says("2026-10-15 10:00", "approval", procedure.Agree, streetParty),
			},
		},
		{
			Name:   string(party.Kind) + "-later",
			Start:  wt.Monday,
			Filing: filing,
			State:  procedure.Rejected,
			Street: "XW-01",
			Scenes: []wt.Scene{wt.Says("2026-09-08 10:00", "reply", procedure.Object, streetParty)},
		},
	}
}
