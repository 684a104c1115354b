package servertest

import (
	"context"
	"encoding/json"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/cases/casestest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/stores"
	"gongzhi/internal/store/storetest"
)

// SampleNumber is the number of the sample case.
const SampleNumber = "XW-ZR-2026-014"

const sampleTaskID = SampleNumber + ".7"

// SampleCase returns the sample case as "clerk" files it.
func SampleCase() Case {
	return Case{
		Prefix: "ZR",
		Title:  "摸底登记",
		Form:   `{"title":"x"}`,
		Filing: procedure.Filing{
			Kind:      "admission",
			Version:   1,
			District:  "XW",
			Initiator: Actor("clerk"),
			Clock:     procedure.RealClock(),
			Facts:     json.RawMessage(`{}`),
		},
	}
}

// SampleTask returns the open task of the sample case, without an id. "member" and "colleague" hold its post.
func SampleTask() procedure.Opened {
	return procedure.Opened{
		Stage:   "review",
		Title:   "会审",
		Does:    "填报会审意见",
		Round:   1,
		Options: casestest.Options(),
		Holder:  procedure.Holder{Unit: "XW-CZ", UnitName: "区财政局", Role: procedure.AdmissionMember, RoleName: "联审成员"},
		Due:     new(time.Date(2026, 9, 24, 0, 0, 0, 0, calendar.Zone)),
		Day:     "2026-09-23",
	}
}

// WithForm gives the sample case another form.
func WithForm(form string) func(*Config) {
	return func(c *Config) { c.Case.Form = form }
}

// WithOptions gives the sample task other answers.
func WithOptions(options ...procedure.Option) func(*Config) {
	return func(c *Config) { c.Task.Options = options }
}

// HeldBy gives the sample task another holder.
func HeldBy(holder procedure.Holder) func(*Config) {
	return func(c *Config) { c.Task.Holder = holder }
}

// FiledBy makes another of the town's people the initiator of the sample case.
func FiledBy(login string) func(*Config) {
	return func(c *Config) { c.Case.Filing.Initiator = Actor(login) }
}

// fileSample records the sample case an hour ago: the clerk's answered task, a notice, and the open task.
func fileSample(ctx context.Context, s *stores.Store, c Config) error {
	c.Case.At = Monday.Add(-time.Hour)
	c.Task.Task = sampleTaskID
	if err := s.SetCounter(ctx, "XW", "ZR", 2026, 13); err != nil {
		return err
	}
	if _, err := fileCase(ctx, s, c.Case); err != nil {
		return err
	}

	event := func(kind procedure.EventType, payload any) procedure.Event {
		return procedure.NewEvent(kind, c.Case.At, procedure.SystemEngine, "", payload)
	}
	const answered = SampleNumber + ".3"
	clerk := procedure.Holder{Unit: "XW-TJ", UnitName: "区统计局", Role: procedure.DepartmentClerk}

	events := []procedure.Event{
		event(procedure.StageEntered, procedure.Entered{Stage: "file", Title: "申请", Round: 1}),
		event(procedure.TaskOpened, procedure.Opened{Task: answered, Stage: "file", Title: "补正", Holder: clerk}),
		procedure.NewEvent(procedure.TaskAnswered, c.Case.At, Actor("clerk"), "", procedure.Answered{
			Task:  answered,
			Stage: "file",
			Label: "提交",
		}),
		event(procedure.StageEntered, procedure.Entered{Stage: "review", Title: "会审", Round: 1}),
		event(procedure.NoticePosted, procedure.Posted{
			Notice:     SampleNumber + ".n6",
			Title:      "方案公示",
			From:       c.Case.At,
			Until:      "2026-09-20",
			Objections: "2026-09-21",
		}),
		event(procedure.TaskOpened, c.Task),
	}

	for i := range events {
		events[i].Seq = int64(i + 2)
	}
	if _, err := s.Append(ctx, SampleNumber, events); err != nil {
		return err
	}

	pools, err := s.Pools()
	if err != nil {
		return err
	}
	_, err = pools["write"].ExecContext(ctx, "DELETE FROM outbox") // a test sees only the messages that it causes
	return err
}

// sampleTown is the town with the unchanged sample case, which most tests copy.
var sampleTown = storetest.Template{
	Fill: func(ctx context.Context, s *stores.Store) error {
		if err := town.Fill(ctx, s); err != nil {
			return err
		}
		if err := s.EncryptWith(ctx, storetest.SealKey); err != nil {
			return err
		}
		return fileSample(ctx, s, Config{Case: SampleCase(), Task: SampleTask()})
	},
}

// CopyID is the id of the copy that CopyToStreet sends.
const CopyID = SampleNumber + ".c1"

// CopyToStreet copies the sample case to the office of "street", which then sees it.
func (w *World) CopyToStreet() {
	w.T.Helper()
	street := procedure.Holder{Unit: "XW-01", UnitName: "梧桐里街道办事处", Role: procedure.StreetOffice}
	w.Record(SampleNumber, procedure.CaseCopied, procedure.Copied{Copy: CopyID, To: street})
}

// ApprovalClock returns the running deadline that Stock starts in the sample case.
func ApprovalClock(t *testing.T) procedure.Clocked {
	t.Helper()
	d, err := calendar.Official().Deadline(time.Date(2026, 9, 7, 9, 0, 0, 0, calendar.Zone),
		calendar.Within(calendar.Workdays(15)), nil)
	require.NoError(t, err)
	d.Ledger = nil // as recorded
	return procedure.Clocked{Clock: "approval", Title: "审批时限", Deadline: d}
}

// AddList imports a version of the district's list.
func (w *World) AddList(version string, items ...procedure.ListItem) {
	w.T.Helper()
	list := record.ListVersion{District: "XW", Version: version, Items: items, Published: Monday.Add(-2 * time.Hour)}
	require.NoError(w.T, w.ImportList(w.T.Context(), list))
}

// AddSampleLists imports the versions 2026.2 and 2026.3 of the district's list.
func (w *World) AddSampleLists() {
	w.T.Helper()
	w.AddList("2026.2",
		procedure.ListItem{No: "20", Title: "APP 下载率", Kind: "negative"},
		procedure.ListItem{No: "3", Title: "居务公开", Kind: "duty"})
	w.AddList("2026.3",
		procedure.ListItem{No: "20", Title: "APP 下载率", Kind: "negative", Keywords: []string{"扫码率"}},
		procedure.ListItem{No: "21", Title: "摸底", Kind: "assist"})
}

// ListOf returns a version of the district's list; the newest for the empty version.
func (w *World) ListOf(version string) record.ListVersion {
	w.T.Helper()
	list, err := w.List(w.T.Context(), "XW", version)
	require.NoError(w.T, err)
	return list
}
