package spreadsheet

import (
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"gongzhi/rules/pattern"
)

// Cell is one cell. Its text is stripped of spreadsheet padding: spaces, tabs, a leading apostrophe, ="…".
type Cell struct {
	Text    string
	Number  bool // a number as a spreadsheet stores it
	Date    bool // a spreadsheet shows it as a day; Text is then 2026-03-02
	Month   bool // with Date: a spreadsheet shows only its year and month
	Struck  bool // all or a part of it is struck through; Text is the whole
	Formula bool // Text is the result that was stored with it
	Fault   bool // an error value, such as #REF!
	Joined  bool // the value is not the row's own: of a merged cell that begins elsewhere, or one answer for all rows
	Across  bool // with Joined: the merged cell begins in a column to the left
}

// WhyUnusable returns in Chinese why a cell is unusable in any column, or "". most is the maximum length in characters.
func (c Cell) WhyUnusable(most int) string {
	switch {
	case c.Fault:
		return "是错误值"
	case c.Formula && c.Text == "":
		return "为公式且未保存计算结果，请用电子表格软件打开后重新保存，或改为数值"
	case strings.ContainsFunc(c.Text, IsInvisible):
		return "含有换行、制表符或不可见字符"
	case utf8.RuneCountInString(c.Text) > most:
		return fmt.Sprintf("过长，最多 %d 个字", most)
	case IsDitto(c.Text):
		return "内容为“" + Shorten(c.Text) + "”，请填写具体内容"
	}
	return ""
}

// lostText is the error message for a name or code that has lost characters: see Cell.HasLostCharacters.
const lostText = "含有问号或空白方框，可能是保存时生僻字丢失，请另存为 .xlsx 或“CSV UTF-8”后补全"

var placeholder = pattern.MustCompile(`(?i)^([-/\\‐–—―_]+|无|暂无|没有|n/a|null)$`)

// IsPlaceholder reports whether a text means "no value", such as 无 or a dash. Read as a name, 无 would be the
// guardian of many people.
func IsPlaceholder(text string) bool {
	return text != "" &&
		len(text) < 20 &&
		(text[0] < '0' || text[0] > '9') &&
		placeholder.MatchString(strings.TrimSpace(foldWidth(text)))
}

// dittos are the ditto marks. Width folding turns a double prime into two primes.
var dittos = []string{
	"同上", "同前", "同上行", "同上一行", "同上户", "同上一户", "如上", "上同", "〃", "′′", `"`, "“", "”", "〞", "〝",
}

// dittoCharacter is a part of each ditto mark.
var dittoCharacter = pattern.MustCompile(`[上前〃″′"“”〞〝＂]`)

// IsDitto reports whether a text is a ditto mark, such as 同上.
func IsDitto(text string) bool {
	if len(text) > 30 || !dittoCharacter.MatchString(text) {
		return false
	}
	text = strings.Trim(strings.Join(strings.Fields(foldWidth(text)), ""), "()")
	return slices.Contains(dittos, text)
}
