package elections

import (
	"slices"
	"time"

	"gongzhi/procedure"
	"gongzhi/procedure/election"
	"gongzhi/procedure/election/programme"
	"gongzhi/procedure/party"
	"gongzhi/rules"
	wt "gongzhi/workflows/workflowtest"
)

// Scripts in version 2 of the steps. Most are scripts of version 1 without the tasks that version 2 does not have.

// version2Scripts derives the scripts of version 2 from the main paths.
func version2Scripts(first []wt.Script) (all []wt.Script) {
	for _, s := range first {
		if s.Filing.StepsVersion() > 1 {
			continue
		}
		switch s.Filing.Kind {
		case programme.Kind:
			all = append(all, wt.AskingForVersion2(s))
		case election.Kind:
			all = append(all, electionInVersion2(s))
		case party.Kind:
			all = append(all, partyInVersion2(s))
		}
	}
	set := wt.NewScriptSet(slices.Concat(first, all))
	return slices.Concat(all, electionBranchesOfVersion2(set), partyBranchesOfVersion2(set))
}

// electionInVersion2 leaves out the nominees' task, and the places and proxies that the final list now publishes.
// Objections are answered only if the script has somebody on two rolls. A withdrawal is opened first, and the committee
// records the handover.
func electionInVersion2(s wt.Script) wt.Script {
	var scenes []wt.Scene
	isListed := false // the final list has published the places, and the day has not changed since
	for _, c := range s.Scenes {
		switch c.Stage {
		case election.Nominees.Name:
			continue
		case election.Objections.Name:
			if countOf(s).twice == 0 {
				continue
			}
			editCount(&s).challengedFrom = 1
		case election.Final.Name:
			isListed = true
		case election.MoveDay.Name, election.NewDay.Name:
			isListed = false
		case election.Place.Name, election.Proxies.Name:
			if isListed {
				continue
			}
		case election.StandDown.Name:
			opening := procedure.Command{Action: procedure.ActAmend, Stage: c.Stage, Actor: organiser}
			scenes = append(scenes, wt.Does(c.Shifted(-5*time.Minute), "", opening))
		case election.Handover.Name:
			c = wt.Says(c.At, c.Stage, procedure.Submit, wt.Director("0201"))
		}
		scenes = append(scenes, c)
	}

	s.Scenes = scenes
	return wt.AskingForVersion2(s)
}

// listedVoters fills in the form of an election whose method and roll are settled.
func listedVoters(f *election.Form) {
	f.Mode = rules.AllVoters
	f.Chairs = 1
	f.Vices = 1
	f.Members = 3
	f.Voters = 2400
}

// electionBranchesOfVersion2 returns the paths of elections that no script of version 1 leads to.
func electionBranchesOfVersion2(set wt.ScriptSet) []wt.Script {
	chairman := wt.Director("0201")
	office := wt.Street("XW-02")
	witness := wt.Person("骆监", "0201", procedure.Witness)
	plain := set.Get("election-v2-plain")
	filled := func(day string) func(*election.Form) {
		return func(f *election.Form) {
			listedVoters(f)
			f.Version, f.Day = 2, wt.Date(day)
		}
	}

	// An objection to the roll is typed after its period.
	late := plain.Branch("election-v2-late-objection", "2026-11-13", procedure.Terminated,
		wt.Says("2026-11-13 10:00", "decision", procedure.Publish, organiser),
		wt.Terminates("2026-11-13 11:00"))
	editCount(&late).challengedFrom = 2

	// The election is put off for long while late objections are awaited, so the roll is published again.
	putOff := plain.Branch("election-v2-put-off", "2026-11-03", procedure.Terminated,
		movesDay("2026-11-03 09:00", office),
		brings("2026-11-03 10:00", "move_day", office, filled("2026-12-27")),
		brings("2026-12-02 10:00", "roll", organiser, filled("2026-12-27")),
		wt.Passes("2026-12-08 01:00"),
		wt.Passes("2026-12-12 01:00"),
		wt.Terminates("2026-12-12 10:00"))

	// The final list has proxies. More are entered and a place is changed, and both are asked again for a new day.
	proxies := plain.Branch("election-v2-proxies", "2026-11-17", procedure.Terminated,
		brings("2026-11-17 09:00", "place", organiser, filled("2026-11-22")),
		brings("2026-11-17 10:00", "proxies", organiser, filled("2026-11-22")),
		movesDay("2026-11-18 09:00", office),
		brings("2026-11-18 10:00", "move_day", office, filled("2026-11-29")),
		brings("2026-11-23 10:00", "place", organiser, filled("2026-11-29")),
		brings("2026-11-25 10:00", "proxies", organiser, filled("2026-11-29")),
		wt.Terminates("2026-11-26 10:00"))
	proxies = proxies.WithFacts("2026-11-16", map[string]any{"proxies": 2})

	// The supervisors are published before the street has the ballots counted again. The handover is recorded late,
	// before the review.
	recounted := plain.Branch("election-v2-recounted", "2026-11-23", procedure.Completed,
		brings("2026-11-23 10:00", "leaders", chairman, filled("2026-11-22")),
		wt.Says("2026-11-24 10:00", "review", election.Recount, office),
		wt.Says("2026-12-07 10:00", "count", procedure.Submit, procedure.SystemEngine),
		wt.Says("2026-12-07 11:00", "witness", procedure.Agree, witness),
		wt.Says("2026-12-08 10:00", "handover", procedure.Submit, chairman),
		brings("2026-12-08 11:00", "leaders", chairman, filled("2026-11-22")),
		wt.Says("2026-12-09 10:00", "review", procedure.Agree, office))
	return []wt.Script{late, putOff, proxies, recounted}
}

var streetParty = wt.Person("党建", "XW-01", procedure.StreetParty)

// partyInVersion2 has the street's Party office answer, and enter each valid count a second time. Nobody records a
// handover.
func partyInVersion2(s wt.Script) wt.Script {
	rechecks := map[string]string{party.Assembly.Name: party.Recheck.Name, party.Runoff.Name: party.RunoffRecheck.Name}
	var scenes []wt.Scene
	for i, c := range s.WithoutStages(party.Handover.Name).Scenes {
		scenes = append(scenes, c.WithCommands(func(cmd *procedure.Command) {
			if cmd.Actor.Role == procedure.StreetOffice {
				cmd.Actor = streetParty
			}
		}))
		// a meeting of too few is held again
		if recheck := rechecks[c.Stage]; recheck != "" && s.Scenes[i+1].Stage != c.Stage {
			scenes = append(scenes, wt.Says(c.Shifted(30*time.Minute), recheck, procedure.Agree, streetParty))
		}
	}

	s.Scenes = scenes
	return wt.AskingForVersion2(s)
}

// partyBranchesOfVersion2 returns the elections in which the street returns the count of a further vote.
func partyBranchesOfVersion2(set wt.ScriptSet) []wt.Script {
	returned := func(s wt.Script, name, moment, stage string) wt.Script {
		day := moment[:len(time.DateOnly)]
		return s.Branch(name, moment, procedure.Terminated,
			wt.Says(moment, party.RunoffRecheck.Name, procedure.Object, streetParty),
			wt.Says(day+" 15:00", stage, procedure.Submit, partySecretary),
			wt.Says(day+" 16:00", party.RunoffRecheck.Name, procedure.Agree, streetParty),
			wt.Terminates(day+" 17:00"))
	}
	return []wt.Script{
		returned(set.Get("party-v2-runoff"), "party-v2-runoff-returned", "2026-10-20 09:30", party.Runoff.Name),
		returned(set.Get("party-refill"), "party-v2-refill-returned", "2026-10-13 14:00", party.Refill.Name),
	}
}
