package elections

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/test/sim"
)

// meet registers a meeting of all 50 members, at which the committee has made 丁一 its secretary.
func (p ScriptedParty) meet(votes []partyVote) *sim.Response {
	sim.StepTo(p.Case, "meeting")
	form := sim.Object{
		"held":      p.W.Today(),
		"due":       50,
		"present":   50,
		"issued":    50,
		"returned":  50,
		"votes":     votes,
		"secretary": "丁一",
	}
	return sim.SendAnswer(p.Case, "meeting", procedure.Submit, sim.Reply{Form: form, Attach: true})
}

// count takes the election from its display to the street's approval.
func (p ScriptedParty) count(votes ...int) {
	p.meet(PartyVotes(votes...)).Must()
	p.Recheck(PartyVotes(votes...)).Must()
}

func (p ScriptedParty) amend(stage string, form sim.Object) *sim.Response {
	if !p.At(stage) {
		p.Act(p.Street, sim.Object{"action": "amend", "stage": stage}).Must()
		p.W.Observe()
	}
	return sim.SendAnswer(p.Case, stage, procedure.Submit, sim.Reply{Opinion: "经纪委核实。", Form: form})
}

func TestParty_ThePartyOfficeDecidesInSixTasksAndEveryLetterIsPrinted(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		p := DeployParty(w)
		p.request(PartyCandidates...)
		sim.SendAnswer(p.Case, "reply", procedure.Agree, sim.Reply{Form: sim.Object{}}).Must()
		require.False(t, sim.SendAnswer(p.Case, "approve", procedure.Agree, sim.Reply{}).OK(),
			"vetting on paper needs the signed form")
		sim.SendAnswer(p.Case, "approve", procedure.Agree, sim.Reply{Attach: true}).Must()
		p.count(45, 40, 38, 10)
		sim.SendAnswer(p.Case, "approval", procedure.Agree, sim.Reply{}).Must()

		require.Equal(t, procedure.Completed, p.Case.Case.State)
		steps := slicex.Map(p.Tasks, func(t cases.TaskView) string { return t.Stage + " " + string(t.Holder.Role) })
		require.ElementsMatch(t, []string{
			"request party.secretary", "reply street.party", "approve street.party", "meeting party.secretary",
			"recheck street.party", "approval street.party",
		}, steps)
		require.NotContains(t, p.Form(), "second")
		sim.ReadPaper(t, p.Secretary, p.Case, "party.request", "关于召开党员大会进行换届选举的请示", "设委员 3 名", "丁一、于二、王三、李四")
		sim.ReadPaper(t, p.Street, p.Case, "party.reply", "同意于", "同意丁一、于二、王三、李四", "同意丁一任书记", "10 日内")
		sim.ReadPaper(t, p.Street, p.Case, "party.report", "选举丁一为书记")
		sim.ReadPaper(t, p.Street, p.Case, "notice", "公示至")
		sim.ReadPaper(t, p.Street, w.Case(p.Case.Case.Parent), "programme.summary", "1 个社区进行党组织换届，1 个已选出",
			"丁一（书记）、于二（委员）", "50/50", "办理中")
	})
}

func TestParty_TheSummaryReportsAnElectionFiledAnew(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		p := DeployParty(w)
		programme := w.Case(p.Case.Case.Parent)
		p.request(PartyCandidates...)
		sim.SendAnswer(p.Case, "reply", procedure.Object, sim.Reply{Opinion: "条件还不成熟。"}).Must()
		sim.ReadPaper(t, p.Street, programme, "programme.summary", "暂不换届")

		p.Case = sim.MustFile(p.Secretary, p.Case.Case.Kind, sim.Object{
			"term":  5,
			"day":   w.Today().AddDays(30),
			"seats": 3,
		})
		sim.SendAnswer(p.Case, "reply", procedure.Agree, sim.Reply{Form: sim.Object{}}).Must()
		people := sim.Object{"people": PartyCandidates, "particulars": (&partyRun{}).particulars(PartyCandidates)}
		sim.SendAnswer(p.Case, "recommend", procedure.Submit, sim.Reply{Form: people}).Must()
		sim.SendAnswer(p.Case, "approve", procedure.Agree, sim.Reply{Attach: true}).Must()
		p.count(45, 40, 38, 10)
		sim.SendAnswer(p.Case, "approval", procedure.Agree, sim.Reply{}).Must()
		sim.ReadPaper(t, p.Street, programme, "programme.summary", "1 个社区进行党组织换届，1 个已选出", "丁一（书记）")
	})
}

func TestParty_TheCommunityOfficeDecidesInAStreetWithoutAPartyOffice(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		p := DeployParty(w)
		w.Dismiss(p.Street)
		p.request(PartyCandidates...)
		task := sim.OpenTask(p.Case, "reply")
		require.Equal(t, procedure.StreetOffice, task.Holder.Role)
		require.False(t, task.Unmanned)
		sim.SendAnswer(p.Case, "reply", procedure.Agree, sim.Reply{Form: sim.Object{}}).Must()
		sim.ReadPaper(t, w.Appoint(p.Street.Unit, procedure.StreetOffice), p.Case, "party.vetting", "99999919600308")

		w.Appoint(p.Street.Unit, procedure.StreetParty)
		sim.CorrectAndConfirm(p.Case, sim.Object{"departments": sim.DepartmentsWith(procedure.AdmissionMember)[:1]})
		require.Equal(t, []string{"vetting"}, sim.OpenStageNames(p.Case),
			"the reply stands, although the Party office has somebody now")
	})
}

func TestParty_OnlyThoseWhoVetReadTheParticulars(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		const card = "99999919600308"
		p := DeployParty(w)
		mistyped := sim.Object{
			"term":        4,
			"day":         w.Today().AddDays(30),
			"seats":       3,
			"people":      PartyCandidates,
			"particulars": []sim.Object{{"name": "丁一", "card": card + "1001"}},
		}
		require.Contains(t, string(sim.SendAnswer(p.Case, "request", procedure.Submit, sim.Reply{Form: mistyped}).Body),
			"丁一的身份证号校验未通过")
		p.request(PartyCandidates...)
		department := sim.DepartmentsWith(procedure.AdmissionMember)[0]
		vetter := sim.AppointOnly(w, department, procedure.AdmissionMember)
		sim.SendAnswer(p.Case, "reply", procedure.Agree, sim.Reply{
			Form: sim.Object{"departments": []string{department}},
		}).Must()

		sim.RequireWords(t, string(vetter.Get("/cases/"+p.Number).Must().Body), card, "2001年7月", "女")
		reader := w.Appoint(p.Secretary.Unit, procedure.GridWorker)
		for _, path := range []string{"", "/events"} {
			require.NotContains(t, string(reader.Get("/cases/"+p.Number+path).Must().Body), card)
		}
		require.NotContains(t, sim.ReadPaper(t, reader, p.Case, "party.vetting", "丁一"), card)
	})
}

func TestParty_TheSecondEntryCatchesSwappedRows(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		p := DeployParty(w)
		p.Display(PartyCandidates...)
		p.meet(PartyVotes(45, 40, 10, 38)).Must()
		require.Contains(t, string(p.Recheck(PartyVotes(45, 40, 38, 10)).Body), "王三的赞成票与社区登记的不一致")
		require.False(t, p.Recheck(PartyVotes(45, 40, 10)).OK(), "a row is missing")
		sim.SendAnswer(p.Case, "recheck", procedure.Object, sim.Reply{Opinion: "王三和李四的票登反了。"}).Must()
		p.count(45, 40, 38, 10)
		sim.SendAnswer(p.Case, "approval", procedure.Agree, sim.Reply{}).Must()
		sim.RequireWords(t, sim.NoticeTexts(p.Case, "result")[0], "委员：丁一、于二、王三")
	})
}

func TestParty_AReturnedCountKeepsItsFiguresAndItsFile(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		p := DeployParty(w)
		p.Display(PartyCandidates...)
		p.meet(PartyVotes(45, 40, 10, 38)).Must()
		sim.SendAnswer(p.Case, "recheck", procedure.Object, sim.Reply{Opinion: "王三和李四的票登反了。"}).Must()

		task := sim.OpenTask(p.Case, "meeting")
		secretary := w.Actor(task.Holder.Unit, task.Holder.Role)
		var page cases.CaseDetail
		secretary.Get("/cases/" + p.Number).Into(&page)
		kept := slicex.First(page.Tasks, func(o cases.TaskView) bool { return o.ID == task.ID }).Kept
		require.NotNil(t, kept)
		require.Len(t, kept.Attachments, 1)

		var form sim.Object
		p.Decode(kept.Form, &form)
		require.Equal(t, p.Form()["votes"], form["votes"])

		form["votes"] = PartyVotes(45, 40, 38, 10)
		sim.Act(secretary, task.ID, sim.Object{
			"action": procedure.ActAnswer,
			"answer": procedure.Submit,
			"form":   form,
			"files":  []string{kept.Attachments[0].ID},
		}).Must()
		p.Recheck(PartyVotes(45, 40, 38, 10)).Must()
	})
}

func TestParty_ADisqualifiedCandidateIsReplacedAndTheListDisplayedAgain(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		p := DeployParty(w)
		p.Display("丁一", "于二", "王三", "赵五")
		require.Contains(t, string(p.amend("disqualify", sim.Object{"unfit": []string{"李四"}}).Body), "李四不是候选人")
		p.amend("disqualify", sim.Object{"unfit": []string{"赵五"}}).Must()
		sim.RequireWords(t, sim.NoticeTexts(p.Case, "leavers")[0], "不再作为候选人：赵五", "另行公示")
		require.Equal(t, []string{"recommend"}, sim.OpenStageNames(p.Case))
		require.False(t, sim.SendAnswer(p.Case, "recommend", procedure.Submit, sim.Reply{
			Form: sim.Object{"people": p.Form()["people"]},
		}).OK())

		sim.SendAnswer(p.Case, "recommend", procedure.Submit, sim.Reply{Form: sim.Object{"people": PartyCandidates}}).
			Must()
		sim.SendAnswer(p.Case, "approve", procedure.Agree, sim.Reply{Attach: true}).Must()
		sim.RequireWords(t, sim.NoticeTexts(p.Case, "candidates")[1], "李四")
		require.Empty(t, sim.OpenStageNames(p.Case), "the new list has its own display")
		require.Contains(t, string(p.meet(append(PartyVotes(45, 40, 38, 10), partyVote{"赵五", 5})).Body), "赵五已不再是候选人")
		p.count(45, 40, 38, 10)
		require.Equal(t, []string{"approval"}, sim.OpenStageNames(p.Case))
	})
}

func TestParty_TheMeetingGoesOnIfEnoughCandidatesAreLeft(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		p := DeployParty(w)
		p.Display(append([]string{"赵五"}, PartyCandidates...)...)
		sim.StepTo(p.Case, "meeting")
		p.amend("disqualify", sim.Object{"deceased": []string{"赵五"}}).Must()
		require.Equal(t, []string{"meeting"}, sim.OpenStageNames(p.Case))
		require.NotContains(t, sim.ReadPaper(t, p.Secretary, p.Case, "party.ballot", "李四"), "赵五")
		sim.ReadPaper(t, p.Street, p.Case, "party.reply", "赵五")
	})
}

func TestParty_AnUnseatedSecretaryIsElectedAnewAndTheSeatStaysOpen(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		p := DeployParty(w)
		p.Display(PartyCandidates...)
		p.count(45, 40, 38, 10)
		require.Contains(t, string(p.amend("unseat", sim.Object{"unseated": []string{"李四"}}).Body), "李四未当选")
		p.amend("unseat", sim.Object{"unseated": []string{"丁一"}}).Must()
		require.Equal(t, []string{"session"}, sim.OpenStageNames(p.Case))
		require.False(t, sim.SendAnswer(p.Case, "session", procedure.Submit, sim.Reply{
			Form:   sim.Object{"secretary": "丁一"},
			Attach: true,
		}).OK())

		sim.SendAnswer(p.Case, "session", procedure.Submit, sim.Reply{
			Form:   sim.Object{"secretary": "于二"},
			Attach: true,
		}).Must()
		sim.SendAnswer(p.Case, "approval", procedure.Agree, sim.Reply{}).Must()
		sim.RequireWords(t, sim.NoticeTexts(p.Case, "result")[0], "委员：于二、王三；书记：于二", "名额空缺：丁一（经纪委核实）")
		sim.ReadPaper(t, p.Street, p.Case, "party.reply", "丁一（经纪委核实）当选后不列入委员会")
		sim.RequireWords(t, p.Case.Case.Result, "应选 3 人，当选 2 人")
	})
}

func TestParty_AForgottenDeputyIsAddedWhereTheSecretaryWasEntered(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		p := DeployParty(w)
		p.Display(PartyCandidates...)
		votes := PartyVotes(45, 40, 38, 10)
		sim.StepTo(p.Case, "meeting")
		meeting := sim.Object{"held": w.Today(), "due": 50, "present": 50, "issued": 50, "returned": 50, "votes": votes}
		sim.SendAnswer(p.Case, "meeting", procedure.Submit, sim.Reply{Form: meeting, Attach: true}).Must()
		p.Recheck(votes).Must()
		sim.SendAnswer(p.Case, "session", procedure.Submit, sim.Reply{
			Form:   sim.Object{"secretary": "于二"},
			Attach: true,
		}).Must()

		sim.Correct(p.Case, p.Secretary, sim.Object{"deputies": []string{"王三"}}).Must()
		sim.ConfirmCorrection(p.Case)

		require.Equal(t, []any{"王三"}, p.Form()["deputies"])
	})
}

func TestParty_ASecretaryWhoWasEnteredByMistakeNeedsNoSuccessor(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		p := DeployParty(w)
		p.Display(PartyCandidates...)
		votes := PartyVotes(45, 40, 38, 10)
		sim.StepTo(p.Case, "meeting")
		meeting := sim.Object{"held": w.Today(), "due": 50, "present": 50, "issued": 50, "returned": 50, "votes": votes}
		sim.SendAnswer(p.Case, "meeting", procedure.Submit, sim.Reply{Form: meeting, Attach: true}).Must()
		p.Recheck(votes).Must()
		sim.SendAnswer(p.Case, "session", procedure.Submit, sim.Reply{
			Form:   sim.Object{"secretary": "于二"},
			Attach: true,
		}).Must()
		p.amend("unseat", sim.Object{"unseated": []string{"于二"}}).Must()
		require.Equal(t, []string{"session"}, sim.OpenStageNames(p.Case))

		sim.Correct(p.Case, p.Secretary, sim.Object{"secretary": "王三"}).Must()
		sim.ConfirmCorrection(p.Case)

		require.Equal(t, []string{"approval"}, sim.OpenStageNames(p.Case))
	})
}

func TestParty_NoCandidateIsRemovedWhileTheCountIsRegisteredAgain(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		p := DeployParty(w)
		p.Display(PartyCandidates...)
		p.meet(PartyVotes(45, 40, 10, 38)).Must()
		sim.SendAnswer(p.Case, "recheck", procedure.Object, sim.Reply{Opinion: "王三和李四的票登反了。"}).Must()
		require.Contains(t, string(p.amend("disqualify", sim.Object{"unfit": []string{"于二"}}).Body), "党员大会已投票")
	})
}

func TestParty_ARulingThatLeavesASeatOpenBringsAFurtherMeeting(t *testing.T) {
	untilRefill := func(w *sim.World) (ScriptedParty, func(sim.Object) *sim.Response) {
		p := DeployParty(w)
		p.Display(PartyCandidates...)
		sim.StepTo(p.Case, "meeting")
		first := partyMeeting{Due: 50, Present: 46, Issued: 46, Returned: 46, Votes: PartyVotes(45, 40, 25, 12)}

		form := sim.Object{
			"held":     w.Today(),
			"due":      50,
			"present":  46,
			"issued":   46,
			"returned": 46,
			"votes":    first.Votes,
		}

		sim.SendAnswer(p.Case, "meeting", procedure.Submit, sim.Reply{Form: form, Attach: true}).Must()
		sim.SendAnswer(p.Case, "recheck", procedure.Agree, sim.Reply{Form: sim.Object{"second": first.secondEntry()}}).
			Must()
		sim.SendAnswer(p.Case, "base", procedure.Object, sim.Reply{Opinion: "以应到会计算。"}).Must()
		require.Equal(t, []string{"refill"}, sim.OpenStageNames(p.Case))
		return p, func(form sim.Object) *sim.Response {
			form["runoff_held"], form["runoff_present"] = w.Today(), 46
			return sim.SendAnswer(p.Case, "refill", procedure.Submit, sim.Reply{Form: form, Attach: true})
		}
	}

	approve := func(p ScriptedParty) {
		sim.SendAnswer(p.Case, "session", procedure.Submit, sim.Reply{
			Form:   sim.Object{"secretary": "丁一"},
			Attach: true,
		}).Must()
		sim.SendAnswer(p.Case, "approval", procedure.Agree, sim.Reply{}).Must()
	}

	t.Run("it elects", func(t *testing.T) {
		sim.Story(t, func(w *sim.World) {
			p, refill := untilRefill(w)
			vote := func(votes ...partyVote) *sim.Response {
				return refill(sim.Object{"runoff_issued": 46, "runoff_returned": 46, "refill": votes})
			}
			require.Contains(t, string(vote(partyVote{"王三", 25}, partyVote{"李四", 20}).Body), "尚有 1 个名额未选出")
			require.Contains(t, string(vote(partyVote{"丁一", 30}).Body), "丁一已当选")

			later := partyMeeting{
				Due:      50,
				Present:  46,
				Issued:   46,
				Returned: 46,
				Votes:    []partyVote{{"王三", 16}, {"李四", 30}},
			}

			vote(later.Votes...).Must()
			sim.SendAnswer(p.Case, "runoff_recheck", procedure.Agree, sim.Reply{
				Form: sim.Object{"second": later.secondEntry()},
			}).Must()
			approve(p)
			sim.RequireWords(t, sim.NoticeTexts(p.Case, "result")[0], "委员：丁一、于二、李四")
			sim.RequireWords(t, p.Case.Case.Result, "应选 3 人，当选 3 人")
			sim.ReadPaper(t, p.Street, p.Case, "party.report", "对缺额的再次投票", "李四 30 票")
		})
	})

	t.Run("it agrees to fewer seats", func(t *testing.T) {
		sim.Story(t, func(w *sim.World) {
			p, refill := untilRefill(w)
			require.Contains(t, string(refill(sim.Object{"refill_fewer": 10}).Body), "尚有 1 个名额未选出")
			refill(sim.Object{"refill_fewer": 40}).Must()
			approve(p)
			sim.ReadPaper(t, p.Street, p.Case, "party.report", "经到会的 40 人同意", "发出选票 46 张")
		})
	})
}

func TestParty_AFailedMeetingIsExplainedAndTheResultNamesTheVotes(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		p := DeployParty(w)
		p.Display(PartyCandidates...)
		sim.StepTo(p.Case, "meeting")
		few := sim.Object{
			"held":     w.Today(),
			"due":      50,
			"present":  39,
			"issued":   39,
			"returned": 39,
			"votes":    PartyVotes(30, 30, 30, 5),
		}
		sim.SendAnswer(p.Case, "meeting", procedure.Submit, sim.Reply{Form: few, Attach: true}).Must()
		sim.RequireWords(t, FindingTexts(sim.TaskAs(p.Case, p.Secretary, "meeting").Brief.Findings)[0],
			"应到 50 人，实到 39 人：到会人数不足")

		p.count(40, 45, 38, 10)
		sim.SendAnswer(p.Case, "approval", procedure.Agree, sim.Reply{}).Must()
		sim.RequireWords(t, sim.NoticeTexts(p.Case, "result")[0], "应到会 50 人，实到会 50 人", "于二 45 票、丁一 40 票")
	})
}
