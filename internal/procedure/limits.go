package procedure

import (
	"encoding/json"
	"fmt"
	"strings"
	"unicode/utf8"

	"gongzhi/rules"
)

// CodeLimit is the code of a finding about a value beyond a limit of its form's schema.
const CodeLimit = "form.limit"

// fieldLimits are the limits that a schema can state. An empty text, an empty list and 0 count as not given and meet
// them all: whether a field must be given depends on the stage, and the intake decides it.
type fieldLimits struct {
	MaxLength, MaxItems int // 0: none
	Minimum, Maximum    *int64
	UniqueItems         bool
}

func (l fieldLimits) checkLength(text string) error {
	if n := utf8.RuneCountInString(strings.TrimSpace(text)); l.MaxLength > 0 && n > l.MaxLength {
		return fmt.Errorf("最多 %d 字，当前为 %d 字", l.MaxLength, n)
	}
	return nil
}

// checkItems refuses a list with too many items, or with a repeated item if the items must be unique.
func (l fieldLimits) checkItems(items []any) error {
	if l.MaxItems > 0 && len(items) > l.MaxItems {
		return fmt.Errorf("最多 %d 项，当前为 %d 项", l.MaxItems, len(items))
	}
	if !l.UniqueItems {
		return nil
	}

	first := map[string]int{}
	for i, item := range items {
		key, _ := json.Marshal(item) // it was decoded from JSON
		if earlier, seen := first[string(key)]; seen && item != nil {
			return fmt.Errorf("第 %d 项和第 %d 项重复", i+1, earlier+1)
		}
		first[string(key)] = i
	}

	return nil
}

// checkRange refuses a number outside the range. Money is in fen, and the message gives it in yuan.
func (l fieldLimits) checkRange(n int64, money bool) error {
	format := func(limit int64) string {
		if money {
			return rules.Yuan(limit) + " 元"
		}
		return fmt.Sprint(limit)
	}
	switch {
	case l.Minimum != nil && n < *l.Minimum:
		return fmt.Errorf("不得小于 %s", format(*l.Minimum))
	case l.Maximum != nil && n > *l.Maximum:
		return fmt.Errorf("不得大于 %s", format(*l.Maximum))
	}
	return nil
}
