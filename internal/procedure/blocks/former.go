package blocks

import (
	"regexp"
	"strings"
	"unicode/utf8"
)

const (
	longestName = 14
	longestHead = 20
)

var heading = regexp.MustCompile(`^[一二三四五六七八九十]+、`)

// FromFormerText infers the blocks of a notice that an earlier release stored as plain text only. Consecutive lines
// of the form "name：value" without a full stop become a table. A line that has only names, separated by the Chinese
// list comma (、), becomes a list.
func FromFormerText(text string) Body {
	all := Body{}
	lines := strings.Split(strings.TrimSpace(RemoveDigitSpaces(text)), "\n")
	for i := 0; i < len(lines); i++ {
		line := strings.TrimSpace(lines[i])
		rows := parseLeadingRows(lines[i:])
		names := parseNames(line)
		switch {
		case line == "":
		case heading.MatchString(line):
			all = append(all, Block{Kind: KindHeading, Text: line})
		case len(rows) > 1:
			all = append(all, Block{Kind: KindRows, Rows: rows})
			i += len(rows) - 1
		case len(names) > 1:
			all = append(all, Block{Kind: KindNames, Names: names})
		default:
			all = append(all, Block{Kind: KindText, Text: line})
		}
	}

	return all
}

// parseLeadingRows returns a row for each line of the form "name：value", and stops at the first other line.
func parseLeadingRows(lines []string) (rows []Row) {
	for _, line := range lines {
		line = strings.TrimSpace(line)
		head, text, ok := strings.Cut(line, "：")
		if !ok || head == "" || text == "" || utf8.RuneCountInString(head) > longestHead ||
			strings.ContainsAny(head, "，。；、") || strings.HasSuffix(text, "。") || heading.MatchString(line) {
			break
		}
		rows = append(rows, Row{head, text})
	}
	return rows
}

// parseNames splits a line at 、, and returns nil unless every part looks like a name.
func parseNames(line string) []string {
	names := strings.Split(line, "、")
	for _, name := range names {
		if name == "" || utf8.RuneCountInString(name) > longestName || strings.ContainsAny(name, "，。；：！？（") {
			return nil
		}
	}
	return names
}

// mendFormerChair returns a paragraph for the row in which release 4383fa5 named the chair of an election committee.
// As a row it would continue the table above it.
func mendFormerChair(b Block) Block {
	if len(b.Rows) == 1 && b.Rows[0].Head == "选举委员会主任" {
		return Block{Kind: KindText, Text: b.String()}
	}
	return b
}
