package paymentstore

import (
	"context"

	"gongzhi/internal/payments"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/jsonlike"
	"gongzhi/internal/store/projection"
	"gongzhi/internal/store/visibility"
)

// This file finds the cases that pay, and those with a payment that a bank has returned.

const isPayingTask = "(body LIKE " + jsonlike.OptionPays + " OR body LIKE " + jsonlike.OptionPaid + ")"

// PayingCases returns the cases of a scope that may have a payment which f chooses. Damaged cases are named as bad
// items.
func (r *Reader) PayingCases(ctx context.Context, s record.Scope, f payments.Filter) ([]record.Case, error) {
	c := db.Where("number = ?", f.Case)
	if f.Case == "" {
		set := r.payingCaseSet(f)
		c = db.Where("number IN ("+set.SQL()+")", set.Args()...)
	}
	if len(f.Kinds) > 0 {
		c = c.And(db.Where("kind IN ?", f.Kinds))
	}

	c = c.And(visibility.To(s, projection.CasesTable, "number"))
	q := r.db.Read(ctx).Table(projection.CasesTable).Where(c.SQL(), c.Args()...).Order("number")
	return projection.ListOfCases[record.Case](q.Select("number AS case_number, body"), "the paying cases")
}

// payingCaseSet returns a query for the cases with a paying task of f's units, whose payment may lie in f's period.
func (r *Reader) payingCaseSet(f payments.Filter) db.Condition {
	ofUnits := db.Where(isPayingTask)
	if len(f.Units) > 0 {
		ofUnits = ofUnits.And(db.Where("holder_unit IN ?", f.Units))
	}
	tasks := func(index string, c db.Condition) db.Condition {
		c = c.And(ofUnits)
		return db.Where("SELECT case_number FROM tasks"+r.db.IndexedBy(index)+" WHERE "+c.SQL(), c.Args()...)
	}

	// A payment is entered on its day or later. An open task counts as closed at db.Never.
	entered := db.Where("1 = 1")
	if !f.From.IsZero() {
		entered = db.Where("closed_at >= ?", db.Micros(f.From.AddDays(-1).End()))
	}
	if !f.To.IsZero() {
		// A built-in procedure's answer lacks OptionPays, and its form may name an earlier day.
		const mayBeEarlier = "body LIKE " + jsonlike.TaskBackdated + " OR body NOT LIKE " + jsonlike.OptionPays
		entered = entered.And(db.Where("(closed_at < ? OR open OR "+mayBeEarlier+")", db.Micros(f.To.End())))
	}

	// A correction can give it another day, or repeat it.
	corrected := projection.AlteredCases(record.AlterationFilter{How: record.AlteredByCorrection, From: f.From})
	return db.UnionAll(
		tasks("tasks_paying", entered),
		tasks("tasks_case", db.Where("case_number IN ("+corrected.SQL()+")", corrected.Args()...)),
		tasks("tasks_returned", db.Where(projection.ReturnedTask)),
	)
}

// UnpaidCases returns the cases with a payment that the bank has returned, and that has not been made again. Damaged
// cases are named as bad items.
func (r *Reader) UnpaidCases(ctx context.Context) ([]record.Case, error) {
	q := r.db.Read(ctx).Table(projection.CasesTable).Where(projection.UnpaidCase)
	return projection.ListOfCases[record.Case](q.Select("number AS case_number, body"), "the unpaid cases")
}
