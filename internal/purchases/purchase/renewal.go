package purchase

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/internal/purchases"
	"gongzhi/rules"
)

// This file handles the renewal of a service contract for another year without a new competition.

const (
	lawRenewal   = lawService + "第二十四条"
	monthsInYear = 12
)

// WaitRenewal is the wait until the renewal appraisal opens.
const WaitRenewal = "renewal"

// Appraisal is the stage in which the buyer decides, during the running year, whether to renew. A renewal is a new
// case that begins with the other two stages.
var (
	Appraisal = procedure.Stage{
		Name:       "renewal_appraisal",
		Title:      "续签考核",
		Segment:    "履约",
		Does:       "考核本年度的服务，决定是否续签",
		Shows:      []string{"until", "renewals", "checked"},
		Seat:       buyer,
		EscalateTo: head,
		Basis:      newBasis("系统默认：公告载明可以续签的，考核合格、预算落实后一年一签；期限为 10 个工作日", rules.Default),
		Within:     procedure.Workdays("acceptance"),
		RemindDays: 2,
		Options: []procedure.Option{
			{
				Answer:      procedure.Agree,
				Label:       "考核合格，办理续签",
				Said:        "考核合格，续签",
				Effect:      procedure.Forward,
				Opinion:     true,
				After:       "下一年度另立办件，落实预算后签订合同",
				OffPlatform: true,
			},
			{
				Answer:  procedure.Abandon,
				Label:   "不再续签",
				Said:    "不再续签",
				Effect:  procedure.Stop,
				Opinion: true,
				Danger:  true,
				After:   "本年度的合同照常履行至期满；仍需该项服务的，另行采购",
			},
		},
	}
	RenewalTerms = procedure.Stage{
		Name:       "renewal_terms",
		Title:      "续签的期限和预算",
		Segment:    "审查",
		Does:       "核对下一年度的服务期限，填写预算",
		Shows:      []string{"renewals"},
		Seat:       buyer,
		EscalateTo: head,
		Basis:      newBasis(lawBuy+"第三十三条：按批准的预算执行", rules.TextRead),
		Undated:    "预算批复后办理",
		Editing:    procedure.Editing{EditsForm: true, Writes: []string{"from", "until", "budget", "budget_line"}},
		Options: []procedure.Option{
			{
				Answer:      procedure.Submit,
				Label:       "报财政部门核对预算",
				Said:        "已报送",
				Effect:      procedure.Forward,
				Then:        []string{"renewal_funding"},
				OffPlatform: true,
			},
			{
				Answer:  procedure.Abandon,
				Label:   "不再续签",
				Said:    "不再续签",
				Effect:  procedure.Stop,
				Opinion: true,
				Danger:  true,
			},
		},
	}
	RenewalFunding = procedure.Stage{
		Name:       "renewal_funding",
		Title:      "续签预算核对",
		Segment:    "审查",
		Does:       "核对下一年度的预算",
		Shows:      []string{"from", "until", "budget", "budget_line", "renewals"},
		Seat:       finance,
		Basis:      newBasis(lawBuy+"第三十三条：按批准的预算执行；期限为系统默认的 10 个工作日", rules.Default),
		Within:     Funding.Within,
		RemindDays: 3,
		EscalateTo: Funding.EscalateTo,
		Options: []procedure.Option{
			{
				Answer:      procedure.Accept,
				Label:       "预算已落实，可以续签",
				Said:        "预算已落实",
				Effect:      procedure.Forward,
				Then:        []string{Signed},
				After:       "街道社区办与原供应商签订合同，并按实际签订日期登记",
				OffPlatform: true,
			},
			sendBackOption("须修改，退回"),
			{
				Answer:  procedure.Refuse,
				Label:   "无预算，不得续签",
				Said:    "无预算",
				Effect:  procedure.Stop,
				Opinion: true,
				Danger:  true,
			},
		},
	}
)

// DatedRenewalTerms edits the stage RenewalTerms for the cases of earlier releases, in which it has a deadline.
func DatedRenewalTerms(s procedure.Stage) procedure.Stage {
	s.Basis = newBasis(lawBuy+"第三十三条：按批准的预算执行；期限为系统默认的 5 个工作日", rules.Default)
	s.Within, s.RemindDays = procedure.Workdays("review"), 2
	s.Undated = ""
	return s
}

// RenewalSignature edits the stage Signature for a renewal: it has no deadline, and declining to sign ends the case.
func RenewalSignature(s procedure.Stage) procedure.Stage {
	s.Basis = newBasis("系统默认：在下一年度的服务开始前签订", rules.Default)
	s.Within = nil
	s.Clock = ""

	s.Options = []procedure.Option{
		s.Options[0],
		{
			Answer:  Declined,
			Label:   "未能签订，不再续签",
			Said:    "未能签订",
			Effect:  procedure.Stop,
			Opinion: true,
			Danger:  true,
			After:   "本办件结束；仍需该项服务的，另行采购",
		},
	}

	return s
}

// IsRenewal reports whether the form is that of a later year of a service.
func (f Form) IsRenewal() bool { return f.serviceYear() > 1 }

// serviceYear is which year of the service the contract is for, from 1.
func (f Form) serviceYear() int {
	if f.Origin == nil {
		return 1
	}
	return max(f.Origin.Year, 1)
}

// lastRenewableDay returns the last day of service that renewals may reach: the longest term, counted from
// the first contract.
func (f Form) lastRenewableDay(pack rules.Pack) calendar.Date {
	since := f.From
	if f.IsRenewal() {
		since = f.Origin.Since
	}
	return since.AddMonths(int(pack.Figures["term_long"].Value)).AddDays(-1)
}

func (f Form) canRenew(pack rules.Pack) bool {
	return f.serviceYear() <= f.Renewals && f.Until.Before(f.lastRenewableDay(pack))
}

// RenewalText says in a notice or a contract whether the contract may be renewed, and which one it
// renews; empty: neither.
func (f Form) RenewalText() string {
	const terms = "考核合格、预算落实的，可以与同一供应商续签，一年一签，价格不高于成交价"
	left := f.Renewals - f.serviceYear() + 1
	switch {
	case f.IsRenewal() && left > 0:
		return fmt.Sprintf("本合同是 %s 成交后第 %d 年的续签合同。%s，还可以续签 %d 次。",
			f.Origin.Awarded, f.serviceYear(), terms, left)
	case f.IsRenewal():
		return fmt.Sprintf("本合同是 %s 成交后第 %d 年的续签合同，期满后不再续签。",
			f.Origin.Awarded, f.serviceYear())
	case left > 0:
		return fmt.Sprintf("%s，最多续签 %d 次。", terms, left)
	}
	return ""
}

// checkRenewals checks the announced renewals: yearly contracts, for a steady service, within the longest term.
func (ch *checker) checkRenewals() {
	f, longest := ch.form, ch.figure("term_long")
	most := int(longest/monthsInYear) - 1
	switch {
	case f.Renewals == 0:
	case f.Renewals < 0 || f.Renewals > most:
		ch.Block("purchase.renewals", "renewals", "连同第一年，服务期限合计不得超过 %d 个月：最多续签 %d 次（%s）",
			longest, max(most, 0), ch.Pack.Local.Citation("term_long"))
	case !f.Steady:
		ch.Block("purchase.renewals", "renewals",
			"仅内容固定、连续性强、经费来源稳定、价格变化幅度小的服务可以续签（%s）。符合的请在「服务期限」中勾选，否则请勿填写续签次数",
			lawRenewal)
	case !f.From.IsZero() && !f.Until.Before(f.From.AddMonths(monthsInYear)):
		ch.Block("purchase.renewals", "until", "可续签的项目一年一签：服务期限和预算仅填写第一年，期限最迟至%s",
			f.From.AddMonths(monthsInYear).AddDays(-1).Long())
	default:
		ch.checkChannelForAllYears()
	}
}

// checkChannelForAllYears warns if the budget of all years would need another method. No national rule says
// which sum counts.
func (ch *checker) checkChannelForAllYears() {
	all := *ch
	all.WholeBudget = cmp.Or(ch.WholeBudget, ch.form.Budget) * int64(ch.form.Renewals+1)
	one, errOne := ch.allowedChannels()
	years, errYears := all.allowedChannels()
	if errOne == nil && errYears == nil && one.Check(ch.form.Channel) == nil && years.Check(ch.form.Channel) != nil {
		ch.Warn("purchase.renewals_sum", "renewals",
			"采购方式按一年的预算确定。%d 年合计 %s 元，如按合计金额计算则不得采用该方式，请向财政部门确认本地的计算口径",
			ch.form.Renewals+1, rules.Yuan(all.WholeBudget))
	}
}

// renewalForm returns next year's form for r: the same service from the same supplier. It fails if r cannot be renewed.
func (i intake) renewalForm(ctx context.Context, r *Record) (Form, error) {
	f := r.Form
	pack := r.State.pack
	won, found := f.winningOffer(r.State.rule, r.State.Result())
	if !found || !r.State.Contracted || !f.canRenew(pack) {
		return f, procedure.Errorf(procedure.Conflict, "purchase.renewal", "本合同不得续签。")
	}

	sealed, err := i.OpenedOffers(ctx, r.Filed.Number, f.tender(r.State.Tenders))
	if err != nil {
		return f, err
	}
	firm := f.codedFirmOf(won, sealed)
	origin := Origin{Title: f.Title, Awarded: r.Filed.Number, Since: f.From}
	bidder := Bidder{Name: firm.Name, Passed: true}
	if f.IsRenewal() {
		origin, won = *f.Origin, f.Offers[0]
	}
	if at := f.firmOf(won).Find(f.bidderFirms()); len(at) == 1 {
		bidder = f.Bidders[at[0]]
	}

	origin.Year, bidder.Code = f.serviceYear()+1, firm.Code
	next := f
	next.Origin, next.Title = &origin, fmt.Sprintf("%s（第 %d 年续签）", origin.Title, origin.Year)
	next.Bidders, next.Awardee = []Bidder{bidder}, f.currentAwardee(r.State.StaleAwardee)
	next.Offers = []Offer{
		{Name: bidder.Name, Code: firm.Code, Price: won.Price, Small: won.Small, Declared: won.Declared},
	}
	next.Deposit = 0
	next.Ceiling = 0
	next.Kept = 0
	next.KeptSmall = 0
	next.Agency = Agency{}
	next.ContractNo, next.From = "", f.Until.AddDays(1)
	next.Until = slices.MinFunc([]calendar.Date{
		next.From.AddMonths(monthsInYear).AddDays(-1),
		f.lastRenewableDay(pack),
	}, calendar.Date.Compare)
	return next, nil
}

// renewedOffer returns a renewal's only offer, priced at the sum of the contract's parts if these are
// entered; false if none.
func (f Form) renewedOffer() (Offer, bool) {
	if len(f.Offers) == 0 {
		return Offer{}, false
	}
	o := f.Offers[0]
	if len(f.Parts) > 0 {
		o.Price = 0
	}
	for _, p := range f.Parts {
		o.Price += p.Price
	}
	return o, true
}

// listFieldsOfLastYear returns the fields that a renewal has copied from last year's contract, and that the clerk must
// fill in anew at a stage.
func (ch *checker) listFieldsOfLastYear(stage string) []string {
	if stage != RenewalTerms.Name || ch.HasPassed(RenewalTerms.Name) {
		return nil
	}
	return []string{"budget_line"}
}

// checkRenewalTerms checks the service period and the budget of a renewal.
func (ch *checker) checkRenewalTerms() {
	f := ch.form
	ch.checkServiceTerm()
	ch.checkRenewalPeriod()
	if !f.From.IsZero() && f.From.Before(ch.Today) {
		ch.Warn("purchase.term_early", "from",
			"服务开始日期已过，请按实际的服务期限填写。合同在该日以后才签订的，支付前须经街道负责人复核（%s）", lawContractFirst)
	}
	ch.RequireText("budget_line", "预算项目", f.BudgetLine, 80)
	ch.blockOnRuleError("budget", rules.CheckMoney("预算金额", f.Budget))
	if len(f.Offers) > 0 && f.Budget < f.Offers[0].Price {
		ch.Warn("purchase.renewal_budget", "budget", "预算低于成交价 %s 元：续签的价格不得超过预算，须先与供应商商定",
			rules.Yuan(f.Offers[0].Price))
	}
}

// checkRenewalPeriod limits a renewal to one year after the previous contract, and all years to the longest term.
func (ch *checker) checkRenewalPeriod() {
	f := ch.form
	switch last := f.lastRenewableDay(ch.Pack); {
	case f.From.IsZero() || f.Until.IsZero():
	case !f.From.After(ch.PreviousUntil):
		ch.Block("purchase.renewal_term", "from", "上一年度的合同于%s期满，续签的服务最早自次日开始",
			ch.PreviousUntil.Long())
	case !f.Until.Before(f.From.AddMonths(monthsInYear)):
		ch.Block("purchase.renewal_term", "until", "每次续签不得超过一年，最迟至%s",
			f.From.AddMonths(monthsInYear).AddDays(-1).Long())
	case f.Until.After(last):
		ch.Block("purchase.renewal_term", "until", "连同此前年度，服务期限合计不得超过 %d 个月，最迟至%s（%s）",
			ch.figure("term_long"), last.Long(), ch.Pack.Local.Citation("term_long"))
	}
}

// checkRenewalContract checks a renewal's period, and that its price is within budget and award. A signing before the
// funding is recorded as irregular.
func (ch *checker) checkRenewalContract() {
	f := ch.form
	o, found := f.renewedOffer()
	if !f.IsRenewal() || !found {
		return
	}

	ch.checkRenewalPeriod()
	signed, funded := cmp.Or(f.SignedOn, ch.Today), ch.Days[RenewalFunding.Name]
	if signed.Before(funded) {
		ch.Irregular(purchases.CodeSignedUnapproved, "signed_on",
			"合同于%s签订，早于本系统记录的预算核对日期%s（%s第三十三条）。支付前须经街道负责人复核",
			signed.Long(), funded.Long(), lawBuy)
	}

	switch awarded := f.Offers[0].Price; {
	case len(f.Parts) == 0:
	case o.Price > awarded:
		ch.Block("purchase.renewal_price", "parts",
			"各期合计 %s 元，高于成交价 %s 元。续签不得提高价格；供应商不同意的，另行采购",
			rules.Yuan(o.Price), rules.Yuan(awarded))
	case o.Price > f.Budget:
		ch.Block("purchase.renewal_price", "parts", "各期合计 %s 元，超过本年度的预算 %s 元（%s第三十三条）",
			rules.Yuan(o.Price), rules.Yuan(f.Budget), lawBuy)
	}
}

// loadPreviousYear sets c.PreviousUntil to the last day of the previous contract if the case is a renewal.
func (i intake) loadPreviousYear(ctx context.Context, _ Form, c *Context) error {
	if !c.Stored.IsRenewal() {
		return nil
	}
	previous, err := i.requireRecord(ctx, c.Stored.Origin.Case)
	if err != nil {
		return err
	}
	c.PreviousUntil = previous.Form.Until
	return nil
}

// refuseRenewal returns a refusal of the first option of s, which renews, if the contract of case number was terminated
// or failed its last acceptance; otherwise nil. The message recommends the second option.
func (i intake) refuseRenewal(
	ctx context.Context, number string, s procedure.Stage,
) (map[procedure.Answer]*procedure.Error, error) {
	r, err := i.requireRecord(ctx, number)
	if err != nil {
		return nil, err
	}

	book, err := i.ContractBook(ctx, number)
	var why string
	wayOn := s.Options[1].Label
	switch {
	case err != nil:
		return nil, err
	case !r.Form.TerminatedOn.IsZero() || (book != nil && book.Termination != ""):
		why = fmt.Sprintf("%s 的合同已提前解除，不得续签。请选择「%s」，另行采购。", number, wayOn)
	case CountRefused(r.Form.Checked) > 0:
		why = fmt.Sprintf("%s 最近一次验收有 %d 项不合格，整改并验收合格后方可续签，否则请选择「%s」。",
			number, CountRefused(r.Form.Checked), wayOn)
	default:
		return nil, nil
	}

	return map[procedure.Answer]*procedure.Error{
		s.Options[0].Answer: procedure.Errorf(procedure.Conflict, "purchase.renewal", "%s", why),
	}, nil
}

// renewalPlan is the schedule of a renewal, which has no notice to count from.
func (f Form) renewalPlan(cal *calendar.Calendar, done map[string]calendar.Date) schedule.DayPlan {
	signing := f.From.AddDays(-1)
	if day, signed := done[Signed]; signed {
		signing = cmp.Or(f.SignedOn, day)
	}
	return schedule.DayPlan{
		Calendar: cal.Version(),
		Findings: []procedure.Finding{},
		Steps: []schedule.DayStep{
			{Key: Signed, Stage: Signed, Title: "签订续签合同", Day: signing, Basis: RenewalSignature(Signature).Basis},
			{Key: WaitBegin, Title: "服务开始", Day: f.From, Basis: newBasis("合同约定", rules.Default)},
		},
	}
}

// renewalStep returns the step at which the renewal appraisal opens, if there will be one.
func (f Form) renewalStep(pack rules.Pack) []schedule.DayStep {
	if !f.canRenew(pack) || len(f.Lots) > 0 || !f.TerminatedOn.IsZero() {
		return nil
	}
	lead := pack.Figures["renewal_lead"]
	return []schedule.DayStep{{
		Key:   WaitRenewal,
		Title: "开始续签考核",
		Day:   f.Until.AddDays(-int(lead.Value)),
		Basis: schedule.BasisOf(lead.Source),
	}}
}
