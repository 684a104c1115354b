package purchase

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/purchase/evaluation"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// This file chooses what the page of a task shows to the official who must act on it: some fields of the form, and a
// brief, which is a summary of what the decision needs.

// The lists of fields that the tasks of several stages show: see procedure.Stage.Shows.
var (
	plannedFields = []string{
		"item", "nature", "need", "from", "until", "steady", "renewals", "budget", "ceiling", "budget_line", "channel",
		"approval", "intent_on", "urgent", "lots", "reserve", "kept", "kept_small", "kept_why",
	}
	reviewedFields = append([]string{
		"qualifications", "survey", "asked", "heard", "deposit", "no_consortia", "deduction", "consortium_deduction",
		"industry", "rhythm", "advance_rate", "bond_rate",
	}, plannedFields...)
	agreedFields     = []string{"contract_no", "signed_on", "parts", "advance", "pay_within"}
	terminatedFields = []string{"contract_no", "signed_on", "terminated_on"}
	openedFields     = []string{
		"open", "open_at", "place", "budget", "ceiling", "qualifications", "reserve", "no_consortia", "deposit",
	}
)

// approvalFormFields are the fields that the approval form (审批表) prints.
var approvalFormFields = []string{
	"title", "item", "communities", "need", "from", "until", "budget", "ceiling", "budget_line", "channel",
	"approval", "lots", "contract_no", "signed_on", "parts", "terminated_on",
}

// brief returns the scoring rules to the reviewers, the ranking and the price to the stages that follow the evaluation,
// the communities' opinions to the stages that weigh them, the bidders and forfeits to the return of deposits, and why
// a round has failed to the stage that follows that.
func brief(_ context.Context, in hook.Briefing) (brief hook.Brief, err error) {
	f, err := Parse(in.Form)
	if err != nil {
		return brief, err
	}
	if in.Stage == Opening.Name {
		return briefOfOpening(f.Channel), nil
	}
	if slices.Contains([]string{Counsel.Name, Review.Name, General.Name, Focused.Name}, in.Stage) {
		return f.briefOfReview(), nil
	}
	if !slices.Contains([]string{
		Need.Name, Again.Name, Losers.Name, Forfeit.Name, Evaluation.Name, Award.Name, Notice.Name, Signature.Name,
		Acceptance.Name, Payment.Name, "",
	}, in.Stage) {
		return brief, nil
	}

	s, err := Fold(in.Events)
	if err != nil {
		return brief, err
	}

	switch in.Stage {
	case Need.Name:
		brief.AddTable(s.listOpinions(Voices, 0))
	case Acceptance.Name:
		brief.AddTable(s.listOpinions(Opinion, s.Paid+1))
	case Forfeit.Name:
		if refusal := s.LastOpinion(Signature); refusal != "" {
			brief.Note = "拒绝签订的情况：" + refusal
		}
	case Again.Name:
		brief.Headline = f.describeSetback(s)
		brief.Findings = f.askToReportCollusion()
	case Evaluation.Name:
		brief.Findings = f.warnOfColluders(s)
	case Losers.Name:
		brief = f.briefOfDeposits(s)
		brief.AddTable(f.listDepositors(s))
	case Award.Name, Notice.Name:
		brief = f.briefOfEvaluation(s)
		if in.Stage == Award.Name {
			brief.Findings = slices.Concat(f.warnOfColluders(s), f.warnOfDropouts(s), brief.Findings)
		} else {
			brief.Findings = append(brief.Findings, f.askToReportCollusion()...)
		}
		if offer, found := f.candidateAt(s.rule, s.Candidate); found {
			brief.Headline = fmt.Sprintf("第 %d 名：%s，%s 元",
				s.Candidate, f.offerLabel(offer), rules.Yuan(offer.Price))
			brief.Note = f.compareWithBudget(offer.Price)
		}
	case Payment.Name:
		award, isAnswered := s.LastAnswer(Award.Name)
		if winner := s.Result().Winner; winner != nil && isAnswered {
			brief.Headline = hook.DescribeApproval(award.Moment, award.Title,
				fmt.Sprintf("%s，%s 元", winner.Supplier, rules.Yuan(winner.Price)))
		}
	case Signature.Name, "":
		if result := s.Result(); result.Winner != nil && result.Void.Cause == "" {
			brief = f.briefOfEvaluation(s)
			brief.Headline = fmt.Sprintf("%s供应商：%s，%s 元",
				f.awardWord(), result.Winner.Supplier, rules.Yuan(result.Winner.Price))
			brief.Note = f.compareWithBudget(result.Winner.Price)
		}
	}

	return brief, nil
}

// listOpinions returns each community's answer to its last task of a stage. part is the part of the contract that the
// tasks rate, or 0 before there is a contract.
func (s State) listOpinions(stage procedure.Stage, part int) hook.BriefTable {
	var tasks []procedure.OpenedTask
	for _, t := range s.Tasks {
		if t.Stage != stage.Name || t.Added != "" || servedPartOf(t.Opened) != part {
			continue
		}
		tasks = slices.DeleteFunc(tasks, func(o procedure.OpenedTask) bool { return o.Holder.Unit == t.Holder.Unit })
		tasks = append(tasks, t)
	}

	table := hook.BriefTable{
		Title:   stage.Title,
		Columns: []hook.BriefColumn{{Title: "社区", Main: true}, {Title: "答复"}, {Title: "具体意见"}},
	}
	for _, t := range tasks {
		answer := slicex.First(s.Answers, func(a procedure.TaskAnswer) bool { return a.Task == t.Task })
		table.AddRow(t.Holder.UnitName, cmp.Or(answer.Label, "未反馈"), answer.Note)
	}

	return table
}

// listDepositors returns the bidders of the round whose deposits are being returned, and which of them has won. It is
// empty if the form has the bidders of another round, or if they are hidden from the reader.
func (f Form) listDepositors(s State) hook.BriefTable {
	table := hook.BriefTable{
		Title:   "开标时登记的供应商",
		Columns: []hook.BriefColumn{{Title: "供应商", Main: true}, {Title: "结果"}},
	}
	if !s.isReturningToLastBidders() {
		return table
	}

	var winners []int
	result := s.Result()
	won, found := f.winningOffer(s.rule, result)
	if found && result.Void.Cause == "" {
		winners = f.firmOf(won).Find(f.bidderFirms())
	}

	for i, b := range f.Bidders {
		outcome := "未" + f.awardWord()
		if slices.Contains(winners, i) {
			outcome = f.awardWord() + "，保证金在签订合同后退还"
		}
		table.AddRow(f.bidderLabel(b), outcome)
	}

	return table
}

// isReturningToLastBidders reports whether the last invitation has led to an opening, and that to a return of deposits.
func (s State) isReturningToLastBidders() bool {
	for _, round := range slices.Backward(s.Rounds) {
		if round.Invitation == nil {
			continue
		}
		return round.Opening != nil && slices.ContainsFunc(s.Entries, func(e procedure.StageEntry) bool {
			return e.Stage == Losers.Name && e.Index > round.Opening.Index
		})
	}
	return false
}

// describeSetback returns why a round has failed. It counts no suppliers in a form without any, since they may be
// hidden from the reader.
func (f Form) describeSetback(s State) string {
	if len(f.Bidders) == 0 && (s.Setback == TooFewQualified || s.Setback == TooFewValid) {
		return "符合要求的供应商不足"
	}
	return strings.TrimSuffix(f.voidReason(s), "。")
}

// briefOfOpening returns the legal basis for opening offers under a procurement method. For an open tender, whose basis
// the stage itself cites, it returns instead a reminder to count the offers before unsealing them.
func briefOfOpening(channel rules.Channel) hook.Brief {
	switch {
	case channel == rules.Tender:
		return hook.Brief{
			Note: "请先清点、后拆封：纸质与网上递交的合计不足 3 家的，均不拆封，仅登记名称。计入纸质文件后方达到规定家数的，请先在办件页办理「清点纸质文件」。",
		}
	case channel == rules.Talks:
		return hook.Brief{Basis: lawTalks}
	case UnderProcurementLaw(channel):
		return hook.Brief{Basis: lawOtherways}
	}
	return hook.Brief{Basis: "系统默认：低于采购限额的，也须登记参与报价的供应商"}
}

// compareWithBudget returns the method and the budget, and by how much a price stays below that.
func (f Form) compareWithBudget(price int64) string {
	text := f.Channel.Label() + "，预算 " + rules.Yuan(f.Budget) + " 元"
	if price < f.Budget {
		text += "，报价比预算低 " + rules.Yuan(f.Budget-price) + " 元"
	}
	return text
}

// briefOfEvaluation returns the ranking with its doubts. It is empty for a reader from whose form the
// offers were removed.
func (f Form) briefOfEvaluation(s State) hook.Brief {
	if len(f.Bidders) == 0 || len(f.Offers) == 0 {
		return hook.Brief{}
	}
	b := BriefOfStandings(f.standings(s, nil), f.Signs, "供应商", "报价（元）")
	if f.Meeting.Dissent != "" {
		b.Findings.Warn("purchase.dissent", "", "评审人员有不同意见：%s", f.Meeting.Dissent)
	}
	return b
}

// BriefOfStandings returns the table of an evaluation by rank, with its ties, low prices, bidders who dropped out and
// signs of collusion. who and price are the headings of the names and the prices.
func BriefOfStandings(s purchases.Standings, signs []purchases.Sign, who, price string) (b hook.Brief) {
	table := hook.BriefTable{
		Columns: []hook.BriefColumn{{Title: "名次"}, {Title: who, Main: true}, {Title: price, Numeric: true}},
	}
	if s.Scored {
		table.Columns = append(table.Columns, hook.BriefColumn{Title: "总分", Numeric: true})
	}

	for _, row := range s.Ranked() {
		cells := []string{strconv.Itoa(row.Rank), row.Label, rules.Yuan(row.FinalPrice), row.Total}
		table.AddRow(cells[:len(table.Columns)]...)
		if row.Tied {
			b.Findings.Warn("purchase.tied", "", "%s与其他供应商并列，名次系另行排定。", row.Label)
		}
		if row.Low != "" {
			b.Findings.Warn("purchase.low", "", "%s的报价过低，请查阅评审报告中的说明。", row.Label)
		}
	}

	b.AddTable(table)
	out := hook.BriefTable{
		Folded:  true,
		Columns: []hook.BriefColumn{{Title: who, Main: true}, {Title: "原因"}},
	}

	for _, row := range s.Bidders {
		if row.Status != purchases.BidValid {
			out.AddRow(row.Label, cmp.Or(row.Why, row.Status.Title()))
		}
	}

	out.Title = fmt.Sprintf("未参加排名的单位（%d 家）", len(out.Rows))
	b.AddTable(out)
	for _, sign := range signs {
		b.Findings.Warn(evaluation.CodeSign, "", "%s", evaluation.DescribeSign(sign))
	}

	return b
}
