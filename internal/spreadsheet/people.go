package spreadsheet

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"gongzhi/rules/identity"
	"gongzhi/rules/pattern"
)

// This file checks the cells that hold people's names in an imported table, and handles the remarks and footnote
// signs that are written after a name.

const footnoteSigns = "△▲※☆★◆◇●○#＃"

var (
	// bracketedRemark is a remark behind a name, with what follows it.
	bracketedRemark = pattern.MustCompile(`\s*[（(【\[]([^（()）【】\[\]]+)[）)】\]](\s*(?:$|[;；,，、/|\s]))`)
	// footnoteMark matches a sign that refers to a footnote. It has the same groups as bracketedRemark.
	footnoteMark = regexp.MustCompile(`([` + footnoteSigns + `]+)()`)
	// namesakeRemark matches a remark that distinguishes people of the same name and so stays in the name, such as
	// the sex in 王芳（女） or the address in 王芳（3-1-201）.
	namesakeRemark = regexp.MustCompile(`^([男女大小老甲乙丙丁]|[A-Za-z .]+|.*[0-9０-９].*|[一二三四五六七八九十]+(组|栋|号楼)|(普通|有限|特殊普通)合伙|个体工商户|筹)$`)
)

// readNames checks the cells of all Name columns. It asks about remarks after a name and about unlikely names, and
// rejects cells that name nobody or too many people.
func (t *Table) readNames() {
	for _, i := range t.filledColumns() {
		c := &t.spec.Columns[i]
		if c.Kind != Name {
			continue
		}

		asked := map[string]bool{}
		named := make([]*Row, 0, len(t.Rows))
		for _, row := range t.Rows {
			cell := row.Cell(i)
			if word := c.Meaning(cell.Text); word != "" {
				row.SetText(i, word)
			} else if cell.Text != "" && row.left == "" && c.whyUnusable(cell) == "" && !c.revealsIdentity(cell.Text) {
				t.askBracketed(row, i, asked)
				if row.left == "" && !row.IsCellRejected(i) && t.checkName(row, i) {
					named = append(named, row)
				}
			}
		}

		t.askUnlikelyNames(named, i)
	}
}

// askBracketed asks about each bracketed remark or footnote mark after a name, except those that distinguish namesakes,
// and applies the answer to the name and the row. asked collects the remarks for decideValue.
func (t *Table) askBracketed(row *Row, column int, asked map[string]bool) {
	cell := row.Cell(column)
	if !strings.ContainsAny(cell.Text, "（(【["+footnoteSigns) {
		return
	}
	for _, m := range slices.Concat(
		bracketedRemark.FindAllStringSubmatch(cell.Text, -1), footnoteMark.FindAllStringSubmatch(cell.Text, -1),
	) {
		note := removeSpaces(m[1])
		if (namesakeRemark.MatchString(note) && !isAlarming(note)) || m[0] == cell.Text {
			continue
		}

		const retain = "retain"
		choices := t.rowChoices("照常列入，姓名不含该备注")
		if !isAlarming(note) {
			choices = slices.Insert(choices, 1, Choice{Value: retain, Label: "用于区分同名，保留在姓名中"})
		}

		q := Question{
			Row:     row.Number,
			Column:  t.Head(column),
			About:   "behind\n" + note,
			Choices: choices,
			Text: fmt.Sprintf("%s的“%s”在姓名后注有“%s”。请选择此类行的处理方式。%s",
				row.At(), Shorten(cell.Text), Shorten(note), t.spec.Caution),
		}

		if !strings.ContainsAny(note, footnoteSigns) { // what a sign means stands elsewhere
			q.Default = defaultFor(note)
		}
		v := t.decideValue(asked, note, q)
		bare := strings.Replace(cell.Text, m[0], m[2], 1)
		if v.answer == leaveOut && (column != t.spec.Subject || len(identity.Parts(bare)) > 1) {
			v.answer = pointOut // the others of the row stay
		}

		t.applyVerdict(row, v, cellError{column: column, value: cell.Text, why: "后注有“" + Shorten(note) + "”"})
		if v.answer != retain && v.answer != pointOut {
			cell.Text = strings.TrimSpace(bare)
			row.SetCell(column, cell)
		}
	}
}

// checkName rejects a name cell that has a placeholder, "and others" (等), or several names where one is allowed, and
// reports whether the cell has passed. It asks the user in doubtful cases, and adds a note on rare characters.
func (t *Table) checkName(row *Row, column int) bool {
	c, text := t.spec.Columns[column], row.Cell(column).Text
	names, more := identity.ReadNames(text, 0)
	takesOne := !c.Several && !c.Joint
	onePerRow := ""
	if takesOne {
		onePerRow = "，每人一行"
	}

	for _, name := range names {
		switch {
		case IsDitto(name):
			row.rejectUnusable(column, "其中一个姓名为“"+Shorten(name)+"”，请填写具体姓名")
		case identity.IsPlaceholderName(name):
			row.rejectUnusable(column, "“"+Shorten(name)+"”不是姓名，请填写具体姓名")
		case identity.EndsInAndOthers(name) ||
			(strings.HasSuffix(name, "等") && len([]rune(name)) > 2 && t.askEndsInAndOthers(row, column, name)):
			row.rejectUnusable(column, "“"+Shorten(name)+"”未列明全部人员，请逐一填写"+onePerRow)
		}
	}

	if takesOne && (len(names) > 1 || (more != nil && !isAlarming(text) && t.AskSeveral(row, column, more))) {
		row.rejectUnusable(column, "限填一人"+onePerRow)
	}
	if !strings.ContainsFunc(text, func(r rune) bool { return !isPlain(r) }) {
		return !row.IsCellRejected(column)
	}

	if strings.ContainsFunc(text, func(r rune) bool { return unicode.Is(unicode.So, r) }) {
		row.Doubt(column, "含有图形符号，请核对")
	}
	if strings.ContainsFunc(text, func(r rune) bool { return unicode.Is(unicode.Co, r) }) {
		t.Note(row.Sheet, row.Number, "“%s”含有生僻字，按原样导入；未安装相应字库的电脑和打印机无法显示", Shorten(text))
	}

	return !row.IsCellRejected(column)
}

// askEndsInAndOthers asks whether the 等 at the end of a name means "and others". It returns true only if the
// user has said so.
func (t *Table) askEndsInAndOthers(row *Row, column int, name string) bool {
	answer, _ := t.Ask(Question{
		Row:     row.Number,
		Column:  t.Head(column),
		About:   "others\n" + name,
		Text:    row.At() + "的“" + Shorten(name) + "”可能省略了其他人员，请确认。",
		Choices: []Choice{{Value: "one", Label: "一人的完整姓名"}, {Value: "others", Label: "另有人员未列明"}},
	})
	return answer == "others"
}

// AskSeveral asks whether a cell is one person's name or the several names given in names: a space or 和 may separate
// two names or stand within one. It returns true only if the user has answered "several".
func (t *Table) AskSeveral(row *Row, column int, names []string) bool {
	text := row.Cell(column).Text
	answer, _ := t.Ask(Question{
		Row:     row.Number,
		Column:  t.Head(column),
		About:   "people\n" + text,
		Text:    "“" + Shorten(text) + "”是一人的姓名，还是多人的姓名（" + Shorten(strings.Join(names, "、")) + "）？",
		Choices: []Choice{{Value: "one", Label: "一人"}, {Value: "several", Label: "多人"}},
	})
	return answer == "several"
}

// askUnlikelyNames asks about texts that do not read like names, such as 长期无人, and keeps, leaves out or
// rejects their rows by the answer. Where there are many, as in a district of names without a Han surname, one
// question covers them.
func (t *Table) askUnlikelyNames(rows []*Row, column int) {
	var texts []string
	of := map[string][]*Row{}
	for _, row := range rows {
		names, more := identity.ReadNames(row.Cell(column).Text, 0)
		if more != nil && !slices.ContainsFunc(more, isAlarming) {
			names = more
		}
		i := slices.IndexFunc(names, func(n string) bool {
			return n != "" && (isAlarming(n) || !identity.MayBeName(n))
		})
		if i < 0 {
			continue
		}
		if of[names[i]] == nil {
			texts = append(texts, names[i])
		}
		of[names[i]] = append(of[names[i]], row)
	}

	unusual := slices.DeleteFunc(slices.Clone(texts), func(text string) bool {
		return isAlarming(text) || identity.IsDescription(text)
	})

	together := eachValue
	if len(unusual) > maxListed {
		choices := []Choice{{Value: keep, Label: "均为姓名"}, {Value: eachValue, Label: "部分不是姓名，逐一确认"}}
		together, _ = t.Ask(Question{
			Column:  t.Head(column),
			About:   "names\n" + strings.Join(unusual[:maxListed], "\n"),
			Choices: choices,
			Text: fmt.Sprintf("“%s”中有 %d 项内容不是常见姓名，如%s。请确认是否均为姓名。",
				t.Head(column), len(unusual), Shorten(strings.Join(unusual[:maxListed], "、"))),
		})
	}

	asked := map[string]bool{}
	for _, text := range texts {
		if together != eachValue && !isAlarming(text) && !identity.IsDescription(text) {
			continue
		}

		q := Question{
			Row:    of[text][0].Number,
			Column: t.Head(column),
			About:  "name\n" + text,
			Text: fmt.Sprintf("%s的“%s”填写为“%s”，可能不是姓名。请选择此类行的处理方式。%s",
				of[text][0].At(), t.Head(column), Shorten(text), t.spec.Caution),
			Choices: slices.DeleteFunc(t.rowChoices("确为姓名，照常列入"), func(c Choice) bool {
				return (c.Value == leaveOut && column != t.spec.Subject) || strings.HasPrefix(c.Value, asOutcome)
			}),
		}

		if len([]rune(text)) <= 3 && !identity.IsDescription(text) { // a rare surname
			q.Default = defaultFor(text)
		}

		v := t.decideValue(asked, text, q)
		for _, row := range of[text] {
			t.applyVerdict(row, v, cellError{
				column:   column,
				value:    row.Cell(column).Text,
				why:      "内容为“" + Shorten(text) + "”，可能不是姓名",
				unusable: true,
			})
		}
	}
}

// checkIdentityNumbers asks once about all identity numbers with a wrong check digit, and rejects their rows if the
// user says so. Such a number cannot exist, though a register may have it.
func (t *Table) checkIdentityNumbers() {
	for i, c := range t.spec.Columns {
		if c.Kind != Document {
			continue
		}

		rows := slices.DeleteFunc(slices.Clone(t.Rows), func(r *Row) bool {
			return !identity.HasMistypedNumber(r.Text(i))
		})
		if len(rows) == 0 {
			continue
		}

		places := make([]string, min(len(rows), maxListed))
		for n := range places {
			places[n] = rows[n].At() + "（" + Shorten(rows[n].Cell(t.spec.Subject).Text) + "）"
		}

		answer, _ := t.Ask(Question{
			Column: c.Head,
			About:  "check digit",
			Text: fmt.Sprintf("有 %d 行的证件号码有误，未通过校验：%s。号码错误可能影响年龄计算和重复人员识别，请选择处理方式。",
				len(rows), strings.Join(places, "、")),
			Choices: []Choice{
				{Value: pointOut, Label: "逐行标出，修改后再导入"},
				{Value: keep, Label: "已向持证人核实，按原样列入"},
			},
		})

		for _, row := range rows {
			if answer == pointOut {
				row.Reject(i, "校验未通过，请对照证件逐位核对")
			} else if answer == "" {
				row.Doubt(i, "校验不通过")
			}
		}
	}
}
