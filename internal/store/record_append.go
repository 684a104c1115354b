package store

import (
	"context"
	"database/sql"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"go.opentelemetry.io/otel/trace"
	"gorm.io/gorm"

	"gongzhi/internal/platform/groupcommit"
	"gongzhi/internal/procedure"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/projection"
	"gongzhi/internal/telemetry"
)

// How many appends share a transaction, and how long it may take.
const (
	maxAppendsPerTx = 64
	appendTxTimeout = 30 * time.Second
)

// pendingAppend is a call of Append that waits for its transaction.
type pendingAppend struct {
	number string
	list   []procedure.Event
	head   int64 // the number of the last event, once written
	cause  trace.SpanContext
}

// newAppendWriter returns a writer that groups the appends that arrive during a transaction into the next one, which
// saves statements and commits. A group never has a case twice.
func newAppendWriter(write func(ctx context.Context, list []*pendingAppend) error) *groupcommit.Writer[*pendingAppend] {
	return &groupcommit.Writer[*pendingAppend]{
		Write:  write,
		Key:    func(a *pendingAppend) string { return a.number },
		Most:   maxAppendsPerTx,
		Budget: appendTxTimeout,
	}
}

// Append appends events to a case's log and updates the projections, in one transaction that it may share with appends
// of other cases. It returns the last sequence number.
//
// Events that are already stored are compared and skipped, so a retry is harmless: CodeConflict if one differs, CodeGap
// if a number is missing. What a person wrote is copied from the stored command to the first event that the person
// caused. If ctx ends first, the events may still be stored.
func (s *Store) Append(ctx context.Context, number string, events []procedure.Event) (int64, error) {
	events, err := prepareEvents(number, events)
	if err != nil {
		return 0, err
	}

	ctx, span := s.db.StartSpan(ctx, "append", trace.WithAttributes(telemetry.Case.String(number)))
	pending := &pendingAppend{number: number, list: events, cause: span.SpanContext()}
	err = s.appends.Do(ctx, pending)
	db.EndSpan(span, err)
	if err != nil {
		return 0, err
	}
	return pending.head, nil
}

// appendTracedBatch is appendBatch within a span.
func (s *Store) appendTracedBatch(ctx context.Context, batch []*pendingAppend) error {
	ctx, span := s.db.StartSpan(ctx, "transaction", batchSpanOptions(batch)...)
	err := s.appendBatch(ctx, batch)
	db.EndSpan(span, err)
	return err
}

// batchSpanOptions links the span of a shared transaction to the spans of all its appends, and names their cases.
func batchSpanOptions(batch []*pendingAppend) []trace.SpanStartOption {
	var links []trace.Link
	var numbers []string
	for _, a := range batch {
		numbers = append(numbers, a.number)
		if a.cause.IsValid() {
			links = append(links, trace.Link{SpanContext: a.cause})
		}
	}
	of := telemetry.Case.String(batch[0].number)
	if len(batch) > 1 {
		of = telemetry.Case.StringSlice(numbers)
	}
	return []trace.SpanStartOption{trace.WithLinks(links...), trace.WithAttributes(of)}
}

// appendBatch appends each element's events in one transaction, and sets its head. It sorts batch, in which no case may
// occur twice.
func (s *Store) appendBatch(ctx context.Context, batch []*pendingAppend) error {
	slices.SortFunc(batch, func(a, b *pendingAppend) int { return strings.Compare(a.number, b.number) })
	numbers := db.Map(batch, func(a *pendingAppend) string { return a.number })

	return s.db.SerialScript(ctx, func(script *db.Script) error {
		chains, err := s.lockChains(script.TX, numbers)
		if err != nil {
			return err
		}

		var parts []newEvents
		for _, pending := range batch {
			chain := chains[pending.number]
			events, err := skipStoredEvents(script.TX, chain, slices.Clone(pending.list))
			if err != nil {
				return err
			}

			pending.head = chain.Head
			if len(events) > 0 {
				pending.head = events[len(events)-1].Seq
				parts = append(parts, newEvents{chain: chain, list: events})
			}
		}

		if len(parts) == 0 {
			return nil
		}
		return s.writeEvents(script, parts)
	})
}

// prepareEvents validates events as far as it can without the database, and returns copies without the fields
// that the store sets.
func prepareEvents(number string, list []procedure.Event) ([]procedure.Event, error) {
	if number == "" {
		return nil, db.Invalid(CodeEvent, "缺少办件编号")
	}

	prepared := make([]procedure.Event, len(list))
	for i, e := range list {
		followsPrevious := i == 0 || e.Seq == list[i-1].Seq+1
		switch {
		case e.Case != "" && e.Case != number:
			return nil, db.Invalid(CodeEvent, "记录属于办件 %s，而非 %s", e.Case, number)
		case e.Seq < 1 || !followsPrevious:
			return nil, db.Invalid(CodeGap, "记录的序号不连续：第 %d 项", e.Seq)
		case !json.Valid(e.Data):
			return nil, db.Invalid(CodeEvent, "记录第 %d 项的内容不是有效的 JSON", e.Seq)
		}

		e.Case = number
		e.At = db.Clean(e.At)
		e.Note = ""
		e.Fields = nil
		e.Files = nil
		e.Prev = ""
		e.Hash = ""
		prepared[i] = e
	}
	return prepared, nil
}

// lockChains returns the heads of some cases' logs, creating missing ones, and blocks other appends to them until the
// transaction ends. It locks in the order of the case numbers, which prevents deadlocks.
func (s *Store) lockChains(tx *gorm.DB, numbers []string) (map[string]chainRow, error) {
	text := "SELECT case_number, head, hash FROM chains WHERE case_number IN ? ORDER BY case_number"
	if s.db.Postgres() {
		text += " FOR UPDATE" // the only writer of SQLite holds the whole file
	}

	chains := make(map[string]chainRow, len(numbers))
	lock := func() error {
		return db.Each(tx, func(rows *sql.Rows) error {
			var row chainRow
			err := rows.Scan(&row.CaseNumber, &row.Head, &row.Hash)
			chains[row.CaseNumber] = row
			return err
		}, text, []any{db.Padded(numbers)})
	}

	if err := lock(); err != nil {
		return nil, fmt.Errorf("lock the records: %w", err)
	}
	if len(chains) == len(numbers) {
		return chains, nil
	}

	// Some cases have no log yet. A concurrent append may be creating theirs too.
	var missing []chainRow
	for _, number := range numbers {
		if _, known := chains[number]; !known {
			missing = append(missing, chainRow{CaseNumber: number})
		}
	}
	if err := db.Once(tx, "case_number").Create(&missing).Error; err != nil {
		return nil, fmt.Errorf("open the records: %w", err)
	}

	if err := lock(); err != nil {
		return nil, fmt.Errorf("lock the records: %w", err)
	}
	return chains, nil
}

// skipStoredEvents returns the events that are not stored yet. It refuses a gap, and an event that differs from the
// stored one.
func skipStoredEvents(tx *gorm.DB, chain chainRow, events []procedure.Event) ([]procedure.Event, error) {
	if len(events) == 0 {
		return nil, nil
	}

	first, last := events[0].Seq, events[len(events)-1].Seq
	if first > chain.Head+1 {
		return nil, db.Invalid(CodeGap, "记录的序号不连续：已记至第 %d 项，本次提交的为第 %d 项", chain.Head, first)
	}
	if first == chain.Head+1 {
		return events, nil
	}

	q := tx.Where("case_number = ? AND seq >= ? AND seq <= ?", chain.CaseNumber, first, last).Order("seq")
	stored, err := db.List(q, "the record", eventRow.event)
	if err != nil {
		return nil, err
	}
	for i, e := range stored {
		if !isSameEvent(e, events[i]) {
			return nil, db.Conflict(CodeConflict, "第 %d 条办理记录已存在且与本次提交不一致，不可覆盖", e.Seq)
		}
	}
	return events[len(stored):], nil
}

// newEvents is the present head of one case's log and the events to append to it.
type newEvents struct {
	chain chainRow
	list  []procedure.Event
	// irregular is filled by settleAndCopyCommands.
	irregular []irregularEntry
}

// writeEvents stores new events, settles their commands, and updates the projections, search indexes, counts, outbox
// and feed.
func (s *Store) writeEvents(script *db.Script, parts []newEvents) error {
	// The events are completed first, because their hashes cover what is added here.
	interventions, err := settleAndCopyCommands(script.TX, parts)
	if err != nil {
		return err
	}
	if err := s.completeEvents(script.TX, parts); err != nil {
		return err
	}
	if err := storeInputs(script, parts); err != nil {
		return fmt.Errorf("store inputs: %w", err)
	}

	linked, err := linkNewEvents(parts)
	if err != nil {
		return err
	}
	if err := db.Insert(script, insertEvents, linked.rows, eventRow.values); err != nil {
		return fmt.Errorf("append events: %w", err)
	}

	derived, err := s.foldNewEvents(script.TX, parts)
	if err != nil {
		return err
	}
	if err := s.writeDerived(script, derived); err != nil {
		return err
	}

	if err := db.Insert(script, upsertChains, linked.chains, chainRow.values); err != nil {
		return fmt.Errorf("advance the records: %w", err)
	}
	if err := AppendToFeed(script, linked.events); err != nil {
		return err
	}
	return s.reportInterventions(script, interventions)
}

// linkedEvents is the new events of a transaction with their hashes, their rows, and the new heads of their logs.
type linkedEvents struct {
	events []procedure.Event
	rows   []eventRow
	chains []chainRow
}

// linkNewEvents links each new event, in place, to the hash chain of its case. The parts keep their earlier heads.
func linkNewEvents(parts []newEvents) (linkedEvents, error) {
	linked := linkedEvents{chains: make([]chainRow, 0, len(parts))}
	for _, part := range parts {
		chain := part.chain
		for i := range part.list {
			chain.link(&part.list[i])
			row, err := newEventRow(part.list[i])
			if err != nil {
				return linkedEvents{}, err
			}
			linked.rows = append(linked.rows, row)
		}

		linked.chains = append(linked.chains, chain)
		linked.events = append(linked.events, part.list...)
	}
	return linked, nil
}

// derivedChanges is what the new events of a transaction change outside the logs.
type derivedChanges struct {
	rows   projection.Rows // the rows of the projections
	forms  []searchForm    // to index anew
	closed []string        // the numbers of the cases that are closed now
	ended  []string        // those of designed procedures that have just closed, whose amounts are final now
	counts projection.CountDeltas
	outbox outbox
}

// foldNewEvents applies new events to the projections of their cases in memory, and returns what is to be written.
func (s *Store) foldNewEvents(tx *gorm.DB, parts []newEvents) (*derivedChanges, error) {
	heads := db.Map(parts, func(p newEvents) projection.Head {
		return projection.Head{Case: p.chain.CaseNumber, Seq: p.chain.Head}
	})
	before, err := projection.ReadStored(tx, heads)
	if err != nil {
		return nil, err
	}

	derived := &derivedChanges{counts: projection.CountDeltas{}, outbox: outbox{reader: s.reads, tx: tx}}
	for _, part := range parts {
		if err := derived.addCase(before, part); err != nil {
			return nil, err
		}
	}
	return derived, nil
}

// addCase folds the new events of one case into its projections, and adds the changes.
func (d *derivedChanges) addCase(before projection.Stored, part newEvents) error {
	folded, err := projection.NewFold(before, part.chain.CaseNumber)
	if err != nil {
		return err
	}

	earlierMessages := len(d.outbox.messages)
	if err := folded.Apply(part.list, d.outbox.addMessagesOf); err != nil {
		return err
	}
	if err := d.outbox.addGist(d.outbox.messages[earlierMessages:], folded.Doc, part.list); err != nil {
		return err
	}
	if err := d.outbox.noteWarnedPayments(folded, part.list); err != nil {
		return err
	}
	if err := d.outbox.noteArrears(folded, part.list); err != nil {
		return err
	}
	if err := d.outbox.reportIrregular(folded, part.irregular); err != nil {
		return err
	}

	if form, changed := formToIndex(folded.Doc, part.list); changed {
		d.forms = append(d.forms, form)
	}
	if !folded.Doc.State.Open() {
		d.closed = append(d.closed, folded.Number)
	}
	isEnd := func(e procedure.Event) bool { return e.Type == procedure.CaseClosed }
	if slices.ContainsFunc(part.list, isEnd) && !d.outbox.reader.isBuiltIn(folded.Doc.Kind) {
		d.ended = append(d.ended, folded.Number)
	}
	d.counts.AddFold(folded)
	return folded.CollectRows(&d.rows)
}

// writeDerived writes the projections, the search indexes, the counts and the outbox.
func (s *Store) writeDerived(script *db.Script, derived *derivedChanges) error {
	if err := derived.rows.Write(script); err != nil {
		return err
	}
	if err := s.saveFormWords(script.TX, derived.forms); err != nil {
		return err
	}
	if err := s.finishClosedCases(script, derived.closed); err != nil {
		return err
	}
	if len(derived.ended) > 0 {
		if err := s.indexStored(script.TX, derived.ended); err != nil {
			return err
		}
	}
	if err := derived.counts.Write(script); err != nil {
		return err
	}
	return Enqueue(script, derived.outbox.messages)
}

// finishClosedCases indexes cases that have closed, and marks the messages about their tasks as obsolete.
func (s *Store) finishClosedCases(script *db.Script, numbers []string) error {
	if len(numbers) == 0 {
		return nil
	}
	if err := s.markObsolete(script, numbers); err != nil {
		return err
	}
	if err := script.Run(); err != nil {
		return err
	}
	return s.indexClosed(script.TX, numbers)
}
