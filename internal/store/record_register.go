package store

import (
	"context"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/projection"
	"gongzhi/rules/identity"
)

// completeRegisterEntry sets e.Fields to the current form's values for the register's columns, without the private
// ones, and a digest of the key field. before holds the events that precede e in the same append.
func (s *Store) completeRegisterEntry(tx *gorm.DB, e *procedure.Event, before []procedure.Event) error {
	var p procedure.Registered
	if json.Unmarshal(e.Data, &p) != nil { // the fold refuses it
		return nil
	}

	opened, err := s.formOfEntry(tx, e.Case, p, before)
	if opened == nil || err != nil {
		return err
	}
	form, err := db.Decode[map[string]json.RawMessage](string(opened))
	if err != nil {
		return fmt.Errorf("the application of %s: %w", e.Case, err)
	}

	p.Resolve(form)
	if err := addPeople(tx, e.Case, p, before, form); err != nil {
		return err
	}

	values := map[string]json.RawMessage{}
	for _, c := range p.Columns {
		if v := form[c.Field]; !c.Private && projection.NormalValue(v) != "" {
			values[c.Field] = v
		}
	}

	if number := documentNumber(form[p.KeyField]); number != "" {
		digest, err := s.KeyDigester(tx, p.Register)
		if err != nil {
			return err
		}
		values[projection.KeyMember] = digest(number)
	} else if err := s.keepErasedKey(tx, e.Case, p, values); err != nil {
		return err
	}

	e.Fields, err = json.Marshal(values)
	return err
}

// addPeople adds to form the values of the columns that name people: case.filer, and a+b.approver for
// the stages a and b.
func addPeople(
	tx *gorm.DB, number string, p procedure.Registered, before []procedure.Event, form map[string]json.RawMessage,
) error {
	for _, c := range p.Columns {
		stages, role, isPerson := strings.Cut(c.Field, ".")
		if !isPerson {
			continue
		}

		events, err := readEarlierEvents(tx, number, before, procedure.CaseStarted, procedure.TaskAnswered,
			procedure.TaskReopened, procedure.StageLeft)
		if err != nil {
			return err
		}

		events = slices.DeleteFunc(events, func(e procedure.Event) bool {
			return p.Replaces != 0 && e.Seq > p.Replaces
		})

		var names []string
		for stage := range strings.SplitSeq(stages, "+") {
			for _, a := range record.DecisiveAnswers(events, stage, nil) {
				if a.Event.Actor.IsStaff() {
					names = record.AppendOnce(names, a.Event.Actor.Name)
				}
			}
		}

		if role == "filer" && len(events) > 0 {
			names = []string{events[0].Actor.Name}
		}
		form[c.Field], _ = json.Marshal(strings.Join(names, "、")) // a string cannot fail
	}
	return nil
}

// documentNumber normalises an identity number, a credit code or the number of another document. It is empty for a text
// that does not identify anybody for certain, such as a masked number or 无.
func documentNumber(value json.RawMessage) string {
	var text string
	if json.Unmarshal(value, &text) != nil {
		return ""
	}
	return NormalizeDocumentNumber(text)
}

// NormalizeDocumentNumber returns a credit code or a document number in the form in which it is compared, or ""
// if it is neither.
func NormalizeDocumentNumber(text string) string {
	if code, valid := identity.CreditCode(text); valid {
		return code
	}
	n, _ := identity.ReadNumber(text) // the zero Number if it is none
	if n.Hidden() == "" && n.Complete() {
		return n.Shown()
	}
	return n.Hidden()
}

// KeyDigester returns a function that digests a document number for one register. It uses the installation's first
// secret, so a rotation does not split rows.
func (s *Store) KeyDigester(tx *gorm.DB, register string) (func(number string) json.RawMessage, error) {
	secret, err := s.safe.Secret(tx, "")
	if err != nil {
		return nil, fmt.Errorf("the key of a register's row: %w", err)
	}
	key := secret.For("gongzhi register key 1")
	return func(number string) json.RawMessage {
		return json.RawMessage(`"` + hex.EncodeToString(key.Digest(register+"\x00"+number)) + `"`)
	}, nil
}

// UpgradeRegisters recomputes the register entries of earlier releases to give them readers and keys. Until then only
// users who see an entry's case can read the entry. It is safe to repeat, and to run from several processes at once.
func (s *Store) UpgradeRegisters(ctx context.Context) error {
	var numbers []string
	err := s.db.Read(ctx).Table(projection.EntriesTable).
		Where("readers = ''").
		Distinct().Order("case_number").
		Pluck("case_number", &numbers).Error
	if err != nil {
		return fmt.Errorf("look for register entries without readers: %w", err)
	}
	return s.refoldInBatches(
		ctx,
		numbers,
		func(tx *gorm.DB, w projection.Rows) error { return projection.SaveEntries(tx, w.Entries) },
	)
}
