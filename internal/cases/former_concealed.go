package cases

import (
	"bytes"
	"context"
	"encoding/json"

	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// An earlier release may have recorded words that nobody may read. Events never change, so this file applies
// Extension.Conceal to events, tasks and notices when they are shown.

// concealer rewords the texts of one case. nil changes nothing.
type concealer func(string) string

func (s *Service) newConcealer(ctx context.Context, p procedure.Procedure, number string) concealer {
	if conceal := s.extension(p).Conceal; conceal != nil {
		return conceal(ctx, number)
	}
	return nil
}

// ConcealedNotice returns n without the words that its procedure's extension conceals.
func (s *Service) ConcealedNotice(ctx context.Context, n record.Notice) record.Notice {
	p, _ := s.Procedure(n.Kind)
	if conceal := s.newConcealer(ctx, p, n.Case); conceal != nil {
		n.Text, n.Body = conceal(n.Text), n.Body.Map(conceal)
	}
	return n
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
		e.Note, e.Data, e.Fields = c(e.Note), c.applyToJSON(e.Data), c.applyToJSON(e.Fields)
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
