package smallpapers

import (
	"context"
	_ "embed"
	"slices"
	"strconv"
	"strings"
	"time"

	"gongzhi/internal/document"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/contracts"
	"gongzhi/internal/record"
	"gongzhi/rules"
)

//go:embed contract.txt
var contractTemplate string

type contract struct {
	Purchase
	Places    string    `doc:"地点" help:"选定的社区；未选择时为全街道"`
	From      time.Time `doc:"开始日期" help:"购买或开始服务的日期"`
	Until     time.Time `doc:"完成日期" help:"约定的完成日期"`
	Amount    string    `doc:"合同金额,required" help:"单位为元"`
	Capital   string    `doc:"合同金额大写" help:"如“人民币肆万元整”"`
	Signed    time.Time `doc:"签订日期" help:"尚未签订时为空"`
	Number    string    `doc:"合同编号" help:"登记合同前为空"`
	Advance   string    `doc:"预付款" help:"单位为元；无预付款时为空"`
	PayWithin string    `doc:"付款天数" help:"验收后的付款天数；登记合同前为空"`
}

func defineContract(ledger contracts.Reader) document.Kind {
	day := time.Date(2026, time.October, 12, 0, 0, 0, 0, time.UTC)
	return document.Define(document.Spec[contract]{
		Key:        "small.contract",
		Title:      "小额采购合同",
		Procedures: []procedure.Kind{purchases.Small},
		Template:   contractTemplate,
		List: func(_ context.Context, c document.Case) ([]document.Document[contract], error) {
			return listContract(c, ledger)
		},
		Sample: contract{
			Purchase: samplePurchase,
			Places:   "槐荫社区",
			From:     day,
			Until:    day.AddDate(0, 2, 0),
			Amount:   "40,000.00",
			Capital:  rules.CapitalYuan(40_000_00),
		},
	})
}

// listContract returns the contract document of a small purchase: the text to sign while the signing task is open, the
// signed text afterwards, and otherwise nil.
func listContract(c document.Case, ledger contracts.Reader) ([]document.Document[contract], error) {
	f, err := procedure.Decode[purchases.SmallForm](c.Form)
	if err != nil {
		return nil, err
	}

	data := contract{
		From:    f.From.Start(),
		Until:   f.LastDay().Start(),
		Amount:  rules.Yuan(f.Amount),
		Capital: rules.CapitalYuan(f.Amount),
	}

	if f.Advance > 0 {
		data.Advance = rules.Yuan(f.Advance)
	}
	var doc document.Document[contract]

	since, _ := answeredTasks(c)
	since = slices.DeleteFunc(since, func(t record.Task) bool { return t.Stage != purchases.SmallSigning })
	open := slices.IndexFunc(c.Tasks, func(t record.Task) bool {
		return t.Stage == purchases.SmallSigning && t.Unfinished()
	})
	switch {
	case open >= 0:
		doc.Title, doc.At = "小额采购合同（待签）", c.Tasks[open].OpenedAt
	case len(since) > 0 && since[len(since)-1].Answer == procedure.Submit:
		doc.At, data.Signed = *since[len(since)-1].ClosedAt, f.SignedOn.Start()
	default:
		return nil, nil
	}

	data.Purchase = commonPlaceholders(c, f, doc.At)
	places := []string{data.Street}
	if len(f.Communities) > 0 {
		places = nil
	}

	for _, code := range f.Communities {
		places = append(places, c.UnitName(code, doc.At))
	}
	data.Places = strings.Join(places, "、")
	doc.Data = func(ctx context.Context) (contract, error) { return data.withRegisteredTerms(ctx, ledger, c.Number) }
	return []document.Document[contract]{doc}, nil
}

// withRegisteredTerms returns d with the number and payment period of the case's registered contract,
// if one is in force.
func (d contract) withRegisteredTerms(ctx context.Context, ledger contracts.Reader, number string) (contract, error) {
	all, err := ledger.Contracts(ctx)
	i := slices.IndexFunc(all, func(s contracts.Summary) bool { return s.IsInForceFor(number) })
	if err != nil || i < 0 {
		return d, err
	}
	book, err := ledger.Contract(ctx, all[i].ID)
	if err != nil {
		return d, err
	}
	d.Number, d.PayWithin = book.Number, strconv.Itoa(book.PayWithin)
	return d, nil
}
