package spreadsheet

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// This file notices when an imported file, or some of its rows, belong to another community (社区, a neighbourhood)
// than the one for which it is imported. It finds the names of communities in titles and cells.

var (
	// communityName finds what may be the name of a community in a text. Its group is all that stands before 社区.
	communityName = regexp.MustCompile(`([\p{Han}0-9]{2,}?)(?:社区|(?:居委会|居民委员会|村委会)$)`)
	// anyCommunity matches the words before 社区 that are not a community's name, as in 非本社区 ("not this
	// community").
	anyCommunity = regexp.MustCompile(
		`(本|全|各|该|我|个|的|在|到|外|届|年|年度|参加|其[他它]|所属|城市|街道|..[区县镇])$`,
	)
	// higherUnits matches the names of the street or district that precede a community's own name.
	higherUnits = regexp.MustCompile(`^.*(街道|..[区县镇])(..)`)
	// communityHeading is the heading of a column whose names may lack the word 社区.
	communityHeading = regexp.MustCompile(`^(所属|所在)?(社区|居委会|村居|村社区?)(名称)?$`)
	// thisCommunity is how such a column names the table's own community.
	thisCommunity = regexp.MustCompile(`^[本我该]社区$`)
	// namePrefix matches a prefix that makes a name that of another community, as 东 (east) does in 东新华 and 新华.
	namePrefix = regexp.MustCompile(`[东西南北中新老上下前后大小]$`)
	// elsewhereHeading is the heading of a column that may rightly name another community.
	elsewhereHeading = regexp.MustCompile(`户籍|户口|籍贯|原|工作|服务|迁|备注`)
)

// namedCommunities returns the names of the communities in a text, without the word 社区.
func namedCommunities(text string) (names []string) {
	if !strings.Contains(text, "社区") && !strings.HasSuffix(text, "会") {
		return nil
	}
	for _, m := range communityName.FindAllStringSubmatch(removeSpaces(text), -1) {
		if !anyCommunity.MatchString(m[1]) && (names == nil || strings.HasSuffix(m[0], "社区")) {
			names = append(names, higherUnits.ReplaceAllString(m[1], "$2"))
		}
	}
	return names
}

// communitiesInCell returns the communities that a cell under a communityHeading names. There 其他社区 and
// 建外社区 are names too.
func communitiesInCell(text string) []string {
	text = removeSpaces(text)
	if names := namedCommunities(text); names != nil {
		return names
	}
	name, hasEnding := strings.CutSuffix(text, "社区")
	switch {
	case !strings.ContainsFunc(name, isHan), thisCommunity.MatchString(text):
		return nil
	case hasEnding:
		return []string{name}
	}
	return namedCommunities(text + "社区")
}

// isSameCommunity reports whether a name that a text has, possibly behind other words, is own. Both lack the word 社区.
func isSameCommunity(name, own string) bool {
	before, found := strings.CutSuffix(strings.TrimSuffix(name, "村"), strings.TrimSuffix(own, "村"))
	return found && !namePrefix.MatchString(before)
}

// communityColumns returns the block's columns of the sheet that say to which community a row belongs.
func (f *finder) communityColumns(b *block) (columns []int) {
	for at, h := range b.heads {
		read := b.isColumnRead(at)
		switch {
		case h == nil || elsewhereHeading.MatchString(h.key()):
		case read && (f.spec.Custom || slices.Contains(b.columns[f.spec.Subject], at)): // the importer's own data
		case communityHeading.MatchString(h.key()),
			isMostly(b.lines, at, func(text string) bool { return namedCommunities(text) != nil }):
			columns = append(columns, at)
		}
	}
	return columns
}

// communitiesOf returns the communities that a record belongs to: by the given columns, else by its section,
// else by its sheet.
func (b *block) communitiesOf(r record, columns []int, ofSheet []string) (names []string) {
	for _, at := range columns {
		text := cellAt(r.cells, at).Text
		if communityHeading.MatchString(b.head(at).key()) {
			names = communitiesInCell(text)
		} else {
			names = namedCommunities(text)
		}
		if names != nil {
			return names
		}
	}

	if r.section != nil {
		names = namedCommunities(r.section.title)
	}
	if names == nil {
		return ofSheet
	}

	return names
}

// ownCommunity returns Spec.Community without the word 社区.
func (f *finder) ownCommunity() string {
	if names := namedCommunities(f.spec.Community); names != nil {
		return names[0]
	}
	return strings.TrimSuffix(f.spec.Community, "社区")
}

// hasOwnCommunitysName reports whether a block's sheet is named after Spec.Community, so that the sheets divide
// the table by place.
func (f *finder) hasOwnCommunitysName(b *block) bool {
	return f.spec.Community != "" && removeSpaces(b.sheet) == f.ownCommunity()
}

// markFileOfOtherCommunity marks all rows of a file whose name has other communities than Spec.Community,
// and not that one.
func (f *finder) markFileOfOtherCommunity(all []*block) {
	names := namedCommunities(f.fileName)
	isOwn := func(name string) bool { return isSameCommunity(name, f.ownCommunity()) }
	if f.spec.Community == "" || names == nil || slices.ContainsFunc(names, isOwn) {
		return
	}
	f.askRemarks(all, "文件名", keep, nil, func(*block, record) string { return names[0] + "社区" })
}

// askCommunities asks, in one question, about the rows that belong to another community than Spec.Community.
func (f *finder) askCommunities(all []*block) {
	if f.spec.Community == "" {
		return
	}

	own := f.ownCommunity()
	others := map[*block]map[int]string{} // by row number
	for _, b := range all {
		others[b] = map[int]string{}
		columns, ofSheet := f.communityColumns(b), namedCommunities(b.sheet)
		for _, l := range b.above {
			for _, c := range b.ownCells(l, true) {
				ofSheet = append(ofSheet, namedCommunities(c.Text)...)
			}
		}
		for _, r := range b.records {
			names := b.communitiesOf(r, columns, ofSheet)
			if i := slices.IndexFunc(names, func(name string) bool { return !isSameCommunity(name, own) }); i >= 0 {
				others[b][r.number] = names[i] + "社区"
			}
		}
	}

	m := newRemark("所在社区", func(b *block, r record) string { return others[b][r.number] })
	c := collectContents(all, m.title, m.title, m.text)
	if len(c.values) == 0 {
		return
	}

	v := f.decide(Question{
		Column: m.title,
		About:  "community\n" + strings.Join(c.values, "\n"),
		Text: fmt.Sprintf("当前导入的是%s的%s，但文件中注明%s。请选择相关行的处理方式。",
			f.spec.Community, f.spec.Name, c.quote(c.values)),
		Choices: []Choice{{Value: leaveOut, Label: "属于其他社区，不列入"}, {Value: keep, Label: "照常列入"}},
	})

	for _, name := range c.values {
		m.verdicts[name] = v
	}
	addRemark(all, m)
}
