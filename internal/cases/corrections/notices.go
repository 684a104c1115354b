package corrections

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/blocks"
	"gongzhi/internal/procedure/jsontree"
	"gongzhi/internal/procedure/wording"
	"gongzhi/internal/procedure/worklist"
	"gongzhi/internal/slicex"
)

// A wrong value may already have appeared in a public notice. This file writes each notice again in two variants,
// with the wrong value and with the right one, and prepares a correction notice if they differ.

// writtenNotice is what a notice says in one variant of its case.
type writtenNotice struct {
	title, text string
	facts       json.RawMessage
}

// assessNotice writes the notice of the event e in both variants, and adds a correction notice if they differ. It
// returns e with the facts that the notice should have stated. later are the events after e.
func (a *assessment) assessNotice(
	ctx context.Context, e procedure.Event, later []procedure.Event,
) (procedure.Event, error) {
	var notice procedure.Posted
	if err := json.Unmarshal(e.Data, &notice); err != nil {
		return e, err
	}

	if read := a.Intake.ReadFormerNotice; read != nil && notice.What == "" {
		var err error
		if notice, err = read(a.Progress.Pinned, notice); err != nil {
			return e, err
		}
	}

	if (notice.What == "" && notice.Version == "") || notice.Corrects != "" || !e.Actor.IsSystem() ||
		a.isRetracted(notice) || a.board.IsReplaced(notice.Notice) {
		return e, nil
	}

	right := a.is
	unaffected := a.Intake.Corrections.Unaffected
	if unaffected != nil && slices.Contains(unaffected(a.Progress), notice.Notice) {
		if !slices.ContainsFunc(a.slips, slip.isOpinion) {
			return e, nil
		}
		right = a.correctOnlyOpinions() // the notice may enclose one
	}

	was, err := a.writeNotice(ctx, a.was, notice, later)
	if err != nil {
		return e, err
	}
	is, err := a.writeNotice(ctx, right, notice, later)
	if err != nil || (was.title == is.title && was.text == is.text && jsontree.IsSameJSON(was.facts, is.facts)) {
		return e, err
	}

	differences := wording.ListDifferences(was.title+"\n"+was.text, is.title+"\n"+is.text)
	a.noticeTexts[notice.Notice] = procedure.NoticeRecord{Body: differences, Facts: is.facts}
	a.Correction.Notices = append(a.Correction.Notices, a.correctionOf(notice.Recorded(e)))
	return e.WithNoticeFacts(is.facts), nil
}

// correctOnlyOpinions returns the variant with the corrected opinions and files, and with the fields as they were.
func (a *assessment) correctOnlyOpinions() variant {
	v := a.was
	v.events = slices.Clone(a.is.events)
	for i, e := range a.was.events {
		v.events[i].Fields = e.Fields
	}
	return v
}

// correctionOf returns the notice that corrects a published one.
func (a *assessment) correctionOf(notice procedure.Posted) procedure.Posted {
	summaries := a.Intake.Corrections.Summaries
	if summaries != nil && slices.Contains(summaries(a.Progress), notice.Notice) {
		return wording.CorrectionOfSummary(notice)
	}
	return wording.CorrectionNotice(notice)
}

// writeNotice returns what the published notice says in a variant, as far as that depends on the form.
func (a *assessment) writeNotice(
	ctx context.Context, v variant, notice procedure.Posted, later []procedure.Event,
) (writtenNotice, error) {
	drafted := notice
	if draft := a.Intake.DraftNotice; draft != nil {
		filing, _, err := a.file(ctx, v)
		if err != nil {
			return writtenNotice{}, err
		}
		if drafted, err = draft(filing.Facts, notice); err != nil {
			return writtenNotice{}, err
		}
	}

	enclosed, err := a.writeEnclosure(v, notice)
	body := blocks.Join(drafted.Blocks(), enclosed)
	written := writtenNotice{title: drafted.Title, text: body.String(), facts: drafted.Facts}
	if a.Intake.WriteNotice == nil || err != nil {
		return written, err
	}

	before := v.events
	if len(later) > 0 && later[0].Type == procedure.CaseClosed {
		before = append(slices.Clip(before), later[0])
	}
	added, err := a.Intake.WriteNotice(notice, v.form, before)
	if err != nil {
		return written, err
	}

	written.text = blocks.Join(body, added.Body).String()
	if added.Facts != nil {
		written.facts, err = json.Marshal(added.Facts)
	}
	return written, err
}

// writeEnclosure returns the description of the admitted work that the notice of a list has in the variant v, and
// nothing for any other notice.
func (a *assessment) writeEnclosure(v variant, notice procedure.Posted) (blocks.Body, error) {
	for _, e := range v.events {
		var list procedure.Published
		if e.Type == procedure.ListPublished && json.Unmarshal(e.Data, &list) == nil && list.Version == notice.Version {
			return a.writeListedWork(v, list, len(e.Fields) > 0)
		}
	}
	return nil, nil
}

// writeListedWork returns what the notice of a list says about the case's own work. The notices of early releases name
// the work and do not describe it.
func (a *assessment) writeListedWork(v variant, list procedure.Published, isDescribed bool) (blocks.Body, error) {
	if a.Intake.ListEntry == nil || len(list.Changes) == 0 {
		return nil, nil
	}

	units := a.Who.Units()
	work, err := a.Intake.ListEntry(v.form, v.events, func(codes []string) ([]string, error) {
		return slicex.Map(units.Successors(codes), func(code string) string { return units[code].Name }), nil
	})
	if work == nil || err != nil {
		return nil, err
	}

	op := list.Changes[0].Op
	if op == "remove" { // the reason does not come from the form
		reason, _, _ := strings.Cut(list.Why, "：")
		return blocks.Text(reason + "：" + work.Title), nil
	}

	body := blocks.Text(worklist.ListReason(op, work.Title, work.Conditions != ""))
	if isDescribed {
		body = blocks.Join(body, work.Describe())
	}
	return body, nil
}

// draftNewReceipt returns the receipt to issue when the facts change from was to is, or nil if the case has
// none or its text stays.
func (a *assessment) draftNewReceipt(was, is json.RawMessage) (*procedure.Issued, error) {
	isReceipt := func(e procedure.Event) bool { return e.Type == procedure.ReceiptIssued }
	if a.Intake.DraftNotice == nil || !slices.ContainsFunc(a.Events, isReceipt) {
		return nil, nil
	}
	receipt := procedure.Posted{What: procedure.NoticeReceipt}
	wrong, err := a.Intake.DraftNotice(was, receipt)
	if err != nil {
		return nil, err
	}
	right, err := a.Intake.DraftNotice(is, receipt)
	if err != nil || right.Text == wrong.Text {
		return nil, err
	}
	return &procedure.Issued{Receipt: a.Case.Number, Text: right.Text}, nil
}

// retractNotices declares void, instead of correcting them, the notices that cease to stand because the case goes back.
func (a *assessment) retractNotices() {
	retracted := a.Intake.Corrections.Retracted
	if a.Rework == nil || retracted == nil {
		return
	}
	for _, n := range retracted(a.Progress) {
		if !n.Actor.IsSystem() || a.isRetracted(n.Posted) || a.board.IsReplaced(n.Notice) {
			continue
		}
		retraction := wording.CorrectionNotice(n.Posted.Recorded(n.Event))
		retraction.Retracts = true
		others := slices.DeleteFunc(a.Correction.Notices, func(o procedure.Posted) bool {
			return o.Corrects == n.Notice
		})
		a.Correction.Notices = append(others, retraction)
		a.noticeTexts[n.Notice] = procedure.NoticeRecord{Body: a.writeRetraction()}
	}
}

// writeRetraction returns the text that declares a notice void, with the old and new values that the notice quotes.
func (a *assessment) writeRetraction() (body blocks.Body) {
	const blank = "（未填写）"
	if quoted := a.Intake.Corrections.Quoted; len(quoted) > 0 {
		for _, c := range a.DescribeChanges(a.was.form, a.is.form, nil) {
			if slices.Contains(quoted, c.Field) {
				body = blocks.Join(body,
					blocks.Pair("「"+c.Title+"」原为", cmp.Or(c.Was, blank)),
					blocks.Pair("「"+c.Title+"」现为", cmp.Or(c.Now, blank)))
			}
		}
	}

	if len(body) == 0 {
		return blocks.Text("该公告所依据的内容登记有误，公告作废。按更正后的内容重新办理，结果另行公告。")
	}
	return blocks.Join(body, blocks.Text("原公告作废，以重新发布的公告为准。"))
}

// isRetracted reports whether an earlier correction has declared the notice void.
func (p casePast) isRetracted(notice procedure.Posted) bool {
	return slices.ContainsFunc(p.Events, func(e procedure.Event) bool {
		var later procedure.Posted
		return e.Type == procedure.NoticePosted &&
			json.Unmarshal(e.Data, &later) == nil &&
			later.Retracts &&
			later.Corrects == notice.Notice
	})
}

// writeErratum returns the right values of those that the result of a closed case quotes, or "".
func (a *assessment) writeErratum() (string, error) {
	if a.Progress.Closing == nil {
		return "", nil
	}
	private, err := a.Proc.Hidden(nil)
	var sentences []string
	for _, c := range a.DescribeChanges(procedure.FormBefore(a.Stored, a.Progress.Closing.Seq), a.is.form, private) {
		if c.Was != "" && c.Now != "" && strings.Contains(a.Case.Result, c.Was) {
			sentences = append(sentences, "「"+c.Title+"」应为 "+c.Now)
		}
	}
	return strings.Join(sentences, "；"), err
}
