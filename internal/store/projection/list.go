package projection

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
)

// ListRow is one version of a district's list. An imported version stores all its items. A version that a case has
// published stores only the changes to the previous version, and is derived from that case's events.
type ListRow struct {
	District   string `gorm:"primaryKey"`
	Year       int    `gorm:"primaryKey;autoIncrement:false"`
	N          int    `gorm:"primaryKey;autoIncrement:false"`
	Version    string
	Base       string
	Why        string
	CaseNumber string
	BroughtBy  string
	Published  int64
	Changes    string
}

func (ListRow) TableName() string { return ListsTable }

// parseVersion splits a list version such as «2026.3» into year and number.
func parseVersion(version string) (year, n int, err error) {
	a, b, ok := strings.Cut(version, ".")
	year, err1 := strconv.Atoi(a)
	n, err2 := strconv.Atoi(b)
	if !ok || err1 != nil || err2 != nil || year < 1 || n < 1 || FormatListVersion(year, n) != version {
		return 0, 0, db.Invalid(CodeVersion, "清单版本 %.40q 无效：应形如 2026.3", version)
	}
	return year, n, nil
}

// FormatListVersion returns a list version such as «2026.3».
func FormatListVersion(year, n int) string { return fmt.Sprintf("%d.%d", year, n) }

// NewListRow returns the row of a list version. It refuses a malformed version with CodeVersion.
func NewListRow(v record.ListVersion, changes []procedure.ListChange) (ListRow, error) {
	year, n, err := parseVersion(v.Version)
	if err != nil {
		return ListRow{}, err
	}

	body, err := db.Encode(append([]procedure.ListChange{}, changes...))
	return ListRow{
		District:   v.District,
		Year:       year,
		N:          n,
		Version:    v.Version,
		Base:       v.Base,
		Why:        v.Why,
		CaseNumber: v.Case,
		BroughtBy:  v.By,
		Published:  db.Micros(v.Published),
		Changes:    body,
	}, err
}

// ToListVersion returns the version without its items.
func (r ListRow) ToListVersion() (record.ListVersion, error) {
	return record.ListVersion{
		District:  r.District,
		Version:   r.Version,
		Base:      r.Base,
		Why:       r.Why,
		Case:      r.CaseNumber,
		By:        r.BroughtBy,
		Published: db.Moment(r.Published),
	}, nil
}

// numberAddedItems returns the changes with numbers for the added items: 2026.3-1 is the first that version 2026.3
// added. A number depends on the event alone, not on other publications, and is never used twice.
func numberAddedItems(version string, changes []procedure.ListChange) []procedure.ListChange {
	changes = slices.Clone(changes)
	n := 0
	for i := range changes {
		if changes[i].Op == "add" && changes[i].Item.No == "" {
			n++
			changes[i].Item.No = ItemNumber(version, n)
		}
	}
	return changes
}

// ItemNumber returns the number of the nth item that a version adds.
func ItemNumber(version string, n int) string { return fmt.Sprintf("%s-%d", version, n) }

// WritesOwnItem reports whether a change of the list adds or corrects the work that the case itself has applied for.
func WritesOwnItem(c procedure.ListChange, number string) bool {
	return c.Op != "remove" && c.Item.Case == number
}
