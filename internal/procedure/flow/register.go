package flow

import (
	"slices"

	"gongzhi/internal/procedure"
)

// HasColumns reports whether a register entry names at least one field, and only fields that exist.
func (d *Definition) HasColumns(e Entry) bool {
	return len(e.Fields) > 0 && !slices.ContainsFunc(e.Fields, func(name string) bool { return d.Field(name) == nil })
}

// PublishesField reports whether a notice of the procedure publishes a field.
func (d *Definition) PublishesField(field string) bool {
	return d.HasLine(func(l *Line) bool {
		return l.Show != nil && slices.Contains(l.NeededNames(), field)
	})
}

// RecordsResidentData reports whether an entry has a field that residents fill in and that no notice of the
// procedure makes public.
func (d *Definition) RecordsResidentData(e Entry) bool {
	return slices.ContainsFunc(e.Fields, func(name string) bool {
		return d.IsResidentField(*d.Field(name)) && name != d.Concerned && !d.PublishesField(name)
	})
}

// The Chinese descriptions of who reads a register, and of how it merges its rows.
var (
	ReadersWords = map[procedure.RegisterReaders]string{
		procedure.ReadersCase:     "可查看来源办件的人员",
		procedure.ReadersPosts:    "可查看来源办件的人员及指定岗位",
		procedure.ReadersDistrict: "全区工作人员",
	}
	KeyWords = map[procedure.RegisterKey]string{
		procedure.KeyCase:  "每个办件单独登记",
		procedure.KeyField: "按证件号码合并",
		procedure.KeyName:  "按名称合并",
	}
)
