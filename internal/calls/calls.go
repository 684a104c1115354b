// Package calls sends the HTTP requests with which a step of a district-defined procedure calls another system. The
// address and the signing key come from a stored connection, and requests are signed as Standard Webhooks.
package calls

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"gongzhi/internal/notify/channel"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// Reader is the part of the store that this package reads.
type Reader interface {
	Connections(ctx context.Context, district string) ([]record.Connection, error)
	CaseForm(ctx context.Context, number string) (json.RawMessage, error)
	CaseUID(ctx context.Context, number string) (string, error)
	Units(ctx context.Context) ([]record.Unit, error)
}

// Caller sends calls. It reads the connection and the form at each attempt, so a corrected connection serves
// the cases that wait.
type Caller struct {
	reader Reader
	poster
}

// New returns a Caller that reaches only the allowed hosts. now is real time, because receivers check the
// age of a signature.
func New(r Reader, allowed channel.Allowed, now func() time.Time) *Caller {
	return &Caller{r, newPoster(allowed, now, timeout)}
}

// Message is the body of a request.
type Message struct {
	Type string `json:"type"` // case.call, or connection.test
	// Timestamp is the time of the event, which is the same in every attempt. The header has the time of the attempt.
	Timestamp time.Time `json:"timestamp"`
	Data      Data      `json:"data"`
}

// Data is what a Message says. A test has only the connection.
type Data struct {
	Connection string              `json:"connection"`
	Case       string              `json:"case,omitempty"`
	Kind       procedure.Kind      `json:"kind,omitempty"`
	Step       string              `json:"step,omitempty"`
	Title      string              `json:"title,omitempty"`
	Fields     []Field             `json:"fields,omitempty"`
	Replies    []procedure.Awaited `json:"replies,omitempty"`
}

// Field is a field of the form with its value as stored, which is null if it is empty, and as people read it.
type Field struct {
	Name  string              `json:"name"`
	Title string              `json:"title"`
	Type  procedure.FieldType `json:"type"`
	Value json.RawMessage     `json:"value"`
	Text  string              `json:"text"`
}

// Call posts a webhook message about a case, with the form fields that call lists, to the district's external system.
// It returns a *record.CallFailure if the connection is missing or disabled, or the request fails. It implements
// activities.Caller.
func (c *Caller) Call(ctx context.Context, call procedure.SystemCall, at time.Time) error {
	all, err := c.reader.Connections(ctx, call.District)
	if err != nil {
		return err
	}

	to, found := record.FindConnection(all, call.Connection)
	switch {
	case !found:
		return &record.CallFailure{Reason: "本区未登记该外部系统"}
	case to.Disabled:
		return &record.CallFailure{Reason: "系统管理员已停用该外部系统"}
	}

	fields, err := c.loadFields(ctx, call)
	if err != nil {
		return err
	}
	uid, err := c.reader.CaseUID(ctx, call.Case)
	if err != nil {
		return err
	}

	data := Data{
		Connection: call.Connection,
		Case:       call.Case,
		Kind:       call.Kind,
		Step:       call.Line,
		Title:      call.Title,
		Fields:     fields,
		Replies:    call.Replies,
	}
	return c.post(ctx, to, messageID(call, uid), Message{Type: "case.call", Timestamp: at, Data: data})
}

// messageID returns the id by which a receiver recognises a repeated call. It ends in a digest of the case's random id,
// so that another case with the same number never looks like a repetition.
func messageID(call procedure.SystemCall, caseUID string) string {
	if caseUID == "" {
		return call.ID()
	}
	digest := sha256.Sum256([]byte(caseUID))
	return fmt.Sprintf("%s_%x", call.ID(), digest[:6])
}

// Try sends a test message with the id test_<id> to the external system of connection k, even if k is disabled.
func (c *Caller) Try(ctx context.Context, k record.Connection, id string) error {
	return c.post(ctx, k, "test_"+id, Message{Type: "connection.test", Data: Data{Connection: k.Name}})
}

// loadFields reads from the case's form the fields that a call lists, each with its stored value and its display text.
func (c *Caller) loadFields(ctx context.Context, call procedure.SystemCall) ([]Field, error) {
	raw, err := c.reader.CaseForm(ctx, call.Case)
	if err != nil {
		return nil, err
	}

	var form map[string]json.RawMessage
	if err := json.Unmarshal(raw, &form); err != nil {
		return nil, fmt.Errorf("form of %s: %w", call.Case, err)
	}

	fields := make([]Field, len(call.Fields))
	for i, column := range call.Fields {
		value := form[column.Field]
		fields[i] = Field{
			Name:  column.Field,
			Title: column.Title,
			Type:  column.Type,
			Value: value,
			Text:  column.Text(value),
		}
		if column.Type == procedure.FieldUnit || column.Type == procedure.FieldUnits {
			if fields[i].Text, err = c.unitNames(ctx, value); err != nil {
				return nil, err
			}
		}
	}

	return fields, nil
}

// unitNames returns the names, joined by 、, of the units whose codes a form value holds.
func (c *Caller) unitNames(ctx context.Context, value json.RawMessage) (string, error) {
	codes := []string{""}
	if json.Unmarshal(value, &codes[0]) != nil && json.Unmarshal(value, &codes) != nil {
		return "", nil // it is empty
	}
	units, err := c.reader.Units(ctx)
	for i, code := range codes {
		if at := slices.IndexFunc(units, func(u record.Unit) bool { return u.Code == code }); at >= 0 {
			codes[i] = units[at].Name
		}
	}
	return strings.Join(codes, "、"), err
}
