package sim

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/domain/document/documenttest"
	"gongzhi/procedure"
)

// secondParty is a Party election of version 2 for three seats, whose steps a test takes itself.
type secondParty struct {
	*Case
	secretary, street *Actor
}

// deployParty has a street deploy both elections of a community, and returns the Party's. The street has a Party office.
func deployParty(w *World) secondParty {
	community := w.Communities[0]
	p := secondParty{secretary: only(w, community.Code, procedure.PartySecretary), street: only(w, community.Parent, procedure.StreetParty)}
	programme := mustFile(only(w, community.Parent, procedure.StreetOffice), "election-programme", Object{"version": 2, "parts": "both",
		"communities": []string{community.Code}, "term": 7, "day": w.Today().AddDays(75), "chooser": "representatives",
		"party_term": 4, "party_day": w.Today().AddDays(30), "party_seats": 3})
	p.Case = w.Case(EventsOf[procedure.Child](programme, procedure.ChildOpened)[0].Value.Case)
	return p
}

// request has the secretary ask to elect, and name the candidates.
func (p secondParty) request(people ...string) {
	form := Object{"term": 4, "day": p.W.Today().AddDays(30), "seats": 3, "people": people, "particulars": (&partyRun{}).particulars(people)}
	sendAnswer(p.Case, "request", procedure.Submit, reply{form: form}).Must()
}

// display takes the election to the display of its candidates, who are vetted on paper.
func (p secondParty) display(people ...string) {
	p.request(people...)
	sendAnswer(p.Case, "reply", procedure.Agree, reply{form: Object{}}).Must()
	sendAnswer(p.Case, "approve", procedure.Agree, reply{attach: true}).Must()
}

// meet registers a meeting of all 50 members, at which the committee has made 丁一 its secretary.
func (p secondParty) meet(votes []partyVote) *Response {
	stepTo(p.Case, "meeting")
	form := Object{"held": p.W.Today(), "due": 50, "present": 50, "issued": 50, "returned": 50, "votes": votes, "secretary": "丁一"}
	return sendAnswer(p.Case, "meeting", procedure.Submit, reply{form: form, attach: true})
}

func (p secondParty) recheck(votes []partyVote) *Response {
	rows := partyMeeting{Due: 50, Present: 50, Issued: 50, Returned: 50, Votes: votes}.secondEntry()
	return sendAnswer(p.Case, "recheck", procedure.Agree, reply{form: Object{"second": rows}})
}

// count takes the election from its display to the street's approval.
func (p secondParty) count(votes ...int) {
	p.meet(partyVotes(votes...)).Must()
	p.recheck(partyVotes(votes...)).Must()
}

func (p secondParty) amend(stage string, form Object) *Response {
	if !p.At(stage) {
		p.Act(p.street, Object{"action": "amend", "stage": stage}).Must()
		p.W.Observe()
	}
	return sendAnswer(p.Case, stage, procedure.Submit, reply{opinion: "经纪委核实。", form: form})
}

func readPaper(t *testing.T, by *Actor, c *Case, kind string, says ...string) string {
	t.Helper()
	r := by.Get("/documents/" + kind + "/docx?case=" + c.Number).Must()
	return requireWords(t, documenttest.TextOf(t, r.Body), says...)
}

func TestParty_ThePartyOfficeDecidesInSixTasksAndEveryLetterIsPrinted(t *testing.T) {
	story(t, func(w *World) {
		p := deployParty(w)
		p.request(partyCandidates...)
		sendAnswer(p.Case, "reply", procedure.Agree, reply{form: Object{}}).Must()
		require.False(t, sendAnswer(p.Case, "approve", procedure.Agree, reply{}).OK(), "vetting on paper needs the signed form")
		sendAnswer(p.Case, "approve", procedure.Agree, reply{attach: true}).Must()
		p.count(45, 40, 38, 10)
		sendAnswer(p.Case, "approval", procedure.Agree, reply{}).Must()

		require.Equal(t, procedure.Completed, p.Case.Case.State)
		steps := procedure.Map(p.Tasks, func(t cases.TaskView) string { return t.Stage + " " + string(t.Holder.Role) })
		require.ElementsMatch(t, []string{"request party.secretary", "reply street.party", "approve street.party", "meeting party.secretary",
			"recheck street.party", "approval street.party"}, steps)
		require.NotContains(t, p.Form(), "second")
		readPaper(t, p.secretary, p.Case, "party.request", "关于召开党员大会进行换届选举的请示", "设委员 3 名", "丁一、于二、王三、李四")
		readPaper(t, p.street, p.Case, "party.reply", "同意于", "同意丁一、于二、王三、李四", "同意丁一任书记", "10 日内")
		readPaper(t, p.street, p.Case, "party.report", "选举丁一为书记")
		readPaper(t, p.street, p.Case, "notice", "公示至")
		readPaper(t, p.street, w.Case(p.Case.Case.Parent), "programme.summary", "1 个社区换届党组织，1 个已经选出", "丁一（书记）、于二（委员）", "50/50", "还在办理")
	})
}

func TestParty_TheCommunityOfficeDecidesInAStreetWithoutAPartyOffice(t *testing.T) {
	story(t, func(w *World) {
		p := deployParty(w)
		w.Dismiss(p.street)
		p.request(partyCandidates...)
		task := openTask(p.Case, "reply")
		require.Equal(t, procedure.StreetOffice, task.Holder.Role)
		require.False(t, task.Unmanned)
		sendAnswer(p.Case, "reply", procedure.Agree, reply{form: Object{}}).Must()
		readPaper(t, w.Appoint(p.street.Unit, procedure.StreetOffice), p.Case, "party.vetting", "99999919600308")

		w.Appoint(p.street.Unit, procedure.StreetParty)
		correctAndConfirm(p.Case, Object{"departments": departmentsWith(procedure.AdmissionMember)[:1]})
		require.Equal(t, []string{"vetting"}, openStageNames(p.Case), "the reply stands, although the Party office has somebody now")
	})
}

func TestParty_OnlyThoseWhoVetReadTheParticulars(t *testing.T) {
	story(t, func(w *World) {
		const card = "99999919600308"
		p := deployParty(w)
		mistyped := Object{"term": 4, "day": w.Today().AddDays(30), "seats": 3, "people": partyCandidates,
			"particulars": []Object{{"name": "丁一", "card": card + "1001"}}}
		require.Contains(t, string(sendAnswer(p.Case, "request", procedure.Submit, reply{form: mistyped}).Body), "丁一的身份证号校验不通过")
		p.request(partyCandidates...)
		department := departmentsWith(procedure.AdmissionMember)[0]
		vetter := only(w, department, procedure.AdmissionMember)
		sendAnswer(p.Case, "reply", procedure.Agree, reply{form: Object{"departments": []string{department}}}).Must()

		requireWords(t, string(vetter.Get("/cases/"+p.Number).Must().Body), card, "2001年7月", "女")
		reader := w.Appoint(p.secretary.Unit, procedure.GridWorker)
		for _, path := range []string{"", "/events"} {
			require.NotContains(t, string(reader.Get("/cases/"+p.Number+path).Must().Body), card)
		}
		require.NotContains(t, readPaper(t, reader, p.Case, "party.vetting", "丁一"), card)
	})
}

func TestParty_TheFirstVersionHidesNothing(t *testing.T) {
	story(t, func(w *World) {
		p := fileScriptedParty(w)
		reader := w.Appoint(p.secretary.Unit, procedure.GridWorker)
		require.Regexp(t, `"form_hash":"\w+"`, string(reader.Get("/cases/"+p.Number).Must().Body))
	})
}

func TestParty_TheSecondEntryCatchesSwappedRows(t *testing.T) {
	story(t, func(w *World) {
		p := deployParty(w)
		p.display(partyCandidates...)
		p.meet(partyVotes(45, 40, 10, 38)).Must()
		require.Contains(t, string(p.recheck(partyVotes(45, 40, 38, 10)).Body), "王三的赞成票与社区登记的不一致")
		require.False(t, p.recheck(partyVotes(45, 40, 10)).OK(), "a row is missing")
		sendAnswer(p.Case, "recheck", procedure.Object, reply{opinion: "王三和李四的票登反了。"}).Must()
		p.count(45, 40, 38, 10)
		sendAnswer(p.Case, "approval", procedure.Agree, reply{}).Must()
		requireWords(t, noticeTexts(p.Case, "result")[0], "委员：丁一、于二、王三")
	})
}

func TestParty_ADisqualifiedCandidateIsReplacedAndTheListDisplayedAgain(t *testing.T) {
	story(t, func(w *World) {
		p := deployParty(w)
		p.display("丁一", "于二", "王三", "赵五")
		require.Contains(t, string(p.amend("disqualify", Object{"unfit": []string{"李四"}}).Body), "李四不是候选人")
		p.amend("disqualify", Object{"unfit": []string{"赵五"}}).Must()
		requireWords(t, noticeTexts(p.Case, "leavers")[0], "不再作为候选人：赵五", "另行公示")
		require.Equal(t, []string{"recommend"}, openStageNames(p.Case))
		require.False(t, sendAnswer(p.Case, "recommend", procedure.Submit, reply{form: Object{"people": p.Form()["people"]}}).OK())

		sendAnswer(p.Case, "recommend", procedure.Submit, reply{form: Object{"people": partyCandidates}}).Must()
		sendAnswer(p.Case, "approve", procedure.Agree, reply{attach: true}).Must()
		requireWords(t, noticeTexts(p.Case, "candidates")[1], "李四")
		require.Empty(t, openStageNames(p.Case), "the new list has its own display")
		require.Contains(t, string(p.meet(append(partyVotes(45, 40, 38, 10), partyVote{"赵五", 5})).Body), "赵五已经不再是候选人")
		p.count(45, 40, 38, 10)
		require.Equal(t, []string{"approval"}, openStageNames(p.Case))
	})
}

func TestParty_TheMeetingGoesOnIfEnoughCandidatesAreLeft(t *testing.T) {
	story(t, func(w *World) {
		p := deployParty(w)
		p.display(append([]string{"赵五"}, partyCandidates...)...)
		stepTo(p.Case, "meeting")
		p.amend("disqualify", Object{"deceased": []string{"赵五"}}).Must()
		require.Equal(t, []string{"meeting"}, openStageNames(p.Case))
		require.NotContains(t, readPaper(t, p.secretary, p.Case, "party.ballot", "李四"), "赵五")
		readPaper(t, p.street, p.Case, "party.reply", "赵五")
	})
}

func TestParty_AnUnseatedSecretaryIsElectedAnewAndTheSeatStaysOpen(t *testing.T) {
	story(t, func(w *World) {
		p := deployParty(w)
		p.display(partyCandidates...)
		p.count(45, 40, 38, 10)
		require.Contains(t, string(p.amend("unseat", Object{"unseated": []string{"李四"}}).Body), "李四没有当选")
		p.amend("unseat", Object{"unseated": []string{"丁一"}}).Must()
		require.Equal(t, []string{"session"}, openStageNames(p.Case))
		require.False(t, sendAnswer(p.Case, "session", procedure.Submit, reply{form: Object{"secretary": "丁一"}, attach: true}).OK())
		sendAnswer(p.Case, "session", procedure.Submit, reply{form: Object{"secretary": "于二"}, attach: true}).Must()
		sendAnswer(p.Case, "approval", procedure.Agree, reply{}).Must()
		requireWords(t, noticeTexts(p.Case, "result")[0], "委员：于二、王三；书记：于二", "名额空缺：丁一（经纪委核实）")
		readPaper(t, p.street, p.Case, "party.reply", "丁一（经纪委核实）当选以后不列入委员会")
		requireWords(t, p.Case.Case.Result, "应选 3 人，当选 2 人")
	})
}

func TestParty_AForgottenDeputyIsAddedWhereTheSecretaryWasEntered(t *testing.T) {
	story(t, func(w *World) {
		p := deployParty(w)
		p.display(partyCandidates...)
		votes := partyVotes(45, 40, 38, 10)
		stepTo(p.Case, "meeting")
		meeting := Object{"held": w.Today(), "due": 50, "present": 50, "issued": 50, "returned": 50, "votes": votes}
		sendAnswer(p.Case, "meeting", procedure.Submit, reply{form: meeting, attach: true}).Must()
		p.recheck(votes).Must()
		sendAnswer(p.Case, "session", procedure.Submit, reply{form: Object{"secretary": "于二"}, attach: true}).Must()

		correct(p.Case, p.secretary, Object{"deputies": []string{"王三"}}).Must()
		confirmCorrection(p.Case)

		require.Equal(t, []any{"王三"}, p.Form()["deputies"])
	})
}

func TestParty_ASecretaryWhoWasEnteredByMistakeNeedsNoSuccessor(t *testing.T) {
	story(t, func(w *World) {
		p := deployParty(w)
		p.display(partyCandidates...)
		votes := partyVotes(45, 40, 38, 10)
		stepTo(p.Case, "meeting")
		meeting := Object{"held": w.Today(), "due": 50, "present": 50, "issued": 50, "returned": 50, "votes": votes}
		sendAnswer(p.Case, "meeting", procedure.Submit, reply{form: meeting, attach: true}).Must()
		p.recheck(votes).Must()
		sendAnswer(p.Case, "session", procedure.Submit, reply{form: Object{"secretary": "于二"}, attach: true}).Must()
		p.amend("unseat", Object{"unseated": []string{"于二"}}).Must()
		require.Equal(t, []string{"session"}, openStageNames(p.Case))

		correct(p.Case, p.secretary, Object{"secretary": "王三"}).Must()
		confirmCorrection(p.Case)

		require.Equal(t, []string{"approval"}, openStageNames(p.Case))
	})
}

func TestParty_NoCandidateDropsOutOnceTheCountIsEntered(t *testing.T) {
	story(t, func(w *World) {
		first := fileScriptedParty(w)
		first.nominate()
		sendAnswer(first.Case, "approve", procedure.Agree, reply{}).Must()
		stepTo(first.Case, "meeting")
		hand(first.secretary, openTask(first.Case, "meeting").ID, procedure.ActAddAfter, w.Appoint(first.secretary.Unit, procedure.Witness)).Must()
		meeting := Object{"held": w.Today(), "due": 50, "present": 50, "issued": 50, "returned": 50, "votes": partyVotes(45, 40, 38, 10)}
		sendAnswer(first.Case, "meeting", procedure.Submit, reply{by: first.secretary, form: meeting, attach: true}).Must()
		p := secondParty{Case: first.Case, street: first.street}
		require.Contains(t, string(p.amend("disqualify", Object{"unfit": []string{"丁一"}}).Body), "结果已经登记")
	})
}

func TestParty_NoCandidateIsRemovedWhileTheCountIsRegisteredAgain(t *testing.T) {
	story(t, func(w *World) {
		p := deployParty(w)
		p.display(partyCandidates...)
		p.meet(partyVotes(45, 40, 10, 38)).Must()
		sendAnswer(p.Case, "recheck", procedure.Object, reply{opinion: "王三和李四的票登反了。"}).Must()
		require.Contains(t, string(p.amend("disqualify", Object{"unfit": []string{"于二"}}).Body), "党员大会已经投票")
	})
}

func TestParty_ARulingThatLeavesASeatOpenBringsAFurtherMeeting(t *testing.T) {
	untilRefill := func(w *World) (secondParty, func(Object) *Response) {
		p := deployParty(w)
		p.display(partyCandidates...)
		stepTo(p.Case, "meeting")
		first := partyMeeting{Due: 50, Present: 46, Issued: 46, Returned: 46, Votes: partyVotes(45, 40, 25, 12)}
		form := Object{"held": w.Today(), "due": 50, "present": 46, "issued": 46, "returned": 46, "votes": first.Votes}
		sendAnswer(p.Case, "meeting", procedure.Submit, reply{form: form, attach: true}).Must()
		sendAnswer(p.Case, "recheck", procedure.Agree, reply{form: Object{"second": first.secondEntry()}}).Must()
		sendAnswer(p.Case, "base", procedure.Object, reply{opinion: "以应到会计算。"}).Must()
		require.Equal(t, []string{"refill"}, openStageNames(p.Case))
		return p, func(form Object) *Response {
			form["runoff_held"], form["runoff_present"] = w.Today(), 46
			return sendAnswer(p.Case, "refill", procedure.Submit, reply{form: form, attach: true})
		}
	}
	approve := func(p secondParty) {
		sendAnswer(p.Case, "session", procedure.Submit, reply{form: Object{"secretary": "丁一"}, attach: true}).Must()
		sendAnswer(p.Case, "approval", procedure.Agree, reply{}).Must()
	}
	t.Run("it elects", func(t *testing.T) {
		story(t, func(w *World) {
			p, refill := untilRefill(w)
			vote := func(votes ...partyVote) *Response {
				return refill(Object{"runoff_issued": 46, "runoff_returned": 46, "refill": votes})
			}
			require.Contains(t, string(vote(partyVote{"王三", 25}, partyVote{"李四", 20}).Body), "还有 1 个名额没有选出")
			require.Contains(t, string(vote(partyVote{"丁一", 30}).Body), "丁一已经当选")
			later := partyMeeting{Due: 50, Present: 46, Issued: 46, Returned: 46, Votes: []partyVote{{"王三", 16}, {"李四", 30}}}
			vote(later.Votes...).Must()
			sendAnswer(p.Case, "runoff_recheck", procedure.Agree, reply{form: Object{"second": later.secondEntry()}}).Must()
			approve(p)
			requireWords(t, noticeTexts(p.Case, "result")[0], "委员：丁一、于二、李四")
			requireWords(t, p.Case.Case.Result, "应选 3 人，当选 3 人")
			readPaper(t, p.street, p.Case, "party.report", "对缺额的再次投票", "李四 30 票")
		})
	})
	t.Run("it agrees to fewer seats", func(t *testing.T) {
		story(t, func(w *World) {
			p, refill := untilRefill(w)
			require.Contains(t, string(refill(Object{"refill_fewer": 10}).Body), "还有 1 个名额没有选出")
			refill(Object{"refill_fewer": 40}).Must()
			approve(p)
			readPaper(t, p.street, p.Case, "party.report", "经到会的 40 人同意", "发出选票 46 张")
		})
	})
}

func TestParty_AFailedMeetingIsExplainedAndTheResultNamesTheVotes(t *testing.T) {
	story(t, func(w *World) {
		p := deployParty(w)
		p.display(partyCandidates...)
		stepTo(p.Case, "meeting")
		few := Object{"held": w.Today(), "due": 50, "present": 39, "issued": 39, "returned": 39, "votes": partyVotes(30, 30, 30, 5)}
		sendAnswer(p.Case, "meeting", procedure.Submit, reply{form: few, attach: true}).Must()
		requireWords(t, findingTexts(taskAs(p.Case, p.secretary, "meeting").Brief.Findings)[0], "应到 50 人，实到 39 人：到会人数不到")

		p.count(40, 45, 38, 10)
		sendAnswer(p.Case, "approval", procedure.Agree, reply{}).Must()
		requireWords(t, noticeTexts(p.Case, "result")[0], "应到会 50 人，实到会 50 人", "于二 45 票、丁一 40 票")
	})
}
