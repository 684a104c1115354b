package elections

import (
	"maps"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
	"gongzhi/procedure/election"
	"gongzhi/procedure/election/byelection"
	"gongzhi/rules"
	wt "gongzhi/workflows/workflowtest"
)

// additionScripts returns elections in which a nomination, a polling place and a proxy come in later.
func additionScripts(set wt.ScriptSet) []wt.Script {
	organiser := wt.Person("池选", "0201", procedure.ElectionCommittee)
	filled := func(f *election.Form) {
		listedVoters(f)
		f.Day = wt.Date("2026-11-22")
	}

	plain := set.Get("election-v2-plain")
	nominated := plain.Branch("election-v4-more-nominees", "2026-10-31", procedure.Terminated,
		opensAddition("2026-10-31 09:00", election.MoreNominees),
		brings("2026-10-31 10:00", election.MoreNominees.Name, organiser, filled),
		opensAddition("2026-11-01 09:00", election.MoreNominees),
		wt.Passes("2026-11-02 01:00"),
		wt.Refused("amend.closed", opensAddition("2026-11-02 09:00", election.MoreNominees)),
		wt.Terminates("2026-11-02 10:00"))
	arranged := plain.Branch("election-v4-more-arrangements", "2026-11-17", procedure.Terminated,
		opensAddition("2026-11-17 08:00", election.ChangePlace),
		brings("2026-11-17 09:00", election.ChangePlace.Name, organiser, filled),
		opensAddition("2026-11-17 10:00", election.MoreProxies),
		brings("2026-11-17 11:00", election.MoreProxies.Name, organiser, filled),
		wt.Terminates("2026-11-17 12:00"))

	arranged = arranged.WithFacts("2026-11-17 11:00", map[string]any{"proxies": 2})
	today := map[string]any{procedure.VersionField: 4}
	met := plain.Branch("election-v4-late-meeting", "2026-11-18", procedure.Terminated,
		wt.Refused("amend.closed", opensAddition("2026-11-21 09:00", election.LateMeeting)),
		wt.Passes("2026-11-22 01:00"),
		opensAddition("2026-11-22 09:00", election.LateMeeting),
		brings("2026-11-22 10:00", election.LateMeeting.Name, organiser, filled),
		wt.Terminates("2026-11-22 11:00"))

	byElection := byElectionWithAdditions(set)
	return []wt.Script{
		nominated.WithFacts("", today),
		arranged.WithFacts("", today),
		met.WithFacts("", today),
		byElection,
		byElectionWithLateMeeting(byElection),
	}
}

// opensAddition returns the scene in which the election committee opens an amendment.
func opensAddition(moment string, stage procedure.Stage) wt.Scene {
	organiser := wt.Person("池选", "0201", procedure.ElectionCommittee)
	return wt.Does(moment, "", procedure.Command{Action: procedure.ActAmend, Stage: stage.Name, Actor: organiser})
}

// submitsScheme returns the scene in which the election committee answers a stage of a by-election by all voters.
func submitsScheme(moment string, stage procedure.Stage) wt.Scene {
	scheme := byElectionFacts(func(f *byelection.Form) {
		f.Enrolled = false
		f.Mode = rules.AllVoters
		f.Members = 1
		f.Voters = 2400
		f.Day = wt.Date("2027-05-16")
	})
	return wt.Does(moment, stage.Name, procedure.Command{
		Action:  procedure.ActAnswer,
		Actor:   wt.Person("池选", "0201", procedure.ElectionCommittee),
		Answer:  procedure.Submit,
		Amended: &procedure.Amended{Title: "潮声社区居民委员会补选", Facts: scheme},
	})
}

// byElectionWithAdditions returns a by-election by all voters that takes each kind of addition.
func byElectionWithAdditions(set wt.ScriptSet) wt.Script {
	s := set.Get("by-election-v2").Branch("by-election-v3-additions", "2027-04-15", procedure.Terminated,
		submitsScheme("2027-04-15 10:00", byelection.Scheme),
		submitsScheme("2027-04-23 10:00", election.Nomination),
		opensAddition("2027-04-24 09:00", election.MoreNominees),
		submitsScheme("2027-04-24 10:00", election.MoreNominees),
		wt.Says("2027-04-27 10:00", election.Vetting.Name, procedure.Agree, wt.Street("XW-02")),
		submitsScheme("2027-05-10 10:00", election.Final),
		opensAddition("2027-05-10 11:00", election.ChangePlace),
		submitsScheme("2027-05-10 12:00", election.ChangePlace),
		opensAddition("2027-05-10 13:00", election.MoreProxies),
		submitsScheme("2027-05-10 14:00", election.MoreProxies),
		wt.Terminates("2027-05-11 10:00"))

	s.Filing.Figures = maps.Clone(s.Filing.Figures)
	s.Filing.Figures["by_election_roll"] = 0
	return s.WithFacts("", map[string]any{procedure.VersionField: 3})
}

// byElectionWithLateMeeting continues a by-election until its poll, and only then records the candidates' meeting.
func byElectionWithLateMeeting(arranged wt.Script) wt.Script {
	s := arranged.Branch("by-election-v3-late-meeting", "2027-05-11", procedure.Terminated,
		wt.Passes("2027-05-16 01:00"),
		opensAddition("2027-05-16 09:00", election.LateMeeting),
		submitsScheme("2027-05-16 10:00", election.LateMeeting),
		wt.Terminates("2027-05-16 11:00"))
	return s.WithFacts("", map[string]any{procedure.VersionField: 3})
}

func TestElection_NoTaskWaitsForWhatMayNeverCome(t *testing.T) {
	t.Parallel()
	story := wt.NewScriptSet(family.AllScripts()).Get("election-v4-more-arrangements")

	for _, o := range wt.All[procedure.Opened](family.Perform(t, story), procedure.TaskOpened) {
		require.NotContains(t, []string{election.Place.Name, election.Proxies.Name}, o.Stage)
		require.NotContains(t, o.Does, "无需办理")
	}
}
