package servertest

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/record"
	"gongzhi/procedure"
)

func (f *Fake) SubmitCommand(_ context.Context, c record.Command) (record.Command, bool, error) {
	defer f.Lock()()
	return f.submit(c)
}

func (f *Fake) submit(c record.Command) (record.Command, bool, error) {
	if old, ok := f.Commands[c.ID]; ok {
		if old.Request != c.Request {
			return record.Command{}, false, cases.ErrKeyReused
		}
		return old, false, nil
	}
	f.Commands[c.ID] = c
	return c, true, nil
}

func (f *Fake) StartCase(_ context.Context, in cases.Filed) (record.Command, bool, error) {
	defer f.Lock()()
	if f.Starting != nil {
		return record.Command{}, false, f.Starting
	}
	f.Form = in.Form
	if _, known := f.Commands[in.Command.ID]; !known {
		number := fmt.Sprintf("XW-ZR-2026-%03d", len(f.CaseRows)+1)
		filing := *in.Command.Filing
		filing.Case = number
		in.Command.Filing, in.Command.Case = &filing, number
	}
	return f.submit(in.Command)
}

func (f *Fake) SettleCommand(_ context.Context, id string, end record.CommandEnd) error {
	defer f.Lock()()
	c := f.Commands[id]
	c.State = end.State
	c.Refusal = end.Refusal
	c.Code = end.Code
	c.Reason = end.Reason
	c.Kept = end.Kept
	f.Commands[id] = c
	return nil
}

func (f *Fake) ReadCopy(_ context.Context, c record.Command) (record.Command, bool, error) {
	defer f.Lock()()
	for i := range f.CopyRows {
		if f.CopyRows[i].ID == c.Task {
			f.CopyRows[i].ReadAt, f.CopyRows[i].ReadBy = &c.At, c.Actor.Title()
		}
	}
	c.State, c.Seq = record.CommandDone, 7
	return f.submit(c)
}

func (f *Fake) Send(_ context.Context, c record.Command) (procedure.Receipt, error) {
	defer f.Lock()()
	f.Sent = append(f.Sent, c)
	if f.OnSend != nil {
		if r, err := f.OnSend(c); err != nil {
			return r, err
		}
	}
	if c.Filing != nil {
		f.CaseRows[c.Case] = record.Case{Number: c.Case, Kind: c.Filing.Kind, State: procedure.Running, Unit: c.Actor.Unit, Seq: 1}
		f.Paths[c.Case] = f.Path(c.Actor.Unit)
	}
	c.State, c.Seq = record.CommandDone, 7
	f.Commands[c.ID] = c
	return procedure.Receipt{Command: c.ID, Case: c.Case, Seq: 7}, nil
}

// Path returns the path of a unit in the tree.
func (f *Fake) Path(unit string) string {
	u, err := f.Unit(context.Background(), unit)
	if err != nil {
		return ""
	}
	return u.Path
}

func (f *Fake) KeepOpinion(ctx context.Context, c record.Command) error {
	unlock := f.Lock()
	kase := f.CaseRows[c.Case]
	unlock()
	d, err := c.OpinionDraft(kase, "")
	if err != nil {
		return err
	}
	if old, err := f.Draft(ctx, d.User, d.ID); err == nil {
		d.Version = old.Version
	}
	_, err = f.SaveDraft(ctx, d)
	return err
}

func (f *Fake) Put(_ context.Context, key string, content []byte, _ string) error {
	defer f.Lock()()
	f.Blobs[key] = content
	return nil
}

func (f *Fake) Delete(_ context.Context, key string) error {
	defer f.Lock()()
	delete(f.Blobs, key)
	return nil
}

func (f *Fake) Open(_ context.Context, key string) (io.ReadCloser, error) {
	defer f.Lock()()
	b, ok := f.Blobs[key]
	if !ok {
		return nil, errors.New("no blob")
	}
	return io.NopCloser(bytes.NewReader(b)), nil
}

func (f *Fake) SaveCalendarYear(context.Context, calendar.YearTable) error { return nil }

// Intake is a fake intake that blocks titles containing 扫码率, as the sample list's negative
// item does.
type Intake struct{}

// Check implements procedure.Intake.
func (Intake) Check(_ context.Context, form []byte, _ procedure.Filer, _ time.Time) (procedure.Check, error) {
	c := procedure.Check{Findings: []procedure.Finding{{Level: "ok", Code: "list.clear", Message: "不在负面清单"}}, Money: &procedure.Money{PerCommunityFen: 960_000, TotalFen: 4_800_000}}
	if bytes.Contains(form, []byte("扫码率")) {
		c.Findings = append(c.Findings, procedure.Finding{Level: "block", Code: "list.negative", Field: "title", Message: "属于负面清单第 20 项，不得要求社区承担。"})
	}
	return c, nil
}

// File implements procedure.Intake.
func (Intake) File(_ context.Context, _ []byte, who procedure.Filer, _ time.Time) (procedure.Filing, string, error) {
	return procedure.Filing{District: who.District, Facts: []byte(`{}`)}, "摸底登记", nil
}

// jumper moves the time of cases; the engine's time, by which sessions live, stays.
type jumper struct{ f *Fake }

func (j jumper) Jump(_ context.Context, to time.Time) (procedure.Clock, error) {
	defer j.f.Lock()()
	j.f.Clock = procedure.Clock{Since: j.f.Now, At: to, Speed: 1}
	return j.f.Clock, nil
}
