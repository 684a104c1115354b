package evaluation

import (
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/purchases"
	"gongzhi/rules"
)

// emptyMark holds the place of a mark that is not entered yet.
const emptyMark = "_"

// ReadCriteria converts the lines of a score table to rules.Criterion values, whose maximum is in
// hundredths of a point.
func ReadCriteria(lines []purchases.Criterion) (all []rules.Criterion) {
	for _, c := range lines {
		all = append(all, rules.Criterion{Name: c.Name, Most: c.Most * 100, Objective: c.Objective})
	}
	return all
}

// ReadSheets parses the marks and totals into hundredths of a point. It refuses an unfinished sheet, and text
// that is not a number.
func ReadSheets(sheets []purchases.ScoreSheet) ([]rules.ScoreSheet, error) {
	all := make([]rules.ScoreSheet, len(sheets))
	for i, s := range sheets {
		all[i] = rules.ScoreSheet{Expert: s.Expert, Bidder: s.Bidder, Total: purchases.ParseHundredths(s.Total)}
		for _, mark := range strings.FieldsFunc(s.Marks, func(r rune) bool {
			return strings.ContainsRune(" 　,，、", r)
		}) {
			all[i].Marks = append(all[i].Marks, purchases.ParseHundredths(mark))
		}

		if strings.Contains(s.Marks, emptyMark) {
			return nil, &rules.Error{
				Code: rules.CodeScoreSheet,
				Text: fmt.Sprintf("%s对%s的评分尚未填写完整", s.Expert, s.Bidder),
			}
		}

		if all[i].Total < 0 || slices.Contains(all[i].Marks, -1) {
			return nil, &rules.Error{
				Code: rules.CodeScoreSheet,
				Text: fmt.Sprintf("%s对%s的评分表：分数最多保留两位小数，各项用空格分隔", s.Expert, s.Bidder),
			}
		}
	}
	return all, nil
}
