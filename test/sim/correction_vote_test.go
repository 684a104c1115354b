package sim

import (
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/platform/urlpath"
	"gongzhi/procedure"
)

// voteStory plays a script on an owners' vote whose roll has two homes.
func voteStory(t *testing.T, script func(p *consentPoll)) {
	t.Helper()
	story(t, func(w *World) { script(fileMisnamedVote(w)) })
}

func fileMisnamedVote(w *World) *consentPoll {
	form := Object{"animal": ownersVote, "rule": "cc278.ordinary", "estate": "望江花园", "title": "屋面改照", "question": "是否同意改造方案？",
		"effect": "预算 6 万元。", "proposer": "residents_committee", "counting": "owner"}
	c, r := w.FileDriven(w.Actor("0101", procedure.CommunityDirector), "consent", form, func(*Case) Driver { return Driver{} })
	r.Must()
	return &consentPoll{Case: c}
}

func importTwoHomes(p *consentPoll) {
	file := &rollFile{form: consentForm{Counting: "owner"}, version: 1}
	file.addOwners(p.W, []drawnVoter{{area: 80_00}, {area: 90_00}})
	fields := map[string]string{"accept": "true", "why": "按登记簿核定"}
	p.organiser().Upload("/polls/"+p.Number+"/roll", fields, File{Field: "file", Name: "清册.csv", Content: []byte(file.text.String())}).Must()
	p.W.Observe()
}

// passWait lets a wait of a case end.
func passWait(c *Case, what string) { c.W.Advance(c.Waiting(what).Until.Add(sameMoment)) }

// reachScheme takes a vote to the stage at which its notice is published.
func reachScheme(p *consentPoll) {
	sendAnswer(p.Case, "advice", procedure.Agree, reply{}).Must()
	importTwoHomes(p)
	sendAnswer(p.Case, "roll", procedure.Publish, reply{}).Must()
	passWait(p.Case, "roll")
	sendAnswer(p.Case, "roll-objections", procedure.Submit, reply{}).Must()
}

func TestTheBudgetOfAVoteIsCorrectedUntilItsNotice(t *testing.T) {
	voteStory(t, func(p *consentPoll) {
		reachScheme(p)
		require.True(t, correct(p.Case, p.organiser(), Object{"exclude_parking": true}).Says("correction.final"))
		correct(p.Case, p.organiser(), Object{"proxy": true}).Must()
		require.Positive(t, p.poll().Proxies, "nobody confirms a setting")

		correct(p.Case, p.organiser(), Object{"effect": "预算 60 万元。"}).Must()
		require.True(t, sendAnswer(p.Case, "scheme", procedure.Submit, reply{attach: true}).Says("correction.holds"))
		confirmCorrection(p.Case)
		require.Equal(t, "预算 60 万元。", p.poll().Effect)
		var board struct{ Paper struct{ Text string } }
		p.organiser().Get("/polls/" + p.Number).Into(&board)
		requireWords(t, board.Paper.Text, "预算 60 万元")
		p.W.loseEngine()

		sendAnswer(p.Case, "scheme", procedure.Submit, reply{attach: true}).Must()
		requireWords(t, noticeTexts(p.Case, "vote")[0], "预算 60 万元", "可以书面委托")
		require.Empty(t, noticeTexts(p.Case, procedure.NoticeOfCorrection))
		require.True(t, correct(p.Case, p.organiser(), Object{"effect": "预算 6 万元。"}).Says("correction.final"))

		var view cases.CorrectionsView
		path := "/cases/" + p.Number + "/corrections"
		p.organiser().Get(path).Into(&view)
		plan := view.Opinions[len(view.Opinions)-1]
		wrong := cases.RightOpinion{Task: plan.Task, WrongFiles: []string{plan.Files[0].ID}}
		body := Object{"opinions": []cases.RightOpinion{wrong}, "reason": "传错了。", "files": []string{p.organiser().Attach()}}
		require.True(t, p.organiser().Post(path, body).Says("correction.final"), "people vote on the plan")
	})
}

func TestTheNameOfAnOpenVoteIsCorrectedByNotices(t *testing.T) {
	voteStory(t, func(p *consentPoll) {
		reachScheme(p)
		sendAnswer(p.Case, "scheme", procedure.Submit, reply{attach: true}).Must()
		passWait(p.Case, "notice")
		correctAndConfirm(p.Case, Object{"title": "屋面改造"})
		require.Equal(t, "望江花园：屋面改造", p.poll().Title)
		require.Len(t, noticeTexts(p.Case, procedure.NoticeOfCorrection), 3)
		page := httptest.NewRecorder()
		p.W.program.Handler.ServeHTTP(page, httptest.NewRequestWithContext(t.Context(), http.MethodGet, urlpath.PublicPage(p.Number), nil))
		requireWords(t, page.Body.String(), "现为：望江花园：屋面改造：表决公告")
	})
}

func TestARollIsImportedAgainAfterItsCountingIsCorrected(t *testing.T) {
	voteStory(t, func(p *consentPoll) {
		sendAnswer(p.Case, "advice", procedure.Agree, reply{}).Must()
		importTwoHomes(p)
		correctAndConfirm(p.Case, Object{"exclude_parking": true})
		require.True(t, sendAnswer(p.Case, "roll", procedure.Publish, reply{}).Says("poll.roll"))
		importTwoHomes(p)
		sendAnswer(p.Case, "roll", procedure.Publish, reply{}).Must()
	})
}

func TestAVoteOfResidentsGetsItsDeliberationAfterACorrection(t *testing.T) {
	voteStory(t, func(p *consentPoll) {
		sendAnswer(p.Case, "advice", procedure.Agree, reply{}).Must()
		correctAndConfirm(p.Case, Object{"animal": residentsVote, "rule": "seed75.of_all", "counting": "household"})
		require.Equal(t, []string{"deliberation"}, openStageNames(p.Case))
		require.Equal(t, "seed75.of_all", p.poll().Rule.ID)
	})
}

// conventionStory plays a script on a convention whose meeting of residents has just been called.
func conventionStory(t *testing.T, script func(c *Case)) {
	t.Helper()
	story(t, func(w *World) {
		form := Object{"title": "居民公约", "why": "补上养犬的约定。", "text": "一、遛狗牵绳。"}
		c, r := w.FileDriven(w.Actor("0101", procedure.CommunityDirector), "convention", form, func(*Case) Driver { return Driver{} })
		r.Must()
		sendAnswer(c, "study", procedure.Agree, reply{}).Must()
		passWait(c, "opinions")
		sendAnswer(c, "draft", procedure.Submit, reply{opinion: "没有意见。", form: wholeForm(c, Object{"body": "residents"})}).Must()
		script(c)
	})
}

func enterMeeting(c *Case, present, yes int) {
	passWait(c, "notice")
	meeting := Object{"held": c.W.Today(), "eligible": 100, "present": present, "yes": yes}
	sendAnswer(c, "assembly", procedure.Submit, reply{form: wholeForm(c, meeting), attach: true}).Must()
}

func TestAMeetingOfAnotherBodyIsCalledAnew(t *testing.T) {
	conventionStory(t, func(c *Case) {
		first := *c.Waiting("notice").Until
		c.W.Advance(c.W.Now().AddDate(0, 0, 7))
		correctAndConfirm(c, Object{"body": "representatives"})
		requireWords(t, noticeTexts(c, "notice")[1], "居民代表会议")
		require.True(t, c.Waiting("notice").Until.After(first))
	})
}

func TestAMeetingWithAMistypedAttendanceIsNotHeldAgain(t *testing.T) {
	conventionStory(t, func(c *Case) {
		enterMeeting(c, 8, 6)
		passWait(c, "notice")
		correctAndConfirm(c, Object{"present": 80, "yes": 60})
		require.Equal(t, []string{"report"}, openStageNames(c))
	})
}

func TestAMeetingThatLackedAQuorumOnlyAsAnotherBodyIsNotCalledAgain(t *testing.T) {
	conventionStory(t, func(c *Case) {
		correctAndConfirm(c, Object{"body": "representatives"})
		enterMeeting(c, 58, 40)
		require.Empty(t, openStageNames(c), "representatives need two thirds")
		correctAndConfirm(c, Object{"body": "residents"})
		require.Equal(t, []string{"report"}, openStageNames(c))
	})
}

func TestTheStreetConfirmsThePublishedNumbersOfAConvention(t *testing.T) {
	conventionStory(t, func(c *Case) {
		enterMeeting(c, 80, 60)
		require.Contains(t, confirmingRoles(previewCorrection(c, applicantOf(c), Object{"text": "一、遛狗须牵绳。"})), procedure.StreetOffice)
		sendAnswer(c, "report", procedure.Submit, reply{attach: true}).Must()
		sendAnswer(c, "filing", procedure.Accept, reply{}).Must()
		sendAnswer(c, "publication", procedure.Publish, reply{}).Must()
		correctAndConfirm(c, Object{"yes": 66})
		requireWords(t, noticeTexts(c, procedure.NoticeOfCorrection)[0], "同意 60 人", "同意 66 人")

		correctAndConfirm(c, Object{"yes": 36})
		require.Equal(t, procedure.Rejected, c.Case.State)
	})
}

func TestABodyThatTheFilingProposesIsCorrectedBeforeItIsAskedFor(t *testing.T) {
	story(t, func(w *World) {
		form := Object{"title": "居民公约", "why": "补上养犬的约定。", "text": "一、遛狗牵绳。", "body": "residents"}
		c := mustFile(w.Actor("0101", procedure.CommunityDirector), "convention", form)
		correctAndConfirm(c, Object{"body": "households"})
		require.Equal(t, "households", c.Form()["body"])
	})
}

func TestThePollOfAClosedVoteGetsItsCorrectedName(t *testing.T) {
	voteStory(t, func(p *consentPoll) {
		sendAnswer(p.Case, "advice", procedure.Object, reply{opinion: "条件不成熟。"}).Must()
		require.False(t, p.Open())
		correctAndConfirm(p.Case, Object{"title": "屋面改造"})
		require.Equal(t, "望江花园：屋面改造", p.poll().Title)
	})
}

func TestTheDisplayedTextOfAConventionGetsACorrectionNotice(t *testing.T) {
	conventionStory(t, func(c *Case) {
		correctAndConfirm(c, Object{"text": "一、遛狗须牵绳。"})
		requireWords(t, noticeTexts(c, procedure.NoticeOfCorrection)[0], "草案征求意见", "现为：一、遛狗须牵绳")
	})
}
