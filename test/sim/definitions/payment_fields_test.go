package definitions

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// instalmentsFile has a place for further fields. The head approves an estimate above 2,000 yuan.
var instalmentsFile = sim.ExpandStages(`format: 2
name: 分次付款
summary: 示例事项
prefix: XP
starts: [community.director]
title: "{matter}"
above: {role: street.head, at: streets}
form:
  - {name: matter, title: 事项, type: text}
  - {name: estimate, title: 预计金额, type: money}
  - %s
  - %s
order:
  - {name: check, ask: {title: 审核, who: {role: street.office, at: streets}, USUAL]}}
  - {name: approve, when: [{of: estimate, more_than: 200000}], ask: {title: 审批, who: {role: street.head, at: streets}, USUAL]}}
  - {name: pay, ask: {title: 付款, who: {role: street.party, at: streets}, does: 付款, undated: 随时, basis: {text: 本区设定, tag: D},
      answers: [{answer: paid, label: 已付款}]}}
  - {name: rest, ask: {title: 再付款, who: {role: street.party, at: streets}, does: 付款, undated: 随时, basis: {text: 本区设定, tag: D},
      answers: [{answer: paid, label: 已付款}]}}
  - end: {state: completed, text: 已付款}
`)

func TestWhatASecondFieldChangesIsListed(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		kind, titleA, atA, titleB, atB string
		a, honest, dishonest           any
		want                           string
	}{
		"payee":       {"text", "收款人", "", "实际收款人", "pay", "张三", "张三", "李四", "「实际收款人」与先前填写的「收款人」不一致"},
		"account":     {"text", "首款账号", "pay", "尾款账号", "rest", "62220001", "6222 0001", "62220002", "「首款账号」不一致"},
		"instalments": {"money", "首款金额", "pay", "尾款金额", "rest", 400_00, 600_00, 1000_00, "各次付款合计 1,400.00 元"},
		"tier":        {"money", "家庭年收入", "", "实付金额", "", 50_000_00, 1000_00, 9000_00, "实付金额 9,000.00 元，该金额应当经过「审批」"},
	} {
		t.Run(name, func(t *testing.T) {
			sim.Story(t, func(w *sim.World) {
				const field = "{name: %s, title: %s, type: %s, at: %q}"
				file := fmt.Sprintf(instalmentsFile, fmt.Sprintf(field, "one", c.titleA, c.kind, c.atA),
					fmt.Sprintf(field, "two", c.titleB, c.kind, c.atB))
				kind := sim.PublishFile(t, w, file).Kind

				pay := func(b any) string {
					forms := map[string]sim.Object{"": {"matter": "修屋顶", "estimate": 1000_00}}
					for _, at := range []string{c.atA, c.atB} {
						if forms[at] == nil {
							forms[at] = sim.Object{}
						}
					}
					forms[c.atA]["one"], forms[c.atB]["two"] = c.a, b
					kase := sim.MustFile(w.Actor(w.Communities[0].Code, procedure.CommunityDirector), kind, forms[""])
					sim.AgreeAt(kase, "check")
					for _, stage := range []string{"pay", "rest"} {
						sim.SendAnswer(kase, stage, procedure.Paid, sim.Reply{Form: forms[stage]}).Must()
					}
					return sim.PaymentWarnings(kase)
				}
				require.Empty(t, pay(c.honest))
				sim.RequireWords(t, pay(c.dishonest), c.want)
			})
		})
	}
}
