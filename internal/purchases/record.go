package purchases

import (
	"context"
	"encoding/json"
	"slices"

	"gongzhi/internal/procedure"
)

// This file has generic helpers that load a case's form and compute its state from its stored events, which the code
// calls folding.

// Record is a stored case whose form is an F and whose state is an S.
type Record[F, S any] struct {
	Filed procedure.Filed
	// Form is the form in force. In an activity that is the form as of its command (procedure.AsOf), which the events
	// may not show yet.
	Form  F
	State S
}

// ReadRecord reads a case and folds its events. It returns nil if there is no such case.
func ReadRecord[F, S any](
	ctx context.Context, cases procedure.Cases, number string, fold func([]procedure.Event) (S, error),
) (*Record[F, S], error) {
	filed, err := cases.Filed(ctx, number)
	if err != nil || filed == nil {
		return nil, err
	}
	r := &Record[F, S]{Filed: *filed}
	if r.Form, err = procedure.Decode[F](filed.Form); err != nil {
		return nil, err
	}
	if r.State, err = procedure.ReadState(ctx, cases, number, fold); err != nil {
		return nil, err
	}
	return r, nil
}

// RequireRecord reads a case and folds its events like ReadRecord, but returns a NotFound error if
// there is no such case.
func RequireRecord[F, S any](
	ctx context.Context, cases procedure.Cases, number string, fold func([]procedure.Event) (S, error),
) (*Record[F, S], error) {
	r, err := ReadRecord[F](ctx, cases, number, fold)
	if r == nil && err == nil {
		return nil, procedure.Errorf(procedure.NotFound, "case.not_found", "未找到该办件。")
	}
	return r, err
}

// ReadForm reads the form in force of a case, without its events. It returns nil if there is no such case of that kind.
func ReadForm[F any](ctx context.Context, cases procedure.Cases, number string, kind procedure.Kind) (*F, error) {
	filed, err := cases.Filed(ctx, number)
	if err != nil || filed == nil || filed.Kind != kind {
		return nil, err
	}
	form, err := procedure.Decode[F](filed.Form)
	return &form, err
}

// ParseAndFold decodes a form strictly, and folds the events of its case.
func ParseAndFold[F, S any](
	raw []byte, events []procedure.Event, fold func([]procedure.Event) (S, error),
) (form F, state S, err error) {
	if form, err = procedure.Decode[F](raw); err != nil {
		return form, state, err
	}
	state, err = fold(events)
	return form, state, err
}

// FoldHistory computes a case's tasks, answers, notices and closing from its events, for readers that do not
// know its procedure.
func FoldHistory(events []procedure.Event) (h procedure.History, err error) {
	err = h.Fold(events, nil)
	return h, err
}

// FormAt returns the form that was in force at an event, or the present one if no answer had changed it by then.
func (r *Record[F, S]) FormAt(m procedure.Moment) (F, error) {
	if m.Form == nil {
		return r.Form, nil
	}
	return procedure.Decode[F](m.Form)
}

// DraftForm returns the form for a draft document of a stage: the current form with the user's unsent input, and
// without the fields that the stage asks for anew.
func (r *Record[F, S]) DraftForm(p procedure.Procedure, stage procedure.Stage, unsent Unsent) (draft F, err error) {
	var form, entered map[string]json.RawMessage
	if err := json.Unmarshal(r.Filed.Form, &form); err != nil {
		return draft, err
	}
	if unsent.Stage == stage.Name && len(unsent.Form) > 0 && json.Unmarshal(unsent.Form, &entered) != nil {
		return draft, procedure.Errorf(procedure.Invalid, "form.invalid", "填写的内容无法读取，请刷新页面后重试。")
	}

	for _, field := range stage.Asks {
		if stage.Anew && (entered != nil || !slices.Contains(p.Early, field)) {
			delete(form, field)
		}
	}

	for _, field := range p.Writable(stage.Name) {
		if value := entered[field]; value != nil {
			form[field] = value
		}
	}

	raw, err := json.Marshal(form)
	if err != nil {
		return draft, err
	}
	return procedure.Decode[F](raw)
}

// DraftAct returns the time and stage for a draft document of an unanswered stage. The time is that of the
// case's last event.
func DraftAct(h procedure.History, stage string) Act {
	return Act{At: h.Last.At, Draft: true, Stage: stage}
}
