package elections

import (
	"encoding/json"
	"slices"

	"gongzhi/internal/elections/count"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/elections/party"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
	wt "gongzhi/workflows/workflowtest"
)

// sectionScripts go back in the Repeatable sections of a Party election, an election, a departure and a recall.
func sectionScripts(set wt.ScriptSet) []wt.Script {
	runoff := set.Get("party-runoff")
	seats := wt.Slip{
		By:        partySecretary,
		Before:    runoff.Filing.Facts,
		Right:     map[string]any{"seats": 4},
		Rework:    &procedure.Rework{Stages: []string{"approve"}, Notices: []string{party.NoticeCandidates}},
		Confirmer: streetParty,
	}

	// The assembly chooses the election committee, so its notice is needed after all.
	plain := plainElection()
	chooser := wt.Slip{
		By:     office,
		Before: plain.Filing.Facts,
		Right:  map[string]any{"chooser": election.Assembly},
		Rework: wt.AskingAgain(),
	}

	return []wt.Script{
		runoff.Branch("party-back", "2026-09-24", procedure.Terminated,
			seats.Corrected("2026-09-24 10:00"),
			seats.Confirmed("2026-09-24 11:00", procedure.Agree),
			wt.Says("2026-09-28 10:00", "approve", procedure.Agree, streetParty),
			wt.Passes("2026-10-15 01:00"),
			wt.Terminates("2026-10-15 10:00")),
		plain.Branch("election-back", "2026-09-28", procedure.Terminated,
			chooser.Corrected("2026-09-28 10:00"),
			wt.Says("2026-09-29 10:00", "meeting_notice", procedure.Publish, chairman),
			wt.Says("2026-10-13 10:00", "committee", procedure.Submit, chairman),
			wt.Terminates("2026-10-14 10:00")),
		set.Get("departure").AskedAgain("departure-back", 0),
		set.Get("recall").AskedAgain("recall-back", 0),
	}
}

// resultScripts have a correction that changes a result while the path stands, a recount that the street orders, the
// reopened ballot of a recall, and answers after the result that are typed late.
func resultScripts(set wt.ScriptSet) []wt.Script {
	elected, recalled := plainElection(), set.Get("recall-chair")
	barred := wt.Slip{By: office, Before: electionForm(listedVoters), Right: map[string]any{"barred": nil}}

	sheets := wt.Slip{
		By:        organiser,
		Before:    recalled.Filing.Facts,
		Ballot:    1,
		Rework:    wt.AskingAgain(),
		Confirmer: office,
	}
	return []wt.Script{
		elected.Branch("election-repaired-result", "2026-11-23", procedure.Terminated,
			barred.Corrected("2026-11-23 10:00"),
			wt.Says("2026-11-24 10:00", "review", procedure.Agree, office),
			wt.Terminates("2026-11-24 11:00")),
		// The supervisors are published before the recount. The handover is recorded late, before the review.
		elected.Branch("election-recounted", "2026-11-23", procedure.Completed,
			brings("2026-11-23 10:00", "leaders", chairman, listedVoters),
			wt.Says("2026-11-24 10:00", "review", election.Recount, office),
			wt.Says("2026-12-07 10:00", "count", procedure.Submit, procedure.SystemEngine),
			wt.Says("2026-12-07 11:00", "witness", procedure.Agree, witness),
			wt.Says("2026-12-08 10:00", "handover", procedure.Submit, chairman),
			brings("2026-12-08 11:00", "leaders", chairman, listedVoters),
			wt.Says("2026-12-09 10:00", "review", procedure.Agree, office)),
		recalled.Branch("recall-reopened", "2027-04-12", procedure.Completed,
			sheets.Corrected("2027-04-12 09:00"),
			sheets.Confirmed("2027-04-12 10:00", procedure.Agree),
			wt.Says("2027-04-12 11:00", "count", procedure.Submit, organiser),
			wt.Says("2027-04-12 12:00", "witness", procedure.Agree, witness),
			wt.Says("2027-04-13 10:00", "change", procedure.Publish, office)),
		elected.Branch("election-earlier-day", "2026-11-23", procedure.Completed,
			wt.Says("2026-12-10 09:00", "review", procedure.Agree, office).HappenedOn("2026-11-24"),
			wt.Says("2026-12-10 10:00", "handover", procedure.Submit, chairman).HappenedOn("2026-11-27"),
			wt.Says("2026-12-10 11:00", "leaders", procedure.Submit, chairman).HappenedOn("2026-12-04")),
	}
}

// reopenedScripts have the count sheets of a first ballot entered again: when it is the only one, when a second is
// open, and when a second has been counted, which stands or is set aside.
func reopenedScripts() []wt.Script {
	plain, twice := plainElection(), electionWithTwoBallots()
	sheets := wt.Slip{
		By:        organiser,
		Before:    electionForm(listedVoters),
		Ballot:    1,
		Rework:    wt.AskingAgain(),
		Confirmer: office,
	}

	recounted := func(day string) []wt.Scene {
		return []wt.Scene{
			sheets.Corrected(day + " 09:00"),
			sheets.Confirmed(day+" 10:00", procedure.Agree),
			wt.Says(day+" 11:00", "count", procedure.Submit, organiser),
			wt.Says(day+" 12:00", "witness", procedure.Agree, witness),
			wt.Says(day+" 14:00", "review", procedure.Agree, office),
			wt.Terminates(day + " 15:00"),
		}
	}

	open, full := countOf(twice).judged[0], countOf(plain).judged[0]
	unused := twice.Branch("election-reopened-unused", "2026-11-29 09:00", procedure.Terminated,
		recounted("2026-11-29")...)
	editCount(&unused).judged = []count.Judged{open, open, full}
	standing := twice.Branch("election-reopened-standing", "2026-11-30", procedure.Terminated,
		recounted("2026-11-30")...)
	editCount(&standing).judged = slices.Concat(countOf(twice).judged, countOf(twice).judged[1:])
	aside := twice.Branch("election-reopened-aside", "2026-11-30", procedure.Terminated, recounted("2026-11-30")...)
	editCount(&aside).judged = slices.Concat(countOf(twice).judged, []count.Judged{full})
	editCount(&aside).outcomeDiffers = true

	return []wt.Script{
		plain.Branch("election-reopened", "2026-11-23", procedure.Terminated, recounted("2026-11-23")...),
		unused,
		standing,
		aside,
	}
}

// repairScripts have the corrections that an election follows by itself, without going back.
func repairScripts() []wt.Script {
	s := plainElection().WithFacts("2026-11-16", map[string]any{"proxies": 2})
	listed := wt.SetFacts(electionForm(listedVoters), map[string]any{"proxies": 2})
	wrong := func(facts map[string]any) json.RawMessage { return wt.SetFacts(listed, facts) }
	corrects := func(moment string, before json.RawMessage, right map[string]any) wt.Scene {
		return wt.Slip{By: organiser, Before: before, Right: right}.Corrected(moment)
	}

	submits := func(moment, stage string) wt.Scene {
		return wt.Does(moment, stage, procedure.Command{
			Action:  procedure.ActAnswer,
			Actor:   organiser,
			Answer:  procedure.Submit,
			Amended: &procedure.Amended{Title: "选举", Facts: listed},
		})
	}

	short, representatives := map[string]any{"short": true}, map[string]any{"mode": rules.ResidentReps}
	return []wt.Script{
		// The published candidates are too many, then too few, and at last enough after all.
		s.Branch("election-repaired-list", "2026-11-17", procedure.Terminated,
			corrects("2026-11-16 11:00", listed, map[string]any{"crowded": true}),
			submits("2026-11-16 12:00", "preselection"),
			submits("2026-11-16 13:00", "final"),
			corrects("2026-11-16 14:00", listed, short),
			submits("2026-11-16 15:00", "renomination"),
			wt.Says("2026-11-16 16:00", "revetting", procedure.Agree, office),
			corrects("2026-11-16 17:00", listed, short),
			corrects("2026-11-16 18:00", wrong(short), map[string]any{"short": false}),
			wt.Terminates("2026-11-16 19:00")),
		// Representatives vote, and then all voters after all, so the proxies are asked again. A day was mistyped
		// too.
		s.Branch("election-repaired-mode", "2026-11-18", procedure.Terminated,
			corrects("2026-11-18 09:00", listed, representatives),
			corrects("2026-11-18 10:00", wrong(representatives), map[string]any{"mode": rules.AllVoters}),
			submits("2026-11-18 11:00", "proxies"),
			corrects("2026-11-18 12:00", listed, map[string]any{"day": "2026-11-23"}),
			wt.Terminates("2026-11-18 13:00")),
	}
}
