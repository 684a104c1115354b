package money

import (
	"encoding/json"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
)

// playPayment returns the payment at the last of some steps, which semicolons separate. A step is a stage's name and
// its fields, as title=value. The first is the filing. The stages "first" and "last" approve, those that begin with
// "pay" pay, and "payyearly" is periodic. A value that begins with ¥ is an amount.
// The procedure is changed by each of edits before it is read.
func playPayment(t *testing.T, steps string, edits ...func(*procedure.Procedure)) Payment {
	p := sampleProcedure()
	p.FieldRules = procedure.FieldRules{PeriodicStages: []string{"payyearly"}}
	p.Stages = p.Stages[:3]

	form := map[string]any{}
	var events []procedure.Event
	var stage procedure.Stage
	for i, step := range strings.Split(steps, ";") {
		words := strings.Fields(step)
		stage = procedure.Stage{Name: words[0], Options: []procedure.Option{{Answer: procedure.Paid}}}
		for _, word := range words[1:] {
			title, text, _ := strings.Cut(word, "=")
			list, value := &p.Payees, any(text)
			if amount, isAmount := strings.CutPrefix(text, "¥"); isAmount {
				list, value = &p.Amounts, json.Number(amount)
			}
			if form[title] == nil {
				*list = append(*list, title)
			}
			form[title] = value
			stage.Asks = append(stage.Asks, title)
		}

		encoded, err := json.Marshal(form)
		require.NoError(t, err)
		e := answer(stage.Name, stage.Name, string(encoded))
		if strings.HasPrefix(stage.Name, "pay") {
			p.Stages = append(p.Stages, stage)
			paid := procedure.Answered{
				Task:   strconv.Itoa(i),
				Stage:  stage.Name,
				Answer: procedure.Paid,
				Amends: &procedure.Amends{},
			}
			e = event(procedure.TaskAnswered, "payer", paid, string(encoded))
		}

		switch stage.Name {
		case "correct":
			e = event(procedure.CaseCorrected, "payer", procedure.Corrected{}, string(encoded))
		case "takeback":
			e = event(procedure.TaskReopened, "payer", procedure.Tasked{Task: strconv.Itoa(i - 1)}, "")
		}

		events = append(events, e)
	}

	for _, edit := range edits {
		edit(&p)
	}

	last := len(events) - 1
	stage = p.Stages[len(p.Stages)-1]
	return NewPayment(p, hook.Intake{}, filed(string(events[0].Fields), events[1:last]...), stage,
		procedure.Set{}, person("payer"),
		events[last].Fields)
}

func TestInstalmentsAreAddedUp(t *testing.T) {
	t.Parallel()
	// Each story may pay 6 where it has the question mark, and no more.
	for _, steps := range []string{
		"file 金额=¥10; first; pay 甲=¥4; pay2 乙=¥?",
		"file 金额=¥10; first; pay 甲=¥2; pay2 乙=¥2; pay3 丙=¥?",
		"file 金额=¥10; first; pay 甲=¥4; last; pay2 乙=¥?",
		"file 金额=¥10; first; pay 甲=¥4; pay2 甲=¥?",
		"file 金额=¥10; first; pay 首款=¥4 尾款=¥?",
		"file 金额=¥10; first; pay 发票金额=¥10 实付=¥4; pay2 乙=¥? 累计=¥10",
		"file 金额=¥10; first; work 甲=¥4; pay; work 乙=¥?; pay2",
		"file 金额=¥10; first; work 首款=¥4 尾款=¥?; pay; pay2",
		"file 金额=¥10 首款=¥4; first; pay; pay2 尾款=¥?",
		"file 首款=¥6 尾款=¥4; first; pay 实付首款=¥?",
		"file 金额=¥20; first; pay 甲=¥4; work 结算金额=¥10; last; pay2 乙=¥?",
		"file 金额=¥10; first; pay 甲=¥10; work 追加=¥6; last; pay2 乙=¥?",
		"file 金额=¥6; first; pay 预付=¥4; work 实际金额=¥?; pay2",
		"file 金额=¥10; first; pay 甲=¥9; correct 甲=¥4; pay2 乙=¥?",
		"file 金额=¥10; first; pay 甲=¥9; takeback; pay 甲=¥4; pay2 乙=¥?",
		"file 津贴=¥6; first; pay 甲=¥6; payyearly 乙=¥6; payyearly 乙=¥?",
		"file 补贴总额=¥6; first; payyearly 乙=¥6; payyearly 乙=¥?",
		"file 金额=¥10; first; pay 首款=¥4; work 本次申请=¥6; last; pay2 尾款=¥?",
	} {
		t.Run(steps, func(t *testing.T) {
			require.Empty(t, playPayment(t, strings.Replace(steps, "?", "6", 1)).Doubts())
			doubts := playPayment(t, strings.Replace(steps, "?", "7", 1)).Doubts()
			require.Len(t, doubts, 1)
			require.Equal(t, CodeAboveApproval, doubts[0].Code)
		})
	}
}

func TestASumRevealsNoHiddenInstalment(t *testing.T) {
	t.Parallel()
	payment := playPayment(t, "file 金额=¥10; first; pay 甲=¥4; pay2 乙=¥7")
	require.Contains(t, payment.Doubts()[0].Message, "0.11")
	payment.Hidden = []string{"甲"}
	require.NotContains(t, payment.Doubts()[0].Message, "0.11")
}

func TestAPayeeInASecondField(t *testing.T) {
	t.Parallel()
	for steps, doubts := range map[string]int{
		"pay 实际收款人=张三":                             0,
		"pay 实际收款人=张三丰":                            1,
		"work 实际领款人=李四; pay":                       1,
		"work 实际领款人=李四; last; pay":                 0,
		"last 实际领款人=李四; pay":                       1,
		"pay 户名、开户银行和账号=张三，工行，6222":                0,
		"pay 户名、开户银行和账号=张三工商银行6222":                0,
		"pay 户名、开户银行和账号=张三丰，工行，6222":               1,
		"pay 收款人账号=6222 收款人开户行=工行 凭证号=1234":        0,
		"work 账号=6222-0001; pay 卡号=０００１ 付款账号=9999": 0,
		"work 账号=6222-0001; pay 户名和账号=张三，62220002": 1,
		"work 账号=6222; pay 领款人及电话=张三，5550100":      0,
		"payyearly 账号=6222; payyearly 账号=6222":     0,
		"payyearly 账号=6222; payyearly 账号=6223":     1,
	} {
		require.Len(t, playPayment(t, "file 金额=¥10 收款人=张三; first;"+steps).Doubts(), doubts, steps)
	}
}
