package ops

import (
	"fmt"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// After an operator has applied a repair to stuck work, this file tells them whether it helped, by comparing the
// incident before and after.

// Outcome is the effect of a repair, as the detectors see it afterwards.
type Outcome string

// The outcomes.
const (
	Mended  Outcome = "mended"  // the cause was seen before the repair, and is not seen after it
	Gone    Outcome = "gone"    // the cause is not there, but that is not the repair's doing
	Waiting Outcome = "waiting" // the cause is not seen, but not for long enough: it may come back
	Stands  Outcome = "stands"  // the cause is still seen
	Closed  Outcome = "closed"  // somebody closed the incident meanwhile: nobody looks for its cause any more
	Unknown Outcome = "unknown" // the detector has not run
)

// Look holds the observations before and after a repair.
type Look struct {
	Remedy Remedy
	Done   int      // to how many cases the repair was applied
	Before Incident // the incident when the repair was ordered
	After  Incident // the incident now
	Swept  bool     // the detectors have run since
	Run    Run      // the last run of the detector of this kind
	// Other is another incident of the same kind that blocks the same work: an activity that fails for a new reason
	// is a new incident, but the case is still stuck.
	Other *Incident
}

// Verdict is an outcome with its explanation.
type Verdict struct {
	Outcome Outcome
	Text    string
	Until   *time.Time // for Waiting: the case time at which the incident resolves if the cause stays absent
}

// Judge compares the incident before and after a repair, and returns whether its cause is gone, with a
// Chinese explanation.
func (l Look) Judge() Verdict {
	switch {
	case l.Other != nil && (l.After.State == Resolved || l.After.Missing != nil):
		return Verdict{
			Outcome: Stands,
			Text: l.doneClause() + "该卡点已不再检出，但办件仍有其他卡点：" +
				procedure.FullStop(l.Other.Sentence.Text),
		}
	case l.After.State == Resolved:
		return l.judgeResolved()
	case !l.Swept:
		return Verdict{
			Outcome: Unknown,
			Text:    l.doneClause() + "检测尚未完成，暂无法确认原因是否消除；检测完成后清单将自动更新。",
		}
	case l.Run.Error != "":
		return Verdict{
			Outcome: Unknown,
			Text: l.doneClause() + "「" + l.After.Kind.Title() +
				"」的检测出错，暂无法确认原因是否消除；检测恢复后清单将自动更新。",
		}
	case l.After.Missing != nil:
		return l.judgeMissing()
	}

	text := l.doneClause() + "原因尚未消除：" + procedure.FullStop(l.After.Sentence.Text)
	if l.After.Count < l.Before.Count {
		text += fmt.Sprintf("受影响的办件由 %d 件减为 %d 件。", l.Before.Count, l.After.Count)
	}
	if l.Done > 0 {
		text += repairSpecs[l.Remedy].followUp
	}

	return Verdict{Outcome: Stands, Text: text}
}

// judgeResolved returns the verdict for a resolved incident: closed by a user, ended by the repair, or
// ended without it.
func (l Look) judgeResolved() Verdict {
	switch {
	case l.After.Quiet:
		return Verdict{Outcome: Closed, Text: l.doneClause() + "该卡点已人工关闭，未再检测原因是否消除。"}
	case l.Done == 0:
		return Verdict{Outcome: Gone, Text: l.doneClause() + "原因已消除，但与本次处置无关。"}
	case l.Before.Missing != nil:
		return Verdict{
			Outcome: Gone,
			Text:    "原因已在处置前消除：自 " + formatTimeOfDay(*l.Before.Missing) + " 起未再检出。",
		}
	}
	return Verdict{
		Outcome: Mended,
		Text:    "原因已消除：" + formatTimeOfDay(l.Before.Seen) + " 检测时仍存在，处置后未再检出。",
	}
}

// judgeMissing returns the verdict Waiting, for an incident whose cause has not been absent long enough to resolve it.
func (l Look) judgeMissing() Verdict {
	since := *l.After.Missing
	until := since.Add(debounces[l.After.Kind].after)
	text := l.doneClause() + "该卡点自 " + formatTimeOfDay(since) + " 起未再检出"
	if l.Before.Missing != nil {
		text += "（早于本次处置）"
	}
	return Verdict{
		Outcome: Waiting,
		Until:   &until,
		Text:    text + "；因可能再次出现，" + formatTimeOfDay(until) + " 后的检测（每分钟一次）仍未检出的，方视为消除。",
	}
}

// doneClause returns the Chinese clause that opens a verdict: to how many cases the repair was applied.
func (l Look) doneClause() string {
	retry := l.Remedy == Retry || l.Remedy == Rewind
	recovered := l.Other == nil && !l.After.Quiet && (l.After.State == Resolved || l.After.Missing != nil)
	switch {
	case l.Done == 0 && retry && recovered:
		return "办件已恢复，无需重试；"
	case l.Done == 0:
		return "均未处置成功；"
	case l.Remedy == Rewind:
		return fmt.Sprintf("已重试 %d 件；", l.Done)
	}
	return fmt.Sprintf("已处置 %d 件；", l.Done)
}

func formatTimeOfDay(t time.Time) string { return t.In(calendar.Zone).Format("15:04:05") }
