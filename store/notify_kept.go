package store

import (
	"database/sql"
	"slices"

	"gorm.io/gorm"

	"gongzhi/internal/notify"
	"gongzhi/store/db"
)

// keptStaff maps a case and a user to the user's community from which the case is kept (procedure.Filing.KeptFrom).
type keptStaff map[[2]string]string

// hides reports whether a message would reach a user of such a community through a post elsewhere or as a deputy.
func (k keptStaff) hides(m notify.Message, user string) bool {
	community, kept := k[[2]string{m.Case, user}]
	return kept && m.To.Unit != community && m.To.User != user
}

// readKeptStaff finds the staff, on a day, of the communities from which the cases of some messages are kept.
func readKeptStaff(tx *gorm.DB, messages []notify.Message, day string) (keptStaff, error) {
	kept := keptStaff{}
	scan := func(rows *sql.Rows) error {
		var key [2]string
		var community string
		err := rows.Scan(&key[0], &key[1], &community)
		kept[key] = community
		return err
	}
	for numbers := range slices.Chunk(casesOf(messages), fanBatch) {
		err := db.Each(tx, scan, `SELECT kept.case_number, posts.user_id, posts.unit FROM `+holdersTable+` AS kept
			JOIN posts ON kept.role = CAST(? AS TEXT) || posts.unit
			WHERE kept.case_number IN ? AND kept.unit = '' AND posts.from_day <= ? AND (posts.to_day = '' OR posts.to_day >= ?)`,
			[]any{keptFrom(""), numbers, day, day})
		if err != nil {
			return nil, err
		}
	}
	return kept, nil
}

// casesOf returns the case numbers of some messages, each once.
func casesOf(messages []notify.Message) (numbers []string) {
	for _, m := range messages {
		numbers = append(numbers, m.Case)
	}
	slices.Sort(numbers)
	return slices.Compact(numbers)
}
