package resultcheck

import (
	"strings"

	"gongzhi/rules"
)

// formerNoticeNamesOffer reports whether the text of an award notice has the offer's supplier and price. Earlier
// releases recorded only the text, in one of two layouts.
func formerNoticeNamesOffer(notice entry, o bid) bool {
	named := strings.Contains(notice.Note, "供应商名称："+o.Name+"\n") ||
		strings.Contains(notice.Note, "供应商："+o.Name)
	return named && strings.Contains(notice.Note, "："+rules.Yuan(o.Price)+" 元")
}
