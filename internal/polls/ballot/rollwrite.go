package ballot

import (
	"bytes"
	"encoding/csv"
	"fmt"
	"strings"

	"gongzhi/internal/slicex"
	"gongzhi/internal/spreadsheet"
	"gongzhi/rules"
)

// RollFile returns the lines as the content of a .csv file that ReadRoll reads back unchanged.
func RollFile(lines []Line, c rules.Counting) ([]byte, error) {
	l, err := newLayout(c, DefaultLimits())
	if err != nil {
		return nil, err
	}

	var cols []field
	var row []string
	for f, at := range l.at {
		if at >= 0 && !l.spec.Columns[at].Extra {
			cols = append(cols, field(f))
			row = append(row, l.spec.Columns[at].Head)
		}
	}

	var out bytes.Buffer
	out.WriteString("\uFEFF") // Excel needs the byte order mark to read UTF-8
	w := csv.NewWriter(&out)
	if err := w.Write(row); err != nil {
		return nil, fmt.Errorf("ballot: roll: %w", err)
	}

	for _, line := range lines {
		for i, col := range cols {
			row[i] = line.cellText(col)
		}
		if err := w.Write(spreadsheet.SafeRow(row)); err != nil {
			return nil, fmt.Errorf("ballot: roll: %w", err)
		}
	}

	w.Flush()
	return out.Bytes(), w.Error()
}

// cellText returns a field of the line as a roll file writes it.
func (l Line) cellText(f field) string {
	switch f {
	case fieldCode:
		return l.Code
	case fieldBuilding:
		return l.Building
	case fieldStair:
		return l.Stair
	case fieldFloor:
		return l.Floor
	case fieldRoom:
		return l.Room
	case fieldUse:
		return map[rules.UnitUse]string{
			rules.Residential:    "住宅",
			rules.NonResidential: "非住宅",
			rules.Parking:        "车位",
		}[l.Use]
	case fieldArea:
		return formatArea(l.Area)
	case fieldSource:
		return map[string]string{"register": "登记簿", "survey": "实测", "contract": "合同"}[l.AreaSource]
	case fieldNames:
		return l.joinOwners(func(o Owner) string { return o.Name })
	case fieldIDs:
		return l.joinOwners(func(o Owner) string { return o.ID })
	case fieldShares:
		if len(l.Owners) == 0 || l.Owners[0].Den == 0 {
			return ""
		}
		return l.joinOwners(func(o Owner) string { return fmt.Sprintf("%d/%d", o.Num, o.Den) })
	case fieldBuyer:
		return l.Buyer
	case fieldDeveloper:
		return yesOrNo(l.Developer)
	case fieldDelivered:
		if l.Developer {
			return ""
		}
		return yesOrNo(l.Delivered)
	case fieldVoter:
		return l.Voter
	case fieldGuardian:
		return l.Guardian
	case fieldContact:
		return l.Contact
	}
	return "" // 持有方式 follows from the owners
}

func (l Line) joinOwners(what func(Owner) string) string {
	return strings.Join(l.mapOwners(what), "；")
}

// mapOwners applies what to each owner of the line.
func (l Line) mapOwners(what func(Owner) string) []string {
	return slicex.Map(l.Owners, what)
}
