package notifystore

import (
	"cmp"
	"context"
	"fmt"

	"gongzhi/internal/notify"
	"gongzhi/internal/platform/seal"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/jsonlike"
)

// choiceDoc is a user's preferences as they are stored. Sealed holds the encrypted choiceSecrets. They include the
// robot's URL, whose query is often its only credential.
type choiceDoc struct {
	notify.Choice
	Sealed string `json:"sealed,omitempty"`
}

type choiceSecrets struct {
	URL     string `json:"url,omitempty"`
	Secret  string `json:"secret,omitempty"`
	Address string `json:"address,omitempty"`
	Phone   string `json:"phone,omitempty"`
}

// encryptChoice returns the row of a user's preferences, with the addresses and the secret encrypted.
func (r *Reader) encryptChoice(user string, c notify.Choice) (choiceRow, error) {
	doc := choiceDoc{Choice: c}
	if e := (choiceSecrets{URL: c.URL, Secret: c.Secret, Address: c.Address, Phone: c.Phone}); e != (choiceSecrets{}) {
		text, err := db.Encode(e)
		if err != nil {
			return choiceRow{}, err
		}
		if doc.Sealed, err = r.core.Vault().Seal(text, user); err != nil {
			return choiceRow{}, err
		}
		doc.URL = ""
		doc.Secret = ""
		doc.Address = ""
		doc.Phone = ""
	}

	body, err := db.Encode(doc)
	return choiceRow{UserID: user, Body: body}, err
}

// decryptChoice reverses encryptChoice. If the key does not match it sets Lost, and the user has to enter
// the addresses again.
func (r *Reader) decryptChoice(user string, doc choiceDoc) (notify.Choice, error) {
	c := doc.Choice
	if doc.Sealed == "" {
		return c, nil
	}
	text, ok := r.core.Vault().Open(doc.Sealed, user)
	if !ok {
		c.Lost = true
		return c, nil
	}
	e, err := db.Decode[choiceSecrets](text)
	c.URL, c.Secret = e.URL, e.Secret
	c.Address, c.Phone = cmp.Or(e.Address, c.Address), cmp.Or(e.Phone, c.Phone) // early releases did not encrypt these
	return c, err
}

// reencryptChoice re-encrypts body, the stored preferences of the user key[0], with the newest key. For the results see
// store.Vault.Renew.
func (s *Store) reencryptChoice(key []string, body string) (string, seal.Age) {
	doc, err := db.Decode[choiceDoc](body)
	if err != nil {
		return body, seal.Unreadable
	}
	var age seal.Age
	doc.Sealed, age = s.core.Vault().Renew(key[0], doc.Sealed)
	fresh, err := db.Encode(doc)
	if err != nil {
		return body, seal.Unreadable
	}
	return fresh, age
}

// plainChoice is the condition that a user's preferences have an address or the secret in plain text.
const plainChoice = `body LIKE ` + jsonlike.ChoiceWithURL + ` OR body LIKE ` + jsonlike.ChoiceWithSecret + `
		OR body LIKE ` + jsonlike.ChoiceWithAddress + ` OR body LIKE ` + jsonlike.ChoiceWithPhone

// encryptPlainChoices encrypts the addresses that an early release stored in plain text.
func (s *Store) encryptPlainChoices(ctx context.Context) error {
	var plain []choiceRow
	if err := s.db.Write(ctx).Where(plainChoice).Find(&plain).Error; err != nil {
		return fmt.Errorf("look for what is not sealed: %w", err)
	}

	for _, old := range plain {
		doc, err := db.Decode[choiceDoc](old.Body)
		if err != nil {
			return err
		}

		c, err := s.decryptChoice(old.UserID, doc)
		if err != nil {
			return err
		}
		if c.Lost { // the row stays as it is until the user enters the addresses again
			continue
		}

		row, err := s.encryptChoice(old.UserID, c)
		if err != nil {
			return err
		}

		// The condition on body protects what the user has saved in the meantime.
		err = s.db.Write(ctx).
			Exec("UPDATE notify_choices SET body = ? WHERE user_id = ? AND body = ?",
				row.Body, old.UserID, old.Body).Error
		if err != nil {
			return fmt.Errorf("seal what is not sealed: %w", err)
		}
	}

	return nil
}
