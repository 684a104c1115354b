package polls

import (
	"maps"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases/corrections"
	"gongzhi/internal/platform/urlpath"
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// voteStory plays a script on an owners' vote whose roll has two homes.
func voteStory(t *testing.T, script func(p *consentPoll)) {
	t.Helper()
	sim.Story(t, func(w *sim.World) { script(fileMisnamedVote(w)) })
}

func fileMisnamedVote(w *sim.World) *consentPoll {
	return fileMisnamedVoteWith(w, nil)
}

// fileMisnamedVoteWith files that vote with some other fields.
func fileMisnamedVoteWith(w *sim.World, fields sim.Object) *consentPoll {
	form := sim.Object{
		"animal":   ownersVote,
		"rule":     "cc278.ordinary",
		"estate":   "望江花园",
		"title":    "屋面改照",
		"question": "是否同意改造方案？",
		"effect":   "预算 6 万元。",
		"proposer": "residents_committee",
		"counting": "owner",
	}
	maps.Copy(form, fields)

	return fileUndriven(w.Actor("0101", procedure.CommunityDirector), form)
}

func importTwoHomes(p *consentPoll) { importHomes(p, 80_00, 90_00) }

// importHomes imports a roll with one home of each area.
func importHomes(p *consentPoll, areas ...int64) { importRollFile(p, writeHomes(p.W, areas...)) }

func importRollFile(p *consentPoll, file *rollFile) {
	fields := map[string]string{"accept": "true", "why": "按登记簿核定"}
	p.organiser().Upload("/polls/"+p.Number+"/roll", fields, file.upload()).Must()
	p.W.Observe()
}

// writeHomes returns a roll with one home of each area.
func writeHomes(w *sim.World, areas ...int64) *rollFile {
	file := &rollFile{version: 1}
	file.addOwners(w, nil)
	for _, area := range areas {
		file.addUnit(dwellingUnit, area, file.newPerson())
	}
	return file
}

// passWait lets a wait of a case end.
func passWait(c *sim.Case, what string) { c.W.Advance(c.Waiting(what).Until.Add(sim.SameMoment)) }

// reachScheme takes a vote to the stage at which its notice is published.
func reachScheme(p *consentPoll) {
	sim.SendAnswer(p.Case, "advice", procedure.Agree, sim.Reply{}).Must()
	importTwoHomes(p)
	sim.SendAnswer(p.Case, "roll", procedure.Publish, sim.Reply{}).Must()
	passWait(p.Case, "roll")
	sim.SendAnswer(p.Case, "roll-objections", procedure.Submit, sim.Reply{}).Must()
}

func TestTheBudgetOfAVoteIsCorrectedBeforeItsNotice(t *testing.T) {
	voteStory(t, func(p *consentPoll) {
		reachScheme(p)
		require.True(t,
			sim.Correct(p.Case, p.organiser(), sim.Object{"exclude_parking": false}).Says("correction.final"))
		sim.Correct(p.Case, p.organiser(), sim.Object{"proxy": false}).Must()
		require.Zero(t, p.poll().Proxies, "nobody confirms a setting")

		sim.Correct(p.Case, p.organiser(), sim.Object{"effect": "预算 60 万元。"}).Must()
		require.True(t,
			sim.SendAnswer(p.Case, "scheme", procedure.Submit, sim.Reply{Attach: true}).Says("correction.holds"))
		sim.ConfirmCorrection(p.Case)
		require.Equal(t, "预算 60 万元。", p.poll().Effect)
		var board struct{ Paper struct{ Text string } }
		p.organiser().Get("/polls/" + p.Number).Into(&board)
		sim.RequireWords(t, board.Paper.Text, "预算 60 万元")
		p.W.LoseEngine()

		sim.SendAnswer(p.Case, "scheme", procedure.Submit, sim.Reply{Attach: true}).Must()
		sim.RequireWords(t, sim.NoticeTexts(p.Case, "vote")[0], "预算 60 万元", "不接受委托")
		require.Empty(t, sim.NoticeTexts(p.Case, procedure.NoticeOfCorrection))
		require.True(t, sim.Correct(p.Case, p.organiser(), sim.Object{"question": "是否同意？"}).Says("correction.final"))

		var view corrections.CorrectionsView
		path := "/cases/" + p.Number + "/corrections"
		p.organiser().Get(path).Into(&view)
		plan := view.Opinions[len(view.Opinions)-1]
		wrong := corrections.RightOpinion{Task: plan.Task, WrongFiles: []string{plan.Files[0].ID}}
		body := sim.Object{
			"opinions": []corrections.RightOpinion{wrong},
			"reason":   "传错了。",
			"files":    []string{p.organiser().Attach()},
		}
		require.True(t, p.organiser().Post(path, body).Says("correction.final"), "people vote on the plan")
	})
}

func TestTheNameOfAnOpenVoteIsCorrectedByNotices(t *testing.T) {
	voteStory(t, func(p *consentPoll) {
		reachScheme(p)
		sim.SendAnswer(p.Case, "scheme", procedure.Submit, sim.Reply{Attach: true}).Must()
		passWait(p.Case, "notice")
		sim.CorrectAndConfirm(p.Case, sim.Object{"title": "屋面改造"})
		require.Equal(t, "望江花园：屋面改造", p.poll().Title)
		require.Len(t, sim.NoticeTexts(p.Case, procedure.NoticeOfCorrection), 3)
		page := httptest.NewRecorder()
		p.W.Program.Handler.ServeHTTP(page,
			httptest.NewRequestWithContext(t.Context(), http.MethodGet, urlpath.PublicPage(p.Number), nil))
		sim.RequireWords(t, page.Body.String(), "现为</dt><dd>望江花园：屋面改造：表决公告")
	})
}

func TestARollIsImportedAgainAfterItsCountingIsCorrected(t *testing.T) {
	voteStory(t, func(p *consentPoll) {
		sim.SendAnswer(p.Case, "advice", procedure.Agree, sim.Reply{}).Must()
		importTwoHomes(p)
		sim.CorrectAndConfirm(p.Case, sim.Object{"exclude_parking": false})
		require.True(t, sim.SendAnswer(p.Case, "roll", procedure.Publish, sim.Reply{}).Says("poll.roll"))
		importTwoHomes(p)
		sim.SendAnswer(p.Case, "roll", procedure.Publish, sim.Reply{}).Must()
	})
}

func TestAVoteOfResidentsGetsItsDeliberationAfterACorrection(t *testing.T) {
	voteStory(t, func(p *consentPoll) {
		sim.SendAnswer(p.Case, "advice", procedure.Agree, sim.Reply{}).Must()
		sim.CorrectAndConfirm(p.Case, sim.Object{
			"animal":   residentsVote,
			"rule":     "seed75.of_all",
			"counting": "household",
		})
		require.Equal(t, []string{"deliberation"}, sim.OpenStageNames(p.Case))
		require.Equal(t, "seed75.of_all", p.poll().Rule.ID)
	})
}

func TestThePollOfAClosedVoteGetsItsCorrectedName(t *testing.T) {
	voteStory(t, func(p *consentPoll) {
		sim.SendAnswer(p.Case, "advice", procedure.Object, sim.Reply{Opinion: "条件不成熟。"}).Must()
		require.False(t, p.Open())
		sim.CorrectAndConfirm(p.Case, sim.Object{"title": "屋面改造"})
		require.Equal(t, "望江花园：屋面改造", p.poll().Title)
	})
}
