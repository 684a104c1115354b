package purchase

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/procedure/jsontree"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/planning"
	"gongzhi/rules"
)

// This file validates the form of a purchase at each stage. Each problem is reported as a finding, which either
// blocks the form or only warns the user. The buyer is a street, which is a subdistrict office of the city
// government.

// Context is the stored data that a form is validated against.
type Context struct {
	Today     calendar.Date
	Calendar  *calendar.Calendar
	Pack      rules.Pack
	Earlier   []rules.Bought // other purchases of the same street
	FilerName string         // the name of the user who writes the form
	// Agents are the users who work for a procurement agency in this street. ByAgent is true if one of them has
	// written the form.
	Agents  []procedure.Person
	ByAgent bool
	// IsRecheck is true if an earlier answer is being checked again because a clerk corrects it.
	IsRecheck bool
	// Staff are the people of the street, and Counsels its legal advisers, who may come from outside.
	Staff, Counsels []procedure.Person
	// Communities are the codes of the street's active communities.
	Communities []string
	// Case, State and Stored are the number, the state and the form in force of a purchase under way.
	// Unit is the street.
	Case, Unit string
	State
	Stored Form
	// LastUsed holds values of earlier purchases that prefill the form: the contacts, the place, the account, the
	// qualifications and the scoring rules.
	LastUsed Form
	Served   string                  // the names of the communities
	Book     *purchases.ContractBook // nil: no contract is registered
	// Accepted are the items of the part that is accepted now, as the contract ledger has them.
	Accepted []Checked
	// TerminatedOn is the day on which the contract was terminated, according to the ledger; zero if it was not.
	TerminatedOn calendar.Date
	// Offered holds the offers that suppliers submitted online, once they are opened.
	Offered []purchases.OpenedOffer
	// WholeBudget and SiblingJudges are set for a lot: the whole purchase's budget, and the committee that
	// evaluated another lot.
	WholeBudget   int64
	SiblingJudges []rules.Assessor
	// PreviousUntil is the last day of the contract that a renewal follows.
	PreviousUntil calendar.Date
	Finals        Finals
	// ReviewedStart is set for a new filing: the first day of the notice if every review takes its full period.
	ReviewedStart calendar.Date
	// EnteredOn is the day on which an answer is entered, if it names an earlier day. Today is then that earlier day.
	EnteredOn calendar.Date
	// FiledOn is the day on which a purchase under way was filed.
	FiledOn calendar.Date
	// ResultPlacedOn is the day on which the designated medium published the result. It is read only for a contract
	// that would be too early without it.
	ResultPlacedOn calendar.Date
}

// checker collects the findings on a form at a stage.
type checker struct {
	Context
	form  Form
	stage string // the name of the stage; empty for the filing
	rule  rules.PurchaseRule
	procedure.Findings
}

// blockOnRuleError adds err, if not nil, as a blocking finding. figures are rule pack keys; it cites the local
// documents that set them.
func (ch *checker) blockOnRuleError(field string, err error, figures ...string) {
	if own, ok := errors.AsType[*rules.Error](ch.Pack.Local.Annotate(err, figures...)); ok {
		ch.Block(own.Code, field, "%s", own.Text)
	} else if err != nil {
		ch.Block("purchase.rule", field, "%v", err)
	}
}

func (ch *checker) legalArticleOfFigure(key string) string {
	return ch.Pack.Figures[key].Source.Citation()
}

func (ch *checker) figure(key string) int64 { return ch.Pack.Figures[key].Value }

// stageCheck holds the functions that process the form at a stage. They run in the order of the
// fields; each may be nil.
type stageCheck struct {
	// load adds to the context what only this stage needs.
	load []loader
	// propose returns values for the fields that nobody has filled in yet.
	propose func(*checker) map[string]any
	// fills names the fields in which a new answer gets the proposed value if it has none.
	fills []string
	// derive returns the values that are stored with the answer although nobody types them. It may complete the
	// form for the checks.
	derive func(*checker) map[string]any
	check  func(*checker)
	// agency checks the agency, if there is one.
	agency func(*checker)
}

type loader func(i intake, ctx context.Context, f Form, c *Context) error

// stageChecks has the stages with a form, by name; the empty stage is the filing.
var stageChecks = map[string]stageCheck{
	"": {
		load:    []loader{intake.loadLastUsed},
		propose: (*checker).filingProposals,
		check:   (*checker).checkInitialForm,
		agency:  (*checker).checkAgencyMandate,
	},
	Need.Name: {
		load:    []loader{intake.loadLastUsed},
		propose: (*checker).needProposals,
		fills:   []string{"rhythm", "industry"},
		check:   (*checker).checkNeed,
		agency:  (*checker).checkAgencyMandate,
	},
	Invitation.Name: {
		load:    []loader{intake.loadLastUsed, intake.loadServed, intake.loadPlacedIntent},
		propose: (*checker).invitationProposals,
		fills:   []string{"open_at"},
		derive:  (*checker).deriveInvitation,
		check:   (*checker).checkInvitation,
		agency:  (*checker).checkAgencyMandate,
	},
	AgencyReport.Name: {
		load:    []loader{intake.loadLastUsed, intake.loadServed, intake.loadPlacedIntent, intake.loadStaff},
		propose: (*checker).agencyReportProposals,
		fills:   []string{"open_at"},
		derive:  (*checker).deriveAgencyReport,
		check:   (*checker).checkAgencyReport,
		agency:  (*checker).checkAgencyAsOutsider,
	},
	Change.Name: {derive: (*checker).deriveChange, check: (*checker).checkChange},
	Opening.Name: {
		load:    []loader{intake.loadOffers},
		propose: (*checker).openingProposals,
		derive:  (*checker).deriveOpening,
		check:   (*checker).checkOpening,
		agency:  (*checker).blockAgencyAsQualifiedBidder,
	},
	Count.Name: {load: []loader{intake.loadOffers}, check: (*checker).checkCount},
	FinalCall.Name: {
		load:    []loader{intake.loadOffers},
		propose: (*checker).finalCallProposals,
		derive:  (*checker).deriveFinalCall,
		check:   (*checker).checkFinalCall,
	},
	Evaluation.Name: {
		load:    []loader{intake.loadOffers, intake.loadStaff},
		propose: (*checker).evaluationProposals,
		derive:  (*checker).deriveEvaluation,
		check:   (*checker).checkEvaluation,
		agency:  (*checker).checkNoAgencyStaffOnCommittee,
	},
	Notice.Name: {
		load:    []loader{intake.loadServed},
		propose: (*checker).noticeProposals,
		derive:  (*checker).deriveServed,
		check:   (*checker).checkResultNotice,
	},
	Again.Name: {
		load:    []loader{intake.loadLastUsed},
		propose: (*checker).restartProposals,
		fills:   []string{"rhythm", "industry"},
		check:   (*checker).checkNewRoundForm,
		agency:  (*checker).checkAgencyMandate,
	},
	RenewalTerms.Name: {check: (*checker).checkRenewalTerms},
	Signature.Name: {
		load:    []loader{intake.loadServed},
		propose: (*checker).signatureProposals,
		fills:   []string{"pay_within"},
		derive:  (*checker).deriveServed,
		check:   (*checker).checkSignature,
	},
	Acceptance.Name: {
		load:    []loader{intake.loadServed, intake.loadBook},
		propose: (*checker).acceptanceProposals,
		derive:  (*checker).deriveAcceptance,
		check:   (*checker).checkAcceptanceItems,
	},
	Restatement.Name: {
		load:    []loader{intake.loadBook},
		propose: (*checker).restatementProposals,
		derive:  (*checker).deriveRestatement,
	},
	Termination.Name: {
		load:    []loader{intake.loadBook},
		propose: (*checker).terminationDayFromLedger,
		derive:  (*checker).terminationDayFromLedger,
		check:   (*checker).checkTermination,
	},
}

// Check validates a form at a stage, and returns the findings with the proposed and derived fields. The empty
// stage is the filing.
func Check(f Form, stage string, c Context) (result hook.Check) {
	ch := checker{Context: c, form: f, stage: stage}
	var err error
	ch.rule, err = rules.NewPurchaseRule(c.Pack.Values())
	ch.blockOnRuleError("", err)
	at := stageChecks[stage]
	if at.propose != nil {
		result.Proposed = at.propose(&ch)
	}

	for _, renewed := range ch.renewOutdatedDays(stage) {
		result.Proposed = withValue(result.Proposed, renewed.field, renewed.day)
		result.Outdated = append(result.Outdated, renewed.field)
	}
	result.Outdated = append(result.Outdated, ch.listFieldsOfLastYear(stage)...)

	filled := ch.fillOmitted(at.fills, result.Proposed)
	if at.derive != nil {
		result.Derived = at.derive(&ch)
	}
	for field, value := range filled {
		result.Derived = withValue(result.Derived, field, value)
	}
	if at.check != nil {
		at.check(&ch)
	}

	ch.checkAgency(at.agency)
	result.Findings = ch.Findings
	result.Next = ch.describeNext(stage)
	return result
}

// fillOmitted gives ch.form the proposed value in each of the fields that it omits, and returns those values. An answer
// that is being corrected gets none, because it has taken effect without them.
func (ch *checker) fillOmitted(fields []string, proposed map[string]any) (filled map[string]any) {
	if ch.IsRecheck || len(fields) == 0 {
		return nil
	}

	form, _ := json.Marshal(ch.form) // a form is plain data
	given := jsontree.NewPatch(nil, form).Members()
	for _, field := range fields {
		if proposed[field] != nil && !slices.Contains(given, field) {
			filled = withValue(filled, field, proposed[field])
		}
	}

	values, _ := json.Marshal(filled)
	_ = json.Unmarshal(values, &ch.form) // a proposal has the type of its field
	return filled
}

// filingProposals proposes the street's last contact or else the filer, the first method that the amount allows, the
// earliest day of the notice, and a year of service from the month after the planned signing.
func (ch *checker) filingProposals() map[string]any {
	proposed := ch.LastUsed.Contact.addToProposals(withText(nil, "contact.name", ch.FilerName), "contact")
	proposed = withValue(proposed, "start", ch.earliestStart())
	if from := ch.usualFirstDay(ch.forecastStart(cmp.Or(ch.form.Start, ch.earliestStart()))); !from.IsZero() {
		proposed["from"], proposed["until"] = from, cmp.Or(ch.form.From, from).AddMonths(12).AddDays(-1)
	}
	if choice, err := ch.allowedChannels(); err == nil && ch.form.Channel == "" {
		return withValue(proposed, "channel", choice.Open[0])
	}
	return proposed
}

// usualFirstDay returns the first day of the month after the signing, if the notice is published on start. It is zero
// until the method is chosen.
func (ch *checker) usualFirstDay(start calendar.Date) calendar.Date {
	if ch.form.Channel.Label() == "" {
		return calendar.Date{}
	}

	chosen := map[string]calendar.Date{Open: ch.safeOpeningDay(start)}
	plan, _ := planning.MakePlan(ch.Calendar, planning.Draft{
		Channel: ch.form.Channel,
		Start:   start,
		Today:   ch.Today,
		Chosen:  chosen,
	}, ch.Pack)

	signing, found := plan.Step(Signed)
	if !found || signing.Day.IsZero() { // checkStartDay says why
		return calendar.Date{}
	}
	return calendar.Date{Year: signing.Day.Year, Month: signing.Day.Month, Day: 1}.AddMonths(1)
}

// earliestStart returns the first working day on which the notice can follow the consultation and the intention.
func (ch *checker) earliestStart() calendar.Date {
	f, day := ch.form, ch.Today.AddDays(int(ch.figure("opinions"))+1)
	if UnderProcurementLaw(f.Channel) && !f.Urgent {
		day = calendar.Later(day, cmp.Or(f.IntentOn, day).AddDays(int(ch.figure("intent"))))
	}
	day, _ = ch.Calendar.AddWorkdays(day.AddDays(-1), 1)
	return day
}

func (ch *checker) checkInitialForm() {
	ch.checkCeilingAgainstBudget()
	ch.RequireText("title", "项目名称", ch.form.Title, 60)
	ch.RequireText("item", "采购品目", ch.form.Item, 60)
	ch.checkNature()
	ch.checkCommunities()
	ch.RequireText("need", "需求", ch.form.Need, 5000)
	ch.checkServiceTerm()
	ch.checkTermAfterNotice(ch.form.Start, nil)
	ch.requireBudgetLine()
	if ch.form.IsLot() || ch.form.IsRenewal() { // its filing has copied the survey
		ch.checkSurveyIsPast()
	}

	if err := rules.CheckMoney("预算金额", ch.form.Budget); err != nil {
		ch.blockOnRuleError("budget", err)
	} else {
		ch.blockOnRuleError("deposit", ch.rule.CheckBidBond(ch.form.Deposit, ch.form.Budget))
		ch.checkProcurementMethod()
		ch.checkReserve()
		ch.checkStartDay()
	}

	ch.checkConsultation()
	ch.checkCommonTerms()
}

func (ch *checker) checkCommunities() {
	if len(ch.form.Communities) == 0 {
		ch.Block("form.required", "communities", "请选择服务社区")
	}
	i := slices.IndexFunc(ch.form.Communities, func(code string) bool { return !slices.Contains(ch.Communities, code) })
	if i >= 0 {
		ch.Block("purchase.community", "communities",
			"所选的第 %d 个社区不属于本街道。请仅选择本街道的社区，其他社区由其所属街道采购", i+1)
	}
}

func (ch *checker) requireBudgetLine() {
	if strings.TrimSpace(ch.form.BudgetLine) == "" {
		ch.Block("purchase.unbudgeted", "budget_line", "未列入预算的，不得采购：请填写预算项目（%s第三十三条）",
			lawBuy)
	}
}

// checkRefiledFields checks the title, communities, budget and deposit, but only where they differ from the stored
// form. An unchanged value is not checked, because it may have been derived for a lot, or may name a community that
// has since been merged.
func (ch *checker) checkRefiledFields() {
	f, was := ch.form, ch.Stored
	if f.Title != was.Title {
		ch.RequireText("title", "项目名称", f.Title, 60)
	}
	if !slices.Equal(f.Communities, was.Communities) {
		ch.checkCommunities()
	}
	if f.BudgetLine != was.BudgetLine {
		ch.requireBudgetLine()
	}

	switch err := rules.CheckMoney("预算金额", f.Budget); {
	case f.Budget == was.Budget && f.Deposit == was.Deposit:
	case err != nil:
		ch.blockOnRuleError("budget", err)
	case was.IsLot() && f.Budget > was.Budget:
		ch.Block("purchase.lots_sum", "budget",
			"采购包的预算是整个项目预算的一部分，不得在此增加。预算不足的，请选择「不再采购」，另行发起采购")
	default:
		ch.blockOnRuleError("deposit", ch.rule.CheckBidBond(f.Deposit, f.Budget))
	}
}

// checkCommonTerms checks what the filing, the need and a new start can all change: lots, renewals, contact,
// qualifications, intention.
func (ch *checker) checkCommonTerms() {
	ch.checkLots()
	ch.checkRenewals()
	ch.checkPaperRecords()
	ch.Findings = append(ch.Findings, ch.form.Contact.Check("contact", "采购单位")...)
	ch.checkLength("qualifications", "特定资格要求", ch.form.Qualifications, 2000)
	ch.Findings = append(ch.Findings, ch.form.findBarriers()...)
	if ch.form.IntentOn.After(ch.entryDay()) {
		ch.Block("purchase.intent_on", "intent_on", "请填写实际公开的日期，不得晚于今日；尚未公开的无需填写")
	}
}

// prohibitedNatures names, by Form.Nature, what may never be bought as a service.
var prohibitedNatures = map[string]string{
	"no_duty": "不属于政府职责的事项", "own_duty": "应当由政府直接履行的事项", "goods": "货物、工程和打包的工程",
	"finance": "融资", "hiring": "招聘人员、劳务派遣、公益性岗位",
}

// checkNature blocks the form if Nature, the kind of thing bought, is missing or may not be bought as a service (goods,
// hiring and so on).
func (ch *checker) checkNature() {
	switch what, forbidden := prohibitedNatures[ch.form.Nature]; {
	case forbidden:
		ch.Findings = append(ch.Findings, procedure.Finding{
			Level:   procedure.Block,
			Code:    "purchase.never",
			Field:   "nature",
			Stops:   true,
			Message: fmt.Sprintf("%s不得纳入政府购买服务（%s第十条）", what, lawService),
		})
	case ch.form.Nature != "service":
		ch.Block("form.required", "nature", "请选择购买内容类别")
	}
}

// checkServiceTerm limits the service to one year, or to three if its content, funding and price are steady.
func (ch *checker) checkServiceTerm() {
	f := ch.form
	if f.From.IsZero() || f.Until.IsZero() {
		purchases.RequireTerm(&ch.Findings, "服务", f.From, f.Until)
		return
	}
	ch.blockOnRuleError("until", ch.rule.CheckTerm(f.serviceTerm()), "term", "term_long")
}

// allowedChannels returns the methods allowed for the budget plus the purchases of the same item in the year
// the service begins.
func (ch *checker) allowedChannels() (rules.ChannelChoice, error) {
	f := ch.form
	day := cmp.Or(f.Start, ch.Today)
	return rules.ChooseChannel(rules.Purchase{
		Item:       f.Item,
		Kind:       rules.Services,
		Day:        day.String(),
		Budget:     cmp.Or(ch.WholeBudget, f.Budget),
		BudgetYear: f.From.Year,
		Approved:   rules.NamesApproval(f.Approval),
	}, purchases.CountedWith(f.Channel, ch.Earlier), ch.Pack.Limits())
}

func (ch *checker) checkProcurementMethod() {
	if rules.CheckApproval(ch.form.Approval) != nil {
		ch.Doubt(rules.CodePurchaseChannel, "approval", "“%.40s”不是批准文号，按未经批准办理", ch.form.Approval)
	}
	if ch.form.Channel == "" {
		ch.Block("form.required", "channel", "请选择采购方式")
		return
	}

	choice, err := ch.allowedChannels()
	if err == nil {
		err = choice.Check(ch.form.Channel)
	}
	ch.blockOnRuleError("channel", err, rules.PurchaseLimit, rules.TenderThreshold)
	if err == nil {
		ch.warnOfSimilarItems()
	}
}

// warnOfSimilarItems warns if adding the year's purchases of similar items would rule out the chosen method.
func (ch *checker) warnOfSimilarItems() {
	merged := *ch
	merged.Earlier = purchases.MergeSimilar(ch.Earlier, ch.form.Item)
	if choice, err := merged.allowedChannels(); err == nil && choice.Check(ch.form.Channel) != nil {
		ch.Warn(rules.CodePurchaseSplit, "item", "本年度的采购 %s 与本次品目相近。如属同一品目，%s",
			strings.Join(choice.With, "、"), errorMessage(choice.Check(ch.form.Channel)))
	}
}

// checkStartDay checks that the notice day leaves time to publish the intention (采购意向) first. It may be past if
// the notice is already out.
func (ch *checker) checkStartDay() {
	f := ch.form
	if f.Channel.Label() == "" {
		return
	}

	p, err := planning.MakePlan(ch.Calendar, planning.Draft{
		Channel: f.Channel,
		Start:   f.Start,
		Today:   ch.Today,
	}, ch.Pack)
	switch {
	case err != nil:
		ch.Block("purchase.start", "start", "请填写采购公告发布日期")
	case ch.isFiledAfterInvitation():
		ch.doubtFilingAfterInvitation()
	case f.Start.Before(ch.Today):
		ch.Block("purchase.start", "start", "采购公告的日期不得早于今日")
	case f.needsIntent():
		if s, _ := p.Step(Intent); s.Latest.Before(ch.Today) {
			ch.Block("purchase.intent", "start", "采购意向最迟须在%s公开，该日期已过。意向公开满 %d 日方可采购（%s）",
				s.Latest.Long(), ch.figure("intent"), ch.legalArticleOfFigure("intent"))
		}
	}
}

// CellPath returns the path by which a finding names a cell of a list, such as offers.0.price.
func CellPath(list string, row int, cell string) string {
	return fmt.Sprintf("%s.%d.%s", list, row, cell)
}
