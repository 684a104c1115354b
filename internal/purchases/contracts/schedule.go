package contracts

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"gongzhi/internal/spreadsheet"
	"gongzhi/rules"
)

// This file imports a contract's schedule from a spreadsheet: its milestones, and the items to be accepted and paid
// in each.

// MaxBytes is the largest file that ReadSchedule reads.
const MaxBytes = 2 << 20

// The columns of a schedule, in order.
const (
	colName = iota
	colDue
	colItem
	colStandard
	colFen
	colAdvance
)

var scheduleSpec = spreadsheet.Spec{
	Name:    "合同节点表",
	Code:    "schedule",
	Subject: colItem,
	Limits:  spreadsheet.Limits{File: MaxBytes, Unpacked: 20 << 20, Rows: 500, Columns: 100},
	Columns: []spreadsheet.Column{
		colName: {
			Head:     "节点",
			Kind:     spreadsheet.Prose,
			Max:      60,
			Required: true,
			PerSheet: true,
			Also:     []string{"里程碑", "阶段", "期次", "分期", "付款节点", "节点名称"},
			Note:     "分期验收、付款的一期，如 上半年；同一期的各项填写同一名称",
			Example:  "上半年",
		},
		colDue: {
			Head:     "完成日期",
			Kind:     spreadsheet.Day,
			Required: true,
			Also:     []string{"截止日期", "完成时间", "期限", "完成时限", "完成期限"},
			Note:     "本期最迟完成日期，如 2027-05-31",
			Example:  "2027-05-31",
		},
		colItem: {
			Head:     "服务内容",
			Kind:     spreadsheet.Prose,
			Required: true,
			Also:     []string{"内容", "服务项目", "项目", "事项"},
			Note:     "逐项验收，每行填写一项",
			Example:  "上门照护",
		},
		colStandard: {
			Head:    "验收标准",
			Kind:    spreadsheet.Prose,
			Also:    []string{"标准", "服务标准", "要求"},
			Note:    "判定合格的依据",
			Example: "每月 400 人次",
		},
		colFen: {
			Head:     "金额",
			Kind:     spreadsheet.Money,
			Required: true,
			Also:     []string{"价格", "合价", "小计", "费用", "总价", "付款金额", "支付金额"},
			Note:     "单位为元，最多两位小数",
			Example:  "400000.00",
		},
		colAdvance: spreadsheet.YesNo(spreadsheet.Column{
			Head:    "预付",
			Also:    []string{"预付款", "是否预付"},
			Note:    "合同约定不经验收预先支付的填“是”",
			Example: spreadsheet.No,
			Assume:  spreadsheet.No,
			Labels:  map[string]string{spreadsheet.Yes: "预付，无需验收", spreadsheet.No: "非预付，验收后支付"},
		}, "预付 预付款", "非预付"),
	},
}

// Template returns an empty schedule as an .xlsx file.
func Template() ([]byte, error) { return spreadsheet.Template(scheduleSpec, "xlsx") }

// Schedule is the result of reading a contract's milestones from a file. Nothing is stored.
type Schedule struct {
	spreadsheet.Summary
	Milestones []Milestone `json:"milestones"`
	Sum        int64       `json:"sum"`
}

// ReadSchedule parses milestones from a spreadsheet file. answers are the user's replies to the questions
// of an earlier reading.
func ReadSchedule(ctx context.Context, name string, content []byte, answers map[string]string) (Schedule, error) {
	t, err := spreadsheet.Read(ctx, name, content, scheduleSpec, answers)
	if err != nil {
		return Schedule{}, err
	}

	s := Schedule{Milestones: []Milestone{}}
	var heads []Milestone // what the first row of each milestone says, without items
	for n, row := range t.Rows {
		if n > 0 && row.Cell(colName).Text == "" {
			row.SetCell(colName, t.Rows[n-1].Cell(colName))
		}
		if isSubItem(t, row) {
			row.LeaveOut("已计入上一项")
			continue
		}

		if !t.Has[colAdvance] && strings.Contains(row.Text(colName)+row.Text(colItem), "预付") {
			advance, _ := t.Ask(spreadsheet.Question{
				Row:    row.Number,
				Column: t.Head(colAdvance),
				About:  "advance\n" + row.Text(colName),
				Text:   "“" + spreadsheet.Shorten(row.Text(colName)) + "”含“预付”字样，请确认是否属于不经验收的预付款。",
				Choices: []spreadsheet.Choice{
					{Value: spreadsheet.Yes, Label: "预付，无需验收"},
					{Value: spreadsheet.No, Label: "非预付，验收后支付"},
				},
			})
			row.SetText(colAdvance, advance)
		}

		heads = s.addRow(row, heads)
		if fen := row.Cell(colFen); fen.Joined && n > 0 && t.Rows[n-1].Cell(colFen).Text != "" {
			for _, r := range t.Rows[n-1 : n+1] {
				r.Reject(colFen, "为合并单元格，无法确定各项金额，请拆分后逐项填写")
			}
		}
	}

	if total, there := t.Total(colFen); there && !slices.ContainsFunc(t.Rows, (*spreadsheet.Row).Rejected) {
		if stated, why := total.Fen(); why == "" && stated != s.Sum {
			t.Ask(spreadsheet.Question{
				Column:  t.Head(colFen),
				About:   fmt.Sprint("total\n", stated, s.Sum),
				Choices: []spreadsheet.Choice{{Value: "items", Label: "各项金额无误，以各项为准"}},
				Text: "表中填写的合计为 " + rules.Yuan(stated) + " 元，读取的各项之和为 " + rules.Yuan(s.Sum) +
					" 元。金额或单位有误的，请修改后重新选择文件。",
			})
		}
	}

	s.Summary = t.Summary()
	return s, nil
}

// subItem begins an item that may be a part of the one above it.
var subItem = regexp.MustCompile(`^\s*([（(]?其中|[（(][0-9][)）]|[①-⑨])`)

// isSubItem reports whether a row only details the item above it: it begins with 其中, (1) or ①, and the table's
// first row does not. It adds one question about all such rows to t, and returns false if the user has answered
// that they are separate items.
func isSubItem(t *spreadsheet.Table, row *spreadsheet.Row) bool {
	if subItem.MatchString(t.Rows[0].Text(colItem)) ||
		(!subItem.MatchString(row.Text(colItem)) && !strings.HasPrefix(row.Text(colName), "其中")) {
		return false
	}
	answer, _ := t.Ask(spreadsheet.Question{
		Row:    row.Number,
		Column: t.Head(colItem),
		About:  "part",
		Text: row.At() + "的“" + spreadsheet.Shorten(row.Text(colItem)) +
			"”可能是上一项的明细，请确认此类行的金额是否已计入上一项。",
		Choices: []spreadsheet.Choice{{Value: "yes", Label: "已计入，不单列"}, {Value: "no", Label: "未计入，单独列项"}},
	})
	return answer != "no"
}

// addRow adds a row's item to its milestone in s, or rejects the row. heads are the milestones seen so far; it returns
// the updated list.
func (s *Schedule) addRow(row *spreadsheet.Row, heads []Milestone) []Milestone {
	line := func(text string) string { return strings.Join(strings.Fields(text), " ") }
	m := Milestone{Name: line(row.Require(colName)), Advance: row.Text(colAdvance) == spreadsheet.Yes}
	item := Item{Name: line(row.Require(colItem)), Standard: line(row.Text(colStandard)), Fen: readItemPrice(row)}
	named := func(other Milestone) bool { return other.Name == m.Name }

	at := slices.IndexFunc(heads, named)
	if at < 0 || row.Cell(colDue).Text != "" {
		var why string
		if m.Due, why = row.Cell(colDue).Day(); row.Require(colDue) != "" && why != "" {
			row.Reject(colDue, "%s", why)
		}
	}

	switch {
	case at < 0:
		heads = append(heads, m)
	case !m.Due.IsZero() && !heads[at].Due.IsZero() && m.Due != heads[at].Due:
		row.Reject(colDue, "“%s”此前填写的完成日期为 %s", m.Name, heads[at].Due)
	case row.Text(colAdvance) != "" && m.Advance != heads[at].Advance:
		row.Reject(colAdvance, "与“%s”的前一项不一致，预付款请单列节点", m.Name)
	default:
		m = heads[at]
	}

	if row.Rejected() || m.Due.IsZero() {
		return heads
	}
	row.SetCell(colDue, spreadsheet.Cell{Text: m.Due.String()})
	if !slices.ContainsFunc(s.Milestones, named) {
		s.Milestones = append(s.Milestones, m)
	}

	milestone := &s.Milestones[slices.IndexFunc(s.Milestones, named)]
	milestone.Items, s.Sum = append(milestone.Items, item), s.Sum+item.Fen
	return heads
}

// readItemPrice returns a row's amount in fen and normalizes its cell. It rejects the row if the amount is
// missing or invalid.
func readItemPrice(row *spreadsheet.Row) int64 {
	if row.Require(colFen) == "" {
		return 0
	}
	fen, why := row.Cell(colFen).Fen()
	if why == "" && rules.CheckMoney("", fen) != nil {
		why = "须大于 0，不超过 10 亿元"
	}
	if why != "" {
		row.Reject(colFen, "%s", why)
	} else {
		row.SetText(colFen, rules.Yuan(fen))
	}
	return fen
}
