package notifystore

import (
	"database/sql"
	"slices"

	"gorm.io/gorm"

	"gongzhi/internal/notify"
	"gongzhi/internal/store/db"
)

// This file finds out that a mail server refuses everybody. No single reply shows that, because servers refuse an
// unknown mailbox, relaying and supposed spam with the same codes.

const (
	// refusedMails selects the refused mails that were given up, and those that are retried since their channel was
	// blamed.
	refusedMails = `SELECT n, user_id, began FROM deliveries
		WHERE state = 'failed' AND channel = @channel AND (reason LIKE @refused OR reason LIKE @blamed)
		UNION ALL SELECT n, user_id, began FROM deliveries
		WHERE state IN ('queued', 'sending') AND channel = @channel AND reason LIKE @blamed`

	// inARow matches the deliveries that were first tried after the channel's last success.
	inARow = "n > @oldest AND began > @succeeded AND began <= @latest"
)

// blameChannelForRefusals makes refused mails a fault of their channel and queues them again, once the server has
// refused notify.RefusedRecipients people since it last took a mail. settled are the results that script has stored.
func (s *Store) blameChannelForRefusals(script *db.Script, settled []notify.Result) error {
	i := slices.IndexFunc(settled, notify.Result.IsRefusedMail)
	if i < 0 {
		return nil
	}
	if err := script.Run(); err != nil {
		return err
	}

	if err := redateTrailingRefusals(script.TX, settled); err != nil {
		return err
	}

	now := notify.Tick{Engine: settled[i].Next, Case: settled[i].At}
	rows, err := lockRefusalsInARow(script.TX, now)
	if err != nil || len(rows) == 0 {
		return err
	}
	choices, err := s.readChoicesWithContacts(script.TX, db.Map(rows, func(r deliveryRow) string { return r.UserID }))
	if err != nil {
		return err
	}

	results := db.Map(rows, func(row deliveryRow) notify.Result {
		d := row.deliveryOrRemains()
		d.Choice = choices[row.UserID]
		return notify.BlameChannel(d, now)
	})
	return saveResults(script, "", results)
}

// redateTrailingRefusals dates the refusals that follow the last mail taken in a batch just after that mail. The mails
// of a batch go out in the order of n but share one time in began, so these would seem to precede the success.
func redateTrailingRefusals(tx *gorm.DB, batch []notify.Result) error {
	names := map[string]any{
		"ids":     db.Map(batch, func(r notify.Result) string { return r.ID }),
		"channel": string(notify.Mail),
		"refused": notify.MailRefusedPrefix + "%",
	}

	var last, succeeded sql.NullInt64
	err := tx.Raw(`SELECT max(n), max(next_at) FROM deliveries
		WHERE id IN @ids AND channel = @channel AND state = 'sent'`, names).Row().Scan(&last, &succeeded)
	if err != nil || !last.Valid {
		return db.Wrap(err, "look for the last mail of the batch that was taken")
	}

	names["last"], names["began"] = last.Int64, succeeded.Int64+1
	result := tx.Exec(`UPDATE deliveries SET began = @began
		WHERE id IN @ids AND n > @last AND state = 'failed' AND reason LIKE @refused`, names)
	return db.ErrorOf(result, "date the refusals after the last mail that was taken")
}

// lockRefusalsInARow returns the mails since the last success whose refusal is still blamed on their recipients. It
// returns none while too few people have been refused.
func lockRefusalsInARow(tx *gorm.DB, now notify.Tick) ([]deliveryRow, error) {
	latest := db.Micros(now.Engine.Add(clockTolerance))
	names := map[string]any{
		"channel": string(notify.Mail),
		"refused": notify.MailRefusedPrefix + "%",
		"blamed":  notify.ChannelFaultPrefix + notify.MailRefusedPrefix + "%",
		"latest":  latest,
	}

	var newest sql.NullInt64
	err := tx.Raw("SELECT max(n) FROM ("+refusedMails+") AS refused", names).Row().Scan(&newest)
	if err != nil {
		return nil, db.Wrap(err, "look for refused mails")
	}

	var succeeded int64
	oldest := newest.Int64 - successesBeforeFailure
	if err := tx.Raw(lastSuccess, string(notify.Mail), oldest, latest).Row().Scan(&succeeded); err != nil {
		return nil, db.Wrap(err, "look for the last mail that was taken")
	}

	var people int
	names["oldest"], names["succeeded"] = oldest, succeeded
	err = tx.Raw("SELECT count(DISTINCT user_id) FROM ("+refusedMails+") AS refused WHERE "+inARow, names).
		Row().Scan(&people)
	if err != nil || people < notify.RefusedRecipients {
		return nil, db.Wrap(err, "count the refused recipients")
	}

	var rows []deliveryRow
	err = db.ForUpdate(tx).Where("state = 'failed' AND channel = @channel AND reason LIKE @refused AND "+inARow, names).
		Order("n").Find(&rows).Error
	return rows, db.Wrap(err, "read the refused mails")
}
