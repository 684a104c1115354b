package elections

import (
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
	wt "gongzhi/workflows/workflowtest"
)

var streetHead = wt.Person("街道负责人", "XW-02", procedure.StreetHead)

// delayScripts returns the scripts in which a task holds up the poll, the street hears of a withdrawal, or its head
// allows a late vetting.
func delayScripts() []wt.Script {
	tooFew := func(f *election.Form) {
		listedVoters(f)
		f.People = []election.Person{{Name: "甲", Office: rules.Chair}}
	}

	heldUp := plainElection().Branch("election-held-up", "2026-11-21", procedure.Terminated,
		opens("2026-11-21 08:00", election.AddMobileVoters, organiser),
		brings("2026-11-21 08:30", election.AddMobileVoters.Name, organiser, listedVoters),
		opens("2026-11-21 10:00", election.StandDown, organiser),
		brings("2026-11-21 10:30", election.StandDown.Name, organiser, tooFew),
		wt.Passes("2026-11-22 01:00"),
		brings("2026-11-23 10:00", election.Renomination.Name, organiser, listedVoters),
		wt.Says("2026-11-23 11:00", election.Revetting.Name, procedure.Agree, office),
		wt.Terminates("2026-11-23 12:00"))

	beforeWeekend := plainElection().Branch("election-before-weekend", "2026-11-19", procedure.Terminated,
		opens("2026-11-19 10:00", election.StandDown, organiser),
		brings("2026-11-19 10:30", election.StandDown.Name, organiser, tooFew),
		brings("2026-11-19 15:00", election.Renomination.Name, organiser, listedVoters),
		wt.Terminates("2026-11-20 12:00"))

	vettedLate := plainElection().Branch("election-late-vetting", "2026-11-02 09:00", procedure.Terminated,
		opens("2026-11-08 09:00", election.LateVetting, streetHead),
		wt.Says("2026-11-08 09:30", election.LateVetting.Name, procedure.Submit, streetHead),
		wt.Terminates("2026-11-08 10:00"))
	return []wt.Script{heldUp, beforeWeekend, vettedLate}
}
