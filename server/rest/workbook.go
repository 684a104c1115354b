package rest

import (
	"context"

	"gongzhi/internal/spreadsheet"
	"gongzhi/internal/training"
)

// Workbook returns the download of an export, whose name and printed pages have the title. See spreadsheet.Workbook.
func Workbook(ctx context.Context, title string, sheets []spreadsheet.Worksheet, dateHeads ...string) (*Stream, error) {
	if SiteOf(ctx).Training {
		title += training.Mark
	}

	content, err := spreadsheet.Workbook(title, sheets, dateHeads...)
	return File(title+".xlsx", XLSX, content), err
}
