package mishaps

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	electionapi "gongzhi/server/elections"
	"gongzhi/test/sim"
	"gongzhi/test/sim/elections"
)

func mergeCommunity(w *sim.World, community string) {
	into := w.CommunitiesOf(w.StreetOf(community))[1].Code
	w.ApplyUnitChange(sim.UnitChange{Action: "merge", Unit: community, To: into})
}

func TestGone_TheStreetEndsTheElectionOfAMergedCommunity(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilNomination()
		mergeCommunity(e.W, elections.ScriptedCommunity)
		e.Refused(e.Try(e.Organiser, "nomination", "submit",
			sim.Object{"people": elections.ScriptedPeople(elections.ScriptedNames...)}),
			"case.interrupted", "已并入")
		e.W.LoseEngine()
		e.Do(e.Street, "merged", "object", nil)
		require.Equal(t, procedure.Terminated, e.Case.Case.State)
		sim.RequireWords(t, e.LastNotice("终止公告"), "已并入", "不再执行")
	})
}

func TestGone_TheStreetLetsAMergedCommunityElectAndIsAskedOnce(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		p := elections.DeployParty(w)
		p.Display(elections.PartyCandidates...)
		mergeCommunity(w, p.Secretary.Unit)
		require.Equal(t, procedure.StreetParty, sim.OpenTask(p.Case, "merged").Holder.Role)
		sim.SendAnswer(p.Case, "merged", procedure.Agree, sim.Reply{Opinion: "先选完再并班子。"}).Must()
		w.Appoint(p.Street.Unit, procedure.StreetCounsel) // a change of staff has the server look again
		sim.StepTo(p.Case, "meeting")
		require.Equal(t, []string{"meeting"}, sim.OpenStageNames(p.Case))
	})
}

func TestGone_AWithdrawnElectionSaysSoInPublic(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilMethod()
		e.Act(e.Street, sim.Object{"action": procedure.ActWithdraw, "opinion": "部署错了社区。"}).Must()
		e.W.Observe()
		sim.RequireWords(t, e.LastNotice("终止公告"), "已撤销")
	})
}

// depart publishes the death of a member of the scripted committee, on which so many serve until then.
func depart(e *elections.ScriptedElection, name string, serving int) {
	d := e.Another(e.Street, "departure", sim.Object{
		"community": elections.ScriptedCommunity,
		"name":      name,
		"cause":     "death",
		"day":       e.W.Today(),
		"proof":     "死亡证明",
		"serving":   serving,
	})
	d.Do(e.Street, "verify", "agree", nil)
	d.Do(e.Street, "change", "publish", nil)
}

func TestGone_TheRecallOfAMemberWhoHasLeftEnds(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilFiled()
		e.CallRecall("2026-12-26")
		depart(e, "委甲", 5)
		require.Equal(t, procedure.Terminated, e.Case.Case.State)
		sim.RequireWords(t, e.LastNotice("终止公告"), "已不再任职")
	})
}

func TestGone_ARecallOfSeveralGoesOnWithoutEachWhoLeaves(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilFiled()
		people := []sim.Object{
			{"name": "委甲", "office": "member"},
			{"name": "委乙", "office": "member"},
			{"name": "委戊", "office": "member"},
		}

		e.File("recall", sim.Object{
			"community": elections.ScriptedCommunity,
			"received":  "2026-11-22",
			"people":    people,
			"serving":   5,
			"reasons":   "不履行职责",
			"by":        "all_voters",
			"signed":    300,
			"all":       1000,
		})

		e.Do(e.Street, "check", "accept", nil)
		depart(e, "委甲", 5)
		e.Refused(e.Try(e.Street, "vacated", "agree", nil), "recall.left", "委甲已不再任职")
		e.Corrects(e.Street, sim.Object{"people": people[1:]})
		e.Do(e.Street, "vacated", "agree", nil)
		require.Equal(t, []string{"defence"}, e.OpenStages())

		depart(e, "委乙", 4)
		e.Refused(e.Try(e.Street, "vacated", "agree", nil), "recall.left", "委乙已不再任职")
	})
}

func TestGone_TheStreetIsWarnedOfARecalledMemberWhoLeftDuringTheVote(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilFiled()
		people := []sim.Object{{"name": "委甲", "office": "member"}, {"name": "委乙", "office": "member"}}
		e.File("recall", sim.Object{
			"community": elections.ScriptedCommunity,
			"received":  "2026-11-22",
			"people":    people,
			"serving":   5,
			"reasons":   "不履行职责",
			"by":        "all_voters",
			"signed":    300,
			"all":       1000,
		})

		e.Do(e.Street, "check", "accept", nil)
		e.Do(e.Street, "defence", "submit", sim.Object{})
		e.Do(e.Director, "call", "submit", sim.Object{
			"mode":     "all_voters",
			"voters":   1000,
			"day":      "2026-12-06",
			"hours":    "8:00 至 18:00",
			"stations": []sim.Object{{"name": "一站", "place": "服务中心"}},
		})

		e.To("2026-12-06")
		depart(e, "委甲", 5)
		e.Do(e.Street, "vacated", "agree", nil)
		e.Vote(850, map[string]int{"委甲": 600, "委乙": 600})
		require.Contains(t, fmt.Sprint(elections.FindingTexts(sim.TaskAs(e.Case, e.Street, "change").Brief.Findings)),
			"委甲已因其他原因不再任职")
	})
}

func TestRecall_TheStreetMovesItsDay(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilFiled()
		e.CallRecall("2026-12-06")
		require.False(t, e.Decide(e.Street, "move_day", sim.Object{"day": "2026-11-22"}).OK())
		e.Decided(e.Street, "move_day", sim.Object{"day": "2026-12-13"})
		sim.RequireWords(t, e.LastNotice("改期公告"), "2026年12月13日", "原定日期：2026年", "服务中心")
		e.To("2026-12-06")
		require.False(t, e.At("count"))
		e.To("2026-12-13")
		require.True(t, e.At("count"))
	})
}

func TestPosts_AreListedUntilTheyFollowTheResult(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		w := e.W
		due := func() []procedure.Role {
			var posts electionapi.DuePosts
			w.Admin.Get("/elections/posts").Must().Into(&posts)
			return slicex.Map(posts.Items, func(p electionapi.DuePost) procedure.Role { return p.Role })
		}
		e.UntilPoll("一站")
		e.Sheet("一站", 850, 850, elections.ScriptedWinners)
		require.Empty(t, due(), "the result is not confirmed")

		e.Confirm()
		require.Equal(t, []procedure.Role{procedure.CommunityDirector}, due())

		e.Do(e.Street, "review", "agree", nil)
		require.Equal(t, []procedure.Role{procedure.CommunityDirector}, due())
		sim.RequireWords(t, string(e.Street.Get("/cases/"+e.Number).Must().Body), "主甲已当选，尚未办理任职")
		require.Contains(t, sim.DutiesOf(w.Admin)[0].Matter, procedure.CommunityDirector.Title())
		w.RunPeriodicWork()
		w.RunPeriodicWork()
		require.Equal(t, 1, strings.Count(string(w.Admin.Get("/me/messages").Must().Body), "换届后调整岗位"))
		e.HandOver()
		require.Equal(t, []procedure.Role{
			procedure.CommunityDirector, procedure.Witness, procedure.ElectionCommittee,
		}, due())
		require.Len(t, sim.DutiesOf(w.Admin), 1)
		require.Contains(t, sim.DutiesOf(w.Admin)[0].Matter, procedure.Witness.Title())

		sim.DismissAll(w, elections.ScriptedCommunity, procedure.ElectionCommittee)
		require.Equal(t, []procedure.Role{procedure.CommunityDirector, procedure.Witness}, due())
	})
}
