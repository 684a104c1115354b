package purchase

import (
	"cmp"
	"slices"
	"strings"

	"gongzhi/rules"
)

// TieBreak is how offers with equal scores and equal prices were put in order.
type TieBreak string

// The ways of breaking a tie.
const (
	ByDocuments TieBreak = "documents" // decided by the rule that the documents state
	ByLot       TieBreak = "lot"
	ByMerit     TieBreak = "merit"     // decided by technical merit
	ByMeritLot  TieBreak = "merit_lot" // decided by lot, because the technical merit is equal too
)

var tieBreakTitles = map[TieBreak]string{
	ByDocuments: "按采购文件规定的办法",
	ByLot:       "随机抽取",
	ByMerit:     "按技术指标优劣",
	ByMeritLot:  "技术指标也相同，随机抽取",
}

// tieRule returns the ways of breaking a tie that procurement method c allows, and the rule in Chinese with
// its legal source.
func tieRule(c rules.Channel) (allowed []TieBreak, text string) {
	switch c {
	case rules.Tender:
		return []TieBreak{ByDocuments, ByLot}, "公开招标按招标文件规定的办法确定，未规定的随机抽取（" + lawTender +
			"第五十七条、第六十八条）"
	case rules.Talks:
		return []TieBreak{ByMerit, ByMeritLot}, "竞争性磋商按技术指标优劣排序（" + lawTalks + "第二十五条）"
	}
	return []TieBreak{
		ByDocuments, ByLot, ByMerit, ByMeritLot,
	}, "按采购文件规定的办法确定，未规定的由评审人员商定办法（系统默认）"
}

// breakTies orders each group of equal offers by the places entered for them. A group without distinct
// places stays tied.
func (f Form) breakTies(ranked []rules.Scored) ([]rules.Scored, error) {
	place := func(label string) int64 { return f.offerByLabel(label).Tie }
	for _, group := range rules.Tied(ranked) {
		slices.SortFunc(group, func(a, b string) int { return cmp.Compare(place(a), place(b)) })
		distinct := slices.CompactFunc(slices.Clone(group), func(a, b string) bool { return place(a) == place(b) })
		if place(group[0]) < 1 || len(distinct) < len(group) {
			continue
		}
		var err error
		if ranked, err = rules.Settle(ranked, group); err != nil {
			return nil, err
		}
	}
	return ranked, nil
}

// tiedLabels returns the labels of the offers that share a rank before any tie is broken.
func (f Form) tiedLabels(rule rules.PurchaseRule) []string {
	ranked, _ := f.scoreOffers(rule) // offers that cannot be ranked are not tied
	return slices.Concat(rules.Tied(ranked)...)
}

// checkTies blocks ties that remain in ranked, the ranking after breakTies. Any tie also requires an allowed
// method and a note.
func (ch *checker) checkTies(ranked []rules.Scored) {
	f := ch.form
	tied := f.tiedLabels(ch.rule)
	if len(tied) == 0 {
		return
	}

	allowed, rule := tieRule(f.Channel)
	for _, group := range rules.Tied(ranked) {
		ch.Block("purchase.tie", "offers", "%s并列。%s。确定后，请在相应供应商的「并列时的排序」中填写 1、2……",
			strings.Join(group, "、"), rule)
	}

	switch {
	case !slices.Contains(allowed, f.TieBy):
		ch.Block("purchase.tie", "tie_by", "请选择并列时的排序方式：%s", rule)
	case strings.TrimSpace(f.TieNote) == "":
		ch.Block("purchase.tie", "tie_note", "请写明并列供应商的排序过程和理由")
	default:
		ch.Fine("purchase.tie", "offers", "%s并列，%s排序", strings.Join(tied, "、"), tieBreakTitles[f.TieBy])
	}
}
