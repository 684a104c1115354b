package purchase

import (
	"gongzhi/calendar"
	"gongzhi/procedure"
)

// The stages in which the service is given. Each part of the contract goes through the first four.
var (
	Opinion = procedure.Stage{Name: "opinion", Title: "服务对象意见", Segment: "履约", Does: "听取服务对象的意见，评价服务", Seat: served, Sign: procedure.Collect,
		Basis:  by(lawNeed+"第二十四条、"+lawDetail+"第四十五条：公共服务的验收邀请服务对象参与；期限为本平台设定的 5 个工作日", "D"),
		Within: span("served", calendar.Workday), RemindDays: 1, EscalateTo: buyer, Silence: procedure.Noted,
		Options: []procedure.Option{
			{Answer: procedure.Satisfied, Label: "满意", Effect: procedure.Forward, Then: []string{Accepted}},
			{Answer: procedure.Fair, Label: "基本满意", Effect: procedure.Forward, Then: []string{Accepted}},
			{Answer: procedure.Dissatisfied, Label: "不满意", Effect: procedure.Forward, Opinion: true, Danger: true, Then: []string{Accepted}},
		}}
	Acceptance = procedure.Stage{Name: Accepted, Title: "验收", Segment: "履约", Does: "逐项验收，公布结果", Seat: buyer, EscalateTo: head,
		Basis:  by(lawDetail+"第四十五条：按合同逐项验收，公共服务的验收结果向社会公告；期限为本平台设定的 10 个工作日", "D"),
		Within: span("acceptance", calendar.Workday), RemindDays: 2, Corrects: true, Asks: []string{"checked"}, Anew: true,
		Options: []procedure.Option{{Answer: procedure.Submit, Label: "登记验收结果并公布", Said: "已登记", Effect: procedure.Forward, Attachment: true, Then: []string{"payment"}}}}
	Rectify = procedure.Stage{Name: "rectify", Title: "整改", Segment: "履约", Does: "督促供应商整改没有通过的项目", Seat: buyer, EscalateTo: head,
		Basis: by("本平台设定：验收没有通过的，10 个工作日内整改，再次验收", "D"), Within: span("rectification", calendar.Workday), RemindDays: 2,
		Options: []procedure.Option{{Answer: procedure.Submit, Label: "已整改，再次验收", Said: "已整改", Effect: procedure.Forward, Opinion: true, Then: []string{Accepted}}}}
	Payment = procedure.Stage{Name: "payment", Title: "支付", Segment: "履约", Does: "按合同支付本期款项", Seat: buyer, EscalateTo: head,
		Basis:  by("保障中小企业款项支付条例（2025年修订）第九条、第十条：合同约定验收后付款的，自验收合格之日起 30 日内", "T"),
		Within: span("payment", calendar.Day), RemindDays: 5,
		Options: []procedure.Option{{Answer: procedure.Paid, Label: "已支付，上传凭证", Said: "已支付", Effect: procedure.Forward, Attachment: true}}}
	Performance = procedure.Stage{Name: "performance", Title: "绩效评价", Segment: "归档", Does: "评价这次购买服务的绩效", Seat: buyer, EscalateTo: head,
		Basis: by("本平台设定：全部验收后 20 个工作日内；结果作为以后年度预算和选择供应商的依据", "D"), Within: span("performance", calendar.Workday), RemindDays: 3,
		Options: []procedure.Option{{Answer: procedure.Submit, Label: "提交绩效报告", Said: "已评价", Effect: procedure.Forward, Opinion: true, Then: []string{"archive"}}}}
	Archive = procedure.Stage{Name: "archive", Title: "归档", Segment: "归档", Does: "整理采购文件并归档，至少保存 15 年", Seat: buyer, EscalateTo: head,
		Basis: by(lawBuy+"第四十二条；期限为本平台设定的 10 个工作日", "D"), Within: span("archiving", calendar.Workday), RemindDays: 2, Options: done("已归档", "已归档")}
)
