package caseclient

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"strings"
	"time"
	"unicode"
	"unicode/utf16"

	"golang.org/x/text/width"

	"gongzhi/calendar"
	"gongzhi/internal/record"
)

// isUnsafeInTerminal reports whether a character could move the cursor of a terminal, start an escape sequence or
// reverse the text around it.
func isUnsafeInTerminal(r rune) bool {
	return unicode.IsControl(r) || unicode.In(r, unicode.Bidi_Control, unicode.Zl, unicode.Zp)
}

// sanitize makes a text from the server safe to print on one line.
func sanitize(text string) string {
	return strings.Map(func(r rune) rune {
		if isUnsafeInTerminal(r) {
			return ' '
		}
		return r
	}, text)
}

// printValue prints value as one line of JSON if asJSON is set. Otherwise it converts value to a T and has the
// function text print it.
func printValue[T any](w io.Writer, asJSON bool, value any, text func(io.Writer, T)) error {
	raw, err := json.Marshal(value)
	if err != nil {
		return err
	}

	var b strings.Builder
	if asJSON {
		for _, r := range string(raw) { // in compact JSON an unsafe character can only be inside a string
			if isUnsafeInTerminal(r) && utf16.RuneLen(r) == 1 {
				fmt.Fprintf(&b, `\u%04x`, r)
			} else {
				b.WriteRune(r)
			}
		}
		b.WriteByte('\n')
	} else {
		var v T
		if err := json.Unmarshal(raw, &v); err != nil {
			return fmt.Errorf("无法解析服务器的响应：%w", err)
		}
		text(&b, v)
	}

	_, err = io.WriteString(w, b.String())
	return err
}

func terminalColumns(text string) (n int) {
	for _, r := range text {
		switch kind := width.LookupRune(r).Kind(); {
		case kind == width.EastAsianWide || kind == width.EastAsianFullwidth:
			n += 2
		case !unicode.In(r, unicode.Mn, unicode.Cf):
			n++
		}
	}
	return n
}

// printTable sanitizes rows in place and prints them in aligned columns. text/tabwriter would misjudge the
// width of Chinese text.
func printTable(w io.Writer, rows [][]string) {
	widths := map[int]int{}
	for _, row := range rows {
		for i := range row {
			row[i] = cmp.Or(sanitize(row[i]), "-")
			widths[i] = max(widths[i], terminalColumns(row[i]))
		}
	}
	for _, row := range rows {
		line := ""
		for i, cell := range row {
			line += cell + strings.Repeat(" ", widths[i]-terminalColumns(cell)+2)
		}
		fmt.Fprintln(w, strings.TrimRight(line, " "))
	}
}

func formatChinaTime(at time.Time) string { return at.In(calendar.Zone).Format("2006-01-02 15:04") }

func printCases(w io.Writer, list []record.Case) {
	if len(list) == 0 {
		fmt.Fprintln(w, "没有符合条件的办件")
		return
	}

	rows := [][]string{{"编号", "对方编号", "状态", "发起时间", "当前环节", "标题"}}
	for _, c := range list {
		rows = append(rows, []string{
			c.Number,
			c.Reference,
			cmp.Or(c.EndName, c.StateName),
			formatChinaTime(c.StartedAt),
			c.NextTitle,
			c.Title,
		})
	}

	printTable(w, rows)
}

func printCase(w io.Writer, d caseDetail) {
	c := d.Case
	rows := [][]string{{"编号", c.Number}}
	if c.Reference != "" {
		rows = append(rows, []string{"对方编号", c.Reference})
	}

	rows = append(
		rows,
		[]string{"事项", c.KindName},
		[]string{"标题", c.Title},
		[]string{"发起", formatChinaTime(c.StartedAt) + " " + c.UnitName + " " + c.InitiatorName},
		[]string{"状态", cmp.Or(c.EndName, c.StateName)},
	)

	if c.State.Open() {
		rows = append(rows, []string{"进展", d.Sentence.Text})
	}
	for _, t := range d.Tasks {
		if t.Unfinished() {
			rows = append(rows, []string{"待办", t.ID + " " + t.Holder.Title() + "「" + t.Title + "」"})
		}
	}

	for _, r := range d.Replies {
		rows = append(rows, []string{"答复", formatChinaTime(r.At) + " " + r.Unit + "，" + r.Label + "：" + r.Text})
	}
	if c.Result != "" {
		rows = append(rows, []string{"结果", c.NotedResult()})
	}

	printTable(w, rows)
}
