package planning

import (
	"slices"

	"gongzhi/rules"
)

// This file declares the dated steps of a purchase, such as the opening of the offers, and the legal periods between
// them. The length of each period is a figure, a named number in the district's rule pack. A channel is a procurement
// method.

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
	countWithin   counting = iota // the last day for an act; it moves over days off
	countAtLeast                  // a minimum period; the step's day is its last day
	countBackward                 // at least so long before the other step; an office publishes on a working day
	countLongest                  // as long as an authority may take: it never moves
)

// legalPeriod is a period that the law sets between two steps.
type legalPeriod struct {
	figure, from string
	counting
	when string // the key of the step that must have happened for the period to apply; empty if it always applies
}

// stepRule defines one step of the plan.
type stepRule struct {
	key, title string
	channels   []rules.Channel // none: every channel
	deadline   legalPeriod     // sets the last day of the step, which is its day unless people have chosen another
	choosable  bool            // people choose the day, within the limits
	// periods that must have ended: countWithin by the day before, countAtLeast by the day itself
	after []legalPeriod
	event bool   // it is in the plan only when it has happened
	basis string // the basis of a step that has no figure
}

func (r stepRule) appliesTo(c rules.Channel) bool {
	return len(r.channels) == 0 || slices.Contains(r.channels, c)
}

var (
	tenderChannels      = []rules.Channel{rules.Tender}
	scoredChannels      = []rules.Channel{rules.Tender, rules.Talks}
	competitiveChannels = []rules.Channel{rules.Tender, rules.Talks, rules.Negotiation}
	// These methods are used above the procurement limit, where the law on government procurement applies.
	regulatedChannels = []rules.Channel{rules.Tender, rules.Talks, rules.Negotiation, rules.SoleSource}
)

// IsCompetitive reports whether suppliers compete under procurement law in the method c.
func IsCompetitive(c rules.Channel) bool { return slices.Contains(competitiveChannels, c) }

// StepsWithOwnDay returns the keys of a method's steps, other than Start, whose day people choose or that
// happen on some day.
func StepsWithOwnDay(c rules.Channel) (keys []string) {
	for _, rule := range stepRules(c) {
		hasOwnDay := (rule.choosable || rule.event) && rule.key != Start
		if hasOwnDay && rule.appliesTo(c) {
			keys = append(keys, rule.key)
		}
	}
	return keys
}

// The keys of each method's figures: the time for offers, for providing the documents, and between a
// correction and the closing.
var (
	windowFigures = map[rules.Channel]string{
		rules.Tender:      "tender_window",
		rules.Talks:       "talks_window",
		rules.Negotiation: "negotiation_window",
		rules.SoleSource:  "single_notice",
		rules.BelowLimit:  "quotes",
	}
	documentFigures = map[rules.Channel]string{rules.Tender: "tender_documents", rules.Talks: "talks_documents"}
	changeFigures   = map[rules.Channel]string{
		rules.Tender:      "tender_change",
		rules.Talks:       "talks_change",
		rules.Negotiation: "negotiation_change",
	}
)

// WindowFigure returns the key of the figure that sets the time for offers in the method c.
func WindowFigure(c rules.Channel) string { return windowFigures[c] }

// ChangeFigure returns the key of the figure that sets the time between a correction and the closing in the method c.
func ChangeFigure(c rules.Channel) string { return changeFigures[c] }

// periodsBeforeOpening returns the legal periods that must have ended before offers are opened under
// procurement method c.
func periodsBeforeOpening(c rules.Channel) []legalPeriod {
	if c != rules.SoleSource {
		return []legalPeriod{{figure: windowFigures[c], from: Start, counting: countAtLeast}}
	}
	return []legalPeriod{
		{figure: windowFigures[c], from: Start},
		{figure: "single_argument", from: "notice_objection", when: Objected},
	}
}

// stepRules returns the rules of all steps, in order, with the titles and figures of a method.
func stepRules(channel rules.Channel) []stepRule {
	titles := titlesByChannel[channel]
	all := []stepRule{
		{
			key:       Intent,
			title:     "公开采购意向",
			channels:  regulatedChannels,
			deadline:  legalPeriod{figure: "intent", from: Start, counting: countBackward},
			choosable: true,
		},
		{key: Start, title: titles.Start, choosable: true, basis: "采购人确定"},
		{
			key:      "notice_end",
			title:    "招标公告期满",
			channels: tenderChannels,
			deadline: legalPeriod{figure: "tender_notice", from: Start, counting: countAtLeast},
		},
		{
			key:      "prequalification",
			title:    "提交资格预审申请文件的截止日（有资格预审的）",
			channels: tenderChannels,
			deadline: legalPeriod{figure: "prequalification", from: Start, counting: countAtLeast},
		},
		{
			key:      Documents,
			title:    titles.Documents + "最短提供期限届满",
			channels: scoredChannels,
			deadline: legalPeriod{figure: documentFigures[channel], from: Start, counting: countAtLeast},
		},
		{
			key:      "notice_objection",
			title:    "对单一来源公示提出异议的截止日",
			channels: []rules.Channel{rules.SoleSource},
			deadline: legalPeriod{figure: "single_notice", from: Start, counting: countWithin},
		},
		{
			key:      Objected,
			title:    "收到对单一来源公示的异议",
			channels: []rules.Channel{rules.SoleSource},
			event:    true,
			basis:    "供应商、单位或个人提出",
		},
		{
			key:      "argument",
			title:    "组织补充论证的截止日",
			channels: []rules.Channel{rules.SoleSource},
			deadline: legalPeriod{
				figure:   "single_argument",
				from:     "notice_objection",
				counting: countWithin,
				when:     Objected,
			},
		},
		{
			key:      "clarify",
			title:    "澄清、修改" + titles.Documents + "且无需顺延的截止日",
			channels: competitiveChannels,
			deadline: legalPeriod{figure: changeFigures[channel], from: Open, counting: countBackward},
		},
		{key: Open, title: titles.Open, choosable: true, after: periodsBeforeOpening(channel), basis: "采购人确定"},
		{
			key:      "documents_challenge",
			title:    "对" + titles.Documents + "提出质疑的截止日",
			channels: competitiveChannels,
			deadline: legalPeriod{figure: "challenge", from: Open, counting: countWithin},
		},
		{key: Evaluated, title: "评审结束", choosable: true, basis: "采购人确定"},
		{
			key:       Reported,
			title:     "送交评审报告",
			channels:  regulatedChannels,
			deadline:  legalPeriod{figure: "report", from: Evaluated, counting: countWithin},
			choosable: true,
		},
		{
			key:       Decided,
			title:     "确定供应商",
			channels:  regulatedChannels,
			deadline:  legalPeriod{figure: "decision", from: Reported, counting: countWithin},
			choosable: true,
		},
		{
			key:       Result,
			title:     "公告结果，发出通知书",
			channels:  regulatedChannels,
			deadline:  legalPeriod{figure: "result", from: Decided, counting: countWithin},
			choosable: true,
		},
		{
			key:      "result_end",
			title:    "结果公告期满",
			channels: regulatedChannels,
			deadline: legalPeriod{figure: "result_notice", from: Result, counting: countAtLeast},
		},
		{
			key:      "bond_losers",
			title:    "退还未成交供应商的保证金",
			channels: competitiveChannels,
			deadline: legalPeriod{figure: "bond_losers", from: Result, counting: countWithin},
		},
		{
			key:      Protest,
			title:    "对采购结果提出质疑的截止日",
			channels: regulatedChannels,
			deadline: legalPeriod{figure: "challenge", from: "result_end", counting: countWithin},
		},
		{
			key:      "display",
			title:    "拟定供应商公示期满",
			channels: []rules.Channel{rules.BelowLimit},
			deadline: legalPeriod{figure: "display", from: Evaluated, counting: countAtLeast},
		},
		{key: Challenged, title: "收到质疑", channels: regulatedChannels, event: true, basis: "供应商提出"},
		{
			key:      "answer",
			title:    "答复质疑",
			channels: regulatedChannels,
			deadline: legalPeriod{figure: "challenge_answer", from: Challenged, counting: countWithin},
		},
		{
			key:      "complaint",
			title:    "提起投诉的截止日",
			channels: regulatedChannels,
			deadline: legalPeriod{figure: "complaint", from: "answer", counting: countWithin},
		},
		{key: Complained, title: "财政部门收到投诉", channels: regulatedChannels, event: true, basis: "供应商提出"},
		{
			key:      "complaint_review",
			title:    "审查投诉书，须补正的一次告知",
			channels: regulatedChannels,
			deadline: legalPeriod{figure: "complaint_review", from: Complained, counting: countWithin},
		},
		{
			key:      "complaint_copies",
			title:    "向有关当事人发送投诉书副本",
			channels: regulatedChannels,
			deadline: legalPeriod{figure: "complaint_copies", from: Complained, counting: countWithin},
		},
		{
			key:      Suspended,
			title:    "财政部门通知暂停采购",
			channels: regulatedChannels,
			event:    true,
			basis:    "财政部门决定",
		},
		{
			key:      "suspension",
			title:    "暂停采购最长期限届满",
			channels: regulatedChannels,
			deadline: legalPeriod{figure: "suspension", from: Suspended, counting: countLongest},
		},
		{
			key:      "complaint_decision",
			title:    "作出投诉处理决定",
			channels: regulatedChannels,
			deadline: legalPeriod{figure: "complaint_decision", from: Complained, counting: countWithin},
		},
	}

	signed := stepRule{
		key:       Signed,
		title:     "签订合同",
		choosable: true,
		deadline:  legalPeriod{figure: "signing", from: Result, counting: countWithin},
		after:     []legalPeriod{{figure: "challenge", from: "result_end"}},
	}

	if channel == rules.BelowLimit {
		signed.deadline = legalPeriod{}
		signed.basis = "系统默认：公示期满后签订"
		signed.after = []legalPeriod{{figure: "display", from: Evaluated}}
	}

	return append(all, signed,
		stepRule{
			key:      "contract_notice",
			title:    "公告合同",
			channels: regulatedChannels,
			deadline: legalPeriod{figure: "contract_notice", from: Signed, counting: countWithin},
		},
		stepRule{
			key:      "bond_winner",
			title:    "退还成交供应商的保证金",
			channels: competitiveChannels,
			deadline: legalPeriod{figure: "bond_winner", from: Signed, counting: countWithin},
		},
		stepRule{
			key:      "contract_filing",
			title:    "合同副本报财政部门备案",
			channels: regulatedChannels,
			deadline: legalPeriod{figure: "contract_filing", from: Signed, counting: countWithin},
		},
		stepRule{key: Accepted, title: "交付服务，验收", event: true, basis: "合同约定"},
		stepRule{
			key:      "payment",
			title:    "支付款项",
			deadline: legalPeriod{figure: "payment", from: Accepted, counting: countWithin},
		},
		stepRule{
			key:      "payment_longest",
			title:    "合同可以约定的最晚支付日",
			deadline: legalPeriod{figure: "payment_longest", from: Accepted, counting: countLongest},
		},
		stepRule{
			key:      "kept",
			title:    "采购档案最短保存期限届满",
			deadline: legalPeriod{figure: "archive", from: Accepted, counting: countLongest},
		},
	)
}
