package peoplestore

import (
	"cmp"
	"context"
	"database/sql"
	"fmt"
	"maps"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongzhi/calendar"
	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
)

// controlRow records a control: one user alone has created or reset another's account, and so could
// sign in as its holder.
type controlRow struct {
	ID       string `gorm:"primaryKey"`
	UserID   string
	ByUser   string
	Kind     string
	At       int64
	Claimed  int64 // the start of the control period; 0 until the holder replaces the given password
	Cleared  int64 // the time as of which a verification ended the control, or 0
	Verifier string
	Anchor   string // the path of the area in which the user is trusted as a first officer

	Name         string `gorm:"->"` // joined when read
	ByName       string `gorm:"->"`
	VerifierName string `gorm:"->"`
}

func (controlRow) TableName() string { return "account_controls" }

func (r controlRow) control() (record.Control, error) {
	c := record.Control{
		ID:           r.ID,
		User:         r.UserID,
		Name:         r.Name,
		By:           r.ByUser,
		ByName:       r.ByName,
		Kind:         record.ControlKind(r.Kind),
		At:           db.Moment(r.At),
		VerifierName: r.VerifierName,
		Anchor:       r.Anchor,
	}

	if r.Claimed != 0 {
		c.Claimed = db.Moment(r.Claimed)
	}
	if r.Cleared != 0 {
		c.Cleared = db.Moment(r.Cleared)
	}

	return c, nil
}

type controlMarkRow struct {
	CaseNumber, Step, Control string
	Shared                    bool // earlier releases also marked accounts without a common controller
}

func (controlMarkRow) TableName() string { return "control_marks" }

// recordControl records that the caller alone has created or reset user's account, and so could sign in as user. It
// does nothing if the caller is that user or has no account, like the command line.
func recordControl(tx *gorm.DB, user string, kind record.ControlKind) error {
	by, _ := record.AuditActorOf(tx.Statement.Context)
	if by.By.User == "" || by.By.User == user {
		return nil
	}
	row := controlRow{ID: db.NewID(""), UserID: user, ByUser: by.By.User, Kind: string(kind), At: db.Micros(by.At)}
	if kind == record.ControlFactor { // the password stays as it was
		row.Claimed = row.At
	}
	return db.ErrorOf(tx.Create(&row), "record who controls the account")
}

// claimAccount starts the period of the controls over user that waited for the holder to replace a password set by
// another user, and reports whether there were any. It does nothing unless the caller is user.
func claimAccount(tx *gorm.DB, user string) (bool, error) {
	by, _ := record.AuditActorOf(tx.Statement.Context)
	if by.By.User != user {
		return false, nil
	}
	result := tx.Model(&controlRow{}).Where("user_id = ? AND claimed = 0", user).Update("claimed", db.Micros(by.At))
	return result.RowsAffected > 0, db.ErrorOf(result, "record that the holder has the account")
}

// notifyOfReset queues a message to user that the person named from has reset the account; kind says which credential.
func notifyOfReset(tx *gorm.DB, user string, kind record.ControlKind, from string, at time.Time) error {
	holder, err := lockUser(tx, user)
	if err != nil || holder.ID == "" {
		return err
	}
	return store.EnqueueInTx(tx, notify.Message{
		Source: "reset." + db.NewID(""),
		Kind:   notify.Reset,
		At:     at,
		Title:  kind.Title(),
		From:   from,
		To:     procedure.Holder{Unit: holder.Home, User: user},
	})
}

// recordUnapprovedReset notifies user that the caller alone has reset the account, and calls recordControl. It skips
// the same callers.
func recordUnapprovedReset(tx *gorm.DB, user string, kind record.ControlKind) error {
	by, _ := record.AuditActorOf(tx.Statement.Context)
	if by.By.User == "" || by.By.User == user {
		return nil
	}
	if err := notifyOfReset(tx, user, kind, by.By.Name, by.At); err != nil {
		return err
	}
	return recordControl(tx, user, kind)
}

// AppointFirstOfficer saves the post of one of an area's first administrators, operators or auditors. No other
// officer can verify their accounts yet, so it marks the account as trusted in the area. Users who are no longer
// officers lose that mark.
func (s *Store) AppointFirstOfficer(ctx context.Context, p record.Post, area string) error {
	return s.db.Transaction(ctx, func(tx *gorm.DB) error {
		serving := db.Fresh(tx).Model(&postRow{}).
			Select("user_id").
			Where("user_id IS NOT NULL AND role IN ? AND (to_day = '' OR to_day >= ?)",
				procedure.SeparatedRoles(), calendar.DateOf(s.core.CaseTime(tx)).String())
		err := tx.Model(&controlRow{}).Where("anchor = ? AND user_id NOT IN (?)", area, serving).
			Update("anchor", "").Error
		if err != nil {
			return fmt.Errorf("end the trust in former officers: %w", err)
		}
		if err := tx.Model(&controlRow{}).Where("user_id = ?", p.User).Update("anchor", area).Error; err != nil {
			return fmt.Errorf("trust the first officer: %w", err)
		}
		return savePost(tx, p)
	})
}

// readControls returns the controls that meet a condition, oldest first. The names of holder and maker
// tell namesakes apart.
func (r *Reader) readControls(ctx context.Context, where string, args ...any) (controls []record.Control, err error) {
	var logins []string
	err = db.Each(
		r.db.Read(ctx),
		func(rows *sql.Rows) error {
			var row controlRow
			var withAccount bool
			err := rows.Scan(&row.ID, &row.UserID, &row.ByUser, &row.Kind, &row.At, &row.Claimed, &row.Cleared,
				&row.Verifier, &row.Anchor, &row.Name, &row.ByName, &row.VerifierName, &withAccount)
			if err != nil {
				return err
			}
			c, err := row.control()
			// An imported staff table creates accounts together with their workplace accounts, so those count as
			// initial too.
			c.Initial = c.Kind == record.ControlCreated || (c.Kind == record.ControlWorkplace && withAccount)
			controls, logins = append(controls, c), append(logins, c.User, c.By)
			return err
		},
		`SELECT c.id, user_id, by_user, kind, at, claimed, cleared, verifier, anchor, holder.name, maker.name, coalesce(officer.name, ''),
		EXISTS (SELECT 1 FROM account_controls AS made WHERE made.user_id = c.user_id AND made.kind = 'created' AND made.at = c.at)
		FROM account_controls AS c JOIN users AS holder ON holder.id = user_id JOIN users AS maker ON maker.id = by_user
		LEFT JOIN users AS officer ON officer.id = verifier WHERE `+where+` ORDER BY at, c.id`,
		args,
	)
	if err != nil {
		return nil, db.Wrap(err, "read who controls accounts")
	}

	namesakes, err := r.namesakesAmong(ctx, logins...)
	for i, c := range controls {
		controls[i].Name = cmp.Or(namesakes[c.User].Title(), c.Name)
		controls[i].ByName = cmp.Or(namesakes[c.By].Title(), c.ByName)
	}

	return controls, err
}

// Controls returns all past and present controls (see controlRow) over some accounts and, recursively, their
// controllers, oldest first.
func (r *Reader) Controls(ctx context.Context, users ...string) ([]record.Control, error) {
	return r.readControls(ctx, `user_id IN (WITH RECURSIVE involved (id) AS (SELECT id FROM users WHERE id IN ?
		UNION SELECT by_user FROM account_controls JOIN involved ON involved.id = user_id) SELECT id FROM involved)`,
		db.Padded(users))
}

// OpenControls returns the controls over enabled accounts that are neither verified nor expired at a
// moment, oldest first.
func (r *Reader) OpenControls(ctx context.Context, at time.Time) ([]record.Control, error) {
	return r.readControls(ctx, "NOT holder.disabled AND cleared = 0 AND (claimed = 0 OR claimed > ?)",
		db.Micros(at.AddDate(0, 0, -record.ControlDays)))
}

// ClearControls ends the controls over some accounts, all or none, because the caller has verified them with their
// holders (身份核实). They end as of the time when each holder last replaced a password set by another user. It refuses
// if a holder has not done so.
func (s *Store) ClearControls(ctx context.Context, controls []record.Control, reason string) error {
	by, _ := record.AuditActorOf(ctx)
	ids := map[string][]string{}
	since := map[string]int64{}
	names := map[string]string{}
	for _, c := range controls {
		names[c.User] = c.Name
		ids[c.User] = append(ids[c.User], c.ID)
		since[c.User] = max(since[c.User], db.Micros(c.Claimed))
	}

	return s.db.Transaction(ctx, func(tx *gorm.DB) error {
		var entries []record.AuditEntry
		for _, user := range slices.Sorted(maps.Keys(ids)) {
			holder, err := lockUser(tx, user)
			if err != nil {
				return err
			}

			var given int64
			err = tx.Model(&controlRow{}).Where("user_id = ? AND claimed = 0", user).Count(&given).Error
			if err != nil {
				return fmt.Errorf("look for a given password: %w", err)
			}
			if given > 0 {
				return db.Conflict("account.unclaimed", "%s仍在使用他人设置的密码，请待其修改密码后再核实", names[user])
			}

			err = tx.Model(&controlRow{}).Where("id IN ? AND cleared = 0", ids[user]).
				Updates(map[string]any{"cleared": since[user], "verifier": by.By.User}).Error
			if err != nil {
				return fmt.Errorf("clear the controls: %w", err)
			}

			area, err := store.AreaOfUnit(tx, holder.Home)
			if err != nil {
				return err
			}

			entries = append(entries, record.AuditEntry{
				Kind:    record.AuditAccount,
				What:    "核实本人",
				Thing:   user,
				Name:    holder.Name,
				Area:    area,
				Changes: store.AppendChange(nil, "核实方式", "", reason),
			})
		}

		for _, e := range entries {
			if err := store.Audit(tx, e); err != nil {
				return err
			}
		}

		return nil
	})
}

// MarkControls records on a case which of its steps were taken by an account under another user's control.
// It is idempotent.
func (s *Store) MarkControls(ctx context.Context, number string, marks []record.ControlMark) error {
	rows := db.Map(marks, func(m record.ControlMark) controlMarkRow {
		return controlMarkRow{CaseNumber: number, Step: m.Step, Control: m.Control.ID, Shared: true}
	})
	return db.ErrorOf(db.Once(s.db.Write(ctx), "case_number", "step", "control", "shared").Create(&rows),
		"mark the case")
}

// ControlMarks returns the steps of a case that MarkControls has recorded, each with its control, the
// oldest control first.
func (r *Reader) ControlMarks(ctx context.Context, number string) ([]record.ControlMark, error) {
	var rows []controlMarkRow
	if err := r.db.Read(ctx).Where("case_number = ? AND shared", number).Order("step").Find(&rows).Error; err != nil {
		return nil, fmt.Errorf("read the marks of the case: %w", err)
	}
	if len(rows) == 0 {
		return nil, nil
	}

	controls, err := r.readControls(ctx, "c.id IN (SELECT control FROM control_marks WHERE case_number = ?)", number)
	var marks []record.ControlMark
	for _, c := range controls {
		for _, row := range rows {
			if row.Control == c.ID {
				marks = append(marks, record.ControlMark{Step: row.Step, Control: c})
			}
		}
	}

	return marks, err
}

// AskToVerify tells officers that a step waits until they verify the accounts of the people in names. source is the
// deduplication key.
func (s *Store) AskToVerify(
	ctx context.Context, officers []record.Post, source, step, names string, at time.Time,
) error {
	return s.db.Transaction(ctx, func(tx *gorm.DB) error {
		for _, p := range officers {
			err := store.EnqueueInTx(tx, notify.Message{
				Source: source,
				Kind:   notify.Verify,
				At:     at,
				Title:  step,
				From:   names,
				To:     procedure.Holder{Unit: p.Unit, User: p.User},
			})
			if err != nil {
				return err
			}
		}
		return nil
	})
}
