package store

import (
	"gongzhi/features/elections/electorate"
	"gongzhi/store/rolls"
)

// encryptedColumns returns the columns that depend on a roll's key: encrypted voters and objections, and
// digests of voters' names.
func encryptedColumns(safe *rolls.Safe) []rolls.Column {
	const title = "选民名单和申诉"
	key := []string{"case_number", "no", "since"}
	whose := func(key []string) string { return "voter " + key[1] + " " + key[2] }

	return []rolls.Column{
		safe.Column(title, "electorate_voters", key, whose),
		{
			Title: title,
			Table: "electorate_voters",
			Name:  "name",
			Key:   key,
			With:  []string{"body"},
			Renew: func(row []string, digest string) (string, rolls.Age) {
				people := safe.NamedRoll(row[0])
				v, err := rolls.Open[electorate.Elector](people, whose(row), row[3])
				if err != nil {
					return digest, rolls.Unreadable
				}
				return rolls.Renewed(digest, people.Name(electorate.NormalizeName(v.Name)))
			},
		},
		safe.Column(title, "electorate_objections", []string{"case_number", "id"}, func(key []string) string {
			return objectionRow{ID: key[1]}.encryptionLabel()
		}),
	}
}
