package papers

import (
	"cmp"
	"context"
	"fmt"
	"strconv"

	"gongzhi/internal/document"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/contracts"
	"gongzhi/rules/identity"
)

const contractKey = "purchase.contract"

// Clauses holds the placeholders of a contract's terms, which the procurement documents carry as a draft.
type Clauses struct {
	Need      []string `doc:"需求" help:"服务对象、内容和标准，每行为一段"`
	Places    string   `doc:"服务地点" help:"服务的社区"`
	Term      string   `doc:"服务期限" help:"起止日期"`
	Renewal   string   `doc:"续签" help:"可续签次数，或本合同为第几年续签；不续签时为空"`
	Sum       string   `doc:"合同金额" help:"小写金额和大写金额；合同草案留空"`
	Parts     []Part   `doc:"分期" help:"未填写时为空行"`
	PayWithin string   `doc:"付款期限" help:"验收合格后的付款天数"`
	Advance   string   `doc:"预付款" help:"金额和支付期限；无预付款时为空"`
	Bond      string   `doc:"履约保证金" help:"不收取时为空"`
	Reserved  bool     `doc:"预留合同" help:"是否为面向中小企业预留的合同"`
}

// Part is a part of a contract that is accepted and paid by itself.
type Part struct {
	Name string `doc:"期次" help:"如：第 1 期、首期款"`
	Due  string `doc:"日期" help:"本期服务截止日期；资助协议中为拨付条件"`
	Sum  string `doc:"本期金额" help:"单位为元"`
}

// clauses returns the placeholders of the contract terms of project p as of act a. fen is the price (blank if 0);
// instalments stay empty.
func (f caseFile) clauses(a purchases.Act, p purchases.Project, fen int64) Clauses {
	return Clauses{
		Need:      nonBlankLines(p.Need),
		Places:    f.communityNames(a, p.Communities),
		Term:      formatServicePeriod(p),
		Renewal:   p.Renewal,
		Sum:       formatSum(fen),
		Parts:     make([]Part, spareRows),
		PayWithin: strconv.FormatInt(f.Figures["payment"], 10),
		Reserved:  p.SmallOnly || p.Reserved > 0,
	}
}

// Contract holds the placeholders of a contract.
type Contract struct {
	Head
	Clauses
	Parties
}

// Parties holds the placeholders of those who sign.
type Parties struct {
	ContractNumber string   `doc:"合同编号" help:"尚未编号时留空"`
	Provider       string   `doc:"乙方,required" help:"单位名称；联合体列明各成员名称"`
	Consortium     bool     `doc:"联合体" help:"乙方是否为联合体"`
	Signers        []Signer `doc:"乙方各方,required" help:"联合体各方均须签字盖章"`
	Address        string   `doc:"甲方地址" help:"未填写时留空"`
	Phone          string   `doc:"甲方电话" help:"未填写时留空"`
}

// Signer is a firm that signs as the provider.
type Signer struct {
	Role    string `doc:"身份" help:"乙方，或者联合体的牵头方、成员"`
	Name    string `doc:"名称" help:"单位名称"`
	Code    string `doc:"信用代码" help:"未登记时留空"`
	Share   string `doc:"份额" help:"在联合体中的合同份额；非联合体时为空"`
	Address string `doc:"地址" help:"未登记时留空"`
	Phone   string `doc:"电话" help:"未登记时留空"`
}

func newParties(c purchases.Contract, book *contracts.Book) Parties {
	p := Parties{
		ContractNumber: orBlank(c.ContractNumber),
		Provider:       c.Provider.Name,
		Consortium:     len(c.Provider.Members) > 0,
		Address:        orBlank(c.Contact.Address),
		Phone:          orBlank(c.Contact.Phone),
	}

	if book != nil && c.ContractNumber == "" {
		p.ContractNumber = book.Number
	}

	for n, m := range c.Provider.Members {
		p.Signers = append(p.Signers, Signer{
			Role:    cmp.Or(textIf(n == 0, "乙方（联合体牵头方）"), "乙方（联合体成员）"),
			Name:    m.Name,
			Code:    orBlank(m.Code),
			Share:   cmp.Or(textIf(m.Share > 0, fmt.Sprintf("%d%%", m.Share)), "＿＿%"),
			Address: blank,
			Phone:   blank,
		})
	}

	if !p.Consortium {
		p.Signers = []Signer{{Role: "乙方", Name: c.Provider.Name, Code: orBlank(c.Provider.Code)}}
	}
	p.Signers[0].Address, p.Signers[0].Phone = orBlank(c.ProviderContact.Address), orBlank(c.ProviderContact.Phone)
	return p
}

// book is the book of a contract with its id.
type book struct {
	id string
	*contracts.Book
}

// loadBooks returns the books that were registered for a case, void ones too, the oldest first.
func (s Source) loadBooks(ctx context.Context, number string) (all []book, err error) {
	registered, err := s.Contracts.Contracts(ctx)
	for _, c := range registered {
		if c.Case != number {
			continue
		}
		b, err := s.Contracts.Contract(ctx, c.ID)
		if err != nil {
			return nil, err
		}
		all = append([]book{{c.ID, b}}, all...)
	}
	return all, err
}

// bookOf returns the first book that is not void and has c's provider and price, or nil if there is
// none or c is a draft.
func bookOf(c purchases.Contract, books []book) *contracts.Book {
	provider := identity.Firm{Name: c.Provider.Name, Code: c.Provider.Code}
	for _, b := range books {
		if !c.Draft && !b.Void && b.Price == c.Provider.Final &&
			provider.Same(identity.Firm{Name: b.Provider.Name, Code: b.Provider.Code}) {
			return b.Book
		}
	}
	return nil
}

// withBooks returns a loader for newListFunc that reads the case's contract books and passes them to papers.
func withBooks[T any](
	s Source, papers func(caseFile, []book) []actDocument[T],
) func(context.Context, caseFile) ([]actDocument[T], error) {
	return func(ctx context.Context, f caseFile) ([]actDocument[T], error) {
		books, err := s.loadBooks(ctx, f.Number)
		return papers(f, books), err
	}
}

// signedHead returns the common placeholders of a contract or grant agreement. ended is the status if terminated,
// with %s for the day.
func (f caseFile) signedHead(c purchases.Contract, ended string) Head {
	h := f.commonPlaceholders(c.Act, c.Project, "待签文本，双方签字盖章后生效")
	h.Day = formatDay(c.SignedOn)
	if !c.TerminatedOn.IsZero() && h.Status == "" {
		h.Status = fmt.Sprintf(ended, formatDay(c.TerminatedOn)) + "。以下为签订时的文本"
	}
	return h
}

// defineContract defines the contract document (合同): its template, sample and loader.
func (s Source) defineContract() document.Kind {
	return document.Define(document.Spec[Contract]{
		Key:        contractKey,
		Title:      "合同",
		Procedures: []procedure.Kind{purchaseKind},
		Template:   readTemplates("contract", "clauses", "signatures"),
		Sample:     sample.contracts(nil)[0].data,
		List: newListFunc(s, withBooks(s, caseFile.contracts), func(f caseFile) (string, string) {
			return "", textIf(!f.Divided && !f.OwnContract,
				cmp.Or(textIf(f.Renewal, "续签的预算落实后"), "公告结果后"))
		}),
	})
}

// contracts returns a document for each contract of the case. books supply a contract number that the case lacks.
func (f caseFile) contracts(books []book) (all []actDocument[Contract]) {
	for _, c := range f.Contracts {
		b := bookOf(c, books)
		d := Contract{
			Head:    f.signedHead(c, "本合同已于%s解除"),
			Clauses: f.clauses(c.Act, c.Project, c.Provider.Final),
			Parties: newParties(c, b),
		}

		if c.PayWithin > 0 {
			d.PayWithin = strconv.Itoa(c.PayWithin)
		}
		d.Bond = textIf(c.Bond > 0, formatSum(c.Bond))
		if len(c.Parts) > 0 {
			d.Parts = nil
		}

		for _, p := range c.Parts {
			if p.Advance {
				d.Advance = formatSum(p.Fen) + "，" + formatDay(p.Due) + "以前支付"
			} else {
				d.Parts = append(d.Parts, Part{Name: p.Name, Due: formatDay(p.Due), Sum: yuan(p.Fen)})
			}
		}

		all = append(all, actDocument[Contract]{
			Act:   c.Act,
			id:    awardID(all, c.Round, c.Place),
			title: "合同" + textIf(len(all) > 0, fmt.Sprintf("·第 %d 份", len(all)+1)),
			data:  d,
		})
	}
	return all
}

// Agreement holds the placeholders of the agreement on a grant.
type Agreement struct {
	Head
	Parties
	Call    string `doc:"公益创投" help:"征集活动名称"`
	Source  string `doc:"资金来源" help:"征集时载明的资金来源"`
	Places  string `doc:"服务地点" help:"服务的社区"`
	Term    string `doc:"项目期限" help:"起止日期"`
	Midterm string `doc:"中期评估日期" help:"未填写时留空"`
	Sum     string `doc:"资助金额,required" help:"小写金额和大写金额"`
	Asked   string `doc:"申请金额" help:"单位为元；全额资助时为空"`
	Parts   []Part `doc:"分期,required" help:"首期款、中期款、尾款"`
	Payment int64  `doc:"拨付期限" help:"单位为工作日"`
	Refund  int64  `doc:"退回期限" help:"单位为工作日"`
}

// instalments are the conditions on which the parts of a grant are paid.
var instalments = []Part{
	{Name: "首期款", Due: "签订本协议后"},
	{Name: "中期款", Due: "通过中期评估后"},
	{Name: "尾款", Due: "验收、结算后"},
}

// defineAgreement defines the grant agreement (资助协议): its template, sample and loader.
func (s Source) defineAgreement() document.Kind {
	return document.Define(document.Spec[Agreement]{
		Key:        "grant.agreement",
		Title:      "资助协议",
		Procedures: []procedure.Kind{projectKind},
		Template:   readTemplates("agreement", "signatures"),
		Sample:     sampleGrant.agreements(nil)[0].data,
		List: newListFunc(s, withBooks(s, caseFile.agreements), func(caseFile) (string, string) {
			return "", ""
		}),
	})
}

// agreements returns a document for each grant agreement of the case. books supply a number that the case lacks.
func (f caseFile) agreements(books []book) (all []actDocument[Agreement]) {
	for _, c := range f.Contracts {
		d := Agreement{
			Head:    f.signedHead(c, "本项目已于%s终止"),
			Parties: newParties(c, bookOf(c, books)),
			Call:    c.Call,
			Source:  orBlank(c.Source),
			Places:  f.communityNames(c.Act, c.Communities),
			Term:    formatServicePeriod(c.Project),
			Midterm: formatDay(c.Midterm),
			Sum:     formatSum(c.Provider.Final),
			Payment: f.Figures["payment"],
			Refund:  f.Figures["refund"],
			Asked:   textIf(c.Provider.First > c.Provider.Final, yuan(c.Provider.First)),
		}
		for _, part := range instalments {
			for _, p := range c.Parts {
				if p.Name == part.Name {
					part.Sum = yuan(p.Fen)
				}
			}
			if part.Sum != "" || len(c.Parts) == 0 {
				d.Parts = append(d.Parts, part)
			}
		}
		all = append(all, actDocument[Agreement]{Act: c.Act, id: "agreement", title: "资助协议", data: d})
	}
	return all
}
