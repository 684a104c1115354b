// Package events tells other systems what happens in cases: a feed for those who poll, and subscriptions that are
// signed as Standard Webhooks. Both read the table of changes, whose ids become visible in order, so a position in it
// never skips an event.
package events

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"gongzhi/internal/access"
	"gongzhi/internal/cases/damage"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// EventKind is a type of event that other systems can receive.
type EventKind struct {
	Type  procedure.EventType `json:"type"`
	Title string              `json:"title"`
}

// Kinds returns the types of event that other systems can receive.
func Kinds() []EventKind {
	return []EventKind{
		{procedure.CaseStarted, "办件发起"},
		{procedure.CasePhased, "进入执行"},
		{procedure.CaseWithdrawn, "撤销后待结清经费"},
		{procedure.CaseClosed, "办件结束"},
		{procedure.CaseSuspended, "挂起"},
		{procedure.CaseContinued, "解除挂起"},
		{procedure.CaseJoined, "并案或取消并案"},
		{procedure.TaskOpened, "待办开启"},
		{procedure.TaskMoved, "待办转交"},
		{procedure.TaskAnswered, "待办办结"},
		{procedure.TaskReopened, "待办重新开启"},
		{procedure.TaskClosed, "待办关闭"},
		{procedure.NoticePosted, "公告发布"},
		{procedure.CaseCorrected, "内容更正"},
	}
}

// IsKnownType reports whether a type is one of Kinds.
func IsKnownType(t procedure.EventType) bool {
	return slices.ContainsFunc(Kinds(), func(k EventKind) bool { return k.Type == t })
}

// Ping is the type of the test event of a subscription.
const Ping procedure.EventType = "ping"

// Title returns the Chinese name of a type of event, or the type itself if it has none.
func Title(t procedure.EventType) string {
	for _, k := range append(Kinds(), EventKind{record.Restored, "数据已从备份恢复"}) {
		if k.Type == t {
			return k.Title
		}
	}
	return string(t)
}

// FeedEvent is an item of the feed and the body of a webhook. It has ids and codes, and nothing that a
// person has written.
type FeedEvent struct {
	ID        string              `json:"id" doc:"the id of the event, which is the same in the feed and at every delivery"`
	Type      procedure.EventType `json:"type"`
	Timestamp time.Time           `json:"timestamp"`
	Data      FeedEventData       `json:"data"`

	position int64
}

// FeedEventData says what an event is about.
type FeedEventData struct {
	Case      string              `json:"case,omitempty"`
	Seq       int64               `json:"seq,omitempty" doc:"the sequence number, which orders the events of one case"`
	Kind      procedure.Kind      `json:"kind,omitempty"`
	Reference string              `json:"reference,omitempty" doc:"the reader's own number, if it has filed the case with one"`
	State     procedure.CaseState `json:"state,omitempty" doc:"the state of the case, for case.phased and case.closed"`
	Task      string              `json:"task,omitempty"`
	Stage     string              `json:"stage,omitempty"`
	Answer    procedure.Answer    `json:"answer,omitempty"`
	Yours     bool                `json:"yours,omitempty" doc:"whether the event gives the task to the reader by name, or records the reader's answer"`

	Unreadable bool `json:"unreadable,omitempty" doc:"whether the stored event cannot be read, so that state, task, stage, answer and yours are absent"`
	// KeptUntil belongs to record.Restored, which has no other member.
	KeptUntil *time.Time `json:"kept_until,omitempty" doc:"the time after which events may be lost, for system.restored; absent if none was kept"`
}

// Reader is the part of the store that the feed reads.
type Reader interface {
	CasesByNumber(ctx context.Context, numbers []string) (map[string]record.Case, error)
	Events(ctx context.Context, number string, afterSeq int64, limit int) ([]procedure.Event, error)
	LastChange(ctx context.Context) (int64, error)
	NextRestore(ctx context.Context, after int64) (*record.Restore, error)
	VisibleChanges(
		ctx context.Context,
		scope record.Scope,
		types []procedure.EventType,
		number string,
		after, upTo int64,
		limit int,
	) ([]record.Change, error)
}

// Query selects events. Empty Types and Case mean all.
type Query struct {
	After int64
	Types []procedure.EventType
	Case  string
	Limit int
}

// Batch is a part of the feed. It may be empty although More is set.
type Batch struct {
	Events []FeedEvent
	Next   int64
	More   bool
}

// maxScannedChanges is how many changes one read looks at, which bounds its time for a reader who sees few of them.
const maxScannedChanges = 100_000

// Read returns the next batch of events that match q and that who may see now, oldest first. A restore of the database
// comes as a batch of its own, whatever q selects. Read refuses a position beyond the last event.
func Read(ctx context.Context, r Reader, who *access.Principal, q Query) (Batch, error) {
	head, err := r.LastChange(ctx)
	if err != nil {
		return Batch{}, err
	}
	if q.After > head {
		return Batch{}, procedure.Errorf(procedure.Conflict, "cursor.ahead",
			"读取位置超出本系统现有事件的范围，可能来自其他服务器，或数据曾从备份恢复。请从头读取，并按事件的 id 去重。")
	}

	restore, err := r.NextRestore(ctx, q.After)
	if err != nil {
		return Batch{}, err
	}

	// it has read all that the backup had, and perhaps events that are lost
	if restore != nil && q.After >= restore.KeptPosition {
		return Batch{
			Events: []FeedEvent{describeRestore(*restore)},
			Next:   restore.Position,
			More:   restore.Position < head,
		}, nil
	}

	if len(q.Types) == 0 {
		for _, k := range Kinds() {
			q.Types = append(q.Types, k.Type)
		}
	}

	b := Batch{Events: []FeedEvent{}, Next: min(head, q.After+maxScannedChanges)}
	if restore != nil {
		b.Next = min(b.Next, restore.KeptPosition)
	}
	changes, err := r.VisibleChanges(ctx, who.Scope, q.Types, q.Case, q.After, b.Next, q.Limit)
	if err != nil {
		return b, err
	}

	if len(changes) == q.Limit {
		b.Next = changes[len(changes)-1].ID
	}
	b.More = b.Next < head
	numbers := slicex.Map(changes, func(c record.Change) string { return c.Case })
	cases, err := r.CasesByNumber(ctx, numbers)
	if err != nil {
		return b, err
	}

	for _, c := range changes {
		e, err := describeChange(ctx, r, c, cases[c.Case], who.User.ID)
		if err != nil {
			return b, err
		}
		b.Events = append(b.Events, e)
	}

	return b, nil
}

// describeRestore returns the feed event which says that the database was restored from a backup.
func describeRestore(r record.Restore) FeedEvent {
	e := FeedEvent{
		ID:        fmt.Sprintf("restored_%d", r.Position),
		Type:      record.Restored,
		Timestamp: r.At,
		position:  r.Position,
	}
	if !r.KeptUntil.IsZero() {
		e.Data.KeptUntil = &r.KeptUntil
	}
	return e
}

// describeChange loads the case event behind change c and converts it to a feed event. reader is the
// receiving user's id.
func describeChange(
	ctx context.Context, r Reader, c record.Change, kase record.Case, reader string,
) (FeedEvent, error) {
	recorded, err := r.Events(ctx, c.Case, c.Seq-1, 1)
	isUnreadable := damage.Is(err)
	if isUnreadable {
		damage.Note(ctx, err)
		recorded = nil
	} else if err != nil {
		return FeedEvent{}, err
	}

	var p struct {
		Task, Stage string
		Answer      procedure.Answer
		State       procedure.CaseState
		Holder      struct{ User string }
		Outcome     struct{ State procedure.CaseState }
	}

	if len(recorded) > 0 {
		if err := json.Unmarshal(recorded[0].Data, &p); err != nil {
			return FeedEvent{}, fmt.Errorf("event %d of %s: %w", c.Seq, c.Case, err)
		}
	}

	data := FeedEventData{
		Case:   c.Case,
		Seq:    c.Seq,
		Kind:   kase.Kind,
		State:  p.State,
		Task:   p.Task,
		Stage:  p.Stage,
		Answer: p.Answer,
		Yours:  p.Holder.User == reader,

		Unreadable: isUnreadable,
	}

	if c.Type == procedure.CaseClosed {
		data.State = p.Outcome.State
	}
	if kase.Initiator == reader {
		data.Reference = kase.Reference
	}

	id := fmt.Sprintf("%s_%d", strings.ReplaceAll(c.Case, ".", "_"), c.Seq) // dots separate the signed parts
	if c.Tag != "" {
		id += "_" + c.Tag
	}
	return FeedEvent{ID: id, Type: c.Type, Timestamp: c.At, Data: data, position: c.ID}, nil
}
