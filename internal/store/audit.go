package store

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/unittable"
)

// auditRow is an entry of the audit log (操作日志), which records actions outside cases.
type auditRow struct {
	Seq     int64 `gorm:"primaryKey;autoIncrement:false"`
	At      int64
	Kind    string
	ByUser  string
	ByName  string
	Unit    string
	Role    string
	Post    string
	Address string
	What    string
	Thing   string
	Name    string
	Area    string
	Changes string
	Prev    string
	Hash    string
}

func (auditRow) TableName() string { return "deeds" }

func (r auditRow) entry() (record.AuditEntry, error) {
	changes, err := db.Decode[[]record.AuditChange](r.Changes)
	return record.AuditEntry{
		Seq:     r.Seq,
		At:      db.Moment(r.At),
		Kind:    record.AuditKind(r.Kind),
		Post:    r.Post,
		Address: r.Address,
		What:    r.What,
		Thing:   r.Thing,
		Name:    r.Name,
		By:      procedure.Actor{User: r.ByUser, Name: r.ByName, Unit: r.Unit, Role: procedure.Role(r.Role)},
		Area:    r.Area,
		Changes: changes,
		Hash:    r.Hash,
	}, err
}

// event converts the entry to the event whose hash it stores. The hash covers every column.
func (r auditRow) event() (procedure.Event, error) {
	data, err := db.Encode([]string{r.Post, r.Address, r.What, r.Thing, r.Name, r.Area, r.Changes})
	return procedure.Event{
		Seq:   r.Seq,
		Type:  procedure.EventType(r.Kind),
		At:    db.Moment(r.At),
		Data:  []byte(data),
		Prev:  r.Prev,
		Hash:  r.Hash,
		Actor: procedure.Actor{User: r.ByUser, Name: r.ByName, Unit: r.Unit, Role: procedure.Role(r.Role)},
	}, err
}

// auditChainRow has the head of the audit log and its start: the first Gone entries were removed, and Anchor is the
// hash of the last.
type auditChainRow struct {
	ID     int64 `gorm:"primaryKey;autoIncrement:false"`
	Head   int64
	Hash   string
	Gone   int64
	Anchor string
}

func (auditChainRow) TableName() string { return "deed_chain" }

// WriteAudit calls Audit in its own transaction, for an action that changes no data, such as a sign-in or a refusal.
func (s *Store) WriteAudit(ctx context.Context, d record.AuditEntry) error {
	return s.db.Transaction(ctx, func(tx *gorm.DB) error { return Audit(tx, d) })
}

// lockAuditLog blocks other appends to the audit log until the transaction ends, and reads its head into chain.
func lockAuditLog(tx *gorm.DB, chain *auditChainRow) error {
	return db.ErrorOf(db.ForUpdate(tx).Take(chain), "lock the record of deeds")
}

// Audit appends d to the audit log in tx, with the time, actor and default area of tx's context. If that context has no
// actor, Audit does nothing. It locks the log, so call it last.
func Audit(tx *gorm.DB, d record.AuditEntry) error {
	auditActor, known := record.AuditActorOf(tx.Statement.Context)
	if !known {
		return nil
	}
	return AppendAuditEntry(tx, attributeTo(auditActor, d))
}

// attributeTo returns d with the time, the actor and the default area of a caller.
func attributeTo(caller record.AuditActor, d record.AuditEntry) record.AuditEntry {
	d.Area = cmp.Or(d.Area, caller.Area)
	d.At = caller.At
	d.By = caller.By
	d.Post = caller.Post
	d.Address = caller.Address
	return d
}

// AppendAuditEntry locks the audit log and appends d to its hash chain. Unlike Audit, it takes the actor,
// time and area from d.
func AppendAuditEntry(tx *gorm.DB, d record.AuditEntry) error {
	var chain auditChainRow
	if err := lockAuditLog(tx, &chain); err != nil {
		return err
	}
	return appendToAuditChain(tx, chain, []record.AuditEntry{d})
}

// auditRowsPerStatement keeps a statement below the databases' limits on parameters.
const auditRowsPerStatement = 500

// appendToAuditChain appends at least one entry to the audit log, whose head tx has locked and read into chain.
func appendToAuditChain(tx *gorm.DB, chain auditChainRow, list []record.AuditEntry) error {
	end := chainRow{Head: chain.Head, Hash: chain.Hash}
	var rows []auditRow
	for _, d := range list {
		row, err := newAuditRow(end.Head+1, d)
		if err != nil {
			return err
		}
		e, err := row.event()
		if err != nil {
			return err
		}

		end.link(&e)
		row.Prev, row.Hash = e.Prev, e.Hash
		rows = append(rows, row)
	}

	for part := range slices.Chunk(rows, auditRowsPerStatement) {
		if err := tx.Create(&part).Error; err != nil {
			return fmt.Errorf("write a deed: %w", err)
		}
	}

	result := tx.Model(&chain).Updates(map[string]any{"head": end.Head, "hash": end.Hash})
	return db.ErrorOf(result, "advance the record of deeds")
}

// newAuditRow returns the row of an entry, without its hashes.
func newAuditRow(seq int64, d record.AuditEntry) (auditRow, error) {
	changes, err := db.Encode(append([]record.AuditChange{}, d.Changes...))
	return auditRow{
		Seq:     seq,
		At:      db.Micros(d.At),
		Kind:    string(d.Kind),
		ByUser:  d.By.User,
		ByName:  d.By.Name,
		Unit:    d.By.Unit,
		Role:    string(d.By.Role),
		Post:    d.Post,
		Address: d.Address,
		What:    d.What,
		Thing:   d.Thing,
		Name:    d.Name,
		Area:    d.Area,
		Changes: changes,
	}, err
}

// AuditInUnit is Audit for an entry that is filed under the area of a unit.
func AuditInUnit(tx *gorm.DB, unit string, d record.AuditEntry) (err error) {
	if d.Area, err = AreaOfUnit(tx, unit); err != nil {
		return err
	}
	return Audit(tx, d)
}

// AppendChange adds a change to a list, unless before and after are equal.
func AppendChange(list []record.AuditChange, name, before, after string) []record.AuditChange {
	if before == after {
		return list
	}
	return append(list, record.AuditChange{Name: name, Before: before, After: after})
}

// AreaOfUnit returns the path of a unit, under which audit entries about it are filed, or "" if the unit is unknown.
func AreaOfUnit(tx *gorm.DB, unit string) (string, error) {
	row, _, err := db.Optional[unittable.Row](tx.Where("code = ?", unit), "the unit")
	return row.Path, err
}

// ClearOldAuditEntries deletes the whole months of the audit log that precede its newest entry by more than
// Options.KeepAudit (0 keeps all), and audits the deletion. The remaining entries verify from the hash of the
// last deleted one.
func (s *Store) ClearOldAuditEntries(ctx context.Context) error {
	if s.keepAudit == 0 {
		return nil
	}

	var ends []auditRow // the first and the last entry, read without a lock because there is usually nothing to delete
	err := s.db.Read(ctx).
		Where("seq IN (SELECT MIN(seq) FROM deeds UNION SELECT MAX(seq) FROM deeds)").
		Order("seq").
		Find(&ends).Error
	if err != nil {
		return fmt.Errorf("read the record of deeds: %w", err)
	}
	if len(ends) < 2 {
		return nil
	}

	now := db.Moment(ends[1].At)
	oldest := now.Add(-s.keepAudit).In(calendar.Zone)
	from := time.Date(oldest.Year(), oldest.Month(), 1, 0, 0, 0, 0, calendar.Zone)
	if ends[0].At >= db.Micros(from) {
		return nil
	}

	return s.db.Transaction(ctx, func(tx *gorm.DB) error {
		var last auditRow
		err := tx.Where("seq < (SELECT MIN(seq) FROM deeds WHERE at >= ?)", db.Micros(from)).
			Order("seq DESC").
			Limit(1).
			Find(&last).Error
		if err != nil || last.Seq == 0 {
			return err
		}

		d := record.AuditEntry{
			At:      now,
			By:      procedure.SystemSchedule,
			Kind:    record.AuditLog,
			What:    "删除期满的管理记录",
			Area:    record.Everywhere,
			Name:    fmt.Sprintf("%s以前的，至第 %d 条", calendar.DateOf(from), last.Seq),
			Changes: AppendChange(nil, "末条的摘要", last.Hash, ""),
		}
		if err := AppendAuditEntry(tx, d); err != nil {
			return err
		}
		if err := tx.Where("seq <= ?", last.Seq).Delete(&auditRow{}).Error; err != nil {
			return fmt.Errorf("remove old deeds: %w", err)
		}

		result := tx.Model(&auditChainRow{ID: 1}).Updates(map[string]any{"gone": last.Seq, "anchor": last.Hash})
		return db.ErrorOf(result, "keep where the record of deeds begins")
	})
}
