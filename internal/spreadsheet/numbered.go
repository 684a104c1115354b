package spreadsheet

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"gongzhi/internal/slicex"
)

// A note in a spreadsheet may refer to rows by number, as in 序号3、7至9 ("nos. 3 and 7 to 9"). This file parses such
// lists and finds the rows that they mean.

var (
	// noteNumbers is a list of numbers and ranges, with what stands before and behind it: 序号3、7至9.
	noteNumbers = regexp.MustCompile(`([序编]号[为是:]?|[第前后末]|以上|上述)?([0-9]+(?:[号室行]?[-、,和及至到~—]第?[0-9]+)*)([^序编第前后末以上0-9]?)`)
	noteRange   = regexp.MustCompile(`([0-9]+)(?:[号室行]?[-至到~—]第?([0-9]+))?`)
	// otherNumber is a day, a phone, a measure, or the number of a house or a document.
	otherNumber = regexp.MustCompile(`[0-9]{4}[-./][0-9]{1,2}\b([-./][0-9]+)?|[0-9-]*[0-9]{7,}|[0-9][-0-9、至.]*(号[楼院]|单元|[#栋幢座层组期年日元岁平m%])|[0-9][-0-9、至]*月([0-9]+号)?|` +
		`([路街巷弄道]|[0-9]{4}[〕\]])[0-9]+号`)
)

// numberedRows are the rows that a note refers to by one list of numbers.
type numberedRows struct {
	text   string
	ranges [][2]int
	// What the numbers may count: the table's own serials, the lines of the sheet, doors, or rows from the end.
	serials, lines, doors, fromEnd bool
}

// findNumberedRows returns the lists of numbers in a note that may refer to rows.
func findNumberedRows(note string) (found []numberedRows) {
	note = plainPlace(strings.ReplaceAll(foldWidth(note), "两", "二"))
	hasBuilding := slices.ContainsFunc(findPlaces(note), func(place []string) bool { return len(place) > 1 })
	for _, m := range noteNumbers.FindAllStringSubmatch(otherNumber.ReplaceAllString(note, " "), maxAsked) {
		before := m[1]
		list := m[2]
		after := m[3]

		n := numberedRows{text: before + list}
		for _, r := range noteRange.FindAllStringSubmatch(list, maxAsked) {
			from, _ := strconv.Atoi(r[1]) // the pattern matches only digits
			to, _ := strconv.Atoi(r[2])
			n.ranges = append(n.ranges, [2]int{from, max(from, to)})
		}

		countsRows := strings.ContainsAny(after, "行项户人名位")
		if countsRows {
			n.text += after
		}

		switch {
		case strings.Contains(before, "号"):
			n.serials = true
		case before == "第" && (countsRows || after == "号"):
			n.serials, n.lines = true, after == "行"
		case before != "" && countsRows:
			n.serials, n.fromEnd = before == "前", before != "前"
			n.ranges[0][0] = 1
		case before != "", countsRows && isDigits(list):
			continue
		case hasBuilding && !strings.ContainsAny(list, "至到~—"): // findPlaces reads these
			continue
		default:
			n.doors = n.ranges[0][0] > 100
			n.serials = after == "号" || (!isDigits(list) && after != "室")
		}

		if n.serials || n.doors || n.fromEnd {
			found = append(found, n)
		}
	}

	return found
}

func (n numberedRows) has(number int) bool {
	return number > 0 && slices.ContainsFunc(n.ranges, func(r [2]int) bool { return r[0] <= number && number <= r[1] })
}

// isNumbered reports whether row is one of n. Its serial is the number in an unused first column, or else its
// position in the table.
func (t *Table) isNumbered(row *Row, n numberedRows) bool {
	b := row.block
	index, _ := slices.BinarySearchFunc(b.records, row.Number, func(r record, number int) int {
		return r.number - number
	})
	if n.fromEnd {
		return n.has(len(b.records)-index) && !n.has(len(b.records))
	}

	if n.doors {
		for _, column := range slices.Backward(t.spec.Place) {
			if text := strings.TrimSuffix(row.Cell(column).Text, "室"); text != "" {
				door, _ := strconv.Atoi(text[len(strings.TrimRight(text, "0123456789")):]) // 0 is no door
				if n.has(door) {
					return true
				}
			}
		}
	}

	serial, err := strconv.Atoi(cellAt(row.line.cells, b.firstColumn).Whole())
	if err != nil ||
		(!slices.Contains(b.unused, b.firstColumn) && !strings.HasSuffix(b.columnKey(b.firstColumn), "序号")) {
		serial = index + 1
	}

	return (n.serials && n.has(serial)) || (n.lines && n.has(row.Number))
}

// placedNumber is a part of an estate or a community: 3号楼, 2组.
var placedNumber = regexp.MustCompile(titledPart.String() + `|[0-9](单元|[层楼#])`)

// namedPart is a building, a stair or a floor in a note, with its number.
var namedPart = regexp.MustCompile(`([0-9]+)(号楼|[栋幢楼#层]|单元)`)

// rowsOfNamedParts returns those of rows that lie in a building, stair or floor that a note names. If it finds none,
// it returns all.
func (t *Table) rowsOfNamedParts(note string, rows []*Row) []*Row {
	parts := namedPart.FindAllStringSubmatch(plainPlace(foldWidth(note)), maxListed)
	found := slicex.Filter(rows, func(row *Row) bool {
		return slices.ContainsFunc(parts, func(part []string) bool { return t.liesIn(row, part[1], part[2]) })
	})

	if len(found) == 0 {
		return rows
	}
	return found
}

var digitRun = regexp.MustCompile(`[0-9]+`)

// liesIn reports whether a row's address has this number for a part such as 栋. The floor is taken from the room.
func (t *Table) liesIn(row *Row, number, part string) bool {
	place := t.spec.Place
	if len(place) < 3 {
		return false
	}

	numberIn := func(column int) string { return digitRun.FindString(plainPlace(row.Cell(column).Text)) }
	room := numberIn(place[len(place)-1])
	isOnFloor := room[:max(len(room)-2, 0)] == number

	switch part {
	case "层":
		return isOnFloor
	case "单元":
		return numberIn(place[1]) == number
	case "楼": // a floor or a building
		return isOnFloor || numberIn(place[0]) == number
	}
	return numberIn(place[0]) == number
}
