package workflows

import (
	"encoding/json"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/features/polls/ballot"
	"gongzhi/procedure"
	"gongzhi/procedure/consent"
)

// awaitsEntry is a scene in which the vote learns who is to make the second entry.
func awaitsEntry(moment string, holder procedure.Holder) scene {
	s := passes(moment)
	s.signal, s.news = procedure.SheetSignal, holder
	return s
}

const lateMarks = "计入的票中有 5 张是截止前收到、截止后录入的"

// lateEntryScript is a vote whose paper ballots are entered until after its close.
func lateEntryScript() script {
	filing := consentFiling(func(f *consent.Form) { f.VoteOnly = true })
	filing.Facts = append([]byte(`{"entry_days":3,`), filing.Facts[1:]...)
	late := passed
	late.Marks = lateMarks
	witness := procedure.Holder{Unit: "0103", Role: procedure.Witness}
	return script{name: "consent-entry", start: monday, filing: filing, state: procedure.Completed,
		fake: &fakePoll{
			missing: map[procedure.Precondition][]string{procedure.OnSheets: {ballot.CodeWaiting}},
			tallies: []ballot.Tally{{Why: "还有 1 张"}, late},
		},
		scenes: []scene{
			says("2026-09-07 09:30", "committee-advice", procedure.Agree, director("0103")),
			says("2026-09-07 10:00", "advice", procedure.Agree, secretary),
			says("2026-09-07 11:00", "roll", procedure.Publish, chair),
			passes("2026-09-23 01:00"),
			says("2026-09-23 10:00", "roll-objections", procedure.Submit, chair),
			says("2026-09-23 11:00", "scheme", procedure.Submit, chair), // vote until 11-09
			passes("2026-10-09 01:00"),
			awaitsEntry("2026-10-20 10:00", witness),
			awaitsEntry("2026-10-20 11:00", witness),
			awaitsEntry("2026-10-20 12:00", procedure.Holder{}),
			awaitsEntry("2026-11-09 20:00", witness), // the signal that ends this one is lost
			passes("2026-11-10 01:00"),
			refused(ballot.CodeWaiting, says("2026-11-10 09:00", "count", procedure.Submit, chair)),
			says("2026-11-10 10:00", "count", procedure.Submit, chair), // a ballot is begun at the same moment
			says("2026-11-10 11:00", "count", procedure.Submit, chair),
			awaitsEntry("2026-11-10 12:00", witness),
			says("2026-11-10 13:00", "witness", procedure.Agree, watcher),
			passes("2026-11-18 01:00"),
			says("2026-11-18 09:00", "settle", procedure.Submit, chair),
		}}
}

func TestConsent_TheCountWaitsForPaperBallots(t *testing.T) {
	t.Parallel()
	c := pollFamily.perform(t, lateEntryScript())
	var tasks []string
	left := 0
	for _, e := range c.events {
		var o struct{ Stage, Subject string }
		require.NoError(t, json.Unmarshal(e.Data, &o))
		if e.Type == procedure.TaskOpened && slices.Contains([]string{procedure.SecondEntryStage, "count", "witness"}, o.Stage) {
			tasks = append(tasks, o.Stage+" "+o.Subject)
		}
		if e.Type == procedure.StageLeft && o.Stage == procedure.SecondEntryStage {
			left++
		}
	}
	require.Equal(t, []string{"second-entry ", "second-entry ", "count ", "count 还有 1 张", "witness " + lateMarks}, tasks)
	require.Equal(t, 2, left)
}

// namedEntryScript is a vote whose second entry goes to one person, then to another, and then to the street.
func namedEntryScript() script {
	s := lateEntryScript()
	s.street = "XW-01"
	return s.branch("consent-entry-named", "2026-10-20", procedure.Terminated,
		awaitsEntry("2026-10-20 10:00", procedure.Holder{Unit: "0103", User: "kong", UserName: "孔文"}),
		awaitsEntry("2026-10-20 12:00", procedure.Holder{Unit: "0103", User: "yu", UserName: "余网"}),
		awaitsEntry("2026-10-20 14:00", procedure.Holder{Unit: "XW-01", Role: procedure.StreetOffice}),
		awaitsEntry("2026-10-20 16:00", procedure.Holder{}),
		terminates("2026-10-21 10:00"))
}

func TestConsent_TheSecondEntryGoesToAPersonOrTheStreet(t *testing.T) {
	t.Parallel()
	c := pollFamily.perform(t, namedEntryScript())
	var holders []string
	for _, o := range all[procedure.Opened](c, procedure.TaskOpened) {
		if o.Stage == procedure.SecondEntryStage {
			holders = append(holders, o.Holder.Unit+" "+o.Holder.User+string(o.Holder.Role))
		}
	}
	require.Equal(t, []string{"0103 kong", "0103 yu", "XW-01 street.office"}, holders)
	first := c.openedAt(procedure.SecondEntryStage, "")[0].Task
	require.Contains(t, all[procedure.Dropped](c, procedure.TaskClosed),
		procedure.Dropped{Task: first, Why: "这个岗位没有要录第二遍的票了", Cause: procedure.DropUnneeded})
}
