package procedure

import (
	"strings"

	"gongzhi/rules"
)

// The Chinese descriptions of the built-in procedures mention periods and limits, as in "within 15 working days". Each
// such number is a "figure" in a rule pack, the set of legal parameters of a procedure, and a district may change it.
// This file lists those phrases, so that they can be rewritten with the district's own values.

// Quote is a phrase in a procedure's duration, form or stages that mentions the default value of a figure.
type Quote struct {
	Figure string
	Phrase string // contains the figure's default, as rules.Figure.Text writes it
}

// Quotes returns the phrases that mention the changeable figures of the rule pack with the given id. Procedure.Under
// rewrites them.
func Quotes(pack string) []Quote {
	switch pack {
	case "local.xw.admission":
		return []Quote{
			{"decision", "自受理起 15 个工作日内"},
			{"filing_lead", "开始前 30 个工作日"},
			{"filing_lead", "晚于今天 30 个工作日"},
			{"urgent_regularisation", "10 个工作日内补办"},
			{"reapplications", "再申请 1 次"},
			{"decision", "15 个工作日内审定"},
		}
	case "local.xw.consent":
		return []Quote{
			{"roll_publication", "清册公示不少于 15 日"},
			{"agenda_notice", "会议通知不少于 15 日"},
			{"voting_period", "表决期 30 日"},
			{"petition_either", petitionBoth},
			{rules.ResidentShare, unnamedShare},
		}
	case "cn.rcl2025.convention":
		return []Quote{{"opinions", "草案公示 7 日"}}
	case "local.xw.election":
		return []Quote{
			{"plan_programme", "选举日前约 60 日"},
			{"leaders", "15 日内推选"},
			{"leaders", "选举日后 15 日内办结"},
			{"second_ballot", "最迟在选举日后 10 日"},
			{"vacancy", "3 个月内补选"},
			{"resignation", "6 个月内审议"},
			{"complaint_decision", "收到后 30 日内作出"},
			{"complaint_appeal", "15 日内向上一级"},
			{"void_repeat", "认定无效后 30 日内重新选举"},
			{"postponement_reply", "区政府 10 个工作日内"},
			{"recall_vote", "罢免要求后 3 个月内"},
			{"change_notice", "5 日内公布并备案"},
		}
	case "local.xw.party":
		return []Quote{{"display", "公示 5 个工作日"}}
	case "purchase":
		return []Quote{
			{"intent", "公开满 30 日"},
			{"intent", "须提前 30 日公开"},
			{"talks_window", "磋商至少 10 日"},
			{"opinions", "随即公示 7 日"},
			{"term", "一般不超过 12 个月"},
			{"term_long", "价格变化小的，不超过 36 个月"},
		}
	case "grant":
		return []Quote{
			{"window", "征集至少 15 日"},
			{"display", "公示 5 个工作日"},
			{"project_term", "不超过 12 个月"},
			{"project_term", "最长 12 个月"},
			{"judges", "3 人以上单数"},
		}
	}
	return nil
}

// The phrases for the two values of the flag petition_either.
const (
	petitionBoth   = "人数和面积均须达到"
	petitionEither = "人数或者面积须有一项达到"
)

// unnamedShare is the phrase for the share of a residents' vote, as long as the district has chosen none.
const unnamedShare = "按本区另定比例同意"

// newQuoteReplacer returns a replacer that puts the pack's values in the place of the defaults in its Quotes.
func newQuoteReplacer(pack rules.Pack) (*strings.Replacer, error) {
	defaults, err := rules.Load(pack.ID)
	var pairs []string
	for _, q := range Quotes(pack.ID) {
		phrase := strings.Replace(q.Phrase, defaults.Figures[q.Figure].Text(), pack.Figures[q.Figure].Text(), 1)
		if q.Phrase == petitionBoth && pack.Figures[q.Figure].Value != 0 {
			phrase = petitionEither
		}
		if q.Phrase == unnamedShare && pack.Figures[q.Figure].Value != 0 {
			phrase = pack.Figures[q.Figure].Text() + "同意（本区规定）"
		}
		pairs = append(pairs, q.Phrase, phrase)
	}
	return strings.NewReplacer(pairs...), err
}
