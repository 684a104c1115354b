package cases

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"gongzhi/internal/access"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/record"
)

// A case can open other cases, which are called its children. This file files a child case when the parent's workflow
// asks for one, and describes the children on the parent's page.

// OpenCase files and starts a child case, at most once for each parent and o.Key. If the filing is refused, the reason
// is returned in Child.Refused; err is an internal error.
func (s *Service) OpenCase(ctx context.Context, o procedure.Opening) (procedure.Child, error) {
	kind, _ := s.Procedure(o.Kind)
	child := procedure.Child{Key: o.Key, Kind: o.Kind, Name: kind.Name}
	stored, err := s.findOrFileChild(ctx, o)
	if err != nil {
		child.Refused, err = SplitRefusal(err)
		return child, err
	}
	if _, err = s.Send(ctx, stored); err != nil {
		// also when it is refused: that is an internal error, for the operators
		return child, fmt.Errorf("start %s: %w", stored.Case, err)
	}
	child.Case = stored.Case
	return child, nil
}

// findOrFileChild returns the stored start command of a child case. If there is none, it files the child in the name of
// o.By; it refuses a cycle of procedures and too deep a nesting.
func (s *Service) findOrFileChild(ctx context.Context, o procedure.Opening) (record.Command, error) {
	key := o.Case + "." + o.Key
	old, err := s.Reader.Command(ctx, key)
	if procedure.AsError(err) == nil {
		return old, err
	}

	// o.Kinds lists the ancestors, because the parent may have no recorded events yet.
	if slices.Contains(o.Kinds, o.Kind) || len(o.Kinds) > flow.MaxNesting {
		return record.Command{}, procedure.Conflictf("case.nested",
			"事项不能互相发起，子办件最多 %d 层。请系统管理员修改事项。", flow.MaxNesting)
	}
	who, err := s.PrincipalInActorPost(ctx, o.By)
	if err != nil {
		return record.Command{}, err
	}

	c, err := s.fileChild(access.NewContext(ctx, who), idempotency.ForKey(key), o)
	if err != nil {
		return record.Command{}, err
	}
	return *c, nil
}

// fileChild builds the form of a child case and stores its filing in the session's name. If the intake derives the form
// from the parent (ChildForm), the form is not validated again.
func (s *Service) fileChild(ctx context.Context, call idempotency.Call, o procedure.Opening) (*record.Command, error) {
	intake, who, err := s.IntakeFor(ctx, o.Kind, procedure.Procedure.CanBeOpenedFor)
	if err != nil {
		return nil, err
	}

	a := Application{CaseInput: CaseInput{Kind: o.Kind}, Call: call, Intake: intake, Filer: who, Parent: &o.Parent}
	if a.continuesParent, err = s.continuesParent(ctx, o); err != nil {
		return nil, err
	}
	if childForm := s.Intakes[o.Kind].ChildForm; childForm != nil && a.continuesParent {
		if a.Form, a.Filer.Rules, err = childForm(ctx, o.Parent); err != nil {
			return nil, err
		}
		return s.StoreFiling(ctx, a)
	}

	if a.Form, err = s.buildChildForm(ctx, o); err != nil {
		return nil, err
	}
	return s.FileApplication(ctx, a)
}

// PrincipalInActorPost returns the principal of the user by.User, limited to the post that by names (after a merger, in
// the successor unit). It refuses if the user does not hold that post today, or only deputises for its holder.
func (s *Service) PrincipalInActorPost(ctx context.Context, by procedure.Actor) (*access.Principal, error) {
	units, err := s.Access.Units(ctx)
	if err != nil {
		return nil, err
	}
	unit := record.Tree(units).Successor(by.Unit)
	who, err := s.Access.Principal(ctx, by.User, func(p record.Post) bool {
		return p.Unit == unit && p.Role == by.Role
	})
	if who == nil && err == nil {
		return nil, procedure.Errorf(procedure.Forbidden, "case.not_in_post", "%s目前未担任%s，不能发起办件。",
			by.Name, by.Role.Title())
	}
	return who.InActivePost(), err
}

// buildChildForm returns the form of a child case. If o.Answered is set, that is the form sent with this answer.
// Otherwise it is o.Form plus the fields that o.Take copies from the parent's current form.
func (s *Service) buildChildForm(ctx context.Context, o procedure.Opening) (json.RawMessage, error) {
	if o.Answered != "" {
		child, _ := s.Procedure(o.Kind)
		form, err := s.loadChildForm(ctx, o.Answered)
		return child.Renewed(form), err
	}
	if len(o.Take) == 0 && len(o.Kinds) == 0 {
		return o.Form, nil
	}
	form, err := s.prefilledFields(ctx, o.Case, procedure.Prefill{Kind: o.Kind, Form: o.Form, Take: o.Take})
	if err != nil {
		return nil, err
	}
	return json.Marshal(form)
}

// prefilledFields returns the fields that a parent gives to a child, with choices as their codes.
func (s *Service) prefilledFields(
	ctx context.Context, parent string, o procedure.Prefill,
) (map[string]json.RawMessage, error) {
	current, err := s.Reader.CaseForm(ctx, parent)
	if err != nil {
		return nil, err
	}

	var form, from map[string]json.RawMessage
	if err := errors.Join(json.Unmarshal(o.Form, &form), json.Unmarshal(current, &from)); err != nil {
		return nil, fmt.Errorf("form of %s for %s: %w", parent, o.Kind, err)
	}
	if form == nil {
		form = map[string]json.RawMessage{}
	}

	for field, ours := range o.Take {
		if content, filled := from[ours]; filled {
			form[field] = content
		}
	}

	// The parent's definition may have been published for an earlier form of the child.
	child, _ := s.Procedure(o.Kind)
	maps.DeleteFunc(form, func(field string, _ json.RawMessage) bool { return child.IsOutdated(field) })
	for field, content := range form {
		form[field] = flow.ToChildValue(child, field, content)
	}
	return form, nil
}

// addEndingChildrenToHints appends, in place, to Next of the withdraw and terminate actions the children that would
// end with the case.
func (s *Service) addEndingChildrenToHints(actions []ActionView, children []record.Case, events []procedure.Event) {
	var titles []string
	sealable := ""
	for _, e := range events {
		var child procedure.Child
		if e.Type != procedure.ChildOpened || json.Unmarshal(e.Data, &child) != nil || !child.Ends {
			continue
		}
		if slices.ContainsFunc(children, func(c record.Case) bool { return c.Number == child.Case && c.State.Open() }) {
			titles = append(titles, child.Title())
			if p, _ := s.Procedure(child.Kind); p.Sealed != "" && p.Board != "" {
				sealable = "其中已无法撤销的表决、选举照常办理至结束。"
			}
		}
	}

	for i, a := range actions {
		if len(titles) > 0 && (a.Action == procedure.ActWithdraw || a.Action == procedure.ActTerminate) {
			actions[i].Next += "子办件" + strings.Join(titles, "、") + "随之终止。" + sealable
		}
	}
}

// RewordChildWaits replaces, in place, the text of each open wait for a child case by a count, if several children are
// running. The workflow waits for one child after the other, which says nothing about how far they are.
func (s *Service) RewordChildWaits(ctx context.Context, waits []record.Wait) error {
	for i, w := range waits {
		if w.Closed != nil || w.What != procedure.WaitChild {
			continue
		}
		family, err := s.Reader.Family(ctx, access.Everything, w.Case)
		if err != nil {
			return err
		}
		if family == nil {
			continue
		}
		if text := describeChildCounts(family.Children); text != "" {
			waits[i].For = text
		}
	}
	return nil
}

// describeChildCounts returns what a case with several running children waits for, or "".
func describeChildCounts(children []record.Case) string {
	counts := countChildren(children)
	if counts == "" {
		return ""
	}
	return "子办件办结（" + counts + "）"
}

// countChildren says how many children are still running and how many of them need attention. It is empty unless
// several are running.
func countChildren(children []record.Case) string {
	var running, unmanned, late int
	for _, c := range children {
		if !c.State.Open() {
			continue
		}
		running++
		if c.Unmanned {
			unmanned++
		} else if c.Card == procedure.CardRed {
			late++
		}
	}

	if running < 2 {
		return ""
	}
	text := fmt.Sprintf("共 %d 件，未办结 %d 件", len(children), running)
	if unmanned > 0 {
		text += fmt.Sprintf("，%d 件无人可办", unmanned)
	}
	if late > 0 {
		text += fmt.Sprintf("，%d 件超期", late)
	}

	return text
}

// ChildTitles returns the titles of the children that the reader sees, by number. It reads nothing unless an event
// concerns a child.
func (s *Service) ChildTitles(ctx context.Context, loaded Loaded, events []procedure.Event) (map[string]string, error) {
	if !slices.ContainsFunc(events, func(e procedure.Event) bool { return ChildNumber(e) != "" }) {
		return nil, nil
	}
	family, err := s.Reader.Family(ctx, loaded.Who.Scope, loaded.Case.Number)
	if family == nil {
		return nil, err
	}
	titles := map[string]string{}
	for _, c := range family.Children {
		titles[c.Number] = c.Title
	}
	return titles, err
}

// ChildNumber returns the number of the child that an event opens or ends; empty for other events.
func ChildNumber(e procedure.Event) string {
	var child procedure.Child
	if (e.Type != procedure.ChildOpened && e.Type != procedure.ChildEnded) || json.Unmarshal(e.Data, &child) != nil {
		return ""
	}
	return child.Case
}

// SplitRefusal returns a refusal's message (or its field errors, if it has any) as refused, and any
// other error as fault.
func SplitRefusal(err error) (refused string, fault error) {
	refusal, ok := errors.AsType[*procedure.Error](err)
	if !ok {
		return "", err
	}
	for _, f := range refusal.Fields {
		refused += procedure.FullStop(f.Message)
	}
	return cmp.Or(refused, procedure.FullStop(refusal.Message)), nil
}

// setStateNames names the state of every case in a family. f may be nil.
func (s *Service) setStateNames(f *record.Family) {
	if f == nil {
		return
	}

	name := func(c *record.Case) {
		p, _ := s.Procedure(c.Kind)
		c.NameState(p)
	}
	if f.Parent != nil {
		name(f.Parent)
	}

	for _, list := range [][]record.Case{f.Children, f.Siblings, f.Later} {
		for i := range list {
			name(&list[i])
		}
	}
}

// listChildTasks returns the session's open tasks in the children of a family, which may be nil.
func (s *Service) listChildTasks(ctx context.Context, family *record.Family) (rows []TaskRow, err error) {
	if family == nil {
		return nil, nil
	}
	for _, child := range family.Children {
		if child.OpenTasks == 0 {
			continue
		}
		page, err := s.Tasks(ctx, record.TaskFilter{Box: record.BoxTodo, Case: child.Number})
		if err != nil {
			return nil, err
		}
		rows = append(rows, page.Items...)
	}
	return rows, nil
}
