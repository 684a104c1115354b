package released

import (
	"testing"

	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/procedure/admission"
	"gongzhi/test/system/systemtest"
)

// thirdVersions has a running case of every procedure whose steps have a version 3.
func (s *Script) thirdVersions() {
	s.thirdElection()
	s.shortPurchase(3, "purchase 3 in service", "理发服务", Civil("2026-11-10"), Civil("2026-12-01"))
	s.fundedGrant(3, "助老公益创投", nuanyang)
	s.thirdAdmission()
	s.thirdSmallPurchase()
}

// thirdAdmission has work of one day, at short notice and without money. On keptOn it waits for the community, and
// nobody has been asked to pay.
func (s *Script) thirdAdmission() {
	const story, director = "admission 3 without money", "sq0101.tao"
	day := Civil("2026-12-28")
	form := systemtest.Application("岁末网点走访", "0101")
	form.Version, form.Fen = 3, 0
	form.Start, form.End = day, day
	filesApplication := func(t *testing.T, c ScriptCase) {
		c.Numbers[c.Story] = c.File(t, "tjj.sun", admission.Kind, form)
	}

	filed := Civil("2026-12-21")
	s.on(story, filed, filesApplication, Says("office.qian", "formal-review", "accept"),
		Says("jd01.jin", "street-hearing", "agree"), Says(director, "community-hearing", "agree"))
	for _, login := range []string{"zzb.he", "sgb.lv", "mzj.shi", "czj.zhang", "sfj.kong", "jw.cao"} {
		s.on(story, filed, Says(login, "joint-review", "agree"))
	}
	s.on(story, filed, Says("lxh.zhao", "decision", "agree"), Says("office.xu", "publication", "publish"),
		reaches(director, "handover"))
	s.on(story, KeptOn, Says(director, "handover", "received"))
}

// thirdSmallPurchase has a purchase that was accepted before it was filed, and waits for its payment on keptOn.
func (s *Script) thirdSmallPurchase() {
	const story, bought = "small purchase 3 filed afterwards", "2026-12-18"
	s.on(story, Civil("2026-12-21"), Files(buyer, "small-purchase", fields{
		"version":     3,
		"title":       "融雪剂",
		"item":        "融雪剂",
		"from":        bought,
		"supplier":    "示例-瑞雪商行",
		"amount":      2000_00,
		"budget_line": "社区工作经费",
	}), Says(buyerHead, "approval", "agree"),
		did(bought, buyer, "acceptance", "submit", fields{"accepted_on": bought, "final": 2000_00}),
		happenedOn("acceptance", bought), reaches(buyer, "payment"))
	s.on(story, KeptOn, Fills(buyer, "payment", "paid", fields{"paid_on": KeptOn, "voucher": "零星-0051"}),
		endsWith(procedure.Completed, "已支付 2,000.00 元"))
}

// thirdElection has a programme of version 3 open an election, which waits for the appointment of its chair on keptOn.
func (s *Script) thirdElection() {
	const programme, story = "programme 3", "election 3 before the appointment"
	c, day := shiliu, Civil("2026-12-20")
	s.programmedElection(programme, story, 3, c, day, 90, 85, 80, 45)
	s.on(story, day.AddDays(1), reaches(c.street, "appointment"))
	s.on(story, KeptOn, Says(c.street, "appointment", "stand_in"), Says(c.director, "handover", "submit"),
		Fills(c.director, "leaders", "submit", fields{"supervisors": c.names(40, 41, 42)}),
		Says(c.street, "review", "agree"), endsWith(procedure.Completed, "应选 5 人，当选 5 人"))
	s.on(programme, KeptOn, Says(c.street, "conclude", "submit"), endsWith(procedure.Completed, "共 1 个"))
}

// seventhFormat has a request for leave that waits for the filer's leader, whom only format 7 can ask. The demo names
// no leaders, so the street's head is asked.
func (s *Script) seventhFormat() {
	const story, clerk, head = "leave of format 7", "jd01.jin", "jd01.shao"
	asksForLeave := func(t *testing.T, c ScriptCase) {
		kind := c.publishDefinition(t, fields{"template": "leave", "format": 7})
		Files(clerk, kind, fields{
			"sort":   "事假",
			"first":  "2026-12-24",
			"last":   "2026-12-24",
			"half":   true,
			"reason": "搬家。",
		})(t, c)
	}
	s.on(story, Civil("2026-12-21"), asksForLeave, reaches(head, "deputy"))
	s.on(story, KeptOn, Says(head, "deputy", "agree"))
	s.on(story, Civil("2026-12-28"), saysInPerson(clerk, "returned", "done"), endsWith(procedure.Completed, "已销假"))
}

// askedOfOffice gives its stage to an office of the street, as only format 8 can.
const askedOfOffice = `format: 8
name: 材料核对
summary: 社区请街道的科室核对材料。
prefix: CLHD
starts: [community.director]
title: "{matter}"
above: {role: street.head, at: streets}
form:
  - {name: matter, title: 事项, type: text}
order:
  - name: check
    ask:
      title: 科室核对
      does: 核对材料
      who: {role: office.street.民政科, at: streets}
      undated: 随时
      basis: {text: 本区设定, tag: D}
      answers:
        - {answer: agree, label: 无误, means: consent}
        - {answer: object, label: 有误, means: refusal, opinion: true, then: rejected}
  - {name: done, end: {state: completed, text: 材料已核对}}
  - {name: rejected, end: {state: rejected, text: 材料有误}}
`

// eighthFormat has a case that waits for an office. The office has no members, so the street's head has its task.
func (s *Script) eighthFormat() {
	const definition, story, head = "definition of format 8", "case of format 8", "jd01.shao"
	s.on(definition, Civil("2026-12-21"), imports(askedOfOffice))
	s.on(story, Civil("2026-12-21"), filesImported("sq0101.tao", definition, fields{"matter": "低保年审材料"}),
		reaches(head, "check"))
	s.on(story, KeptOn, Says(head, "check", "agree"), endsWith(procedure.Completed, "材料已核对"))
}

// saysInPerson answers a task that a person holds, and not a post.
func saysInPerson(login, stage string, a procedure.Answer) ScriptAct {
	return func(t *testing.T, c ScriptCase) {
		var task record.Task
		systemtest.Eventually(
			t,
			"a task of "+stage+" for "+login+" in "+c.Number(),
			systemtest.SettleLimit,
			func() bool {
				task, _ = c.Look(t, c.Number()).OpenTask(stage, "", "")
				return task.Holder.User == login
			},
		)
		c.As(t, login).Post(t, systemtest.ActionsPath(task.ID), systemtest.Decision(a, ""), nil)
	}
}
