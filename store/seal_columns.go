package store

import (
	"context"
	"fmt"

	"gongzhi/internal/platform/seal"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/store/db"
	"gongzhi/store/rolls"
)

// SealedColumns returns the columns that can be encrypted again with another key: those of the core and of the registered features. Use
// them after Unlock.
func (s *Store) SealedColumns() []rolls.Column {
	column := func(title, table, name string, owner func(key []string) string, key ...string) rolls.Column {
		return rolls.Column{Title: title, Table: table, Name: name, Key: key, Renew: func(row []string, value string) (string, seal.Age) {
			return s.vault.lock.Renew(owner(row), value)
		}}
	}
	byOne := func(owner func(string) string) func([]string) string {
		return func(key []string) string { return owner(key[0]) }
	}
	byTwo := func(owner func(string, string) string) func([]string) string {
		return func(key []string) string { return owner(key[0], key[1]) }
	}
	all := []rolls.Column{
		column("保密栏目的密钥", "private_keys", "secret", byOne(privateOwner), "case_number"),
		column("保密栏目的密钥", "private_keys", "former_seal", byOne(formerOwner), "case_number"),
		column("草稿和代拟稿", "drafts", "title", byTwo(draftOwner), "user_id", "id"),
		column("草稿和代拟稿", "drafts", "form", byTwo(draftOwner), "user_id", "id"),
		column("草稿和代拟稿", "preparations", "body", byOne(preparationOwner), "id"),
		column("动态口令", "factors", "secret", byOne(factorOwner), "user_id"),
		column("动态口令", "factors", "prepared", byOne(factorOwner), "user_id"),
		column("工作人员的手机和邮箱", "contacts", "addresses", byOne(contactOwner), "user_id"),
		column("投诉建议", "feedback", "body", byOne(feedbackOwner), "id"),
		column("投诉建议", "feedback", "answer", byOne(feedbackAnswerOwner), "id"),
		column("外部系统的地址和密钥", "connections", "endpoint", byOne(connectionOwner), "id"),
		column("事件订阅的地址和密钥", "subscriptions", "target", byOne(subscriptionOwner), "id"),
		column("近一天的请求", "onces", "digest", byTwo(onceOwner), "user_id", "id"),
		column("近一天的请求", "onces", "answer", byTwo(onceOwner), "user_id", "id"),
		{Title: "通知地址和机器人", Table: "notify_choices", Name: "body", Key: []string{"user_id"}, Renew: s.renewChoice},
		s.safe.Texts(),
	}
	for _, p := range s.personal.hooks() {
		all = append(all, p.Sealed...)
	}
	return all
}

func (s *Store) renewChoice(key []string, body string) (string, seal.Age) {
	doc, err := db.Decode[choiceDoc](body)
	if err != nil {
		return body, seal.Unreadable
	}
	var age seal.Age
	doc.Sealed, age = s.vault.lock.Renew(key[0], doc.Sealed)
	fresh, err := db.Encode(doc)
	if err != nil {
		return body, seal.Unreadable
	}
	return fresh, age
}

// WipeReplaced makes the next start rewrite an SQLite file, whose unused pages keep replaced values. On PostgreSQL that would lock the
// tables against the running programs, so it is left to the operator.
func (s *Store) WipeReplaced(ctx context.Context) error {
	if s.db.Postgres() {
		return nil
	}
	return rolls.WipeLater(s.db.Write(ctx))
}

// KeyedCase is a case that has not ended, with the id of the key under which it was filed (seal.Ring.ID).
type KeyedCase struct {
	Number, KeyID string
	Kind          procedure.Kind // empty: it is filed and has not started yet
	State         procedure.CaseState
}

// KeyedCases returns all cases that have not ended, by number.
func (r *Reader) KeyedCases(ctx context.Context) (all []KeyedCase, _ error) {
	err := r.db.Read(ctx).Raw(`SELECT filings.case_number AS number, filings.key_id, COALESCE(cases.kind, '') AS kind, COALESCE(cases.state, '') AS state
		FROM filings JOIN commands ON commands.id = filings.command LEFT JOIN cases ON cases.number = filings.case_number
		WHERE cases.open OR cases.number IS NULL AND commands.state = ? ORDER BY filings.case_number`, string(record.CommandPending)).Scan(&all).Error
	if err != nil {
		return nil, fmt.Errorf("read the keys of open cases: %w", err)
	}
	return all, nil
}
