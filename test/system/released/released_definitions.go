package released

import (
	"slices"
	"testing"

	"gongzhi/calendar"
	"gongzhi/internal/app/demo"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/test/system/systemtest"
)

// templates has cases of templates under way: one between two yearly rounds, one on public display with a running
// clock, and one that passes posts of the district's own. They have computed, private and file fields, rows, letters
// and register entries.
func (s *Script) templates() {
	const director, office, bureau = "sq0101.tao", "jd01.jin", "mzj.min"
	story := "allowance between two years"
	s.on(story, Civil("2026-11-30"), filesTemplate(director, "allowance", fields{
		"elder":     "示例-寿康",
		"community": "0101",
		"card":      demo.PersonNumber("19440305", 1),
		"phone":     "13900000002",
		"bank":      "示例银行",
		"account":   "99010001",
	}, "papers"), Says(director, "verify", "submit"))
	s.on(
		story,
		Civil("2026-12-14"),
		Says(office, "examine", "agree"),
		Says(bureau, "grant", "agree"),
		Says(bureau, "first_pay", "paid"),
	)
	s.on(story, Civil("2027-12-20"), Says(director, "alive", "gone"), datesDeathIfAsked(director, Civil("2027-12-01")),
		endsWith(procedure.Completed, "津贴已停发"))

	story = "subsistence on display"
	card := demo.PersonNumber("19700412", 2)
	s.on(
		story,
		eve,
		filesTemplate(
			director,
			"subsistence",
			fields{
				"applicant": "示例-何难",
				"community": "0101",
				"card":      card,
				"phone":     "13900000003",
				"household": []fields{{"name": "示例-何难", "relation": "本人", "card": card, "income": 300_00}},
				"hardship":  "患病，不能工作。",
			},
			"hukou",
			"mandate",
		),
		Says(office, "intake", "accept"),
		Fills(office, "means", "submit", fields{"standard": 800_00, "verified": 300_00}),
	)
	s.on(story, Civil("2027-01-06"), Says("jd01.shao", "confirm", "agree"))
	s.on(
		story,
		Civil("2027-07-12"),
		Says(office, "periodic", "changed"),
		Says("jd01.shao", "adjust", "stop"),
		endsWith(procedure.Completed, "已退出低保"),
	)

	story = "expenses before the approval"
	s.on(
		story,
		eve,
		filesTemplate("sq0101.bao", "expenses", fields{
			"purpose": "冬至活动",
			"heading": "日常工作经费",
			"payee":   "示例-包账",
			"bank":    "示例银行",
			"account": "99010002",
			"receipts": []fields{
				{"day": "2026-12-18", "item": "食材", "amount": 1500_00},
				{"day": "2026-12-19", "item": "桌椅", "amount": 600_00},
			},
		}, "vouchers"),
		Says("sq0101.jing", "secretary_signs", "agree"),
		Says(director, "director_signs", "agree"),
		Says(office, "office_checks", "agree"),
	)
	s.on(story, KeptOn, paysExpenses(buyerHead)...)
}

// paysExpenses goes from the approval of a claim, by the person with that login, to its payment.
func paysExpenses(approver string) []ScriptAct {
	return []ScriptAct{
		Says(approver, "chief_approves", "agree"),
		Says("jd01.cai", "recheck", "agree"),
		Says("jd01.chu", "pay", "paid"),
		endsWith(procedure.Completed, "已报销 2,100.00 元"),
	}
}

// transfer has a Party member's transfer, which waits for its receipt on KeptOn.
func (s *Script) transfer() {
	const story, secretary = "definition", "sq0101.jing"
	s.on(story, Civil("2026-12-14"), Files(secretary, "xw-transfer", fields{
		"member":      "示例-林迁",
		"card":        demo.PersonNumber("19800512", 3),
		"sex":         "男",
		"ethnicity":   "汉族",
		"standing":    "正式党员",
		"phone":       "13900000000",
		"reason":      "工作变动",
		"where":       "区外或者单位的党组织",
		"destination": "示例公司党委",
		"dues":        "2026年12月",
	}), Says(secretary, "review", "agree"), Says("jd01.dang", "issue", "outside"))

	s.on(story, KeptOn, Says(secretary, "receipt", "received"), endsWith(procedure.Completed, "组织关系已转入示例公司党委"))
}

// repairFund is a definition of format 6 in which the amount decides whether the street's head is asked.
const repairFund = `format: 6
name: 小修经费
summary: 社区申请小修的经费。
prefix: XXJF
starts: [community.director]
title: "{matter}"
above: {role: street.head, at: streets}
form:
  - {name: matter, title: 事项, type: text}
  - {name: amount, title: 金额, type: money, least: 1}
order:
  - name: review
    ask: &approval
      title: 街道审核
      does: 审核申请
      who: {role: street.office, at: streets}
      undated: 随时
      basis: &own {text: 本区设定, tag: D}
      answers:
        - {answer: agree, label: 同意, means: consent}
        - {answer: object, label: 不同意, means: refusal, opinion: true, then: rejected}
  - name: head
    when: [{of: amount, more_than: 200000}]
    ask: {<<: *approval, title: 负责人审批, who: {role: street.head, at: streets}}
  - name: report
    ask:
      title: 报告完工
      does: 报告完工
      who: {role: community.director, at: initiator}
      undated: 随时
      basis: *own
      answers: [{answer: submit, label: 已完工, means: done}]
  - {name: done, end: {state: completed, text: "已使用 {amount}"}}
  - {name: rejected, end: {state: rejected, text: 没有批准}}
`

// correctedDefinitions has a case that a correction has sent back, and one in which that correction is pending.
func (s *Script) correctedDefinitions() {
	const director, back, pending = "sq0101.tao", "definition gone back", "definition with a pending correction"
	s.on("repair fund", Civil("2026-12-14"), imports(repairFund))
	for _, story := range []string{back, pending} {
		s.on(
			story,
			eve,
			filesImported(director, "repair fund", fields{"matter": "修路灯", "amount": 300_00}),
			Says(buyer, "review", "agree"),
			proposes(director, fields{"values": fields{"amount": 3000_00}}),
			awaitsConfirmation,
		)
	}

	s.on(back, eve, confirms, hasGoneBack)
	s.on(pending, KeptOn, confirms, hasGoneBack)
	s.endsRepair(back)
	s.endsRepair(pending)
}

// endsRepair takes a case of repairFund from the head's approval to its end.
func (s *Script) endsRepair(story string) {
	s.on(story, KeptOn, Says(buyerHead, "head", "agree"), Says("sq0101.tao", "report", "submit"),
		endsWith(procedure.Completed, "已使用 3,000.00 元"))
}

// manyLanes is a definition with six lanes for each community. With 30 lanes a case continues as new at once: from a
// checkpoint or, during a display, from its journal.
const manyLanes = `format: 6
name: 冬季巡查
summary: 各社区同时巡查，街道汇总。
prefix: DJXC
starts: [admission.office]
title: "{matter}"
concerned: places
above: {role: government.office, at: district}
form:
  - {name: matter, title: 事项, type: text}
  - {name: places, title: 社区, type: units, level: community}
  - {name: day, title: 结束日期, type: date}
  - {name: shown, title: 先公示, type: yes}
order:
  - name: all
    side:
      - do:
          - name: posted
            when: [{of: shown, is: [yes]}]
            show: {title: 巡查公示, text: "{matter}", for: {n: 5, unit: day}, basis: &own {text: 本区设定, tag: D}}
      - do:
          - name: plan
            ask: &task
              title: 安排
              does: 安排巡查
              who: {at: case.filer}
              undated: 随时
              basis: *own
              answers: [{answer: submit, label: 已办理, means: done}]
      - do:
          - name: round
            each:
              of: places
              do:
                - name: topics
                  side:
                    - do: [{name: water, wait: &day {title: 巡查结束, until: day, basis: *own}}]
                    - do: [{name: power, wait: *day}]
                    - do: [{name: gas, wait: *day}]
                    - do: [{name: heating, wait: *day}]
                    - do: [{name: roads, wait: *day}]
                    - do: [{name: roofs, wait: *day}]
  - {name: summary, ask: {<<: *task, title: 汇总, does: 汇总巡查的情况}}
  - {name: done, unapproved: 只是汇总, end: {state: completed, text: 巡查结束}}
`

// The stories whose cases have continued as new.
const (
	fromCheckpoint = "continued from a checkpoint"
	fromJournal    = "continued from the journal"
)

func (s *Script) continuedCases() {
	const office = "office.qian"
	s.on("many lanes", Civil("2026-12-14"), imports(manyLanes))
	for _, story := range []string{fromCheckpoint, fromJournal} {
		s.on(
			story,
			eve,
			filesImported(office, "many lanes", fields{
				"matter": "防冻巡查",
				"day":    "2026-12-28",
				"places": []string{"0101", "0102", "0103", "0201", "0202"},
				"shown":  story == fromJournal,
			}),
			Says(office, "plan", "submit"),
		)
		s.on(story, Civil("2027-01-06"), Says(office, "summary", "submit"), endsWith(procedure.Completed, "巡查结束"))
	}
}

// datesDeathIfAsked enters the day of a death, unless the release's template has ended the case without it.
func datesDeathIfAsked(login string, day calendar.Date) ScriptAct {
	return func(t *testing.T, c ScriptCase) {
		var d struct {
			Case  record.Case
			Tasks []record.Task
		}
		systemtest.Eventually(t, "the case ends or asks for the day", systemtest.SettleLimit, func() bool {
			c.As(t, login).Get(t, "/cases/"+c.Number(), &d)
			isAsked := slices.ContainsFunc(d.Tasks, func(task record.Task) bool { return task.Stage == "death_day" })
			return isAsked || !d.Case.State.Open()
		})

		if d.Case.State.Open() {
			Fills(login, "death_day", procedure.Submit, fields{"found_dead_on": day})(t, c)
		}
	}
}
