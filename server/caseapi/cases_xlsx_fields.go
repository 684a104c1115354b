package caseapi

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/domain/formtable"
	"gongzhi/internal/domain/table"
	"gongzhi/internal/record"
	"gongzhi/procedure"
)

const fieldColumnsNote = "表单字段为导出时的内容，含更正和各环节填写的内容。各办件均未填写或均无权查看的字段不列出。"

const fieldColumnWidth = 20

// addFieldColumns appends the fields of their forms to the sheet of some cases. It returns the headings of the columns
// that hold days.
func (s *Service) addFieldColumns(
	ctx context.Context, sheet *table.Sheet, list []record.Case,
) (dayHeads []string, err error) {
	units := access.From(ctx).Units()
	fields := formtable.New(func(code string) string { return cmp.Or(units[code].Name, code) })
	err = s.Cases.EachShownForm(ctx, list, func(form cases.ShownForm) error {
		return fields.Add(formtable.Form(form))
	})
	if err != nil {
		return nil, err
	}

	columns := fields.Columns()
	for _, column := range columns {
		head := column.Title
		for n := 2; slices.Contains(sheet.Heads, any(head)); n++ {
			head = fmt.Sprintf("%s（%d）", column.Title, n)
		}
		sheet.Heads, sheet.Texts = append(sheet.Heads, head), append(sheet.Texts, fieldColumnWidth)
		if column.IsDay {
			dayHeads = append(dayHeads, head)
		}
	}

	for i := range list {
		sheet.Rows[i] = append(sheet.Rows[i], fields.Row(i, columns)...)
	}
	return dayHeads, nil
}

// auditFieldExport writes an export of the forms of one procedure's cases to the audit log.
func (s *Service) auditFieldExport(ctx context.Context, kind procedure.Kind, name string, count int) error {
	return s.Audit.WriteAudit(ctx, record.AuditEntry{
		Kind:  record.AuditExport,
		What:  "导出办件及表单字段",
		Thing: string(kind),
		Name:  fmt.Sprintf("%s（%d 件）", cmp.Or(name, string(kind)), count),
	})
}
