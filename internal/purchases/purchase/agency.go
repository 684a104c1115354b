package purchase

import (
	"context"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules/identity"
)

// Agency is a procurement agency (采购代理机构), a firm that runs the purchase for the buyer under a written
// agreement, its mandate.
type Agency struct {
	Name      string        `json:"name,omitempty"`
	Code      string        `json:"code,omitempty"`       // 统一社会信用代码
	ProjectNo string        `json:"project_no,omitempty"` // the number that the agency has given to the purchase
	Address   string        `json:"address,omitempty"`
	Phone     string        `json:"phone,omitempty"`
	Mandate   string        `json:"mandate,omitempty"` // the agreement, with its scope and powers
	Until     calendar.Date `json:"until,omitzero"`    // the last day of the mandate
	Fee       int64         `json:"fee,omitempty"`     // fen
	// WinnerPays: the winner pays the fee, not the buyer.
	WinnerPays bool `json:"winner_pays,omitempty"`
	// Agent names the agency's employee who gets the tasks that are entrusted to the agency. That user must hold the
	// post procedure.PurchaseAgent in the buyer's office. If Agent is empty, the buyer records the agency's work
	// itself.
	Agent string `json:"agent,omitempty"`
}

// IsEntrusted reports whether an agent carries out a stage for the buyer. The buyer itself always states the
// requirements, chooses the winner, signs the contract and answers suppliers' challenges.
func IsEntrusted(stage string) bool {
	return slices.Contains([]string{
		Start, Change.Name, Open, Count.Name, FinalCall.Name, Reported, Result, Losers.Name, Winner.Name,
	}, stage)
}

// Mandate names the agent who is assigned the entrusted tasks that open on or before Until.
type Mandate struct {
	Agent procedure.Holder `json:"agent"`
	Until calendar.Date    `json:"until"`
}

// listAgents returns the holders of the street's agent post, or none if the form names no agency.
func (i intake) listAgents(
	ctx context.Context, a Agency, street string, today calendar.Date,
) ([]procedure.Person, error) {
	if a == (Agency{}) {
		return nil, nil
	}
	return i.Incumbents(ctx, procedure.Holder{Unit: street, Role: procedure.PurchaseAgent}, today.String())
}

func (a Agency) peopleWithAgentName(agents []procedure.Person) []procedure.Person {
	return slices.DeleteFunc(slices.Clone(agents), func(p procedure.Person) bool {
		return !identity.SameName(p.Name, a.Agent)
	})
}

// loadMandate returns the mandate of the form's agent, or nil unless exactly one holder of the street's agent
// post has that name.
func (i intake) loadMandate(
	ctx context.Context, f Form, street, streetName string, today calendar.Date,
) (*Mandate, error) {
	agents, err := i.listAgents(ctx, f.Agency, street, today)
	agents = f.Agency.peopleWithAgentName(agents)
	if err != nil || len(agents) != 1 {
		return nil, err
	}

	return &Mandate{
		Until: f.Agency.Until,
		Agent: procedure.Holder{
			Unit:     street,
			UnitName: streetName,
			Role:     procedure.PurchaseAgent,
			RoleName: procedure.PurchaseAgent.Title(),
			User:     agents[0].User,
			UserName: f.Agency.labelAgent(agents[0].Name),
		},
	}, nil
}

// labelAgent adds the agency to its agent's name, unless the name of the account already has a remark.
func (a Agency) labelAgent(name string) string {
	if a.Name == "" || strings.HasSuffix(name, "）") {
		return name
	}
	return name + "（" + a.Name + "）"
}

// checkAgency blocks an agent who edits the mandate or acts after it expired. Otherwise, if the form names an agency,
// it runs own, the stage's check of the agency, which may be nil.
func (ch *checker) checkAgency(own func(*checker)) {
	a := ch.form.Agency
	switch {
	case ch.ByAgent && a != ch.Stored.Agency:
		ch.Block("purchase.agency", "agency", "委托内容和代理费由采购单位填写，代理机构不得修改")
	case a == (Agency{}):
	case ch.ByAgent && a.Until.Before(ch.Today):
		ch.Block("purchase.agency", "", "委托已于%s到期，本环节请采购单位自行办理", a.Until.Long())
	case own != nil:
		own(ch)
	}
}

// checkAgencyMandate checks the agency's details, mandate and fee, and the agent's account. It checks nothing if the
// user is an agent.
func (ch *checker) checkAgencyMandate() {
	if !ch.ByAgent {
		ch.checkAgencyTerms()
		ch.checkAgentAccount()
	}
}

func (ch *checker) blockAgencyAsQualifiedBidder() {
	a := ch.form.Agency
	if slices.ContainsFunc(ch.form.Bidders, func(b Bidder) bool {
		return b.Passed && a.isPartOfBidder(ch.bids().withOnlineOffer(b))
	}) {
		ch.Block("purchase.agency", "bidders", "%s是本项目的代理机构，不得同时作为供应商，其资格审查不得通过", a.Name)
	}
}

func (a Agency) isPartOfBidder(b Bidder) bool {
	return a.firm().Same(b.firm()) || slices.ContainsFunc(b.firmAndMembers(), a.firm().Same)
}

func (a Agency) firm() identity.Firm { return identity.Firm{Name: a.Name, Code: a.Code} }

func (ch *checker) checkAgencyTerms() {
	a := ch.form.Agency
	ch.checkCreditCode("agency", a.firm())
	for _, field := range [][2]string{{a.Name, "名称"}, {a.Address, "地址"}, {a.Phone, "电话"}} {
		if strings.TrimSpace(field[0]) == "" {
			ch.Block("form.required", "agency", "请填写代理机构的%s，该项须在公告中写明；不委托代理的，请清空代理机构信息",
				field[1])
		}
	}

	coversPastNotice := ch.isFiledAfterInvitation() && !a.Until.Before(ch.form.Start)
	switch {
	case strings.TrimSpace(a.Mandate) == "" || a.Until.IsZero():
		ch.Block("purchase.agency", "agency", "委托代理须有书面协议：请写明委托的范围、权限和截止日期（%s第十六条）",
			lawDetail)
	case a.Until.Before(ch.Today) && !coversPastNotice:
		ch.Block("purchase.agency", "agency", "委托已于%s到期。已续签的请修改截止日期，不再委托的请清空代理机构信息",
			a.Until.Long())
	case a.Until.Before(ch.form.Start) || a.Until.Before(ch.form.Open):
		ch.Warn("purchase.agency", "agency", "委托将于%s到期，届时尚未开标；此后的环节由采购单位自行办理",
			a.Until.Long())
	}

	if a.Fee < 0 || (a.Fee > 0 && a.Fee >= ch.form.Budget) {
		ch.Block("purchase.agency", "agency", "代理费不得为负数，且须低于预算金额，请核对")
	}
}

// checkAgentAccount blocks the form's agent unless exactly one agent account has that name. If none is named, it warns
// if accounts exist.
func (ch *checker) checkAgentAccount() {
	names := slicex.Map(ch.Agents, func(p procedure.Person) string { return p.Name })
	a := ch.form.Agency
	switch found := len(a.peopleWithAgentName(ch.Agents)); {
	case a.Agent == "":
		if len(names) > 0 {
			ch.Warn("purchase.agent", "agency",
				"未填写经办人，公告、开标和评审报告由街道自行在系统中办理。本街道的采购代理账号有：%s",
				strings.Join(names, "、"))
		}
	case len(names) == 0:
		ch.Block("purchase.agent", "agency",
			"本街道暂无「采购代理」岗位的账号：请系统管理员为%s开设账号，或不填写经办人，由街道自行办理", a.Agent)
	case found == 0:
		ch.Block("purchase.agent", "agency", "%s不是本街道的采购代理。可填写：%s；也可留空，由街道自行办理",
			a.Agent, strings.Join(names, "、"))
	case found > 1:
		ch.Block("purchase.agent", "agency", "本街道有 %d 个采购代理账号的姓名均为%s，请系统管理员在姓名后注明机构",
			found, a.Agent)
	}
}

func (ch *checker) checkNoAgencyStaffOnCommittee() {
	a := ch.form.Agency
	for _, judge := range ch.form.Judges {
		tied := slices.ContainsFunc(judge.Ties, func(firm string) bool { return identity.SameName(firm, a.Name) })
		if tied || (a.Agent != "" && identity.SameName(judge.Name, a.Agent)) {
			ch.Block("purchase.agency", "judges", "%s是代理机构的人员，不得参加本项目的评审，须更换（%s第四十七条）",
				judge.Name, lawTender)
		}
	}
}
