package ops

import (
	"context"
	"fmt"
	"slices"
	"time"

	"gongzhi/internal/domain/awaited"
	"gongzhi/procedure"
)

// FactDuty is the key of Finding.Facts that marks the incident of a duty. No remedy applies to it, since remedies act on tasks.
const FactDuty = "duty"

// WithDuties adds to the detector of vacancies, of overdue tasks or of silence the duties that have the same problem.
type WithDuties struct {
	Detector
	Duties func(context.Context) ([]awaited.Duty, error)
}

// Detect returns the detector's findings, and one for each such duty.
func (w WithDuties) Detect(ctx context.Context, now time.Time) ([]Finding, error) {
	found, err := w.Detector.Detect(ctx, now)
	if err != nil {
		return nil, err
	}
	duties, err := w.Duties(ctx)
	if err != nil {
		return nil, err
	}
	for _, d := range duties {
		isListed := d.Task != "" && slices.ContainsFunc(found, func(f Finding) bool { return f.Cause == d.Task })
		if !isListed && classifyDuty(d, now) == w.Kind() {
			found = append(found, newDutyFinding(d, w.Kind(), now))
		}
	}
	return found, nil
}

// classifyDuty returns the kind of incident that a duty is, or "".
func classifyDuty(d awaited.Duty, now time.Time) Kind {
	switch {
	case d.Confidential:
		return ""
	case d.Vacant:
		return Unmanned
	case d.IsLate(now) && d.HasDeadline:
		return Overdue
	case d.IsLate(now) && d.Case.Suspended == nil:
		return Silent
	}
	return ""
}

func newDutyFinding(d awaited.Duty, kind Kind, now time.Time) Finding {
	holder := d.Holders[0]
	f := Finding{Cause: "duty/" + d.Key, Court: describeHolder(holder), Unit: holder.Unit, Facts: map[string]string{FactDuty: d.Key, "title": d.Title}}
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
			why = "没有第二个人。"
		}
		f.Sentence = emphasisedSentence(procedure.ToneRed, what+"无人可办：", holder.UnitName+"的「"+holder.PostTitle()+"」岗位", why)
	case Overdue:
		f.Since = d.Day.End()
		f.Sentence = emphasisedSentence(procedure.ToneRed, "", f.Court, fmt.Sprintf("超期未办%s（应于%s前）。", what, d.Day.Seen(now)))
	default:
		f.Since = d.Since
		f.Sentence = emphasisedSentence(procedure.ToneYellow, "等 ", f.Court, fmt.Sprintf(" 办理%s（原预计%s前）。", what, d.Day.Seen(now)))
	}
	return f
}

// Remedies returns the remedies that apply to the incident, the preferred one first.
func (i Incident) Remedies() []Remedy {
	if i.Facts[FactDuty] != "" {
		return nil
	}
	return i.Kind.Remedies()
}
