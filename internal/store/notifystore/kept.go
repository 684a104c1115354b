package notifystore

import (
	"database/sql"
	"slices"

	"gorm.io/gorm"

	"gongzhi/internal/notify"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/peoplestore"
	"gongzhi/internal/store/visibility"
)

// A complaint about a community (neighbourhood) is hidden from that community's staff. This file keeps the
// notifications about such a case from reaching them.

// hiddenCases has, by number, the cases that are hidden from a community (procedure.Filing.KeptFrom).
type hiddenCases map[string]hiddenCase

type hiddenCase struct {
	community, successor string
	filed                int64
	staff                []record.User // all who have worked there since the filing
}

// hides reports whether a message must be withheld from a user: its case is hidden from a community where the user has
// worked, and it is addressed neither to that user by name nor to that community.
func (k hiddenCases) hides(m notify.Message, user string) bool {
	c := k[m.Case]
	assigned := m.To.User == user || m.To.Unit == c.community || m.To.Unit == c.successor
	return !assigned && slices.ContainsFunc(c.staff, func(u record.User) bool { return u.ID == user })
}

// readHiddenCases returns the hidden cases among those of some messages, each with the staff of its
// community up to a day.
func readHiddenCases(tx *gorm.DB, messages []notify.Message, day string) (hiddenCases, error) {
	kept := hiddenCases{}
	scan := func(rows *sql.Rows) error {
		var number string
		var c hiddenCase
		err := rows.Scan(&number, &c.filed, &c.community, &c.successor)
		kept[number] = c
		return err
	}

	for numbers := range slices.Chunk(caseNumbers(messages), fanBatch) {
		err := db.Each(tx, scan,
			`SELECT cases.number, cases.started_at, units.code, coalesce(nullif(units.merged_into, ''), units.code)
			FROM case_holders AS kept JOIN cases ON cases.number = kept.case_number
			JOIN units ON kept.role = CAST(? AS TEXT) || units.code WHERE kept.case_number IN ? AND kept.unit = ''`,
			[]any{visibility.HiddenFromRole(""), numbers})
		if err != nil {
			return nil, err
		}
	}

	for number, c := range kept {
		var err error
		if c.staff, err = peoplestore.StaffSince(tx, c.community, db.Moment(c.filed), day); err != nil {
			return nil, err
		}
		kept[number] = c
	}

	return kept, nil
}

// caseNumbers returns the case numbers of some messages, each once.
func caseNumbers(messages []notify.Message) []string {
	numbers := slicex.Map(messages, func(m notify.Message) string { return m.Case })
	slices.Sort(numbers)
	return slices.Compact(numbers)
}
