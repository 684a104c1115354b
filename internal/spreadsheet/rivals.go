package spreadsheet

import (
	"slices"
	"strings"

	"gongzhi/rules/identity"
)

// A sheet may have two columns of names, such as 房主 (owner) and 实际居住人 (actual resident). This file detects a
// second column that might be the right one to import, and asks the user. The "subject" is the column that names each
// row.

// rivalsSubject reports whether the unused column at may name the people who should be imported instead of those in
// Spec.Subject. Either its heading says so, or it repeats the subject in many rows and names somebody else in others.
func (f *finder) rivalsSubject(blocks []*block, at int, c *contents) bool {
	first, subject := blocks[0], f.spec.Columns[f.spec.Subject]
	own := first.columns[f.spec.Subject]
	if subject.Kind != Name || f.spec.Everyone || len(own) == 0 || first.headed {
		return false
	}

	namesDelegates := strings.Contains(first.columnKey(own[0]), "代表")
	isSettled := (first.chosen[own[0]] || namesDelegates) && !subject.Several
	if isSettled || c.kind != Text || !c.isMostly(identity.IsCommonName) {
		return false
	}

	names, same := columnContents(blocks, own[0]), 0
	isOther := func(v string) bool { return names.count[v] == 0 && identity.LooksLikeName(v) }
	if !slices.ContainsFunc(c.values, isOther) {
		return false
	}
	if subject.isRivalHeading(c.key) {
		return true
	}

	for _, b := range blocks {
		same += b.countEqualCells(at, own[0])
	}
	listsMembers := 3*len(names.values) <= 2*names.rows
	return 3*same >= c.rows && !listsMembers
}

// isRivalHeading reports whether a folded heading matches Rival, or ends in one of the column's own
// headings, as 现业主 does.
func (c Column) isRivalHeading(key string) bool {
	who := strings.TrimSuffix(key, "姓名")
	endsInOwn := slices.ContainsFunc(slices.Concat(c.Also, c.More), func(head string) bool {
		return strings.HasSuffix(who, head)
	})
	return endsInOwn || (c.Like != nil && c.Like.MatchString(who)) || (c.Rival != nil && c.Rival.MatchString(who))
}

// countEqualCells returns how many records have the same text in two columns of the sheet.
func (b *block) countEqualCells(at, other int) (n int) {
	for _, r := range b.records {
		if text := cellAt(r.cells, at).Text; text != "" && text == cellAt(r.cells, other).Text {
			n++
		}
	}
	return n
}

// releaseSubject prepares b for taking its names from the sheet's column at. The number, age and phone that stand
// behind the present names are no longer read. If the new column only lists the exceptions, such as tenants, the other
// rows keep what they have.
func (f *finder) releaseSubject(b *block, at int) {
	old := b.columns[f.spec.Subject][0]
	former := map[int]int{f.spec.Subject: old}
	for i, c := range f.spec.Columns {
		isAge := c.Extra && (c.Kind == Day || c.Kind == Amount)
		if c.Kind != Document && c.Kind != Phone && !isAge {
			continue
		}
		cells := b.columns[i]
		followsOldNames := len(cells) > 0 && cells[0] > old && (cells[0] < at || at < old)
		if followsOldNames && !b.chosen[cells[0]] {
			former[i], b.unused = cells[0], append(b.unused, cells...)
			delete(b.columns, i)
		}
		if c.Kind != Phone || b.columns[i] != nil {
			continue
		}
		if phone := f.findPhoneColumn(b, i, at+1, at+3); phone >= 0 && (phone < old || old < at) {
			b.assignColumn(i, b.columnKey(phone))
		}
	}

	if b.countEqualCells(at, old) == 0 {
		b.former = former
	}
}

// restoreSubject gives a row without a name the person whom releaseSubject has set aside.
func (f *finder) restoreSubject(row *Row) {
	if row.block.former == nil {
		return
	}
	if name := row.Cell(f.spec.Subject).Text; name == "" || IsPlaceholder(name) {
		for column, at := range row.block.former {
			row.SetCell(column, cellAt(row.line.cells, at))
		}
	}
}
