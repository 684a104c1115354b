package ops

import (
	"encoding/json"
	"slices"
	"time"

	"gongzhi/internal/procedure"
)

// A batch applies one repair to many cases. This file defines a batch and tracks the state of each of its cases.

// BatchState is the state of a batch.
type BatchState string

// The states of a batch.
const (
	BatchDraft   BatchState = "draft" // its cases are chosen and rehearsed; nothing has been done
	BatchRunning BatchState = "running"
	BatchStopped BatchState = "stopped"
	BatchDone    BatchState = "done"
)

// ItemState is the state of one case of a batch.
type ItemState string

// The states of an item.
const (
	ItemPlanned ItemState = "planned" // it will be done
	ItemSent    ItemState = "sent"    // the command is stored, and its case has not answered yet
	ItemDone    ItemState = "done"
	ItemSkipped ItemState = "skipped" // it could not be done, when it was planned or when its turn came
	ItemFailed  ItemState = "failed"  // the program or the machine failed
)

// Values lists the values of the type, for the API.
func (ItemState) Values() []ItemState {
	return []ItemState{ItemPlanned, ItemSent, ItemDone, ItemSkipped, ItemFailed}
}

// BatchItem is one case of a batch. The set of cases is fixed when the batch is created.
type BatchItem struct {
	N      int64     `json:"n"`
	Number string    `json:"case"`
	Title  string    `json:"title,omitempty"`
	Task   string    `json:"task,omitempty"`
	State  ItemState `json:"state"`
	// Plan says what will happen, or why nothing will, as it was found when the batch was created.
	Plan string    `json:"plan"`
	Text string    `json:"text,omitempty"` // what happened
	At   time.Time `json:"at"`             // when Plan or Text was last set
	// Place identifies the tasks that were open when the batch was created. A case that has moved on since is
	// skipped.
	Place string `json:"-"`
}

// BatchCounts counts a batch's items by state.
type BatchCounts struct {
	Total   int `json:"total"`
	Planned int `json:"planned"`
	Sent    int `json:"sent"`
	Done    int `json:"done"`
	Skipped int `json:"skipped"`
	Failed  int `json:"failed"`
}

// Add adds n to the count of the state s and to the total.
func (c *BatchCounts) Add(s ItemState, n int) {
	c.Total += n
	switch s {
	case ItemPlanned:
		c.Planned += n
	case ItemSent:
		c.Sent += n
	case ItemDone:
		c.Done += n
	case ItemSkipped:
		c.Skipped += n
	case ItemFailed:
		c.Failed += n
	}
}

// Batch is one repair for many cases (批量处置).
type Batch struct {
	ID            string     `json:"id"`
	Remedy        Remedy     `json:"remedy"`
	Label         string     `json:"label"`
	Details       string     `json:"details,omitempty"` // the target and the number of days, in words
	Chosen        string     `json:"chosen"`            // the filter that selected the cases, in words
	Reason        string     `json:"reason"`
	State         BatchState `json:"state" enum:"draft,running,stopped,done"`
	Version       int64      `json:"version"` // grows with each act: two operators cannot overwrite each other
	Second        bool       `json:"second"`  // a second person must confirm it before it runs
	By            string     `json:"by"`
	ByName        string     `json:"by_name"`
	At            time.Time  `json:"at"`
	Confirmer     string     `json:"confirmer,omitempty"`
	ConfirmerName string     `json:"confirmer_name,omitempty"`
	// the user in whose name it runs, who started or resumed it last
	Runner     string          `json:"runner,omitempty"`
	RunnerName string          `json:"runner_name,omitempty"`
	Why        string          `json:"why,omitempty"` // why the program stopped it
	Counts     BatchCounts     `json:"counts"`
	History    []Entry         `json:"history"` // oldest first
	Post       string          `json:"-"`       // the post in which the runner acts
	Area       string          `json:"-"`       // path of the units that its maker watches over
	Order      json.RawMessage `json:"-"`
}

// The entry types of a batch's history.
const (
	BatchMade    = "made"
	BatchConfirm = "confirmed"
	BatchRun     = "run"
	BatchStop    = "stopped"
	BatchResume  = "resumed"
	BatchEnd     = "done" // every item has its result
)

// BatchAct is an action on a batch. If By is empty the program acts: it ends a batch, or stops one that cannot
// continue.
type BatchAct struct {
	What    string
	Version int64 // the version that the user read; ignored if By is empty
	By      string
	ByName  string
	Post    string // for BatchRun and BatchResume: the post in which the user acts
	Text    string
	At      time.Time
}

// Error codes of actions on batches.
const (
	CodeBatchStale       = "batch.stale"
	CodeBatchState       = "batch.state"
	CodeBatchNothing     = "batch.nothing"
	CodeBatchUnconfirmed = "batch.unconfirmed"
	CodeBatchSame        = "batch.same_person"
)

// Act returns the batch as a confirms, starts, stops or ends it, with a new version and history entry. It refuses a
// user's stale version.
func (b Batch) Act(a BatchAct) (Batch, error) {
	if a.By != "" && a.Version != b.Version {
		return b, procedure.Errorf(procedure.Conflict, CodeBatchStale, "%s，您的操作未生效。请刷新后重试",
			b.describeConflict(a.At))
	}

	var err error
	switch a.What {
	case BatchConfirm:
		err = b.confirm(a)
	case BatchRun, BatchResume:
		err = b.start(a)
	case BatchStop:
		if err = b.requireState(BatchRunning); err == nil {
			b.State, b.Why = BatchStopped, ""
			if a.By == "" {
				b.Why = a.Text
			}
		}
	case BatchEnd:
		if err = b.requireState(BatchRunning); err == nil {
			b.State = BatchDone
		}
	default:
		err = procedure.Errorf(procedure.Invalid, "batch.act", "不支持「%.20s」操作", a.What)
	}

	if err != nil {
		return b, err
	}
	b.Version++
	b.History = append(slices.Clip(b.History), Entry{At: a.At, By: a.By, ByName: a.ByName, What: a.What, Text: a.Text})
	return b, nil
}

// confirm records the second person's approval of a draft. It refuses the batch's author, and a batch that needs no
// approval or has one.
func (b *Batch) confirm(a BatchAct) error {
	switch {
	case !b.Second:
		return procedure.Errorf(procedure.Conflict, CodeBatchState, "「%s」无需复核", b.Label)
	case b.Confirmer != "":
		return procedure.Errorf(procedure.Conflict, CodeBatchState, "%s已完成复核", b.ConfirmerName)
	case a.By == b.By:
		return procedure.Errorf(procedure.Conflict, CodeBatchSame, "提出人不得复核本人提出的处置，请由其他人员复核")
	}
	b.Confirmer, b.ConfirmerName = a.By, a.ByName
	return b.requireState(BatchDraft)
}

// start sets a draft or a stopped batch running in the name of a.By. It refuses if a required approval is missing, if
// a.By gave that approval, or if no item is left.
func (b *Batch) start(a BatchAct) error {
	from := BatchDraft
	if a.What == BatchResume {
		from = BatchStopped
	}
	if err := b.requireState(from); err != nil {
		return err
	}

	switch {
	case b.Second && b.Confirmer == "":
		return procedure.Errorf(procedure.Conflict, CodeBatchUnconfirmed,
			"「%s」不可撤销，须经他人复核后方可执行", b.Label)
	case b.Second && b.Confirmer == a.By:
		return procedure.Errorf(procedure.Conflict, CodeBatchSame, "复核人不得执行，请由提出人或其他人员执行")
	case b.Counts.Planned+b.Counts.Sent == 0:
		return procedure.Errorf(procedure.Conflict, CodeBatchNothing, "无可处置的办件")
	}

	b.State = BatchRunning
	b.Runner = a.By
	b.RunnerName = a.ByName
	b.Post = a.Post
	b.Why = ""
	return nil
}

var batchStates = map[BatchState]string{
	BatchDraft:   "尚未开始",
	BatchRunning: "正在执行",
	BatchStopped: "已停止",
	BatchDone:    "已执行完毕",
}

func (b *Batch) requireState(state BatchState) error {
	if b.State == state {
		return nil
	}
	return procedure.Errorf(procedure.Conflict, CodeBatchState, "本批次%s，无法执行此操作", batchStates[b.State])
}

// describeConflict describes the newest history entry to a user whose action conflicts with it.
func (b Batch) describeConflict(now time.Time) string {
	if len(b.History) == 0 {
		return "本批次已发生变更"
	}
	e := b.History[len(b.History)-1]
	what := map[string]string{
		BatchMade:    "创建本批次",
		BatchConfirm: "完成复核",
		BatchRun:     "开始执行",
		BatchStop:    "停止执行",
		BatchResume:  "继续执行",
		BatchEnd:     "登记执行完毕",
	}[e.What]
	return e.formatConflict(what, now)
}
