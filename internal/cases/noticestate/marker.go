// Package noticestate gives public notices their state: current, amended, replaced or void. Notices are public, so no
// scope applies.
//
// Begin with [Marker.Mark].
package noticestate

import (
	"cmp"
	"context"
	"math"
	"slices"
	"strings"
	"sync"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases/casecache"
	"gongzhi/internal/cases/damage"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// Marker marks notices.
type Marker struct {
	Cases   Cases
	Reader  Reader
	Intakes map[procedure.Kind]hook.Intake
	// Further are the features' functions that mark the board of a case by what only they know.
	Further []func(ctx context.Context, number string, board *hook.NoticeBoard) error
	// Boards keeps the board of each case, without the marks of Further.
	Boards *casecache.Cache[*hook.NoticeBoard]
}

// Cases is the part of the case service that this package calls.
type Cases interface {
	IntakeOf(ctx context.Context, p procedure.Procedure) (hook.Intake, error)
	ProcedureOf(ctx context.Context, kind procedure.Kind, version int) (procedure.Procedure, error)
}

// Reader is the part of the store that this package reads.
type Reader interface {
	Case(ctx context.Context, scope record.Scope, number string) (record.Case, error)
	CaseNotices(ctx context.Context, number string) ([]record.Notice, error)
	Events(ctx context.Context, number string, afterSeq int64, limit int) ([]procedure.Event, error)
	EventsOfTypes(
		ctx context.Context, number string, upTo int64, types []procedure.EventType,
	) ([]procedure.Event, error)
	Notice(ctx context.Context, id string) (record.Notice, error)
}

// Mark sets State, StateNote and Successors in notices, which may be of several cases.
func (m Marker) Mark(ctx context.Context, notices []record.Notice) error {
	boards := map[string]boardLoader{}
	for i, n := range notices {
		if boards[n.Case] == nil {
			boards[n.Case] = sync.OnceValues(func() (*hook.NoticeBoard, error) {
				return m.loadNoticeBoard(ctx, n.Case)
			})
		}

		err := m.markNotice(ctx, &notices[i], boards[n.Case], notices)
		if err == nil {
			continue
		}
		if err = damage.Skip(ctx, err); err != nil {
			return err
		}
		notices[i] = n
		notices[i].StateNote = "有关办件的" + damage.Title + "，无法确认本公告是否仍然有效。"
	}
	return nil
}

type boardLoader func() (*hook.NoticeBoard, error)

// markNotice marks n by the board of its case. It looks for successors among known first.
func (m Marker) markNotice(
	ctx context.Context, n *record.Notice, loadBoard boardLoader, known []record.Notice,
) (err error) {
	var found []hook.Overtaking
	if n.Case != "" {
		board, err := loadBoard()
		if err != nil {
			return err
		}
		found = board.Overtakings(n.ID)
		if err := m.addCorrectionsOfOriginal(ctx, n, board); err != nil {
			return err
		}
	}
	if n.ReplacedBy != "" && len(found) == 0 {
		why := "清单已有新版（" + n.ReplacedBy + " 版），各事项以现行清单为准"
		found = []hook.Overtaking{{State: hook.NoticeReplaced, Why: why}}
	}

	var successors []record.Notice
	for _, o := range found {
		if o.By == "" || slices.ContainsFunc(successors, hasNoticeID(o.By)) {
			continue
		}
		successor, isKnown := slicex.Find(known, hasNoticeID(o.By))
		if !isKnown {
			if successor, err = m.Reader.Notice(ctx, o.By); err != nil {
				return err
			}
		}
		successors = append(successors, successor)
	}

	setNoticeState(n, found, successors)
	return nil
}

// addCorrectionsOfOriginal gives an operator's copy (补公示) the corrections of the notice whose text it repeats.
func (m Marker) addCorrectionsOfOriginal(ctx context.Context, n *record.Notice, board *hook.NoticeBoard) error {
	isOriginal := func(id string) bool {
		return slices.ContainsFunc(board.Notices, func(p procedure.PostedNotice) bool { return p.Notice == id })
	}
	if n.Corrects != "" || len(board.Notices) == 0 || isOriginal(n.ID) {
		return nil
	}

	stored, err := m.Reader.CaseNotices(ctx, n.Case) // the text of n may be concealed
	at := slices.IndexFunc(stored, hasNoticeID(n.ID))
	if err != nil || at < 0 {
		return err
	}

	for _, earlier := range stored[:at] {
		isRepeated := earlier.Title == stored[at].Title && strings.HasPrefix(stored[at].Text, earlier.Text)
		if isRepeated && isOriginal(earlier.ID) {
			n.CorrectedBy = earlier.CorrectedBy
		}
	}
	return nil
}

func hasNoticeID(id string) func(record.Notice) bool {
	return func(n record.Notice) bool { return n.ID == id }
}

// loadNoticeBoard returns the notices of a case, marked by its procedure and by the extensions.
func (m Marker) loadNoticeBoard(ctx context.Context, number string) (*hook.NoticeBoard, error) {
	kase, err := m.Reader.Case(ctx, access.Everything, number)
	if err != nil {
		return nil, err
	}
	p, err := m.Cases.ProcedureOf(ctx, kase.Kind, kase.Version)
	if err != nil {
		return nil, err
	}

	_, isPast := procedure.PastOf(ctx, number)
	board, isKnown := m.Boards.GetCase(kase)
	if isPast || !isKnown {
		if board, err = m.deriveNoticeBoard(ctx, p, number); err != nil {
			return nil, err
		}
		if !isPast {
			m.Boards.PutCase(kase, board)
		}
	}

	board = board.Clone()
	for _, mark := range m.Further {
		if err == nil {
			err = mark(ctx, number, board)
		}
	}
	return board, err
}

// deriveNoticeBoard returns the notices of a case as its events alone mark them.
func (m Marker) deriveNoticeBoard(
	ctx context.Context, p procedure.Procedure, number string,
) (_ *hook.NoticeBoard, err error) {
	intake := m.Intakes[p.Kind] // a program may lack the feature of an old case
	if p.Definition != "" {
		if intake, err = m.Cases.IntakeOf(ctx, p); err != nil {
			return nil, err
		}
	}

	events, err := m.Reader.EventsOfTypes(ctx, number, math.MaxInt64, hook.NoticeBoardEvents())
	if err != nil {
		return nil, err
	}
	var readErr error
	board, err := hook.NewNoticeBoard(intake, events, func() (all []procedure.Event, _ error) {
		all, readErr = m.Reader.Events(ctx, number, 0, 0)
		return all, readErr
	})
	return board, cmp.Or(readErr, damage.Of(number, err))
}

// setNoticeState marks n by what has overtaken it, and by its correction notices. successors are the notices that found
// names.
func setNoticeState(n *record.Notice, found []hook.Overtaking, successors []record.Notice) {
	n.State = hook.NoticeCurrent
	n.StateNote = ""
	n.Successors = nil
	isDoubt := func(o hook.Overtaking) bool { return o.State == hook.NoticeCurrent }
	doubt := slicex.First(found, isDoubt)
	if found = slices.DeleteFunc(found, isDoubt); len(found) > 0 {
		n.State = found[0].State
		n.StateNote = "本公告" + n.StateLabel() + joinReasons(found)
	}

	var cited []string
	for _, successor := range successors {
		name := shortNoticeName(successor)
		n.Successors = append(n.Successors, record.NoticeSuccessor{ID: successor.ID, Name: name})
		cited = record.AppendOnce(cited, calendar.DateOf(successor.From).Long()+"公布的《"+name+"》")
	}
	if len(cited) > 0 {
		n.StateNote += "请以" + strings.Join(cited, "、") + "为准。"
	}

	if len(n.CorrectedBy) > 0 && !n.State.IsOver() {
		n.State = hook.NoticeAmended
		n.StateNote += "本公告已更正，更正的内容以《" + correctionName + "》为准。"
		for _, id := range n.CorrectedBy {
			n.Successors = append(n.Successors, record.NoticeSuccessor{ID: id, Name: correctionName})
		}
	}
	n.StateNote += doubt.Why
}

// joinReasons returns the end of the sentence that names a notice's state: each reason once, and a full stop.
func joinReasons(found []hook.Overtaking) string {
	var reasons []string
	for _, o := range found {
		if o.Why != "" && o.State == found[0].State {
			reasons = record.AppendOnce(reasons, strings.TrimSuffix(o.Why, "。"))
		}
	}
	if len(reasons) == 0 {
		return "。"
	}
	return "：" + strings.Join(reasons, "；") + "。"
}

const correctionName = "更正公告"

// shortNoticeName returns the title of a notice without that of its case.
func shortNoticeName(n record.Notice) string {
	if n.Corrects != "" {
		return correctionName
	}
	parts := strings.Split(n.Title, "：")
	return cmp.Or(n.Subject, parts[len(parts)-1])
}
