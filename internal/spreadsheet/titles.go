package spreadsheet

import (
	"regexp"
	"slices"
	"strings"

	"gongzhi/rules/identity"
)

// The name of a sheet or the title of a section may say that its rows are different, as "moved away" would. This file
// asks the user what to do with the rows under such titles.

// titles returns the texts that stand alone in a row above the block's headings, without spaces.
func (b *block) titles() (texts []string) {
	for _, l := range b.above {
		if countFilled(l) == 1 {
			texts = append(texts, removeSpaces(b.ownCells(l, true)[0].Text))
		}
	}
	return texts
}

// isUnknownTitle reports whether the title of a section or sheet may say more than how the table is divided.
func (f *finder) isUnknownTitle(title string) bool {
	title = bareTitle(title)
	return isAlarming(title) ||
		(!f.spec.isPartTitle(title) &&
			!neutralTitle.MatchString(title) &&
			!identity.LooksLikeEstate(title) &&
			!f.isRequiredColumnWord(title))
}

// askTitles asks what to do with the rows under each unknown or alarming title of a section, and with those of a sheet
// that its name or title sets apart from the other sheets.
func (f *finder) askTitles(all []*block) {
	f.askRemarks(all, "小标题", "", f.isUnknownTitle, func(_ *block, r record) string {
		if r.section == nil || len(r.section.values) > 0 {
			return ""
		}
		return removeSpaces(r.section.title)
	})

	if !slices.ContainsFunc(all, func(b *block) bool { return b.sheet != all[0].sheet }) {
		return
	}

	f.askAboutTitles(all, "工作表的名称", f.isUnknownTitle, func(b *block, _ record) string {
		if b.named || f.hasOwnCommunitysName(b) {
			return ""
		}
		return b.sheet
	})

	titles := map[*block]string{}
	for _, b := range all {
		if !f.isUnknownTitle(b.sheet) || b.named {
			titles[b] = f.findOddTitle(b, all)
		}
	}

	f.askAboutTitles(all, "标题", nil, func(b *block, _ record) string { return titles[b] })
}

// askAboutTitles is askRemarks without a Default. A title that only says what its rows are
// (Column.Titled) needs no answer.
func (f *finder) askAboutTitles(all []*block, what string, wanted func(string) bool, text func(*block, record) string) {
	m := newRemark(what, text)
	f.askEachValueAs(&m, collectContents(all, what, what, text), wanted, func(title string) Question {
		givesWord := func(c Column) bool { return c.readTitle(bareTitle(title)) != "" }
		if !isAlarming(title) && slices.ContainsFunc(f.spec.Columns, givesWord) {
			return Question{Default: keep}
		}
		return Question{}
	})

	for title, v := range m.verdicts {
		if v.assumed && !v.given && v.answer == keep { // its rows need no mark
			delete(m.verdicts, title)
		}
	}
	addRemark(all, m)
}

// findOddTitle returns a title of b that is alarming, or that is unknown and that not all sheets have, or "".
func (f *finder) findOddTitle(b *block, all []*block) string {
	if len(b.above) > 0 && countFilled(b.above[0]) > 0 {
		if first := removeSpaces(b.ownCells(b.above[0], true)[0].Text); isAlarming(first) && !isLegend(first) {
			return first
		}
	}
	for _, title := range b.titles() {
		core := b.titleCore(title)
		lacks := func(other *block) bool {
			return !other.spare &&
				!slices.ContainsFunc(other.titles(), func(t string) bool { return other.titleCore(t) == core })
		}
		gives := func(c Column) bool { return isRequiredWordColumn(c) && c.suggestedBy("", title) != "" }
		switch {
		case b.stacked || isLegend(title) || signature.MatchString(title):
			// the title of a stacked block begins a section
		case isAlarming(title):
			return title
		case f.isUnknownTitle(core) && !slices.ContainsFunc(f.spec.Columns, gives) && slices.ContainsFunc(all, lacks):
			return title
		}
	}
	return ""
}

// titleCore returns a title without what only says which part of the table follows: the sheet's name, a community, a
// building, numbers.
func (b *block) titleCore(title string) string {
	title = strings.Replace(title, b.sheet, "", 1)
	if names := namedCommunities(title); names != nil {
		_, title, _ = strings.Cut(title, names[0])
		title = strings.TrimPrefix(title, "社区")
	}
	return sheetSerial.ReplaceAllString(titledPart.ReplaceAllString(bareTitle(title), ""), "")
}

// askRemarks calls the function text on each record to get a value, such as its section title. It asks what to do with
// the rows of each value that satisfies wanted (nil: all), and adds the answers to each block's remarks. title is what
// the questions call such a value, and assumed their Default: with keep, the rows are only marked.
func (f *finder) askRemarks(
	all []*block, title, assumed string, wanted func(string) bool, text func(*block, record) string,
) {
	m := newRemark(title, text)
	f.askEachValue(&m, collectContents(all, title, title, text), wanted, assumed)
	addRemark(all, m)
}

var yearInName = regexp.MustCompile(`(19|20)[0-9]{2}`)

// markEarlierYears marks, in a community's roll, the rows of each sheet whose name has an earlier year
// than that of another.
func (f *finder) markEarlierYears(all []*block) {
	if f.spec.Community == "" || f.spec.Custom {
		return
	}
	latest, earlier := "", map[*block]string{}
	for _, b := range all {
		latest = max(latest, yearInName.FindString(b.sheet))
	}
	for _, b := range all {
		if year := yearInName.FindString(b.sheet); year != "" && year < latest && !f.isUnknownTitle(b.sheet) {
			earlier[b] = b.sheet
		}
	}
	f.askRemarks(all, "工作表的名称", keep, nil, func(b *block, _ record) string { return earlier[b] })
}

// askComments asks about each alarming comment (批注) on a data row, and marks the rows of the others.
func (f *finder) askComments(all []*block) {
	m := newRemark("批注", func(_ *block, r record) string { return removeSpaces(r.comment) })
	c := collectContents(all, m.title, m.title, m.text)
	c.kind = Text
	f.askEachValue(&m, c, isAlarming, "")
	f.askCountingValues(&m, c)
	f.askEachValue(&m, c, nil, keep)
	addRemark(all, m)

	for _, b := range all {
		for _, l := range slices.Concat(b.above, b.headRows) {
			if l.comment != "" {
				f.Note(b.label, l.number, "有批注“%s”", excerpt(l.comment))
			}
		}
	}
}
