package systemstore

import (
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
)

type connectionRow struct {
	ID       string `gorm:"primaryKey"`
	District string
	Name     string
	Account  string
	Disabled bool
	Revision int64
	Endpoint string
}

func (connectionRow) TableName() string { return "connections" }

// connectionOwner returns the associated data that ties an encrypted endpoint to its connection.
func connectionOwner(id string) string { return "connection " + id }

// Connections returns the connections to other systems that belong to district or to any unit of the same
// district, sorted by name. Of two with one name, district's own comes first. A connection whose endpoint
// cannot be decrypted is marked Lost.
func (r *Reader) Connections(ctx context.Context, district string) ([]record.Connection, error) {
	var rows []connectionRow
	err := r.db.Read(ctx).
		Where(`district = ? OR district IN (SELECT code FROM units WHERE district <> '' AND district = (SELECT district FROM units WHERE code = ?))`,
			district, district).
		Order("name, id").
		Find(&rows).Error
	if err != nil {
		return nil, fmt.Errorf("read the connections: %w", err)
	}

	all := make([]record.Connection, 0, len(rows))
	for _, row := range rows {
		c := record.Connection{
			ID:       row.ID,
			District: row.District,
			Name:     row.Name,
			Account:  row.Account,
			Disabled: row.Disabled,
			Revision: row.Revision,
		}

		if text, ok := r.core.Vault().Open(row.Endpoint, connectionOwner(row.ID)); !ok {
			c.Lost = true
		} else if c.Endpoint, err = db.Decode[record.Endpoint](text); err != nil {
			return nil, err
		}

		at := slices.IndexFunc(all, func(o record.Connection) bool { return o.Name == c.Name })
		if at < 0 || c.District != district {
			at = len(all)
		}
		all = slices.Insert(all, at, c)
	}

	return all, nil
}

// SaveConnection creates c if c.Revision is 0, or else updates its account, endpoint and Disabled. It audits, and
// refuses a stale revision.
func (s *Store) SaveConnection(ctx context.Context, c record.Connection, entry record.AuditEntry) error {
	text, err := db.Encode(c.Endpoint)
	if err != nil {
		return err
	}

	row := connectionRow{
		ID:       c.ID,
		District: c.District,
		Name:     c.Name,
		Account:  c.Account,
		Disabled: c.Disabled,
		Revision: c.Revision + 1,
	}
	if row.Endpoint, err = s.core.Vault().Seal(text, connectionOwner(c.ID)); err != nil {
		return err
	}

	return s.changeConnection(ctx, entry, func(tx *gorm.DB) *gorm.DB {
		if c.Revision == 0 {
			return db.Once(tx).Create(&row)
		}
		return tx.Model(&row).
			Where("revision = ?", c.Revision).
			Select("account", "disabled", "revision", "endpoint").
			Updates(&row)
	})
}

// DeleteConnection deletes c and writes entry to the audit log. It refuses if c.Revision is not the stored revision.
func (s *Store) DeleteConnection(ctx context.Context, c record.Connection, entry record.AuditEntry) error {
	return s.changeConnection(ctx, entry, func(tx *gorm.DB) *gorm.DB {
		return tx.Where("id = ? AND revision = ?", c.ID, c.Revision).Delete(&connectionRow{})
	})
}

// changeConnection runs a write and its audit entry in one transaction. It refuses if the write changes no row.
func (s *Store) changeConnection(ctx context.Context, entry record.AuditEntry, change func(*gorm.DB) *gorm.DB) error {
	return s.db.Transaction(ctx, func(tx *gorm.DB) error {
		if err := db.RequireChange(change(tx), "change a connection", record.ErrConnectionChanged()); err != nil {
			return err
		}
		return store.Audit(tx, entry)
	})
}
