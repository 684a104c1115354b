package released

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
	"gongzhi/test/system/systemtest"
)

// earlierDays has two small purchases whose steps were typed after the day on which they happened. The first was in
// time anyway. The second has one day confirmed, and another waits for its confirmation on keptOn.
func (s *Script) earlierDays() {
	buys := func(item, day string) []ScriptAct {
		return []ScriptAct{
			Files(buyer, "small-purchase", fields{
				"version":     2,
				"title":       item,
				"item":        item,
				"from":        day,
				"supplier":    "示例-" + item + "商行",
				"amount":      3000_00,
				"budget_line": "社区工作经费",
			}),
			Says(buyerHead, "approval", "agree"),
		}
	}
	accepted := func(day string) ScriptAct {
		return did(day, buyer, "acceptance", "submit", fields{"accepted_on": day, "final": 3000_00})
	}
	story := "small purchase 2 with an earlier day"
	s.on(story, Civil("2026-12-17"), buys("树苗", "2026-12-17")...)
	s.on(story, Civil("2026-12-21"), accepted("2026-12-18"), happenedOn("acceptance", "2026-12-18"))
	s.on(story, KeptOn, happenedOn("acceptance", "2026-12-18"),
		Fills(buyer, "payment", "paid", fields{"paid_on": KeptOn, "voucher": "零星-0041"}),
		endsWith(procedure.Completed, "已支付 3,000.00 元"))

	story = "small purchase 2 with a day to confirm"
	s.on(story, Civil("2026-10-12"), buys("文具", "2026-10-12")...)
	s.on(story, Civil("2026-11-09"), accepted("2026-10-13"), confirms, happenedOn("acceptance", "2026-10-13"))
	s.on(story, Civil("2026-12-21"), did("2026-10-20", buyer, "payment", "paid", fields{
		"paid_on": "2026-10-20",
		"voucher": "零星-0042",
	}), awaitsConfirmation)
	s.on(story, KeptOn, confirms, happenedOn("payment", "2026-10-20"), endsWith(procedure.Completed, "已支付 3,000.00 元"))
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
			Civil("2026-12-21"),
			filesImported(director, "repair fund", fields{"matter": "修路灯", "amount": 300_00}),
			Says(buyer, "review", "agree"),
			proposes(director, fields{"values": fields{"amount": 3000_00}}),
			awaitsConfirmation,
		)
	}

	s.on(back, Civil("2026-12-21"), confirms, hasGoneBack)
	s.on(pending, KeptOn, confirms, hasGoneBack)
	for _, story := range []string{back, pending} {
		s.on(story, KeptOn, Says(buyerHead, "head", "agree"), Says(director, "report", "submit"),
			endsWith(procedure.Completed, "已使用 3,000.00 元"))
	}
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
			Civil("2026-12-21"),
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

// did is fills for a step that happened on an earlier day.
func did(day, login, stage string, a procedure.Answer, changes fields) ScriptAct {
	return sends(login, stage, a, changes, fields{"happened": fields{"day": day, "reason": "经办人外出，没有及时登记。"}})
}

// happenedOn waits until the answer to a stage is recorded with an earlier day.
func happenedOn(stage, day string) ScriptAct {
	return func(t *testing.T, c ScriptCase) {
		systemtest.Eventually(t, stage+" of "+c.Number()+" happened on "+day, systemtest.SettleLimit, func() bool {
			for _, task := range c.Look(t, c.Number()).Tasks {
				if task.Stage == stage && task.HappenedOn == Civil(day) {
					return true
				}
			}
			return false
		})
	}
}

// proposes asks for a correction.
func proposes(login string, correction fields) ScriptAct {
	return func(t *testing.T, c ScriptCase) {
		correction["reason"] = "录入时写错了。"
		c.As(t, login).Post(t, "/cases/"+c.Number()+"/corrections", correction, nil)
	}
}

func awaitsConfirmation(t *testing.T, c ScriptCase) {
	require.NotNil(t, c.Look(t, c.Number()).Case.Correction)
}

// confirms has everybody who is asked agree to the pending correction or earlier day.
func confirms(t *testing.T, c ScriptCase) {
	awaitsConfirmation(t, c)
	confirm(t, c.Town, c.Number(), procedure.Agree)
}

// hasGoneBack waits for a correction that sends the case back.
func hasGoneBack(t *testing.T, c ScriptCase) {
	systemtest.Eventually(t, c.Number()+" has gone back", systemtest.SettleLimit, func() bool {
		return slices.ContainsFunc(c.Events(t, c.Number()), func(e procedure.Event) bool {
			made, _ := e.AsCorrected()
			return made.GoesBack
		})
	})
}
