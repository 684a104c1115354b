package store

import (
	"gongzhi/internal/elections/electorate"
	"gongzhi/internal/store/rolls"
)

// encryptedColumns lists the columns of the elections' tables whose values depend on a secret key: the encrypted
// voters, the digests (keyed hashes) by which voters are found by name, and the encrypted objections to a roll. A roll
// is the list of an election's voters. safe derives the keys of each roll from the installation's secrets.
//
// When an operator replaces a secret, every value in these columns is renewed, which means written again with the new
// key. A column's function Renew does that for one row. It returns the new value, and the Age of the stored one, which
// says whether that was made with the current key, with a former one, or cannot be read.
func encryptedColumns(safe *rolls.Safe) []rolls.Column {
	const title = "选民名单和申诉" // "rolls and objections", as the operator reads it

	// A voter's row is identified by the case, his number on the roll, and the roll's version from which the row holds.
	primaryKey := []string{"case_number", "no", "since"}

	// A value is encrypted together with a label of its row, such as "voter 00012 1", and is readable only with it.
	voterLabel := func(keyValues []string) string {
		number, sinceVersion := keyValues[1], keyValues[2]
		return "voter " + number + " " + sinceVersion
	}

	return []rolls.Column{
		// safe.Column describes a table's encrypted column "body", and supplies its Renew.
		safe.Column(title, "electorate_voters", primaryKey, voterLabel),

		// A digest cannot be decrypted. So it is computed again from the name in the voter's encrypted body.
		{
			Title: title,
			Table: "electorate_voters",
			Name:  "name",
			Key:   primaryKey,
			With:  []string{"body"},
			Renew: func(row []string, digest string) (string, rolls.Age) {
				// row has the values of the columns in Key, and then of those in With: case_number, no, since, body.
				caseNumber, encryptedBody := row[0], row[3]
				cipher := safe.NamedRoll(caseNumber)
				voter, err := rolls.Open[electorate.Elector](cipher, voterLabel(row), encryptedBody)
				if err != nil {
					return digest, rolls.Unreadable
				}

				currentDigest := cipher.Name(electorate.NormalizeName(voter.Name))
				return rolls.Renewed(digest, currentDigest) // if the two differ, the stored one has a former key
			},
		},

		safe.Column(title, "electorate_objections", []string{"case_number", "id"}, func(keyValues []string) string {
			objectionID := keyValues[1]
			return objectionRow{ID: objectionID}.encryptionLabel()
		}),
	}
}
