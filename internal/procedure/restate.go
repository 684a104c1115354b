package procedure

import (
	"context"
	"encoding/json"
	"slices"

	"gongzhi/internal/procedure/jsontree"
)

// The event log is immutable, so it keeps every wrong value even after a correction. Code that computes a result reads
// a "restated" copy, in which forms and the facts of notices are as they should have been. The timeline, the archive
// and the hashes use the log as it is stored.

// CarriedForm returns the form that is in force from the event on, or nil if the event does not change it.
func (e Event) CarriedForm() json.RawMessage {
	if e.AsStandard() != nil && len(e.Fields) > 0 {
		return e.Fields
	}
	var p struct{ Amends *struct{} }
	if (e.Type != TaskAnswered && e.Type != CaseCorrected) || json.Unmarshal(e.Data, &p) != nil || p.Amends == nil ||
		len(e.Fields) == 0 {
		return nil
	}
	return e.Fields
}

// Restate returns the events with every correction applied to the earlier forms, opinions and notices. It does not
// change its argument. If the first event's Fields are the filed form (WithFiledForm), that is restated too.
func Restate(events []Event) []Event {
	if !slices.ContainsFunc(events, func(e Event) bool { return e.Type == CaseCorrected }) {
		return events
	}

	events = slices.Clone(events)
	var forms, counts []*Event
	for i := range events {
		switch e := &events[i]; {
		case e.Type == NoticePosted:
			restateNotice(events[:i], *e)
		case e.Type == CaseCorrected:
			restateForms(forms, counts, *e)
			forms = append(forms, e)
		case e.Type == OpinionCorrected:
			restateOpinion(events[:i], *e)
		case e.Type == BallotCounted:
			counts = append(counts, e)
		case e.CarriedForm() != nil, e.Type == CaseStarted && len(e.Fields) > 0:
			forms = append(forms, e)
		}
	}

	return events
}

// WithFiledForm returns a case's events with the filed form, which is stored apart from them, as the
// Fields of the first.
func WithFiledForm(events []Event, filed json.RawMessage) []Event {
	events = slices.Clone(events)
	if len(events) > 0 && events[0].Type == CaseStarted {
		events[0].Fields = filed
	}
	return events
}

// FormBefore returns the form that was in force just before the event seq. events come from WithFiledForm.
func FormBefore(events []Event, seq int64) json.RawMessage {
	for _, e := range slices.Backward(events) {
		if e.Seq < seq && (e.CarriedForm() != nil || e.Type == CaseStarted) {
			return e.Fields
		}
	}
	return nil
}

// restateForms applies a correction to the earlier events that carry a form or a count, in place.
func restateForms(forms, counts []*Event, correction Event) {
	p, is := correction.AsCorrected()
	if len(forms) == 0 || !is {
		return
	}
	patch := jsontree.NewPatch(forms[len(forms)-1].Fields, correction.Fields)
	for _, e := range counts {
		e.Fields = RespellCandidates(patch, e.Fields)
	}
	for _, e := range forms {
		if e.Seq >= p.Since {
			e.Fields = patch.Merge(e.Fields)
		}
	}
}

// restateOpinion gives the answer that e names its corrected opinion and day, and removes its wrong files. It changes
// earlier in place.
func restateOpinion(earlier []Event, e Event) {
	opinion, _ := e.AsCorrectedOpinion()
	opinion.Redate(earlier)
	if i := slices.IndexFunc(earlier, func(o Event) bool { return o.Seq == opinion.Answer }); i >= 0 {
		earlier[i].Note = e.Note
		earlier[i].Files = slices.DeleteFunc(slices.Clone(earlier[i].Files), func(id string) bool {
			return slices.Contains(opinion.WrongFiles, id)
		})
	}
}

// restateNotice gives the notice that e corrects, if any, its corrected facts. It changes earlier in place.
func restateNotice(earlier []Event, e Event) {
	var p Posted
	var r NoticeRecord
	if json.Unmarshal(e.Data, &p) != nil || p.Corrects == "" || json.Unmarshal(e.Fields, &r) != nil {
		return
	}
	for i, o := range earlier {
		if o.Type == NoticePosted && NoticeID(o.Case, o.Seq) == p.Corrects {
			earlier[i] = o.WithNoticeFacts(r.Facts)
		}
	}
}

// WithNoticeFacts returns the event of a notice with other facts. Without facts it returns e.
func (e Event) WithNoticeFacts(facts json.RawMessage) Event {
	if len(facts) == 0 {
		return e
	}
	var r NoticeRecord
	_ = json.Unmarshal(e.Fields, &r) // a notice of an earlier release has no record
	r.Facts = facts
	e.Fields = jsontree.Encode(r)
	return e
}

// Past is a case as it stood before one of its events, or as it would have stood without a mistake. A correction checks
// the earlier answers against it. A Past without events stands for the time before the filing, when the case appears in
// no list.
type Past struct {
	Case   string
	Events []Event
	Form   json.RawMessage
}

type pastKey struct{}

// Context returns a context in which the store answers reads of the case's events and form from p.
func (p Past) Context(ctx context.Context) context.Context {
	return context.WithValue(ctx, pastKey{}, p)
}

// IsPast reports whether ctx checks an earlier entry of some case again.
func IsPast(ctx context.Context) bool { return ctx.Value(pastKey{}) != nil }

// PastOf returns the past that Past.Context has selected for a case, if any.
func PastOf(ctx context.Context, number string) (Past, bool) {
	p, ok := ctx.Value(pastKey{}).(Past)
	return p, ok && p.Case == number
}

// EntriesInForce returns the register entries in events that have not been withdrawn. Each has Replaces set to its own
// event, so that it can be recorded again as its replacement.
func EntriesInForce(events []Event) (rows []Registered) {
	for _, e := range events {
		var row Registered
		switch {
		case e.Type != RegisterEntered || json.Unmarshal(e.Data, &row) != nil:
		case row.Withdrawn:
			rows = slices.DeleteFunc(rows, func(earlier Registered) bool { return earlier.Replaces == row.Replaces })
		case row.Replaces == 0:
			row.Replaces, row.EnteredAt = e.Seq, e.At
			rows = append(rows, row)
		}
	}
	return rows
}
