package hook

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// A published notice never changes, but a later act can overtake it. This file derives from a case's events which
// notices that has happened to. Nothing of it is stored, so it also holds for the notices of earlier releases.

// NoticeState says how much of a notice still holds.
type NoticeState string

// The states of a notice.
const (
	NoticeCurrent  NoticeState = "current"
	NoticeAmended  NoticeState = "amended"  // a part has changed, and the rest holds
	NoticeReplaced NoticeState = "replaced" // a later notice takes its place
	NoticeVoid     NoticeState = "void"     // what it announces is cancelled
)

// IsOver reports whether nothing of the notice holds any more.
func (s NoticeState) IsOver() bool { return s == NoticeReplaced || s == NoticeVoid }

// Overtaking is one thing that has happened to a notice.
type Overtaking struct {
	State NoticeState // NoticeCurrent: it may have been overtaken, and Why says why that is unknown
	Why   string      // in Chinese, or empty. It is public, so it must not quote an opinion or a case's result
	By    string      // the id of the notice that says what holds now, which may be another case's; or empty
}

// NoticeBoard has the notices of a case, for Intake.MarkNotices to mark those that are overtaken. The board itself
// knows of retractions, of notices that an operator has displayed again, and of a case that was called off.
type NoticeBoard struct {
	Pinned  procedure.Filing
	Closing *procedure.Closing // nil: the case has not ended
	// Notices are those that the workflow has published, oldest first, without the correction notices.
	Notices []procedure.PostedNotice
	// IsCalledOff voids every notice that is not kept. It is preset if the case was withdrawn or terminated, or has
	// lapsed.
	IsCalledOff bool
	// ReadEvents returns all events of the case, for a procedure's own Fold. Only Intake.MarkNotices may call it.
	ReadEvents func() ([]procedure.Event, error)

	marks     map[string][]Overtaking // by the id of the notice
	originals map[string]string       // by the id of an operator's copy, the notice that it displays again
	corrected map[string]string       // by the id of a correction notice, the notice that it corrects
	removal   string                  // the last version of the list with which the case has only removed items
	kept      []string
	endNotice string // the id of the notice that announces the end of the case
}

// NoticeBoardEvents returns the types of the events that NewNoticeBoard needs.
func NoticeBoardEvents() []procedure.EventType {
	return []procedure.EventType{
		procedure.CaseStarted,
		procedure.NoticePosted,
		procedure.ListPublished,
		procedure.CaseClosed,
	}
}

// NewNoticeBoard returns the notices among a case's events, marked by the rules of its procedure. readAll becomes
// ReadEvents.
func NewNoticeBoard(
	intake Intake,
	events []procedure.Event,
	readAll func() ([]procedure.Event, error),
) (*NoticeBoard, error) {
	b := &NoticeBoard{
		marks:     map[string][]Overtaking{},
		originals: map[string]string{},
		corrected: map[string]string{},
	}
	var past procedure.History
	if err := past.Fold(events, b.addEvent); err != nil {
		return nil, err
	}

	b.Pinned, b.Closing = past.Pinned, past.Closing
	b.IsCalledOff = b.HasEndedAs(procedure.Withdrawn, procedure.Cancelled, procedure.Terminated, procedure.Lapsed)
	for i, n := range b.Notices {
		if n.What != "" || intake.ReadFormerNotice == nil {
			continue
		}
		former, err := intake.ReadFormerNotice(b.Pinned, n.Posted)
		if err != nil {
			return nil, err
		}
		b.Notices[i].What = former.What
	}

	if intake.MarkNotices == nil {
		return b, nil
	}
	b.ReadEvents = readAll
	err := intake.MarkNotices(b)
	b.ReadEvents = nil // the board may outlive the request
	return b, err
}

// Clone returns a board that can be marked further without changing b.
func (b *NoticeBoard) Clone() *NoticeBoard {
	clone := *b
	clone.kept = slices.Clone(b.kept)
	clone.marks = map[string][]Overtaking{}
	for id, marks := range b.marks {
		clone.marks[id] = slices.Clone(marks)
	}
	return &clone
}

// addEvent is the callback for History.Fold.
func (b *NoticeBoard) addEvent(m procedure.Moment, _ any) error {
	if m.Type == procedure.ListPublished {
		return b.noteRemoval(m)
	}
	if m.Type != procedure.NoticePosted {
		return nil
	}

	var n procedure.Posted
	if err := json.Unmarshal(m.Data, &n); err != nil {
		return err
	}
	if n.Version != "" && n.Version == b.removal {
		b.endNotice, b.kept = n.Notice, append(b.kept, n.Notice)
	}

	switch {
	case n.Retracts:
		b.Mark(n.Corrects, Overtaking{State: NoticeVoid, Why: "所依据的内容登记有误", By: n.Notice})
		b.kept = append(b.kept, n.Notice)
	case n.Corrects != "":
		b.corrected[n.Notice] = n.Corrects
	case m.Actor.IsSystem():
		b.Notices = append(b.Notices, procedure.PostedNotice{Moment: m, Posted: n.Recorded(m.Event)})
	default:
		b.addCopy(n)
	}
	return nil
}

// noteRemoval notes a version of the list that only removes items. A case that is called off publishes one.
func (b *NoticeBoard) noteRemoval(m procedure.Moment) error {
	var list procedure.Published
	err := json.Unmarshal(m.Data, &list)
	if !slices.ContainsFunc(list.Changes, func(c procedure.ListChange) bool { return c.Op != "remove" }) {
		b.removal = list.Version
	}
	return err
}

// addCopy finds the original of a notice that an operator has displayed again. Its event does not name it.
func (b *NoticeBoard) addCopy(n procedure.Posted) {
	for _, earlier := range b.Notices {
		if earlier.Title == n.Title && strings.HasPrefix(n.Text, earlier.Text) {
			b.originals[n.Notice] = earlier.Notice
		}
	}
}

// HasEndedAs reports whether the case has ended in one of the states.
func (b *NoticeBoard) HasEndedAs(states ...procedure.CaseState) bool {
	return b.Closing != nil && slices.Contains(states, b.Closing.Outcome.State)
}

// Find returns the notices that have one of the codes.
func (b *NoticeBoard) Find(codes ...string) []procedure.PostedNotice {
	return slicex.Filter(b.Notices, func(n procedure.PostedNotice) bool { return slices.Contains(codes, n.What) })
}

// Has reports whether a notice has one of the codes.
func (b *NoticeBoard) Has(codes ...string) bool { return len(b.Find(codes...)) > 0 }

// After returns the notices after n that have one of the codes.
func (b *NoticeBoard) After(n procedure.PostedNotice, codes ...string) []procedure.PostedNotice {
	return slicex.Filter(b.Find(codes...), func(later procedure.PostedNotice) bool { return later.Seq > n.Seq })
}

// Next returns the first of After, or the zero value.
func (b *NoticeBoard) Next(n procedure.PostedNotice, codes ...string) procedure.PostedNotice {
	return slicex.First(b.After(n, codes...), func(procedure.PostedNotice) bool { return true })
}

// Latest returns the id of the last of After, or "".
func (b *NoticeBoard) Latest(n procedure.PostedNotice, codes ...string) (id string) {
	for _, later := range b.After(n, codes...) {
		id = later.Notice
	}
	return id
}

// Mark records what has happened to the notice with an id. Of several marks that replace or void it, the first counts.
func (b *NoticeBoard) Mark(id string, o Overtaking) { b.marks[id] = append(b.marks[id], o) }

// Replace marks each notice with the code as replaced by the latest after it that has one of the codes in by.
func (b *NoticeBoard) Replace(code, why string, by ...string) {
	for _, n := range b.Find(code) {
		if successor := b.Latest(n, by...); successor != "" {
			b.Mark(n.Notice, Overtaking{State: NoticeReplaced, Why: why, By: successor})
		}
	}
}

// ReplaceRepeated marks each notice with one of the codes as replaced by the latest with the same code.
func (b *NoticeBoard) ReplaceRepeated(codes ...string) {
	for _, code := range codes {
		b.Replace(code, "", code)
	}
}

// Amend marks each notice with the code as amended by all after it that have one of the codes in by. why names the part
// that has changed.
func (b *NoticeBoard) Amend(code, why string, by ...string) {
	for _, n := range b.Find(code) {
		for _, later := range b.After(n, by...) {
			b.Mark(n.Notice, Overtaking{State: NoticeAmended, Why: why, By: later.Notice})
		}
	}
}

// Keep spares the notices with one of the codes if the case is called off.
func (b *NoticeBoard) Keep(codes ...string) {
	for _, n := range b.Find(codes...) {
		b.kept = append(b.kept, n.Notice)
	}
}

// EndsWith names the code of the notice that announces that the case is called off.
func (b *NoticeBoard) EndsWith(code string) {
	b.Keep(code)
	if n := len(b.Notices); n > 0 && b.Notices[n-1].What == code {
		b.endNotice = b.Notices[n-1].Notice
	}
}

// KeepAllNotices is the Intake.MarkNotices of a procedure that publishes only decisions, which hold however its case
// ends.
func KeepAllNotices(b *NoticeBoard) error {
	b.IsCalledOff = false
	return nil
}

// IsReplaced reports whether a later notice has taken the place of the one with an id, even if both are void by now.
func (b *NoticeBoard) IsReplaced(id string) bool {
	return len(inState(b.marks[id], NoticeReplaced)) > 0
}

// Overtakings returns what decides the state of the notice with an id, or nil if nothing has happened to it. A void
// notice has that reason first.
func (b *NoticeBoard) Overtakings(id string) []Overtaking {
	id = cmp.Or(b.originals[id], id)
	whole := cmp.Or(b.corrected[id], id) // a correction ends with the notice that it corrects
	void, replaced := b.findVoidings(whole), inState(b.marks[whole], NoticeReplaced)
	if len(void) > 0 { // its replacement may be void too
		return append(void[:1:1], slices.DeleteFunc(replaced, func(o Overtaking) bool {
			return len(b.findVoidings(o.By)) > 0
		})...)
	}
	if len(replaced) > 0 {
		return replaced[:1]
	}

	return slicex.FilterMap(b.marks[id], func(o Overtaking) (Overtaking, bool) {
		isOutdated := b.IsReplaced(o.By) // its replacement has left a mark of its own
		if len(b.findVoidings(o.By)) > 0 {
			o.By = ""
		}
		return o, !isOutdated
	})
}

// findVoidings returns the reasons for which a notice is void. The end of the case comes last.
func (b *NoticeBoard) findVoidings(id string) []Overtaking {
	void := inState(b.marks[id], NoticeVoid)
	if !b.IsCalledOff || slices.Contains(b.kept, id) {
		return void
	}

	ended := "终止"
	if b.HasEndedAs(procedure.Withdrawn, procedure.Cancelled, procedure.Revoked) {
		ended = "撤销"
	}
	why := "本事项已于" + calendar.DateOf(b.Closing.At).Long() + ended
	return append(void, Overtaking{State: NoticeVoid, Why: why, By: b.endNotice})
}

func inState(all []Overtaking, state NoticeState) []Overtaking {
	return slicex.Filter(all, func(o Overtaking) bool { return o.State == state })
}
