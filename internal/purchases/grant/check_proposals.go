package grant

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/internal/purchases/purchase/evaluation"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// This file checks the project proposals that organisations have submitted for a grant. The screening is the stage
// that registers each proposal and decides whether it is admitted to the experts' review.

// loadOffered sets c.Offered to the opened online proposals.
func (i intake) loadOffered(ctx context.Context, f Form, number string, c *Context) (err error) {
	c.Offered, err = listOnlineProposals(ctx, i, f, number)
	return err
}

// checkScreening checks each proposal's name, title, amount and reason for rejection, and that all online
// ones are registered.
func (ch *checker) checkScreening() {
	firms := ch.form.firms()
	for i, p := range ch.form.Proposals {
		name := strings.TrimSpace(p.Name)
		_, valid := identity.CreditCode(p.Code)
		switch {
		case name == "" || slices.ContainsFunc(firms[:i], p.firm().Same):
			ch.Block("grant.name", "proposals",
				"第 %d 份申报书的社会组织名称未填写或重复；同名的，请分别填写统一社会信用代码", i+1)
		case p.Code != "" && !valid:
			ch.Block("grant.name", "proposals", "%s的统一社会信用代码有误，请对照登记证书核对", name)
		case strings.TrimSpace(p.Title) == "":
			ch.Block("form.required", "proposals", "第 %d 份申报书未填写项目名称", i+1)
		case rules.CheckMoney("", p.Price) != nil:
			ch.Block(rules.CodeMoney, "proposals", "第 %d 份申报书未填写申请金额", i+1)
		case p.Passed && p.Price > ch.form.Ceiling:
			ch.Block("grant.ceiling", "proposals", "%s申请 %s 元，超过上限 %s 元，不得通过初审",
				name, rules.Yuan(p.Price), rules.Yuan(ch.form.Ceiling))
		case !p.Passed && strings.TrimSpace(p.Why) == "":
			ch.Block("grant.why", "proposals", "%s未通过初审，请写明原因", name)
		}
	}

	taken := map[int]bool{}
	for _, o := range ch.Offered {
		i := ch.form.rowOf(o)
		switch {
		case i < 0 || taken[i]:
			ch.Block("grant.left_out", "proposals",
				"%s已递交申报书，须登记，统一社会信用代码为 %s；不合格的，请勿勾选「通过初审」", o.Name, o.Code)
		case !ch.form.Proposals[i].matchesOffer(o): // it was resubmitted or mistyped
			ch.Block("grant.differs", "proposals",
				"%s网上递交的项目为《%s》，申请 %s 元，请据此登记。资助金额少于申请金额的，在拟定资助名单时核减",
				o.Name, o.Project, rules.Yuan(o.Fen))
		}
		taken[i] = true
	}
}

// loadScreened sets c.Screened to the proposals in the stored form, and c.Offered to those that were submitted online.
func (i intake) loadScreened(ctx context.Context, f Form, number string, c *Context) error {
	stored, err := purchases.ReadForm[Form](ctx, i, number, Kind)
	if err != nil || stored == nil {
		return err
	}
	c.Screened = stored.Proposals
	return i.loadOffered(ctx, f, number, c)
}

// checkReview repeats the screening's checks, then checks the experts' number and conflicts, signs of collusion
// and score sheets.
func (ch *checker) checkReview() {
	ch.checkScreening() // an objection may have changed who passes
	ch.checkUnchangedSinceScreening()
	f := ch.form
	switch n := int64(len(f.Judges)); {
	case n < ch.packFigure("judges"):
		ch.Block(rules.CodeCommittee, "judges", "评审人员不得少于 %d 人，当前为 %d 人（%s）",
			ch.packFigure("judges"), n, ch.Pack.Local.Citation("judges"))
	case n%2 == 0:
		ch.Warn(rules.CodeCommittee, "judges", "评审人员应为单数，当前为 %d 人，按实际到场人员的平均分排序（%s）",
			n, ch.Pack.Local.Citation("judges"))
	}

	_, names := f.passedOffers()
	seen := map[string]bool{}
	for i, j := range f.Judges {
		if strings.TrimSpace(j.Name) == "" || seen[identity.FoldName(j.Name)] {
			ch.Block(rules.CodeCommittee, "judges", "第 %d 名评审人员的姓名未填写或重复", i+1)
		}
		seen[identity.FoldName(j.Name)] = true
		for _, tie := range j.Ties {
			code, _ := identity.CreditCode(tie)
			if slices.ContainsFunc(f.Proposals, func(p Proposal) bool {
				return p.Passed && (identity.SimilarFirm(p.Name, tie) || (code != "" && ch.codeOf(p) == code))
			}) {
				ch.Block(rules.CodeConflict, "judges", "%s与%s有利害关系，须回避并更换", j.Name, tie)
			}
		}
	}

	if slices.ContainsFunc(ch.Findings, func(found procedure.Finding) bool { return found.Level == procedure.Block }) {
		return
	}
	ch.Findings = append(ch.Findings,
		evaluation.CheckSigns(f.Signs, f.Standings(), procedure.Warn, "取消勾选「通过初审」")...)
	if len(f.Sheets) == 0 && len(names) > 0 {
		ch.Block(rules.CodeScoreSheet, "sheets", "请录入每位评审人员对各项目的评分表")
		return
	}

	_, err := f.rankProposals()
	ch.blockOnRuleError(purchase.PathOfSheetFault(f.Sheets), err)
}

// selectionDefaults suggests the field grants from the ranking. It returns nil if the form has grants or
// the ranking fails.
func (ch *checker) selectionDefaults() map[string]any {
	ranked, err := ch.form.rankProposals()
	if err != nil || len(ch.form.Grants) > 0 {
		return nil
	}
	return map[string]any{"grants": ch.form.allocateBudget(ranked, ch.packFigure("pass_score"))}
}

// checkSelection checks the grants against the ranking, the amounts asked for, the pass score and the budget. A
// cut needs a reason.
func (ch *checker) checkSelection() {
	form := ch.form
	ranked, err := form.rankProposals()
	ch.blockOnRuleError("grants", err)
	if err != nil {
		return
	}
	if len(form.Grants) != len(ranked) {
		ch.Block("grant.ranking", "grants", "名单须包含全部 %d 个合格的项目，不予资助的填 0 元", len(ranked))
		return
	}

	sum, followsReserve := int64(0), false
	for i, grant := range form.Grants {
		named, _ := form.findProposal(grant.Name)
		j := slices.IndexFunc(ranked, func(scored rules.Scored) bool { return scored.Bidder == form.label(named) })
		if j > i && areTied(ranked[i], ranked[j]) {
			ranked[i], ranked[j] = ranked[j], ranked[i]
		}
		scored := ranked[i]

		switch {
		case form.label(named) != scored.Bidder:
			ch.blockWrongRank(i, "name", scored)
			return
		case grant.Points != scored.TotalShown:
			ch.blockWrongRank(i, "points", scored)
			return
		case grant.Fen < 0 || grant.Fen > scored.Fen:
			ch.Block("grant.sum", "grants", "%s申请 %s 元，资助金额不得超过申请金额", grant.Name, rules.Yuan(scored.Fen))
			return
		case grant.Fen > 0:
			ch.checkFundedProposal(ranked, i, followsReserve)
		default:
			ch.checkUnfundedProposal(grant, scored)
		}

		followsReserve = followsReserve || (grant.Fen == 0 && strings.TrimSpace(grant.Why) == "")
		sum += grant.Fen
	}
	if sum > form.Budget {
		ch.Block("grant.budget", "grants", "资助合计 %s 元，超过总预算 %s 元", rules.Yuan(sum), rules.Yuan(form.Budget))
	}
}

// requireAmounts blocks each of the grants in an encoded form that omits its amount, and so would become a reserve.
func requireAmounts(raw []byte) (found procedure.Findings) {
	var form struct{ Grants []struct{ Fen *int64 } }
	_ = json.Unmarshal(raw, &form) // Parse has accepted it

	for i, grant := range form.Grants {
		if grant.Fen == nil {
			found.Block("form.required", purchase.CellPath("grants", i, "fen"), "请填写第 %d 名的资助金额，不予资助的填 0", i+1)
		}
	}
	return found
}

// blockWrongRank blocks a cell of the grants that differs from the ranking.
func (ch *checker) blockWrongRank(row int, cell string, scored rules.Scored) {
	ch.Block("grant.ranking", purchase.CellPath("grants", row, cell), "第 %d 名应为%s，%s 分，请按得分排列",
		row+1, scored.Bidder, scored.TotalShown)
}

// checkFundedProposal checks the grant at the place i of the ranking. followsReserve says that a proposal before it is
// a reserve: it gets nothing, and no reason is given.
func (ch *checker) checkFundedProposal(ranked []rules.Scored, i int, followsReserve bool) {
	grants := ch.form.Grants
	grant, scored := grants[i], ranked[i]
	why := strings.TrimSpace(grant.Why)
	winsTie := i+1 < len(ranked) && areTied(scored, ranked[i+1]) && grants[i+1].Fen == 0

	switch {
	case !scored.Reaches(ch.packFigure("pass_score")):
		ch.Block("grant.score", "grants", "%s得 %s 分，低于 %d 分，不得资助（%s）",
			grant.Name, grant.Points, ch.packFigure("pass_score"), ch.Pack.Local.Citation("pass_score"))
	case followsReserve:
		ch.Block("grant.order", "grants", "%s不得先于排名在前的项目获得资助。排名在前的项目不予资助的，须写明原因", grant.Name)
	case grant.Fen < scored.Fen && why == "":
		ch.Block("grant.why", "grants", "%s的资助金额少于申请的 %s 元，请写明原因", grant.Name, rules.Yuan(scored.Fen))
	case why == "" && winsTie && grants[i+1].Why == "":
		ch.Doubt("grant.tie", "grants",
			"第 %d 名与下一名的得分、申请金额均相同，且仅资助其中一家，但原因中未写明排序方式（抽签或评审人员议定）",
			i+1)
	}
}

// checkUnfundedProposal checks a proposal that gets nothing. Without a reason it is a reserve, and
// needs the pass score.
func (ch *checker) checkUnfundedProposal(grant Grant, scored rules.Scored) {
	switch why := strings.TrimSpace(grant.Why); {
	case why == "" && !scored.Reaches(ch.packFigure("pass_score")):
		ch.Block("grant.why", "grants", "%s得 %s 分，低于 %d 分，不得列入候补，请写明原因",
			grant.Name, grant.Points, ch.packFigure("pass_score"))
	case why != "" && scored.Reaches(ch.packFigure("pass_score")):
		ch.Warn("grant.no_reserve", "grants",
			"%s已填写不予资助的原因，不列入候补，其他项目放弃时不予递补。仅因预算不足的，请删除原因", grant.Name)
	}
}

// rowOf returns the index in f.Proposals of the organisation that submitted o online, or -1 if no row or
// several rows match it.
func (f Form) rowOf(o purchases.OpenedOffer) int {
	if at := (identity.Firm{Name: o.Name, Code: o.Code}).Find(f.firms()); len(at) == 1 {
		return at[0]
	}
	return -1
}

// proposeMissingRows proposes form rows for online proposals that are unregistered or were resubmitted.
func (ch *checker) proposeMissingRows() map[string]any {
	f := ch.form
	var fresh []Proposal
	rows := map[string]any{}
	for _, o := range ch.Offered {
		p := Proposal{Name: o.Name, Code: o.Code, Title: o.Project, Price: o.Fen}
		switch i := f.rowOf(o); {
		case i < 0:
			rows[fmt.Sprintf("proposals.%d", len(f.Proposals)+len(fresh))] = p
			fresh = append(fresh, p)
		case !f.Proposals[i].matchesOffer(o):
			rows[fmt.Sprintf("proposals.%d.title", i)], rows[fmt.Sprintf("proposals.%d.price", i)] = p.Title, p.Price
		}
	}

	switch {
	case len(rows) == 0:
		return nil
	case len(f.Proposals) == 0:
		return map[string]any{"proposals": fresh}
	}

	return rows
}

// matchesOffer reports whether a row has the title and the amount of an online proposal.
func (p Proposal) matchesOffer(o purchases.OpenedOffer) bool {
	return p.Price == o.Fen && identity.SameName(p.Title, o.Project)
}

// codeOf returns the credit code of p's online offer if there is one, and otherwise the code typed in the form.
func (ch *checker) codeOf(p Proposal) string {
	for _, o := range ch.Offered {
		if p.firm().Same(identity.Firm{Name: o.Name, Code: o.Code}) {
			return o.Code
		}
	}
	code, _ := identity.CreditCode(p.Code)
	return code
}

// checkUnchangedSinceScreening blocks a change in the list of applicants, or in the title or amount of a
// proposal on paper.
func (ch *checker) checkUnchangedSinceScreening() {
	f := ch.form
	if len(ch.Screened) > 0 && len(ch.Screened) != len(f.Proposals) {
		ch.Block("grant.screened", "proposals",
			"初审已登记 %d 份申报书，此处不得增减；不再合格的，请取消勾选「通过初审」并写明原因", len(ch.Screened))
		return
	}
	for i, was := range ch.Screened {
		p := f.Proposals[i]
		online := slices.ContainsFunc(ch.Offered, func(o purchases.OpenedOffer) bool { return f.rowOf(o) == i })
		if !p.firm().Same(was.firm()) || (!online && (p.Price != was.Price || p.Title != was.Title)) {
			ch.Block("grant.screened", "proposals",
				"初审登记的第 %d 份为%s的《%s》，申请 %s 元，此处仅可更改初审结论",
				i+1, was.Name, was.Title, rules.Yuan(was.Price))
		}
	}
}

// areTied reports whether two proposals have the same displayed score and ask for the same amount.
func areTied(a, b rules.Scored) bool { return a.TotalShown == b.TotalShown && a.Fen == b.Fen }
