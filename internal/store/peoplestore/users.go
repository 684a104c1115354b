package peoplestore

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/unittable"
)

// This file stores user accounts. It also has the row type of posts: a post is a user's role in a unit for a term.

type userRow struct {
	ID           string `gorm:"primaryKey"`
	Name         string
	Disabled     bool
	PasswordHash string

	PasswordSince int64
	PasswordGiven bool

	Home string // unit code: whose administrators look after the account while it holds no post
}

func (userRow) TableName() string { return "users" }

func (r userRow) user() record.User {
	u := record.User{ID: r.ID, Name: r.Name, Disabled: r.Disabled, PasswordGiven: r.PasswordGiven}
	if r.PasswordSince > 0 {
		u.PasswordSince = db.Moment(r.PasswordSince)
	}
	return u
}

type postRow struct {
	ID       string  `gorm:"primaryKey"`
	UserID   *string // nil: vacant
	Unit     string
	Role     string
	RoleName string
	Custom   string
	FromDay  string
	ToDay    string
	UnitName string `gorm:"->"` // joined when read
	UserName string `gorm:"->"`

	record.Placement
}

func (postRow) TableName() string { return "posts" }

func (r postRow) post() (record.Post, error) {
	p := record.Post{
		ID:        r.ID,
		Unit:      r.Unit,
		UnitName:  r.UnitName,
		Role:      procedure.Role(r.Role),
		RoleName:  r.RoleName,
		Custom:    r.Custom,
		From:      r.FromDay,
		To:        r.ToDay,
		Placement: r.Placement,
	}
	if r.UserID != nil {
		p.User = *r.UserID
	}
	return p, nil
}

// CreateUser adds an account with the hash of its password. It returns a conflict error (CodeUserExists) if
// the login is taken.
func (s *Store) CreateUser(ctx context.Context, u record.User, passwordHash string) error {
	return s.db.Transaction(ctx, func(tx *gorm.DB) error { return s.createUser(tx, u, passwordHash) })
}

// createUser validates, inserts and audits an account, and records that its creator could sign in to it. It
// refuses a taken login.
func (s *Store) createUser(tx *gorm.DB, u record.User, passwordHash string) error {
	if u.ID == "" || u.Name == "" {
		return db.Invalid(store.CodeUser, "账号和姓名不能为空")
	}
	if err := db.CheckText(u.ID, u.Name); err != nil {
		return err
	}

	row := userRow{
		ID:            u.ID,
		Name:          u.Name,
		Disabled:      u.Disabled,
		PasswordHash:  passwordHash,
		PasswordSince: db.Micros(s.core.EngineTime()),
		PasswordGiven: u.PasswordGiven,
	}

	if by, known := record.AuditActorOf(tx.Statement.Context); known {
		row.Home = by.By.Unit
	}
	result := db.Once(tx, "id").Create(&row)
	err := db.RequireChange(result, "create the user", db.Conflict(store.CodeUserExists, "账号 %.40q 已存在", u.ID))
	if err != nil {
		return err
	}
	if err := recordControl(tx, u.ID, record.ControlCreated); err != nil {
		return err
	}

	return auditNewUser(tx, row)
}

// CreateAccount adds an account together with its first post, or neither.
func (s *Store) CreateAccount(ctx context.Context, u record.User, passwordHash string, p record.Post) error {
	return s.db.Transaction(ctx, func(tx *gorm.DB) error {
		if err := s.createUser(tx, u, passwordHash); err != nil {
			return err
		}
		return savePost(tx, p)
	})
}

// SetPassword stores the hash of a password that the user has chosen.
func (s *Store) SetPassword(ctx context.Context, id, passwordHash string) error {
	return s.ChangeUser(ctx, id, record.UserChange{PasswordHash: &passwordHash})
}

// ChangeUser updates only the fields of an account that c sets (see changeUser), so concurrent changes do not overwrite
// each other. Setting another user's password records that the caller could sign in as that user, who is notified.
// Setting one's own records that a password given by somebody else is replaced. A disabled account keeps its posts, but
// cannot act in them.
func (s *Store) ChangeUser(ctx context.Context, id string, c record.UserChange) error {
	return s.db.Transaction(ctx, func(tx *gorm.DB) error {
		if c.PasswordHash != nil {
			if err := recordUnapprovedReset(tx, id, record.ControlPassword); err != nil {
				return err
			}
			if _, err := claimAccount(tx, id); err != nil {
				return err
			}
		}
		return s.changeUser(tx, id, c)
	})
}

// changeUser applies and audits a change to an account, and adds a replaced password to the former ones. Disabling the
// account unbinds its identities, and is refused for an area's last administrator.
func (s *Store) changeUser(tx *gorm.DB, id string, c record.UserChange) error {
	values := map[string]any{}
	if c.Name != nil {
		if *c.Name == "" {
			return db.Invalid(store.CodeUser, "姓名不能为空")
		}
		if err := db.CheckText(*c.Name); err != nil {
			return err
		}
		values["name"] = *c.Name
	}

	if c.Disabled != nil {
		values["disabled"] = *c.Disabled
	}
	if c.PasswordHash != nil {
		values["password_hash"] = *c.PasswordHash
		values["password_since"] = db.Micros(s.core.EngineTime())
		values["password_given"] = c.Given
	}

	shuts := c.Disabled != nil && *c.Disabled
	if shuts {
		if err := LockAdmins(tx); err != nil {
			return err
		}
	}

	old, err := lockUser(tx, id)
	if err != nil {
		return err
	}
	if c.PasswordHash != nil {
		if err := s.retirePassword(tx, id); err != nil {
			return err
		}
	}
	if len(values) == 0 {
		values["id"] = id // only checks that the account exists
	}

	result := tx.Model(&userRow{}).Where("id = ?", id).Updates(values)
	if err := db.RequireChange(result, "change id", db.NotFound(store.CodeUser, "账号 %.40q 不存在", id)); err != nil {
		return err
	}

	if shuts && !old.Disabled {
		if err := s.requireOtherAdmin(tx, id); err != nil {
			return err
		}
		if err := tx.Where("user_id = ?", id).Delete(&identityRow{}).Error; err != nil {
			return fmt.Errorf("unbind the identities: %w", err)
		}
	}

	return auditUser(tx, old, c)
}

// UserByLogin returns the account with this login, with all its posts, and its password's hash; or a not-found
// error (CodeUser).
func (r *Reader) UserByLogin(ctx context.Context, id string) (record.User, string, error) {
	row, err := db.One[userRow](r.db.Read(ctx).Where("id = ?", id), "the user",
		db.NotFound(store.CodeUser, "账号 %.40q 不存在", id))
	if err != nil {
		return record.User{}, "", err
	}
	u := row.user()
	if u.Posts, err = r.readPosts(r.postQuery(ctx).Where("posts.user_id = ?", id)); err != nil {
		return u, "", err
	}
	err = r.setQualifier(ctx, &u, row.Home)
	return u, row.PasswordHash, err
}

// Users lists accounts in the order of their logins, with their posts.
func (r *Reader) Users(ctx context.Context, f record.UserFilter) ([]record.User, error) {
	q := r.db.Read(ctx).Order("id")
	if f.Limit > 0 {
		q = q.Limit(f.Limit)
	}
	if f.After != "" {
		q = q.Where("id > ?", f.After)
	}
	if f.InUse {
		q = q.Where("disabled = ?", false)
	}
	if f.Unit != "" {
		q = q.Where("id IN (?)", db.Fresh(q).Table("posts").Select("user_id").Where("unit = ?", f.Unit))
	}
	if f.ID != "" {
		q = q.Where("id = ?", f.ID)
	}

	if f.Area != "" {
		standing := func() *gorm.DB {
			return db.Fresh(q).Table("posts").
				Select("user_id").
				Where("user_id IS NOT NULL AND (to_day = ? OR to_day >= ?)", "", f.Day)
		}
		q = q.Where(db.Fresh(q).Where("id IN (?)", standing().Where("unit IN (?)", unittable.UnderPath(q, f.Area))).
			Or("id NOT IN (?) AND (home = ? OR home IN (?))", standing(), "", unittable.UnderPath(q, f.Area)))
	}

	if f.Text != "" {
		at := matchingPeople(joinHeldPosts(db.Fresh(q)), f.Text).Select("posts.user_id")
		q = q.Where(store.Containing(db.Fresh(q), "lower(id)", f.Text).
			Or(store.Containing(db.Fresh(q), "lower(name)", f.Text)).Or("id IN (?)", at))
	}

	var rows []userRow
	if err := q.Find(&rows).Error; err != nil {
		return nil, fmt.Errorf("read users: %w", err)
	}
	ids := db.Map(rows, func(row userRow) string { return row.ID })
	posts, err := r.readPosts(r.postQuery(ctx).Where("posts.user_id IN ?", ids))
	if err != nil {
		return nil, err
	}

	held := map[string][]record.Post{}
	for _, p := range posts {
		held[p.User] = append(held[p.User], p)
	}
	list := make([]record.User, len(rows))
	for i, row := range rows {
		list[i] = row.user()
		list[i].Posts = held[row.ID]
	}

	return list, nil
}
