package elections

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/elections/party"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	wt "gongzhi/workflows/workflowtest"
)

// partyReturnScripts returns the Party elections in which the street returns the request or the count of a further
// vote, or too few members come, and those whose candidates were posted on paper before their approval was entered.
func partyReturnScripts(set wt.ScriptSet) []wt.Script {
	filedBySecretary := set.Get("party-later")
	postedOn := func(name, day string) wt.Script {
		return set.Get("party-refill").Branch(name, "2026-09-09 11:00", procedure.Terminated,
			wt.Says("2026-09-16 11:00", party.Approve.Name, procedure.Agree, streetParty).HappenedOn(day),
			wt.Passes("2026-09-22 01:00"),
			wt.Terminates("2026-09-22 11:00"))
	}

	returned := func(name, moment string, stage procedure.Stage) wt.Script {
		day := moment[:len(time.DateOnly)]
		return set.Get(name).Branch(name+"-returned", moment, procedure.Terminated,
			wt.Says(moment, party.RunoffRecheck.Name, procedure.Object, streetParty),
			wt.Says(day+" 15:00", stage.Name, procedure.Submit, partySecretary),
			wt.Says(day+" 16:00", party.RunoffRecheck.Name, procedure.Agree, streetParty),
			wt.Terminates(day+" 17:00"))
	}

	return []wt.Script{
		returned("party-runoff", "2026-10-20 09:30", party.Runoff),
		returned("party-refill", "2026-10-13 14:00", party.Refill),
		postedOn("party-display-over", "2026-09-08"),
		postedOn("party-display-begun", "2026-09-11"),
		filedBySecretary.Branch("party-request-returned", "2026-09-08", procedure.Rejected,
			wt.Says("2026-09-08 10:00", party.Reply.Name, party.Amend, streetParty),
			wt.Says("2026-09-09 10:00", party.Request.Name, procedure.Submit, partySecretary),
			wt.Says("2026-09-10 10:00", party.Reply.Name, procedure.Object, streetParty)),
		set.Get("party-refill").Branch("party-no-quorum", "2026-10-10 10:00", procedure.Terminated,
			wt.Says("2026-10-10 10:00", party.Assembly.Name, party.NoQuorum, partySecretary),
			wt.Terminates("2026-10-10 11:00")),
	}
}

func TestParty_AReturnedRequestAndAFailedMeetingAreAskedAgain(t *testing.T) {
	t.Parallel()
	for name, want := range map[string][]string{
		"party-request-returned": {"reply", "request", "reply"},
		"party-no-quorum":        {"request", "reply", "approve", "meeting", "meeting"},
	} {
		opened := wt.All[procedure.Opened](family.Perform(t, family.Script(name)), procedure.TaskOpened)
		require.Equal(t, want, slicex.Map(opened, func(o procedure.Opened) string { return o.Stage }), name)
	}
}
