package bidding

import (
	"regexp"
	"strings"
	"unicode/utf8"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// In a call for projects (公益创投), social organisations apply for a grant, and an offer is a project proposal with
// a budget. This file parses and validates proposals. Amounts are in fen (0.01 yuan).

// Line is a line of the budget of a proposed project (申报书). It is in fen.
type Line struct {
	Name string `json:"name"`
	Fen  int64  `json:"fen"`
}

const (
	maxLines = 50
	maxName  = 60
)

// ReadLines parses a typed budget: one item per line, with the amount at the end.
func ReadLines(typed string) (all []Line, err error) {
	for text := range strings.Lines(typed) {
		if strings.TrimSpace(text) == "" {
			continue
		}
		l, err := readLine(strings.TrimSpace(text))
		if err != nil {
			return nil, err
		}
		if all = append(all, l); len(all) > maxLines {
			return nil, procedure.Errorf(procedure.Invalid, CodeLines, "预算明细最多 %d 行，更详细的内容请以文件形式上传。",
				maxLines)
		}
	}
	return all, nil
}

// budgetLine splits a line into its name and its amount, whose sign and unit may stand apart.
var budgetLine = regexp.MustCompile(`^(.*?) ((?:人民币 ?)?(?:[¥￥] ?)?[^ ]+?(?: ?[万亿])?(?: ?元整?)?)$`)

// readLine parses one budget line, a name followed by an amount in yuan. It refuses an ambiguous amount.
func readLine(text string) (l Line, err error) {
	var name, amount string
	m := budgetLine.FindStringSubmatch(
		strings.Join(strings.Fields(strings.NewReplacer("：", " ", ":", " ").Replace(text)), " "),
	)
	if m != nil {
		name, amount = m[1], m[2]
	}

	l.Name = name
	l.Fen, err = rules.ReadYuan(amount)
	_, rest, spaced := strings.Cut(name, " ")
	grouped, notGrouped := rules.ReadYuan(rest[strings.LastIndex(rest, " ")+1:] + " " + amount)
	switch {
	case err != nil && len(rules.YuanReadings(amount)) > 0:
		return l, procedure.Errorf(procedure.Invalid, CodeLines, "预算明细中%.60s的金额%s。", name, err)
	case err != nil || name == "" || utf8.RuneCountInString(name) > maxName || !utf8.ValidString(name) ||
		strings.ContainsFunc(name, isForbiddenControl):
		return l, procedure.Errorf(procedure.Invalid, CodeLines,
			"预算明细每行一项，依次填写名称和金额，以空格分隔，如：志愿者补贴 12000。请检查“%.60s”。", text)
	case spaced && notGrouped == nil:
		return l, procedure.Errorf(procedure.Invalid, CodeLines,
			"无法确定预算明细“%.60s”的金额是 %s 元还是 %s 元。金额中请勿使用空格，名称末尾的数字请注明单位。",
			text, rules.Yuan(l.Fen), rules.Yuan(grouped))
	}

	return l, nil
}

// CheckProposal validates an offer as a project proposal and returns it normalized. It refuses a firm where the call
// admits only social organisations, a missing project name, a sum above the call's maximum, and budget lines that do
// not add up to the sum.
func (o Offer) CheckProposal(c purchases.Call) (Offer, error) {
	if c.Social && !o.Supplier.Social() {
		return o, procedure.Errorf(procedure.Forbidden, CodeSocial,
			"本次征集仅限民政部门登记的社会组织，您登记的统一社会信用代码不属于社会组织。")
	}

	var err error
	if o.Project, err = readTextField(o.Project, "项目名称", maxName); err != nil {
		return o, err
	}
	if o.Price < 1 || o.Price > c.Most {
		return o, procedure.Errorf(procedure.Invalid, CodePrice, "申请金额须大于 0，每个项目最多申请 %s 元。",
			rules.Yuan(c.Most))
	}

	sum := slicex.Sum(o.Lines, func(l Line) int64 { return l.Fen })
	if sum != o.Price {
		return o, procedure.Errorf(procedure.Invalid, CodeLines, "预算明细合计 %s 元，申请金额为 %s 元，两者须相等。",
			rules.Yuan(sum), rules.Yuan(o.Price))
	}

	return o, nil
}

// Social reports whether a supplier is a social organisation. The first character of its code names the registering
// authority, 5 for civil affairs (GB 32100-2015).
func (s Supplier) Social() bool { return strings.HasPrefix(s.Code, "5") }
