package elections

import (
	"gongzhi/procedure"
	"gongzhi/procedure/election"
	"gongzhi/rules"
	wt "gongzhi/workflows/workflowtest"
)

// delayScripts returns the scripts in which a task holds up the poll, or the street hears of a withdrawal.
func delayScripts(set wt.ScriptSet) []wt.Script {
	office := wt.Street("XW-02")
	enough := func(f *election.Form) {
		listedVoters(f)
		f.Version = 2
	}
	tooFew := func(f *election.Form) {
		enough(f)
		f.People = []election.Person{{Name: "甲", Office: rules.Chair}}
	}
	opens := func(moment string, s procedure.Stage) wt.Scene {
		return wt.Does(moment, "", procedure.Command{Action: procedure.ActAmend, Stage: s.Name, Actor: organiser})
	}

	heldUp := set.Get("election-v2-plain").Branch("election-v2-held-up", "2026-11-21", procedure.Terminated,
		opens("2026-11-21 08:00", election.AddMobileVoters),
		brings("2026-11-21 08:30", election.AddMobileVoters.Name, organiser, enough),
		opens("2026-11-21 10:00", election.StandDown),
		brings("2026-11-21 10:30", election.StandDown.Name, organiser, tooFew),
		wt.Passes("2026-11-22 01:00"),
		brings("2026-11-23 10:00", election.Renomination.Name, organiser, enough),
		wt.Says("2026-11-23 11:00", election.Revetting.Name, procedure.Agree, office),
		wt.Terminates("2026-11-23 12:00"))

	beforeWeekend := set.Get("election-v2-plain").Branch(
		"election-v2-before-weekend",
		"2026-11-19",
		procedure.Terminated,
		opens("2026-11-19 10:00", election.StandDown),
		brings("2026-11-19 10:30", election.StandDown.Name, organiser, tooFew),
		brings("2026-11-19 15:00", election.Renomination.Name, organiser, enough),
		wt.Terminates("2026-11-20 12:00"),
	)

	inVersion3 := func(name string) wt.Script {
		s := set.Get("election-v2-" + name)
		s.Name = "election-v3-" + name
		return s.WithFacts("", map[string]any{procedure.VersionField: 3})
	}
	return []wt.Script{heldUp, beforeWeekend, inVersion3("boxes"), inVersion3("leave")}
}
