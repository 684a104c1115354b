package store

import (
	"context"
	"slices"
	"sync"
	"time"

	"gorm.io/gorm"

	"gongzhi/calendar"
	"gongzhi/internal/platform/groupcommit"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
)

// This file writes the audit entries that stand for a whole day, such as the readings of a roll or of private fields.
// They are asked for whenever a page opens. So a repetition takes no lock, and first entries share their transactions.
// Only the database decides whether an entry is the day's first, since several servers may share it.

const (
	maxDailyAuditsPerTx = 64
	// dailyAuditPatience is how long a page waits for its entry.
	dailyAuditPatience = 5 * time.Second
	// auditedActsTrust is how long an entry is not looked up again. It is short, because a failover may lose the entry.
	auditedActsTrust = time.Minute
)

// dailyAct is what the audit log has at most one daily entry for.
type dailyAct struct {
	day                     calendar.Date
	user, kind, what, thing string
}

func dailyActOf(d record.AuditEntry) dailyAct {
	return dailyAct{day: calendar.DateOf(d.At), user: d.By.User, kind: string(d.Kind), what: d.What, thing: d.Thing}
}

// auditedActs remembers when each act of one day was last seen in the audit log. Its zero value is ready for
// concurrent use.
type auditedActs struct {
	mu   sync.RWMutex
	day  calendar.Date
	seen map[dailyAct]time.Time
}

// has reports whether the entry's act was seen on its day.
func (a *auditedActs) has(d record.AuditEntry) bool {
	return !a.lastSeen(d).IsZero()
}

// hasJustSeen reports whether the entry's act was seen within auditedActsTrust.
func (a *auditedActs) hasJustSeen(d record.AuditEntry) bool {
	return d.At.Sub(a.lastSeen(d)) < auditedActsTrust
}

func (a *auditedActs) lastSeen(d record.AuditEntry) time.Time {
	a.mu.RLock()
	defer a.mu.RUnlock()
	return a.seen[dailyActOf(d)]
}

// add remembers the entries of one request, which all have the same time.
func (a *auditedActs) add(list []record.AuditEntry) {
	a.mu.Lock()
	defer a.mu.Unlock()

	if day := calendar.DateOf(list[0].At); a.seen == nil || day != a.day {
		a.day = day
		a.seen = map[dailyAct]time.Time{}
	}
	for _, d := range list {
		a.seen[dailyActOf(d)] = d.At
	}
}

// pendingDailyAudit is a call of WriteDailyAudits that waits for its transaction.
type pendingDailyAudit struct {
	entries []record.AuditEntry
	caller  context.Context
	written bool
}

func newDailyAuditWriter(
	write func(ctx context.Context, list []*pendingDailyAudit) error,
) *groupcommit.Writer[*pendingDailyAudit] {
	return &groupcommit.Writer[*pendingDailyAudit]{Write: write, Most: maxDailyAuditsPerTx, Budget: dailyAuditPatience}
}

// WriteDailyAudit appends an audit entry unless the same user did the same to the same object on that day, or
// ctx has no actor.
func (s *Store) WriteDailyAudit(ctx context.Context, d record.AuditEntry) error {
	return s.WriteDailyAudits(ctx, []record.AuditEntry{d})
}

// WriteDailyAudits is WriteDailyAudit for several entries, in one transaction. If the log has them all, it also
// succeeds on a database that cannot be written.
func (s *Store) WriteDailyAudits(ctx context.Context, list []record.AuditEntry) error {
	caller, known := record.AuditActorOf(ctx)
	if !known {
		return nil
	}

	entries := db.Map(list, func(d record.AuditEntry) record.AuditEntry { return attributeTo(caller, d) })
	entries = slices.DeleteFunc(entries, s.audited.hasJustSeen)
	if len(entries) == 0 {
		return nil
	}

	isRepetition := slices.ContainsFunc(entries, s.audited.has) && s.areAudited(ctx, entries)
	if !isRepetition {
		if err := s.awaitDailyAudits(ctx, entries); err != nil && !s.areAudited(ctx, entries) {
			return err
		}
	}

	s.audited.add(entries)
	return nil
}

// areAudited reports whether the audit log is known to have all of the entries. It takes no lock.
func (s *Store) areAudited(ctx context.Context, entries []record.AuditEntry) bool {
	missing, err := findUnaudited(s.db.Read(ctx), entries)
	return err == nil && len(missing) == 0
}

// awaitDailyAudits queues entries for the next transaction, and waits for it.
func (s *Store) awaitDailyAudits(ctx context.Context, entries []record.AuditEntry) error {
	ctx, cancel := context.WithTimeout(ctx, dailyAuditPatience)
	defer cancel()

	pending := &pendingDailyAudit{entries: entries, caller: ctx}
	if err := s.dailyAudits.Do(ctx, pending); err != nil || pending.written {
		return err
	}
	return ctx.Err()
}

// appendDailyAudits appends the entries of a batch that the log lacks. It skips the callers that have given up.
func (s *Store) appendDailyAudits(ctx context.Context, batch []*pendingDailyAudit) error {
	var entries []record.AuditEntry
	for _, pending := range batch {
		if pending.written = pending.caller.Err() == nil; pending.written {
			entries = append(entries, pending.entries...)
		}
	}
	if len(entries) == 0 {
		return nil
	}

	return s.db.Transaction(ctx, func(tx *gorm.DB) error {
		var chain auditChainRow
		if err := lockAuditLog(tx, &chain); err != nil {
			return err
		}

		missing, err := findUnaudited(tx, entries)
		if err != nil || len(missing) == 0 {
			return err
		}
		return appendToAuditChain(tx, chain, missing)
	})
}

// findUnaudited returns the first of the entries for each act that the audit log lacks.
func findUnaudited(tx *gorm.DB, entries []record.AuditEntry) (missing []record.AuditEntry, _ error) {
	seen := map[dailyAct]bool{}
	for part := range slices.Chunk(entries, auditRowsPerStatement) {
		things := db.Map(part, func(d record.AuditEntry) string { return d.Thing })
		users := db.Map(part, func(d record.AuditEntry) string { return d.By.User })
		first := slices.MinFunc(part, func(a, b record.AuditEntry) int { return a.At.Compare(b.At) })

		var rows []auditRow
		result := db.Fresh(tx).Select("at", "by_user", "kind", "what", "thing").
			Where("thing IN ? AND by_user IN ?", things, users).
			Where("at >= ?", db.Micros(calendar.DateOf(first.At).Start())).
			Find(&rows)
		if result.Error != nil {
			return nil, db.ErrorOf(result, "look for the deeds of the day")
		}
		for _, row := range rows {
			day := calendar.DateOf(db.Moment(row.At))
			seen[dailyAct{day: day, user: row.ByUser, kind: row.Kind, what: row.What, thing: row.Thing}] = true
		}

		for _, d := range part {
			if act := dailyActOf(d); !seen[act] {
				seen[act] = true
				missing = append(missing, d)
			}
		}
	}
	return missing, nil
}
