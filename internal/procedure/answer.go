package procedure

import "cmp"

// Answer is the decision that an official gives on a task, such as agreeing or refusing.
type Answer string

// The answers that procedures share, each with its usual Chinese label.
const (
	NoAnswer     Answer = ""
	Agree        Answer = "agree"        // 同意
	AgreeIf      Answer = "agree_if"     // 附条件同意
	Object       Answer = "object"       // 不同意
	Accept       Answer = "accept"       // 受理
	Supplement   Answer = "supplement"   // 要求补正
	Refuse       Answer = "refuse"       // 不予受理
	Submit       Answer = "submit"       // 提交
	Abandon      Answer = "abandon"      // 放弃
	Publish      Answer = "publish"      // 公布
	CarriedOut   Answer = "done"         // 已办完
	Paid         Answer = "paid"         // 已拨付
	Received     Answer = "received"     // 经费到位, 接收任务
	Missing      Answer = "missing"      // 费未到
	Report       Answer = "report"       // 报送进度
	Revoke       Answer = "revoke"       // 撤销准入
	Keep         Answer = "keep"         // 继续执行
	Known        Answer = "known"        // 已阅
	Satisfied    Answer = "satisfied"    // 满意
	Fair         Answer = "fair"         // 基本满意
	Dissatisfied Answer = "dissatisfied" // 不满意
	Return       Answer = "return"       // 退回: returns the case to an earlier stage, with a ReturnMode
	Silent       Answer = "silent"       // 逾期未反馈: recorded when the deadline passes, never chosen
)

// answerLabels are the default labels of answers in the event log's summaries: 「同意 4，附条件同意 1」.
var answerLabels = map[Answer]string{
	Accept:       "受理",
	Agree:        "同意",
	AgreeIf:      "附条件同意",
	Object:       "不同意",
	Supplement:   "要求补正",
	Refuse:       "不予受理",
	Submit:       "已提交",
	Abandon:      "放弃",
	Publish:      "已公布",
	Report:       "已报送",
	Keep:         "继续执行",
	Satisfied:    "满意",
	Fair:         "基本满意",
	Dissatisfied: "不满意",
	Known:        "已阅",
	Return:       "退回",
	Silent:       "逾期未反馈",
}

// Word returns the answer's short label for summaries in the event log.
func (o Option) Word() string { return cmp.Or(o.Said, answerLabels[o.Answer], o.Label) }

// Effect is what an answer does to the control flow.
type Effect string

// The effects.
const (
	Forward Effect = "forward" // the case goes on to the next step
	Stop    Effect = "stop"    // ends the chain of steps
	Back    Effect = "back"    // 退回 to a chosen earlier stage
)
