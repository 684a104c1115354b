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

// Report holds the template placeholders of the report in which the evaluation committee ranks the offers.
type Report struct {
	Head
	Scoring
	Announced  string   `doc:"公告日期" help:"在登记的媒体发布的日期；未登记时为在本系统发布的日期"`
	Medium     string   `doc:"公告媒体" help:"登记的媒体和网址；未登记时留空"`
	Closes     string   `doc:"截止时间" help:"日期和时间"`
	Place      string   `doc:"开启地点" help:"未填写时留空"`
	Met        string   `doc:"评审日期" help:"未填写时留空"`
	Ceiling    string   `doc:"最高限价" help:"单位为元；未另行设置时为预算金额"`
	Deductions []string `doc:"中小企业政策" help:"预留份额、价格扣除"`
	Members    []Member `doc:"成员,required" help:"须签字的评审人员；未填写时为空行"`
	Replaced   []string `doc:"更换的成员" help:"姓名和原因"`
	Bidders    []Bidder `doc:"供应商名单" help:"已递交响应文件的供应商"`
	Negotiated bool     `doc:"有最后报价" help:"是否采用磋商、谈判或单一来源方式"`
	Talks      []string `doc:"澄清和磋商" help:"每行为一段；未填写时留空"`
	Finals     []string `doc:"最后报价经过" help:"各供应商的提交方式和时间"`
	Collusion  []string `doc:"串通迹象" help:"疑似串通情形及评审组织的认定结论"`
	Results    []Result `doc:"结果,required" help:"按名次排列"`
	Conclusion []string `doc:"结论,required" help:"推荐的候选供应商和理由，或有效响应不足的说明"`
	Dissent    []string `doc:"不同意见" help:"无记录时为空"`
}

// Member is a member of the committee.
type Member struct {
	Name string `doc:"姓名" help:"评审人员"`
	Role string `doc:"身份" help:"评审专家或者采购人代表"`
}

// defineReport defines the committee's report (评审报告): its template, read permission and loader.
func (s Source) defineReport() document.Kind {
	return document.Define(document.Spec[Report]{
		Key:        "purchase.report",
		Title:      "评审报告",
		Procedures: []procedure.Kind{purchaseKind},
		MayRead:    checkReadsEvaluation,
		Template:   readTemplates("report"),
		Sample:     sample.reports()[0].data,
		List: newListFunc(s, s.loadReports, func(f caseFile) (string, string) {
			return methodTerms(f.Channel).Report, textIf(f.takesOffers(), "开始评审后")
		}),
	})
}

// loadReports returns a case's evaluation reports, after writing into f.Evaluations where and when each
// notice was published.
func (s Source) loadReports(ctx context.Context, f caseFile) ([]actDocument[Report], error) {
	for n, e := range f.Evaluations {
		medium, day, err := s.Medium(ctx, f.Case, e.Notice)
		if err != nil {
			return nil, err
		}
		if medium != "" {
			f.Evaluations[n].Medium, f.Evaluations[n].Announced = medium, day.Start()
		}
	}
	return f.reports(), nil
}

// reports returns the committee's report of each evaluation.
func (f caseFile) reports() (all []actDocument[Report]) {
	for _, e := range f.Evaluations {
		d := Report{
			Head:       f.commonPlaceholders(e.Act, e.Project, "供评审人员核对、签字，尚未送交"),
			Scoring:    scoringOf(e.Project),
			Announced:  formatDayOf(e.Announced),
			Medium:     orBlank(e.Medium),
			Closes:     formatClosingTime(e.Project),
			Place:      orBlank(e.Place),
			Met:        formatDay(e.Day),
			Ceiling:    yuan(cmp.Or(e.Ceiling, e.Budget)),
			Replaced:   e.Replaced,
			Bidders:    bidderRows(e.Bids),
			Negotiated: isNegotiated(e.Channel),
			Talks:      nonBlankLines(e.Talks),
			Finals:     nonBlankLines(e.Finals),
			Collusion:  e.Collusion,
			Results:    resultRows(e, 0),
			Conclusion: conclusion(e),
			Dissent:    nonBlankLines(e.Dissent),
		}

		if e.TieRule != "" {
			d.Deductions = f.smallFirmTerms(e.Project)
		}
		if !e.Day.IsZero() {
			d.Day = d.Met
		}

		for _, m := range e.Members {
			d.Members = append(d.Members, Member{
				Name: m.Name,
				Role: cmp.Or(textIf(m.Expert, "评审专家"), "采购人代表"),
			})
		}

		if len(d.Members) == 0 {
			d.Members = make([]Member, spareRows)
		}
		all = append(all, actDocument[Report]{Act: e.Act, id: strconv.Itoa(e.Round), title: d.Report, data: d})
	}
	return all
}

// conclusion returns a report's closing paragraphs: the ranked suppliers, or that too few offers are valid, or a
// blank to fill in.
func conclusion(e purchases.Evaluation) []string {
	ranked := slices.DeleteFunc(slices.Clone(e.Bids), func(b purchases.Bid) bool { return b.Rank == 0 })
	slices.SortStableFunc(ranked, func(a, b purchases.Bid) int { return a.Rank - b.Rank })
	switch {
	case e.Failed:
		return []string{
			fmt.Sprintf("有效响应仅 %d 家，数量不足，不推荐候选供应商，本次采购终止。", len(validBids(e))),
		}
	case len(ranked) == 0:
		return []string{"推荐的候选供应商、顺序和理由：" + strings.Repeat(blank, 2)}
	}

	order := "按评审价由低到高"
	if isScored(e.Channel) {
		order = "按总分由高到低，总分相同的按报价由低到高"
	}
	all := []string{order + "，推荐" + methodTerms(e.Channel).Win + "候选供应商如下："}
	if e.Channel == rules.SoleSource {
		all[0] = "经协商，推荐成交供应商如下："
	}

	for _, b := range ranked {
		rank := textIf(e.Channel != rules.SoleSource, fmt.Sprintf("第 %d 名：", b.Rank))
		all = append(all,
			fmt.Sprintf("%s%s，报价 %s 元%s。", rank, b.Name, yuan(b.Final), textIf(b.Total != "", "，总分 "+b.Total)))
	}

	if e.Tie != "" {
		all = append(all, "并列供应商的排序办法："+procedure.FullStop(e.Tie))
	}
	return all
}
