package smallpapers

import (
	"cmp"
	"context"
	_ "embed"
	"slices"
	"strings"

	"gongzhi/internal/document"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/rules"
)

//go:embed quotes.txt
var quotesTemplate string

type comparison struct {
	Purchase
	Quotes     []quote `doc:"报价,required" help:"各供应商的报价，由低到高排列"`
	Amount     string  `doc:"金额" help:"选定的报价，单位为元"`
	WhyChosen  string  `doc:"不选最低报价的理由" help:"选定最低报价时为空"`
	WhyFew     string  `doc:"报价不足的理由" help:"未填写时为空"`
	Assessment string  `doc:"核对结果" help:"金额所属档次及相应要求"`
	Clerk      string  `doc:"经办人" help:"填写报价的人员"`
}

type quote struct {
	Name  string `doc:"报价单位,required" help:"供应商的名称"`
	Price string `doc:"价格,required" help:"单位为元"`
	Note  string `doc:"备注" help:"标注“最低”或“选定”"`
}

func defineQuotes() document.Kind {
	return document.Define(document.Spec[comparison]{
		Key:        "small.quotes",
		Title:      "比价记录",
		Procedures: []procedure.Kind{purchases.Small},
		Template:   quotesTemplate,
		OnePage:    true,
		List:       listQuotes,
		Sample: comparison{
			Purchase:   samplePurchase,
			Amount:     "5,200.00",
			WhyChosen:  "报价最低的供应商当天无法送货。",
			Assessment: "本次 5,200.00 元，属于第二档。",
			Clerk:      "丁一",
			Quotes: []quote{
				{Name: "南山文具", Price: "5,000.00", Note: "最低"},
				{Name: "东风商行", Price: "5,200.00", Note: "选定"},
				{Name: "西湖广告", Price: "5,800.00", Note: ""},
			},
		},
	})
}

// listQuotes returns the comparison of quotes (比价记录) for the current application, or nil if it has neither other
// quotes nor a reason for their lack.
func listQuotes(_ context.Context, c document.Case) ([]document.Document[comparison], error) {
	f, err := procedure.Decode[purchases.SmallForm](c.Form)
	if err != nil || (len(f.Quotes) == 0 && strings.TrimSpace(f.WhyFew) == "") {
		return nil, err
	}

	at, clerk := c.StartedAt, c.InitiatorName
	if _, revision := answeredTasks(c); revision != nil {
		at, clerk = *revision.ClosedAt, revision.ActorName
	}
	tier, _, _ := strings.Cut(f.Assessment, "\n") // the other lines are hints for the approver

	data := comparison{
		Purchase:   commonPlaceholders(c, f, at),
		Quotes:     rankQuotes(f),
		Amount:     rules.Yuan(f.Amount),
		WhyFew:     f.WhyFew,
		Assessment: tier,
		Clerk:      clerk,
	}

	if f.PassesOverLowest() {
		data.WhyChosen = f.WhyChosen
	}
	return []document.Document[comparison]{
		{At: at, Data: func(context.Context) (comparison, error) { return data, nil }},
	}, nil
}

// rankQuotes returns the chosen supplier's quote and the others as table rows, cheapest first, and marks the
// lowest and the chosen.
func rankQuotes(f purchases.SmallForm) (rows []quote) {
	all := append([]purchases.Quote{{Name: f.Supplier, Price: f.Amount}}, f.Quotes...)
	slices.SortStableFunc(all, func(a, b purchases.Quote) int { return cmp.Compare(a.Price, b.Price) })
	for _, q := range all {
		var notes []string
		if len(all) > 1 && q.Price == all[0].Price {
			notes = append(notes, "最低")
		}
		if q.Name == f.Supplier {
			notes = append(notes, "选定")
		}
		rows = append(rows, quote{Name: q.Name, Price: rules.Yuan(q.Price), Note: strings.Join(notes, "，")})
	}
	return rows
}
