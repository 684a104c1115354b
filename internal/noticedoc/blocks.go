// Package noticedoc lays out a notice for print by 党政机关公文格式 (GB/T 9704-2012): it recognises tables and lists
// of names in the text, and defines the kind of document that prints them.
package noticedoc

import (
	"regexp"
	"strings"
	"unicode/utf8"
)

// Block is a part of a notice's text as it is laid out.
type Block struct {
	Kind  string   `json:"kind" enum:"text,heading,names,rows"`
	Text  string   `json:"text,omitempty"`
	Names []string `json:"names,omitempty"`
	Rows  []Row    `json:"rows,omitempty"`
}

// Row is a line of a table.
type Row struct {
	Head string `json:"head"`
	Text string `json:"text"`
}

// The kinds of block.
const (
	Text    = "text"
	Heading = "heading"
	Names   = "names"
	Rows    = "rows"
)

const (
	longestName = 14
	longestHead = 20
)

var heading = regexp.MustCompile(`^[一二三四五六七八九十]+、`)

// Blocks parses the text of a notice. Notices are stored as plain text, so structure is inferred: consecutive lines
// of the form 项目：内容 without a full stop are a table, and a line of only names separated by 、 is a list.
func Blocks(text string) []Block {
	all := []Block{}
	lines := strings.Split(strings.TrimSpace(closeUp(text)), "\n")
	for i := 0; i < len(lines); i++ {
		line := strings.TrimSpace(lines[i])
		rows := rowsFrom(lines[i:])
		names := namesIn(line)
		switch {
		case line == "":
		case heading.MatchString(line):
			all = append(all, Block{Kind: Heading, Text: line})
		case len(rows) > 1:
			all = append(all, Block{Kind: Rows, Rows: rows})
			i += len(rows) - 1
		case len(names) > 1:
			all = append(all, Block{Kind: Names, Names: names})
		default:
			all = append(all, Block{Kind: Text, Text: line})
		}
	}
	return all
}

var (
	before = regexp.MustCompile(`(\p{Han}) ([0-9])`)
	after  = regexp.MustCompile(`([0-9]) (\p{Han})`)
)

// closeUp takes out the space between characters and figures. It helps on a screen; official papers have none.
func closeUp(text string) string {
	return after.ReplaceAllString(before.ReplaceAllString(text, "$1$2"), "$1$2")
}

func rowsFrom(lines []string) (rows []Row) {
	for _, line := range lines {
		line = strings.TrimSpace(line)
		head, text, ok := strings.Cut(line, "：")
		if !ok || head == "" || text == "" || utf8.RuneCountInString(head) > longestHead || strings.ContainsAny(head, "，。；、") ||
			strings.HasSuffix(text, "。") || heading.MatchString(line) {
			break
		}
		rows = append(rows, Row{head, text})
	}
	return rows
}

func namesIn(line string) []string {
	names := strings.Split(line, "、")
	for _, name := range names {
		if name == "" || utf8.RuneCountInString(name) > longestName || strings.ContainsAny(name, "，。；：！？（") {
			return nil
		}
	}
	return names
}
