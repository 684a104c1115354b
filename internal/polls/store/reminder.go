package store

import (
	"context"
	"database/sql"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongzhi/internal/notify"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/record"
	core "gongzhi/internal/store"
	"gongzhi/internal/store/db"
)

// A vote has at most one reminder by text message. Its messages in the outbox are the record that it was sent, and
// they stay there at least while the case is open.

// reminderSource begins the source of each message of a poll's reminder. A dot and a ballot number follow.
func reminderSource(number string) string { return number + ".reminder" }

// SentReminder returns the poll's reminder by text message, or nil if none was sent.
func (r *Reader) SentReminder(ctx context.Context, number string) (*ballot.SentReminder, error) {
	return readSentReminder(r.db.Read(ctx), number)
}

func readSentReminder(tx *gorm.DB, number string) (*ballot.SentReminder, error) {
	var texts int64
	var body sql.NullString
	source := reminderSource(number)
	err := tx.Raw("SELECT count(*), min(body) FROM outbox WHERE source > ? AND source < ?", source+".", source+"/").
		Row().Scan(&texts, &body)
	if err != nil || texts == 0 {
		return nil, db.Wrap(err, "read the reminder")
	}

	m, err := db.Decode[notify.Message](body.String)
	return &ballot.SentReminder{By: m.From, At: m.At, Texts: texts}, err
}

// QueueReminder queues m once for each group of voters who share a mobile number, and audits that. It does nothing if
// the poll has had its reminder.
func (w *Writer) QueueReminder(ctx context.Context, m notify.Message, groups [][]string) error {
	messages := db.Map(groups, func(voters []string) notify.Message {
		reminder := *m.Reminder
		reminder.Voters = voters

		own := m
		own.Source = reminderSource(m.Case) + "." + voters[0]
		own.Reminder = &reminder
		return own
	})

	return w.changePollInScript(ctx, m.Case, func(script *db.Script, p *pollRow) error {
		if sent, err := readSentReminder(script.TX, m.Case); sent != nil || err != nil {
			return err
		}
		if err := core.Enqueue(script, messages); err != nil {
			return err
		}

		change := record.AuditChange{Name: "接收号码", After: fmt.Sprintf("%d 个", len(messages))}
		return p.writeAuditEntry(script.TX, "短信提醒未表决住户", change)
	})
}

// reachVoters returns the mobile number that some voters of a poll share, unless their reminder is obsolete now.
func (r *Reader) reachVoters(ctx context.Context, number string, voters []string, now time.Time) (notify.Reach, error) {
	poll, err := r.Poll(ctx, number)
	if err != nil {
		return notify.Reach{}, err
	}
	if !poll.IsOpenAt(now) {
		return notify.Reach{Obsolete: "表决已结束，不再发送"}, nil
	}

	for _, no := range voters {
		voter, err := r.Voter(ctx, number, no)
		if err != nil || voter.NeedsReminder() {
			return notify.Reach{Mobile: voter.Mobile()}, err
		}
	}
	return notify.Reach{Obsolete: "该住户已表决或已交票，不再发送"}, nil
}
