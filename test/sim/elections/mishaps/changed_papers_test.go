package mishaps

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/document/documenttest"
	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/test/filetest"
	"gongzhi/test/sim"
	"gongzhi/test/sim/elections"
)

// printedResultNotice returns the election's last result notice as it is printed today.
func printedResultNotice(e *elections.ScriptedElection) string {
	var id string
	for _, n := range sim.EventsOf[procedure.Posted](e.Case, procedure.NoticePosted) {
		if n.Value.What == "result" {
			id = n.Value.Notice
		}
	}
	return documenttest.TextOf(e.T,
		e.Street.Get("/documents/notice/docx?case="+e.Number+"&id="+id[len(e.Number)+1:]).Must().Body)
}

// requireNotedResult holds that every place that shows the election's stored result matches a pattern without spaces.
func requireNotedResult(e *elections.ScriptedElection, pattern string) {
	var page cases.CaseDetail
	e.Street.Get("/cases/" + e.Number).Into(&page)
	var list record.Page[record.Case]
	e.Street.Get("/cases?kind=" + string(page.Case.Kind)).Into(&list)
	rows, err := filetest.OpenWorkbook(e.T, e.Street.Get("/cases.xlsx").Must().Body).GetRows("办件")
	require.NoError(e.T, err)

	for where, text := range map[string]string{
		"days":     string(e.Street.Get("/cases/" + e.Number + "/days").Must().Body),
		"page":     page.Case.NotedResult(),
		"sentence": page.Sentence.Text,
		"list":     list.Items[0].NotedResult(),
		"workbook": fmt.Sprint(rows),
		"approval": documenttest.TextOf(e.T, e.Street.Get("/documents/approval/docx?case="+e.Number).Must().Body),
	} {
		require.Regexp(e.T, pattern, strings.Join(strings.Fields(text), ""), where)
	}
}

func TestPapers_StateOneResultAfterARecountThatFollowsTheFiling(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilPoll("一站")
		e.Vote(850, elections.WinnersBut("委丙", 60))
		e.Do(e.Street, "review", "agree", nil)
		require.NotContains(t, e.Paper("report", "", "委员委乙")+printedResultNotice(e), "更正")

		e.HandOver()
		e.To("2026-11-25")
		complaint := e.Complain(sim.Object{"ballot": 1})
		complaint.Do(e.Street, "decide", "recount", nil)
		complaint.Do(e.Street, "recount", "reseat", nil)
		form := sim.Object{"reseated": []sim.Object{{"announced": "委乙", "winner": "委丙", "votes": 590}}}
		sim.SendAnswer(complaint.Case, "reseat", procedure.Submit, sim.Reply{By: e.Street, Form: form, Attach: true}).
			Must()

		report := e.Paper("report", "", "结果公布后有变动", "委员委丙", "委丙 | 60 | — | — | 重新清点得 590 票，更正后当选", "票数有误，更正后未当选")
		require.NotRegexp(t, "(结果：|累计当选：).*委乙", report)
		const note = "更正：委丙得590票，当选，委乙未当选。本公告与此不一致的内容不再有效。"
		require.Contains(t, printedResultNotice(e), note)
		certificates := e.Paper("certificates", "", "委丙：")
		require.NotContains(t, certificates, "委乙")
		require.Equal(t, 1, strings.Count(certificates, "2026年11月25日"), "only the new certificate bears that day")
		filing := e.Paper("filing", "", "委员 | 委丙", "原结果已于2026年11月22日（周日）备案")
		require.NotRegexp(t, `\| 委乙|予以备案`, filing)
		require.Regexp(t, `选举委员会（盖章）\s*2026年11月25日`, filing)
		require.NotContains(t, e.Paper("handover", ""), "委乙")

		require.Subset(t, e.Cells("计票", "姓名", "赞成票", "当选", "说明"), [][]string{
			{"委丙", "590", "当选", "重新清点得 590 票，更正后当选"},
			{"委乙", "650", "", "票数有误，更正后未当选"},
		})
		require.NotRegexp(t, "委乙(、|当选)", e.Board().Ballots[0].Result.Text)
		void := e.Another(e.Street, "election-void", e.About(nil))
		brief := sim.TaskAs(void.Case, e.Street, "annul").Brief
		require.Contains(t, fmt.Sprint(brief.Tables[0]), "委丙 590")
		require.NotContains(t, fmt.Sprint(brief.Tables[0]), "委乙")

		void.Do(e.Street, "annul", "submit", sim.Object{"scope": "whole", "ground": "count", "reason": "经查属实"})
		require.Equal(t, "变更后的结果：选举无效", sim.TaskAs(void.Case, e.Street, "repeat").Brief.Headline)
		require.Equal(t, "当选无效", e.Board().Ballots[0].Result.Offices[0].Votes[0].Ruled)
		requireNotedResult(e, "当选5人。以上为办结时的记录。.*委丙得590票.*本次选举已于.*认定无效")
		require.NotContains(t, e.ResidentsPage(), "查看重新选举的公告")
		again := void.RepeatOn("2026-12-13")
		require.Contains(t, e.ResidentsPage(), `href="/gs/`+again.Number+`"`)
	})
}

func TestPapers_NameNoWinnerWhoseElectionIsVoid(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilFiled()
		chair := sim.Object{"scope": "offices", "offices": []string{"chair"}, "ground": "count", "reason": "经查属实"}
		e.Another(e.Street, "election-void", e.About(nil)).Do(e.Street, "annul", "submit", chair)
		report := e.Paper("report", "", "结果公布后有变动", "主甲 | 600 | — | — | 当选无效", "累计当选：副主任副甲")
		require.NotContains(t, report, "主甲当选")
		require.Contains(t, printedResultNotice(e), "主甲的当选已于")
	})
}

func TestPapers_TheFilingFormShowsEveryRemoval(t *testing.T) {
	t.Run("a nominee withdraws", func(t *testing.T) {
		elections.ScriptElection(t, func(e *elections.ScriptedElection) {
			e.UntilNomination()
			e.UntilFinal(elections.ScriptedPeople(append([]string{"委己"}, elections.ScriptedNames...)...))
			e.TryFinal(sim.Object{"withdrawn": []string{"委己"}}).Must()
			e.ElectWinners()
			require.NotContains(t, e.Paper("filing", "", "委己（委员）：本人退出，2026年11月16日"), "公布时为")
		})
	})
	t.Run("voters are struck off", func(t *testing.T) {
		elections.ScriptElection(t, func(e *elections.ScriptedElection) {
			e.UntilNominationOnRoll("李明", "王芳", "张强")
			e.W.Advance(e.W.Now().Add(time.Hour))
			strike := func(numbers ...string) string {
				e.Organiser.Post("/elections/"+e.Number+"/roll/corrections",
					sim.Object{"strike": numbers, "why": "迁出"}).Must()
				e.W.Advance(e.W.Now().Add(time.Hour))
				return strings.Join(sim.MessagesOf(e.Street, notify.Copied), "")
			}
			require.NotContains(t, strike("00001"), "除名")
			e.UntilFinal(elections.ScriptedPeople(elections.ScriptedNames...))
			require.Contains(t, strike("00002", "00003"), "已除名 3 人，现有 8 人")
			added := []sim.Object{{"name": "陈一", "id": "990101196103020011", "group": "1组", "kind": "local"}}
			e.Organiser.Post("/elections/"+e.Number+"/roll/corrections", sim.Object{"add": added, "why": "漏登"}).Must()
			e.W.Observe()
			e.PublishFinal("一站")
			e.To("2026-11-22")
			e.ElectOnRoll()
			filing := e.Paper("filing", "", "公布时为 11 人，计票时为 9 人", "公布后除名 3 人", "公布后补登 1 人")
			require.NotContains(t, filing, "李明", "the roll is guarded, and this paper is not")
		})
	})
}

func TestAPartyMeetingIsExpectedOnItsPlannedDay(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		secretary := e.W.Appoint(elections.ScriptedCommunity, procedure.PartySecretary)
		office := e.W.Appoint(e.Street.Unit, procedure.StreetParty)
		department := sim.DepartmentsWith(procedure.AdmissionMember)[0]
		e.Case = sim.MustFile(secretary, "party", sim.Object{"term": 5, "day": "2026-12-20", "seats": 3})
		e.Do(office, "reply", "agree", sim.Object{"departments": []string{department}})
		e.Do(secretary, "recommend", "submit", sim.Object{"people": []string{"潘明", "丁明", "葛明", "于明"}})
		e.Do(e.W.Appoint(department, procedure.AdmissionMember), "vetting", "agree", nil)
		e.Do(office, "approve", "agree", nil)
		e.To("2026-10-25")
		require.Equal(t, "2026-12-20", sim.TaskAs(e.Case, secretary, "meeting").Task.Expected)
	})
}
