package store

import (
	"context"
	"database/sql"
	"fmt"

	"gorm.io/gorm"

	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
)

// This file stores definitions: the procedures that a district writes as data instead of Go code. Each has an editable
// draft, and numbered versions that never change once they are published.

type definitionRow struct {
	Kind         string `gorm:"primaryKey"`
	District     string
	Revision     int64
	Draft        string
	Version      int
	Retired      bool
	Proposer     string
	ProposerName string
	Declined     string
}

func (definitionRow) TableName() string { return "definitions" }

type definitionVersionRow struct {
	Kind      string `gorm:"primaryKey"`
	Version   int    `gorm:"primaryKey;autoIncrement:false"`
	Body      string
	ByName    string
	Confirmed string
	At        int64
}

func (definitionVersionRow) TableName() string { return "definition_versions" }

// Definitions returns a district's definitions, sorted by kind.
func (r *Reader) Definitions(ctx context.Context, district string) ([]record.Definition, error) {
	q := r.db.Read(ctx).Where("district = ?", district).Order("kind")
	return db.List(q, "the definitions", func(row definitionRow) (record.Definition, error) {
		d := record.Definition{
			Kind:         procedure.Kind(row.Kind),
			District:     row.District,
			Revision:     row.Revision,
			Version:      row.Version,
			Retired:      row.Retired,
			Proposer:     row.Proposer,
			ProposerName: row.ProposerName,
			Declined:     row.Declined,
		}
		if row.Draft != "" {
			d.Draft = []byte(row.Draft)
		}
		return d, nil
	})
}

// DefinitionVersions returns all published versions of a kind, oldest first. It loads the open cases to
// count them by version.
func (r *Reader) DefinitionVersions(ctx context.Context, kind procedure.Kind) ([]record.DefinitionVersion, error) {
	var rows []definitionVersionRow
	if err := r.db.Read(ctx).Where("kind = ?", string(kind)).Order("version").Find(&rows).Error; err != nil {
		return nil, fmt.Errorf("read the versions of %s: %w", kind, err)
	}

	open, err := r.RunningCases(ctx, kind)
	if err != nil {
		return nil, err
	}
	running := map[int]int{}
	for _, c := range open {
		running[c.Version]++
	}

	all := make([]record.DefinitionVersion, len(rows))
	for i, row := range rows {
		all[i] = record.DefinitionVersion{
			Version:   row.Version,
			By:        row.ByName,
			Confirmed: row.Confirmed,
			At:        db.Moment(row.At),
			Running:   running[row.Version],
			Text:      []byte(row.Body),
		}
	}

	return all, nil
}

// SaveDefinition stores the next revision of a definition, and reloads the catalogue. It refuses if d.Revision is not
// the stored one; 0 creates the definition. The same transaction stores a published version and an audit entry, if
// given. A definition with neither draft nor version is deleted.
func (s *Store) SaveDefinition(
	ctx context.Context, d record.Definition, v *record.DefinitionVersion, entry record.AuditEntry,
) error {
	if err := db.CheckText(string(d.Draft), d.Declined); err != nil {
		return err
	}

	row := definitionRow{
		Kind:         string(d.Kind),
		District:     d.District,
		Revision:     d.Revision + 1,
		Draft:        string(d.Draft),
		Version:      d.Version,
		Retired:      d.Retired,
		Proposer:     d.Proposer,
		ProposerName: d.ProposerName,
		Declined:     d.Declined,
	}

	err := s.db.Transaction(ctx, func(tx *gorm.DB) error {
		var written *gorm.DB
		switch {
		case d.Revision == 0:
			written = db.Once(tx).Create(&row)
		case d.Draft == nil && d.Version == 0:
			written = tx.Where("revision = ?", d.Revision).Delete(&row)
		default:
			written = tx.Model(&row).Where("revision = ?", d.Revision).Select("*").Updates(row)
		}

		if err := db.RequireChange(written, "store the definition", record.StaleDefinition()); err != nil {
			return err
		}

		if v != nil {
			version := definitionVersionRow{
				Kind:      row.Kind,
				Version:   d.Version,
				Body:      string(v.Text),
				ByName:    v.By,
				Confirmed: v.Confirmed,
				At:        db.Micros(v.At),
			}
			if err := tx.Create(&version).Error; err != nil {
				return fmt.Errorf("publish the definition: %w", err)
			}
		}

		if entry.What == "" {
			return nil
		}
		return Audit(tx, entry)
	})
	if err != nil {
		return err
	}

	return each.IgnoreBadItems(s.ReloadPublished(ctx))
}

// ProposedDefinitions returns the drafts that wait for their review. Each was proposed at its proposer's last
// audit entry about it.
func (r *Reader) ProposedDefinitions(ctx context.Context) ([]record.ProposedDefinition, error) {
	scan := func(rows *sql.Rows) (p record.ProposedDefinition, err error) {
		var at int64
		err = rows.Scan(&p.Kind, &p.District, &p.Revision, &p.Proposer, &p.Name, &at)
		p.At = db.Moment(at)
		return p, err
	}
	return db.Gather(r.db.Read(ctx), "the proposed definitions", scan,
		`SELECT d.kind, d.district, d.revision, d.proposer,
		coalesce(deeds.name, d.kind), coalesce(deeds.at, 0) FROM definitions AS d
		LEFT JOIN deeds ON deeds.seq = (SELECT max(own.seq) FROM deeds AS own WHERE own.thing = d.kind AND own.by_user = d.proposer)
		WHERE d.proposer <> '' ORDER BY d.kind`)
}
