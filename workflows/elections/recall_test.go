package elections

import (
	"encoding/json"

	"gongzhi/internal/elections/count"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/elections/recall"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
	wt "gongzhi/workflows/workflowtest"
)

// 潮声社区: the residents ask for the recall of a member on Tuesday 2027-03-02; the vote is due by 2027-06-02.

func recallFacts(change func(*recall.Form)) json.RawMessage {
	pack, err := rules.Load(election.PackID)
	if err != nil {
		panic(err)
	}

	f := recall.Form{
		Version:   election.MidtermVersions.Latest(),
		Community: "0201",
		Received:  wt.Date("2027-03-02"),
		By:        rules.AllVoters,
		Signed:    240,
		All:       2400,
		Serving:   7,
		People:    []recall.Person{{Name: "甲", Office: rules.Member}},
	}

	change(&f)
	raw, err := json.Marshal(f.Facts("潮声社区", "望潮街道办事处", pack.Values()))
	if err != nil {
		panic(err)
	}

	return raw
}

func recallFiling(change func(*recall.Form)) procedure.Filing {
	f := electionFiling(func(*election.Form) {})
	f.Kind, f.Facts = recall.Kind, recallFacts(change)
	return f
}

func recallScripts() []wt.Script {
	const start = "2027-03-03 09:00"
	member := func(*recall.Form) {}
	five := func(f *recall.Form) { f.Serving = 5 }
	chief := func(f *recall.Form) { f.People[0].Office = rules.Chair }
	on := func(day string, also func(*recall.Form)) func(*recall.Form) {
		return func(f *recall.Form) {
			also(f)
			f.Mode = rules.AllVoters
			f.Voters = 2400
			f.Day = wt.Date(day)
		}
	}

	takes := func(moment, stage string, by procedure.Actor, change func(*recall.Form)) wt.Scene {
		return wt.Does(moment, stage, procedure.Command{
			Action:  procedure.ActAnswer,
			Actor:   by,
			Answer:  procedure.Submit,
			Amended: &procedure.Amended{Title: "潮声社区居民委员会成员罢免", Facts: recallFacts(change)},
		})
	}

	result := func(state rules.ElectionState, next rules.ElectionNext, issued, returned, recalled int64) count.Judged {
		return count.Judged{
			Counted: procedure.Counted{
				State:    state,
				Next:     next,
				Voters:   2400,
				Issued:   issued,
				Returned: returned,
				Seats:    1,
				Filled:   recalled,
				Recall:   true,
			},
		}
	}

	passed := result(rules.ElectionValid, rules.NextCompleted, 1410, 1400, 1)
	heard := func(also func(*recall.Form)) []wt.Scene {
		return []wt.Scene{
			wt.Says("2027-03-09 10:00", "check", procedure.Accept, office),
			takes("2027-03-15 10:00", "defence", office, also),
		}
	}

	votes := func(day string) []wt.Scene {
		return []wt.Scene{
			wt.Passes(day + " 01:00"),
			wt.Says(day+" 19:00", "count", procedure.Submit, organiser),
			wt.Says(day+" 19:30", "witness", procedure.Agree, witness),
		}
	}

	join := func(parts ...[]wt.Scene) (all []wt.Scene) {
		for _, p := range parts {
			all = append(all, p...)
		}
		return all
	}

	play := func(
		name string, state procedure.CaseState, change func(*recall.Form), judged []count.Judged, scenes ...[]wt.Scene,
	) wt.Script {
		return wt.Script{
			Name:   "recall" + name,
			Start:  start,
			Filing: recallFiling(change),
			State:  state,
			Street: "XW-02",
			Fake:   &fakeCount{judged: judged},
			Scenes: join(scenes...),
		}
	}

	called := []wt.Scene{takes("2027-03-18 10:00", "call", chairman, on("2027-04-11", member))}
	return []wt.Script{
		play(
			"",
			procedure.Completed,
			member,
			[]count.Judged{result(rules.ElectionVoid, rules.NextAnew, 1400, 1401, 0), passed},
			heard(member),
			called,
			votes("2027-04-11"), // more came back than were given out
			[]wt.Scene{
				takes("2027-04-12 10:00", "again", organiser, func(f *recall.Form) {
					on("2027-04-11", member)(f)
					f.Next = wt.Date("2027-04-18")
				}),
			},
			votes("2027-04-18"),
			[]wt.Scene{wt.Says("2027-04-20 10:00", "change", procedure.Publish, office)},
		),
		play("-failed", procedure.Rejected, member, []count.Judged{
			result(rules.ElectionValid, rules.NextCompleted, 1410, 1400, 0),
		}, heard(member), called, votes("2027-04-11")),
		play("-few", procedure.Rejected, member, []count.Judged{
			result(rules.ElectionTooFew, rules.NextCompleted, 1210, 1200, 0),
		}, heard(member), called, votes("2027-04-11")),
		// The committee says nothing until it is too late to call the residents in time: the street does.
		play(
			"-silent",
			procedure.Completed,
			member,
			[]count.Judged{passed},
			heard(member),
			[]wt.Scene{
				wt.Passes("2027-05-24 01:00"),
				takes("2027-05-25 10:00", "call", office, on("2027-06-06", member)),
			},
			votes("2027-06-06"),
			[]wt.Scene{wt.Says("2027-06-07 10:00", "change", procedure.Publish, office)},
		),
		play(
			"-chair",
			procedure.Completed,
			chief,
			[]count.Judged{passed},
			heard(chief),
			[]wt.Scene{takes("2027-03-18 10:00", "call", office, on("2027-04-11", chief))},
			votes("2027-04-11"),
			[]wt.Scene{wt.Says("2027-04-12 10:00", "change", procedure.Publish, office)},
		),
		// Four members are left: the by-election opens by itself.
		play(
			"-short",
			procedure.Completed,
			five,
			[]count.Judged{passed},
			heard(five),
			[]wt.Scene{takes("2027-03-18 10:00", "call", chairman, on("2027-04-11", five))},
			votes("2027-04-11"),
			[]wt.Scene{wt.Says("2027-04-12 10:00", "change", procedure.Publish, office)},
		),
		play("-unfit", procedure.Refused, member, nil, []wt.Scene{
			wt.Says("2027-03-09 10:00", "check", procedure.Refuse, office),
		}),
		play("-withdrawn", procedure.Withdrawn, member, nil, heard(member), []wt.Scene{
			wt.Does("2027-03-16 10:00", "", wt.Withdrawing(office)),
		}),
	}
}
