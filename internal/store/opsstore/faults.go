package opsstore

import (
	"context"
	"strings"

	"gorm.io/gorm/clause"

	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
)

// This file stores faults. A fault records that a Temporal activity of a case keeps failing, with its last error.
// A fault without a case is that of a job or a chore, and counts no attempts: see ops.BackgroundFaults.

type faultRow struct {
	CaseNumber string `gorm:"primaryKey"`
	Run        string `gorm:"primaryKey"`
	Activity   string `gorm:"primaryKey"`
	Type       string
	Attempt    int64
	Error      string
	First      int64
	Last       int64
}

func (faultRow) TableName() string { return "faults" }

func (r faultRow) fault() (record.Fault, error) {
	return record.Fault{
		Case:     r.CaseNumber,
		Run:      r.Run,
		Activity: r.Activity,
		Type:     r.Type,
		Attempt:  int32(r.Attempt),
		Error:    r.Error,
		First:    db.Moment(r.First),
		Last:     db.Moment(r.Last),
	}, nil
}

const maxErrorRunes = 2000

// NoteFault records another failure of an activity, and keeps the time of the first.
func (s *Store) NoteFault(ctx context.Context, f record.Fault) error {
	text := []rune(strings.ReplaceAll(f.Error, "\x00", "")) // PostgreSQL refuses that character
	row := faultRow{
		CaseNumber: f.Case,
		Run:        f.Run,
		Activity:   f.Activity,
		Type:       f.Type,
		Attempt:    int64(f.Attempt),
		Error:      string(text[:min(len(text), maxErrorRunes)]),
		First:      db.Micros(f.First),
		Last:       db.Micros(f.Last),
	}

	result := s.db.Write(ctx).Clauses(clause.OnConflict{
		Columns:   []clause.Column{{Name: "case_number"}, {Name: "run"}, {Name: "activity"}},
		DoUpdates: clause.AssignmentColumns([]string{"attempt", "error", "last"}),
	}).Create(&row)
	return db.ErrorOf(result, "note the fault of "+f.Case)
}

// ClearFault deletes the fault of an activity that has ended.
func (s *Store) ClearFault(ctx context.Context, number, run, activity string) error {
	result := s.db.Write(ctx).
		Where("case_number = ? AND run = ? AND activity = ?", number, run, activity).
		Delete(&faultRow{})
	return db.ErrorOf(result, "clear the fault of "+number)
}

// MarkFaultsStale zeroes the time of the last failure in a case's faults. A manual retry needs it: attempts count from
// 1 again, and an activity that succeeds at its first attempt does not clear its fault.
func (s *Store) MarkFaultsStale(ctx context.Context, number string) error {
	result := s.db.Write(ctx).Model(&faultRow{}).Where("case_number = ?", number).Update("last", 0)
	return db.ErrorOf(result, "doubt the faults of "+number)
}

// Faults lists the uncleared faults, stale ones too, of activities that have failed attempts times or
// more, oldest first.
func (r *Reader) Faults(ctx context.Context, attempts int32) ([]record.Fault, error) {
	q := r.db.Read(ctx).Where("attempt >= ?", attempts).Order("first, case_number, run, activity")
	return db.List(q, "the faults", faultRow.fault)
}

// BackgroundFaults lists the uncleared faults of jobs and chores, oldest first.
func (r *Reader) BackgroundFaults(ctx context.Context) ([]record.Fault, error) {
	q := r.db.Read(ctx).Where("case_number = ''").Order("first, run, activity")
	return db.List(q, "the faults of background work", faultRow.fault)
}
