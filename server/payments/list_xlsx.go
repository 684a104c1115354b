package payments

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	"gongzhi/internal/access"
	"gongzhi/internal/cases/listexport"
	"gongzhi/internal/payments"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/spreadsheet"
	"gongzhi/server/rest"
)

// exportPayments returns the whole list of payments as a workbook.
func (s *Service) exportPayments(ctx context.Context, q *PaymentQuery) (*rest.Stream, error) {
	rows, err := s.choose(ctx, *q)
	if err != nil {
		return nil, err
	}
	if err := listexport.CheckExportSize(len(rows)); err != nil {
		return nil, err
	}

	title := access.From(ctx).Units()[q.Unit].Name + "付款明细表"
	if q.From != "" || q.To != "" {
		title += fmt.Sprintf("（%s 至 %s）", cmp.Or(q.From, "最早"), cmp.Or(q.To, "最晚"))
	}
	caveat := s.describeView(ctx, *q).Partial
	file, err := rest.Workbook(ctx, title, Sheets(rows, q.State, caveat), DateHeads()...)
	if err != nil {
		return nil, err
	}

	numbers := slicex.Map(rows, func(row ListedPayment) string { return row.Case })
	record.NoteExport(ctx, record.AuditEntry{What: "导出付款明细表", Thing: q.Unit, Name: title}, numbers)
	return file, nil
}

// DateHeads returns the headings of the columns of Sheets that hold days.
func DateHeads() []string { return []string{"支付日期", "付款期限", "退票日期"} }

// Sheets returns the export of some payments. Each state has its own sheet, so that adding up a column never mixes
// money that was paid with money that is due or has come back. caveat is the notice of a partial view, or "".
func Sheets(rows []ListedPayment, chosen payments.State, caveat string) (sheets []spreadsheet.Worksheet) {
	for _, total := range addUp(rows, chosen) {
		dayHead := "支付日期"
		if total.State == payments.Due {
			dayHead = "付款期限"
		}
		sheet := spreadsheet.Worksheet{
			Name:  total.State.Title(),
			Texts: []float64{12, 18, 16, 28, 20, 16, 22, 18, 26, 15, 16, 12, 30},
			Heads: []any{
				dayHead, "付款单位", "事项", "名称", "办件编号", "用途", "收款人", "开户银行", "账号", "金额（元）", "凭证", "退票日期", "备注",
			},
		}

		for _, row := range rows {
			if row.State == total.State {
				sheet.Rows = append(sheet.Rows, row.listCells())
			}
		}
		sheet.Rows = append(sheet.Rows, listTotalCells(total, caveat != ""))
		sheets = append(sheets, sheet)
	}
	return spreadsheet.WithCaveat(sheets, caveat)
}

func (p ListedPayment) listCells() []any {
	return []any{
		p.Day.String(), p.UnitName, p.KindName, p.Title, p.Case, p.Purpose, p.Payee, p.Bank, p.Account, p.SumCell(),
		p.Voucher, p.ReturnedOn.String(), strings.Join(p.Notes, "；"),
	}
}

// listTotalCells returns the last row of a sheet. isPart says that the reader sees only some of the payments.
func listTotalCells(t payments.Total, isPart bool) []any {
	label := "合计"
	if isPart {
		label = "可查看部分的合计"
	}
	count := fmt.Sprintf("%d 笔", t.Count)
	return []any{label, count, nil, nil, nil, nil, nil, nil, nil, t.SumCell(), nil, nil, strings.Join(t.Notes(), "；")}
}
