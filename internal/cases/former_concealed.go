package cases

import (
	"bytes"
	"context"
	"encoding/json"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// An earlier release may have recorded words that must not be shown. Events never change, so this file applies
// Extension.Conceal to events, tasks and notices when they are shown. Auditors and supervisors get the
// events as they are stored, because they must be able to recompute the hashes. Nobody else gets a hash, since it would
// confirm a guess at the words.

// concealer rewords the texts of one case. nil changes nothing.
type concealer func(string) string

func (s *Service) newConcealer(ctx context.Context, p procedure.Procedure, number string) concealer {
	if conceal := s.ExtensionOf(p).Conceal; conceal != nil {
		return conceal(ctx, number)
	}
	return nil
}

// concealedNotice returns n without the words that its procedure's extension conceals.
func (s *Service) concealedNotice(ctx context.Context, n record.Notice) record.Notice {
	p, _ := s.Procedure(n.Kind)
	if conceal := s.newConcealer(ctx, p, n.Case); conceal != nil {
		n.Text, n.Body = conceal(n.Text), n.Body.Map(conceal)
	}
	return n
}

// DropConcealedHits removes the notices that a search for text has found only by their concealed words.
func (s *Service) DropConcealedHits(ctx context.Context, hits []record.Notice, text string) []record.Notice {
	if text == "" {
		return hits
	}

	return slices.DeleteFunc(hits, func(n record.Notice) bool {
		shown := s.concealedNotice(ctx, n)
		searched := record.NormalizeForSearch(shown.Title + "\n" + shown.Text)
		isMissing := func(word string) bool { return !strings.Contains(searched, record.NormalizeForSearch(word)) }
		return shown.Text != n.Text && slices.ContainsFunc(record.SearchWords(text), isMissing)
	})
}

// concealsEvent reports whether the user gets e reworded.
func (loaded Loaded) concealsEvent(e procedure.Event) bool {
	return loaded.conceal.changes(e) && !loaded.Who.Has(ExaminerRoles...)
}

func (c concealer) applyToTask(t record.Task) record.Task {
	if c != nil {
		t.Subject, t.Opinion = c(t.Subject), c(t.Opinion)
	}
	return t
}

// applyToEvent keeps the hashes of e. Whoever shows the event must remove them.
func (c concealer) applyToEvent(e procedure.Event) procedure.Event {
	if c != nil {
		e.Note = c(e.Note)
		e.Data = c.applyToJSON(e.Data)
		e.Fields = c.applyToJSON(e.Fields)
	}
	return e
}

func (c concealer) applyToJSON(raw json.RawMessage) json.RawMessage {
	if len(raw) == 0 {
		return raw
	}
	return json.RawMessage(c(string(raw)))
}

// changes reports whether e has words that are concealed.
func (c concealer) changes(e procedure.Event) bool {
	shown := c.applyToEvent(e)
	return shown.Note != e.Note || !bytes.Equal(shown.Data, e.Data) || !bytes.Equal(shown.Fields, e.Fields)
}
