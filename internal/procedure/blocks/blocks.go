// Package blocks builds the body of a public notice from paragraphs, headings, lists of names and tables. The
// notice's plain text, its web page and its Word file are all rendered from these blocks.
package blocks

import (
	"regexp"
	"slices"
	"strings"
)

// Body is a notice's blocks in their order. Every builder returns one, and Join puts them together.
type Body []Block

// Block is a paragraph, a heading, a list of names or a table.
type Block struct {
	Kind  string   `json:"kind" enum:"text,heading,names,rows" doc:"the block's layout. text and heading use the field text, names uses names, and rows uses rows"`
	What  string   `json:"what,omitempty" doc:"code by which a page finds the block, whatever its wording"`
	Text  string   `json:"text,omitempty" doc:"the words of a paragraph or a heading"`
	Names []string `json:"names,omitempty" doc:"the entries of a list of names"`
	Rows  []Row    `json:"rows,omitempty" doc:"the lines of a table with two columns"`
}

// Row is a line of a table.
type Row struct {
	Head string `json:"head" doc:"the row's label, in the first column"`
	Text string `json:"text" doc:"the row's value, in the second column"`
}

// The kinds of block.
const (
	KindText    = "text"
	KindHeading = "heading"
	KindNames   = "names"
	KindRows    = "rows"
)

// Text returns a block for each text that is not blank. A text may have several lines, and is never read for structure.
func Text(texts ...string) Body {
	var body Body
	for _, text := range texts {
		if strings.TrimSpace(text) != "" {
			body = append(body, Block{Kind: KindText, Text: text})
		}
	}
	return body
}

// Heading returns a heading.
func Heading(text string) Body { return Body{{Kind: KindHeading, Text: text}} }

var numerals = []string{"一", "二", "三", "四", "五", "六", "七", "八", "九", "十", "十一", "十二"}

// NumberedHeading returns the nth heading of an official document, from 1 to 12: 三、标题.
func NumberedHeading(n int, title string) Body { return Heading(numerals[n-1] + "、" + title) }

// Names returns a list of names, or nothing if there are none.
func Names(names []string) Body {
	if len(names) == 0 {
		return nil
	}
	return Body{{Kind: KindNames, Names: names}}
}

// Pair returns one row of a table. Consecutive rows are shown as one table.
func Pair(head, text string) Body { return Table("", Row{head, text}) }

// NamesRow returns a row that lists names, or nothing if there are none.
func NamesRow(head string, names []string) Body {
	if len(names) == 0 {
		return nil
	}
	return Pair(head, strings.Join(names, "、"))
}

// Table returns a body with one table. what is an optional code by which a page finds the block (Block.What).
func Table(what string, rows ...Row) Body { return Body{{Kind: KindRows, What: what, Rows: rows}} }

// Join concatenates the blocks of several bodies into one.
func Join(parts ...Body) Body { return slices.Concat(parts...) }

// Or returns the body, or a text in its place if it is empty.
func (b Body) Or(text string) Body {
	if len(b) == 0 {
		return Text(text)
	}
	return b
}

// String returns the plain text, with a line for each block and row.
func (b Body) String() string {
	lines := make([]string, len(b))
	for i, block := range b {
		lines[i] = block.String()
	}
	return strings.Join(lines, "\n")
}

// String returns the plain text of the block.
func (b Block) String() string {
	switch b.Kind {
	case KindNames:
		return strings.Join(b.Names, "、")
	case KindRows:
		lines := make([]string, len(b.Rows))
		for i, r := range b.Rows {
			lines[i] = r.Head + "：" + r.Text
		}
		return strings.Join(lines, "\n")
	}
	return b.Text
}

// Map returns a copy in which every text, name and cell has passed through replace.
func (b Body) Map(replace func(string) string) Body {
	mapped := slices.Clone(b)
	for i := range mapped {
		block := &mapped[i]
		if block.Text != "" {
			block.Text = replace(block.Text)
		}
		block.Names = slices.Clone(block.Names)
		for j, name := range block.Names {
			block.Names[j] = replace(name)
		}
		block.Rows = slices.Clone(block.Rows)
		for j, r := range block.Rows {
			block.Rows[j] = Row{replace(r.Head), replace(r.Text)}
		}
	}
	return mapped
}

// Layout returns a copy for a page or for print, never nil. Consecutive rows form one table; each line of a text, and a
// single row or name, becomes a paragraph. Spaces between Chinese characters and digits are removed.
func (b Body) Layout() Body {
	var merged Body
	for _, block := range b.Map(RemoveDigitSpaces) {
		block = mendFormerChair(block)
		last := len(merged) - 1
		if last >= 0 && block.Kind == KindRows && merged[last].Kind == KindRows {
			merged[last].Rows = append(merged[last].Rows, block.Rows...)
			continue
		}
		merged = append(merged, block)
	}

	laid := Body{}
	for _, block := range merged {
		if block.Kind == KindHeading || len(block.Rows) > 1 || len(block.Names) > 1 {
			laid = append(laid, block)
			continue
		}
		for line := range strings.Lines(block.String()) {
			laid = append(laid, Text(strings.TrimSpace(line))...)
		}
	}

	return laid
}

var (
	spaceBeforeDigit = regexp.MustCompile(`(\p{Han}) ([0-9])`)
	spaceAfterDigit  = regexp.MustCompile(`([0-9]) (\p{Han})`)
)

// RemoveDigitSpaces removes the spaces between Chinese characters and digits. They help on a screen, but official
// documents have none.
func RemoveDigitSpaces(text string) string {
	return spaceAfterDigit.ReplaceAllString(spaceBeforeDigit.ReplaceAllString(text, "$1$2"), "$1$2")
}
