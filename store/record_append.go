package store

import (
	"context"
	"database/sql"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"go.opentelemetry.io/otel/trace"
	"gorm.io/gorm"

	"gongzhi/internal/platform/groupcommit"
	"gongzhi/internal/record"
	"gongzhi/internal/telemetry"
	"gongzhi/procedure"
	"gongzhi/store/db"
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

// newAppendWriter returns a writer that groups the appends that arrive during a transaction into the next one, which saves statements
// and commits. A group never has a case twice.
func newAppendWriter(write func(ctx context.Context, list []*pendingAppend) error) *groupcommit.Writer[*pendingAppend] {
	return &groupcommit.Writer[*pendingAppend]{
		Write: write, Key: func(a *pendingAppend) string { return a.number }, Most: maxAppendsPerTx, Budget: appendTxTimeout,
	}
}

// Append appends events to a case's log and updates the projections, in one transaction that it may share with appends of other cases. It
// returns the last sequence number. Events that are already stored are compared and skipped, so a retry is harmless: CodeConflict if one
// differs, CodeGap if a number is missing. What a person wrote is copied from the stored command to the first event that the person caused. If
// ctx ends first, the events may still be stored.
func (s *Store) Append(ctx context.Context, number string, list []procedure.Event) (int64, error) {
	list, err := prepareEvents(number, list)
	if err != nil {
		return 0, err
	}
	ctx, span := s.db.StartSpan(ctx, "append", trace.WithAttributes(telemetry.Case.String(number)))
	a := &pendingAppend{number: number, list: list, cause: span.SpanContext()}
	err = s.appends.Do(ctx, a)
	db.EndSpan(span, err)
	if err != nil {
		return 0, err
	}
	return a.head, nil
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

// appendBatch appends each element's events in one transaction, and sets its head. It sorts batch, in which no case may occur twice.
func (s *Store) appendBatch(ctx context.Context, batch []*pendingAppend) error {
	slices.SortFunc(batch, func(a, b *pendingAppend) int { return strings.Compare(a.number, b.number) })
	numbers := db.Map(batch, func(a *pendingAppend) string { return a.number })
	return s.db.SerialScript(ctx, func(c *db.Script) error {
		tx := c.TX
		chains, err := s.lockChains(tx, numbers)
		if err != nil {
			return err
		}
		var parts []newEvents
		for _, a := range batch {
			chain := chains[a.number]
			list, err := skipStoredEvents(tx, chain, slices.Clone(a.list))
			if err != nil {
				return err
			}
			a.head = chain.Head
			if len(list) > 0 {
				a.head = list[len(list)-1].Seq
				parts = append(parts, newEvents{chain, list})
			}
		}
		if len(parts) == 0 {
			return nil
		}
		return s.writeEvents(c, parts)
	})
}

// prepareEvents validates events as far as it can without the database, and returns copies without the fields that the store sets.
func prepareEvents(number string, list []procedure.Event) ([]procedure.Event, error) {
	if number == "" {
		return nil, db.Invalid(CodeEvent, "缺少办件编号")
	}
	prepared := make([]procedure.Event, len(list))
	for i, e := range list {
		switch {
		case e.Case != "" && e.Case != number:
			return nil, db.Invalid(CodeEvent, "记录属于办件 %s，而非 %s", e.Case, number)
		case e.Seq < 1 || i > 0 && e.Seq != list[i-1].Seq+1:
			return nil, db.Invalid(CodeGap, "记录的序号不连续：第 %d 项", e.Seq)
		case !json.Valid(e.Data):
			return nil, db.Invalid(CodeEvent, "记录第 %d 项的内容不是有效的 JSON", e.Seq)
		}
		e.Case, e.At = number, db.Clean(e.At)
		e.Note = ""
		e.Fields = nil
		e.Files = nil
		e.Prev = ""
		e.Hash = ""
		prepared[i] = e
	}
	return prepared, nil
}

// lockChains returns the heads of some cases' logs, creating missing ones, and blocks other appends to them until the transaction ends.
// It locks in the order of the case numbers, which prevents deadlocks.
func (s *Store) lockChains(tx *gorm.DB, numbers []string) (map[string]chainRow, error) {
	chains := make(map[string]chainRow, len(numbers))
	text := "SELECT case_number, head, hash FROM chains WHERE case_number IN ? ORDER BY case_number"
	if s.db.Postgres() {
		text += " FOR UPDATE" // the only writer of SQLite holds the whole file
	}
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
	var first []chainRow // cases without a log yet, which a concurrent append may be creating too
	for _, number := range numbers {
		if _, known := chains[number]; !known {
			first = append(first, chainRow{CaseNumber: number})
		}
	}
	if err := db.Once(tx, "case_number").Create(&first).Error; err != nil {
		return nil, fmt.Errorf("open the records: %w", err)
	}
	if err := lock(); err != nil {
		return nil, fmt.Errorf("lock the records: %w", err)
	}
	return chains, nil
}

// skipStoredEvents returns the events that are not stored yet. It refuses a gap, and an event that differs from the stored one.
func skipStoredEvents(tx *gorm.DB, chain chainRow, list []procedure.Event) ([]procedure.Event, error) {
	if len(list) == 0 {
		return nil, nil
	}
	if list[0].Seq > chain.Head+1 {
		return nil, db.Invalid(CodeGap, "记录的序号不连续：已记至第 %d 项，来件为第 %d 项", chain.Head, list[0].Seq)
	}
	if list[0].Seq == chain.Head+1 {
		return list, nil
	}
	q := tx.Where("case_number = ? AND seq >= ? AND seq <= ?", chain.CaseNumber, list[0].Seq, list[len(list)-1].Seq).Order("seq")
	old, err := db.List(q, "the record", eventRow.event)
	if err != nil {
		return nil, err
	}
	for i, e := range old {
		if !isSameEvent(e, list[i]) {
			return nil, db.Conflict(CodeConflict, "第 %d 项已有不同的记录，记录不可更改", e.Seq)
		}
	}
	return list[len(old):], nil
}

// newEvents is the present head of one case's log and the events to append to it.
type newEvents struct {
	chain chainRow
	list  []procedure.Event
}

// writeEvents stores new events, settles their commands, and updates the projections, search indexes, counts, outbox and feed.
func (s *Store) writeEvents(c *db.Script, parts []newEvents) error {
	interventions, err := settleAndCopyCommands(c.TX, parts)
	if err != nil {
		return err
	}
	if err := s.completeEvents(c.TX, parts); err != nil {
		return err
	}
	if err := storeInputs(c, parts); err != nil {
		return fmt.Errorf("store inputs: %w", err)
	}
	var rows []eventRow
	var all []procedure.Event
	chains := make([]chainRow, 0, len(parts))
	for _, p := range parts {
		chain := p.chain
		for i := range p.list {
			chain.link(&p.list[i])
			row, err := newEventRow(p.list[i])
			if err != nil {
				return err
			}
			rows = append(rows, row)
		}
		chains = append(chains, chain)
		all = append(all, p.list...)
	}
	if err := db.Insert(c, insertEvents, rows, eventRow.values); err != nil {
		return fmt.Errorf("append events: %w", err)
	}
	from, err := readProjections(c.TX, parts)
	if err != nil {
		return err
	}
	var w rowset
	told := outbox{reader: s.reads, tx: c.TX}
	var forms []searchForm
	var closed []string
	counts := countDeltas{}
	for _, p := range parts {
		f, err := newFold(from, p.chain.CaseNumber)
		if err != nil {
			return err
		}
		f.outbox = &told
		earlier := len(told.messages)
		if err := f.apply(p.list); err != nil {
			return err
		}
		if err := told.addGist(told.messages[earlier:], f.c, p.list); err != nil {
			return err
		}
		if err := told.noteWarnedPayments(f, p.list); err != nil {
			return err
		}
		if form, changed := formToIndex(f.c, p.list); changed {
			forms = append(forms, form)
		}
		if !f.c.State.Open() {
			closed = append(closed, f.number)
		}
		counts.addFold(f)
		if err := f.collectRows(&w); err != nil {
			return err
		}
	}
	if err := w.write(c); err != nil {
		return err
	}
	if err := s.saveFormWords(c.TX, forms); err != nil {
		return err
	}
	if err := s.finishClosedCases(c, closed); err != nil {
		return err
	}
	if err := counts.write(c); err != nil {
		return err
	}
	if err := Enqueue(c, told.messages); err != nil {
		return err
	}
	if err := db.Insert(c, upsertChains, chains, chainRow.values); err != nil {
		return fmt.Errorf("advance the records: %w", err)
	}
	if err := AppendToFeed(c, all); err != nil {
		return err
	}
	return s.reportInterventions(c, interventions)
}

// finishClosedCases indexes cases that have closed, and marks the messages about their tasks as obsolete.
func (s *Store) finishClosedCases(c *db.Script, numbers []string) error {
	if len(numbers) == 0 {
		return nil
	}
	if err := s.markObsolete(c, numbers); err != nil {
		return err
	}
	if err := c.Run(); err != nil {
		return err
	}
	return s.indexClosed(c.TX, numbers)
}

// commandEffect is the events that one command caused.
type commandEffect struct {
	last  int64            // its last event
	first *procedure.Event // its first event that is an answer or that a person caused, if there is one
	kase  string
}

// settleAndCopyCommands marks the commands that caused events as done. It copies each command's opinion, fields and files into its
// first answer or event of a person, except for objections and replies, which the applicant must not read. It returns the
// interventions among them.
func settleAndCopyCommands(tx *gorm.DB, parts []newEvents) (interventions []intervention, err error) {
	causes := map[string]*commandEffect{}
	for _, p := range parts {
		for i := range p.list {
			e := &p.list[i]
			if e.Command == "" {
				continue
			}
			c := causes[e.Command]
			if c == nil {
				c = &commandEffect{kase: e.Case}
				causes[e.Command] = c
			}
			c.last = e.Seq
			if c.first == nil && (!e.Actor.IsSystem() || e.Type == procedure.TaskAnswered) {
				c.first = e
			}
		}
	}
	if len(causes) == 0 {
		return nil, nil
	}
	settled := make(db.Tuples, 0, len(causes)) // as texts: PostgreSQL gives untyped parameters of VALUES that type
	for id, c := range causes {
		first := int64(0)
		if c.first != nil {
			first = c.first.Seq
		}
		settled = append(settled, []any{id, strconv.FormatInt(c.last, 10), strconv.FormatInt(first, 10)})
	}
	said := func(rows *sql.Rows) error {
		var row commandRow
		if err := rows.Scan(&row.ID, &row.CaseNumber, &row.JoinedSeq, &row.Body); err != nil {
			return err
		}
		c := causes[row.ID]
		if row.CaseNumber != c.kase {
			return db.Invalid(CodeReference, "操作 %s 属于办件 %s，而非 %s", row.ID, row.CaseNumber, c.kase)
		}
		if c.first == nil || row.JoinedSeq != c.first.Seq {
			return nil
		}
		sent, err := db.Decode[record.Command](row.Body)
		if err != nil {
			return err
		}
		if sent.Action == procedure.ActObject || sent.Action == procedure.ActReply { // the applicant may read the record
			return nil
		}
		isWithdrawalByStaff := sent.Action == procedure.ActWithdraw && sent.Actor.IsStaff()
		if record.IsIntervention(sent.Action) || isWithdrawalByStaff {
			interventions = append(interventions, intervention{command: sent, event: c.first})
		}
		return copyInput(c.first, sent)
	}
	err = db.Each(tx, said, settleCommands, []any{db.Padded(settled)})
	return interventions, db.Wrap(err, "settle the commands")
}

// settleCommands marks commands as done and returns them. Both databases call the columns of VALUES column1, column2 and so on.
const settleCommands = `UPDATE commands SET state = 'done', refusal = '', code = '', reason = '', kept = '',
	seq = CAST(v.column2 AS BIGINT), joined_seq = CASE WHEN joined_seq = 0 THEN CAST(v.column3 AS BIGINT) ELSE joined_seq END
	FROM (VALUES ?) v WHERE id = v.column1
	RETURNING id, case_number, joined_seq, body`
