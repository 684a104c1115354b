package store

import (
	"context"
	"slices"

	"gorm.io/gorm"

	"gongzhi/internal/cases/damage"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/projection"
)

type definitionMigrationRow struct {
	Kind     string `gorm:"primaryKey"`
	Revision int64
	Body     string
}

func (definitionMigrationRow) TableName() string { return "definition_migrations" }

// RunningCases returns the open cases of a kind, sorted by number.
func (r *Reader) RunningCases(ctx context.Context, kind procedure.Kind) ([]record.Case, error) {
	q := r.db.Read(ctx).Table(projection.CasesTable).Where("open = ? AND kind = ?", true, string(kind)).Order("number")
	list, err := projection.ListOfCases[record.Case](projection.WithBodies(q), "the open cases of "+string(kind))
	return list, damage.Skip(ctx, err)
}

// Migration returns the latest order to migrate a kind's running cases to another version of their definition,
// or the zero value.
func (r *Reader) Migration(ctx context.Context, kind procedure.Kind) (record.Migration, error) {
	return readMigration(r.db.Read(ctx), kind)
}

func readMigration(tx *gorm.DB, kind procedure.Kind) (record.Migration, error) {
	var rows []definitionMigrationRow
	if err := tx.Where("kind = ?", string(kind)).Find(&rows).Error; err != nil || len(rows) == 0 {
		return record.Migration{}, err
	}
	return db.Decode[record.Migration](rows[0].Body)
}

// SaveMigration stores the next revision of the order that migrates running cases to another version of their
// definition, with an audit entry if one is given. It returns definition.stale if m.Revision is not the stored one.
func (s *Store) SaveMigration(ctx context.Context, m record.Migration, entry record.AuditEntry) error {
	if err := db.CheckText(m.Reason, m.Declined); err != nil {
		return err
	}

	return s.db.Transaction(ctx, func(tx *gorm.DB) error {
		if err := saveMigration(tx, m); err != nil || entry.What == "" {
			return err
		}
		return Audit(tx, entry)
	})
}

func saveMigration(tx *gorm.DB, m record.Migration) error {
	m.Revision++
	body, err := db.Encode(m)
	if err != nil {
		return err
	}

	row := definitionMigrationRow{Kind: string(m.Kind), Revision: m.Revision, Body: body}
	var written *gorm.DB
	if m.Revision == 1 {
		written = db.Once(tx, "kind").Create(&row)
	} else {
		written = tx.Model(&row).Where("revision = ?", m.Revision-1).Select("*").Updates(row)
	}
	return db.RequireChange(written, "store the migration", record.StaleDefinition())
}

// ExtendPrivateFields adds the private fields of a version of c's definition to those that c's key encrypts. It
// creates a missing key.
func (s *Store) ExtendPrivateFields(ctx context.Context, c record.Case, version int) error {
	filing := procedure.Filing{Kind: c.Kind, Version: version, District: c.District}
	return s.db.Transaction(ctx, func(tx *gorm.DB) error {
		fields, _, err := s.privateFields(tx, filing)
		if err != nil || len(fields) == 0 {
			return err
		}

		row, err := findPrivateKey(tx, c.Number)
		if err != nil {
			return err
		}
		if row == nil {
			_, err = s.createPrivateKey(tx, c.Number, filing)
			return err
		}

		covered, err := db.Decode[[]string](row.Fields)
		if err != nil {
			return err
		}
		all, err := db.Encode(slices.Compact(slices.Sorted(slices.Values(append(covered, fields...)))))
		if err != nil {
			return err
		}

		return tx.Model(row).Update("fields", all).Error
	})
}

// UnfinishedMigrations returns the orders to migrate cases that wait for their review, have not been carried out to
// their end, or have left arrears or deferred cases.
func (r *Reader) UnfinishedMigrations(ctx context.Context) ([]record.Migration, error) {
	states := []record.MigrationState{record.MigrationProposed, record.MigrationRunning}
	q := r.db.Read(ctx).Model(&definitionMigrationRow{}).
		Where("? IN ? OR ? IS NOT NULL OR ? IS NOT NULL",
			r.db.BodyMember("state"), states, r.db.BodyMember("arrears"), r.db.BodyMember("retries"))
	return db.Bodies[record.Migration](q.Order("kind"), "the unfinished migrations")
}
