package noticeformat

import (
	"cmp"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/blocks"
)

// Layout builds the body of a public notice in the numbered sections that the national format for procurement notices
// prescribes (政府采购公告和公示信息格式规范（2020年版）). Unknown values are left out.
type Layout struct {
	Body     blocks.Body
	sections int
}

// EmptySection fills a section without content, as the official platform does.
const EmptySection = "/"

// Text adds paragraphs outside the sections.
func (l *Layout) Text(texts ...string) { l.Body = append(l.Body, blocks.Text(texts...)...) }

// Section adds a numbered heading with parts below it.
func (l *Layout) Section(title string, parts ...blocks.Body) {
	l.sections++
	l.Body = blocks.Join(l.Body, blocks.NumberedHeading(l.sections, title), blocks.Join(parts...).Or(EmptySection))
}

// Item adds a numbered heading with its value on the same line.
func (l *Layout) Item(title, value string) {
	value = strings.Join(strings.Fields(value), " ")
	l.sections++
	l.Body = blocks.Join(l.Body, blocks.NumberedHeading(l.sections, title+"："+cmp.Or(value, EmptySection)))
}

// Field returns a row of a table, or nothing without a value.
func Field(name, value string) blocks.Body {
	value = strings.TrimSpace(value)
	if value == "" {
		return nil
	}
	return blocks.Pair(name, value)
}

// DisplayRow states the period of a notice's display, or nothing if its end is not known yet.
func DisplayRow(notice procedure.Posted) blocks.Body {
	last, err := calendar.ParseDate(notice.Until)
	if err != nil {
		return nil
	}
	return blocks.Pair("公示期", calendar.DateOf(notice.From).Long()+"至 "+last.Long())
}
