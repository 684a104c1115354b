package spreadsheet

import (
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/slicex"
)

// A spare sheet is one without known headings, in a workbook where another sheet has them. This file decides whether
// to import such a sheet.

// takeSpareSheet returns the tables to read from the nth sheet, which is a spare one. It is read if it seems to have
// all required columns or the user asks for it. Otherwise it only gets a tab in the preview (Grid).
func (f *finder) takeSpareSheet(s *sheet, n int) []*block {
	// The trial keeps its questions and notes to itself, so that a sheet that is not read asks nothing.
	table := *f.Table
	table.Interview, table.Notes = Interview{Answers: f.Answers}, nil
	trial := &finder{Table: &table, names: f.names}
	blocks := trial.findSpareBlocks(s, n)
	for _, b := range blocks {
		trial.prepareBlock(b)
	}

	if b := blocks[0]; f.Answers[b.sheetID()] != NotImported {
		if !s.isTooWide() && f.wantsSpareBlock(b) {
			return f.findSpareBlocks(s, n)
		}
		if b.isTabular() || len(b.records) > coverLines {
			f.UnreadText += strings.Join(slicex.Map(s.rows, lineText), "\n")
		}
	}

	f.unread = append(f.unread, blocks...)
	f.Note(s.name, 0, "未识别到表头，未读取")
	f.noteMentions(s)
	return nil
}

// findSpareBlocks returns the tables of the nth sheet under any headings, or else all its rows as one without headings.
func (f *finder) findSpareBlocks(s *sheet, n int) []*block {
	blocks := f.findBlocks(s, true)
	if len(blocks) == 0 {
		first := max(slices.IndexFunc(s.rows, func(l line) bool { return countFilled(l) > 1 }), 0)
		blocks = []*block{
			{sheet: s.name, label: s.name, above: s.rows[:first], headRows: []line{{}}, lines: s.rows[first:]},
		}
	}
	for _, b := range blocks {
		b.sheetIndex, b.spare = n, true
	}
	return blocks
}

// wantsSpareBlock reports whether b is to be read: the user has named one of its columns or asks for it, or b suggests
// each required column. A table that is not read is listed among the assumptions.
func (f *finder) wantsSpareBlock(b *block) bool {
	for at := range b.chosen {
		if exact, _ := f.meaningIDs(b, at); f.Answers[exact] != "" && f.meaningOf(b, at) != NotImported {
			return true
		}
	}

	isOpen := func(i int) bool { return f.likelySource(b, f.spec.Columns[i], nil) == "" }
	switch {
	case !b.isTabular():
		return false
	case f.spec.Columns[f.spec.Subject].Required && !slices.ContainsFunc(b.missing, isOpen):
		return true
	}

	answer, _ := f.Ask(Question{
		About:   "spare\n" + b.sheetID(),
		Default: "no",
		Text: fmt.Sprintf(
			"工作表“%s”有 %d 行，各列含义无法识别。如不读取，相关行将不导入，整体替换清册或名单时也不予保留。请确认该表是否也属于%s。",
			Shorten(b.sheet), len(b.records), f.spec.Name,
		),
		Choices: []Choice{{Value: "no", Label: "否，不读取该表"}, {Value: "yes", Label: "是，手动指定各列含义"}},
	})

	return answer == "yes"
}

// coverLines is how many lines a sheet of one column may have and still be a cover.
const coverLines = 10

func (b *block) isTabular() bool { return len(b.records) > 0 && b.width()+len(b.columns) > 1 }
