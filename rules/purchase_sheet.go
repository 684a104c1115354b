package rules

import (
	"math/big"
	"slices"
	"strings"
)

// This file checks the scoring rules of a purchase, and the score sheets on which the experts mark each offer.

// fullMarks are 100 points. Points are counted in hundredths.
const fullMarks = 100_00

// Criterion is one non-price line of a score table.
type Criterion struct {
	Name string `json:"name"`
	Most int64  `json:"most"` // hundredths of a point
	// Objective marks follow from documents: all experts must give the same.
	Objective bool `json:"objective,omitempty"`
}

// Scoring is the scoring method set by the purchase document (评审办法).
type Scoring struct {
	Channel  Channel     `json:"channel"`
	Price    int64       `json:"price"` // weight of the price, in hundredths of a point
	Criteria []Criterion `json:"criteria"`
	// Reserved purchases are for small and medium firms alone; in all others small and micro firms are scored with
	// Deduction percent less.
	Reserved  bool  `json:"reserved,omitempty"`
	Deduction int64 `json:"deduction,omitempty"`
	// ConsortiumDeduction is the percent taken off an Offer that is Mixed.
	ConsortiumDeduction int64 `json:"consortium_deduction,omitempty"`
	// Rounded totals have two decimals before they are compared. Otherwise exact fractions are.
	Rounded bool `json:"rounded,omitempty"`
}

// CheckScoring refuses a scoring method whose weights do not add up to 100 points, or whose price weight or
// deduction is unlawful. It also refuses an invalid criterion, and any procurement method but Tender and Talks,
// since only these are scored.
func (r PurchaseRule) CheckScoring(s Scoring) error {
	sum, err := s.sumWeights("（" + lawTenders + "第五十五条）")
	if err != nil {
		return err
	}

	least := r.TenderWeight
	most := int64(100)
	article := lawTenders + "第五十五条"
	switch s.Channel {
	case Tender:
	case Talks:
		least = r.TalksWeight
		most = r.TalksWeightMost
		article = lawTalks + "第二十四条"
	default:
		return newError(CodeScoring, "%s不进行评分，综合评分仅适用于公开招标和竞争性磋商", s.Channel.Label())
	}

	switch {
	case s.Price < least*100 || s.Price > most*100:
		return newError(CodeScoring, "%s服务项目的价格分须在 %d 至 %d 分之间（%s）",
			s.Channel.Label(), least, most, article)
	case sum != fullMarks:
		return newError(CodeScoring, "价格分和各项分值合计 %s 分，须为 100 分（%s）", formatPoints(sum), article)
	}

	return r.CheckDeduction(s)
}

// CheckDeduction refuses an unlawful price deduction for small and micro firms or consortia. It also applies to
// procurement methods without scoring.
func (r PurchaseRule) CheckDeduction(s Scoring) error {
	switch {
	case s.Reserved && (s.Deduction != 0 || s.ConsortiumDeduction != 0):
		return newError(CodeScoring, "已为中小企业预留份额的采购，不再给予小微企业价格扣除（%s第九条）", lawSmall)
	case !s.Reserved && (s.Deduction < r.SmallLeast || s.Deduction > r.SmallMost):
		return newError(CodeScoring, "未预留份额的，小微企业的价格扣除须在 %d%% 至 %d%% 之间（%s第九条）",
			r.SmallLeast, r.SmallMost, lawSmall)
	case s.ConsortiumDeduction != 0 &&
		(s.ConsortiumDeduction < r.ConsortiumLeast || s.ConsortiumDeduction > r.ConsortiumMost):
		return newError(CodeScoring, "联合体的价格扣除须在 %d%% 至 %d%% 之间（%s第九条）",
			r.ConsortiumLeast, r.ConsortiumMost, lawSmall)
	}
	return nil
}

// CheckTable validates a grant's score table, which no law governs: its lines must add up to 100 points.
func (s Scoring) CheckTable() error {
	sum, err := s.sumWeights("")
	if err == nil && sum != fullMarks {
		err = newError(CodeScoring, "各项分值合计 %s 分，须为 100 分", formatPoints(sum))
	}
	return err
}

// sumWeights returns the sum of the weights of price and criteria, in hundredths of a point. It refuses a criterion
// whose weight is not positive or is above 100 points, and, citing article, one that is unnamed or repeated.
func (s Scoring) sumWeights(article string) (int64, error) {
	sum := s.Price
	for i, c := range s.Criteria {
		if strings.TrimSpace(c.Name) == "" ||
			slices.ContainsFunc(s.Criteria[:i], func(d Criterion) bool { return d.Name == c.Name }) {
			return 0, newError(CodeScoring, "评审因素“%.60s”名称为空或重复%s", c.Name, article)
		}
		if c.Most <= 0 || c.Most > fullMarks {
			return 0, newError(CodeScoring, "“%s”的分值须大于 0，不超过 100 分", c.Name)
		}
		sum += c.Most
	}
	return sum, nil
}

// ScoreSheet is how one expert has scored one bidder (评分表).
type ScoreSheet struct {
	Expert string  `json:"expert"`
	Bidder string  `json:"bidder"`
	Marks  []int64 `json:"marks"` // hundredths of a point, in the order of the criteria
	Total  int64   `json:"total"` // as the expert has added them up
}

// CheckSheets returns the faults in a committee's score sheets. Each expert must score each bidder once on every
// criterion, with marks in range, a correct total, and the same objective marks as the others (令87 art. 64,
// 财库〔2014〕214号 art. 32).
func (s Scoring) CheckSheets(experts, bidders []string, sheets []ScoreSheet) []Fault {
	var f faults
	again := "（" + lawTenders + "第六十四条）"
	switch s.Channel {
	case Talks:
		again = "（" + lawTalks + "第三十二条）"
	case Grant: // no law says so
		again = ""
	}

	seen := map[[2]string]bool{}
	for _, sheet := range sheets {
		who := [2]string{sheet.Expert, sheet.Bidder}
		switch {
		case !slices.Contains(experts, sheet.Expert) || !slices.Contains(bidders, sheet.Bidder):
			f.add(CodeScoreSheet, "", sheet.Bidder,
				"%.60s对%.60s的评分表无效：评委或供应商不属于本次采购。如已更换评委，请改填新评委的姓名和评分；多余的评分表请移除",
				sheet.Expert, sheet.Bidder)
			continue
		case seen[who]:
			f.add(CodeScoreSheet, "", sheet.Bidder, "%s对%s重复评分", sheet.Expert, sheet.Bidder)
			continue
		case len(sheet.Marks) != len(s.Criteria):
			f.add(CodeScoreSheet, "", sheet.Bidder, "%s对%s的评分有 %d 项，评审办法有 %d 项%s",
				sheet.Expert, sheet.Bidder, len(sheet.Marks), len(s.Criteria), again)
			continue
		}
		seen[who] = true
		s.checkMarks(&f, sheet, again)
	}

	for _, expert := range experts {
		for _, bidder := range bidders {
			if !seen[[2]string{expert, bidder}] {
				f.add(CodeScoreSheet, "", bidder, "缺少%s对%s的评分表", expert, bidder)
			}
		}
	}

	if len(f) == 0 {
		s.checkObjectiveMarks(&f, sheets, again)
	}
	return f
}

// checkMarks adds a fault to f if a mark on the sheet is out of range or its total is wrong. again is
// the article to cite.
func (s Scoring) checkMarks(f *faults, sheet ScoreSheet, again string) {
	sum := int64(0)
	for i, mark := range sheet.Marks {
		c := s.Criteria[i]
		if mark < 0 || mark > c.Most {
			f.add(CodeScoreSheet, "", sheet.Bidder, "%s对%s的“%s”评分为 %s 分，须在 0 至 %s 分之间%s",
				sheet.Expert, sheet.Bidder, c.Name, formatPoints(mark), formatPoints(c.Most), again)
			return
		}
		sum += mark
	}
	if sum != sheet.Total {
		f.add(CodeScoreSheet, "", sheet.Bidder, "%s对%s的各项评分之和为 %s 分，所填合计为 %s 分%s",
			sheet.Expert, sheet.Bidder, formatPoints(sum), formatPoints(sheet.Total), again)
	}
}

// checkObjectiveMarks adds a fault to f where experts gave a bidder different marks for an objective criterion. again
// is the law to cite.
func (s Scoring) checkObjectiveMarks(f *faults, sheets []ScoreSheet, again string) {
	for i, c := range s.Criteria {
		given := map[string]int64{}
		for _, sheet := range sheets {
			mark, ok := given[sheet.Bidder]
			if c.Objective && ok && mark != sheet.Marks[i] {
				f.add(CodeScoreSheet, "", sheet.Bidder,
					"“%s”是客观评审因素，评委对%s的评分须一致：现分别为 %s 分和 %s 分%s",
					c.Name, sheet.Bidder, formatPoints(mark), formatPoints(sheet.Marks[i]), again)
			}
			given[sheet.Bidder] = sheet.Marks[i]
		}
	}
}

// Average returns each bidder's non-price score: the mean of the experts' totals, as an exact fraction of points. It
// refuses sheets with a fault.
func (s Scoring) Average(experts, bidders []string, sheets []ScoreSheet) (map[string]*big.Rat, error) {
	if len(experts) == 0 || len(bidders) == 0 {
		return nil, newError(CodeScoreSheet, "缺少评委或供应商，无法评分")
	}
	if err := faults(s.CheckSheets(experts, bidders, sheets)).firstError(); err != nil {
		return nil, err
	}

	sums := map[string]int64{}
	for _, sheet := range sheets {
		sums[sheet.Bidder] += sheet.Total
	}
	mean := map[string]*big.Rat{}
	for bidder, sum := range sums {
		mean[bidder] = big.NewRat(sum, 100*int64(len(experts)))
	}

	return mean, nil
}

// formatPoints formats hundredths of a point: 92.50.
func formatPoints(hundredths int64) string { return Yuan(hundredths) }
