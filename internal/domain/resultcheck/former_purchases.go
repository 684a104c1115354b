package resultcheck

import (
	"strings"

	"gongzhi/rules"
)

// formerNoticeNames reports whether a result's text names an offer. Earlier releases recorded no facts, and had two layouts.
func formerNoticeNames(notice entry, o bid) bool {
	named := strings.Contains(notice.Note, "供应商名称："+o.Name+"\n") || strings.Contains(notice.Note, "供应商："+o.Name)
	return named && strings.Contains(notice.Note, "："+rules.Yuan(o.Price)+" 元")
}
