package caseapi

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/cases/damage"
	"gongzhi/internal/cases/formtable"
	"gongzhi/internal/cases/payouts"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/spreadsheet"
)

const fieldColumnsNote = "表单字段为导出时的内容，含更正和各环节填写的内容。事项的表单未修改的，各次导出的列相同；仅旧版表单才有的字段列在最后。"

const fieldColumnWidth = 20

const (
	replyTimeHead = "最近答复时间"
	paidDayHead   = "最近付款日期"
)

// addFieldColumns appends the replies to the residents, the payments and the fields of the forms to the sheet of some
// cases. The columns are those of kind, today's procedure, whatever the cases have filled in, so that the exports of
// two months can be pasted together. It returns the headings of the columns that hold days.
func (s *Service) addFieldColumns(
	ctx context.Context, sheet *spreadsheet.Worksheet, kind procedure.Procedure, list []record.Case,
) (dayHeads []string, err error) {
	units := access.From(ctx).Units()
	fields := formtable.New(func(code string) string { return cmp.Or(units[code].Name, code) })
	if err := fields.AddColumns(formtable.Form{Schema: kind.Schema, UI: kind.UI}); err != nil {
		return nil, err
	}

	var replies [][]cases.Reply
	var paid []payouts.PaidTotal
	hasReplies, hasPayments := cases.HasReplies(kind), payouts.HasPayments(kind)
	err = s.Cases.EachShownForm(ctx, list, func(form cases.ShownForm) error {
		if form.IsUnreadable {
			form.Schema, form.UI = kind.Schema, kind.UI
			sheet.Rows[len(replies)][warningColumn] = damage.Title
		}

		replies = append(replies, form.Replies)
		hasReplies = hasReplies || len(form.Replies) > 0
		paid = append(paid, form.Paid)
		hasPayments = hasPayments || !form.Paid.LastDay.IsZero()
		return fields.Add(formtable.Form{Schema: form.Schema, UI: form.UI, Values: form.Values, Hidden: form.Hidden})
	})
	if err != nil {
		return nil, err
	}

	if hasReplies {
		addReplyColumns(sheet, replies)
		dayHeads = append(dayHeads, replyTimeHead)
	}
	if hasPayments {
		addPaidColumns(sheet, paid)
		dayHeads = append(dayHeads, paidDayHead)
	}

	for _, column := range fields.Columns() {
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
		sheet.Rows[i] = slices.Concat(sheet.Rows[i], fields.Row(i))
	}
	return dayHeads, nil
}

// addReplyColumns appends the replies of each row's case to a sheet. Several replies take a line each. A reply that
// was entered after its true day has that day, without a time.
func addReplyColumns(sheet *spreadsheet.Worksheet, replies [][]cases.Reply) {
	sheet.Heads = append(sheet.Heads, "答复单位", replyTimeHead, "答复内容")
	sheet.Texts = append(sheet.Texts, 22, 17, 40)

	for i, ofCase := range replies {
		var units, texts []string
		last := ""
		for _, reply := range ofCase {
			units = record.AppendOnce(units, reply.Unit)
			texts = append(texts, cmp.Or(reply.Text, reply.Label))
			last = max(last, cmp.Or(reply.HappenedOn.String(), formatDateAndMinute(reply.At)))
		}
		sheet.Rows[i] = append(sheet.Rows[i], strings.Join(units, "、"), last, strings.Join(texts, "\n"))
	}
}

// addPaidColumns appends to a sheet when each row's case has last paid, and how much it has paid in all.
func addPaidColumns(sheet *spreadsheet.Worksheet, paid []payouts.PaidTotal) {
	sheet.Heads = append(sheet.Heads, paidDayHead, "已付金额（元）")
	sheet.Texts = append(sheet.Texts, 14, 16)

	for i, total := range paid {
		var sum any
		switch {
		case total.NoSum != "":
			sum = total.NoSum
		case !total.LastDay.IsZero():
			sum = spreadsheet.Yuan(total.Fen)
		}
		sheet.Rows[i] = append(sheet.Rows[i], total.LastDay.String(), sum)
	}
}
