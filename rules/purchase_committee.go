package rules

import (
	"slices"
	"strings"

	"gongzhi/rules/identity"
)

// Assessor is a member of the committee (评标委员会) or of the group (谈判小组, 磋商小组) that judges the offers.
type Assessor struct {
	Name   string `json:"name"`
	Expert bool   `json:"expert"` // drawn as an expert; the others speak for the buyer
	// Advised: helped to write the need or the plan.
	Advised bool `json:"advised,omitempty"`
	// Ties are the suppliers that the member works for, worked for in the last three years, owns part of, or has a
	// close relative in.
	Ties []string `json:"ties,omitempty"`
}

// Committee is the body that evaluates the offers of a purchase.
type Committee struct {
	Channel Channel `json:"channel"`
	Budget  int64   `json:"budget"` // fen
	// AtTender: the budget reaches the figure for public tenders, whatever the channel.
	AtTender bool `json:"at_tender,omitempty"`
	// Weighty: technically complex, or of high impact on society.
	Weighty bool       `json:"weighty,omitempty"`
	Members []Assessor `json:"members"`
}

// CommitteeSize returns the minimum number of evaluators and the article that requires it. It is 0 where no
// committee is required.
func (r PurchaseRule) CommitteeSize(c Committee) (least int64, article string) {
	switch {
	case c.Channel == Tender && (c.Weighty || c.Budget >= r.CommitteeLargeFrom):
		return r.CommitteeLarge, lawTenders + "第四十七条"
	case c.Channel == Tender:
		return r.Committee, lawTenders + "第四十七条"
	case c.Channel != Talks && c.Channel != Negotiation:
		return 0, ""
	case c.AtTender:
		return r.GroupTender, lawOtherways + "第七条"
	}
	return r.Group, lawOtherways + "第七条"
}

// CheckCommittee returns the faults of c's members: too few, an even number, under two thirds experts, a blank or
// repeated name, or a conflict of interest. A conflict exists if a member helped to plan the purchase, or has Ties that
// equal or resemble a supplier's name.
func (r PurchaseRule) CheckCommittee(c Committee, suppliers []string) []Fault {
	var f faults
	least, article := r.CommitteeSize(c)
	n, experts := int64(len(c.Members)), int64(0)
	for i, m := range c.Members {
		if strings.TrimSpace(m.Name) == "" ||
			slices.ContainsFunc(c.Members[:i], func(o Assessor) bool { return identity.SameName(o.Name, m.Name) }) {
			f.add(CodeCommittee, "", m.Name, "评审人员“%.60s”姓名为空或重复；如为同名人员，请在姓名后注明单位",
				m.Name)
		}
		if m.Expert {
			experts++
		}
		if m.Advised {
			f.add(CodeConflict, "", m.Name, "%s曾参与编制采购需求或实施计划，不得参加评审（%s第三十二条）",
				m.Name, lawNeeds)
		}

		for _, tie := range m.Ties {
			if slices.ContainsFunc(suppliers, func(s string) bool { return identity.SameName(s, tie) }) {
				f.add(CodeConflict, "", m.Name, "%s与%s有利害关系，须回避并更换（%s第九条）",
					m.Name, tie, lawProcureRule)
			} else if at := slices.IndexFunc(suppliers, func(s string) bool {
				return identity.SimilarFirm(s, tie)
			}); at >= 0 {
				f.add(CodeConflict, "", m.Name,
					"%s与“%s”有利害关系。如该单位即参加本次采购的%s，须回避并更换（%s第九条）；如为其他单位，请改填其统一社会信用代码",
					m.Name, tie, suppliers[at], lawProcureRule)
			}
		}
	}

	if least > 0 && (n < least || n%2 == 0) {
		f.add(CodeCommittee, "", "", "评审人员须为 %d 人以上单数，当前为 %d 人（%s）", least, n, article)
	}
	if least > 0 && !AtLeast2of3.OK(experts, n) {
		f.add(CodeCommittee, "", "", "评审专家须占三分之二以上，当前 %d 人中仅有 %d 名专家（%s）", n, experts, article)
	}

	return f
}
