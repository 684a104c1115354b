package purchase

import (
	"slices"

	"gongzhi/rules"
)

// The keys of steps that other code refers to.
const (
	Intent    = "intent"    // 采购意向公开
	Start     = "start"     // the day from which the purchase is counted
	Documents = "documents" // 采购文件 are offered until then
	Open      = "open"      // 开标, 磋商, 谈判
	Evaluated = "evaluated"
	Reported  = "report"
	Decided   = "decide"
	Result    = "result"
	Protest   = "challenge" // the last day for a 质疑 of the result
	Signed    = "signed"

	// Steps that exist only once they have happened.
	Objected   = "objected"   // an objection to a 单一来源公示
	Challenged = "challenged" // a 质疑 was received
	Complained = "complained" // a 投诉 was received
	Suspended  = "suspended"  // the purchase was suspended for it
	Accepted   = "accepted"   // 验收: the service was delivered
)

// counting says what a figure means for the day of a step.
type counting int

const (
	within  counting = iota // the last day for an act; it moves over days off
	least                   // a minimum period; the step's day is its last day
	ahead                   // at least so long before the other step; an office publishes on a working day
	longest                 // as long as an authority may take: it never moves
)

// limit is a period that the law sets between two steps.
type limit struct {
	figure, from string
	counting
	when string // it holds only when this has happened; empty: always
}

// stepRule defines one step of the plan.
type row struct {
	key, title string
	in         []rules.Channel // none: every channel
	by         limit           // sets the last day of the step, which is its day unless people have chosen another
	free       bool            // people choose the day, within the limits
	after      []limit         // periods that must have ended: countWithin by the day before, countAtLeast by the day itself
	event      bool            // it is in the plan only when it has happened
	basis      string          // the basis of a step that has no figure
}

func (r row) of(c rules.Channel) bool { return len(r.in) == 0 || slices.Contains(r.in, c) }

var (
	tendered  = []rules.Channel{rules.Tender}
	offered   = []rules.Channel{rules.Tender, rules.Talks}
	competing = []rules.Channel{rules.Tender, rules.Talks, rules.Negotiation}
	lawful    = []rules.Channel{rules.Tender, rules.Talks, rules.Negotiation, rules.SoleSource} // above the limit: the law on government procurement holds
)

// The keys of each method's figures: the time for offers, for providing the documents, and between a correction and the closing.
var (
	window = map[rules.Channel]string{rules.Tender: "tender_window", rules.Talks: "talks_window", rules.Negotiation: "negotiation_window", rules.SoleSource: "single_notice", rules.BelowLimit: "quotes"}
	papers = map[rules.Channel]string{rules.Tender: "tender_documents", rules.Talks: "talks_documents"}
	change = map[rules.Channel]string{rules.Tender: "tender_change", rules.Talks: "talks_change", rules.Negotiation: "negotiation_change"}
)

func begins(c rules.Channel) []limit {
	if c != rules.SoleSource {
		return []limit{{figure: window[c], from: Start, counting: least}}
	}
	return []limit{{figure: window[c], from: Start}, {figure: "single_argument", from: "notice_objection", when: Objected}}
}

// stepRules returns the rules of all steps, in order, with the titles and figures of a method.
func rows(c rules.Channel) []row {
	w := channels[c]
	all := []row{
		{key: Intent, title: "公开采购意向", in: lawful, by: limit{figure: "intent", from: Start, counting: ahead}, free: true},
		{key: Start, title: w.start, free: true, basis: "采购人确定"},
		{key: "notice_end", title: "招标公告期满", in: tendered, by: limit{figure: "tender_notice", from: Start, counting: least}},
		{key: "prequalification", title: "提交资格预审申请文件的最后一天（有资格预审的）", in: tendered, by: limit{figure: "prequalification", from: Start, counting: least}},
		{key: Documents, title: w.papers + "至少提供到这一天", in: offered, by: limit{figure: papers[c], from: Start, counting: least}},
		{key: "documents_challenge", title: "对" + w.papers + "提出质疑的最后一天", in: offered, by: limit{figure: "challenge", from: Documents, counting: within}},
		{key: "notice_objection", title: "对单一来源公示提出异议的最后一天", in: []rules.Channel{rules.SoleSource}, by: limit{figure: "single_notice", from: Start, counting: within}},
		{key: Objected, title: "收到对单一来源公示的异议", in: []rules.Channel{rules.SoleSource}, event: true, basis: "供应商、单位或者个人提出"},
		{key: "argument", title: "组织补充论证的最后一天", in: []rules.Channel{rules.SoleSource}, by: limit{figure: "single_argument", from: "notice_objection", counting: within, when: Objected}},
		{key: "clarify", title: "澄清、修改" + w.papers + "而不推迟的最后一天", in: competing, by: limit{figure: change[c], from: Open, counting: ahead}},
		{key: Open, title: w.open, free: true, after: begins(c), basis: "采购人确定"},
		{key: Evaluated, title: "评审结束", free: true, basis: "采购人确定"},
		{key: Reported, title: "送交评审报告", in: lawful, by: limit{figure: "report", from: Evaluated, counting: within}, free: true},
		{key: Decided, title: "确定供应商", in: lawful, by: limit{figure: "decision", from: Reported, counting: within}, free: true},
		{key: Result, title: "公告结果，发出通知书", in: lawful, by: limit{figure: "result", from: Decided, counting: within}, free: true},
		{key: "result_end", title: "结果公告期满", in: lawful, by: limit{figure: "result_notice", from: Result, counting: least}},
		{key: "bond_losers", title: "退还未成交供应商的保证金", in: competing, by: limit{figure: "bond_losers", from: Result, counting: within}},
		{key: Protest, title: "对采购结果提出质疑的最后一天", in: lawful, by: limit{figure: "challenge", from: "result_end", counting: within}},
		{key: "display", title: "拟定供应商公示期满", in: []rules.Channel{rules.BelowLimit}, by: limit{figure: "display", from: Evaluated, counting: least}},
		{key: Challenged, title: "收到质疑", in: lawful, event: true, basis: "供应商提出"},
		{key: "answer", title: "答复质疑", in: lawful, by: limit{figure: "challenge_answer", from: Challenged, counting: within}},
		{key: "complaint", title: "提起投诉的最后一天", in: lawful, by: limit{figure: "complaint", from: "answer", counting: within}},
		{key: Complained, title: "财政部门收到投诉", in: lawful, event: true, basis: "供应商提出"},
		{key: "complaint_review", title: "审查投诉书，须补正的一次告知", in: lawful, by: limit{figure: "complaint_review", from: Complained, counting: within}},
		{key: "complaint_copies", title: "把投诉书副本发给有关当事人", in: lawful, by: limit{figure: "complaint_copies", from: Complained, counting: within}},
		{key: Suspended, title: "财政部门通知暂停采购", in: lawful, event: true, basis: "财政部门决定"},
		{key: "suspension", title: "暂停采购最长到这一天", in: lawful, by: limit{figure: "suspension", from: Suspended, counting: longest}},
		{key: "complaint_decision", title: "作出投诉处理决定", in: lawful, by: limit{figure: "complaint_decision", from: Complained, counting: within}},
	}
	signed := row{key: Signed, title: "签订合同", free: true, by: limit{figure: "signing", from: Result, counting: within}, after: []limit{{figure: "challenge", from: "result_end"}}}
	if c == rules.BelowLimit {
		signed.by, signed.basis, signed.after = limit{}, "本平台设定：公示期满后签订", []limit{{figure: "display", from: Evaluated}}
	}
	return append(all, signed,
		row{key: "contract_notice", title: "公告合同", in: lawful, by: limit{figure: "contract_notice", from: Signed, counting: within}},
		row{key: "bond_winner", title: "退还成交供应商的保证金", in: competing, by: limit{figure: "bond_winner", from: Signed, counting: within}},
		row{key: "contract_filing", title: "合同副本报财政部门备案", in: lawful, by: limit{figure: "contract_filing", from: Signed, counting: within}},
		row{key: Accepted, title: "交付服务，验收", event: true, basis: "合同约定"},
		row{key: "payment", title: "支付款项", by: limit{figure: "payment", from: Accepted, counting: within}},
		row{key: "payment_longest", title: "合同可以约定的最晚支付日", by: limit{figure: "payment_longest", from: Accepted, counting: longest}},
		row{key: "kept", title: "采购档案至少保存到这一天", by: limit{figure: "archive", from: Accepted, counting: longest}},
	)
}
