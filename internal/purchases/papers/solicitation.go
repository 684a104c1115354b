package papers

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	"gongzhi/internal/document"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/rules"
)

const solicitationKey = "purchase.solicitation"

// Solicitation holds the template placeholders of the procurement documents (采购文件), which tell suppliers what is
// bought, how offers are scored and what the contract will say.
type Solicitation struct {
	Head
	Scoring
	Clauses
	Corrections  []Correction `doc:"更正,required" help:"截至本版的历次更正"`
	Budget       string       `doc:"预算" help:"单位为元"`
	Ceiling      string       `doc:"最高限价,required" help:"单位为元；未另行设置时为预算金额。划分采购包的见各包"`
	Lots         []Lot        `doc:"采购包,required" help:"未划分采购包时为空"`
	Deposit      string       `doc:"保证金" help:"单位为元；不收取的为空"`
	Account      string       `doc:"保证金账户" help:"户名、开户行和账号；未填写时为空"`
	Forfeits     string       `doc:"不予退还的情形" help:"保证金不予退还的情形"`
	RefundLosers int64        `doc:"未成交退还期限" help:"通知书发出后退还保证金的期限（工作日）"`
	RefundWinner int64        `doc:"成交退还期限" help:"合同签订后退还保证金的期限（工作日）"`
	Closes       string       `doc:"截止时间,required" help:"日期和时间，同时为开启时间"`
	Place        string       `doc:"开启地点" help:"未填写时留空"`
	Page         string       `doc:"供应商网页" help:"本项目网页的网址；未设置本系统网址时，域名部分留空"`
	Contact      string       `doc:"联系方式" help:"采购人的联系人、电话和地址，也用于接收质疑"`
	AgencyTerms  string       `doc:"代理事项" help:"代理机构的地址、电话和代理费"`
	Special      []string     `doc:"特定资格要求" help:"法定条件以外的资格要求，每行一项"`
	Consortia    bool         `doc:"接受联合体" help:"是否接受联合体"`
	SmallFirms   []string     `doc:"中小企业政策" help:"预留份额、价格扣除，每项为一段"`
	Industry     string       `doc:"所属行业" help:"中小企业划分标准所属行业；未填写时为空"`
	Rhythm       string       `doc:"付款方式" help:"验收和支付周期；未填写时为空"`
	Competes     bool         `doc:"有竞争" help:"是否采用招标、磋商或谈判方式"`
	Negotiated   bool         `doc:"有最后报价" help:"是否采用磋商、谈判或单一来源方式"`
	Challenge    int64        `doc:"质疑期限" help:"单位为工作日"`
	Signing      int64        `doc:"签约期限" help:"通知书发出后的签约天数"`
}

// Correction is a change of the documents.
type Correction struct {
	Day  string `doc:"更正日期" help:"公布的日期"`
	Text string `doc:"更正内容" help:"澄清或修改的内容"`
}

// Lot is a lot in the documents.
type Lot struct {
	Title   string   `doc:"包名称" help:"采购包的名称"`
	Need    []string `doc:"包需求" help:"每行为一段"`
	Places  string   `doc:"包服务地点" help:"服务的社区"`
	Budget  string   `doc:"包预算" help:"单位为元"`
	Deposit string   `doc:"包保证金" help:"单位为元；不收取的为空"`
	Ceiling string   `doc:"包最高限价" help:"单位为元；未另行设置时为预算金额"`
}

// Scoring holds the placeholders of the scoring rules.
type Scoring struct {
	Scored  bool     `doc:"综合评分" help:"是否采用综合评分法；不采用时由报价最低者成交"`
	Weight  int64    `doc:"价格分" help:"满分 100 分中的价格分值"`
	Factors []Factor `doc:"评审因素" help:"价格以外的评审因素"`
	TieRule string   `doc:"并列办法" help:"得分和报价均相同时的排序办法"`
}

// Factor is a scored factor beside the price.
type Factor struct {
	Name string `doc:"因素" help:"名称"`
	Most int64  `doc:"分值" help:"该项最高分值"`
	Kind string `doc:"评分方式" help:"评分标准及评分方式（客观分或评审人员独立打分）"`
}

// scoredFactors returns p's scoring factors other than price. If a scored method has none, one factor gets all the
// non-price points.
func scoredFactors(p purchases.Project) (all []Factor) {
	criteria := p.Criteria
	if len(criteria) == 0 && isScored(p.Channel) && p.Weight < 100 {
		criteria = []purchases.Criterion{{Name: "价格以外的因素", Most: 100 - p.Weight}}
	}

	for _, c := range criteria {
		f := Factor{Name: c.Name, Most: c.Most, Kind: "评审人员各自独立打分"}
		if c.Objective {
			f.Kind = "客观分，按证明材料认定，各评审人员评分须一致"
		}
		if standard := strings.Join(strings.Fields(c.Standard), " "); standard != "" {
			f.Kind = procedure.FullStop(standard) + "（" + f.Kind + "）"
		}
		all = append(all, f)
	}

	return all
}

func scoringOf(p purchases.Project) Scoring {
	return Scoring{Scored: isScored(p.Channel), Weight: p.Weight, Factors: scoredFactors(p), TieRule: p.TieRule}
}

// defineSolicitation defines the procurement documents (采购文件): their template, sample and loader.
func (s Source) defineSolicitation() document.Kind {
	return document.Define(document.Spec[Solicitation]{
		Key:           solicitationKey,
		Title:         "采购文件",
		NotesReadings: true,
		Procedures:    []procedure.Kind{purchaseKind},
		Template:      readTemplates("solicitation", "clauses", "response_forms"),
		Sample:        sample.solicitations()[0].data,
		List: newListFunc(s, func(_ context.Context, f caseFile) ([]actDocument[Solicitation], error) {
			return f.solicitations(), nil
		}, func(caseFile) (string, string) { return "", "" }),
	})
}

// solicitations returns each version of the procurement documents.
func (f caseFile) solicitations() (all []actDocument[Solicitation]) {
	for _, s := range f.Solicitations {
		p := actDocument[Solicitation]{
			Act:   s.Act,
			id:    fmt.Sprintf("%d-%d", s.Round, len(s.Corrections)+1),
			title: methodTerms(s.Channel).Documents,
			data:  f.solicitationData(s),
		}
		if n := len(s.Corrections); n > 0 {
			p.title += fmt.Sprintf("·第 %d 次更正后", n)
		} else if s.Replaced {
			p.title += "·更正前"
		}
		if s.Draft {
			p.id = "draft"
		}
		all = append(all, p)
	}
	return all
}

func (f caseFile) solicitationData(solicitation purchases.Solicitation) Solicitation {
	currentSolicitation := Solicitation{
		Head:    f.commonPlaceholders(solicitation.Act, solicitation.Project, "供审查使用，尚未发布"),
		Scoring: scoringOf(solicitation.Project),
		Clauses: f.clauses(solicitation.Act, solicitation.Project, 0),
		Budget:  yuan(solicitation.Budget),
		Ceiling: yuan(cmp.Or(solicitation.Ceiling, solicitation.Budget)),
		Deposit: yuan(solicitation.Deposit),
		Closes:  formatClosingTime(solicitation.Project),
		Place:   orBlank(solicitation.Place),
		Page:    orBlank(f.page),
		Contact: fmt.Sprintf("联系人：%s；电话：%s；地址：%s", orBlank(solicitation.Contact.Name),
			orBlank(solicitation.Contact.Phone), orBlank(solicitation.Contact.Address)),
		Special:      nonBlankLines(solicitation.Qualifications),
		Consortia:    solicitation.Consortia,
		SmallFirms:   f.smallFirmTerms(solicitation.Project),
		Competes:     solicitation.TieRule != "",
		Negotiated:   isNegotiated(solicitation.Channel),
		Challenge:    f.Figures["challenge"],
		Signing:      f.Figures["signing"],
		RefundLosers: f.Figures["bond_losers"],
		RefundWinner: f.Figures["bond_winner"],
	}

	currentSolicitation.Account, currentSolicitation.Forfeits =
		strings.TrimSpace(solicitation.DepositAccount), purchases.ForfeitGrounds
	currentSolicitation.Advance = textIf(solicitation.AdvanceRate > 0,
		fmt.Sprintf("为合同金额的 %d%%，签订合同后支付", solicitation.AdvanceRate))
	currentSolicitation.Bond = textIf(solicitation.BondRate > 0,
		fmt.Sprintf("为合同金额的 %d%%", solicitation.BondRate))
	currentSolicitation.Industry, currentSolicitation.Rhythm = solicitation.Industry, solicitation.Rhythm.Title()
	if currentSolicitation.Rhythm != "" {
		currentSolicitation.Parts = announcedParts(solicitation.Project)
	}

	switch {
	case solicitation.Replaced && currentSolicitation.Status == "":
		currentSolicitation.Status = "本文件已更正，以更正后的文件为准"
	case solicitation.Draft && solicitation.DefaultScoring && isScored(solicitation.Channel):
		currentSolicitation.Status += "。评审办法尚未填写，此处为默认办法"
	}

	for _, c := range solicitation.Corrections {
		currentSolicitation.Corrections = append(currentSolicitation.Corrections, Correction{
			Day:  formatDayOf(c.At),
			Text: orBlank(c.Text),
		})
	}

	for _, l := range solicitation.Lots {
		if len(l.Communities) == 0 {
			l.Communities = solicitation.Communities
		}
		currentSolicitation.Lots = append(currentSolicitation.Lots, Lot{
			Title:   l.Title,
			Need:    nonBlankLines(l.Need),
			Places:  f.communityNames(solicitation.Act, l.Communities),
			Budget:  yuan(l.Budget),
			Deposit: yuan(l.Deposit),
			Ceiling: yuan(cmp.Or(l.Ceiling, l.Budget)),
		})
	}

	if solicitation.Agency.Name != "" {
		payer := "采购人"
		if solicitation.WinnerPays {
			payer = currentSolicitation.Win + "供应商"
		}
		currentSolicitation.AgencyTerms = fmt.Sprintf("电话：%s；地址：%s。代理费 %s 元，由%s支付",
			orBlank(solicitation.Agency.Phone), orBlank(solicitation.Agency.Address),
			orBlank(yuan(solicitation.AgencyFee)), payer)
	}

	return currentSolicitation
}

// announcedParts returns the parts of the draft contract, each with its share of the price.
func announcedParts(p purchases.Project) (parts []Part) {
	ends, months := p.Rhythm.Periods(p.From, p.Until)
	_, term := purchases.PaidOnce.Periods(p.From, p.Until)
	for i, end := range ends {
		share := cmp.Or(textIf(len(ends) == 1, "全部"), fmt.Sprintf(" %d/%d", months[i], term[0]))
		parts = append(parts, Part{
			Name: fmt.Sprintf("第 %d 期", i+1),
			Due:  formatDay(end),
			Sum:  textIf(p.AdvanceRate > 0, "预付款以外") + "价款的" + share,
		})
	}
	return parts
}

// smallFirmTerms returns the terms for small and medium firms (财库〔2020〕46号 art. 12).
func (f caseFile) smallFirmTerms(p purchases.Project) (terms []string) {
	switch {
	case p.SmallOnly:
		terms = append(terms, "本项目专门面向中小企业采购，仅限中小企业参加。")
	case p.Reserved > 0:
		terms = append(terms, "本项目预留 "+rules.Yuan(p.Reserved)+" 元给中小企业，由中小企业参与或者承接分包。")
	default:
		terms = append(terms, "本项目不预留份额，面向所有供应商。")
	}

	if p.ReservedSmall > 0 {
		terms = append(terms, "预留份额中，"+rules.Yuan(p.ReservedSmall)+" 元预留给小型、微型企业。")
	}

	if p.Deduction > 0 {
		terms = append(terms, fmt.Sprintf(
			"小型、微型企业的报价扣除 %d%% 后参加评审，合同金额不扣除。联合体各方均为小微企业的，视同小微企业。",
			p.Deduction,
		))
	}

	if p.ConsortiumDeduction > 0 {
		terms = append(terms, fmt.Sprintf("联合体中小微企业的合同份额达到 %d%% 的，报价扣除 %d%% 后参加评审。",
			f.Figures["consortium_share"], p.ConsortiumDeduction))
	}
	return terms
}
