package contracts

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/spreadsheet"
	"gongzhi/rules"
	"gongzhi/server/rest"
)

type boughtExportInput struct {
	ContractFilter
	Year int `query:"year" minimum:"2000" maximum:"2100" doc:"the calendar year; by default the current one"`
}

// exportBought returns the yearly table of everything bought (年度采购明细表).
func (s *Service) exportBought(ctx context.Context, in *boughtExportInput) (*rest.Stream, error) {
	today := calendar.DateOf(s.Clock.Now())
	year := cmp.Or(in.Year, today.Year)
	rows, err := s.listBought(ctx, in.Unit, year)
	if err != nil {
		return nil, err
	}

	caveat := s.describeBoughtView(ctx, in.Unit).Partial
	unit := access.From(ctx).Units()[in.Unit]
	own, ofOthers := separateOthers(rows, unit)
	sheets := []spreadsheet.Worksheet{newBoughtSheet("采购明细", own, year, caveat != "")}
	if len(ofOthers) > 0 {
		sheets = append(sheets, newBoughtSheet(othersSheetName, ofOthers, year, caveat != ""))
	}
	sheets = append(sheets, newBoughtNotes(today, unit))

	title := fmt.Sprintf("%s%d 年度采购明细表", unit.Name, year)
	file, err := rest.Workbook(ctx, title, spreadsheet.WithCaveat(sheets, caveat), boughtDayHead, boughtLastPaidHead)
	if err != nil {
		return nil, err
	}

	numbers := slicex.Map(rows, func(row boughtRow) string { return row.number })
	record.NoteExport(ctx, record.AuditEntry{What: "导出年度采购明细表", Thing: unit.Code, Name: title}, numbers)
	return file, nil
}

// separateOthers sets apart, if unit is a community, the purchases that serve it but that another unit has made. Their
// sums are not the community's.
func separateOthers(rows []boughtRow, unit record.Unit) (own, ofOthers []boughtRow) {
	for _, row := range rows {
		if unit.Level == procedure.Community && row.applicant.Code != unit.Code {
			ofOthers = append(ofOthers, row)
		} else {
			own = append(own, row)
		}
	}
	return own, ofOthers
}

const (
	othersSheetName    = "街道等其他单位采购"
	boughtDayHead      = "签订或购买日期"
	boughtLastPaidHead = "本年最近支付日期"
)

// newBoughtSheet returns the sheet of a year's purchases with their totals. isPart says that the reader sees only some.
func newBoughtSheet(name string, rows []boughtRow, year int, isPart bool) spreadsheet.Worksheet {
	sheet := spreadsheet.Worksheet{
		Name:  name,
		Texts: []float64{14, 30, 18, 18, 16, 16, 20, 12, 22, 22, 16, 26, 15, 15, 15, 12, 20, 20, 14, 16, 12, 10, 30},
		Heads: []any{
			"类别", "名称", "办件编号", "合同编号", "购买主体", "采购单位", "服务社区",
			boughtDayHead, "经费来源", "预算批复文件", "品目", "供应商",
			"约定金额（元）", "本年支付（元）", "累计支付（元）", boughtLastPaidHead, "本年凭证号", "其他年度凭证号",
			"状态", "采购方式", "登记情况", "所属年度", "备注",
		},
	}
	for _, row := range rows {
		sheet.Rows = append(sheet.Rows, row.listCells(year))
	}

	label := "合计"
	if isPart {
		label = "可查看部分的合计"
	}
	sheet.Rows = append(sheet.Rows, listTotalCells(label, "", rows, year))
	if subtotals := listSubtotals(rows, year); len(subtotals) > 1 {
		sheet.Rows = append(sheet.Rows, subtotals...)
	}
	return sheet
}

func (r boughtRow) listCells(year int) []any {
	var lastPaid calendar.Date
	var vouchers, otherVouchers []string
	for _, move := range r.moves {
		voucher := move.Voucher
		if move.Fen < 0 {
			voucher += "（退回）"
		}
		if move.Day.Year != year {
			otherVouchers = append(otherVouchers, fmt.Sprintf("%d 年：%s", move.Day.Year, voucher))
			continue
		}

		vouchers = append(vouchers, voucher)
		if move.Fen >= 0 {
			lastPaid = calendar.Later(lastPaid, move.Day)
		}
	}

	return []any{
		r.nameCategory(),
		r.title,
		r.number,
		r.contract,
		r.buyer,
		r.applicant.Name,
		strings.Join(r.served, "、"),
		r.day.String(),
		r.fund,
		strings.Join(r.budgets, "；"),
		r.item,
		r.supplier,
		spreadsheet.Yuan(r.agreed),
		formatKnownSum(r.sumPaidIn(year)),
		formatKnownSum(r.paid),
		lastPaid.String(),
		strings.Join(vouchers, "、"),
		strings.Join(otherVouchers, "、"),
		r.state,
		r.channel.Label(),
		string(r.source),
		r.day.Year,
		strings.Join(r.remarks, "；"),
	}
}

// nameCategory returns the kind of purchase in Chinese, or "" if that is unknown because the book was altered.
func (r boughtRow) nameCategory() string {
	switch {
	case r.isSmall:
		return "小额采购"
	case r.channel == rules.Grant:
		return "公益创投"
	case r.channel == "":
		return ""
	}
	return "政府购买服务"
}

// sumPaidIn returns what was paid in a year, less what came back in it. It is nil if that is unknown.
func (r boughtRow) sumPaidIn(year int) *int64 {
	if !r.hasAllMoves {
		return nil
	}
	return new(sumPayments(r.listMovesOf(year)))
}

// formatKnownSum returns the cell of a sum in fen, which is empty if the sum is unknown.
func formatKnownSum(fen *int64) any {
	if fen == nil {
		return ""
	}
	return spreadsheet.Yuan(*fen)
}

// listSubtotals returns a row of totals for each source, first of the year's own purchases and then of the others.
func listSubtotals(rows []boughtRow, year int) (subtotals [][]any) {
	for _, isOfYear := range []bool{true, false} {
		period := "其他年度"
		if isOfYear {
			period = "本年度"
		}

		for _, source := range []boughtSource{sourceBook, sourceCase, sourceUnregistered} {
			part := slicex.Filter(rows, func(r boughtRow) bool {
				return r.source == source && (r.day.Year == year) == isOfYear
			})
			if len(part) > 0 {
				subtotals = append(subtotals, listTotalCells("其中", period+"，"+string(source)+"，", part, year))
			}
		}
	}
	return subtotals
}

// listTotalCells returns a row with the totals of some purchases. It says how many have unknown payments.
func listTotalCells(label, group string, rows []boughtRow, year int) []any {
	paidInYear := slicex.Map(rows, func(r boughtRow) *int64 { return r.sumPaidIn(year) })
	paid := slicex.Map(rows, func(r boughtRow) *int64 { return r.paid })

	count := fmt.Sprintf("%s共 %d 项", group, len(rows))
	if unknown := slicex.Count(rows, func(r boughtRow) bool { return !r.hasAllMoves }); unknown > 0 {
		count += fmt.Sprintf("（%d 项支付情况不详，支付合计不完整）", unknown)
	}

	const columnsBeforeSums = 10 // from 办件编号 to 供应商
	return slices.Concat([]any{label, count}, slices.Repeat([]any{""}, columnsBeforeSums), []any{
		spreadsheet.Yuan(slicex.Sum(rows, func(r boughtRow) int64 { return r.agreed })),
		formatKnownSum(addKnownSums(paidInYear)),
		formatKnownSum(addKnownSums(paid)),
	})
}

// addKnownSums returns the total of the sums that are known. It is nil if there are sums, and none is known.
func addKnownSums(sums []*int64) *int64 {
	known := slicex.Filter(sums, func(fen *int64) bool { return fen != nil })
	if len(known) == 0 && len(sums) > 0 {
		return nil
	}
	return new(slicex.Sum(known, func(fen *int64) int64 { return *fen }))
}

// newBoughtNotes returns the sheet that says what the table counts. unit is that of the filter, if there is one.
func newBoughtNotes(today calendar.Date, unit record.Unit) spreadsheet.Worksheet {
	scope := "本岗位可查看的采购"
	switch {
	case unit.Level == procedure.Community:
		scope = unit.Name + "申请的采购；其他单位采购、服务本社区的，另列于工作表“" + othersSheetName + "”，不计入本社区的合计"
	case unit.Name != "":
		scope = unit.Name + "（含下级）购买、申请或接受服务的采购"
	}

	notes := []string{
		fmt.Sprintf("%s 导出，内容为更正、冲销后的现状。范围：%s。服务多个社区的按全额列出。", today, scope),
		"本表列出本年度签订或购买的项目，以及其他年度签订或购买、本年度有支付或退回的项目。",
		"采购包、续签和公益创投的项目各占一行。尚未批准、须签合同而尚未签订、已取消的采购和已作废的合同登记不列入。",
		"登记情况为“办件中登记”的小额采购不列入合同台账，合同编号以办件中填写的为准，空白表示未填写。经费来源取自办件，无办件的留空。",
		"约定金额：列入合同台账的同其合同金额，含补充合同和协议减价，不因解除、结算或减价验收而改变；办件中登记的为批准的金额。",
		"本年支付按支付、退回的日期计算，累计支付为截至导出时各年度之和，均已减去退回的款项，不含银行退票的支付和保证金。金额空白表示不详。",
	}
	return spreadsheet.Worksheet{
		Name:  "说明",
		Heads: []any{"年度采购明细表"},
		Texts: []float64{100},
		Rows:  slicex.Map(notes, func(note string) []any { return []any{note} }),
	}
}
