package definitions

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/test/sim"
)

var grantFile = sim.ExpandStages(`format: 2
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
func fileGrantToPay(t *testing.T, w *sim.World) (*sim.Case, *sim.Actor) {
	director := sim.AppointOnly(w, w.Communities[0].Code, procedure.CommunityDirector)
	c := sim.MustFile(director, sim.PublishFile(t, w, grantFile).Kind, sim.Object{
		"matter": "修屋顶",
		"phone":  "13900000001",
		"name":   "丁一",
		"amount": 700_00,
	})
	sim.AgreeAt(c, "check", "vet")
	return c, director
}

func TestACorrectedAmountAsksOnlyTheApprovalThatItAdds(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		c, director := fileGrantToPay(t, w)
		require.Empty(t, sim.PreviewCorrection(c, director, sim.Object{"phone": "13900000002"}).Confirmers)
		require.False(t, sim.PreviewCorrection(c, director, sim.Object{"amount": 800_00}).GoesBack,
			"no condition changes")

		right := sim.Object{"amount": 7000_00}
		preview := sim.PreviewCorrection(c, director, right)
		require.True(t, preview.GoesBack)
		require.Equal(t, []string{"补办「主任审批」"}, preview.Steps)
		require.Equal(t, []procedure.Role{procedure.StreetCounsel}, sim.ConfirmingRoles(preview))
		require.Equal(t, []string{"台账「补助」", "《受理告知书》"}, preview.Reissued[:2])
		require.Contains(t, preview.Reissued[2], "的抄送", "to the earlier approver")
		sim.Correct(c, director, right).Must()
		sim.ConfirmCorrection(c)
		require.Equal(t, []string{"large"}, sim.OpenStageNames(c))
		w.LoseEngine()
		sim.AgreeAt(c, "large")
		require.Equal(t, []string{"pay"}, sim.OpenStageNames(c))
		require.Len(t, sim.NoticeTexts(c, "told"), 1)
		sim.RequireWords(t, sim.NoticeTexts(c, procedure.NoticeOfCorrection)[0], "原为：修屋顶补助 700.00 元",
			"现为：修屋顶补助 7,000.00 元")
		sim.RequireWords(t, relief{World: w}.letters(director)["受理告知书"], "7,000.00 元", "本文书替换")

		sim.SendAnswer(c, "pay", "paid", sim.Reply{}).Must()
		require.True(t, sim.Correct(c, director, sim.Object{"amount": 7001_00}).Says("correction.final"),
			"it has been paid")
		require.True(t, sim.Correct(c, director, sim.Object{"urgent": true}).Says("correction.final"),
			"an approval before the payment")
		sim.AgreeAt(c, "file")
		require.Equal(t, "已发放 7,000.00 元", c.Case.Result)
	})
}

func TestAReviewerOfADefinedCaseDecidesAgain(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		c, director := fileGrantToPay(t, w)
		sim.Correct(c, director, sim.Object{"amount": 800_00}).Must()
		sim.SendAnswer(c, procedure.ConfirmationStage, procedure.Reconsider, sim.Reply{}).Must()
		sim.ConfirmCorrection(c)
		require.Equal(t, []string{"vet"}, sim.OpenStageNames(c))
		sim.AgreeAt(c, "vet")
		require.Equal(t, []string{"pay"}, sim.OpenStageNames(c))
	})
}

func TestLettersAndRowsFollowACorrectionAlsoOfAClosedCase(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		c, director := fileGrantToPay(t, w)
		task := sim.OpenTask(c, "pay").ID
		sim.Correct(c, director, sim.Object{"name": "丁壹", "matter": "修院墙"}).Must()
		sim.ConfirmCorrection(c)
		require.Equal(t, task, sim.OpenTask(c, "pay").ID)
		letters := relief{World: w}.letters(director)
		sim.RequireWords(t, letters["受理告知书"], "丁壹", "修院墙")
		sim.RequireWords(t, letters["受理告知书（已被替换）"], "丁一", "修屋顶")
		register := string(director.Get("/registers/rows?register=补助").Must().Body)
		sim.RequireWords(t, register, "修院墙")
		require.NotContains(t, register, "修屋顶")

		sim.SendAnswer(c, "pay", "paid", sim.Reply{}).Must()
		sim.AgreeAt(c, "file")
		sim.Correct(c, director, sim.Object{"name": "丁依"}).Must()
		sim.ConfirmCorrection(c)
		sim.RequireWords(t, relief{World: w}.letters(director)["受理告知书"], "丁依", "修院墙")
	})
}

func TestAUnitCorrectsItsOwnRowAndTheTotalFollows(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		v := sim.PublishFile(t, w, lanesFile)
		a := w.Communities[0].Code
		b := w.Communities[1].Code
		office := sim.AppointOnly(w, w.StreetOf(a), procedure.StreetOffice)
		first := sim.AppointOnly(w, a, procedure.CommunityDirector)
		second := sim.AppointOnly(w, b, procedure.CommunityDirector)
		c := sim.MustFile(office, v.Kind, sim.Object{"matter": "3 号楼", "price": 100, "places": []string{a}})
		done := func(stage string, form sim.Object) { sim.SendAnswer(c, stage, "done", sim.Reply{Form: form}).Must() }
		done("plan", sim.Object{"gap": 5})
		done("fire", sim.Object{"way": "东侧通道"})
		done("report", sim.Object{"homes": 3, "phone": "13900000001"})
		done("review", nil)
		require.Empty(t, sim.OpenStageNames(c), "the first period has begun")
		require.True(t, sim.Correct(c, office, sim.Object{"places": []string{a, b}}).Says("correction.final"))

		c = sim.MustFile(office, v.Kind, sim.Object{"matter": "4 号楼", "price": 100, "places": []string{a}})
		done("plan", sim.Object{"gap": 5})
		done("fire", sim.Object{"way": "东侧通道"})
		done("report", sim.Object{"homes": 3, "phone": "13900000001"})
		sim.Correct(c, office, sim.Object{"places": []string{a, b}}).Must()
		sim.ConfirmCorrection(c)
		require.ElementsMatch(t, []string{"review", "report"}, sim.OpenStageNames(c))
		require.Equal(t, b, sim.OpenTask(c, "report").Holder.Unit)
		done("review", nil)
		done("report", sim.Object{"homes": 6, "phone": "13900000002"})
		task := sim.OpenTask(c, "review").ID

		rows := func(homes int) sim.Object {
			return sim.Object{
				"Sets_report": []sim.Object{
					{"unit": a, "homes": homes, "cost": 300},
					{"unit": b, "homes": 6, "cost": 600},
				},
			}
		}
		require.True(t, sim.Correct(c, second, rows(4)).Says("correction.not_yours"))
		require.False(t,
			sim.Correct(c, second, sim.Object{"Sets_report": []sim.Object{{"unit": b, "homes": 6, "cost": 600}}}).OK())
		sim.Correct(c, first, rows(4)).Must()
		sim.ConfirmCorrection(c)
		sim.Correct(c, sim.AppointOnly(w, w.StreetOf(a), procedure.StreetCounsel), sim.Object{"gap": 6}).Must()
		sim.ConfirmCorrection(c)
		require.Equal(t, task, sim.OpenTask(c, "review").ID)
		done("review", nil)
		done("large", nil)
		for _, runs := range []int{20, 30} {
			w.Advance(w.Now().Add(72 * time.Hour))
			done("monthly", sim.Object{"runs": runs})
		}
		require.Equal(t, "6/10/10.00 元/50", c.Case.Result)
	})
}

func TestACorrectedCommunityGetsTheCase(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		file := sim.ExpandStages(stepsHead + `public: true
order:
  - {name: review, ask: {title: 受理, who: {role: street.office, at: streets}, USUAL]}}
  - {name: visit, ask: {title: 走访, who: {role: community.director, at: communities}, USUAL]}}
  - end: {state: completed, text: 已办结}
`)
		wrong, right := w.Communities[0].Code, w.Communities[1].Code
		c := FileOnline(w, sim.PublishFile(t, w, file).Kind, sim.Object{"matter": "路灯", "community": wrong})
		sim.AgreeAt(c, "review")
		sim.Correct(c, sim.AppointOnly(w, w.StreetOf(wrong), procedure.StreetOffice), sim.Object{"community": right}).
			Must()
		sim.ConfirmCorrection(c)
		require.Equal(t, []string{"visit"}, sim.OpenStageNames(c))
		require.Equal(t, []string{right, right}, []string{c.Case.Unit, sim.OpenTask(c, "visit").Holder.Unit})
	})
}

func TestAValueIsFinalOnceALinkedCaseHasTakenIt(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		v := sim.PublishFile(t, w, strings.Replace(LiftByVote, "public: true\n", "", 1))
		community := w.Communities[0].Code
		director := sim.AppointOnly(w, community, procedure.CommunityDirector)
		c := sim.MustFile(director, v.Kind, sim.Object{"matter": "3 号楼", "community": community})
		sim.SendAnswer(c, "review", "done", sim.Reply{}).Must()
		sim.Correct(c, director, sim.Object{"matter": "5 号楼"}).Must()
		sim.ConfirmCorrection(c)
		sim.SendAnswer(c, "vote"+procedure.ChildStartSuffix, flow.FileChild, sim.Reply{Form: sim.Object{}}).Must()
		require.Equal(t, "是否同意5 号楼加装电梯？", w.Cases[1].Form()["question"])
		refused := sim.Correct(c, director, sim.Object{"matter": "6 号楼"})
		require.True(t, refused.Says("correction.final") && refused.Mentions(w.Cases[1].Number))
	})
}

func TestAComplaintIsHiddenFromItsCommunityOnceCorrected(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		file := sim.ExpandStages(strings.Replace(stepsHead, "form: [",
			"form: [{name: about, title: 反映社区, type: yes}, ", 1) +
			`public: true
discreet: [{of: about, is: [yes]}]
order:
  - {name: review, ask: {title: 受理, who: {role: street.office, at: streets}, USUAL]}}
  - end: {state: completed, text: 已办结}
`)

		community := w.Communities[0].Code
		director := sim.AppointOnly(w, community, procedure.CommunityDirector)
		office := sim.AppointOnly(w, w.StreetOf(community), procedure.StreetOffice)
		c := FileOnline(w, sim.PublishFile(t, w, file).Kind, sim.Object{"matter": "乱收费", "community": community})
		require.True(t, director.Get("/cases/"+c.Number).OK())

		sim.Correct(c, office, sim.Object{"about": true}).Must()
		sim.ConfirmCorrection(c)
		require.False(t, director.Get("/cases/"+c.Number).OK())
		sim.AgreeAt(c, "review")
		require.Equal(t, procedure.Completed, c.Case.State)
	})
}

func TestAHouseholdIsCorrectedAfterItsAcceptance(t *testing.T) {
	cards := []string{"11010519491231002X", "110105194912310038", "110105194912310046", "110105194912310054"}
	names := []string{"丁一", "于二", "王三", "李四"}
	household := func(n int) (rows []sim.Object) {
		for i, card := range cards[:n] {
			rows = append(rows, sim.Object{"name": names[i], "relation": "其他", "card": card, "income": 100_00})
		}
		return rows
	}
	sim.Story(t, func(w *sim.World) {
		kind, community := publishBound(w, "subsistence"), w.Communities[0].Code
		director := sim.AppointOnly(w, community, procedure.CommunityDirector)
		form := func(members []sim.Object) sim.Object {
			return sim.Object{
				"applicant": "丁一",
				"community": community,
				"card":      cards[0],
				"phone":     "13900000001",
				"household": members,
				"hardship":  "患病。",
				"hukou":     []string{director.Attach()},
				"mandate":   []string{director.Attach()},
			}
		}
		warns := func(members []sim.Object) bool {
			return director.Post("/procedures/"+string(kind)+"/check", sim.Object{"form": form(members)}).
				Must().Mentions("form.unlisted")
		}
		require.Equal(t, []bool{true, false}, []bool{warns(household(2)[1:]), warns(household(2))})
		investigate := func(c *sim.Case) {
			sim.SendAnswer(c, "means", procedure.Submit, sim.Reply{
				Form:   sim.Object{"standard": 800_00, "verified": 300_00},
				Attach: true,
			}).Must()
		}

		c := sim.MustFile(director, kind, form(household(3)))
		sim.SendAnswer(c, "intake", "accept", sim.Reply{}).Must()
		investigate(c)
		require.Equal(t, []string{"重新公示《最低生活保障审核公示》"},
			sim.PreviewCorrection(c, director, sim.Object{"household": household(4)}).Reissued)
		sim.Correct(c, director, sim.Object{"household": household(4)}).Must()
		sim.ConfirmCorrection(c)
		sim.RequireWords(t, sim.NoticeTexts(c, "posted")[1], "共 4 人", "2,900.00 元")
		w.Advance(w.Now().AddDate(0, 0, 18))
		require.Equal(t, []string{"confirm"}, sim.OpenStageNames(c))

		sim.SendAnswer(c, "confirm", "again", sim.Reply{Opinion: "有一人已经迁出。"}).Must()
		sim.SendAnswer(c, "means", "members", sim.Reply{Opinion: "有一人已经迁出。"}).Must()
		application := sim.WholeForm(c, sim.Object{"household": household(3)})
		for _, found := range []string{"standard", "verified", "threshold", "grant"} {
			delete(application, found)
		}
		sim.SendAnswer(c, "members", procedure.Submit, sim.Reply{Form: application}).Must()
		investigate(c)
		sim.RequireWords(t, sim.NoticeTexts(c, "posted")[2], "共 3 人", "2,100.00 元")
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
	sim.Story(t, func(w *sim.World) {
		entered := calendar.Date{Year: 2026, Month: 9, Day: 7}
		w.Advance(entered.Start().Add(10 * time.Hour))
		require.Equal(t, entered, w.Today())
		office := sim.AppointOnly(w, w.StreetOf(w.Communities[0].Code), procedure.StreetOffice)
		c := sim.MustFile(office, sim.PublishFile(t, w, requestOnReceipt).Kind, sim.Object{"matter": "预算"})
		due := func() string { return c.OpenTasks()[0].Day }
		require.Equal(t, "2026-10-10", due())
		sim.SendAnswer(c, "intake", "done", sim.Reply{Form: sim.Object{"received": "2026-09-01"}}).Must()
		require.Equal(t, "2026-09-29", due())
		sim.Correct(c, office, sim.Object{"received": "2026-09-02"}).Must()
		require.Equal(t, "2026-09-30", due())
	})
}
