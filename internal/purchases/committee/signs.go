package committee

import (
	"cmp"
	"fmt"
	"math/big"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"gongzhi/internal/purchases"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// This file looks for signs that bidders have colluded, by comparing their offers for things that independent firms
// would not share, such as a contact person, a telephone number or a file.

// Bid is what is compared of one bidder. An offer on paper has only a label and a price.
type Bid struct {
	Label     string
	Price     int64 // fen, as first offered; 0: not compared
	Contact   string
	Phone     string
	Mail      string
	Statement string
	Files     []File
}

// File is what is compared of a file.
type File struct {
	Name    string
	SHA256  string
	Authors []string
}

// Template is what the buyer gave to all bidders. Sharing it is no sign.
type Template struct {
	Text  string
	Files []File
}

// minStatement is the number of letters and digits below which two equal statements may be a set phrase.
const minStatement = 30

// trait is something that bidders should not have in common.
type trait struct {
	kind, says string // says is a format for the bidders and the value that they share
	// values returns a bid's values: how each is compared, and how it is shown.
	values func(Bid, Template) [][2]string
}

var traits = []trait{
	{
		kind:   "contact",
		says:   "%s的联系人均为%s",
		values: func(b Bid, _ Template) [][2]string { return [][2]string{{identity.FoldName(b.Contact), b.Contact}} },
	},
	{
		kind:   "phone",
		says:   "%s登记的%s相同",
		values: func(b Bid, _ Template) [][2]string { return [][2]string{{phoneDigits(b.Phone), "电话"}} },
	},
	{
		kind:   "mail",
		says:   "%s登记的%s相同",
		values: func(b Bid, _ Template) [][2]string { return [][2]string{{strings.ToLower(b.Mail), "邮箱"}} },
	},
	{
		kind: "text",
		says: "%s填写的%s相同",
		values: func(b Bid, t Template) [][2]string {
			text := foldText(b.Statement)
			if utf8.RuneCountInString(text) < minStatement || strings.Contains(foldText(t.Text), text) {
				return nil
			}
			return [][2]string{{text, "说明"}}
		},
	},
	{
		kind: "file",
		says: "%s递交了内容完全相同的文件：%s",
		values: func(b Bid, t Template) (all [][2]string) {
			for _, f := range b.Files {
				if !slices.ContainsFunc(t.Files, func(own File) bool { return own.SHA256 == f.SHA256 }) {
					all = append(all, [2]string{f.SHA256, f.Name})
				}
			}
			return all
		},
	},
	{
		kind: "author",
		says: "%s的文件属性中作者相同：%s",
		values: func(b Bid, t Template) (all [][2]string) {
			for _, f := range b.Files {
				for _, author := range f.Authors {
					if !slices.ContainsFunc(t.Files, func(own File) bool {
						return slices.Contains(own.Authors, author)
					}) {
						all = append(all, [2]string{identity.FoldName(author), author})
					}
				}
			}
			return all
		},
	},
}

// Signs returns the signs of collusion among bids (after 财政部令第87号 art. 37): one for each kind and group of
// bidders. They prove nothing.
func Signs(bids []Bid, template Template) (all []purchases.Sign) {
	for _, t := range traits {
		all = append(all, t.findSharedSigns(bids, template)...)
	}
	return append(all, pricePatterns(bids)...)
}

// newSign returns a sign of collusion whose key depends only on its kind and its set of bidders.
func newSign(kind string, bidders []string, text string) purchases.Sign {
	return purchases.Sign{
		Key:     kind + "-" + digest(strings.Join(slices.Sorted(slices.Values(bidders)), "\n"))[:8],
		Text:    text,
		Bidders: bidders,
	}
}

// findSharedSigns returns a sign of collusion for each group of bidders who share a value of the trait,
// such as a phone number.
func (t trait) findSharedSigns(bids []Bid, template Template) (all []purchases.Sign) {
	var values [][2]string
	holders := map[string][]string{}
	for _, b := range bids {
		for _, v := range t.values(b, template) {
			if v[0] == "" || slices.Contains(holders[v[0]], b.Label) {
				continue
			}
			if holders[v[0]] == nil {
				values = append(values, v)
			}
			holders[v[0]] = append(holders[v[0]], b.Label)
		}
	}

	for _, v := range values {
		group := holders[v[0]]
		if len(group) < 2 ||
			slices.ContainsFunc(all, func(s purchases.Sign) bool { return slices.Equal(s.Bidders, group) }) {
			continue
		}
		var shown []string
		for _, other := range values {
			if slices.Equal(holders[other[0]], group) {
				shown = append(shown, other[1])
			}
		}
		all = append(all,
			newSign(t.kind, group, fmt.Sprintf(t.says, strings.Join(group, "、"), strings.Join(shown, "、"))))
	}

	return all
}

// pricePatterns finds three or more neighbouring prices that differ by the same sum or the same ratio.
func pricePatterns(bids []Bid) (all []purchases.Sign) {
	priced := slices.DeleteFunc(slices.Clone(bids), func(b Bid) bool { return b.Price <= 0 })
	slices.SortStableFunc(priced, func(a, b Bid) int { return cmp.Compare(a.Price, b.Price) })
	for _, pattern := range []struct {
		kind, name string
		step       func(low, high int64) *big.Rat
	}{
		{kind: "steps", name: "等差", step: func(low, high int64) *big.Rat { return big.NewRat(high-low, 1) }},
		{kind: "ratio", name: "等比", step: func(low, high int64) *big.Rat { return big.NewRat(high-low, low) }},
	} {
		step := func(i int) *big.Rat { return pattern.step(priced[i].Price, priced[i+1].Price) }
		for first := 0; first+2 < len(priced); {
			last := first + 1
			for last+1 < len(priced) && step(first).Sign() > 0 && step(last).Cmp(step(first)) == 0 {
				last++
			}
			if last-first >= 2 {
				var labels, prices []string
				for _, b := range priced[first : last+1] {
					labels, prices = append(labels, b.Label), append(prices, rules.Yuan(b.Price))
				}
				all = append(all, newSign(
					pattern.kind,
					labels,
					fmt.Sprintf("%s递交的报价呈%s：%s 元",
						strings.Join(labels, "、"), pattern.name, strings.Join(prices, "、")),
				))
			}
			first = last
		}
	}

	return all
}

// phoneDigits returns the digits of a number without the country's code and the trunk prefix.
func phoneDigits(phone string) string {
	digits := strings.TrimLeft(strings.Map(func(r rune) rune {
		if r = toHalfWidth(r); r < '0' || r > '9' {
			return -1
		}
		return r
	}, phone), "0")
	if len(digits) > 11 {
		digits = strings.TrimLeft(strings.TrimPrefix(digits, "86"), "0")
	}
	return digits
}

// foldText returns the letters and digits of a text, in lower case.
func foldText(text string) string {
	return strings.Map(func(r rune) rune {
		if !unicode.IsLetter(r) && !unicode.IsDigit(r) {
			return -1
		}
		return unicode.ToLower(r)
	}, text)
}
