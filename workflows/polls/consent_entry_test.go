package polls

import (
	"encoding/json"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/voting"
	wt "gongzhi/workflows/workflowtest"
)

// awaitsEntry is a scene in which the vote learns who is to make the second entry.
func awaitsEntry(moment string, holder procedure.Holder) wt.Scene {
	s := wt.Passes(moment)
	s.Signal, s.News = procedure.SheetSignal, holder
	return s
}

const lateMarks = "计入的表决票中有 5 张于截止前收到、截止后录入"

// lateEntryScript is a vote whose paper ballots are entered until after its close.
func lateEntryScript() wt.Script {
	witness := procedure.Holder{Unit: "0103", Role: procedure.Witness}
	s := openedScript("consent-entry",
		awaitsEntry("2026-11-30 10:00", witness),
		awaitsEntry("2026-11-30 11:00", witness),
		awaitsEntry("2026-11-30 12:00", procedure.Holder{}),
		awaitsEntry("2026-12-18 20:00", witness), // the signal that ends this one is lost
		wt.Passes("2026-12-19 01:00"),
		wt.Refused(ballot.CodeWaiting, wt.Says("2026-12-21 09:00", "count", procedure.Submit, chair)),
		wt.Says("2026-12-21 10:00", "count", procedure.Submit, chair), // a ballot is begun at the same moment
		wt.Says("2026-12-21 11:00", "count", procedure.Submit, chair),
		awaitsEntry("2026-12-21 12:00", witness),
		wt.Says("2026-12-21 13:00", "witness", procedure.Agree, watcher),
		wt.Passes("2026-12-29 01:00"),
		wt.Says("2026-12-29 09:00", "settle", procedure.Submit, chair),
	)

	late := passed
	late.Marks = lateMarks
	s.State = procedure.Completed
	s.Fake = &fakePoll{
		paper:   true,
		missing: map[procedure.Precondition][]string{voting.OnSheets: {ballot.CodeWaiting}},
		tallies: []ballot.Tally{{Why: "还有 1 张"}, late},
	}
	return s.WithFacts("", map[string]any{"vote_only": true})
}

// Its notice has promised no such days, and the days in a case's facts are what counts.
func TestConsent_AVoteFiledWithoutDaysOfEntryIsCountedAtItsClose(t *testing.T) {
	t.Parallel()
	for days, label := range map[int]string{0: "计票表核对无误，送监票", 3: "录入完毕，开票并送监票"} {
		c := family.Perform(t, family.Script("consent").WithFacts("", map[string]any{"entry_days": days}))
		require.Contains(t, c.Transcript(), "示例-万业："+label)
	}
}

func TestConsent_TheCountWaitsForPaperBallots(t *testing.T) {
	t.Parallel()
	c := family.Perform(t, lateEntryScript())
	var tasks []string
	left := 0
	for _, e := range c.Events {
		var o struct{ Stage, Subject string }
		require.NoError(t, json.Unmarshal(e.Data, &o))
		if e.Type == procedure.TaskOpened &&
			slices.Contains([]string{voting.SecondEntryStage, "count", "witness"}, o.Stage) {
			tasks = append(tasks, o.Stage+" "+o.Subject)
		}
		if e.Type == procedure.StageLeft && o.Stage == voting.SecondEntryStage {
			left++
		}
	}

	require.Equal(t, []string{
		"second-entry ",
		"second-entry ",
		"count ",
		"count 还有 1 张",
		"witness " + lateMarks,
	}, tasks)
	require.Equal(t, 2, left)
}

// namedEntryScript is a vote whose second entry goes to one person, then to another, and then to the street.
func namedEntryScript() wt.Script {
	s := lateEntryScript()
	s.Street = "XW-01"
	return s.Branch("consent-entry-named", "2026-11-30", procedure.Terminated,
		awaitsEntry("2026-11-30 10:00", procedure.Holder{Unit: "0103", User: "kong", UserName: "孔文"}),
		awaitsEntry("2026-11-30 12:00", procedure.Holder{Unit: "0103", User: "yu", UserName: "余网"}),
		awaitsEntry("2026-11-30 14:00", procedure.Holder{Unit: "XW-01", Role: procedure.StreetOffice}),
		awaitsEntry("2026-11-30 16:00", procedure.Holder{}),
		wt.Terminates("2026-12-01 10:00"))
}

func TestConsent_TheSecondEntryGoesToAPersonOrTheStreet(t *testing.T) {
	t.Parallel()
	c := family.Perform(t, namedEntryScript())
	var holders []string
	for _, o := range wt.All[procedure.Opened](c, procedure.TaskOpened) {
		if o.Stage == voting.SecondEntryStage {
			holders = append(holders, o.Holder.Unit+" "+o.Holder.User+string(o.Holder.Role))
		}
	}
	require.Equal(t, []string{"0103 kong", "0103 yu", "XW-01 street.office"}, holders)
	first := c.OpenedAt(voting.SecondEntryStage, "")[0].Task
	require.Contains(t, wt.All[procedure.Dropped](c, procedure.TaskClosed),
		procedure.Dropped{Task: first, Why: "该岗位已无待复录的表决票", Cause: procedure.DropUnneeded})
}

func TestConsent_ASignalThatNoBallotWaitsLeavesLaterTasksUnchanged(t *testing.T) {
	t.Parallel()
	plain := namedEntryScript()
	signalled := wt.WithScenes(plain, awaitsEntry("2026-11-30 09:00", procedure.Holder{}))

	want := family.PerformOnce(t, plain).OpenedAt(voting.SecondEntryStage, "")
	require.Len(t, want, 3)
	require.Equal(t, want, family.Perform(t, signalled).OpenedAt(voting.SecondEntryStage, ""))
}
