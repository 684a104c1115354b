package store

import (
	"context"
	"database/sql"
	"fmt"
	"strconv"

	"gorm.io/gorm"

	"gongzhi/calendar"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/projection"
	"gongzhi/internal/store/visibility"
)

type calendarRow struct {
	N       int64 `gorm:"primaryKey;autoIncrement:false"`
	Version string
	Tables  string
	Saved   int64
}

func (calendarRow) TableName() string { return "calendars" }

func (r calendarRow) calendar() (*calendar.Calendar, error) {
	tables, err := db.Decode[[]calendar.YearTable](r.Tables)
	if err != nil {
		return nil, err
	}
	c, err := calendar.New(tables...)
	if err != nil {
		return nil, fmt.Errorf("stored calendar %s: %w", r.Version, err)
	}
	return c, nil
}

// SaveCalendarYear stores and returns a new calendar version with the days off and make-up days (放假调休) of one year,
// in place of an earlier table of that year. Calendars are never changed: the new one is current, the old ones stay
// under their versions.
func (s *Store) SaveCalendarYear(ctx context.Context, table calendar.YearTable) (*calendar.Calendar, error) {
	if err := table.Validate(); err != nil {
		return nil, err
	}
	return s.saveCalendar(ctx, strconv.Itoa(table.Year), func(current *calendar.Calendar) (*calendar.Calendar, error) {
		return current.With(table)
	})
}

// AddReleasedYears adds to a saved calendar the years that newer releases bring. Years that an administrator
// loaded stay unchanged.
func (s *Store) AddReleasedYears(ctx context.Context) error {
	_, err := s.saveCalendar(ctx, "", func(current *calendar.Calendar) (*calendar.Calendar, error) {
		for _, table := range calendar.Official().Years() {
			if current.Loaded(table.Year) {
				continue
			}
			var err error
			if current, err = current.With(table); err != nil {
				return nil, err
			}
		}
		return current, nil
	})
	return err
}

// saveCalendar returns change(current calendar), and stores and audits it if it differs. what is the year for the
// audit entry, or "".
func (s *Store) saveCalendar(
	ctx context.Context, what string, change func(*calendar.Calendar) (*calendar.Calendar, error),
) (*calendar.Calendar, error) {
	var saved *calendar.Calendar
	err := s.db.Transaction(ctx, func(tx *gorm.DB) error {
		if err := LockDeclaredClaims(tx); err != nil {
			return err
		}

		current, n, err := readNewestCalendar(tx)
		if err != nil {
			return err
		}
		if saved, err = change(current); err != nil {
			return err
		}
		if saved.Version() == current.Version() {
			return nil
		}

		tables, err := db.Encode(saved.Years())
		if err != nil {
			return err
		}
		row := calendarRow{N: n + 1, Version: saved.Version(), Tables: tables, Saved: db.Micros(s.now())}
		if err := tx.Create(&row).Error; err != nil {
			return fmt.Errorf("save the calendar: %w", err)
		}

		return Audit(tx, record.AuditEntry{
			Kind:    record.AuditCalendar,
			What:    "载入工作日历",
			Thing:   what,
			Name:    what + " 年",
			Area:    record.Everywhere,
			Changes: AppendChange(nil, "日历版本", current.Version(), saved.Version()),
		})
	})
	return saved, err
}

// readNewestCalendar returns the last saved calendar and its serial number, or the built-in one and 0.
func readNewestCalendar(tx *gorm.DB) (*calendar.Calendar, int64, error) {
	var row calendarRow
	// Nearly every request runs this query. With LIMIT as a parameter, PostgreSQL would plan it again each time.
	if err := tx.Where("n = (SELECT MAX(n) FROM calendars)").Find(&row).Error; err != nil {
		return nil, 0, fmt.Errorf("read the calendar: %w", err)
	}
	if row.N == 0 {
		return calendar.Official(), 0, nil
	}
	c, err := row.calendar()
	return c, row.N, err
}

// Calendar returns a version of the working-day calendar, or the current one for "". It returns CodeCalendar
// for an unknown version. In the current one, all statutory holidays are off in the years that are not loaded.
func (r *Reader) Calendar(ctx context.Context, version string) (*calendar.Calendar, error) {
	if version == "" {
		c, _, err := readNewestCalendar(r.db.Read(ctx))
		if err != nil {
			return nil, err
		}
		return c.WithFestivals(true), nil
	}

	row, found, err := db.Optional[calendarRow](r.db.Read(ctx).Where("version = ?", version).Order("n DESC"),
		"the calendar")
	if err != nil {
		return nil, err
	}
	if found {
		return row.calendar()
	}
	if c, ok := calendar.Released(version); ok {
		return c, nil
	}

	return nil, db.NotFound(CodeCalendar, "未找到版本为 %.40q 的工作日历", version)
}

// RunningDeadlines lists the running deadlines of the open cases of a scope, by case. Paused clocks are left out: they
// are recomputed when they resume. With an error that names the cases which cannot be read, it returns the others.
func (r *Reader) RunningDeadlines(ctx context.Context, s record.Scope) ([]record.RunningDeadline, error) {
	var list []record.RunningDeadline
	add := func(clock, kase string) error {
		d, err := db.Decode[record.Deadline](clock)
		if err != nil || d.State != "running" {
			return err
		}

		of, err := db.Decode[record.Case](kase)
		if err != nil {
			return err
		}
		list = append(list, record.RunningDeadline{Deadline: d, CaseTitle: of.Title})
		return nil
	}

	var unreadable each.Error
	scan := func(rows *sql.Rows) error {
		var number, clock, kase string
		if err := rows.Scan(&number, &clock, &kase); err != nil {
			return err
		}
		if err := add(clock, kase); err != nil {
			unreadable.Add("办件 "+number+" 的时限", err)
		}
		return nil
	}

	c := visibility.To(s, projection.CasesTable, "number")
	query := `SELECT cases.number, deadlines.body, cases.body FROM cases JOIN deadlines ON deadlines.case_number = cases.number
		WHERE cases.open = TRUE AND deadlines.paused = FALSE AND ` + c.SQL() + ` ORDER BY cases.number, deadlines.seq`
	if err := db.Each(r.db.Read(ctx), scan, query, c.Args()); err != nil {
		return nil, fmt.Errorf("read running deadlines: %w", err)
	}
	return list, unreadable.OrNil()
}
