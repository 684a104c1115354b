package caseapi

import (
	"context"
	"fmt"
	"strings"

	"gongzhi/internal/cases"
	"gongzhi/internal/domain/table"
	"gongzhi/internal/record"
	"gongzhi/procedure/slicex"
	"gongzhi/server/rest"
)

// exportPayoutList returns the payments of some cases as an Excel workbook (发放表), and writes the export to the audit
// log. What must not be paid is on a sheet of its own, so that nobody pays it by overlooking a remark.
func (s *Service) exportPayoutList(ctx context.Context, in *rest.Body[TickedCases]) (*rest.Stream, error) {
	payouts, left, err := s.Cases.ListPayouts(ctx, in.Body.Cases)
	if err != nil {
		return nil, err
	}

	sheets := []table.Sheet{payoutSheet(payouts, len(left))}
	if len(left) > 0 {
		sheets = append(sheets, table.Sheet{
			Name:  "未列入",
			Heads: []any{"办件编号", "标题", "原因"},
			Texts: []float64{20, 36, 60},
			Rows:  slicex.Map(left, func(l cases.LeftOut) []any { return []any{l.Case, l.Title, l.Reason} }),
		})
	}
	title := "发放表 " + s.Clock.Today()
	file, err := rest.Workbook(ctx, title, sheets, "发放日期")
	if err != nil {
		return nil, err
	}

	numbers := record.AppendOnce(nil, slicex.Map(payouts, func(p cases.Payout) string { return p.Case })...)
	record.NoteExport(ctx, record.AuditEntry{What: "导出发放表", Name: fmt.Sprintf("%d 件", len(numbers))}, numbers)
	return file, nil
}

// payoutSheet returns the payments and their total. If some are due and others are paid, each kind has a total too.
func payoutSheet(payouts []cases.Payout, leftOut int) table.Sheet {
	sheet := table.Sheet{
		Name:  "发放表",
		Heads: []any{"序号", "办件编号", "收款人", "身份证号码", "开户银行", "账号", "金额（元）", "状态", "发放日期", "备注"},
		Texts: []float64{6, 20, 14, 22, 24, 26, 14, 8, 12, 36},
	}
	for i, p := range payouts {
		sum, state := table.Yuan(p.Fen), "已发放"
		if p.NoSum != "" {
			sum = p.NoSum
		}
		if isDue(p) {
			state = "待发放"
		}
		sheet.Rows = append(sheet.Rows, []any{
			i + 1, p.Case, p.Payee, p.Card, p.Bank, p.Account, sum, state, p.PaidOn.String(),
			strings.Join(p.Notes, "；"),
		})
	}

	var notes []string
	if leftOut > 0 {
		notes = append(notes, fmt.Sprintf("另有 %d 项未列入，原因见工作表「未列入」", leftOut))
	}
	sheet.Rows = append(sheet.Rows, payoutTotal("合计", payouts, notes...))

	due := slicex.Filter(payouts, isDue)
	paid := slicex.Filter(payouts, func(p cases.Payout) bool { return !isDue(p) })
	if len(due) > 0 && len(paid) > 0 {
		sheet.Rows = append(sheet.Rows, payoutTotal("其中待发放", due), payoutTotal("其中已发放", paid))
	}
	return sheet
}

func isDue(p cases.Payout) bool { return p.PaidOn.IsZero() }

// payoutTotal returns the row that adds up some payments. It says how many of their sums are not given.
func payoutTotal(label string, payouts []cases.Payout, notes ...string) []any {
	var fen int64
	unknown := 0
	for _, p := range payouts {
		fen += p.Fen
		if p.NoSum != "" {
			unknown++
		}
	}

	total := table.Yuan(fen)
	if unknown > 0 {
		notes = append(notes, fmt.Sprintf("不含未列出金额的 %d 笔", unknown))
	}
	if unknown > 0 && unknown == len(payouts) {
		total = "（无法合计）"
	}
	count := fmt.Sprintf("%d 笔", len(payouts))
	return []any{nil, label, count, nil, nil, nil, total, nil, nil, strings.Join(notes, "；")}
}
