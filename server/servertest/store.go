package servertest

import (
	"context"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/record"
	"gongzhi/internal/store/stores"
)

// reader is the store's Reader in case time, with the fault of World.Broken.
type reader struct {
	*stores.Reader
	w *World
}

// CaseDesk, with which a case is loaded, fails with World.Broken if that is set.
func (r *reader) CaseDesk(ctx context.Context, scope record.Scope, number string) (record.Desk, error) {
	if r.w.Broken != nil {
		return record.Desk{}, r.w.Broken
	}
	return r.Reader.CaseDesk(ctx, scope, number)
}

// CurrentDesk fails as CaseDesk does.
func (r *reader) CurrentDesk(ctx context.Context, scope record.Scope, number string) (record.Desk, error) {
	if r.w.Broken != nil {
		return record.Desk{}, r.w.Broken
	}
	return r.Reader.CurrentDesk(ctx, scope, number)
}

// NextDue implements server.Reader.
func (r *reader) NextDue(ctx context.Context) (time.Time, bool, error) {
	return r.Reader.NextDue(ctx, r.w.App.Clock.Now())
}

// writer adapts the store to the two interfaces whose signatures differ from its own, as package app does.
type writer struct {
	*stores.Store
	w *World
}

// StartCase implements cases.Commands. It adds the prefix of the case number from the catalogue.
func (s writer) StartCase(ctx context.Context, f cases.Filed) (record.Command, bool, error) {
	kind, _ := s.w.App.Cases.Procedure(f.Command.Filing.Kind)
	return s.Store.StartCase(ctx, record.StartCase{
		Command: f.Command,
		Prefix:  kind.Prefix,
		Form:    f.Form,
		Title:   f.Title,
		Files:   f.Files,
	})
}

// SaveCalendarYear implements admin.People.
func (s writer) SaveCalendarYear(ctx context.Context, table calendar.YearTable) error {
	_, err := s.Store.SaveCalendarYear(ctx, table)
	return err
}
