package ops

import (
	"context"
	"fmt"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/procedure/wording"
	"gongzhi/internal/slicex"
)

// A duty is work that no workflow task asks for, such as the review of a contract (see awaited.Duty). This file
// reports duties that are late, or that nobody can do, as incidents beside those of tasks.

// FactDuty is the key of Finding.Facts that marks the incident of a duty. No remedy applies to it, since
// remedies act on tasks.
const FactDuty = "duty"

// factDistrict is the key of Finding.Facts that names the district for which a duty was read, if there are several.
const factDistrict = "district"

// readDuties returns the duties that can be read, and a finding if there may be others.
func (s *Sweep) readDuties(ctx context.Context, now time.Time) (duties awaited.DutyBatch, failed []Finding) {
	if s.Duties == nil {
		return duties, nil
	}
	duties, err := runGuarded(ctx, s.Duties)
	if err := skipUnreadable(ctx, err); err != nil {
		s.Logger.ErrorContext(ctx, "some duties are not watched", "error", err)
		failed = append(failed, newFailureFinding(FactDuty, "其他应办事项", err, now))
	}
	return duties, failed
}

// addDutyFindings adds to a detector's findings the duties that have the same kind of problem.
func addDutyFindings(found []Finding, kind Kind, duties awaited.DutyBatch, now time.Time) []Finding {
	listed := slicex.Index(found, func(f Finding) (string, bool) { return f.Cause, true })
	for _, district := range sortedKeys(duties.ByDistrict) {
		for _, d := range duties.ByDistrict[district] {
			if classifyDuty(d, now) != kind || listed[d.Task] || listed[d.Cause()] {
				continue
			}
			f := newDutyFinding(d, kind, now)
			if district != "" {
				f.Facts[factDistrict] = district
			}
			listed[f.Cause] = true
			found = append(found, f)
		}
	}
	return found
}

func hasCause(found []Finding, cause string) bool {
	return slices.ContainsFunc(found, func(f Finding) bool { return f.Cause == cause })
}

// includesDuties reports whether classifyDuty can return a kind.
func includesDuties(kind Kind) bool { return kind == Unmanned || kind == Overdue || kind == Silent }

// classifyDuty returns the kind of incident that a duty is, or "".
func classifyDuty(d awaited.Duty, now time.Time) Kind {
	switch {
	case d.Unreported:
		return ""
	case d.Vacant:
		return Unmanned
	case d.IsLate(now) && d.HasDeadline:
		return Overdue
	case d.IsLate(now) && !d.IsSuspended():
		return Silent
	}
	return ""
}

func newDutyFinding(d awaited.Duty, kind Kind, now time.Time) Finding {
	holder := d.Holders[0]
	f := Finding{
		Cause:       d.Cause(),
		Responsible: describeHolder(holder),
		Unit:        holder.Unit,
		Facts:       map[string]string{FactDuty: d.Key, "title": d.Title},
	}
	if kind != Unmanned {
		f.noteHolder(holder)
	}

	what := fmt.Sprintf("「%s」的「%s」", d.Matter, d.Title)
	if d.Case.Number != "" {
		f.Cases = []Affected{{Number: d.Case.Number, Title: d.Case.Title}}
		what = "「" + d.Title + "」"
	}

	switch kind {
	case Unmanned:
		f.Facts["unit"] = holder.Unit
		f.Facts["role"] = string(holder.Role)
		why := "空缺。"
		if len(d.Except) > 0 {
			why = "无其他人员可办理。"
		}
		if d.HasDeadline {
			why += "该项工作应于" + d.Day.Seen(now) + "前完成。"
		}
		f.Sentence = emphasisedSentence(wording.ToneRed, what+"无人可办：", describePost(holder), why)
	case Overdue:
		f.Since = d.Day.End()
		days := d.Day.DaysUntil(calendar.DateOf(now))
		f.Sentence = emphasisedSentence(wording.ToneRed, "", f.Responsible,
			fmt.Sprintf("超期 %d 日未办%s，应于%s前完成。", days, what, d.Day.Seen(now)))
		if d.BecamePayableLate() {
			f.Sentence = describeEarlierDelay(fmt.Sprintf("%s超期 %d 日", what, days), f.Responsible, d.Day, d.Since, now)
		}
	default:
		f.Since = d.Since
		f.Sentence = emphasisedSentence(wording.ToneYellow, "待 ", f.Responsible,
			fmt.Sprintf(" 办理%s（原预计%s前）。", what, d.Day.Seen(now)))
	}

	return f
}

// Remedies returns the remedies that apply to the incident, the preferred one first.
func (i Incident) Remedies() []Remedy {
	if i.Facts[FactDuty] != "" {
		return nil
	}
	if i.Kind == Unreadable {
		return slicex.Filter(i.Kind.Remedies(), func(r Remedy) bool { return string(r) == i.Facts[factRepair] })
	}
	return i.Kind.Remedies()
}
