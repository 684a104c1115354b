package rest

import (
	"context"

	"gongzhi/internal/domain/table"
	"gongzhi/internal/domain/training"
)

// Workbook returns the download of an export, whose name and printed pages have the title. See table.Workbook.
func Workbook(ctx context.Context, title string, sheets []table.Sheet, dateHeads ...string) (*Stream, error) {
	if SiteOf(ctx).Training {
		title += training.Mark
	}

	content, err := table.Workbook(title, sheets, dateHeads...)
	return File(title+".xlsx", XLSX, content), err
}
