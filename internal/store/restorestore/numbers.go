package restorestore

import (
	"context"
	"database/sql"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"gorm.io/gorm"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
)

// An operator who knows the last case numbers that were given out before a restore may state them. The numbering then
// goes on from there, and not after the numbers that the restore has skipped.

// Numbering says where a series of case numbers stands after a restore.
type Numbering struct {
	Prefix string
	Known  string // the last number that the backup had counted or a case has; it ends in 000 if there is none
	Next   string // the number of the next case
}

// seriesState is the state of a series after a restore, in serials.
type seriesState struct {
	caseSeries
	setting string // keeps known from the first statement on, after which the counter no longer tells it
	known   int64
	counter int64
}

func (s seriesState) numbering() Numbering {
	return Numbering{Prefix: s.prefix, Known: s.number(s.known), Next: s.number(s.counter + 1)}
}

// NumberingsAfterRestore returns the series in which the last restore may have lost numbers. prefixes are those
// of all procedures.
func (r *Reader) NumberingsAfterRestore(ctx context.Context, prefixes []string) ([]Numbering, error) {
	tx := r.db.Read(ctx)
	restore, all, err := readRestoredSeries(tx, prefixes)
	if err != nil {
		return nil, err
	}
	return db.Convert(all, func(series caseSeries) (Numbering, error) {
		state, err := readSeriesState(tx, restore, series)
		return state.numbering(), err
	})
}

// StateLastNumbers makes each of numbers the last one of its series, and audits the changes. It changes nothing if one
// of them is below a number that the data knows, or belongs to no series of NumberingsAfterRestore.
func (s *Store) StateLastNumbers(ctx context.Context, prefixes, numbers []string) (stated []Numbering, err error) {
	err = s.db.Transaction(ctx, func(tx *gorm.DB) error {
		restore, unstated, err := readRestoredSeries(tx, prefixes)
		if err != nil {
			return err
		}

		var changes []record.AuditChange
		for _, number := range numbers {
			series, serial, _ := parseCaseNumber(number)
			i := slices.Index(unstated, series)
			if i < 0 {
				return db.Invalid(store.CodeCounter,
					"「%s」不是本次恢复涉及的办件编号，或同一类别重复指定。不带编号执行本命令可查看涉及的编号",
					number)
			}
			unstated = slices.Delete(unstated, i, i+1)
			before, err := stateLastSerial(tx, restore, series, serial)
			if err != nil {
				return err
			}
			after := before
			after.Next = series.number(serial + 1)
			stated = append(stated, after)
			changes = store.AppendChange(changes, "下一个编号", before.Next, after.Next)
		}

		if len(changes) == 0 {
			return nil
		}

		return store.Audit(tx, record.AuditEntry{
			Kind:    record.AuditOperation,
			What:    "恢复以后声明最后发出的编号",
			Name:    strings.Join(numbers, "、"),
			Changes: changes,
		})
	})
	return stated, err
}

// stateLastSerial sets the counter of a series, and returns where the series stood before.
func stateLastSerial(tx *gorm.DB, restore restoreRow, series caseSeries, serial int64) (Numbering, error) {
	// The lock makes a concurrent filing either visible below, or wait for the new counter.
	if _, err := store.AdvanceCounter(tx, series.district, series.prefix, series.year, 0); err != nil {
		return Numbering{}, err
	}

	state, err := readSeriesState(tx, restore, series)
	if err != nil {
		return Numbering{}, err
	}
	if serial < state.known {
		return Numbering{}, db.Conflict(store.CodeCounter, "现有数据已编至 %s，最后发出的编号不得为更小的 %s",
			series.number(state.known), series.number(serial))
	}

	err = db.Once(tx, "id").
		Create(&store.SettingRow{ID: state.setting, Value: strconv.FormatInt(state.known, 10)}).
		Error
	if err != nil {
		return Numbering{}, fmt.Errorf("keep the restored number: %w", err)
	}
	result := tx.Exec("UPDATE counters SET n = ? WHERE district = ? AND prefix = ? AND year = ?",
		serial, series.district, series.prefix, series.year)
	return state.numbering(), db.ErrorOf(result, "set the counter")
}

// readRestoredSeries returns the last restore, and the series of every district and prefix in the years from its
// backup to itself.
func readRestoredSeries(tx *gorm.DB, prefixes []string) (restoreRow, []caseSeries, error) {
	never := db.Conflict(store.CodeCounter, "该数据未曾从备份恢复，不存在跳号")
	restore, err := db.One[restoreRow](tx.Order("place DESC"), "the last restore", never)
	if err != nil {
		return restore, nil, err
	}

	var districts []string
	err = tx.Raw("SELECT DISTINCT district FROM units WHERE district <> '' ORDER BY district").Scan(&districts).Error
	if err != nil {
		return restore, nil, fmt.Errorf("read the districts: %w", err)
	}

	firstYear := restore.LastYear
	if restore.KeptUntil != 0 {
		firstYear = calendar.DateOf(db.Moment(restore.KeptUntil)).Year
	}

	var all []caseSeries
	for _, district := range districts {
		for year := firstYear; year <= restore.LastYear; year++ {
			for _, prefix := range prefixes {
				all = append(all, caseSeries{district: district, prefix: prefix, year: year})
			}
		}
	}

	return restore, all, nil
}

// selectSeriesState reads how many numbers the restores have skipped, the counter, the kept setting and the
// highest filed number.
const selectSeriesState = `SELECT (SELECT CAST(sum(skipped) AS BIGINT) FROM restores WHERE last_year >= @year),
	(SELECT n FROM counters WHERE district = @district AND prefix = @prefix AND year = @year),
	(SELECT CAST(value AS BIGINT) FROM settings WHERE id = @setting),
	(SELECT case_number FROM filings WHERE case_number BETWEEN @lowest AND @highest ORDER BY length(case_number) DESC, case_number DESC LIMIT 1)`

// highestSerial sorts after every other serial, also as text.
const highestSerial = 999_999_999_999_999_999

// readSeriesState reads the state of a series of case numbers. Its field known is the higher of the highest filed
// number and the counter's value in the backup.
func readSeriesState(tx *gorm.DB, restore restoreRow, series caseSeries) (seriesState, error) {
	state := seriesState{caseSeries: series, setting: fmt.Sprintf("restore.%d.%s", restore.Place, series.number(0))}
	var skipped int64
	var counter, kept sql.NullInt64
	var lastFiled sql.NullString

	err := tx.Raw(selectSeriesState, map[string]any{
		"district": series.district, "prefix": series.prefix, "year": series.year, "setting": state.setting,
		"lowest": series.number(0), "highest": series.number(highestSerial),
	}).Row().Scan(&skipped, &counter, &kept, &lastFiled)
	if err != nil {
		return state, fmt.Errorf("read the numbering of %s: %w", series.prefix, err)
	}

	state.counter = skipped // where a new counter begins
	if counter.Valid {
		state.counter = counter.Int64
	}
	counted := state.counter - restore.Skipped
	if kept.Valid {
		counted = kept.Int64
	}

	_, filed, _ := parseCaseNumber(lastFiled.String)
	state.known = max(counted, filed)
	return state, nil
}

var numberParts = regexp.MustCompile(`^(.+)-([^-]+)-(\d{4})-(\d{3,18})$`)

// caseSeries is the case numbers that one counter gives out.
type caseSeries struct {
	district, prefix string
	year             int
}

func (s caseSeries) number(serial int64) string {
	return store.FormatCaseNumber(s.district, s.prefix, s.year, serial)
}

// parseCaseNumber splits a case number. It returns zero values for a text that is not a number as the
// store allocates them.
func parseCaseNumber(number string) (_ caseSeries, serial int64, ok bool) {
	part := numberParts.FindStringSubmatch(number)
	if part == nil {
		return caseSeries{}, 0, false
	}
	year, _ := strconv.Atoi(part[3])
	serial, _ = strconv.ParseInt(part[4], 10, 64)
	return caseSeries{district: part[1], prefix: part[2], year: year}, serial, true
}

// SkipCaseNumber raises the counter to a case number that a restore has lost, so that it is not reused. It ignores a
// malformed number.
func (s *Store) SkipCaseNumber(ctx context.Context, number string) error {
	series, serial, ok := parseCaseNumber(number)
	if !ok {
		return nil
	}

	err := s.core.SetCounter(ctx, series.district, series.prefix, series.year, serial)
	if procedure.AsError(err) == nil {
		return err
	}
	return nil // the counter is further
}
