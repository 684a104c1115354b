package grant

import (
	"context"
	"fmt"
	"strconv"

	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/rules"
)

// This file chooses what the page of a task shows to the official who must act on it: some fields of the form, and a
// brief, which is a summary of what the decision needs.

// callFields are the terms of a call, which the task of its approval shows.
var callFields = []string{
	"needs", "budget", "source", "ceiling", "expected", "social", "conditions", "from", "until", "criteria",
}

// approvalFormFields are the fields that the approval form (审批表) prints.
var approvalFormFields = []string{
	"title", "needs", "budget", "source", "ceiling", "expected", "conditions", "from", "until", "last",
	"answers",
}

// brief returns the proposals to the stages that decide whether there are enough, the ranking to the one that selects,
// and the list of grants to those that follow.
func brief(_ context.Context, in hook.Briefing) (hook.Brief, error) {
	f, err := Parse(in.Form)
	if err != nil {
		return hook.Brief{}, err
	}
	switch in.Stage {
	case Completion.Name, None.Name, Few.Name:
		return f.briefOfProposals(), nil
	case Selection.Name:
		return purchase.BriefOfStandings(f.Standings(), f.Signs, "社会组织", "申请金额（元）"), nil
	case Decision.Name, Objections.Name, Result.Name, Opening.Name, Succession.Name, Summary.Name, "":
		return f.briefOfGrants(), nil
	}
	return hook.Brief{}, nil
}

// briefOfProposals returns the proposals with the result of their screening.
func (f Form) briefOfProposals() (b hook.Brief) {
	table := hook.BriefTable{
		Columns: []hook.BriefColumn{
			{Title: "社会组织", Main: true},
			{Title: "项目"},
			{Title: "申请金额（元）", Numeric: true},
			{Title: "初审"},
		},
	}

	passed := 0
	for _, p := range f.Proposals {
		result := "未通过：" + p.Why
		if p.Passed {
			result = "通过"
			passed++
		}
		table.AddRow(p.Name, p.Title, rules.Yuan(p.Price), result)
	}

	b.Headline = fmt.Sprintf("收到 %d 份申报，%d 份通过初审", len(f.Proposals), passed)
	b.AddTable(table)
	return b
}

// briefOfGrants returns the list of grants with its sum, and the doubts of the review. It is empty for a reader who may
// not read the list.
func (f Form) briefOfGrants() (b hook.Brief) {
	if len(f.Grants) == 0 {
		return b
	}

	b.Findings = purchase.BriefOfStandings(f.Standings(), f.Signs, "", "").Findings
	table := hook.BriefTable{
		Columns: []hook.BriefColumn{
			{Title: "名次"},
			{Title: "社会组织", Main: true},
			{Title: "得分", Numeric: true},
			{Title: "资助金额（元）", Numeric: true},
		},
	}

	var funded, total int64
	for i, g := range f.Grants {
		table.AddRow(strconv.Itoa(i+1), g.Name, g.Points, rules.Yuan(g.Fen))
		if g.Fen > 0 {
			funded++
			total += g.Fen
		}
		if g.Why != "" && g.Fen == 0 {
			b.Findings.Warn("grant.why", "", "%s：%s（不予资助，不列入候补）", g.Name, g.Why)
		} else if g.Why != "" {
			b.Findings.Warn("grant.why", "", "%s：%s", g.Name, g.Why)
		}
	}

	b.Headline = fmt.Sprintf("资助 %d 个项目，共 %s 元", funded, rules.Yuan(total))
	b.Note = "总预算 " + rules.Yuan(f.Budget) + " 元"
	b.AddTable(table)
	return b
}
