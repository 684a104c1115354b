package admissions

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/test/sim"
)

// decideFor has the joint meeting admit the work for some communities.
func decideFor(c *sim.Case, opinion string, communities ...string) *sim.Response {
	form := sim.WholeForm(c, sim.Object{"communities": communities})
	r := sim.SendAnswer(c, "decision", procedure.AgreeIf, sim.Reply{Opinion: opinion, Form: form})
	c.W.Observe()
	return r
}

// addedStory runs a script on an application for one community, to which the meeting has added one of another street.
func addedStory(t *testing.T, script func(w *sim.World, c *sim.Case)) {
	t.Helper()
	t.Parallel()
	sim.InCalmDistrict(t, func(w *sim.World) {
		c := sim.Apply(w, w.Actor(sim.StatisticsBureau, procedure.DepartmentClerk))
		w.Actor("0201", procedure.CommunityDirector)
		w.Actor(w.StreetOf("0201"), procedure.StreetOffice)
		require.True(t, decideFor(admitUntil(c, "decision"), "不得入户", "0101", "9999").Says("form.community_unknown"))
		decideFor(c, "不得入户", "0101", "0201").Must()
		script(w, c)
	})
}

// objectAsAdded has the added community object, and its street consent.
func objectAsAdded(c *sim.Case) {
	sim.SendAnswer(c, "community-hearing", procedure.Object, sim.Reply{Opinion: "人手不足"}).Must()
	c.W.Observe()
	answerStage(c, "street-hearing", procedure.Agree)
}

func TestAnAddedCommunityIsHeardInFullAndItsSilenceNeedsNoDecision(t *testing.T) {
	addedStory(t, func(w *sim.World, c *sim.Case) {
		require.ElementsMatch(t, []string{"0201", w.StreetOf("0201")}, openTaskUnits(c))
		due := sim.AddWorkingDays(w.Today(), admissionHearingDays)
		require.Equal(t, due.String(), sim.OpenTask(c, "community-hearing").Day)
		require.Empty(t, listPaperTitles(sim.ApplicantOf(c), c))
		w.LoseEngine()

		passWorkingDays(w, admissionHearingDays+1)
		require.Equal(t, []string{"publication"}, sim.OpenStageNames(c))
		sim.ReadPaper(t, sim.ApplicantOf(c), c, replyPaper, "不得入户", "共2个社区")
		answerStage(c, "publication", procedure.Publish)
		require.Len(t, w.ListedItems()[0].Communities, 2)
	})
}

func TestTheMeetingMayKeepAnAddedCommunityThatObjects(t *testing.T) {
	addedStory(t, func(w *sim.World, c *sim.Case) {
		objectAsAdded(c)
		w.LoseEngine()
		sim.RequireWords(t, briefOf(c, "decision"), "不同意：人手不足")

		answerStage(c, "decision", procedure.Agree)
		require.Contains(t, briefOf(c, "publication"), "不得入户")
		answerStage(c, "publication", procedure.Publish)
		require.Len(t, w.ListedItems()[0].Communities, 2)
		require.Contains(t, w.ListedItems()[0].Conditions, "不得入户")
		reply := sim.ReadPaper(t, sim.ApplicantOf(c), c, replyPaper, "同意附条件准入", "不得入户")
		require.NotContains(t, reply, "重新办理")
	})
}

func TestTheMeetingMayDropAnAddedCommunityThatObjects(t *testing.T) {
	addedStory(t, func(w *sim.World, c *sim.Case) {
		objectAsAdded(c)
		decideFor(c, "不再增加社区", "0101").Must()
		answerStage(c, "publication", procedure.Publish)

		require.Len(t, w.ListedItems()[0].Communities, 1)
		told := c.Copies[slices.IndexFunc(c.Copies, func(o record.Copy) bool { return o.To.Unit == "0201" })]
		require.Contains(t, told.Why, "无需承担")
	})
}

func TestAnAddedCommunityMayBeCorrectedWhileItIsHeard(t *testing.T) {
	addedStory(t, func(w *sim.World, c *sim.Case) {
		sim.Correct(c, sim.AnswererOf(c, "decision"), sim.Object{"communities": []string{"0101", "0102"}}).Must()
		sim.ConfirmCorrection(c)
		require.Equal(t, []string{"0102"}, openTaskUnits(c))
		w.LoseEngine()
		admitUntil(c, "funding")
	})
}

func TestACommunityThatIsAddedToAnEmergencyStartsAtOnceAndIsHeardAlone(t *testing.T) {
	emergencyStory(t, 60, func(w *sim.World, c *sim.Case) {
		director := w.Actor("0102", procedure.CommunityDirector)
		decideFor(admitUntil(c, "decision"), "增加社区", "0101", "0201", "0102").Must()

		require.Len(t, sim.MessagesOf(director, notify.Order), 1)
		require.Equal(t, []string{"0102"}, openTaskUnits(c), "its street has been heard")
		answerStage(c, "community-hearing", procedure.Agree)
		require.Equal(t, []string{"publication"}, sim.OpenStageNames(c))
	})
}

func TestTheSuccessorOfAHeardCommunityIsNotHeardAgain(t *testing.T) {
	admissionStory(t, func(w *sim.World, c *sim.Case) {
		admitUntil(c, "decision")
		w.ApplyUnitChange(sim.UnitChange{Action: "merge", Unit: "0101", To: "0102"})
		decideFor(c, "社区已合并", "0102", "0201").Must()
		require.Equal(t, []string{"publication"}, sim.OpenStageNames(c))
	})
}
