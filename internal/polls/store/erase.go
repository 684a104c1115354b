package store

import (
	"fmt"

	"gorm.io/gorm"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/store/rolls"
)

// This file erases the voters' personal data from a poll when its retention period has ended.

// erasePhones removes the phone numbers from a poll's roll lines and voters.
func (w *Writer) erasePhones(tx *gorm.DB, number string) error {
	people, err := w.rolls.Roll(tx, number)
	if err != nil {
		return err
	}
	err = rewriteLines(tx, number, func(row pollLineRow) (string, error) {
		return rolls.Reseal(people, row.encryptionLabel(), row.Body, func(l ballot.Line) ballot.Line {
			l.Contact = ""
			return l
		})
	})
	if err != nil {
		return err
	}
	return reencryptPersons(tx, people, number, func(p Person) Person { p.Contact = ""; return p })
}

// eraseNames erases all data about a poll's voters that was not published. Exports and receipts verify as before.
func (w *Writer) eraseNames(tx *gorm.DB, number string) error {
	people, err := w.rolls.Roll(tx, number)
	if err != nil {
		return err
	}
	if err := reencryptPersons(tx, people, number, func(Person) Person { return Person{} }); err != nil {
		return err
	}

	err = rewriteObjections(tx, number, func(row objectionRow) (string, error) {
		return rolls.Reseal(people, objectionLabel(row.ID), row.Body, func(o ballot.Objection) ballot.Objection {
			return ballot.Objection{
				ID:       o.ID,
				About:    o.About,
				Text:     rolls.Erased,
				At:       o.At,
				Upheld:   o.Upheld,
				Answered: o.Answered,
				By:       o.By,
			}
		})
	})
	if err != nil {
		return err
	}

	for _, done := range []*gorm.DB{
		tx.Exec("DELETE FROM poll_lines WHERE poll = ?", number),
		tx.Exec("DELETE FROM poll_sheets WHERE poll = ?", number),
		tx.Exec("UPDATE poll_voters SET proxy = '' WHERE poll = ? AND proxy <> ''", number),
		tx.Exec("UPDATE poll_leaves SET proxy = '' WHERE poll = ? AND proxy <> ''", number),
		tx.Exec("UPDATE polls SET anonymous = TRUE WHERE number = ?", number),
	} {
		if done.Error != nil {
			return fmt.Errorf("erase who is on the roll: %w", done.Error)
		}
	}

	return people.DropTexts(tx)
}

// reencryptPersons decrypts the personal data of each voter, applies change and stores it encrypted again.
func reencryptPersons(tx *gorm.DB, people rolls.Roll, number string, change func(Person) Person) error {
	return rewritePersons(tx, number, func(rows []personRow) (err error) {
		for i, row := range rows {
			if rows[i].Body, err = rolls.Reseal(people, personLabel(row.No), row.Body, change); err != nil {
				return err
			}
		}
		return nil
	})
}
