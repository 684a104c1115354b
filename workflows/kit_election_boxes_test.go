package workflows

import (
	"context"
	"encoding/json"
	"slices"

	"gongzhi/calendar"
	"gongzhi/features/elections/count"
	"gongzhi/procedure"
	"gongzhi/procedure/election"
	"gongzhi/procedure/election/electing"
)

func (f *fakeCount) DecideStations(context.Context, count.Deciding) error { return nil }

// boxScripts plays every decision about polling stations on the day of an election, a by-election and a recall.
func boxScripts(stories []script) (all []script) {
	for _, s := range stories {
		if slices.Contains([]string{"election-plain", "by-election", "recall-failed"}, s.name) {
			all = append(all, withIncidents(s))
		}
		if s.name == "election-plain" {
			all = append(all, withDroppedBox(s))
		}
	}
	return all
}

// withIncidents follows a story until its first poll opens.
func withIncidents(s script) script {
	day := map[procedure.Kind]string{"election": "2026-11-22", "by-election": "2027-05-16", "recall": "2027-04-11"}[s.filing.Kind]
	office, later := street("XW-02"), date(day).AddDays(3)
	decides := func(moment, stage string, by procedure.Actor, m electing.Measure, on calendar.Date, stations ...string) scene {
		facts, err := json.Marshal(map[string]any{"title": "潮声社区的投票", "community": "0201", "day": day, "decided": election.Decided{
			Decision: electing.Decision{Measure: m, Stations: stations, Day: on}, Notice: procedure.Posted{What: stage, Title: "公告 " + string(m), Text: "决定的内容"}}})
		if err != nil {
			panic(err)
		}
		return does(moment, stage, procedure.Command{Action: procedure.ActAnswer, Actor: by, Answer: procedure.Submit, Amended: &procedure.Amended{Facts: facts}})
	}
	opens := func(moment string, m electing.Measure, by procedure.Actor) scene {
		return does(moment, "", procedure.Command{Action: procedure.ActAmend, Stage: string(m), Actor: by})
	}
	amends := func(hour string, m electing.Measure, by procedure.Actor, on calendar.Date, stations ...string) []scene {
		return []scene{opens(day+" "+hour+":00", m, by), decides(day+" "+hour+":10", string(m), by, m, on, stations...)}
	}
	var none calendar.Date
	opened := slices.IndexFunc(s.scenes, func(c scene) bool { return c.at == day+" 01:00" })
	s.name, s.state = string(s.filing.Kind)+"-boxes", procedure.Terminated
	s.scenes = slices.Concat(s.scenes[:opened+1],
		amends("07", electing.AddStation, organiser, none),
		amends("09", electing.Suspend, organiser, none, "一站", "二站"),
		[]scene{
			refused("amend.not_decider", opens(day+" 09:30", electing.VoidBox, organiser)),
			decides(day+" 10:00", election.PollRuling.Name, office, electing.Resume, none, "一站"),
		},
		amends("11", electing.VoidBox, office, none, "二站"),
		amends("12", electing.Revoke, office, none, "二站"), // it is suspended again
		[]scene{
			decides(day+" 13:00", election.PollRuling.Name, office, electing.VoidBox, none, "二站"),
			says(day+" 19:00", "count", procedure.Submit, organiser),
		},
		amends("20", electing.Repoll, office, later, "二站"), // the witness is no longer asked
		[]scene{
			passes(later.String() + " 01:00"),
			says(later.String()+" 19:00", "count", procedure.Submit, organiser),
			does(later.String()+" 20:00", "", procedure.Command{Action: procedure.ActTerminate, Actor: ops}),
		})
	return s
}

// withDroppedBox follows an election until its poll opens. The result may depend on an over-full mobile box, so the
// street confirms it.
func withDroppedBox(s script) script {
	const day = "2026-11-22"
	judged := countOf(s).judged[0]
	judged.Voided, judged.DroppedMayDecide, judged.Doubtful = electing.VoidChanges, true, 1
	opened := slices.IndexFunc(s.scenes, func(c scene) bool { return c.at == day+" 01:00" })
	s.name, s.state, s.fake = "election-dropped-box", procedure.Terminated, &fakeCount{judged: []count.Judged{judged}}
	s.scenes = slices.Concat(s.scenes[:opened+1], []scene{
		says(day+" 19:00", "count", procedure.Submit, organiser),
		says(day+" 20:00", "witness", procedure.Agree, street("XW-02")),
		does(day+" 21:00", "", procedure.Command{Action: procedure.ActTerminate, Actor: ops}),
	})
	return s
}
