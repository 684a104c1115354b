package caseapi

import (
	"context"
	"fmt"
	"strings"

	"gongzhi/internal/cases/ticked"
	"gongzhi/internal/payments"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/spreadsheet"
	"gongzhi/server/rest"
)

// exportPayoutList returns the payments of some cases as an Excel workbook (发放表), and writes the export to the audit
// log. Each state has a sheet of its own, and so has what must not be paid, so that nobody pays by overlooking a
// remark.
func (s *Service) exportPayoutList(ctx context.Context, in *rest.Body[TickedCases]) (*rest.Stream, error) {
	payouts, left, err := s.tickedLists().ListPayouts(ctx, in.Body.Cases)
	if err != nil {
		return nil, err
	}

	var sheets []spreadsheet.Worksheet
	for _, state := range []payments.State{payments.Due, payments.Paid, payments.Returned} {
		rows := slicex.Filter(payouts, func(p payments.Row) bool { return p.State == state })
		if len(rows) > 0 || state == payments.Due { // the first sheet is always the one for the bank
			sheets = append(sheets, payoutSheet(state, rows, len(left)))
		}
	}
	if len(left) > 0 {
		sheets = append(sheets, spreadsheet.Worksheet{
			Name:  "未列入",
			Heads: []any{"办件编号", "标题", "原因"},
			Texts: []float64{20, 36, 60},
			Rows:  slicex.Map(left, func(l ticked.LeftOut) []any { return []any{l.Case, l.Title, l.Reason} }),
		})
	}
	title := "发放表 " + s.Clock.Today()
	file, err := rest.Workbook(ctx, title, sheets, "发放日期", "退票日期")
	if err != nil {
		return nil, err
	}

	numbers := record.AppendOnce(nil, slicex.Map(payouts, func(p payments.Row) string { return p.Case })...)
	record.NoteExport(ctx, record.AuditEntry{What: "导出发放表", Name: fmt.Sprintf("%d 件", len(numbers))}, numbers)
	return file, nil
}

// payoutSheet returns the payments of one state and their total.
func payoutSheet(state payments.State, payouts []payments.Row, leftOut int) spreadsheet.Worksheet {
	sheet := spreadsheet.Worksheet{
		Name: state.Title(),
		Heads: []any{
			"序号", "办件编号", "收款人", "身份证号码", "开户银行", "账号", "金额（元）", "用途", "状态", "发放日期", "退票日期", "凭证", "备注",
		},
		Texts: []float64{6, 20, 14, 22, 24, 26, 14, 18, 8, 12, 12, 18, 36},
	}

	for i, p := range payouts {
		paidOn := p.Day.String()
		if state == payments.Due {
			paidOn = ""
		}
		sheet.Rows = append(sheet.Rows, []any{
			i + 1, p.Case, p.Payee, p.Card, p.Bank, p.Account, p.SumCell(), p.Purpose, state.Title(), paidOn,
			p.ReturnedOn.String(), p.Voucher, strings.Join(p.Notes, "；"),
		})
	}

	total := payments.AddUp(payouts, state)
	notes := total.Notes()
	if leftOut > 0 {
		notes = append(notes, fmt.Sprintf("另有 %d 项未列入，原因见工作表「未列入」", leftOut))
	}

	count := fmt.Sprintf("%d 笔", total.Count)
	sheet.Rows = append(sheet.Rows, []any{
		nil, "合计", count, nil, nil, nil, total.SumCell(), nil, nil, nil, nil, nil, strings.Join(notes, "；"),
	})
	return sheet
}
