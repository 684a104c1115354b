package elections

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/domain/document/documenttest"
	"gongzhi/internal/notify"
	"gongzhi/procedure"
	"gongzhi/test/sim"
)

// printedResultNotice returns the election's last result notice as it is printed today.
func (e *scriptedElection) printedResultNotice() string {
	var id string
	for _, n := range sim.EventsOf[procedure.Posted](e.Case, procedure.NoticePosted) {
		if n.Value.What == "result" {
			id = n.Value.Notice
		}
	}
	return documenttest.TextOf(e.t,
		e.street.Get("/documents/notice/docx?case="+e.Number+"&id="+id[len(e.Number)+1:]).Must().Body)
}

func TestPapers_StateOneResultAfterARecountThatFollowsTheFiling(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilPoll("一站")
		e.vote(850, winnersBut("委丙", 60))
		e.do(e.street, "review", "agree", nil)
		require.NotContains(t, e.paper("report", "", "委员委乙")+e.printedResultNotice(), "更正")

		complaint := e.complain(sim.Object{"ballot": 1})
		complaint.do(e.street, "decide", "recount", nil)
		complaint.do(e.street, "recount", "reseat", nil)
		form := sim.Object{"reseated": []sim.Object{{"announced": "委乙", "winner": "委丙", "votes": 590}}}
		sim.SendAnswer(complaint.Case, "reseat", procedure.Submit, sim.Reply{By: e.street, Form: form, Attach: true}).
			Must()

		report := e.paper("report", "", "结果后来有变动", "委员委丙", "委丙 | 60 | — | — | 重新清点得 590 票，更正以后当选", "票数有误，更正以后没有当选")
		require.NotRegexp(t, "(结果：|至此当选：).*委乙", report)
		const note = "更正：委丙当选，委乙没有当选。本公告与此不一致的内容不再有效。"
		require.Contains(t, e.printedResultNotice(), note)
		require.NotContains(t, e.paper("certificates", "", "委丙："), "委乙")
		require.NotContains(t, e.paper("filing", "", "委员 | 委丙"), "| 委乙")
		require.NotContains(t, e.paper("handover", ""), "委乙")
	})
}

func TestPapers_NameNoWinnerWhoseElectionIsVoid(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilFiled()
		chair := sim.Object{"scope": "offices", "offices": []string{"chair"}, "ground": "count", "reason": "经查属实"}
		e.another(e.street, "election-void", e.about(nil)).do(e.street, "annul", "submit", chair)
		report := e.paper("report", "", "结果后来有变动", "主甲 | 600 | — | — | 当选无效", "至此当选：副主任副甲")
		require.NotContains(t, report, "主甲当选")
		require.Contains(t, e.printedResultNotice(), "主甲的当选已于")
	})
}

func TestPapers_TheFilingFormShowsEveryRemoval(t *testing.T) {
	t.Run("a nominee withdraws", func(t *testing.T) {
		scriptElection(t, func(e *scriptedElection) {
			e.untilNomination()
			e.untilFinal(scriptedPeople(append([]string{"委己"}, scriptedNames...)...))
			e.submit("final", sim.Object{"withdrawn": []string{"委己"}})
			e.fromPlaceToReview()
			require.NotContains(t, e.paper("filing", "", "委己（委员）：本人退出，2026年11月16日"), "公布时是")
		})
	})
	t.Run("voters are struck off", func(t *testing.T) {
		scriptElection(t, func(e *scriptedElection) {
			e.untilNominationOnRoll("李明", "王芳", "张强")
			e.W.Advance(e.W.Now().Add(time.Hour))
			strike := func(numbers ...string) string {
				e.organiser.Post("/elections/"+e.Number+"/roll/corrections",
					sim.Object{"strike": numbers, "why": "迁出"}).Must()
				e.W.Advance(e.W.Now().Add(time.Hour))
				return strings.Join(sim.MessagesOf(e.street, notify.Copied), "")
			}
			require.NotContains(t, strike("00001"), "除名")
			e.untilFinal(scriptedPeople(scriptedNames...))
			require.Contains(t, strike("00002", "00003"), "已经除名 3 人，现有 8 人")
			e.submit("final", sim.Object{})
			e.place("一站")
			e.to("2026-11-22")
			e.electOnRoll()
			filing := e.paper("filing", "", "公布时是 11 人，计票时是 8 人", "公布以后除名 3 人")
			require.NotContains(t, filing, "李明", "the roll is guarded, and this paper is not")
		})
	})
}

func TestAPartyMeetingIsExpectedOnItsPlannedDay(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		secretary := e.W.Appoint(scriptedCommunity, procedure.PartySecretary)
		department := sim.DepartmentsWith(procedure.AdmissionMember)[0]
		e.Case = sim.MustFile(secretary, "party", sim.Object{"term": 5, "day": "2026-12-20", "seats": 3})
		e.do(e.street, "reply", "agree", sim.Object{"departments": []string{department}})
		e.do(secretary, "recommend", "submit", sim.Object{"people": []string{"潘明", "丁明", "葛明", "于明"}})
		e.do(e.W.Appoint(department, procedure.AdmissionMember), "vetting", "agree", nil)
		e.do(e.street, "approve", "agree", nil)
		e.to("2026-10-25")
		require.Equal(t, "2026-12-20", sim.TaskAs(e.Case, secretary, "meeting").Task.Expected)
	})
}
