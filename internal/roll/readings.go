package roll

import (
	"context"
	"time"

	"gongzhi/internal/record"
)

// AuditLog is the record in which stands who has seen a roll.
type AuditLog interface {
	// WriteAudit writes a line about what changes nothing: somebody signed in, or was refused. Who it was comes with the context.
	WriteAudit(ctx context.Context, d record.AuditEntry) error
	// WriteDailyAudit writes one unless the same person has done the same to the same thing on that day.
	WriteDailyAudit(ctx context.Context, d record.AuditEntry) error
	AuditEntries(ctx context.Context, f record.AuditFilter) (record.Page[record.AuditEntry], error)
}

// Readings is who has seen the people on rolls (谁看过名单), of votes and of elections. What cannot be put on record is not shown.
type Readings struct{ AuditLog }

// Reading is one line of it.
type Reading struct {
	At   time.Time `json:"at"`
	Name string    `json:"name"`
	Post string    `json:"post" doc:"unit and post, as they were called then"`
	What string    `json:"what" doc:"查看, or what was printed"`
}

// Read notes that somebody reads or searches the roll of a case: once a day.
func (r Readings) Read(ctx context.Context, c record.Case) error {
	return r.WriteDailyAudit(ctx, seen(c, "查看名单"))
}

// Print notes that somebody prints what has names in it, which comes page by page: each time, when the first page is asked for. Whoever asks
// for others only has printed too.
func (r Readings) Print(ctx context.Context, c record.Case, what, after string) error {
	if after == "" {
		return r.WriteAudit(ctx, seen(c, "打印"+what))
	}
	return r.WriteDailyAudit(ctx, seen(c, "打印"+what))
}

func seen(c record.Case, what string) record.AuditEntry {
	return record.AuditEntry{Kind: record.AuditRoll, What: what, Thing: c.Number, Name: c.Title}
}

// shownReadings is how many of them a page shows; the record of deeds has all.
const shownReadings = 50

// Of are those of the roll of a case, the newest first.
func (r Readings) Of(ctx context.Context, number string) ([]Reading, error) {
	page, err := r.AuditLog.AuditEntries(ctx, record.AuditFilter{Kind: record.AuditRoll, Of: number, Limit: shownReadings})
	list := make([]Reading, len(page.Items))
	for i, d := range page.Items {
		list[i] = Reading{At: d.At, Name: d.By.Name, Post: d.Post, What: d.What}
	}
	return list, err
}
