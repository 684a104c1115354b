package store

import (
	"encoding/json"
	"slices"

	"gorm.io/gorm"

	"gongzhi/internal/procedure"
	"gongzhi/internal/store/db"
)

// This file merges partial changes into a case's form. A workflow can have parallel branches ("lanes"), each of which
// may change a different part of the form.

// formBefore returns a case's decrypted form after its stored events and the unstored ones in before, or nil
// without a filing.
func (s *Store) formBefore(tx *gorm.DB, number string, before []procedure.Event) ([]byte, error) {
	filing, found, err := findFiling(tx, number)
	if !found {
		return nil, err
	}
	answers, err := lastAmendment(tx, number)
	if err != nil {
		return nil, err
	}
	return s.decryptCaseForm(tx, number, latestForm(filing.Form, append(answers, before...)))
}

// lastAmendment returns a list of at most one event: the last stored answer that changed the case's form.
func lastAmendment(tx *gorm.DB, number string) ([]procedure.Event, error) {
	cases, err := readCaseDocs(tx, []string{number})
	if err != nil || len(cases) == 0 || len(cases[0].Amended) == 0 {
		return nil, err
	}
	return db.List(tx.Where("case_number = ? AND seq = ?", number, slices.Max(cases[0].Amended)), "the last amendment",
		eventRow.event)
}

// completeLaneAnswer sets e.Fields to the current form with the corrected part applied, if e is an answer that corrects
// only a part of the form. Its command was built on a form that other lanes may have changed since. before holds the
// earlier events of the same append.
func (s *Store) completeLaneAnswer(tx *gorm.DB, e *procedure.Event, before []procedure.Event) error {
	var a procedure.Answered
	if len(e.Fields) == 0 || json.Unmarshal(e.Data, &a) != nil || a.Amends == nil || a.Amends.Part == nil {
		return nil
	}

	current, err := s.formBefore(tx, e.Case, before)
	if current == nil || err != nil {
		return err
	}
	key, err := s.loadPrivateKey(tx, e.Case)
	if err != nil {
		return err
	}

	brought, err := key.decryptForm(e.Fields)
	if err != nil {
		return err
	}
	e.Fields, err = key.encryptForm(tx, a.Amends.Part.Apply(current, brought))
	return err
}
