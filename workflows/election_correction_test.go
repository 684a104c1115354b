package workflows

import (
	"encoding/json"
	"slices"

	"gongzhi/features/elections/count"
	"gongzhi/procedure"
	"gongzhi/procedure/election"
	"gongzhi/procedure/party"
	"gongzhi/rules"
)

// electionSectionScripts go back in the Repeatable sections of elections in both versions of the steps, and in those of
// departures and recalls.
func electionSectionScripts(set scriptSet) (all []script) {
	office := street("XW-01")
	for _, version := range []string{"", "-v2"} {
		partyOffice := map[string]procedure.Actor{"": office, "-v2": streetParty}[version]

		s := set.get("party" + version + "-runoff")
		seats := slip{by: partySecretary, before: s.filing.Facts, right: map[string]any{"seats": 4},
			rework: &procedure.Rework{Stages: []string{"approve"}, Notices: []string{party.NoticeCandidates}}, confirmer: partyOffice}
		all = append(all, s.branch("party"+version+"-back", "2026-09-24", procedure.Terminated,
			seats.corrected("2026-09-24 10:00"),
			seats.confirmed("2026-09-24 11:00", procedure.Agree),
			says("2026-09-28 10:00", "approve", procedure.Agree, partyOffice),
			passes("2026-10-15 01:00"),
			terminates("2026-10-15 10:00")))

		// The assembly chooses the election committee, so its notice is needed after all.
		s = set.get("election" + version + "-plain")
		chooser := slip{by: street("XW-02"), before: s.filing.Facts, right: map[string]any{"chooser": election.Assembly}, rework: askingAgain()}
		all = append(all, s.branch("election"+version+"-back", "2026-09-28", procedure.Terminated,
			chooser.corrected("2026-09-28 10:00"),
			says("2026-09-29 10:00", "meeting_notice", procedure.Publish, director("0201")),
			says("2026-10-13 10:00", "committee", procedure.Submit, director("0201")),
			terminates("2026-10-14 10:00")))
	}
	return append(all, set.get("departure").askedAgain("departure-back", 0), set.get("recall").askedAgain("recall-back", 0))
}

// resultScripts have a correction that changes a result while the path stands, the reopened ballot of a recall, and answers
// after the result that are typed late.
func resultScripts(set scriptSet) []script {
	chairman, office, witness := director("0201"), street("XW-02"), person("骆监", "0201", procedure.Witness)
	elected, recalled := set.get("election-v2-plain"), set.get("recall-chair")
	barred := slip{by: office, before: listedFacts(elected), right: map[string]any{"barred": nil}}
	sheets := slip{by: organiser, before: recalled.filing.Facts, ballot: 1, rework: askingAgain(), confirmer: office}
	return []script{
		elected.branch("election-v2-repaired-result", "2026-11-23", procedure.Terminated,
			barred.corrected("2026-11-23 10:00"),
			says("2026-11-24 10:00", "review", procedure.Agree, office),
			terminates("2026-11-24 11:00")),
		recalled.branch("recall-reopened", "2027-04-12", procedure.Completed,
			sheets.corrected("2027-04-12 09:00"),
			sheets.confirmed("2027-04-12 10:00", procedure.Agree),
			says("2027-04-12 11:00", "count", procedure.Submit, organiser),
			says("2027-04-12 12:00", "witness", procedure.Agree, witness),
			says("2027-04-13 10:00", "change", procedure.Publish, office)),
		set.get("election-v2-plain").branch("election-v2-earlier-day", "2026-11-23", procedure.Completed,
			says("2026-12-10 09:00", "review", procedure.Agree, office).happenedOn("2026-11-24"),
			says("2026-12-10 10:00", "handover", procedure.Submit, chairman).happenedOn("2026-11-27"),
			says("2026-12-10 11:00", "leaders", procedure.Submit, chairman).happenedOn("2026-12-04")),
	}
}

// listedFacts returns the facts of the election s once its method and roll are settled.
func listedFacts(s script) json.RawMessage {
	return electionForm(func(f *election.Form) {
		listedVoters(f)
		if s.filing.StepsVersion() > 1 {
			f.Version = 2
		}
	})
}

// reopenedScripts have the count sheets of a first ballot entered again: when it is the only one, when a second is
// open, and when a second has been counted, which stands or is set aside. name is that of the election with two
// ballots.
func reopenedScripts(set scriptSet, name string) []script {
	office, witness := street("XW-02"), person("骆监", "0201", procedure.Witness)
	plain, twice := set.get(name+"-plain"), set.get(name)
	sheets := slip{by: organiser, before: listedFacts(plain), ballot: 1, rework: askingAgain(), confirmer: office}
	recounted := func(day string) []scene {
		return []scene{
			sheets.corrected(day + " 09:00"),
			sheets.confirmed(day+" 10:00", procedure.Agree),
			says(day+" 11:00", "count", procedure.Submit, organiser),
			says(day+" 12:00", "witness", procedure.Agree, witness),
			says(day+" 14:00", "review", procedure.Agree, office),
			terminates(day + " 15:00"),
		}
	}
	open, full := countOf(twice).judged[0], countOf(plain).judged[0]
	unused := twice.branch(name+"-reopened-unused", "2026-11-29 09:00", procedure.Terminated, recounted("2026-11-29")...)
	editCount(&unused).judged = []count.Judged{open, open, full}
	standing := twice.branch(name+"-reopened-standing", "2026-11-30", procedure.Terminated, recounted("2026-11-30")...)
	editCount(&standing).judged = slices.Concat(countOf(twice).judged, countOf(twice).judged[1:])
	aside := twice.branch(name+"-reopened-aside", "2026-11-30", procedure.Terminated, recounted("2026-11-30")...)
	editCount(&aside).judged = slices.Concat(countOf(twice).judged, []count.Judged{full})
	editCount(&aside).outcomeDiffers = true
	return []script{plain.branch(name+"-reopened", "2026-11-23", procedure.Terminated, recounted("2026-11-23")...), unused, standing, aside}
}

// repairScripts have the corrections that an election follows by itself, without going back.
func repairScripts(set scriptSet, name string) []script {
	office, s := street("XW-02"), set.get(name+"-plain")
	listed := listedFacts(s)
	wrong := func(facts map[string]any) json.RawMessage { return setFacts(listed, facts) }
	corrects := func(moment string, before json.RawMessage, right map[string]any) scene {
		return slip{by: organiser, before: before, right: right}.corrected(moment)
	}
	submits := func(moment, stage string) scene {
		return does(moment, stage, procedure.Command{Action: procedure.ActAnswer, Actor: organiser, Answer: procedure.Submit,
			Amended: &procedure.Amended{Title: "选举", Facts: listed}})
	}
	short, representatives := map[string]any{"short": true}, map[string]any{"mode": rules.ResidentReps}
	return []script{
		// The published candidates are too many, then too few, and at last enough after all.
		s.branch(name+"-repaired-list", "2026-11-17", procedure.Terminated,
			corrects("2026-11-16 11:00", listed, map[string]any{"crowded": true}),
			submits("2026-11-16 12:00", "preselection"),
			submits("2026-11-16 13:00", "final"),
			corrects("2026-11-16 14:00", listed, short),
			submits("2026-11-16 15:00", "renomination"),
			says("2026-11-16 16:00", "revetting", procedure.Agree, office),
			corrects("2026-11-16 17:00", listed, short),
			corrects("2026-11-16 18:00", wrong(short), map[string]any{"short": false}),
			terminates("2026-11-16 19:00")),
		// Representatives vote, and then all voters after all, so the proxies are offered again. A day was mistyped
		// too.
		s.branch(name+"-repaired-mode", "2026-11-18", procedure.Terminated,
			corrects("2026-11-18 09:00", listed, representatives),
			corrects("2026-11-18 10:00", wrong(representatives), map[string]any{"mode": rules.AllVoters}),
			submits("2026-11-18 11:00", "proxies"),
			corrects("2026-11-18 12:00", listed, map[string]any{"day": "2026-11-23"}),
			terminates("2026-11-18 13:00")),
	}
}
