package elections

import (
	"encoding/json"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/count"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	wt "gongzhi/workflows/workflowtest"
)

// boxScripts plays every decision about polling stations on the day of an election, a by-election and a recall.
func boxScripts(stories []wt.Script) (all []wt.Script) {
	for _, s := range stories {
		if slices.Contains([]string{"election-plain", "by-election", "recall-failed"}, s.Name) {
			all = append(all, withIncidents(s))
		}
		if s.Name == "election-plain" {
			all = append(all, withDroppedBox(s), withLateStation(s))
		}
	}
	return all
}

// withIncidents follows a story until its first poll opens.
func withIncidents(script wt.Script) wt.Script {
	day := map[procedure.Kind]string{
		"election":    "2026-11-22",
		"by-election": "2027-05-16",
		"recall":      "2027-04-11",
	}[script.Filing.Kind]

	later := wt.Date(day).AddDays(3)
	decides := func(
		moment, stage string, by procedure.Actor, m elections.Measure, on calendar.Date, stations ...string,
	) wt.Scene {
		facts, err := json.Marshal(map[string]any{
			"version":   script.Filing.StepsVersion(),
			"title":     "潮声社区的投票",
			"community": "0201",
			"day":       day,
			"decided": election.Decided{
				Decision: elections.Decision{Measure: m, Stations: stations, Day: on},
				Notice:   procedure.Posted{What: stage, Title: "公告 " + string(m), Text: "决定的内容"},
			},
		})
		if err != nil {
			panic(err)
		}
		return wt.Does(moment, stage, procedure.Command{
			Action:  procedure.ActAnswer,
			Actor:   by,
			Answer:  procedure.Submit,
			Amended: &procedure.Amended{Facts: facts},
		})
	}

	proposes := func(moment string, m elections.Measure, by procedure.Actor) wt.Scene {
		return wt.Does(moment, "", procedure.Command{Action: procedure.ActAmend, Stage: string(m), Actor: by})
	}

	amends := func(
		hour string, m elections.Measure, by procedure.Actor, on calendar.Date, stations ...string,
	) []wt.Scene {
		return []wt.Scene{
			proposes(day+" "+hour+":00", m, by),
			decides(day+" "+hour+":10", string(m), by, m, on, stations...),
		}
	}

	var none calendar.Date
	opened := slices.IndexFunc(script.Scenes, func(c wt.Scene) bool { return c.At == day+" 01:00" })
	script.Name, script.State = string(script.Filing.Kind)+"-boxes", procedure.Terminated

	script.Scenes = slices.Concat(
		script.Scenes[:opened+1],
		amends("07", elections.AddStation, organiser, none),
		amends("09", elections.Suspend, organiser, none, "一站", "二站"),
		[]wt.Scene{
			wt.Refused("amend.not_decider", proposes(day+" 09:30", elections.VoidBox, organiser)),
			decides(day+" 10:00", election.PollRuling.Name, office, elections.Resume, none, "一站"),
		},
		amends("11", elections.VoidBox, office, none, "二站"),
		amends("12", elections.Revoke, office, none, "二站"), // it is suspended again
		[]wt.Scene{
			decides(day+" 13:00", election.PollRuling.Name, office, elections.VoidBox, none, "二站"),
			wt.Says(day+" 19:00", "count", procedure.Submit, organiser),
		},
		amends("20", elections.Repoll, office, later, "二站"), // the witness is no longer asked
		[]wt.Scene{
			wt.Passes(later.String() + " 01:00"),
			wt.Says(later.String()+" 19:00", "count", procedure.Submit, organiser),
			wt.Terminates(later.String() + " 20:00"),
		},
	)

	return script
}

// withDroppedBox follows an election until its poll opens. The result may depend on an over-full mobile box, so the
// street confirms it.
func withDroppedBox(s wt.Script) wt.Script {
	const day = "2026-11-22"
	judged := countOf(s).judged[0]
	judged.Voided = elections.VoidChanges
	judged.DroppedMayDecide = true
	judged.Doubtful = 1
	opened := slices.IndexFunc(s.Scenes, func(c wt.Scene) bool { return c.At == day+" 01:00" })
	s.Name = "election-dropped-box"
	s.State = procedure.Terminated
	s.Fake = &fakeCount{judged: []count.Judged{judged}}
	s.Scenes = slices.Concat(s.Scenes[:opened+1], []wt.Scene{
		wt.Says(day+" 19:00", "count", procedure.Submit, organiser),
		wt.Says(day+" 20:00", "witness", procedure.Agree, office),
		wt.Terminates(day + " 21:00"),
	})
	return s
}

// withLateStation follows withIncidents on to the handover, whose period runs from the repeated poll.
func withLateStation(s wt.Script) wt.Script {
	s = withIncidents(s)
	s.Name = "election-late-station"
	s.Scenes = slices.Insert(s.Scenes, len(s.Scenes)-1,
		wt.Says("2026-11-25 19:10", "witness", procedure.Agree, witness),
		wt.Says("2026-11-25 19:20", "review", procedure.Agree, office))
	return s
}
