package sim

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	electionapi "gongzhi/features/elections/api"
	"gongzhi/internal/cases"
	"gongzhi/procedure"
)

// taskAs returns the open task of a stage as its holder gets it.
func taskAs(c *Case, by *Actor, stage string) (found cases.TaskView) {
	var d cases.CaseDetail
	by.Get("/cases/" + c.Number).Must().Into(&d)
	for _, task := range d.Tasks {
		if task.Stage == stage && task.Unfinished() {
			found = task
		}
	}
	return found
}

// briefRows returns the rows of a table, each with its cells joined by spaces.
func briefRows(table procedure.BriefTable) []string {
	return procedure.Map(table.Rows, func(row procedure.BriefRow) string { return strings.Join(row.Cells, " ") })
}

func findingTexts(found procedure.Findings) []string {
	return procedure.Map(found, func(f procedure.Finding) string { return string(f.Level) + " " + f.Message })
}

// approvalText returns the text of a case's approval form as somebody downloads it.
func approvalText(c *Case, by *Actor) string {
	return wordText(downloadPapers(by, cases.DocumentView{Case: c.Number, Kind: "approval"}).Must().Body)
}

func TestTheFilingOfAnElectionShowsWhoIsElected(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilPlace()
		e.place("一站")
		e.to("2026-11-22")
		e.vote(850, scriptedWinners)

		b := taskAs(e.Case, e.street, "review").Brief
		require.Equal(t, "选举有效，5 个名额已选满", b.Headline)
		require.Equal(t, "2026年11月22日（周日）计票，850/1,000 人投票（需 ≥ 501 人）", b.Note)
		require.ElementsMatch(t, []string{"主任 主甲 600", "副主任 副甲 600", "委员 委甲 700", "委员 委乙 650", "委员 委戊 600"}, briefRows(b.Tables[0]))
		require.Equal(t, &procedure.BriefBar{Value: 600, Need: 426, Total: 850}, b.Tables[0].Rows[0].Bar)
		require.Contains(t, b.Tables[1].Title, "最高 200 票")
		require.True(t, b.Tables[1].Folded)
		require.Subset(t, findingTexts(b.Findings), []string{"warn 候选人见面会没有登记。请向选举委员会核实是否举行。", "ok 有妇女成员", "ok 没有对选举结果的申诉"})
		require.NotContains(t, b.Fields, "proxies")
		require.Nil(t, taskAs(e.Case, e.W.Auditor, "review").Brief, "only its holder gets it")

		text := requireWords(t, approvalText(e.Case, e.street), "5 个名额已选满", "主任主甲600")
		require.NotContains(t, text, "由谁提名：")
	})
}

func TestARecountShowsTheVotesThatItHasChanged(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilElected()
		e.recounts(e.street, 1)
		e.vote(850, winnersBut("委乙", 604))

		tables := taskAs(e.Case, e.street, "review").Brief.Tables
		require.Contains(t, briefRows(tables[0]), "委员 委乙 604")
		require.Equal(t, []string{"委员 委乙 650 604"}, briefRows(tables[len(tables)-1]))
	})
}

func TestTheSecondTypistAndTheWitnessAreShownTheirPartOfACount(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		waitingFor := func(by *Actor) []string {
			var now electionapi.VotingNow
			by.Get("/elections/voting").Must().Into(&now)
			return now.Communities[0].SecondEntries
		}
		e.untilPoll("一站")
		e.closePolls()
		require.Empty(t, waitingFor(e.witness))
		sheet := e.sheetOf("一站", 850, 850, scriptedWinners)
		e.postSheet(e.organiser, 1, sheet).Must()
		require.Equal(t, []string{"一站"}, waitingFor(e.witness))
		require.Empty(t, waitingFor(e.organiser), "the first typist cannot be the second")

		e.postSheet(e.witness, 1, sheet).Must()
		e.submit("count", nil)
		b := taskAs(e.Case, e.witness, "witness").Brief
		require.Equal(t, "待您确认：选举有效，5 个名额已选满", b.Headline)
		require.Contains(t, briefRows(b.Tables[0]), "委员 委甲 700")
	})
}

func TestTheApprovalOfAPartyElectionShowsVotesOfficesAndCorrections(t *testing.T) {
	story(t, func(w *World) {
		p := fileScriptedParty(w)
		p.nominate()
		sendAnswer(p.Case, "approve", procedure.Agree, reply{}).Must()
		stepTo(p.Case, "meeting")
		meeting := Object{"held": w.Today(), "due": 50, "present": 50, "issued": 50, "returned": 50, "votes": partyVotes(45, 40, 10, 38)}
		sendAnswer(p.Case, "meeting", procedure.Submit, reply{form: meeting, attach: true}).Must()
		sendAnswer(p.Case, "session", procedure.Submit, reply{form: Object{"secretary": "于二"}, attach: true}).Must()
		require.Empty(t, taskAs(p.Case, p.street, "approval").Changes, "what the steps have filled in is no change")
		correct(p.Case, p.secretary, Object{"votes": partyVotes(45, 40, 10, 36)}).Must()
		confirmCorrection(p.Case)

		task := taskAs(p.Case, p.street, "approval")
		require.Equal(t, "应选委员 3 人，当选 3 人", task.Brief.Headline)
		require.Equal(t, []string{"委员 丁一 45", "书记 于二 40", "委员 李四 36", "未当选 王三 10"}, briefRows(task.Brief.Tables[0]))
		require.Len(t, task.Changes, 1)
		change := task.Changes[0]
		require.Equal(t, []procedure.ChangedValue{{Field: "votes", Title: "得票 · 李四 · 赞成票", Was: "38", Now: "36"}}, change.Values)
		require.Contains(t, change.By, p.secretary.Name)
		require.NotEmpty(t, change.Why)
		requireWords(t, approvalText(p.Case, p.street), "书记于二40", "得票 · 李四 · 赞成票3836", "原因："+change.Why)
	})
}

func TestTheAwardShowsTheRankingToThoseWhoMayReadIt(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		s.announce(nil)
		s.task(s.c, "open")
		require.Contains(t, taskAs(s.c, s.clerk(), "open").Brief.Basis, "竞争性磋商")
		s.answer(s.c, "open", "submit", Object{"bidders": qualified(3)}).Must()
		s.answer(s.c, "report", "submit", Object{"offers": paperOffers(), "judges": threeJudges, "sheets": markSheets(70)}).Must()

		head := s.w.Actor(s.street, procedure.StreetHead)
		b := taskAs(s.c, head, "decide").Brief
		require.Equal(t, "第 1 名：示例-甲，900,000.00 元", b.Headline)
		require.Len(t, b.Tables[0].Rows, 3)
		require.Equal(t, []string{"2", "示例-乙", "901,000.00"}, b.Tables[0].Rows[1].Cells[:3])
		require.Empty(t, b.Fields)

		s.award(s.c)
		text := requireWords(t, approvalText(s.c, head), "成交供应商：示例-甲，900,000.00 元", "示例-乙901,000.00")
		require.NotContains(t, text, "本人在线打分")
		director := s.w.Actor(s.c.Form()["communities"].([]any)[0].(string), procedure.CommunityDirector)
		require.NotContains(t, requireWords(t, approvalText(s.c, director), "成交供应商：示例-甲"), "示例-乙")
	})
}

func TestAReturnedApplicationShowsWhatWasChangedAndWhy(t *testing.T) {
	story(t, func(w *World) {
		v, community := publishFile(t, w, correctableAllowance), w.Communities[0].Code
		director, office := only(w, community, procedure.CommunityDirector), only(w, w.StreetOf(community), procedure.StreetOffice)
		c := mustFile(director, v.Kind, Object{"who": "王芳", "community": community, "born": "1940-03-02", "card": "11010519491231002X"})
		stage := c.OpenTasks()[0].Stage
		first := taskAs(c, office, stage)
		require.Subset(t, first.Brief.Fields, []string{"who", "born"})
		require.Empty(t, first.Changes)

		act(office, first.ID, Object{"action": "answer", "answer": "supplement", "opinion": "姓名与户口簿不符。", "form": c.Form()}).Must()
		corrected := Object{"action": "answer", "answer": "submit", "opinion": "照户口簿改了。", "form": wholeForm(c, Object{"who": "王方"})}
		act(director, c.OpenTasks()[0].ID, corrected).Must()

		changes := taskAs(c, office, stage).Changes
		require.Len(t, changes, 1)
		require.Equal(t, []string{"王芳", "王方", "照户口簿改了。"}, []string{changes[0].Values[0].Was, changes[0].Values[0].Now, changes[0].Why})
		require.False(t, changes[0].Seen)
	})
}

func TestAChangeOfAPrivateFieldIsShownOnlyToItsReaders(t *testing.T) {
	story(t, func(w *World) {
		const first, second = "11010519491231002X", "440524188001010014"
		v, community := publishFile(t, w, correctableAllowance), w.Communities[0].Code
		director, office := only(w, community, procedure.CommunityDirector), only(w, w.StreetOf(community), procedure.StreetOffice)
		c := mustFile(director, v.Kind, Object{"who": "王芳", "community": community, "born": "1940-03-02", "card": first})
		act(office, c.OpenTasks()[0].ID, Object{"action": "answer", "answer": "supplement", "opinion": "请核对。", "form": c.Form()}).Must()
		form := wholeForm(c, Object{"who": "王方", "card": second})
		act(director, c.OpenTasks()[0].ID, Object{"action": "answer", "answer": "submit", "opinion": "改了。", "form": form}).Must()

		requireWords(t, approvalText(c, office), first+second)
		text := requireWords(t, approvalText(c, w.Operator), "王芳王方")
		require.NotContains(t, text, first)
		require.NotContains(t, text, second)
	})
}

func TestTheNextStepOnASharedClockHasTheSameDay(t *testing.T) {
	t.Parallel()
	inCalmDistrict(t, func(w *World) {
		c := mustFile(w.Actor(DistrictCode+"-TJJ", procedure.DepartmentClerk), "admission", admissionApplication(w, w.Today().AddDays(90)))
		answerStage(c, "formal-review", procedure.Accept)
		passWorkingDays(w, admissionHearingDays+1)

		open := c.OpenTasks()[0]
		var task cases.TaskDetail
		w.Actor(open.Holder.Unit, open.Holder.Role).Get("/tasks/" + open.ID).Must().Into(&task)
		day, err := calendar.ParseDate(task.Task.Day)
		require.NoError(t, err)
		require.Contains(t, task.Actions[0].Next, "联席会议审定")
		require.Contains(t, task.Actions[0].Next, "期限仍是"+day.Seen(w.Today().Start()))
		require.NotContains(t, task.Actions[0].Next, "个工作日内")
	})
}

func TestARefusedCaseSaysWhy(t *testing.T) {
	t.Parallel()
	inCalmDistrict(t, func(w *World) {
		clerk := w.Actor(DistrictCode+"-TJJ", procedure.DepartmentClerk)
		c := mustFile(clerk, "admission", admissionApplication(w, w.Today().AddDays(90)))
		sendAnswer(c, "formal-review", procedure.Refuse, reply{opinion: "这是部门自己的职责。"}).Must()
		w.Observe()

		var d cases.CaseDetail
		clerk.Get("/cases/" + c.Number).Must().Into(&d)
		require.Regexp(t, "^不予受理，.*。理由：这是部门自己的职责。$", d.Sentence.Text)
	})
}

func TestTheApprovalFormPutsAnObjectionFirstAndCountsEveryHearing(t *testing.T) {
	t.Parallel()
	inCalmDistrict(t, func(w *World) {
		clerk := w.Actor(DistrictCode+"-TJJ", procedure.DepartmentClerk)
		form := admissionApplication(w, w.Today().AddDays(90))
		form["communities"] = []string{"0101"}
		c := mustFile(clerk, "admission", form)
		answerStage(c, "formal-review", procedure.Accept)
		require.NotContains(t, approvalText(c, clerk), "不同意见")
		sendAnswer(c, "street-hearing", procedure.Object, reply{opinion: "人手不够。"}).Must()
		sendAnswer(c, "community-hearing", procedure.Agree, reply{}).Must()

		text := requireWords(t, approvalText(c, clerk), "听取街道意见：不同意 1", "听取社区意见：同意 1")
		require.Regexp(t, `(?s)不同意见[^（]+（听取街道意见）：不同意\s*人手不够。.*社区做什么`, text)
	})
}
