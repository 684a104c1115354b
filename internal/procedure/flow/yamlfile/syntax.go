package yamlfile

import (
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"sort"
	"strings"
	"unicode"
	"unicode/utf8"

	"go.yaml.in/yaml/v3"

	"gongzhi/internal/procedure/plaintext"
	"gongzhi/internal/slicex"
)

// The YAML parser names the place where it gave up, which is often not the mistyped line, and never the cause.
// This file finds both.

// typo is a common typing mistake. Replacing pattern by repair removes it.
type typo struct {
	pattern      *regexp.Regexp
	repair, says string
}

const keyPattern = `((?:^[\s-]*|[{,，]\s*)[A-Za-z_]+)`

var typos = []typo{
	{pattern: regexp.MustCompile(`^([ -]*)\t+`), repair: "$1  ", says: "缩进使用了制表符（Tab），请改用空格"},
	{
		pattern: regexp.MustCompile(`^([ -]*|.*[a-z]:|.*, ?)[\x{3000}\x{a0}]+`),
		repair:  "$1 ",
		says:    "含有全角空格或从网页复制的特殊空格，请改用半角空格",
	},
	{
		pattern: regexp.MustCompile(keyPattern + `\s*：`),
		repair:  "$1: ",
		says:    "使用了全角冒号“：”，请改为半角冒号并在其后加空格",
	},
	{
		pattern: regexp.MustCompile(`[，、；](\s*(?:[A-Za-z_]+\s*[:：]|[{"]))|([}\]"])[，、]\s*$`),
		repair:  "$2, $1",
		says:    "分隔符使用了全角逗号、顿号或分号，请改为半角逗号“,”",
	},
	{pattern: regexp.MustCompile(keyPattern + `:(\S)`), repair: "$1: $2", says: "冒号后缺少空格"},
	{
		pattern: regexp.MustCompile(`^(\s*)(?:-([^\s-])|[－—–])`),
		repair:  "$1- $2",
		says:    "列表各项须以半角“-”开头，其后加空格",
	},
	{pattern: regexp.MustCompile(`([:,\[-]\s*)｛`), repair: "$1{", says: "使用了全角括号“｛”，请改为半角的 { }"},
	{pattern: regexp.MustCompile(`｝(\s*(?:[,\]}]|$))`), repair: "}$1", says: "使用了全角括号“｝”，请改为半角的 { }"},
	{pattern: regexp.MustCompile(`(:\s*)[［【]`), repair: "$1[", says: "使用了全角的方括号，请改为半角的 [ ]"},
	{pattern: regexp.MustCompile(`[］】](\s*(?:[,}]|$))`), repair: "]$1", says: "使用了全角的方括号，请改为半角的 [ ]"},
	{pattern: regexp.MustCompile(`^([^"]*)"([^"]*)$`), repair: "$1$2", says: "引号不成对，前后均须使用半角引号"},
	{
		pattern: regexp.MustCompile(`(: [^"'{\[,]*)\{\w+\}`),
		repair:  "${1}x",
		says:    "文本含有 { }，请为整段文本加半角引号",
	},
	{
		pattern: regexp.MustCompile(`^([\s-]*\w+: [^"'{\[]*): `),
		repair:  "$1",
		says:    "文本含有半角冒号，请为整段文本加半角引号；如为两项内容，请分行填写",
	},
}

// typoIn returns a Chinese message about the first typing mistake that a line of the file seems to have, or "".
func typoIn(line string) string {
	return slicex.First(typos, func(t typo) bool { return t.pattern.MatchString(line) }).says
}

func lineError(n int, format string, args ...any) error {
	return unreadableError("第 %d 行：%s。", n, fmt.Sprintf(format, args...))
}

// isInvisible reports whether r is a control (not \n or \t), bidirectional or replacement character,
// which the API refuses.
func isInvisible(r rune) bool {
	isControl := unicode.IsControl(r) && r != '\n' && r != '\t'
	isSeparatorOrOverride := r >= 0x2028 && r <= 0x202e
	isIsolate := r >= 0x2066 && r <= 0x2069
	isEncodingMark := r == 0xfeff || (r >= utf8.RuneError && r <= 0xffff)
	return isControl || isSeparatorOrOverride || isIsolate || isEncodingMark
}

// sourceLines splits a file into lines, whichever system has saved it, and blanks Markdown code fences. It refuses a
// file with garbled or invisible characters.
func sourceLines(file []byte) ([]string, error) {
	lines := strings.Split(plaintext.NormalizeLines(string(file)), "\n")
	for i, line := range lines {
		if strings.HasPrefix(line, "```") { // the fence around a text that was copied from a document
			lines[i] = ""
		}
		if strings.ContainsRune(line, utf8.RuneError) {
			return nil, lineError(i+1, "存在乱码，请改正后以 UTF-8 编码保存")
		}
		if at := strings.IndexFunc(line, isInvisible); at >= 0 {
			return nil, lineError(i+1, "第 %d 个字符为不可见的控制字符，请删除", utf8.RuneCountInString(line[:at])+1)
		}
	}
	return lines, nil
}

// parseYAMLDocuments parses YAML and returns the root of each document that is not empty.
func parseYAMLDocuments(lines []string) (roots []*yaml.Node, err error) {
	from := yaml.NewDecoder(strings.NewReader(strings.Join(lines, "\n")))
	for {
		var doc yaml.Node
		if err := from.Decode(&doc); errors.Is(err, io.EOF) {
			return roots, nil
		} else if err != nil {
			return nil, err
		}
		roots = append(roots, slices.DeleteFunc(doc.Content, isNull)...)
	}
}

// maxRepairs bounds how often a file is parsed again to find a typing mistake.
const maxRepairs = 20

// syntaxError converts the parser's error failure to a Chinese one with a line number. It blames a typo whose repair
// changes the error.
func syntaxError(lines []string, failure error) error {
	fails := func(lines []string) bool {
		_, err := parseYAMLDocuments(lines)
		return err != nil && err.Error() == failure.Error()
	}

	last := min(sort.Search(len(lines), func(i int) bool { return fails(lines[:i+1]) }), len(lines)-1)
	tried := 0
	for i := min(last+1, len(lines)-1); i >= 0 && tried < maxRepairs; i-- {
		for _, t := range typos {
			if !t.pattern.MatchString(lines[i]) || strings.HasPrefix(strings.TrimSpace(lines[i]), "#") {
				continue
			}
			repaired := slices.Clone(lines)
			repaired[i] = t.pattern.ReplaceAllString(lines[i], t.repair)
			// The line after the error is a suspect only if its repair leaves no error at all.
			if _, err := parseYAMLDocuments(repaired); err == nil || (i <= last && err.Error() != failure.Error()) {
				return lineError(i+1, "%s", t.says)
			}
			tried++
		}
	}

	says := "缩进有误或缺少冒号：同一层级的各项须对齐，格式如“名称: 内容”"
	switch text := failure.Error(); {
	case strings.Contains(text, "','"), strings.Contains(text, "node content"):
		says = "括号不成对或括号内缺少逗号；文本含有 , : [ ] { } 的，请加半角引号"
	case strings.Contains(text, "anchor"), strings.Contains(text, "alphabetic"):
		says = "* 引用的内容须先用 & 定义；如为文本，请加半角引号"
	case strings.Contains(text, "escape"), strings.Contains(text, "hexdecimal"):
		says = `双引号内的 \ 须写作 \\`
	case strings.Contains(text, "end of stream"):
		says = "引号不成对，前后均须使用半角引号"
	case strings.Contains(text, "cannot start any token"):
		says = "文本以符号开头，请加半角引号"
	}

	if t := typoIn(lines[last]); t != "" {
		says = t
	}
	return lineError(last+1, "%s", says)
}
