package contracts

import (
	"context"
	"slices"
	"strconv"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/contracts"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/spreadsheet"
	"gongzhi/server/rest"
)

type contractsExportInput struct {
	ContractFilter
}

// exportContracts returns a workbook with a row for each contract that the session sees, and with their payments by
// year.
func (s *Service) exportContracts(ctx context.Context, in *contractsExportInput) (*rest.Stream, error) {
	rows, err := s.visibleContracts(ctx, in.Unit)
	if err != nil {
		return nil, err
	}

	register := spreadsheet.Worksheet{
		Name:  "合同台账",
		Texts: []float64{18, 30, 24, 30, 12, 12, 14, 14, 14, 14, 12, 10, 14, 10},
		Heads: []any{
			"合同编号", "合同名称", "购买主体", "承接单位", "签订日期", "合同止日", "合同金额（元）",
			"已验收待付（元）", "已支付（元）", "最近付款期限", "状态", "曾经逾期", "预付款待付（元）", "事后补录",
		},
	}

	years := newYearsSheet()
	for _, c := range rows {
		book, err := s.loadBookForExport(ctx, c.ID)
		if err != nil {
			return nil, err
		}
		years.Rows = append(years.Rows, listYearRows(book, c.Buyer)...)

		wasLate := ""
		if c.WasLate || c.Late {
			wasLate = "是"
		}

		backfilled := ""
		if c.Backfilled {
			backfilled = "是"
		}

		register.Rows = append(register.Rows, []any{
			c.Number,
			c.Title,
			c.Buyer,
			c.Provider,
			c.Signed.String(),
			c.Until,
			spreadsheet.Yuan(c.Price),
			spreadsheet.Yuan(c.Owed - book.UnpaidAdvance()),
			spreadsheet.Yuan(c.Paid),
			c.PayBy.String(),
			c.describeState(),
			wasLate,
			spreadsheet.Yuan(book.UnpaidAdvance()),
			backfilled,
		})
	}

	title := "政府购买服务合同 " + calendar.DateOf(s.Clock.Now()).String()
	sheets := spreadsheet.WithCaveat([]spreadsheet.Worksheet{register, years}, s.describeView(ctx, in.Unit).Partial)
	file, err := rest.Workbook(ctx, title, sheets, "签订日期", "合同止日", "最近付款期限")
	if err != nil {
		return nil, err
	}

	numbers := slicex.Map(rows, func(c ContractRow) string { return c.Case })
	record.NoteExport(ctx, record.AuditEntry{What: "导出合同台账", Thing: in.Unit}, numbers)
	return file, nil
}

// loadBookForExport returns a contract's book. It is empty if even its terms were altered in the database, so that only
// the contract's summary can be exported.
func (s *Service) loadBookForExport(ctx context.Context, id string) (*contracts.Book, error) {
	book, err := s.Contracts.Contract(ctx, id)
	if procedure.AsError(err) != nil {
		return &contracts.Book{}, nil
	}
	return book, err
}

// describeState returns the contract's state in Chinese.
func (c ContractRow) describeState() string {
	switch {
	case c.Void:
		return "已作废"
	case c.Terminated:
		return "已解除"
	case c.Finished:
		return "已办结"
	case c.Late:
		return "有事项逾期"
	}
	return "履行中"
}

// newYearsSheet returns the empty sheet of payments by year.
func newYearsSheet() spreadsheet.Worksheet {
	return spreadsheet.Worksheet{
		Name:  "分年度支付",
		Texts: []float64{18, 30, 24, 30, 8, 14, 14, 14},
		Heads: []any{"合同编号", "合同名称", "购买主体", "承接单位", "年度", "支付（元）", "退回（元）", "净支付（元）"},
	}
}

// listYearRows returns a contract's rows of that sheet.
func listYearRows(b *contracts.Book, buyer string) [][]any {
	return slicex.Map(b.ListYearsPaid(), func(y contracts.YearPaid) []any {
		return []any{
			b.Number,
			b.Title,
			buyer,
			b.Provider.Label(),
			strconv.Itoa(y.Year),
			spreadsheet.Yuan(y.Paid),
			spreadsheet.Yuan(y.Returned),
			spreadsheet.Yuan(y.Paid - y.Returned),
		}
	})
}

type contractExportInput struct {
	rest.IDPath
}

// exportContract returns a workbook of one contract: its milestones item by item, its entries, its postings and its
// payments by year.
func (s *Service) exportContract(ctx context.Context, in *contractExportInput) (*rest.Stream, error) {
	h, err := s.LoadContract(ctx, in.ID)
	if err != nil {
		return nil, err
	}

	view := s.contractView(h, contracts.Limits{}) // what is due is not in the workbook
	stages := spreadsheet.Worksheet{
		Name:  "节点",
		Texts: []float64{20, 12, 30, 30, 14, 10, 24, 14, 14, 14},
		Heads: []any{
			"节点", "完成日期", "服务内容", "验收标准", "金额（元）", "验收", "原因", "应付（元）", "另有预付款（元）",
			"认定价款（元）",
		},
	}

	for _, stage := range view.Stages {
		if stage.Reversed {
			continue
		}
		for _, item := range stage.Items {
			verdict, worth := item.Verdict.Title(), item.Worth
			if stage.Advance { // nobody accepts it, and the other items include it in their value
				verdict, worth = "预付，不经验收", 0
			}
			stages.Rows = append(stages.Rows, []any{
				stage.Name,
				stage.Due.String(),
				item.Name,
				item.Standard,
				spreadsheet.Yuan(item.Fen),
				verdict,
				item.Why,
				spreadsheet.Yuan(item.Taken),
				spreadsheet.Yuan(item.SetOff),
				spreadsheet.Yuan(worth),
			})
		}
	}

	lines := spreadsheet.Worksheet{
		Name:  "经过",
		Texts: []float64{7, 17, 14, 16, 90},
		Heads: []any{"序号", "登记时间", "事项", "登记人", "内容"},
	}

	ledger := spreadsheet.Worksheet{
		Name:  "账簿",
		Texts: []float64{7, 14, 18, 18, 14},
		Heads: []any{"序号", "事项", "转出", "转入", "金额（元）"},
	}

	for _, line := range slices.Backward(view.Lines) {
		if line.Backfilled {
			line.What += "（事后补录）"
		}
		if line.Reversed {
			line.What += "（已冲销）"
		}
		lines.Rows = append(lines.Rows, []any{
			line.Seq,
			line.At.In(calendar.Zone).Format("2006-01-02 15:04"),
			line.What,
			line.By,
			line.Text,
		})
		for _, m := range line.Moves {
			ledger.Rows = append(
				ledger.Rows,
				[]any{m.Seq, line.What, m.From.Title(), m.To.Title(), spreadsheet.Yuan(m.Fen)},
			)
		}
	}

	sheets := []spreadsheet.Worksheet{stages, lines, ledger}
	if members := view.Terms.Provider.Members; len(members) > 0 {
		firms := spreadsheet.Worksheet{
			Name:  "联合体",
			Texts: []float64{30, 22, 10, 10},
			Heads: []any{"成员", "统一社会信用代码", "身份", "份额（%）"},
		}
		for i, m := range members {
			row := []any{m.Name, m.Code, "成员", ""}
			if i == 0 {
				row[2] = "牵头单位"
			}
			if m.Share > 0 {
				row[3] = m.Share
			}
			firms.Rows = append(firms.Rows, row)
		}
		sheets = append(sheets, firms)
	}

	years := newYearsSheet()
	years.Rows = listYearRows(h.Book, view.Buyer)
	sheets = append(sheets, years)

	file, err := rest.Workbook(ctx, view.Terms.Number+" "+view.Terms.Title, sheets, "完成日期", "登记时间")
	if err != nil {
		return nil, err
	}

	entry := record.AuditEntry{What: "导出合同明细", Thing: view.Terms.Number, Name: view.Terms.Title}
	record.NoteExport(ctx, entry, []string{h.Book.Case})
	return file, nil
}
