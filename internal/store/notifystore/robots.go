package notifystore

import (
	"context"
	"database/sql"
	"encoding/hex"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongzhi/internal/store/db"
)

// ReserveRobot reserves up to wanted messages within the limit of perMinute for the chat robot at address,
// which all processes share. granted is how many messages may be sent now, and free is the engine time from
// which another may be reserved.
func (s *Store) ReserveRobot(
	ctx context.Context, address string, wanted, perMinute int, now time.Time,
) (granted int, free time.Time, err error) {
	id := s.robotID(address)
	err = s.db.Transaction(ctx, func(tx *gorm.DB) error {
		// The statement locks the row, and returns exactly one.
		rows, err := db.Gather(tx, "a robot's messages", db.ScanBody[[]int64],
			`INSERT INTO robots (id, sent, refusal, refused)
			VALUES (?, '[]', '', 0) ON CONFLICT (id) DO UPDATE SET id = excluded.id RETURNING sent`, id)
		if err != nil {
			return err
		}

		sent := slices.DeleteFunc(rows[0], func(at int64) bool { return at <= db.Micros(now.Add(-time.Minute)) })
		granted = max(0, min(wanted, perMinute-len(sent)))
		for range granted {
			sent = append(sent, db.Micros(now))
		}

		free = now
		if len(sent) >= perMinute {
			free = db.Moment(sent[len(sent)-perMinute]).Add(time.Minute)
		}
		if granted == 0 {
			return nil
		}

		text, err := db.Encode(sent)
		if err != nil {
			return err
		}
		return tx.Exec("UPDATE robots SET sent = ? WHERE id = ?", text, id).Error
	})
	return granted, free, err
}

// NoteRobot stores why the chat robot at address refused the last message. An empty refusal means that the
// robot accepted it.
func (s *Store) NoteRobot(ctx context.Context, address, refusal string, now time.Time) error {
	result := s.db.Write(ctx).Exec(`INSERT INTO robots (id, sent, refusal, refused) VALUES (?, '[]', ?, ?)
		ON CONFLICT (id) DO UPDATE SET refusal = excluded.refusal, refused = excluded.refused WHERE robots.refusal <> excluded.refusal`,
		s.robotID(address), refusal, db.Micros(now))
	return db.ErrorOf(result, "note what a robot said")
}

// RobotRefusal returns why a robot refused the last message, or "".
func (r *Reader) RobotRefusal(ctx context.Context, address string) (string, error) {
	refusal := ""
	err := db.Each(r.db.Read(ctx), func(rows *sql.Rows) error { return rows.Scan(&refusal) },
		"SELECT refusal FROM robots WHERE id = ?", []any{r.robotID(address)})
	return refusal, db.Wrap(err, "read what a robot said")
}

// robotID returns a keyed digest of a chat robot's address, under which its row is stored, or "" if the
// store has no key.
func (r *Reader) robotID(address string) string {
	if r.core.Vault() == nil {
		return ""
	}
	return hex.EncodeToString(r.core.Vault().Digests(address)[0])
}
