package cases

import (
	"context"
	"encoding/json"
	"maps"
	"reflect"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/record"
)

// This file handles tasks whose holder files a child case. The answer stores the child's whole form, and the parent's
// workflow files it.

// linkedAnswer is the content of Command.Fields for an answer that files a child case.
type linkedAnswer struct {
	Linked json.RawMessage `json:"linked"`
}

// childPrefill returns the prefill of the child case that a task's holder files, or nil if the task files none.
func childPrefill(t record.Task) *procedure.Prefill {
	for _, o := range t.Answers() {
		if o.Opens != nil {
			return o.Opens
		}
	}
	return nil
}

// checkChildForm merges typed with the parent's prefill, and returns this child form and its check as a
// filing by the actor by.
func (s *Service) checkChildForm(
	ctx context.Context, t record.Task, by procedure.Actor, typed json.RawMessage,
) (json.RawMessage, hook.Check, error) {
	opens := childPrefill(t)
	// may be an assistant in the role of the signer, which PrincipalInActorPost would refuse
	who := access.From(ctx).InActivePost()
	if by.For != "" || who.Disabled || who.Active.Unit != by.Unit || who.Active.Role != by.Role {
		var err error
		if who, err = s.PrincipalInActorPost(ctx, by); err != nil {
			return nil, hook.Check{}, err
		}
	}

	intake, filer, err := s.IntakeFor(access.NewContext(ctx, who), opens.Kind, procedure.Procedure.CanBeOpenedFor)
	if err != nil {
		return nil, hook.Check{}, err
	}
	fromParent, err := s.prefilledFields(ctx, t.Case, *opens)
	if err != nil {
		return nil, hook.Check{}, err
	}

	units := access.From(ctx).Units()
	child, _ := s.Procedure(opens.Kind)
	given := flow.GivenFields(child, fromParent, func(code string) string { return units[code].Name })
	form, changed, err := mergeGivenFields(typed, fromParent, given)
	if err != nil {
		return nil, hook.Check{}, err
	}

	form, check, err := s.checkNewForm(ctx, opens.Kind, intake, form, filer)
	check.Findings, check.Given = append(changed, check.Findings...), given
	check.OK = !slices.ContainsFunc(check.Findings, IsBlocking)
	if check.Proposed == nil {
		check.Proposed = map[string]any{}
	}

	for field, value := range fromParent { // a text that is too long is offered for shortening
		check.Proposed[field] = value
	}
	for _, g := range given {
		delete(check.Proposed, g.Field)
	}

	return form, check, err
}

// mergeGivenFields lays typed over the parent's prefill, then restores the fields that the parent fixes (given). It
// returns the form, and a blocking finding for each fixed field that the user changed.
func mergeGivenFields(
	typed json.RawMessage, fromParent map[string]json.RawMessage, given []procedure.GivenField,
) (json.RawMessage, procedure.Findings, error) {
	var own map[string]json.RawMessage
	if len(typed) > 0 && json.Unmarshal(typed, &own) != nil {
		return nil, nil, procedure.Invalidf("form.malformed", "表格格式有误。")
	}

	form := maps.Clone(fromParent)
	maps.Copy(form, own)
	var changed procedure.Findings
	for _, g := range given {
		var is, wanted any
		_, _ = json.Unmarshal(form[g.Field], &is), json.Unmarshal(g.Value, &wanted) // what is absent stays nil
		if !reflect.DeepEqual(is, wanted) && own[g.Field] != nil {
			changed.Block("form.given", g.Field, "「%s」由主办件确定，不得在此填写或更改", g.Title)
		}
		form[g.Field] = g.Value
		if g.Value == nil {
			delete(form, g.Field)
		}
	}

	raw, err := json.Marshal(form)
	return raw, changed, err
}

// encodeChildForm validates the form with which an answer files a child case, and returns it as a linkedAnswer in JSON.
func (s *Service) encodeChildForm(
	ctx context.Context, t record.Task, by procedure.Actor, typed json.RawMessage,
) (json.RawMessage, error) {
	form, check, err := s.checkChildForm(ctx, t, by, typed)
	if err != nil {
		return nil, err
	}
	if !check.OK {
		return nil, BlockedFilingError(check)
	}
	return json.Marshal(linkedAnswer{form})
}

// loadChildForm returns the child case's form that is stored in the answer with the given command id.
func (s *Service) loadChildForm(ctx context.Context, command string) (json.RawMessage, error) {
	stored, err := s.Reader.Command(ctx, command)
	if err != nil {
		return nil, err
	}
	var a linkedAnswer
	err = json.Unmarshal(stored.Fields, &a)
	return a.Linked, err
}

// Winners returns a text that names the people elected in a child case, or "" if its procedure elects nobody.
func (s *Service) Winners(ctx context.Context, child procedure.Child) (string, error) {
	if winners := s.Intakes[child.Kind].Winners; winners != nil {
		return winners(ctx, child.Case)
	}
	return "", nil
}
