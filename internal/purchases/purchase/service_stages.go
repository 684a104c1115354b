package purchase

import (
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/rules"
)

// The stages after the signing, while the service is delivered. Each part of the contract goes through the first
// four: the opinions of the communities served, the acceptance, the repair of defects if there are any, and the
// payment.
var (
	Opinion = procedure.Stage{
		Name:    "opinion",
		Title:   "服务对象意见",
		Segment: "履约",
		Does:    "听取服务对象的意见，评价服务；意见按原文随验收结果公布",
		Shows:   []string{"need"},
		Seat:    communityDirectors,
		Sign:    procedure.Collect,
		Basis: newBasis(
			lawNeed+"第二十四条、"+lawDetail+
				"第四十五条：公共服务的验收邀请服务对象参与；期限为系统默认的 5 个工作日",
			rules.Default,
		),
		Within:     procedure.Workdays("served"),
		RemindDays: 1,
		EscalateTo: buyer,
		Silence:    procedure.Noted,
		Options: []procedure.Option{
			{Answer: procedure.Satisfied, Label: "满意", Effect: procedure.Forward, Then: []string{Accepted}},
			{Answer: procedure.Fair, Label: "基本满意", Effect: procedure.Forward, Then: []string{Accepted}},
			{
				Answer:  procedure.Dissatisfied,
				Label:   "不满意",
				Effect:  procedure.Forward,
				Opinion: true,
				Danger:  true,
				Then:    []string{Accepted},
			},
		},
	}
	Acceptance = procedure.Stage{
		Name:       Accepted,
		Title:      "验收",
		Segment:    "履约",
		Does:       "逐项验收，公布结果",
		Shows:      []string{"need", "parts"},
		Seat:       buyer,
		EscalateTo: head,
		Basis: newBasis(
			lawDetail+"第四十五条：按合同逐项验收，公共服务的验收结果向社会公告；期限为系统默认的 10 个工作日", rules.Default,
		),
		Within:        procedure.Workdays("acceptance"),
		RemindDays:    2,
		EndsWhenReady: true,
		Editing:       procedure.Editing{EditsForm: true, Asks: []string{"checked"}, Anew: true},
		Options: []procedure.Option{{
			Answer: procedure.Submit,
			Label:  "登记验收结果并公布",
			Said:   "已登记",
			Effect: procedure.Forward,
			Then:   []string{"payment"},
			After:  "转入支付环节，付款期限按合同约定自验收之日起算；有不合格项目的，先整改",
		}},
	}
	Rectify = procedure.Stage{
		Name:       "rectify",
		Title:      "整改",
		Segment:    "履约",
		Does:       "督促供应商整改未通过验收的项目",
		Shows:      []string{"checked"},
		Seat:       buyer,
		EscalateTo: head,
		Basis:      newBasis("系统默认：验收未通过的，10 个工作日内整改，再次验收", rules.Default),
		Within:     procedure.Workdays("rectification"),
		RemindDays: 2,
		Options: []procedure.Option{{
			Answer:  procedure.Submit,
			Label:   "已整改，再次验收",
			Said:    "已整改",
			Effect:  procedure.Forward,
			Opinion: true,
			Then:    []string{Accepted},
		}},
	}
	Payment = procedure.Stage{
		Name:       "payment",
		Title:      "支付",
		Segment:    "履约",
		Does:       "按合同支付本期款项",
		Shows:      []string{"parts", "advance", "pay_by"},
		Seat:       buyer,
		EscalateTo: head,
		Basis: newBasis(
			"保障中小企业款项支付条例（2025年修订）第九条、第十条：合同约定验收后付款的，自验收合格之日起 30 日内", rules.TextRead,
		),
		Within:        procedure.Days("payment"),
		RemindDays:    5,
		EndsWhenReady: true,
		Options: []procedure.Option{
			{Answer: procedure.Paid, Label: "已支付", Said: "已支付", Effect: procedure.Forward},
		},
	}
	Archive = procedure.Stage{
		Name:       "archive",
		Title:      "绩效评价和归档",
		Segment:    "归档",
		Seat:       buyer,
		EscalateTo: head,
		Does:       "评价本次购买服务的绩效，整理采购文件并归档，至少保存 15 年",
		Shows:      []string{"need", "contract_no", "signed_on", "terminated_on"},
		Basis:      newBasis(lawBuy+"第四十二条；绩效评价和期限为系统默认：全部验收后 20 个工作日内", rules.Default),
		Within:     procedure.Workdays("performance"),
		RemindDays: 2,
		Options: []procedure.Option{{
			Answer:  procedure.Submit,
			Label:   "提交绩效评价，归档",
			Said:    "已评价、归档",
			Effect:  procedure.Forward,
			Opinion: true,
		}},
	}
)

// FiledWith finds the official who gets a signed contract for the records (备案), and the report of a result that a
// supplier's challenge (质疑) has changed.
func FiledWith() procedure.Seat { return finance }

// Cashier is the seat that pays beside the buyer.
func Cashier() procedure.Seat {
	return procedure.Seat{Role: procedure.StreetCashier, Where: procedure.AtInitiator}
}

// The waits between the signing and the end of the service.
const (
	WaitBegin   = "begin"
	WaitService = "service"
)

// The stages of a contract that ends early. The ground, the day and the sums are entered in the contract's ledger, from
// which the stages read them.
var (
	// Termination publishes the end of a contract. Until it is answered, the entry in the ledger can be reversed.
	Termination = procedure.Stage{
		Name:       purchases.TerminationStage,
		Title:      "解除合同公告",
		Segment:    "履约",
		Does:       "公告合同已解除",
		Shows:      agreedFields,
		Seat:       buyer,
		EscalateTo: head,
		Basis:      newBasis("财办库〔2023〕243号：合同变更后 2 个工作日内公告，解除参照办理", rules.Default),
		Within:     procedure.Workdays("contract_notice"),
		RemindDays: 1,
		Editing:    procedure.Editing{EditsForm: true, Asks: []string{"terminated_on"}},
		Binding:    true,
		Options: []procedure.Option{
			{
				Answer:  procedure.Publish,
				Label:   "公告解除合同",
				Said:    "已解除、公告",
				Effect:  procedure.Forward,
				Opinion: true,
				Danger:  true,
				After:   "未履行的部分不再评价和验收；合同台账中的解除记录不得再冲销",
			},
			{
				Answer: procedure.Abandon,
				Label:  "暂不办理",
				Said:   "暂不办理",
				Effect: procedure.Stop,
				After:  "办件按原流程继续办理",
			},
		},
		Amends: &procedure.Amendment{
			During: []string{
				WaitBegin, WaitService, Opinion.Name, Acceptance.Name, Rectify.Name, Payment.Name,
			},
			BeforeExecution: []string{Contract.Name, Copy.Name, Winner.Name}, // these duties can outlast the contract
			Closed:          "仅已签订且尚未履行完毕的合同可以解除。供应商拒绝签订的，在「签订合同」中登记；因质疑、投诉暂停的，待处理完毕后办理",
		},
	}
	TerminationFiling = procedure.Stage{
		Name:       "termination_filing",
		Title:      "解除备案",
		Segment:    "履约",
		Does:       "将解除合同的情况报财政部门；供应商无正当理由不履行的，一并报告",
		Shows:      terminatedFields,
		Seat:       buyer,
		EscalateTo: head,
		Basis:      newBasis("系统默认：参照"+lawBuy+"第四十七条，7 个工作日内报财政部门", rules.Default),
		Within:     procedure.Workdays("contract_filing"),
		RemindDays: 2,
		Options:    submitOptions("已报财政部门", "已报告"),
	}
	FinalAccount = procedure.Stage{
		Name:          "final_account",
		Title:         "解除后结清",
		Segment:       "履约",
		Does:          "付清已验收的款项，收回多付的预付款",
		Shows:         []string{"terminated_on", "parts", "advance"},
		Seat:          buyer,
		EscalateTo:    head,
		Basis:         newBasis("民法典第五百六十六条；期限为系统默认的 30 日", rules.Default),
		Within:        procedure.Days("payment"),
		RemindDays:    5,
		EndsWhenReady: true, // a superior's review may settle the money
		Options: []procedure.Option{
			{Answer: procedure.Submit, Label: "款项已结清", Said: "已结清", Effect: procedure.Forward},
		},
	}
)
