package polls

import (
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/platform/urlpath"
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// announceUntilShortlyBefore publishes the notice of a vote, and lets time pass until two days before its opening,
// which it returns.
func announceUntilShortlyBefore(p *consentPoll) time.Time {
	reachScheme(p)
	sim.SendAnswer(p.Case, "scheme", procedure.Submit, sim.Reply{Attach: true}).Must()
	opens := *p.Waiting("notice").Until
	p.W.Advance(opens.Add(-38 * time.Hour))
	return opens
}

func readPublicPage(t *testing.T, p *consentPoll) string {
	page := httptest.NewRecorder()
	p.W.Program.Handler.ServeHTTP(page,
		httptest.NewRequestWithContext(t.Context(), http.MethodGet, urlpath.PublicPage(p.Number), nil))
	return page.Body.String()
}

func TestACostWhoseNoticeIsPostedAfreshIsCorrectedAtOnce(t *testing.T) {
	voteStory(t, func(p *consentPoll) {
		opens := announceUntilShortlyBefore(p)
		right := sim.Object{"cost": "每户 600 元。"}

		require.Empty(t, sim.CorrectAtOnce(p.Case, p.organiser(), right).Confirmers)
		require.Contains(t, sim.CopiedRoles(p.Case), procedure.PartySecretary, "who has advised gets a copy")
		sim.RequireWords(t, sim.NoticeTexts(p.Case, "vote")[1], "每户 600 元")
		require.True(t, p.Waiting("notice").Until.After(opens.AddDate(0, 0, 12)), "the new notice runs in full")

		require.Empty(
			t,
			sim.CorrectAtOnce(p.Case, p.organiser(), sim.Object{"office_phone": "0571-5550199"}).Confirmers,
		)
		p.W.LoseEngine()
	})
}

func TestACorrectionThatKeepsAVoteFromOpeningSaysSoAndIsDueBefore(t *testing.T) {
	voteStory(t, func(p *consentPoll) {
		opens := announceUntilShortlyBefore(p)
		require.NotContains(t, readPublicPage(t, p), "表决原定")
		sim.DismissAll(p.W, "0101", procedure.PartySecretary)

		preview := sim.CorrectAtOnce(p.Case, p.organiser(), sim.Object{"cost": "每户 600 元。", "title": "屋面改造"})
		require.Equal(t, []procedure.Role{procedure.StreetOffice}, sim.ConfirmingRoles(preview))
		task := sim.OpenTask(p.Case, procedure.ConfirmationStage)
		sim.RequireWords(t, task.Subject, procedure.PartySecretary.Title()+"在「前置审查」", "代为确认")
		require.True(t, opens.Equal(*task.Due))
		waiting := sim.PendingCorrection(p.Case, p.W.WhoMayAnswer(task.Holder)[0]).KeepsWaiting
		require.Len(t, waiting, 1)
		sim.RequireWords(t, waiting[0], "表决不能开始")
		sim.RequireWords(t, readPublicPage(t, p), "表决可能推迟")

		p.W.LoseEngine()
		p.W.Advance(opens.AddDate(0, 0, 2))
		sim.RequireWords(t, readPublicPage(t, p), "尚未确认而推迟")
		sim.ConfirmCorrection(p.Case)
		require.NotContains(t, readPublicPage(t, p), "尚未确认而推迟")
	})
}
