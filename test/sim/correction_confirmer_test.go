package sim

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/procedure"
)

func pendingCorrection(c *Case, reader *Actor) *cases.CorrectionRecord {
	var view cases.CorrectionsView
	reader.Get("/cases/" + c.Number + "/corrections").Into(&view)
	return view.Pending
}

func TestFinanceReadsTheMarksThatItConfirmsAndNoOthers(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		s.reportWith(7)
		s.award(s.c)
		path, body := "/cases/"+s.c.Number+"/corrections", Object{"values": Object{"sheets": markSheets(70)}, "reason": "抄错了。"}
		s.refused(s.clerk().Post(path, body), "attachment.required")
		sheet := s.clerk().Attach()
		body["files"] = []string{sheet}
		s.clerk().Post(path, body).Must()
		s.w.Observe()

		finance := s.w.whoMayAnswer(openTask(s.c, procedure.ConfirmationStage).Holder)[0]
		pending := pendingCorrection(s.c, finance)
		require.Len(t, pending.Changes, 2)
		mark := pending.Changes[0]
		require.Equal(t, fmt.Sprintf("评分表 · %s · 示例-甲 · 各项的分：7→70", threeJudges[0]["name"]), mark.Title+"："+mark.Was+"→"+mark.Now)
		requireWords(t, fmt.Sprint(pending.Follows.Changes), "1. 示例-乙", "1. 示例-甲")
		require.Equal(t, "确定供应商", pending.Follows.Again[0].Title)
		require.Len(t, pending.Follows.Notices, 1)
		require.Len(t, pending.Attachments, 1)
		require.True(t, finance.Get("/attachments/"+sheet).OK())
		require.NotContains(t, string(finance.Get("/cases/"+s.c.Number).Must().Body), `"marks":"`, "the sheets stay hidden")

		counsel := s.w.Actor(s.street, procedure.StreetCounsel)
		other := pendingCorrection(s.c, counsel)
		require.True(t, len(other.Changes) == 0 && len(other.Attachments) == 0 && other.Follows == nil)
		require.False(t, counsel.Get("/attachments/"+sheet).OK())
		confirmCorrection(s.c)
		require.False(t, finance.Get("/attachments/"+sheet).OK(), "its task has ended")

		s.award(s.c)
		require.NotContains(t, s.paper(s.c, "award_letter", "&id=1-1", "示例-乙", "已作废"), "示例-甲")
		require.NotContains(t, s.paper(s.c, "award_letter", "&id=1-1-2", "示例-甲"), "示例-乙")
	})
}

func TestAReviewerWhoMayNotReadAChangedFieldIsReplaced(t *testing.T) {
	story(t, func(w *World) {
		c, director := fileGrantToPay(t, w)
		roles := confirmingRoles(previewCorrection(c, director, Object{"amount": 800_00, "name": "丁壹"}))
		require.Equal(t, []procedure.Role{procedure.StreetHead}, roles, "the counsel does not read the name")
	})
}

func TestThoseWhoWereHeardAreToldOfACorrectedFee(t *testing.T) {
	admissionStory(t, func(w *World, c *Case) {
		correctAndConfirm(admitUntil(c, "publication"), Object{"fen": 600_000})
		requireWords(t, strings.Join(copyReasons(c), "\n"), "0101征求过意见的这项工作", w.StreetOf("0101")+"征求过意见的这项工作")
	})
}

func TestAnApplicantIsCorrectedInTheHouseholdAndInTheLastDisplay(t *testing.T) {
	const card, otherCard, rightCard = "11010519491231002X", "110105194912310038", "110105194912310046"
	story(t, func(w *World) {
		community := w.Communities[0].Code
		director := only(w, community, procedure.CommunityDirector)
		c := mustFile(director, w.publishBound("subsistence"), Object{
			"applicant": "王桂兰", "community": community, "card": card, "phone": "13900000001", "hardship": "患病。",
			"hukou": []string{director.Attach()}, "mandate": []string{director.Attach()},
			"household": []Object{
				{"name": "王桂兰", "relation": "本人", "card": card, "income": 100_00},
				{"name": "丁一", "relation": "配偶", "card": otherCard, "income": 100_00},
			},
		})
		sendAnswer(c, "intake", "accept", reply{}).Must()
		sendAnswer(c, "means", procedure.Submit, reply{form: Object{"standard": 800_00, "verified": 300_00}, attach: true}).Must()
		correctAndConfirm(c, Object{"applicant": "王桂蓝", "card": rightCard})
		household := requireWords(t, fmt.Sprint(c.Form()["household"]), "王桂蓝", rightCard, "丁一", otherCard)
		require.NotContains(t, household, "王桂兰")
		require.Len(t, noticeTexts(c, "posted"), 2)
		require.Len(t, previewCorrection(c, director, Object{"applicant": "王桂岚"}).Notices, 1)
	})
}

func TestADayThatCanLapseTheCaseIsConfirmed(t *testing.T) {
	story(t, func(w *World) {
		file := strings.Replace(requestOnReceipt, "from: received,", "from: received, lapses: 逾期失效,", 1)
		office := only(w, w.StreetOf(w.Communities[0].Code), procedure.StreetOffice)
		c := mustFile(office, publishFile(t, w, file).Kind, Object{"matter": "预算"})
		sendAnswer(c, "intake", "done", reply{form: Object{"received": w.Today().String()}}).Must()
		correct(c, office, Object{"received": w.Today().AddDays(-60).String()}).Must()
		require.True(t, c.Open())
		head := w.whoMayAnswer(openTask(c, procedure.ConfirmationStage).Holder)[0]
		require.Contains(t, pendingCorrection(c, head).Follows.Findings[0].Message, "随即失效")
		confirmCorrection(c)
		require.Equal(t, procedure.Lapsed, c.Case.State)
	})
}
