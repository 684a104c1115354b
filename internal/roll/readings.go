package roll

import (
	"context"
	"time"

	"gongzhi/internal/record"
)

// A voter list (roll) is personal data. This file records in the audit log who has viewed or printed one, and lists
// those accesses.

// AuditLog is the part of the audit log that records access to rolls.
type AuditLog interface {
	// WriteAudit records an event that changes no data. The actor comes from the context.
	WriteAudit(ctx context.Context, d record.AuditEntry) error
	// WriteDailyAudit is WriteAudit, at most once a day for the same user, action and object.
	WriteDailyAudit(ctx context.Context, d record.AuditEntry) error
	AuditEntries(ctx context.Context, f record.AuditFilter) (record.Page[record.AuditEntry], error)
}

// Readings audits who has seen the people on a roll (谁看过名单). If an access cannot be recorded, the caller must not
// show the roll.
type Readings struct{ AuditLog }

// Reading is one recorded access.
type Reading struct {
	At   time.Time `json:"at" doc:"the time of the access"`
	Name string    `json:"name" doc:"the name of the person who had access"`
	Post string    `json:"post" doc:"the person's unit and post, as they were called then"`
	What string    `json:"what" doc:"the kind of access: 查看, or what was printed"`
}

// Read records that the caller reads or searches the roll of a case, at most once a day.
func (r Readings) Read(ctx context.Context, c record.Case) error {
	return r.WriteDailyAudit(ctx, rollAccessAuditEntry(c, "查看名单"))
}

// RecordPrinting records in the audit log that the caller prints names from c's roll; what is the document's name, and
// after the page cursor. A request for the first page (after is empty) is always recorded, one for a later page
// at most once a day.
func (r Readings) RecordPrinting(ctx context.Context, c record.Case, what, after string) error {
	if after == "" {
		return r.WriteAudit(ctx, rollAccessAuditEntry(c, "打印"+what))
	}
	return r.WriteDailyAudit(ctx, rollAccessAuditEntry(c, "打印"+what))
}

func rollAccessAuditEntry(c record.Case, what string) record.AuditEntry {
	return record.AuditEntry{Kind: record.AuditRoll, What: what, Thing: c.Number, Name: c.Title}
}

// shownReadings is how many accesses Of returns; the audit log has all.
const shownReadings = 50

// Of returns the latest accesses to the roll of the case with this number, newest first and at most shownReadings.
func (r Readings) Of(ctx context.Context, number string) ([]Reading, error) {
	page, err := r.AuditLog.AuditEntries(ctx, record.AuditFilter{
		Kind:  record.AuditRoll,
		Of:    number,
		Limit: shownReadings,
	})
	list := make([]Reading, len(page.Items))
	for i, d := range page.Items {
		list[i] = Reading{At: d.At, Name: d.By.Name, Post: d.Post, What: d.What}
	}
	return list, err
}
