package registerstore

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"strconv"
	"time"

	"gorm.io/gorm"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/projection"
)

// This file stores rows that are imported from a file into a register (台账, a table that cases fill). Each is stored
// as an entry with the ID of its import in place of a case number. It comes from no event, so a rebuild from the event
// log leaves it alone.

type registerImportRow struct {
	ID          string `gorm:"primaryKey"`
	Register    string
	Kind        string
	Unit        string
	File        string
	Entries     int
	ByName      string
	At          int64
	WithdrawnBy string
	WithdrawnAt int64
}

func (registerImportRow) TableName() string { return "register_imports" }

func (r registerImportRow) record() record.RegisterImport {
	i := record.RegisterImport{
		ID:          r.ID,
		Register:    r.Register,
		Kind:        procedure.Kind(r.Kind),
		Unit:        r.Unit,
		File:        r.File,
		Rows:        r.Entries,
		By:          r.ByName,
		At:          db.Moment(r.At),
		WithdrawnBy: r.WithdrawnBy,
	}
	if r.WithdrawnAt != 0 {
		i.WithdrawnAt = new(db.Moment(r.WithdrawnAt))
	}
	return i
}

// readableImports returns the condition that an entry in table is imported and belongs to a unit whose
// cases the scope sees.
func readableImports(s record.Scope, table string) db.Condition {
	var list []db.Condition
	for _, g := range s {
		var areas []db.Condition
		if g.Everything {
			areas = append(areas, db.Where("1 = 1"))
		}
		for _, path := range g.Paths {
			areas = append(areas, db.Where(table+".unit IN (SELECT code FROM units WHERE path >= ? AND path < ?)", path,
				path+string(db.MaxRune)))
		}
		c := db.Either(areas)
		if len(g.Kinds) > 0 {
			c = c.And(db.Where(table+".case_number IN (SELECT id FROM register_imports WHERE kind IN ?)", g.Kinds))
		}
		list = append(list, c)
	}
	return db.Where(table + ".imported_by <> ''").And(db.Either(list))
}

// newKeyAdder returns a function that copies an imported row's values and adds, under KeyMember, the digest of its
// valid document number.
func (s *Store) newKeyAdder(
	tx *gorm.DB, p procedure.Registered,
) (func(record.ImportedRow) map[string]json.RawMessage, error) {
	digest, err := s.core.KeyDigester(tx, p.Register)
	return func(row record.ImportedRow) map[string]json.RawMessage {
		values := maps.Clone(row.Values)
		if number := store.NormalizeDocumentNumber(row.Number); number != "" {
			values[projection.KeyMember] = digest(number)
		}
		return values
	}, err
}

// RowIdentifier returns a function that gives the id of the register row to which an imported row belongs, or "" if it
// lacks a needed key.
func (s *Store) RowIdentifier(
	ctx context.Context, district string, p procedure.Registered,
) (identify record.RowIdentifier, err error) {
	err = s.db.Transaction(ctx, func(tx *gorm.DB) error {
		keyed, err := s.newKeyAdder(tx, p)
		identify = func(row record.ImportedRow) string {
			values := keyed(row)
			if p.Key != procedure.KeyName && values[projection.KeyMember] == nil {
				return ""
			}
			return projection.RegisterEntryRow{
				District: district,
				Register: p.Register,
				Unit:     row.Unit,
				RowKey:   projection.RowKey(p, "", values),
				Name:     projection.NormalValue(values[p.Columns[0].Field]),
			}.ComputeRowID()
		}
		return err
	})
	return identify, err
}

// RegisterImports lists the imports of some units into a register, the newest first.
func (r *Reader) RegisterImports(
	ctx context.Context, register string, units []string,
) ([]record.RegisterImport, error) {
	if err := db.CheckText(register); err != nil {
		return nil, err
	}
	q := r.db.Read(ctx).Where("register = ? AND unit IN ?", register, units).Order("at DESC, id DESC")
	return db.List(q, "the imports of a register", func(row registerImportRow) (record.RegisterImport, error) {
		return row.record(), nil
	})
}

// ImportRegister stores rows as entries of p's register, and stores, audits and returns the import i. earlier
// is the unit's count of imports into it when the rows were previewed: if another has been made since, it
// refuses with register.moved.
func (s *Store) ImportRegister(
	ctx context.Context,
	district string,
	p procedure.Registered,
	i record.RegisterImport,
	earlier int,
	rows []record.ImportedRow,
) (record.RegisterImport, error) {
	head := registerImportRow{
		ID:       fmt.Sprintf("import-%s-%05d", db.KeyOf(i.Unit, p.Register)[:16], earlier+1),
		Register: p.Register,
		Kind:     string(i.Kind),
		Unit:     i.Unit,
		File:     i.File,
		Entries:  len(rows),
		ByName:   i.By,
		At:       db.Micros(i.At),
	}
	return head.record(), s.db.Transaction(ctx, func(tx *gorm.DB) error {
		written := db.Once(tx, "id").Create(&head)
		if err := db.RequireChange(
			written,
			"save the import",
			db.Conflict("register.moved", "本单位已有新数据导入该台账，本次未导入。请重新核对文件。"),
		); err != nil {
			return err
		}

		keyed, err := s.newKeyAdder(tx, p)
		if err != nil {
			return err
		}

		entries := make([]projection.RegisterEntryRow, len(rows))
		for n, row := range rows {
			entries[n] = projection.RegisterEntryRow{
				CaseNumber: head.ID,
				Seq:        int64(n + 1),
				District:   district,
				Unit:       row.Unit,
				At:         head.At,
				ImportedBy: i.By,
			}
			p.State = row.State
			if err := entries[n].Fill(p, keyed(row)); err != nil {
				return err
			}
		}

		if err := projection.SaveEntries(tx, entries); err != nil {
			return err
		}
		return head.audit(tx, "导入台账", store.AppendChange(nil, "条数", "", strconv.Itoa(head.Entries)))
	})
}

// WithdrawRegisterImport deletes the entries of an import and audits it. It does nothing if the import is
// withdrawn already.
func (s *Store) WithdrawRegisterImport(ctx context.Context, id, by string, at time.Time) error {
	return s.db.Transaction(ctx, func(tx *gorm.DB) error {
		marked := tx.Model(&registerImportRow{}).Where("id = ? AND withdrawn_at = 0", id).
			Updates(map[string]any{"withdrawn_by": by, "withdrawn_at": db.Micros(at)})
		if marked.Error != nil || marked.RowsAffected == 0 {
			return marked.Error
		}
		var head registerImportRow
		if err := tx.Where("id = ?", id).Take(&head).Error; err != nil {
			return fmt.Errorf("read the import: %w", err)
		}
		if err := tx.Where("case_number = ?", id).Delete(&projection.RegisterEntryRow{}).Error; err != nil {
			return fmt.Errorf("delete the imported entries: %w", err)
		}
		return head.audit(tx, "撤回台账导入", store.AppendChange(nil, "条数", strconv.Itoa(head.Entries), ""))
	})
}

func (r registerImportRow) audit(tx *gorm.DB, what string, changes []record.AuditChange) error {
	return store.AuditInUnit(tx, r.Unit, record.AuditEntry{
		Kind:    record.AuditRegister,
		What:    what,
		Thing:   r.ID,
		Name:    r.Register,
		Changes: changes,
	})
}

// CountImportedRows counts the rows that were imported into the registers of a kind, and not withdrawn.
func (r *Reader) CountImportedRows(ctx context.Context, kind procedure.Kind) (n int, err error) {
	err = r.db.Read(ctx).Model(&registerImportRow{}).Where("kind = ? AND withdrawn_by = ''", string(kind)).
		Select("coalesce(sum(entries), 0)").Scan(&n).Error
	return n, err
}
