package servertest

import (
	"bytes"
	"context"
	"errors"
	"io"
	"sync"
	"time"

	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/record"
	"gongzhi/internal/store/stores"
)

// Engine is a fake cases.Engine that runs no workflow. It starts the case of a filing, and completes any other command
// without an event.
type Engine struct {
	Sent []record.Command
	// OnSend, if set, sees each command first. It may record the command's events; its error is the engine's response.
	OnSend func(c record.Command) error

	mu    sync.Mutex
	store *stores.Store
}

// Send implements cases.Engine.
func (e *Engine) Send(ctx context.Context, c record.Command) (procedure.Receipt, error) {
	e.mu.Lock()
	defer e.mu.Unlock()

	e.Sent = append(e.Sent, c)
	if e.OnSend != nil {
		if err := e.OnSend(c); err != nil {
			return procedure.Receipt{}, err
		}
	}
	if c.Filing != nil {
		if err := recordStart(ctx, e.store, c); err != nil {
			return procedure.Receipt{}, err
		}
	}

	if err := e.store.SettleCommand(ctx, c.ID, record.CommandEnd{State: record.CommandDone}); err != nil {
		return procedure.Receipt{}, err
	}
	settled, err := e.store.Command(ctx, c.ID)
	return procedure.Receipt{Command: c.ID, Case: c.Case, Seq: settled.Seq}, err
}

// Position implements cases.Engine.
func (*Engine) Position(context.Context, string) (flow.Position, error) {
	return flow.Position{}, procedure.CaseOver()
}

// recordStart appends the first event of the case that a stored command has filed.
func recordStart(ctx context.Context, s *stores.Store, c record.Command) error {
	started := procedure.NewEvent(procedure.CaseStarted, c.At, c.Actor, c.ID, procedure.Started{Filing: *c.Filing})
	started.Seq = 1
	_, err := s.Append(ctx, c.Case, []procedure.Event{started})
	return err
}

// BlobStore is a blob store on World.Blobs.
type BlobStore struct{ w *World }

// Put stores a blob.
func (b BlobStore) Put(_ context.Context, key string, content []byte) error {
	defer b.w.Lock()()
	b.w.Blobs[key] = content
	return nil
}

// Delete removes a blob.
func (b BlobStore) Delete(_ context.Context, key string) error {
	defer b.w.Lock()()
	delete(b.w.Blobs, key)
	return nil
}

// Open reads a blob.
func (b BlobStore) Open(_ context.Context, key string) (io.ReadCloser, error) {
	defer b.w.Lock()()
	content, ok := b.w.Blobs[key]
	if !ok {
		return nil, errors.New("no blob")
	}
	return io.NopCloser(bytes.NewReader(content)), nil
}

// Intake is a fake intake that blocks titles containing 扫码率, as the sample list's negative
// item does.
func Intake() hook.Intake { return hook.Intake{Check: checkForm, File: fileForm} }

func checkForm(_ context.Context, form []byte, _ procedure.Filer, _ time.Time) (hook.Check, error) {
	c := hook.Check{
		Findings: []procedure.Finding{{Level: "ok", Code: "list.clear", Message: "不在负面清单"}},
		Money:    &hook.Money{PerCommunityFen: 960_000, TotalFen: 4_800_000},
	}
	if bytes.Contains(form, []byte("扫码率")) {
		c.Findings = append(c.Findings, procedure.Finding{
			Level:   "block",
			Code:    "list.negative",
			Field:   "title",
			Message: "属于负面清单第 20 项，不得要求社区承担。",
		})
	}
	return c, nil
}

func fileForm(_ context.Context, _ []byte, who procedure.Filer, _ time.Time) (procedure.Filing, string, error) {
	return procedure.Filing{District: who.District, Facts: []byte(`{}`)}, "摸底登记", nil
}

// jumper moves the time of cases; the engine's time, by which sessions live, stays.
type jumper struct{ w *World }

func (j jumper) Jump(_ context.Context, to time.Time) (procedure.Clock, error) {
	defer j.w.Lock()()
	j.w.Clock = procedure.Clock{Since: j.w.Now, At: to, Speed: 1}
	return j.w.Clock, nil
}

func (j jumper) Deliver(ctx context.Context) error {
	_, err := j.w.FanOut(ctx, notify.Tick{Engine: j.w.Now, Case: j.w.Now})
	return err
}
