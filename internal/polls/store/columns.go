package store

import (
	"gongzhi/internal/store/rolls"
)

// encryptedColumns lists the encrypted columns of the polls' tables, so that the core can re-encrypt
// them with a new key.
func encryptedColumns(safe *rolls.Safe) []rolls.Column {
	const title = "表决的清册、票单和异议"
	agents := func(table, row string) rolls.Column {
		return rolls.Column{
			Title: title,
			Table: table,
			Name:  "proxy",
			Key:   []string{"poll", row},
			Renew: func(key []string, value string) (string, rolls.Age) {
				return safe.NamedRoll(key[0]).RenewAgent(value)
			},
		}
	}
	return []rolls.Column{
		safe.Column(title, "poll_lines", []string{"poll", "version", "code"}, func(key []string) string {
			return "line " + key[1] + " " + key[2]
		}),
		safe.Column(title, "poll_persons", []string{"poll", "no"}, func(key []string) string {
			return personLabel(key[1])
		}),
		safe.Column(title, "poll_sheets", []string{"poll", "voter"}, func(key []string) string {
			return paperRow{Voter: key[1]}.encryptionLabel()
		}),
		safe.Column(title, "poll_objections", []string{"poll", "id"}, func(key []string) string {
			return objectionLabel(key[1])
		}),
		agents("poll_voters", "no"),
		agents("poll_leaves", "idx"),
	}
}
