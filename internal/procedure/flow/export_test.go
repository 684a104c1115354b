package flow

import (
	"encoding/json"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/finance"
	"gongzhi/internal/procedure/hook"
)

// The tests that need the library or the checker are outside of the package, and reach its internals by these names.

const (
	DefaultAppeal = defaultAppeal
	Format7       = format7
	SampleRegion  = sampleRegion
)

var (
	ErrMalformed  = errMalformed
	IsPhoneNumber = isPhoneNumber
	ReachFrom     = reachFrom
)

func (c Cycle) Months() int {
	return c.months()
}

func (d *Definition) Dependencies(l Line) (names []string) {
	return d.dependencies(l)
}

func (d *Definition) DescribeComputed(field Field) string {
	return d.describeComputed(field)
}

func (d *Definition) InvoiceFields() (fields []finance.InvoiceField) {
	return d.invoiceFields()
}

func (d *Definition) LayoutHints() map[string]any {
	return d.layoutHints()
}

func (p *Published) MarkNotices(b *hook.NoticeBoard) error {
	return p.markNotices(b)
}

func (d *Definition) PeopleColumns(l Line, values Values) (columns []procedure.Column) {
	return d.peopleColumns(l, values)
}

func (p *Published) StagesForAmount(form, values json.RawMessage) (stages []string) {
	return p.stagesForAmount(form, values)
}

func (d *Definition) StoredFormat() int {
	return d.storedFormat()
}

func (d *Definition) TitlePrefix(form Values) string {
	return d.titlePrefix(form)
}
