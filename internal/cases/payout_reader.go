package cases

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/cases/payouts"
	"gongzhi/internal/payments"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// This file gives package payouts a case as far as the user may read it.

// Ledger returns what the payments of the case are derived from.
func (loaded Loaded) Ledger() payouts.Ledger {
	return payouts.Ledger{Proc: loaded.Proc, Tasks: loaded.Tasks}
}

// NewPayoutReader returns the reader of a case's payments. events are those of LoadMoneyEvents.
func (s *Service) NewPayoutReader(
	ctx context.Context, loaded Loaded, events []procedure.Event, hidden []string, noted Reading,
) payouts.Reader {
	reader := payouts.Reader{
		Ledger:  loaded.Ledger(),
		Case:    loaded.Case,
		Who:     loaded.Who,
		Viewer:  loaded,
		Repeats: s.Repeats(),
		Today:   calendar.DateOf(s.Clock.Now()),
		Events:  events,
		Hidden:  hidden,
		FormOf: func(t record.Task, form json.RawMessage) (payouts.Form, error) {
			return s.newPayoutForm(ctx, loaded, t, form, hidden)
		},
		Note: noted.noteFields,
	}
	if pending := loaded.Case.Correction; pending != nil {
		proposal, _ := slicex.Find(events, func(e procedure.Event) bool { return e.Seq == pending.Seq })
		reader.Proposed = CorrectedFieldsOf(proposal).Transfer
	}
	return reader
}

// loadPayoutForm returns today's form for a task.
func (s *Service) loadPayoutForm(ctx context.Context, loaded Loaded, t record.Task) (f payouts.Form, _ error) {
	form, err := s.Reader.CaseForm(ctx, t.Case)
	if err != nil {
		return f, err
	}
	hidden, err := loaded.HiddenFields()
	if err != nil {
		return f, err
	}

	f, err = s.newPayoutForm(ctx, loaded, t, form, hidden)
	f.Note = loaded.Reading(ctx).noteFields
	return f, err
}

// newPayoutForm returns a form for a task, without the hidden fields. It notes no reading.
func (s *Service) newPayoutForm(
	ctx context.Context, loaded Loaded, t record.Task, form json.RawMessage, hidden []string,
) (f payouts.Form, _ error) {
	f.Note = func(...string) {}
	if loaded.Proc.Definition != "" {
		published, err := s.Definitions.Published(ctx, loaded.Proc.Kind, loaded.Proc.Version)
		if published == nil {
			return f, cmp.Or[error](err, ErrNoProcedure)
		}
		f.Fields, f.Format = published.Definition.Form, published.Definition.Format
	}

	hidden = loaded.withoutShared(hidden, form)
	form, err := loaded.withOwnRows(form, hidden)
	if err != nil {
		return f, err
	}
	if err := json.Unmarshal(form, &f.Values); err != nil {
		return f, fmt.Errorf("the application of %s: %w", t.Case, err)
	}
	maps.Copy(f.Values, loaded.Proc.OwnValues(t.Stage, t.Set, form))

	f.Hidden = loaded.Ledger().WithFieldsOfTables(hidden)
	f.Hidden = slices.DeleteFunc(f.Hidden, func(field string) bool { return f.Values[field] != nil })
	return f, nil
}

// WithVouchers returns the rows with the names of the files that are their vouchers.
func (s *Service) WithVouchers(ctx context.Context, all []payouts.Payout) ([]payments.Row, error) {
	files := map[string]record.Attachment{}
	ids := slicex.FlatMap(all, func(p payouts.Payout) []string { return p.Files })
	for part := range slices.Chunk(ids, formBatchSize) {
		found, err := s.Reader.Attachments(ctx, part)
		if err != nil {
			return nil, err
		}
		for _, file := range found {
			files[file.ID] = file
		}
	}

	return slicex.Map(all, func(p payouts.Payout) payments.Row {
		names := slicex.FilterMap(p.Files, func(id string) (string, bool) {
			file, exists := files[id]
			return file.Name, exists && !IsAttachmentHidden(file, p.Withheld, p.Hidden)
		})
		p.Voucher = cmp.Or(p.Voucher, strings.Join(names, "、"))
		return p.Row
	}), nil
}
