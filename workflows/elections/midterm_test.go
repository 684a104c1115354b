package elections

import (
	"encoding/json"
	"maps"
	"slices"

	"gongzhi/calendar"
	"gongzhi/features/elections/count"
	"gongzhi/procedure"
	"gongzhi/procedure/election"
	"gongzhi/procedure/election/byelection"
	"gongzhi/procedure/election/departure"
	"gongzhi/rules"
	wt "gongzhi/workflows/workflowtest"
)

// 潮声社区 between two elections: members go, and their seats are filled.

func departureFacts(cause departure.Cause, serving int64, m rules.Meeting) json.RawMessage {
	pack, err := rules.Load(election.PackID)
	if err != nil {
		panic(err)
	}
	f := departure.Form{Community: "0201", Cause: cause, Day: wt.Date("2027-03-02"), Serving: serving, Meeting: m}
	raw, err := json.Marshal(f.Facts("潮声社区", "望潮街道办事处", pack.Values()))
	if err != nil {
		panic(err)
	}
	return raw
}

func departureScripts() []wt.Script {
	chairman, office := wt.Director("0201"), wt.Street("XW-02")
	met := func(moment string, present, yes int64) wt.Scene {
		m := rules.Meeting{Body: rules.Representatives, Eligible: 60, Present: present, Yes: yes}
		return wt.Does(moment, "adopt", procedure.Command{
			Action:  procedure.ActAnswer,
			Actor:   chairman,
			Answer:  procedure.Submit,
			Amended: &procedure.Amended{Title: "潮声社区居民委员会成员职务终止", Facts: departureFacts(departure.Resignation, 7, m)},
		})
	}

	play := func(
		name string, state procedure.CaseState, cause departure.Cause, serving int64, scenes ...wt.Scene,
	) wt.Script {
		f := electionFiling(func(*election.Form) {})
		f.Kind = departure.Kind
		f.Initiator = chairman
		f.Facts = departureFacts(cause, serving, rules.Meeting{})
		return wt.Script{
			Name:   "departure" + name,
			Start:  "2027-03-03 09:00",
			Filing: f,
			State:  state,
			Street: "XW-02",
			Scenes: scenes,
		}
	}

	// Six sat when it was filed, and another has left since.
	second := play(
		"-second",
		procedure.Completed,
		departure.Death,
		6,
		wt.Says("2027-03-05 10:00", "verify", procedure.Agree, office),
		wt.Says("2027-03-08 10:00", "change", procedure.Publish, office),
	)

	editCount(&second).left = 4
	doubted := play("-doubted", procedure.Rejected, departure.Resignation, 7,
		wt.Passes("2027-09-03 01:00"), wt.Says("2027-09-03 10:00", "change", procedure.Object, office))
	doubted.Filing.Facts = append([]byte(`{"doubt":"请街道核实",`), doubted.Filing.Facts[1:]...)

	return []wt.Script{
		second,
		doubted,
		play("", procedure.Completed, departure.Resignation, 7,
			met("2027-03-15 20:00", 39, 39), // fewer than two thirds
			met("2027-03-22 20:00", 40, 21), wt.Says("2027-03-24 10:00", "change", procedure.Publish, office)),
		play("-silent", procedure.Completed, departure.Resignation, 7,
			wt.Passes("2027-09-03 01:00"), wt.Says("2027-09-03 10:00", "change", procedure.Publish, office)),
		play("-rejected", procedure.Rejected, departure.Resignation, 7, met("2027-03-15 20:00", 40, 20)),
		play("-withdrawn", procedure.Withdrawn, departure.Resignation, 7,
			wt.Says("2027-03-15 10:00", "adopt", procedure.Abandon, chairman)),
		play(
			"-short",
			procedure.Completed,
			departure.Sentence,
			5, // four are left: the by-election opens by itself
			wt.Says("2027-03-05 10:00", "verify", procedure.Agree, office),
			wt.Says("2027-03-08 10:00", "change", procedure.Publish, office),
		),
		play("-unproven", procedure.Rejected, departure.Appraisal, 7,
			wt.Says("2027-03-05 10:00", "verify", procedure.Object, office)),
	}
}

func byElectionFacts(change func(*byelection.Form)) json.RawMessage {
	var f byelection.Form
	f.Community = "0201"
	f.Partial = true
	f.Enrolled = true
	change(&f)
	facts, err := f.Facts(rules.District{}, calendar.Official(), "潮声社区", "望潮街道办事处")
	if err != nil {
		panic(err)
	}
	raw, err := json.Marshal(facts)
	if err != nil {
		panic(err)
	}
	return raw
}

func byElectionScripts() []wt.Script {
	office, watch := wt.Street("XW-02"), wt.Person("骆监", "0201", procedure.Witness)
	takes := func(moment, stage string, by procedure.Actor, change func(*byelection.Form)) wt.Scene {
		return wt.Does(moment, stage, procedure.Command{
			Action:  procedure.ActAnswer,
			Actor:   by,
			Answer:  procedure.Submit,
			Amended: &procedure.Amended{Title: "潮声社区居民委员会补选", Facts: byElectionFacts(change)},
		})
	}
	on := func(day string, mode rules.ElectionMode) func(*byelection.Form) {
		return func(f *byelection.Form) {
			f.Mode = mode
			f.Members = 1
			f.Voters = 2400
			f.Day = wt.Date(day)
		}
	}
	valid := func(next rules.ElectionNext, filled, sitting int64) count.Judged {
		return count.Judged{
			Counted: procedure.Counted{
				State:    rules.ElectionValid,
				Next:     next,
				Voters:   2400,
				Issued:   1510,
				Returned: 1500,
				Seats:    1,
				Filled:   filled,
				Sitting:  sitting,
			},
		}
	}
	few := count.Judged{
		Counted: procedure.Counted{
			State:    rules.ElectionTooFew,
			Next:     rules.NextAnew,
			Voters:   60,
			Issued:   40,
			Returned: 40,
		},
	}
	play := func(name string, judged []count.Judged, scenes ...wt.Scene) wt.Script {
		f := electionFiling(func(*election.Form) {})
		f.Kind, f.Facts = byelection.Kind, byElectionFacts(func(*byelection.Form) {})
		return wt.Script{
			Name:   "by-election" + name,
			Start:  "2027-04-12 09:00",
			Filing: f,
			State:  procedure.Completed,
			Street: "XW-02",
			Fake:   &fakeCount{judged: judged},
			Scenes: scenes,
		}
	}
	counted := func(day string) []wt.Scene {
		return []wt.Scene{
			wt.Passes(day + " 01:00"),
			wt.Says(day+" 19:00", "count", procedure.Submit, organiser),
			wt.Says(day+" 22:00", "witness", procedure.Agree, watch),
		}
	}
	all, reps := on("2027-05-16", rules.AllVoters), on("2027-05-16", rules.ResidentReps)
	crowd := func(f *byelection.Form) { // four more than the seat: a pre-selection
		all(f)
		for _, name := range []string{"甲", "乙", "丙", "丁", "戊"} {
			f.People = append(f.People, election.Person{Name: name, Office: rules.Member})
		}
	}
	later := on("2027-05-30", rules.ResidentReps)
	first := []wt.Scene{
		takes("2027-04-13 10:00", "scheme", organiser, all),
		wt.Passes("2027-04-21 01:00"),
		takes("2027-04-21 10:00", "roll", organiser, all),
		takes("2027-04-23 10:00", "nomination", organiser, crowd),
		wt.Says("2027-04-26 10:00", "vetting", election.Replace, office),
		takes("2027-04-26 17:00", "nomination", organiser, crowd),
		wt.Says("2027-04-27 10:00", "decision", procedure.Publish, organiser),
		wt.Says("2027-04-28 10:00", "vetting", procedure.Agree, office),
		wt.Says("2027-04-29 10:00", "nominees", procedure.Publish, organiser),
		takes("2027-05-07 18:00", "preselection", organiser, all),
		takes("2027-05-10 10:00", "final", organiser, all),
		takes("2027-05-11 10:00", "place", organiser, all),
		takes("2027-05-12 10:00", "proxies", organiser, all),
		wt.Says("2027-05-14 20:00", "candidates_meeting", procedure.Submit, organiser),
	}
	left := candidatesLeave(play("", nil, append(slices.Clone(first), wt.Passes("2027-05-16 01:00"))...),
		"by-election-leave", "2027-05-16", byElectionFacts(all))
	removed := peopleAreRemoved(play("", nil, first...), "by-election-removals", "2027-05-15", byElectionFacts(all),
		election.CorrectRoll, election.Disqualify, election.AddMobileVoters)
	first = append(first, counted("2027-05-16")...)
	first = append(first, takes("2027-05-17 10:00", "arrange", organiser, func(f *byelection.Form) {
		all(f)
		f.Next = wt.Date("2027-05-23")
	}))
	movesNext := func(moment string) wt.Scene {
		return wt.Does(moment, "", procedure.Command{
			Action: procedure.ActAmend,
			Stage:  election.MoveNext.Name,
			Actor:  organiser,
		})
	}
	ballotMoved := play(
		"-next",
		[]count.Judged{valid(rules.NextSecond, 0, 4), valid(rules.NextCompleted, 1, 4)},
		slices.Concat(first, []wt.Scene{
			movesNext("2027-05-18 09:00"),
			wt.Says("2027-05-18 10:00", "move_next", procedure.Abandon, organiser),
			movesNext("2027-05-19 09:00"),
			takes("2027-05-19 10:00", "move_next", organiser, func(f *byelection.Form) {
				all(f)
				f.Next = wt.Date("2027-05-25")
			}),
		}, counted("2027-05-25"), []wt.Scene{wt.Says("2027-05-26 10:00", "review", procedure.Agree, office)})...,
	) // four sit: another one opens
	first = append(first, counted("2027-05-23")...)
	first = append(first, wt.Says("2027-05-24 10:00", "review", procedure.Object, office),
		takes("2027-05-24 16:00", "bar", office, func(f *byelection.Form) { all(f); f.Next = wt.Date("2027-05-23") }),
		wt.Says("2027-05-25 10:00", "review", procedure.Agree, office))
	second := []wt.Scene{
		takes("2027-04-15 10:00", "scheme", organiser, reps),
		takes("2027-04-23 10:00", "nomination", organiser, reps),
		wt.Says("2027-04-28 10:00", "vetting", procedure.Agree, office),
		wt.Says("2027-04-29 10:00", "nominees", procedure.Publish, organiser),
		takes("2027-05-10 10:00", "final", organiser, reps),
		takes("2027-05-11 10:00", "place", organiser, reps),
	}
	second = append(second, counted("2027-05-16")...)
	second = append(second, takes("2027-05-18 10:00", "new_day", office, later),
		takes("2027-05-20 10:00", "place", organiser, later))
	second = append(second, counted("2027-05-30")...)
	second = append(second, wt.Says("2027-05-31 10:00", "review", procedure.Agree, office))
	older := play("-few", []count.Judged{few, valid(rules.NextCompleted, 1, 5)}, second...)
	// filed before a by-election had a roll of its own, and before the candidates were met
	older.Filing.Figures = maps.Clone(older.Filing.Figures)
	delete(older.Filing.Figures, "by_election_roll")
	delete(older.Filing.Figures, "plan_candidates_meeting")

	soon, late := on("2027-05-23", rules.ResidentReps), on("2027-06-27", rules.ResidentReps)
	third := []wt.Scene{
		takes("2027-04-13 10:00", "scheme", organiser, soon),
		wt.Passes("2027-04-28 01:00"),
		takes("2027-04-28 10:00", "roll", organiser, soon),
		takes("2027-04-30 10:00", "nomination", organiser, soon),
		wt.Says("2027-05-06 10:00", "vetting", procedure.Agree, office),
		wt.Says("2027-05-07 09:00", "nominees", procedure.Publish, organiser),
		wt.Says("2027-05-07 10:00", "decision", procedure.Submit, organiser),
		wt.Says("2027-05-12 10:00", "final", election.Nominate, organiser), // a nominee has dropped out
		takes("2027-05-13 10:00", "renomination", organiser, soon),
		wt.Says("2027-05-14 10:00", "revetting", procedure.Agree, office),
		takes("2027-05-17 10:00", "final", organiser, soon),
		wt.Says("2027-05-17 20:00", "candidates_meeting", procedure.Submit, organiser),
		takes("2027-05-18 10:00", "place", organiser, soon),
	}
	third = append(third, counted("2027-05-23")...)
	// Put off by more than thirty days: the roll is verified and published again.
	third = append(
		third,
		takes("2027-05-24 10:00", "new_day", office, late),
		takes("2027-06-02 10:00", "roll", organiser, late),
		wt.Passes("2027-06-08 01:00"),
		wt.Says("2027-06-08 10:00", "decision", procedure.Submit, organiser),
		takes("2027-06-21 10:00", "place", organiser, late),
	)
	third = append(third, counted("2027-06-27")...)
	third = append(third, wt.Says("2027-06-28 10:00", "review", procedure.Agree, office))

	// Put off by more than thirty days before anybody has voted.
	putOff := play("-moved", nil, append(
		third[:6:6],
		movesDay("2027-05-10 09:00", office),
		takes("2027-05-10 10:00", "move_day", office, late),
		takes("2027-06-02 10:00", "roll", organiser, late),
		wt.Passes("2027-06-08 01:00"),
		wt.Says("2027-06-08 10:00", "decision", procedure.Submit, organiser),
		movesDay("2027-06-09 09:00", office),
		wt.Says("2027-06-09 10:00", "move_day", procedure.Abandon, office),
		wt.Does("2027-06-10 10:00", "", procedure.Command{Action: procedure.ActTerminate, Actor: wt.Ops}),
	)...)
	putOff.State = procedure.Terminated
	return []wt.Script{
		left,
		removed,
		putOff,
		ballotMoved,
		play("", []count.Judged{valid(rules.NextSecond, 0, 4), valid(rules.NextCompleted, 1, 5)}, first...),
		older,
		play("-roll", []count.Judged{few, valid(rules.NextCompleted, 1, 5)}, third...),
	}
}
