package app

import (
	"context"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/record"
	"gongzhi/internal/store/stores"
)

// storeReader is the read-only part of the store, with queries that depend on the time bound to case time.
type storeReader struct {
	*stores.Reader
	clock *clock
}

// NextDue returns the earliest time after the current case time at which an open task or wait is due, and false
// if there is none.
func (r storeReader) NextDue(ctx context.Context) (time.Time, bool, error) {
	return r.Reader.NextDue(ctx, r.clock.Now())
}

// storeWriter adapts the store to the interfaces through which the server writes.
type storeWriter struct {
	*stores.Store
	clock *clock
	kinds procedureSet
}

// StartCase gives a filing its case number, stores it and returns its command. The bool is false if the filing
// was already stored.
func (p storeWriter) StartCase(ctx context.Context, f cases.Filed) (record.Command, bool, error) {
	c := p.kinds.find(f.Command.Filing.Kind)
	return p.Store.StartCase(ctx, record.StartCase{
		Command: f.Command,
		Prefix:  c.Prefix,
		Form:    f.Form,
		Title:   f.Title,
		Files:   f.Files,
	})
}

// SaveCalendarYear stores a year's holidays, and signals open cases to recompute their provisional deadlines.
func (p storeWriter) SaveCalendarYear(ctx context.Context, table calendar.YearTable) error {
	if _, err := p.Store.SaveCalendarYear(ctx, table); err != nil {
		return err
	}
	return each.IgnoreBadItems(signalCalendarChange(ctx, p.Store, p.clock.signal)) // calendarJob reports them
}
