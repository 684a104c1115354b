package papers

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"gongzhi/internal/document"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/rules"
)

// This file defines the documents of the opening and the scoring of offers: the record of the bid opening, and the
// score sheets of the evaluation committee.

// Bidder is a row of the opening or of the qualification review.
type Bidder struct {
	Name   string `doc:"供应商" help:"单位名称；联合体列明各成员名称"`
	Code   string `doc:"信用代码" help:"联合体为牵头方的代码"`
	First  string `doc:"首次报价" help:"文件开启时的报价（元）"`
	Review string `doc:"资格审查" help:"审查结果及未通过的理由；尚未审查时为空"`
}

func bidderRows(bids []purchases.Bid) (all []Bidder) {
	for _, b := range bids {
		row := Bidder{Name: b.Name, Code: b.Code, First: yuan(b.First)}
		switch {
		case b.Qualified == nil:
		case *b.Qualified:
			row.Review = "通过"
		default:
			row.Review = "未通过：" + orBlank(b.Why)
		}
		all = append(all, row)
	}
	return all
}

// Opening holds the placeholders of the record of the opening.
type Opening struct {
	Head
	Closes     string   `doc:"截止时间" help:"日期和时间"`
	Place      string   `doc:"开启地点" help:"未填写时留空"`
	Ceiling    string   `doc:"最高限价" help:"单位为元；未另行设置时为预算金额"`
	Count      string   `doc:"家数" help:"递交文件的供应商数量；草稿留空"`
	Bidders    []Bidder `doc:"供应商名单,required" help:"草稿另设空行，供填写现场递交的供应商"`
	Negotiated bool     `doc:"有最后报价" help:"是否采用磋商、谈判或单一来源方式"`
	Unopened   bool     `doc:"不得开标" help:"公开招标的投标人不足法定数量"`
}

// spareRows are added to a draft for what is written in by hand.
const spareRows = 3

// defineOpening defines the record of the bid opening (开标记录): its template, read permission and loader.
func (s Source) defineOpening() document.Kind {
	return document.Define(document.Spec[Opening]{
		Key:        "purchase.opening",
		Title:      "开标记录",
		Procedures: []procedure.Kind{purchaseKind},
		MayRead:    checkReadsEvaluation,
		Template:   readTemplates("opening"),
		Sample:     sample.openings()[0].data,
		OnePage:    true,
		List: newListFunc(s, func(_ context.Context, f caseFile) ([]actDocument[Opening], error) {
			return f.openings(), nil
		}, func(f caseFile) (string, string) {
			return "", textIf(f.takesOffers(), "响应截止后")
		}),
	})
}

func textIf(holds bool, text string) string {
	if holds {
		return text
	}
	return ""
}

// openings returns the record of each opening of offers. A draft has spare rows.
func (f caseFile) openings() (all []actDocument[Opening]) {
	for _, o := range f.Openings {
		d := Opening{
			Head:       f.commonPlaceholders(o.Act, o.Project, "供现场核对、签字，开标结果尚未登记"),
			Closes:     formatClosingTime(o.Project),
			Place:      orBlank(o.Place),
			Ceiling:    yuan(cmp.Or(o.Ceiling, o.Budget)),
			Count:      strconv.Itoa(len(o.Bids)),
			Bidders:    bidderRows(o.Bids),
			Negotiated: isNegotiated(o.Channel),
			Unopened:   o.Unopened,
		}
		if o.Draft {
			d.Count, d.Bidders = "＿＿", append(d.Bidders, make([]Bidder, spareRows)...)
		}
		all = append(all, actDocument[Opening]{Act: o.Act, id: strconv.Itoa(o.Round), title: "开标记录", data: d})
	}
	return all
}

// ScoreSheet holds the placeholders of one member's score sheet.
type ScoreSheet struct {
	Head
	Member string       `doc:"评审人员" help:"空白表留空"`
	Online bool         `doc:"本人录入" help:"是否由评审人员本人在线评分"`
	Tables []ScoreTable `doc:"评分表,required" help:"每张表最多五家供应商"`
}

// ScoreTable has a column for each of some bidders.
type ScoreTable struct {
	Bidders []string   `doc:"供应商" help:"每家供应商一列"`
	Rows    []ScoreRow `doc:"各项" help:"每个评审因素一行"`
	Totals  []string   `doc:"合计" help:"每家供应商一列"`
	Most    int64      `doc:"满分" help:"各项分值之和"`
}

// ScoreRow is a factor with a mark for each bidder.
type ScoreRow struct {
	Factor
	Marks []string `doc:"得分" help:"每家供应商一列"`
}

const biddersInTable = 5

// defineScoreSheet defines a committee member's score sheet (评分表): its template, read permission and loader.
func (s Source) defineScoreSheet() document.Kind {
	return document.Define(document.Spec[ScoreSheet]{
		Key:        "purchase.score_sheet",
		Title:      "评分表",
		Procedures: []procedure.Kind{purchaseKind, callKind},
		MayRead:    checkReadsEvaluation,
		Template:   readTemplates("score_sheet"),
		Sample:     sample.scoreSheets()[0].data,
		List: newListFunc(s, func(_ context.Context, f caseFile) ([]actDocument[ScoreSheet], error) {
			return f.scoreSheets(), nil
		}, func(f caseFile) (string, string) {
			return "", textIf(f.takesOffers() && isScored(f.Channel) && len(f.Evaluations) == 0, "开始评审后")
		}),
	})
}

func validBids(e purchases.Evaluation) []purchases.Bid {
	return slices.DeleteFunc(slices.Clone(e.Bids), func(b purchases.Bid) bool { return b.Invalid != "" })
}

// scoreSheets returns the sheet of each member who gave marks. A draft evaluation has one for every member, or one
// blank if it has none.
func (f caseFile) scoreSheets() (all []actDocument[ScoreSheet]) {
	for _, e := range f.Evaluations {
		if !isScored(e.Channel) || len(validBids(e)) == 0 {
			continue
		}
		if e.Draft && len(e.Members) == 0 {
			all = append(all, actDocument[ScoreSheet]{
				Act:   e.Act,
				id:    fmt.Sprintf("%d-blank", e.Round),
				title: "空白评分表",
				data:  f.scoreSheetData(e, -1),
			})
		}
		for n := range e.Members {
			if e.Draft ||
				slices.ContainsFunc(e.Bids, func(b purchases.Bid) bool { return marksOf(b, n).Total != "" }) {
				all = append(all, actDocument[ScoreSheet]{
					Act:   e.Act,
					id:    fmt.Sprintf("%d-%d", e.Round, n+1),
					title: fmt.Sprintf("第 %d 位评审人员的评分表", n+1),
					data:  f.scoreSheetData(e, n),
				})
			}
		}
	}
	return all
}

// marksOf returns the marks that the member with an index gave a bid, or the zero value.
func marksOf(b purchases.Bid, member int) purchases.Marks {
	if member < 0 || member >= len(b.Marks) {
		return purchases.Marks{}
	}
	return b.Marks[member]
}

// scoreSheetData returns the sheet of the member with an index, or a blank one for -1.
func (f caseFile) scoreSheetData(e purchases.Evaluation, member int) ScoreSheet {
	d := ScoreSheet{Head: f.commonPlaceholders(e.Act, e.Project, "供评审人员打分、签字，尚未登记"), Member: blank}
	if member >= 0 {
		d.Member = orBlank(e.Members[member].Name)
	}
	if !e.Day.IsZero() {
		d.Day = formatDay(e.Day)
	}

	for bids := range slices.Chunk(validBids(e), biddersInTable) {
		var t ScoreTable
		for _, factor := range scoredFactors(e.Project) {
			t.Rows, t.Most = append(t.Rows, ScoreRow{Factor: factor}), t.Most+factor.Most
		}
		for _, b := range bids {
			m := marksOf(b, member)
			t.Bidders = append(t.Bidders, b.Name)
			t.Totals = append(t.Totals, m.Total)
			d.Online = d.Online || m.Online
			byFactor := append(slices.Clone(m.ByFactor), make([]string, len(t.Rows))...)
			for n := range t.Rows {
				t.Rows[n].Marks = append(t.Rows[n].Marks, byFactor[n])
			}
		}
		d.Tables = append(d.Tables, t)
	}

	return d
}

// Result is a qualified bidder's row in the summary and in the report.
type Result struct {
	Rank       string   `doc:"名次" help:"未排名时为空"`
	Name       string   `doc:"供应商" help:"单位名称；联合体列明各成员名称"`
	First      string   `doc:"首次报价" help:"单位为元"`
	Final      string   `doc:"最后报价" help:"单位为元；不进行谈判的，取修正后的报价"`
	Evaluated  string   `doc:"评审价" help:"价格扣除后的报价（元）"`
	ByMember   []string `doc:"各人打分" help:"各评审人员的评分合计，每人一列"`
	OtherScore string   `doc:"平均分" help:"价格以外的得分"`
	PriceScore string   `doc:"价格得分" help:"按评审价计算"`
	Total      string   `doc:"总分" help:"保留两位小数"`
	Note       string   `doc:"说明" help:"响应无效或退出的理由，以及报价修正情况"`
}

// resultRows returns a row for each bidder who was not disqualified, ranked ones first. members is the number
// of score columns.
func resultRows(e purchases.Evaluation, members int) (all []Result) {
	bids := slices.DeleteFunc(slices.Clone(e.Bids), func(b purchases.Bid) bool {
		return b.Qualified != nil && !*b.Qualified
	})
	slices.SortStableFunc(bids, func(a, b purchases.Bid) int {
		return cmp.Or(a.Rank, len(bids)+1) - cmp.Or(b.Rank, len(bids)+1)
	})

	for _, b := range bids {
		r := Result{
			Rank:       textIf(b.Rank > 0, strconv.Itoa(b.Rank)),
			Name:       b.Name,
			First:      yuan(b.First),
			Final:      yuan(b.Final),
			Evaluated:  b.Evaluated,
			OtherScore: b.OtherScore,
			PriceScore: b.PriceScore,
			Total:      b.Total,
		}
		notes := []string{textIf(b.Invalid != "", b.Invalid+"："+orBlank(b.Why)), textIf(b.Small, "小微企业"), b.Note}
		r.Note = strings.Join(slices.DeleteFunc(notes, func(n string) bool { return n == "" }), "；")
		for n := range members {
			r.ByMember = append(r.ByMember, marksOf(b, n).Total)
		}
		all = append(all, r)
	}

	return all
}

// Summary holds the placeholders of the summary of scores.
type Summary struct {
	Head
	Members []string `doc:"评审人员" help:"评审人员姓名，每人一列"`
	Priced  bool     `doc:"有价格分" help:"公益创投不设价格分"`
	Weight  int64    `doc:"价格分" help:"满分 100 分中的价格分值"`
	Results []Result `doc:"结果,required" help:"按名次排列"`
}

// defineScoreSummary defines the summary of scores (评分汇总表): its template, read permission and loader.
func (s Source) defineScoreSummary() document.Kind {
	return document.Define(document.Spec[Summary]{
		Key:        "purchase.score_summary",
		Title:      "评分汇总表",
		Procedures: []procedure.Kind{purchaseKind, callKind},
		MayRead:    checkReadsEvaluation,
		Template:   readTemplates("score_summary"),
		Sample:     sample.summaries()[0].data,
		OnePage:    true,
		List: newListFunc(s, func(_ context.Context, f caseFile) ([]actDocument[Summary], error) {
			return f.summaries(), nil
		}, func(f caseFile) (string, string) {
			return "", textIf(f.takesOffers() && isScored(f.Channel) && len(f.Evaluations) == 0, "开始评审后")
		}),
	})
}

// summaries returns the summary of scores of each scored evaluation that has not failed. Totals from an agency's
// report have no marks to sum up.
func (f caseFile) summaries() (all []actDocument[Summary]) {
	for _, e := range f.Evaluations {
		isTotalOnly := func(b purchases.Bid) bool { return b.Total != "" && b.OtherScore == "" }
		if !isScored(e.Channel) || e.Failed || slices.ContainsFunc(e.Bids, isTotalOnly) {
			continue
		}

		d := Summary{
			Head:    f.commonPlaceholders(e.Act, e.Project, "供评审人员核对、签字，尚未登记"),
			Members: make([]string, spareRows),
			Priced:  e.Channel != rules.Grant,
			Weight:  e.Weight,
		}

		if len(e.Members) > 0 {
			d.Members = nil
		}
		for _, m := range e.Members {
			d.Members = append(d.Members, m.Name)
		}

		d.Results = resultRows(e, len(d.Members))
		if !e.Day.IsZero() {
			d.Day = formatDay(e.Day)
		}
		all = append(all, actDocument[Summary]{Act: e.Act, id: strconv.Itoa(e.Round), title: "评分汇总表", data: d})
	}
	return all
}
