package purchase

import (
	"context"
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/procedure/purchase/purchasing"
)

// Correction is the amendment of a purchase that follows a reversal in the book.
var Correction = CorrectionOf("履约", []string{"checked"}, "改动记入经过；改动了验收的，同时公布验收结果更正公告",
	WaitService, procedure.WaitRemedy, Opinion.Name, Acceptance.Name, Rectify.Name, Payment.Name,
	TerminationNotice.Name, TerminationFiling.Name, FinalAccount.Name, Performance.Name, Archive.Name)

// CorrectionOf returns the amendment in which a case records the corrections of its book. Its answer is Publish, with which the event
// always copies the book's text.
func CorrectionOf(segment string, asks []string, after string, during ...string) procedure.Stage {
	return procedure.Stage{Name: purchasing.CorrectionStage, Title: "更正验收和支付", Segment: segment, Does: "把合同里冲销、重新登记的验收和支付记入办件", Seat: buyer, EscalateTo: head,
		Basis: by("本平台设定：办件和公告须与合同台账一致", "D"), Undated: "合同里冲销以后办理，办完才能归档",
		Editing: procedure.Editing{Corrects: true, Asks: asks, Anew: true}, Optional: true, Binding: true,
		Options: []procedure.Option{
			{Answer: procedure.Publish, Label: "按合同更正", Said: "已更正", Effect: procedure.Forward, Opinion: true, After: after},
			{Answer: procedure.Abandon, Label: "暂不办理", Said: "暂不办理", Effect: procedure.Stop, After: "办件照原样继续办理；合同里有改动的，归档以前仍须更正"},
		},
		Amends: &procedure.Amendment{During: during, Closed: "办件还没有记下验收或者支付，不用更正：写错的，在合同的「经过」里冲销"}}
}

// SettleCorrections says what the amendment records, and blocks any other stage while there is something to record. It returns nil if
// that stage can go on.
func SettleCorrections(ctx context.Context, cases procedure.Cases, number, stage string, book *purchasing.ContractBook) (*purchasing.Settlement, error) {
	var texts []string
	if len(book.Corrections) > 0 {
		events, err := cases.Events(ctx, number, 0, 0)
		if err != nil {
			return nil, err
		}
		for _, c := range purchasing.Unrecorded(book, events) {
			texts = append(texts, c.Text)
		}
	}
	switch correcting := stage == purchasing.CorrectionStage; {
	case correcting && len(texts) == 0:
		return lacks("到合同里冲销", "purchase.uncorrected", "合同里没有须记入办件的改动。验收、支付写错的，先在合同的「经过」里点「冲销」，再重新登记。")
	case correcting:
		return &purchasing.Settlement{Says: strings.Join(texts, "\n")}, nil
	case len(texts) > 0:
		return lacks("", "purchase.correction_due", "办件记下的验收或者支付已在合同里改动：请先在本办件里办理「%s」。", Correction.Title)
	}
	return nil, nil
}

// Passed reports whether a case has left a stage with an answer other than giving it up.
func Passed(events []procedure.Event, stage string) bool {
	return slices.ContainsFunc(events, func(e procedure.Event) bool {
		var left procedure.Left
		return e.Type == procedure.StageLeft && json.Unmarshal(e.Data, &left) == nil && left.Stage == stage &&
			left.Answer != procedure.NoAnswer && left.Answer != procedure.Abandon
	})
}

// TakenOver is part of purchasing.Hooks.
func (i intake) TakenOver(ctx context.Context, number string, m purchasing.BookedMilestone) (t purchasing.Taken, err error) {
	r, err := ReadRecord[Form](ctx, i, number)
	if err != nil || r == nil {
		return t, err
	}
	part, paying := r.Form.partOf(m), 0
	for _, e := range r.Events {
		var entered procedure.Entered
		if e.Type == procedure.StageLeft && Passed([]procedure.Event{e}, Payment.Name) {
			paying = 0
		} else if e.Type == procedure.StageEntered && json.Unmarshal(e.Data, &entered) == nil && entered.Stage == Payment.Name {
			paying = 1
		}
	}
	h := r.History
	t.Closing, t.Returned = Passed(r.Events, Termination.Name), Passed(r.Events, FinalAccount.Name)
	t.Paid, t.Accepted = part <= h.Paid || t.Returned, part <= h.Paid+paying
	t.Assessed = t.Accepted || part == h.Paid+1 && !h.Checked.IsZero()
	return t, nil
}

// corrections returns the fields that the amendment writes: the items of the part that was accepted last, and the text of the notice.
func (f Form) corrections(book *purchasing.ContractBook, h History, events []procedure.Event) map[string]any {
	part := h.Paid
	if !h.Checked.IsZero() {
		part++
	}
	fields := map[string]any{"checked": nil, "booked": nil}
	if checked := Judged(f.booked(book, part)); len(checked) > 0 {
		fields["checked"], fields["booked"] = checked, bookedOf(book.Number, f.booked(book, part))
	}
	var lines []string
	unrecorded := purchasing.Unrecorded(book, events)
	for _, m := range book.Milestones {
		if slices.ContainsFunc(unrecorded, func(c purchasing.BookCorrection) bool { return c.Acceptance && c.Milestone == m.Name }) {
			lines = append(lines, f.correctionText(m, events))
		}
	}
	if len(lines) > 0 {
		fields["corrected"] = append(slices.Clone(f.Corrected), strings.Join(lines, "\n"))
	}
	return fields
}

// payBy is the last day on which the book wants some milestones paid; nil: nothing was accepted. Those that are paid count only when
// all are.
func payBy(milestones []purchasing.BookedMilestone) any {
	var first calendar.Date
	owing := slices.ContainsFunc(milestones, func(m purchasing.BookedMilestone) bool { return !m.Advance && m.Owed > 0 })
	for _, m := range milestones {
		if !m.Advance && (m.Owed > 0 || !owing) && !m.PayBy.IsZero() && (first.IsZero() || m.PayBy.Before(first)) {
			first = m.PayBy
		}
	}
	if first.IsZero() {
		return nil
	}
	return first
}

// fromBook adds to the check of an acceptance or a correction what the book decides.
func (i intake) fromBook(ctx context.Context, who procedure.Filer, check *procedure.Check) error {
	if who.Stage != Acceptance.Name && who.Stage != Correction.Name {
		return nil
	}
	r, err := ReadRecord[Form](ctx, i, who.Case)
	if err != nil || r == nil {
		return err
	}
	book, err := i.ContractBook(ctx, who.Case)
	if err != nil || book == nil {
		return err
	}
	if check.Derived == nil {
		check.Derived = map[string]any{}
	}
	if who.Stage == Acceptance.Name {
		check.Derived["pay_by"] = payBy(r.Form.booked(book, r.History.Paid+1))
		return nil
	}
	maps.Copy(check.Derived, r.Form.corrections(book, r.History, r.Events))
	if checked := check.Derived["checked"]; checked != nil {
		check.Proposed = map[string]any{"checked": checked}
	}
	return nil
}
