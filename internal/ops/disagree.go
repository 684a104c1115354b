package ops

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"sync/atomic"
	"time"

	"gongzhi/internal/cases/damage"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/wording"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// Differing detects cases that are open in Temporal (the engine) but not in the database (the store), or the reverse,
// and cases of which one side lacks events. With few open cases it compares them one by one. With many it compares
// the counts, and the cases too every half hour, because one case lost on each side leaves the counts equal. Cases
// already on the incident list are rechecked individually and subtracted from the difference, so that one known case
// does not cause a scan of a hundred thousand.
type Differing struct {
	Inspector interface {
		Open(ctx context.Context) (int64, error)
		// OpenPage returns a page of the open cases. The token of the first page is empty, and so is next
		// after the last one.
		OpenPage(ctx context.Context, token []byte) (page []record.Opened, next []byte, err error)
		Inside(ctx context.Context, number string) (in record.Inside, ok bool, err error)
		Problems(ctx context.Context) ([]record.Problem, error)
	}
	Record interface {
		CountOpen(ctx context.Context) (int64, error)
		EachOpenCase(ctx context.Context, f func(record.Opened)) error
		// CaseState returns the stored state of a case, or "" if there is none.
		CaseState(ctx context.Context, number string) (procedure.CaseState, error)
		// PersistingCauses returns the causes of the incidents of a kind that are unresolved, or were closed by hand
		// while the cause persisted.
		PersistingCauses(ctx context.Context, kind Kind) ([]string, error)
		Runs(ctx context.Context) ([]Run, error)
	}
	// Unconfirmed returns the cases that were filed a while ago and are not known to have started. It may be nil.
	Unconfirmed func(ctx context.Context) ([]record.Opened, error)
	// Awaited reports whether a case's filing still waits for a worker. It may be nil.
	Awaited func(ctx context.Context, number string) (bool, error)
	// Compare compares the last event of a case on both sides, Examine reads its whole history too, and LastChanged
	// lists the open cases that changed last. All three are set, or none.
	Examine     func(ctx context.Context, number string) (record.Drift, error)
	Compare     func(ctx context.Context, number string) (record.Drift, error)
	LastChanged func(ctx context.Context, limit int) ([]record.Opened, error)
	Titles      Titles
	Case        func(engine time.Time) time.Time // converts engine time to case time
	// Unfinished keeps a comparison for the next sweep.
	Unfinished *atomic.Pointer[Comparison]
}

// Kind returns Disagree.
func (Differing) Kind() Kind { return Disagree }

// maxDiffering bounds how many cases get incidents of their own. More of them share one.
const maxDiffering = 50

// Detect returns a finding for each case about which the engine and the store differ; beyond maxDiffering,
// cases share one. The lists of open cases may be slightly stale, so up to maxDiffering suspected cases are
// checked again individually.
func (d Differing) Detect(ctx context.Context, now time.Time) ([]Finding, error) {
	known, err := d.Record.PersistingCauses(ctx, Disagree)
	if err != nil {
		return nil, err
	}

	found, explained, err := d.recheckKnown(ctx, known)
	if err != nil {
		return nil, err
	}
	unrecorded, err := d.findUnrecorded(ctx)
	if err != nil {
		return nil, err
	}
	found = append(found, unrecorded...)

	shared := slices.Contains(known, causeRest)
	c, err := d.resumeComparison(ctx, now, explained, shared)
	if err != nil {
		return nil, err
	}

	finished, err := d.advance(ctx, c, found)
	if !finished {
		d.keepComparison(ctx, c, now, err)
		return append(found, listUnchecked(known)...), err
	}

	doubts := c.doubts
	for _, f := range found {
		delete(doubts, f.Cause)
	}
	maps.DeleteFunc(doubts, func(_ string, changed time.Time) bool { return c.began.Sub(changed) < settleTime })
	lost, err := d.extractEngineOnly(ctx, doubts, len(found))
	if err != nil {
		return nil, err
	}

	found = append(found, lost...)
	shared = shared || len(found)+len(doubts) > maxDiffering
	var rest []string
	first := now
	for _, number := range sortedKeys(doubts) {
		since := doubts[number]
		// a case that has not changed for long was not stuck all that time
		if before := c.lastOK.Add(-time.Minute); since.Before(before) {
			since = before
		}

		var f []Finding
		if len(doubts) <= maxDiffering {
			if f, _, err = d.compareCase(ctx, number, since); err != nil {
				return nil, err
			}
		}

		switch {
		case !shared:
			found = append(found, f...)
		case len(f) > 0 || len(doubts) > maxDiffering:
			rest = append(rest, number)
			first = slices.MinFunc([]time.Time{first, since}, time.Time.Compare)
		}
	}

	if len(rest) == 0 {
		return found, nil
	}
	f, err := d.newSharedFinding(ctx, len(found), rest, first)
	return append(found, f), err
}

// isOfOneCase reports whether a cause is a case number.
func isOfOneCase(cause string) bool {
	return cause != causeRest && cause != causeEngineOnly
}

// selectRechecked returns those of the known causes that every sweep compares again.
func selectRechecked(known []string) []string {
	numbers := slicex.Filter(known, isOfOneCase)
	return numbers[:min(len(numbers), maxDiffering)]
}

// listUnchecked returns the known causes about which only a finished comparison can tell.
func listUnchecked(known []string) []Finding {
	rechecked := selectRechecked(known)
	return slicex.FilterMap(known, func(cause string) (Finding, bool) {
		return Finding{Cause: cause, Unchecked: true}, !slices.Contains(rechecked, cause)
	})
}

// recheckKnown compares again up to maxDiffering of the cases in known, which have incidents, and returns the findings
// that persist. explained is the number of those open only in the engine, minus those open only in the store.
func (d Differing) recheckKnown(ctx context.Context, known []string) (found []Finding, explained int64, err error) {
	for _, number := range selectRechecked(known) {
		f, side, err := d.compareCase(ctx, number, time.Time{})
		if err != nil {
			return nil, 0, err
		}
		found, explained = append(found, f...), explained+int64(side)
	}
	return found, explained, nil
}

// fewOpen is the number of open cases up to which every sweep compares them all. Above it, isThoroughDue decides.
const fewOpen = 2000

// isThoroughDue reports whether a full comparison is due, because minute 15 or 45 has passed since the detector of a
// kind last ran, with or without success. These minutes avoid the full hour, when reminders keep the engine busy.
func isThoroughDue(now time.Time, runs []Run, kind Kind) bool {
	const every, offset = 30 * time.Minute, 15 * time.Minute
	last := slicex.First(runs, func(r Run) bool { return r.Kind == kind })
	return last.At.Before(now.Add(-offset).Truncate(every).Add(offset))
}

// FactCase is the key of Finding.Facts that holds the case number. If the case's row is lost, nothing else in the
// incident names it.
const FactCase = "case"

// settleTime is how old a case must be before engine and record are expected to agree about it.
const settleTime = 15 * time.Second

// endingTexts translate the engine's status of a workflow that has ended.
var endingTexts = map[string]string{
	"Completed":  "正常",
	"Failed":     "因出错",
	"Canceled":   "被取消而",
	"Terminated": "被强制",
	"TimedOut":   "因超时",
}

// side is which of the engine and the store alone has a case open.
type side int64

const (
	onlyRecord side = -1
	agreed     side = 0
	onlyEngine side = 1
)

// compareCase returns one finding, dated since, if the engine and the store differ about a case; it skips a filing that
// awaits a worker. The side result says which of the two alone has the case open. It is the constant agreed if both
// have, even when their progress differs.
func (d Differing) compareCase(ctx context.Context, number string, since time.Time) ([]Finding, side, error) {
	in, known, err := d.Inspector.Inside(ctx, number)
	if err != nil {
		return nil, agreed, err
	}

	if d.Awaited != nil { // before reading the store, because the case may start in between
		if waits, err := d.Awaited(ctx, number); err != nil || waits {
			return nil, agreed, err
		}
	}

	state, err := d.Record.CaseState(ctx, number)
	if err != nil {
		return nil, agreed, err
	}

	says := "无此办件"
	does := "办理中"
	who := onlyEngine
	switch {
	case state.Open() && in.Running() && d.Examine != nil:
		drift, err := d.Examine(ctx, number)
		does = driftTexts[drift]
		says, who = "仍在办理", agreed
		if err != nil || does == "" {
			return nil, agreed, damage.Skip(ctx, err)
		}
	case state.Open() == in.Running():
		return nil, agreed, nil
	case state.Open():
		says = "仍在办理"
		does = "已" + endingTexts[in.Status] + "结束"
		who = onlyRecord
		if !known {
			does = "无此办件"
		}
	case state != "":
		says = "已办结"
	}

	cases, err := loadAffected(ctx, d.Titles, []string{number})
	return []Finding{{
		Cause:       number,
		Since:       since,
		Responsible: technicians,
		Cases:       cases,
		Facts:       map[string]string{FactCase: number, "record": says, "engine": does},
		Sentence: plainSentence(fmt.Sprintf("办件 %s：记录显示%s，引擎显示%s。", number, says, does),
			wording.ToneRed),
	}}, who, err
}
