package sim

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/procedure/flow"
)

// expandStages gives each stage of a file the usual texts, and opens its list of answers with one that consents.
func expandStages(file string) string {
	return strings.ReplaceAll(file, "USUAL", "does: 办理, undated: 随时, basis: {text: 本区设定, tag: D}, answers: [{answer: agree, label: 同意}")
}

var grantFile = expandStages(`format: 2
name: 补助
summary: 示例事项
prefix: BZ
starts: [community.director]
title: "{matter}"
above: {role: street.head, at: streets}
form:
  - {name: matter, title: 事项, type: text}
  - {name: phone, title: 电话, type: phone}
  - {name: name, title: 姓名, type: text, only: [check]}
  - {name: amount, title: 金额, type: money}
  - {name: urgent, title: 加急, type: yes}
order:
  - {name: check, ask: {title: 初审, who: {role: street.office, at: streets}, USUAL]}}
  - {name: taken, issue: {title: 受理告知书, to: "{name}", text: "{matter}，{amount}。", signed: "{check.unit}"}}
  - {name: row, enter: {register: 补助, fields: [matter, amount, name], state: 已受理, readers: case, key: case}}
  - {name: large, when: [{of: amount, at_least: 500000}], ask: {title: 主任审批, who: {role: street.head, at: streets}, USUAL]}}
  - {name: fast, when: [{of: urgent, is: [yes]}], ask: {title: 加急审批, who: {role: street.head, at: streets}, USUAL]}}
  - {name: vet, ask: {title: 法律审核, who: {role: street.counsel, at: streets}, USUAL]}}
  - {name: told, show: {title: 补助公告, text: "{matter}补助 {amount}。"}}
  - {name: pay, ask: {title: 发放, who: {role: street.party, at: streets}, does: 发放, undated: 随时, basis: {text: 本区设定, tag: D},
      answers: [{answer: paid, label: 已发放, pays: true}]}}
  - {name: file, ask: {title: 归档, who: {role: street.office, at: streets}, USUAL]}}
  - end: {state: completed, text: "已发放 {amount}"}
`)

// fileGrantToPay takes a grant of 700 yuan to its payment.
func fileGrantToPay(t *testing.T, w *World) (*Case, *Actor) {
	director := only(w, w.Communities[0].Code, procedure.CommunityDirector)
	c := mustFile(director, publishFile(t, w, grantFile).Kind, Object{"matter": "修屋顶", "phone": "13900000001", "name": "丁一", "amount": 700_00})
	agreeAt(c, "check", "vet")
	return c, director
}

func agreeAt(c *Case, stages ...string) {
	for _, stage := range stages {
		sendAnswer(c, stage, procedure.Agree, reply{}).Must()
	}
}

func TestACorrectedAmountAsksOnlyTheApprovalThatItAdds(t *testing.T) {
	story(t, func(w *World) {
		c, director := fileGrantToPay(t, w)
		require.Empty(t, previewCorrection(c, director, Object{"phone": "13900000002"}).Confirmers)
		require.False(t, previewCorrection(c, director, Object{"amount": 800_00}).GoesBack, "no condition changes")

		right := Object{"amount": 7000_00}
		preview := previewCorrection(c, director, right)
		require.True(t, preview.GoesBack)
		require.Equal(t, []string{"补办「主任审批」"}, preview.Steps)
		require.Equal(t, []procedure.Role{procedure.StreetCounsel}, confirmingRoles(preview))
		require.Equal(t, []string{"台账「补助」", "《受理告知书》"}, preview.Reissued[:2])
		require.Contains(t, preview.Reissued[2], "的抄送", "to the earlier approver")
		correct(c, director, right).Must()
		confirmCorrection(c)
		require.Equal(t, []string{"large"}, openStageNames(c))
		w.loseEngine()
		agreeAt(c, "large")
		require.Equal(t, []string{"pay"}, openStageNames(c))
		require.Len(t, noticeTexts(c, "told"), 1)
		requireWords(t, noticeTexts(c, procedure.NoticeOfCorrection)[0], "原为：修屋顶补助 700.00 元", "现为：修屋顶补助 7,000.00 元")
		requireWords(t, relief{World: w}.letters(director)["受理告知书"], "7,000.00 元", "本文书替换")

		sendAnswer(c, "pay", "paid", reply{}).Must()
		require.True(t, correct(c, director, Object{"amount": 7001_00}).Says("correction.final"), "it has been paid")
		require.True(t, correct(c, director, Object{"urgent": true}).Says("correction.final"), "an approval before the payment")
		agreeAt(c, "file")
		require.Equal(t, "已发放 7,000.00 元", c.Case.Result)
	})
}

func TestAReviewerOfADefinedCaseDecidesAgain(t *testing.T) {
	story(t, func(w *World) {
		c, director := fileGrantToPay(t, w)
		correct(c, director, Object{"amount": 800_00}).Must()
		sendAnswer(c, procedure.ConfirmationStage, procedure.Reconsider, reply{}).Must()
		confirmCorrection(c)
		require.Equal(t, []string{"vet"}, openStageNames(c))
		agreeAt(c, "vet")
		require.Equal(t, []string{"pay"}, openStageNames(c))
	})
}

func TestLettersAndRowsFollowACorrectionAlsoOfAClosedCase(t *testing.T) {
	story(t, func(w *World) {
		c, director := fileGrantToPay(t, w)
		task := openTask(c, "pay").ID
		correct(c, director, Object{"name": "丁壹", "matter": "修院墙"}).Must()
		confirmCorrection(c)
		require.Equal(t, task, openTask(c, "pay").ID)
		letters := relief{World: w}.letters(director)
		requireWords(t, letters["受理告知书"], "丁壹", "修院墙")
		requireWords(t, letters["受理告知书（已被替换）"], "丁一", "修屋顶")
		register := string(director.Get("/registers/rows?register=补助").Must().Body)
		requireWords(t, register, "修院墙")
		require.NotContains(t, register, "修屋顶")

		sendAnswer(c, "pay", "paid", reply{}).Must()
		agreeAt(c, "file")
		correct(c, director, Object{"name": "丁依"}).Must()
		confirmCorrection(c)
		requireWords(t, relief{World: w}.letters(director)["受理告知书"], "丁依", "修院墙")
	})
}

func TestAUnitCorrectsItsOwnRowAndTheTotalFollows(t *testing.T) {
	story(t, func(w *World) {
		v, a, b := publishFile(t, w, lanesFile), w.Communities[0].Code, w.Communities[1].Code
		office := only(w, w.StreetOf(a), procedure.StreetOffice)
		first, second := only(w, a, procedure.CommunityDirector), only(w, b, procedure.CommunityDirector)
		c := mustFile(office, v.Kind, Object{"matter": "3 号楼", "price": 100, "places": []string{a}})
		done := func(stage string, form Object) { sendAnswer(c, stage, "done", reply{form: form}).Must() }
		done("plan", Object{"gap": 5})
		done("fire", Object{"way": "东侧通道"})
		done("report", Object{"homes": 3, "phone": "13900000001"})
		done("review", nil)
		require.Empty(t, openStageNames(c), "the first period has begun")
		require.True(t, correct(c, office, Object{"places": []string{a, b}}).Says("correction.final"))

		c = mustFile(office, v.Kind, Object{"matter": "4 号楼", "price": 100, "places": []string{a}})
		done("plan", Object{"gap": 5})
		done("fire", Object{"way": "东侧通道"})
		done("report", Object{"homes": 3, "phone": "13900000001"})
		correct(c, office, Object{"places": []string{a, b}}).Must()
		confirmCorrection(c)
		require.ElementsMatch(t, []string{"review", "report"}, openStageNames(c))
		require.Equal(t, b, openTask(c, "report").Holder.Unit)
		done("review", nil)
		done("report", Object{"homes": 6, "phone": "13900000002"})
		task := openTask(c, "review").ID

		rows := func(homes int) Object {
			return Object{"Sets_report": []Object{{"unit": a, "homes": homes, "cost": 300}, {"unit": b, "homes": 6, "cost": 600}}}
		}
		require.True(t, correct(c, second, rows(4)).Says("correction.not_yours"))
		require.False(t, correct(c, second, Object{"Sets_report": []Object{{"unit": b, "homes": 6, "cost": 600}}}).OK())
		correct(c, first, rows(4)).Must()
		confirmCorrection(c)
		correct(c, only(w, w.StreetOf(a), procedure.StreetCounsel), Object{"gap": 6}).Must()
		confirmCorrection(c)
		require.Equal(t, task, openTask(c, "review").ID)
		done("review", nil)
		done("large", nil)
		for _, runs := range []int{20, 30} {
			w.Advance(w.Now().Add(72 * time.Hour))
			done("monthly", Object{"runs": runs})
		}
		require.Equal(t, "6/10/10.00 元/50", c.Case.Result)
	})
}

func TestACorrectedCommunityGetsTheCase(t *testing.T) {
	story(t, func(w *World) {
		file := expandStages(stepsHead + `public: true
order:
  - {name: review, ask: {title: 受理, who: {role: street.office, at: streets}, USUAL]}}
  - {name: visit, ask: {title: 走访, who: {role: community.director, at: communities}, USUAL]}}
  - end: {state: completed, text: 已办结}
`)
		wrong, right := w.Communities[0].Code, w.Communities[1].Code
		c := fileOnline(w, publishFile(t, w, file).Kind, Object{"matter": "路灯", "community": wrong})
		agreeAt(c, "review")
		correct(c, only(w, w.StreetOf(wrong), procedure.StreetOffice), Object{"community": right}).Must()
		confirmCorrection(c)
		require.Equal(t, []string{"visit"}, openStageNames(c))
		require.Equal(t, []string{right, right}, []string{c.Case.Unit, openTask(c, "visit").Holder.Unit})
	})
}

func TestAValueIsFinalOnceALinkedCaseHasTakenIt(t *testing.T) {
	story(t, func(w *World) {
		v, community := publishFile(t, w, strings.Replace(liftByVote, "public: true\n", "", 1)), w.Communities[0].Code
		director := only(w, community, procedure.CommunityDirector)
		c := mustFile(director, v.Kind, Object{"matter": "3 号楼", "community": community})
		sendAnswer(c, "review", "done", reply{}).Must()
		correct(c, director, Object{"matter": "5 号楼"}).Must()
		confirmCorrection(c)
		sendAnswer(c, "vote"+procedure.ChildStartSuffix, flow.FileChild, reply{form: Object{}}).Must()
		require.Equal(t, "是否同意5 号楼加装电梯？", w.Cases[1].Form()["question"])
		refused := correct(c, director, Object{"matter": "6 号楼"})
		require.True(t, refused.Says("correction.final") && refused.mentions(w.Cases[1].Number))
	})
}

func TestAComplaintIsHiddenFromItsCommunityOnceCorrected(t *testing.T) {
	story(t, func(w *World) {
		file := expandStages(strings.Replace(stepsHead, "form: [", "form: [{name: about, title: 反映社区, type: yes}, ", 1) + `public: true
discreet: [{of: about, is: [yes]}]
order:
  - {name: review, ask: {title: 受理, who: {role: street.office, at: streets}, USUAL]}}
  - end: {state: completed, text: 已办结}
`)
		community := w.Communities[0].Code
		director, office := only(w, community, procedure.CommunityDirector), only(w, w.StreetOf(community), procedure.StreetOffice)
		c := fileOnline(w, publishFile(t, w, file).Kind, Object{"matter": "乱收费", "community": community})
		require.True(t, director.Get("/cases/"+c.Number).OK())
		correct(c, office, Object{"about": true}).Must()
		confirmCorrection(c)
		require.False(t, director.Get("/cases/"+c.Number).OK())
		agreeAt(c, "review")
		require.Equal(t, procedure.Completed, c.Case.State)
	})
}

func TestAHouseholdIsCorrectedAfterItsAcceptance(t *testing.T) {
	cards := []string{"11010519491231002X", "110105194912310038", "110105194912310046", "110105194912310054"}
	household := func(n int) (rows []Object) {
		for i, card := range cards[:n] {
			rows = append(rows, Object{"name": partyCandidates[i], "relation": "其他", "card": card, "income": 100_00})
		}
		return rows
	}
	story(t, func(w *World) {
		kind, community := w.publishBound("subsistence"), w.Communities[0].Code
		director := only(w, community, procedure.CommunityDirector)
		form := func(members []Object) Object {
			return Object{"applicant": "丁一", "community": community, "card": cards[0], "phone": "13900000001", "household": members,
				"hardship": "患病。", "hukou": []string{director.Attach()}, "mandate": []string{director.Attach()}}
		}
		warns := func(members []Object) bool {
			return director.Post("/procedures/"+string(kind)+"/check", Object{"form": form(members)}).Must().mentions("form.unlisted")
		}
		require.Equal(t, []bool{true, false}, []bool{warns(household(2)[1:]), warns(household(2))})
		investigate := func(c *Case) {
			sendAnswer(c, "means", procedure.Submit, reply{form: Object{"standard": 800_00, "verified": 300_00}, attach: true}).Must()
		}

		c := mustFile(director, kind, form(household(3)))
		sendAnswer(c, "intake", "accept", reply{}).Must()
		investigate(c)
		require.Equal(t, []string{"重新公示《最低生活保障审核公示》"}, previewCorrection(c, director, Object{"household": household(4)}).Reissued)
		correct(c, director, Object{"household": household(4)}).Must()
		confirmCorrection(c)
		requireWords(t, noticeTexts(c, "posted")[1], "共 4 人", "2,900.00 元")
		w.Advance(w.Now().AddDate(0, 0, 18))
		require.Equal(t, []string{"confirm"}, openStageNames(c))

		sendAnswer(c, "confirm", "again", reply{opinion: "有一人已经迁出。"}).Must()
		sendAnswer(c, "means", "members", reply{opinion: "有一人已经迁出。"}).Must()
		application := wholeForm(c, Object{"household": household(3)})
		for _, found := range []string{"standard", "verified", "threshold", "grant"} {
			delete(application, found)
		}
		sendAnswer(c, "members", procedure.Submit, reply{form: application}).Must()
		investigate(c)
		requireWords(t, noticeTexts(c, "posted")[2], "共 3 人", "2,100.00 元")
	})
}

const requestOnReceipt = `format: 4
name: 信息公开
summary: 示例事项
prefix: GK
starts: [street.office]
title: "{matter}"
above: {role: street.head, at: initiator}
form: [{name: matter, title: 事项, type: text}, {name: received, title: 收到的日期, type: date, happened: by_today, at: intake}]
clocks: [{name: total, title: 答复期限, from: received, within: [{n: 20, unit: workday}], basis: &law {text: 政府信息公开条例第三十三条, tag: X}}]
order:
  - clock: {do: start, clock: total}
  - {name: intake, ask: &stage {title: 登记, does: 办理, who: {role: street.office, at: initiator}, on: total, basis: *law, answers: [{answer: done, label: 办完}]}}
  - {name: draft, ask: {<<: *stage, title: 答复}}
  - end: {state: completed, text: 已答复}
`

func TestAClockCountsFromTheDayOfReceipt(t *testing.T) {
	story(t, func(w *World) {
		entered := calendar.Date{Year: 2026, Month: 9, Day: 7}
		w.Advance(entered.Start().Add(10 * time.Hour))
		require.Equal(t, entered, w.Today())
		office := only(w, w.StreetOf(w.Communities[0].Code), procedure.StreetOffice)
		c := mustFile(office, publishFile(t, w, requestOnReceipt).Kind, Object{"matter": "预算"})
		due := func() string { return c.OpenTasks()[0].Day }
		require.Equal(t, "2026-10-10", due())
		sendAnswer(c, "intake", "done", reply{form: Object{"received": "2026-09-01"}}).Must()
		require.Equal(t, "2026-09-29", due())
		correct(c, office, Object{"received": "2026-09-02"}).Must()
		require.Equal(t, "2026-09-30", due())
	})
}
