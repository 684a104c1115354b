package systemstore

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"gorm.io/gorm"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
)

// This file stores service accounts (对接系统), with which other systems call the API. Each belongs to a unit and has a
// person who is responsible for it.

type serviceRow struct {
	Code        string `gorm:"primaryKey"`
	Name        string
	Unit        string
	Responsible string
	Scopes      string
	Kinds       string
	PerMinute   int
	Disabled    bool
	Revision    int64
	GrantedBy   string
	GrantedAt   int64

	UnitName        string `gorm:"->"` // joined when read
	Path            string `gorm:"->"`
	District        string `gorm:"->"`
	ResponsibleName string `gorm:"->"`
}

func (serviceRow) TableName() string { return "service_accounts" }

func (r serviceRow) account() (record.ServiceAccount, error) {
	return record.ServiceAccount{
		Code:            r.Code,
		Name:            r.Name,
		Unit:            r.Unit,
		UnitName:        r.UnitName,
		District:        r.District,
		Path:            r.Path,
		Responsible:     r.Responsible,
		ResponsibleName: r.ResponsibleName,
		Scopes:          splitWords[string](r.Scopes),
		Kinds:           splitWords[procedure.Kind](r.Kinds),
		PerMinute:       r.PerMinute,
		Disabled:        r.Disabled,
		Revision:        r.Revision,
		Granted:         record.Act{User: r.GrantedBy, At: db.Moment(r.GrantedAt)},
	}, nil
}

func splitWords[T ~string](text string) []T {
	list := []T{}
	for word := range strings.FieldsSeq(text) {
		list = append(list, T(word))
	}
	return list
}

// joinWords is the inverse of splitWords. It sorts, and drops duplicates.
func joinWords[T ~string](list []T) string {
	words := db.Map(list, func(word T) string { return string(word) })
	slices.Sort(words)
	return strings.Join(slices.Compact(words), " ")
}

func readServices(q *gorm.DB) ([]record.ServiceAccount, error) {
	q = q.Select(`service_accounts.*, units.name AS unit_name, units.path, users.name AS responsible_name,
		CASE WHEN units.level = 'district' THEN units.code ELSE units.district END AS district`).
		Joins("JOIN units ON units.code = service_accounts.unit").
		Joins("JOIN users ON users.id = service_accounts.responsible").
		Order("service_accounts.code")
	return db.List(q, "service accounts", serviceRow.account)
}

func readService(q *gorm.DB, code string) (record.ServiceAccount, error) {
	found, err := readServices(q.Where("service_accounts.code = ?", code))
	if err != nil {
		return record.ServiceAccount{}, err
	}
	if len(found) == 0 {
		return record.ServiceAccount{}, db.NotFound("service.not_found", "未找到该对接系统")
	}
	return found[0], nil
}

// lockService returns a service account and locks its row, for a transaction that changes it, its tokens or
// its subscriptions.
func lockService(tx *gorm.DB, code string) (record.ServiceAccount, error) {
	var codes []string
	if err := db.ForUpdate(tx).Model(&serviceRow{}).Where("code = ?", code).Pluck("code", &codes).Error; err != nil {
		return record.ServiceAccount{}, fmt.Errorf("lock the service account: %w", err)
	}
	return readService(tx, code)
}

// ServiceAccount finds a service account by its code.
func (r *Reader) ServiceAccount(ctx context.Context, code string) (record.ServiceAccount, error) {
	return readService(r.db.Read(ctx), code)
}

// ServiceAccounts returns the service accounts of the units at or below the path area, or all accounts
// if area is empty.
func (r *Reader) ServiceAccounts(ctx context.Context, area string) ([]record.ServiceAccount, error) {
	return readServices(r.db.Read(ctx).Where("units.path >= ? AND units.path < ?", area, area+string(db.MaxRune)))
}

// CreateServiceAccount adds and audits a service account, with the audit actor in ctx as its grantor. It refuses a
// code that is taken.
func (s *Store) CreateServiceAccount(ctx context.Context, a record.ServiceAccount) error {
	return s.db.Transaction(ctx, func(tx *gorm.DB) error {
		row, err := newServiceRow(tx, a)
		if err != nil {
			return err
		}
		made := db.Once(tx, "code").Create(&row)
		err = db.RequireChange(made, "create the service account",
			db.Conflict("service.exists", "代码 %s 已被其他对接系统使用，请更换", a.Code))
		if err != nil {
			return err
		}
		return auditServiceChange(tx, "新建对接系统", record.ServiceAccount{Code: a.Code})
	})
}

// ChangeServiceAccount replaces a service account, with the caller as grantor. It refuses if a.Revision is
// not the stored one.
func (s *Store) ChangeServiceAccount(ctx context.Context, a record.ServiceAccount) error {
	return s.db.Transaction(ctx, func(tx *gorm.DB) error {
		old, err := lockService(tx, a.Code)
		if err != nil {
			return err
		}
		if old.Revision != a.Revision {
			return db.Conflict("service.stale", "该对接系统已被他人修改，请刷新后重试")
		}
		row, err := newServiceRow(tx, a)
		if err != nil {
			return err
		}
		if err := tx.Save(&row).Error; err != nil {
			return fmt.Errorf("change the service account: %w", err)
		}
		return auditServiceChange(tx, "修改对接系统", old)
	})
}

// newServiceRow validates a service account, and returns the row of its next revision with the caller as grantor.
func newServiceRow(tx *gorm.DB, a record.ServiceAccount) (serviceRow, error) {
	by, _ := record.AuditActorOf(tx.Statement.Context)
	row := serviceRow{
		Code:        a.Code,
		Name:        a.Name,
		Unit:        a.Unit,
		Responsible: a.Responsible,
		Scopes:      joinWords(a.Scopes),
		Kinds:       joinWords(a.Kinds),
		PerMinute:   a.PerMinute,
		Disabled:    a.Disabled,
		Revision:    a.Revision + 1,
	}

	if by.By.User != "" {
		row.GrantedBy, row.GrantedAt = by.By.User, db.Micros(by.At)
	}
	if err := db.CheckText(a.Code, a.Name); err != nil {
		return row, err
	}
	if err := db.RequireRow(tx, "units", "code", a.Unit, store.CodeUnit, "单位"); err != nil {
		return row, err
	}

	return row, db.RequireRow(tx, "users", "id", a.Responsible, store.CodeUser, "账号")
}

// auditServiceChange audits, under the label what, how the stored service account differs from old, whose Revision
// is 0 if it is new.
func auditServiceChange(tx *gorm.DB, what string, old record.ServiceAccount) error {
	now, err := readService(tx, old.Code)
	if err != nil {
		return err
	}

	describe := func(a record.ServiceAccount) [7]string {
		if a.Revision == 0 {
			return [7]string{}
		}
		scopes := db.Map(a.Scopes, record.ScopeTitle)
		return [7]string{
			a.Name,
			a.UnitName,
			a.ResponsibleName + "（" + a.Responsible + "）",
			strings.Join(scopes, "、"),
			joinWords(a.Kinds),
			strconv.Itoa(a.PerMinute),
			map[bool]string{false: "使用中", true: "已停用"}[a.Disabled],
		}
	}

	var changes []record.AuditChange
	before, after := describe(old), describe(now)
	for i, name := range []string{"名称", "所属单位", "负责人", "权限", "可以发起的事项", "每分钟请求数", "状态"} {
		changes = store.AppendChange(changes, name, before[i], after[i])
	}

	return auditService(tx, now, what, changes)
}

func auditService(tx *gorm.DB, a record.ServiceAccount, what string, changes []record.AuditChange) error {
	return store.Audit(tx, record.AuditEntry{
		Kind:    record.AuditAccount,
		What:    what,
		Thing:   a.User(),
		Name:    a.Name,
		Area:    a.Path,
		Changes: changes,
	})
}

// serviceByUser returns the service account with a user id, or nil.
func (r *Reader) serviceByUser(ctx context.Context, user string) (*record.ServiceAccount, error) {
	code, _ := procedure.ServiceCode(user)
	found, err := readServices(r.db.Read(ctx).Where("service_accounts.code = ?", code))
	if err != nil || len(found) == 0 {
		return nil, err
	}
	return &found[0], nil
}

// ServiceHolders returns, as the only holder, the service account that q.Seat.User names, even a disabled one. It
// returns no holder if the account does not exist, or belongs neither to the case's district nor to the city above it.
func (r *Reader) ServiceHolders(ctx context.Context, q record.HolderQuery) ([]procedure.Holder, error) {
	a, err := r.serviceByUser(ctx, q.Seat.User)
	if a == nil {
		return nil, err
	}

	district, err := r.core.Unit(ctx, q.District)
	if err != nil || !strings.HasPrefix(district.Path, a.Area()) {
		return nil, err
	}

	return []procedure.Holder{{
		Unit:     a.Unit,
		UnitName: a.UnitName,
		Role:     procedure.Service,
		RoleName: procedure.Service.Title(),
		User:     a.User(),
		UserName: a.Name,
	}}, nil
}

// ServiceIncumbents returns the service account with this user id as the only Person, or none if it is unknown or may
// not answer tasks. The Person has no units, because recusal applies only to people.
func (r *Reader) ServiceIncumbents(ctx context.Context, user string) ([]procedure.Person, error) {
	a, err := r.serviceByUser(ctx, user)
	if a == nil || !a.CanAnswer() {
		return nil, err
	}
	return []procedure.Person{{User: user, Name: a.Name}}, nil
}

// MergeServices moves the service accounts of a merged unit to its successor.
func MergeServices(o *store.Reorganiser) error {
	moved := o.TX.Model(&serviceRow{}).Where("unit = ?", o.Unit).
		Updates(map[string]any{"unit": o.To, "revision": gorm.Expr("revision + 1")})
	if moved.Error != nil {
		return fmt.Errorf("move the service accounts: %w", moved.Error)
	}
	if moved.RowsAffected > 0 {
		o.AddEffect("%d 个对接系统转到「%s」，令牌照常有效；能查阅本单位办件的，此后查阅的是它的办件。",
			moved.RowsAffected, o.After[o.To].Name)
	}
	return nil
}
