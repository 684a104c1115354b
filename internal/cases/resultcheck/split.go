package resultcheck

import (
	"fmt"
	"slices"
	"strings"

	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// Purchase is a small purchase, which a buyer may make by its own rules because it is below the threshold for
// government procurement. It is a case, or a contract without a case. Amounts are in fen (1/100 yuan).
type Purchase struct {
	Number string
	Item   string
	Year   int
	Sum    int64
	Limit  int64 // under which it was accepted
}

// CheckSplit detects split purchases of one buyer. It returns a finding, by purchase number, for each of two or more
// purchases of one item and year whose total reaches the purchase limit. Where their limits differ, the highest counts.
func CheckSplit(purchases []Purchase) map[string]Finding {
	found := map[string]Finding{}
	for _, p := range purchases {
		var total, limit int64
		var numbers []string
		for _, o := range purchases {
			if o.Year == p.Year && identity.SameItem(o.Item, p.Item) {
				total += o.Sum
				limit = max(limit, o.Limit)
				numbers = append(numbers, o.Number)
			}
		}

		if len(numbers) < 2 || total < limit {
			continue
		}
		slices.Sort(numbers)

		found[p.Number] = Finding{
			Code: "purchase.split",
			Seq:  1,
			Text: fmt.Sprintf(
				"%d 年自行采购的“%s”（%s）合计 %s 元，达到采购限额 %s 元。尚未购买的，请撤销或作废，改按政府采购办理；已购买的，请报告财政部门",
				p.Year, p.Item, strings.Join(numbers, "、"), rules.Yuan(total), rules.Yuan(limit)),
		}
	}
	return found
}
