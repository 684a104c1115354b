package elections

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	wt "gongzhi/workflows/workflowtest"
)

// electionEnteredLate returns an election in which the roll, the final list and two ballots are entered days after they
// happened. The day of the second ballot is entered only after that ballot.
func electionEnteredLate() wt.Script {
	s := plainElection().Branch("election-entered-late", "2026-10-28 10:00", procedure.Terminated,
		brings("2026-10-30 09:00", "roll", organiser, listedVoters).HappenedOn("2026-10-28"),
		brings("2026-10-30 10:00", "nomination", organiser, listedVoters),
		wt.Says("2026-11-04 10:00", "vetting", procedure.Agree, office),
		brings("2026-11-18 10:00", "final", organiser, listedVoters).HappenedOn("2026-11-16"),
		wt.Says("2026-11-20 20:00", "candidates_meeting", procedure.Submit, organiser),
		wt.Says("2026-11-24 09:00", "count", procedure.Submit, organiser).HappenedOn("2026-11-22"),
		wt.Says("2026-11-24 10:00", "witness", procedure.Agree, witness),
		brings("2026-11-30 09:00", "arrange", organiser, votingAgainOn("2026-11-28")).HappenedOn("2026-11-23"),
		wt.Says("2026-11-30 10:00", "count", procedure.Submit, organiser).HappenedOn("2026-11-28"),
		wt.Says("2026-11-30 11:00", "witness", procedure.Agree, witness),
		wt.Terminates("2026-11-30 12:00"))

	// A seat stays open, and the second ballot fills it.
	editCount(&s).judged = countOf(electionWithTwoBallots()).judged[1:]
	return s
}

func TestElection_NoticesThatAreEnteredLateBearTheirRealDays(t *testing.T) {
	t.Parallel()
	played := family.Perform(t, family.Script("election-entered-late"))

	days := map[string][]string{}
	for _, notice := range wt.All[procedure.Posted](played, procedure.NoticePosted) {
		days[notice.What] = append(days[notice.What], calendar.DateOf(notice.From).String())
	}
	require.Equal(t, []string{"2026-10-28"}, days["roll"])
	require.Equal(t, []string{"2026-11-16"}, days["final"])
	require.Equal(t, []string{"2026-11-22", "2026-11-28"}, days["result"])

	var reached []string
	for _, task := range wt.All[procedure.Opened](played, procedure.TaskOpened) {
		if task.Stage == election.Count.Name {
			reached = append(reached, task.Reached.String())
		}
	}
	require.Len(t, reached, 2)
	require.Equal(t, "2026-11-28", reached[1], "the second count may be dated on the day of its poll")
}

func TestTheDayOfEntryChangesNoDeadline(t *testing.T) {
	t.Parallel()
	const (
		holdsUpPoll = "no law sets its day: it is due at once, because the poll waits for it"
		endsAtPoll  = "its task ends when the poll begins, and that is less than three working days later"
	)
	family.CheckLateEntry(t, wt.LateEntry{
		FromEntry: map[string]string{
			"objections":  wt.RunsHere,
			"revetting":   holdsUpPoll,
			"poll_ruling": holdsUpPoll,
		},
		Unplayed: map[string]string{
			"election/candidates_meeting":        endsAtPoll,
			"election/place":                     endsAtPoll,
			"election/proxies":                   endsAtPoll,
			"by-election/candidates_meeting":     endsAtPoll,
			"by-election/proxies":                endsAtPoll,
			"election-complaint/recount":         "the scripts end it only with answers that take effect on the platform",
			"election-complaint/reseat_district": "the scripts only decline it, which is done on the platform",
		},
	})
}
