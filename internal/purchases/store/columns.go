package store

import "gongzhi/internal/store/rolls"

// encryptedColumns lists the columns that a key rotation encrypts again. Offers are left out: a receipt has the hash of
// their ciphertext.
func encryptedColumns(safe *rolls.Safe) []rolls.Column {
	all := []rolls.Column{{
		Title: "评审专家和评分",
		Table: "committee_members",
		Name:  "body",
		Key:   []string{"id"},
		With:  []string{"case_number"},
		Renew: func(row []string, value string) (string, rolls.Age) {
			return safe.Lock(memberKey+row[1]).Renew(row[0], value)
		},
	}}
	for _, name := range []string{"contact", "phone", "mail"} {
		all = append(all, rolls.Column{
			Title: "供应商的联系方式",
			Table: "suppliers",
			Name:  name,
			Key:   []string{"id"},
			Renew: func(key []string, value string) (string, rolls.Age) {
				return safe.NamedRoll(suppliersRoll).Renew(name+" "+key[0], value)
			},
		})
	}
	return all
}
