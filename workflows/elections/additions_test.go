package elections

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/elections/byelection"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
	wt "gongzhi/workflows/workflowtest"
)

// additionScripts returns elections in which a nomination, a polling place, a proxy or the candidates' meeting is
// entered later.
func additionScripts() []wt.Script {
	plain := plainElection()
	nominated := plain.Branch("election-more-nominees", "2026-10-31", procedure.Terminated,
		opens("2026-10-31 09:00", election.MoreNominees, organiser),
		brings("2026-10-31 10:00", election.MoreNominees.Name, organiser, listedVoters),
		opens("2026-11-01 09:00", election.MoreNominees, organiser),
		wt.Passes("2026-11-02 01:00"),
		wt.Refused("amend.closed", opens("2026-11-02 09:00", election.MoreNominees, organiser)),
		wt.Terminates("2026-11-02 10:00"))

	arranged := plain.Branch("election-more-arrangements", "2026-11-17", procedure.Terminated,
		opens("2026-11-17 08:00", election.ChangePlace, organiser),
		brings("2026-11-17 09:00", election.ChangePlace.Name, organiser, listedVoters),
		opens("2026-11-17 10:00", election.MoreProxies, organiser),
		brings("2026-11-17 11:00", election.MoreProxies.Name, organiser, listedVoters),
		wt.Terminates("2026-11-17 12:00"))

	// The final list has proxies, so they are asked again with the places for a new day.
	proxies := plain.Branch("election-proxies", "2026-11-17", procedure.Terminated,
		movesDay("2026-11-18 09:00", office),
		brings("2026-11-18 10:00", "move_day", office, votingOn("2026-11-29")),
		brings("2026-11-23 10:00", "place", organiser, votingOn("2026-11-29")),
		brings("2026-11-25 10:00", "proxies", organiser, votingOn("2026-11-29")),
		wt.Terminates("2026-11-26 10:00"))

	met := plain.Branch("election-late-meeting", "2026-11-18", procedure.Terminated,
		wt.Refused("amend.closed", opens("2026-11-21 09:00", election.LateMeeting, organiser)),
		wt.Passes("2026-11-22 01:00"),
		opens("2026-11-22 09:00", election.LateMeeting, organiser),
		brings("2026-11-22 10:00", election.LateMeeting.Name, organiser, listedVoters),
		wt.Terminates("2026-11-22 11:00"))

	return []wt.Script{
		nominated,
		arranged.WithFacts("2026-11-17 11:00", map[string]any{"proxies": 2}),
		proxies.WithFacts("2026-11-16", map[string]any{"proxies": 2}),
		met,
		byElectionWithAdditions(),
	}
}

// byElectionWithAdditions returns a by-election by all voters, without a roll of its own, that takes each kind of
// addition and a withdrawal. Its candidates' meeting is recorded only after the poll has begun.
func byElectionWithAdditions() wt.Script {
	submits := func(moment string, stage procedure.Stage) wt.Scene {
		return bringsScheme(moment, stage.Name, organiser, func(f *byelection.Form) {
			fillingASeat("2027-05-16", rules.AllVoters)(f)
			f.Enrolled = false
		})
	}

	s := plainByElection().Branch("by-election-additions", "", procedure.Terminated,
		submits("2027-04-15 10:00", byelection.Scheme),
		submits("2027-04-23 10:00", election.Nomination),
		opens("2027-04-24 09:00", election.MoreNominees, organiser),
		submits("2027-04-24 10:00", election.MoreNominees),
		wt.Says("2027-04-27 10:00", election.Vetting.Name, procedure.Agree, office),
		submits("2027-05-10 10:00", election.Final),
		opens("2027-05-10 11:00", election.ChangePlace, organiser),
		submits("2027-05-10 12:00", election.ChangePlace),
		opens("2027-05-10 13:00", election.MoreProxies, organiser),
		submits("2027-05-10 14:00", election.MoreProxies),
		opens("2027-05-11 09:00", election.StandDown, organiser),
		submits("2027-05-11 10:00", election.StandDown),
		wt.Passes("2027-05-16 01:00"),
		opens("2027-05-16 09:00", election.LateMeeting, organiser),
		submits("2027-05-16 10:00", election.LateMeeting),
		wt.Terminates("2027-05-16 11:00"))

	s.Filing.Figures["by_election_roll"] = 0
	return s
}

func TestElection_NoTaskWaitsForWhatMayNeverCome(t *testing.T) {
	t.Parallel()
	story := family.Script("election-more-arrangements")

	for _, o := range wt.All[procedure.Opened](family.PerformOnce(t, story), procedure.TaskOpened) {
		require.NotContains(t, []string{election.Place.Name, election.Proxies.Name}, o.Stage)
		require.NotContains(t, o.Does, "无需办理")
	}
}
