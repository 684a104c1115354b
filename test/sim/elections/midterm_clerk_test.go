package elections

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/document/documenttest"
	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/test/sim"
)

// electAndFindClerk seats a committee, and puts a worker without an office in the organiser's place. The community has
// another worker, so that she is not the clerk by default.
func electAndFindClerk(e *ScriptedElection) (clerk, colleague *sim.Actor) {
	e.UntilClosed()
	workers := withoutCommitteePost(e, "社甲", "社乙")
	e.Organiser = workers[1]
	return workers[1], workers[0]
}

// requireOnDesk expects that somebody holds the open task of a stage by name, and finds it among her tasks.
func requireOnDesk(e *ScriptedElection, by *sim.Actor, stage string) {
	e.T.Helper()
	task := e.OpenTask(stage)
	require.Equal(e.T, by.User, task.Holder.User, stage)

	var desk record.Page[cases.TaskRow]
	by.Get("/tasks?box=todo").Into(&desk)
	require.Contains(e.T, slicex.Map(desk.Items, func(row cases.TaskRow) string { return row.Task.ID }), task.ID)
}

// requireReminded lets the last hour of a stage's task come, and expects a reminder of it for the clerk alone.
func requireReminded(e *ScriptedElection, clerk, colleague *sim.Actor, stage string) {
	e.T.Helper()
	task := e.OpenTask(stage)
	e.W.Advance(task.Due.Add(-time.Hour))

	reminders := func(a *sim.Actor) string { return strings.Join(sim.MessagesOf(a, notify.Due), "\n") }
	require.Contains(e.T, reminders(clerk), task.Title)
	require.Empty(e.T, reminders(colleague))
}

// countInPair has the clerk enter a sheet, which counts only when the witness has entered it too.
func countInPair(e *ScriptedElection, clerk, colleague *sim.Actor, sheet sim.Object) {
	e.T.Helper()
	requireOnDesk(e, clerk, "count")
	ballot := e.ClosePolls()
	require.False(e.T, e.PostSheet(colleague, ballot, sheet).OK(), "she is not named")

	e.PostSheet(clerk, ballot, sheet).Must()
	e.PostSheet(clerk, ballot, sheet)
	require.False(e.T, e.Board().Ballots[ballot-1].Sheets[0].Agreed, "one person has entered it twice")

	e.PostSheet(e.Witness, ballot, sheet).Must()
	e.W.Observe()
	require.False(e.T, e.Try(clerk, "witness", "agree", nil).OK())
	e.Confirm()
}

func printAs(e *ScriptedElection, by *sim.Actor, kind, query string) string {
	return documenttest.TextOf(e.T, e.PaperAs(by, kind, query).Must().Body)
}

func TestClerk_TakesAByElectionToItsEnd(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		clerk, colleague := electAndFindClerk(e)
		e.File("departure", sim.Object{
			"community": ScriptedCommunity,
			"name":      "委甲",
			"cause":     "death",
			"day":       "2026-11-22",
			"proof":     "死亡证明",
			"serving":   5,
		})
		e.Do(e.Street, "verify", "agree", nil)
		e.Do(e.Street, "change", "publish", nil)
		e.Case = e.W.Case(sim.EventsOf[procedure.Child](e.Case, procedure.ChildOpened)[0].Value.Case)
		nameClerk(e, e.Street, clerk).Must()

		requireOnDesk(e, clerk, "scheme")
		e.Submit("scheme", sim.Object{
			"mode":    "all_voters",
			"size":    5,
			"members": 1,
			"day":     "2027-01-17",
			"sitting": sittingMembers("主甲", "副甲", "委乙", "委戊"),
		})

		e.To("2026-12-23")
		requireOnDesk(e, clerk, "roll")
		e.ImportGroupedRoll("委丁")
		e.Submit("roll", sim.Object{"voters": GroupedVoters})
		require.True(t, clerk.Get("/elections/"+e.Number+"/roll/voters").Must().Mentions(VoterName(0)))
		require.False(t, colleague.Get("/elections/"+e.Number+"/roll/voters").OK())

		requireOnDesk(e, clerk, "nomination")
		requireReminded(e, clerk, colleague, "nomination")
		e.Submit("nomination", sim.Object{"people": ScriptedPeople("委丙", "委丁")})
		e.To("2026-12-31")
		e.Vet()

		e.To("2027-01-11")
		requireOnDesk(e, clerk, "final")
		e.PublishFinal("会场")
		e.Submit("candidates_meeting", nil)
		require.Contains(t, printAs(e, clerk, "ballot", ""), "委丁")
		require.Contains(t, printAs(e, clerk, "voter_cards", ""), VoterName(0))
		require.False(t, e.PaperAs(colleague, "voter_cards", "").OK())

		e.To("2027-01-17")
		countInPair(e, clerk, colleague, e.sheetOf("会场", 200, 200, map[string]int{"委丙": 185, "委丁": 15}))
		require.Contains(t, printAs(e, clerk, "report", "&id=1"), "委丙")
		e.Do(e.Street, "review", "agree", nil)
		require.Equal(t, procedure.Completed, e.Case.Case.State)
	})
}

// fileRecallWithClerk plays a recall  until its vote is to be called.
func fileRecallWithClerk(e *ScriptedElection, clerk *sim.Actor) {
	e.File("recall", sim.Object{
		"community": ScriptedCommunity,
		"received":  "2026-11-22",
		"by":        "all_voters",
		"signed":    100,
		"all":       1000,
		"serving":   5,
		"people":    []sim.Object{{"name": "委甲", "office": "member"}},
		"reasons":   "账目没有公开。",
		"clerks":    []string{clerk.Name},
	})
	e.Do(e.Street, "check", "accept", nil)
	e.Do(e.Street, "defence", "submit", sim.Object{})
}

func recallCall(day string) sim.Object {
	return sim.Object{
		"mode":     "all_voters",
		"voters":   1000,
		"day":      day,
		"hours":    "8:00 至 17:00",
		"stations": []sim.Object{{"name": "一站", "place": "居委会"}},
	}
}

func TestClerk_TakesARecallToItsEnd(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		clerk, colleague := electAndFindClerk(e)
		fileRecallWithClerk(e, clerk)
		requireOnDesk(e, clerk, "call")
		require.False(t, e.Try(colleague, "call", "submit", recallCall("2026-12-06")).OK())
		e.Submit("call", recallCall("2026-12-06"))
		require.Contains(t, printAs(e, clerk, "recall_ballot", ""), "委甲")

		e.To("2026-12-06")
		e.ClosePolls()
		require.NotEmpty(t, sim.MessagesOf(clerk, notify.Due))
		require.Empty(t, sim.MessagesOf(colleague, notify.Due))
		countInPair(e, clerk, colleague, e.sheetOf("一站", 600, 600, EvenVotes(500, "委甲")))
		require.Contains(t, printAs(e, clerk, "report", "&id=1"), "委甲")

		e.Do(e.Street, "change", "publish", nil)
		require.Equal(t, procedure.Completed, e.Case.Case.State)
	})
}

func TestClerk_HasNoRightInAnotherCommunitysCase(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		const neighbour = "0102"
		stranger := e.W.Appoint(neighbour, procedure.Assistant)
		own := e.Another(e.Street, "election", sim.Object{
			"community": neighbour,
			"term":      7,
			"day":       "2026-11-22",
			"chooser":   "representatives",
			"clerks":    []string{stranger.User},
		})
		own.Do(e.Street, "audit", "publish", nil)
		requireOnDesk(own, stranger, "committee")

		clerk := withoutCommitteePost(e, "社甲", "社乙")[1]
		fileWithClerks(e, "社乙", stranger.User)
		chooseCommitteeAs(e, clerk)
		require.True(t, nameClerk(e, e.Street, stranger).Says("clerk.unfit"))
		requireShutOut := func(r *sim.Response) {
			t.Helper()
			require.Contains(t, []int{http.StatusForbidden, http.StatusNotFound}, r.Status, "%s", r)
		}

		e.UntilGroupedFinal()
		requireShutOut(e.Try(stranger, "final", "submit", GroupedArrangements()))
		e.Submit("final", GroupedArrangements())
		amendment := sim.Object{"action": "amend", "stage": "change_place"}
		requireShutOut(e.Act(stranger, amendment))
		e.Amend(clerk, "change_place")
		e.Submit("change_place", sim.Object{"hours": "9:00 至 17:00"})
		e.Submit("candidates_meeting", nil)

		for _, path := range []string{
			"/cases/" + e.Number,
			"/elections/" + e.Number + "/roll/voters",
			"/documents/election.voter_cards/docx?case=" + e.Number,
		} {
			requireShutOut(stranger.Get(path))
			clerk.Get(path).Must()
		}

		e.To("2026-11-22")
		ballot, sheet := e.ClosePolls(), BalancedSheet("一站", 90, 90)
		requireShutOut(e.PostSheet(stranger, ballot, sheet))
		e.PostSheet(clerk, ballot, sheet).Must()
	})
}
