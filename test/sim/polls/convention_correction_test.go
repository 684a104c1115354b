package polls

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/convention"
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// conventionStory plays a script on a convention whose meeting of residents has just been called.
func conventionStory(t *testing.T, script func(c *sim.Case)) {
	t.Helper()
	sim.Story(t, func(w *sim.World) {
		form := sim.Object{"title": "居民公约", "why": "补上养犬的约定。", "text": "一、遛狗牵绳。"}
		c, r := w.FileDriven(w.Actor("0101", procedure.CommunityDirector), "convention", form,
			func(*sim.Case) sim.Driver { return sim.Driver{} })
		r.Must()
		sim.SendAnswer(c, "study", procedure.Agree, sim.Reply{}).Must()
		passWait(c, "opinions")
		sim.SendAnswer(c, "draft", procedure.Submit, sim.Reply{
			Opinion: "没有意见。",
			Form:    sim.WholeForm(c, sim.Object{"body": "residents"}),
		}).Must()
		script(c)
	})
}

func enterMeeting(c *sim.Case, present, yes int) {
	meeting := sim.Object{"held": c.W.Today(), "eligible": 100, "present": present, "yes": yes}
	sim.SendAnswer(c, "assembly", procedure.Submit, sim.Reply{Form: sim.WholeForm(c, meeting), Attach: true}).Must()
}

func TestACorrectedDraftGetsANoticeAndAMeetingOfAnotherBodyIsCalledAnew(t *testing.T) {
	conventionStory(t, func(c *sim.Case) {
		sim.CorrectAndConfirm(c, sim.Object{"text": "一、遛狗须牵绳。"})
		sim.RequireWords(t, sim.NoticeTexts(c, procedure.NoticeOfCorrection)[0], "草案征求意见", "现为：一、遛狗须牵绳")

		c.W.Advance(c.W.Now().AddDate(0, 0, 7))
		sim.CorrectAndConfirm(c, sim.Object{"body": "representatives"})
		sim.RequireWords(t, sim.NoticeTexts(c, "notice")[1], "居民代表会议")
		require.Equal(t, []string{"assembly"}, sim.OpenStageNames(c))
	})
}

func TestAMeetingWithAMistypedAttendanceIsNotHeldAgain(t *testing.T) {
	conventionStory(t, func(c *sim.Case) {
		enterMeeting(c, 8, 6)
		sim.CorrectAndConfirm(c, sim.Object{"present": 80, "yes": 60})
		require.Equal(t, []string{"filing"}, sim.OpenStageNames(c))
	})
}

func TestAMeetingWithMistypedVotesGoesOnAfterTheCorrection(t *testing.T) {
	conventionStory(t, func(c *sim.Case) {
		enterMeeting(c, 80, 6)
		require.Equal(t, []string{"rejection"}, sim.OpenStageNames(c))
		sim.CorrectAndConfirm(c, sim.Object{"yes": 60})
		require.Equal(t, []string{"filing"}, sim.OpenStageNames(c))
	})
}

func TestAMeetingThatLackedAQuorumOnlyAsAnotherBodyIsNotCalledAgain(t *testing.T) {
	conventionStory(t, func(c *sim.Case) {
		sim.CorrectAndConfirm(c, sim.Object{"body": "representatives"})
		enterMeeting(c, 58, 40)
		require.Equal(t, []string{"assembly"}, sim.OpenStageNames(c), "representatives need two thirds")
		sim.CorrectAndConfirm(c, sim.Object{"body": "residents"})
		require.Equal(t, []string{"filing"}, sim.OpenStageNames(c))
	})
}

func TestTheStreetConfirmsThePublishedNumbersOfAConvention(t *testing.T) {
	conventionStory(t, func(c *sim.Case) {
		enterMeeting(c, 80, 60)
		require.Contains(t,
			sim.ConfirmingRoles(sim.PreviewCorrection(c, sim.ApplicantOf(c), sim.Object{"text": "一、遛狗须牵绳。"})),
			procedure.StreetOffice,
		)
		sim.SendAnswer(c, "filing", procedure.Accept, sim.Reply{}).Must()
		sim.SendAnswer(c, "publication", procedure.Publish, sim.Reply{}).Must()
		sim.CorrectAndConfirm(c, sim.Object{"yes": 66})
		sim.RequireWords(t, sim.NoticeTexts(c, procedure.NoticeOfCorrection)[0], "同意 60 人", "同意 66 人")

		sim.CorrectAndConfirm(c, sim.Object{"yes": 36})
		require.Equal(t, []string{"rejection"}, sim.OpenStageNames(c))
	})
}

func TestABodyThatTheFilingProposesIsCorrectedBeforeItIsAskedFor(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		form := sim.Object{"title": "居民公约", "why": "补上养犬的约定。", "text": "一、遛狗牵绳。", "body": "residents"}
		c := sim.MustFile(w.Actor("0101", procedure.CommunityDirector), "convention", form)
		sim.CorrectAndConfirm(c, sim.Object{"body": "households"})
		require.Equal(t, "households", c.Form()["body"])
	})
}

func TestAConventionThatWasAdoptedOnPaperReachesTheStreetOnTheDayOfItsFiling(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		ago := func(days int) string { return w.Today().AddDays(-days).String() }
		form := sim.Object{"title": "居民公约", "why": "补上养犬的约定。", "text": "一、遛狗牵绳。", "draft_posted": ago(30)}
		form["studied_on"] = ago(32)
		c, r := w.FileDriven(w.Actor("0101", procedure.CommunityDirector), "convention", form,
			func(*sim.Case) sim.Driver { return sim.Driver{} })
		r.Must()
		sim.SendAnswer(c, "study", procedure.Agree, sim.Reply{Happened: ago(32)}).Must()
		sim.SendAnswer(c, "draft", convention.CalledOnPaper, sim.Reply{
			Happened: ago(15),
			Opinion:  "没有意见。",
			Form:     sim.WholeForm(c, sim.Object{"body": "residents"}),
		}).Must()
		enter := func(meeting sim.Object) *sim.Response {
			reply := sim.Reply{Form: sim.WholeForm(c, meeting), Attach: true, Happened: ago(3)}
			return sim.SendAnswer(c, "assembly", procedure.Submit, reply)
		}

		meeting := sim.Object{"held": ago(3), "eligible": 100, "present": 80, "yes": 60}
		require.False(t, enter(meeting).OK(), "nobody knows when the meeting was called")
		meeting["called_on"] = ago(5)
		enter(meeting).Must()

		require.Equal(t, []string{"filing"}, sim.OpenStageNames(c))
		require.True(t, sim.OpenTask(c, "filing").Due.After(w.Now().AddDate(0, 0, 13)), "ten working days from today")
		require.Len(t, c.Warnings, 1)
		require.Equal(t, "convention.short_notice", c.Warnings[0].Code)
		sim.RequireWords(t, sim.NoticeTexts(c, "notice")[0], "已在社区张贴")

		sim.SendAnswer(c, "filing", procedure.Accept, sim.Reply{Happened: ago(2)}).Must()
		sim.SendAnswer(c, "publication", procedure.Publish, sim.Reply{Happened: ago(1)}).Must()
		sim.RequireWords(t, sim.NoticeTexts(c, "display")[0], "此前已在居务公开栏公布")

		sim.CorrectAndConfirm(c, sim.Object{"yes": 6})
		require.Equal(t, []string{"rejection"}, sim.OpenStageNames(c))
		require.Len(t, sim.NoticeTexts(c, "notice"), 1)
	})
}
