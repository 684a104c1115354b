package store

import (
	"context"

	"gongzhi/internal/platform/seal"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/rolls"
)

// EncryptedColumns returns the columns of the core and of the registered features that a key rotation re-encrypts. Use
// them after Unlock.
func (s *Store) EncryptedColumns() []rolls.Column {
	all := []rolls.Column{
		s.EncryptedColumn("保密栏目的密钥", "private_keys", "secret", ByKey(privateOwner), "case_number"),
		s.EncryptedColumn("保密栏目的密钥", "private_keys", "former_seal", ByKey(legacyHashesOwner), "case_number"),
		s.EncryptedColumn("草稿和代拟稿", "drafts", "title", ByTwoKeys(draftAssociatedData), "user_id", "id"),
		s.EncryptedColumn("草稿和代拟稿", "drafts", "form", ByTwoKeys(draftAssociatedData), "user_id", "id"),
		s.EncryptedColumn("草稿和代拟稿", "preparations", "body", ByKey(preparationAssociatedData), "id"),
		s.safe.TextsColumn(),
	}
	for _, p := range s.personal.hooks() {
		all = append(all, p.Sealed...)
	}
	return all
}

// EncryptedColumn describes the encrypted column name of table, for key rotation; title is shown to the operator. key
// names the table's key columns, and owner turns their values into the owner argument of Vault.Seal.
func (s *Store) EncryptedColumn(
	title, table, name string, owner func(key []string) string, key ...string,
) rolls.Column {
	return rolls.Column{
		Title: title,
		Table: table,
		Name:  name,
		Key:   key,
		Renew: func(row []string, value string) (string, seal.Age) {
			return s.vault.Renew(owner(row), value)
		},
	}
}

// ByKey adapts the owner function of a table with one key column for EncryptedColumn.
func ByKey(owner func(string) string) func([]string) string {
	return func(key []string) string { return owner(key[0]) }
}

// ByTwoKeys adapts the owner function of a table with two key columns for EncryptedColumn.
func ByTwoKeys(owner func(string, string) string) func([]string) string {
	return func(key []string) string { return owner(key[0], key[1]) }
}

// ScheduleWipe makes the next start rewrite an SQLite file, whose unused pages keep replaced values. On PostgreSQL that
// would lock the tables against the running programs, so it is left to the operator.
func (s *Store) ScheduleWipe(ctx context.Context) error {
	if s.db.Postgres() {
		return nil
	}
	return rolls.WipeLater(s.db.Write(ctx))
}

// KeyedCase is a case that has not ended, with the id of the key under which it was filed (seal.Ring.ID).
type KeyedCase struct {
	Number, KeyID string
	Kind          procedure.Kind // empty if the case is filed but has not started yet
	State         procedure.CaseState
}

// KeyedCases returns all open cases and pending filings with the ids of their encryption keys, sorted by case number.
func (r *Reader) KeyedCases(ctx context.Context) (all []KeyedCase, _ error) {
	result := r.db.Read(ctx).
		Raw(
			`SELECT filings.case_number AS number, filings.key_id, COALESCE(cases.kind, '') AS kind, COALESCE(cases.state, '') AS state
		FROM filings JOIN commands ON commands.id = filings.command LEFT JOIN cases ON cases.number = filings.case_number
		WHERE cases.open OR cases.number IS NULL AND commands.state = ? ORDER BY filings.case_number`,
			string(record.CommandPending),
		).
		Scan(&all)
	return all, db.ErrorOf(result, "read the keys of open cases")
}
