package server

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/procedure/flow"
	"gongzhi/server/rest"
)

// Filer files the cases that other cases open (子办件), in the name of whoever has decided it: he must hold the post that may start such a
// case, and the form goes through the same check as one that he fills in himself. It serves no HTTP.
type Filer struct{ s *Server }

// NewFiler makes a filer. It needs what a filing needs: Reader, Commands, Engine, Catalog, Intakes and the clocks.
func NewFiler(o Options) (*Filer, error) {
	var errs []error
	for name, absent := range map[string]bool{
		"Reader": o.Reader == nil, "Commands": o.Commands == nil, "Engine": o.Engine == nil, "Catalog": o.Catalog == nil,
		"Intakes": o.Intakes == nil, "Now": o.Now == nil, "Clock": o.Clock == nil,
	} {
		if absent {
			errs = append(errs, fmt.Errorf("filer: option %s is missing", name))
		}
	}
	return &Filer{&Server{Options: o}}, errors.Join(errs...)
}

// OpenCase files a child and starts it. It may be repeated: the child is filed under a key that its parent gives it, which no request can
// use. What the person would be refused with is in Refused; any other error is a fault.
func (f *Filer) OpenCase(ctx context.Context, o procedure.Opening) (procedure.Child, error) {
	kind, _ := f.s.catalogued(o.Kind)
	child := procedure.Child{Key: o.Key, Kind: o.Kind, Name: kind.Name}
	stored, err := f.stored(ctx, o)
	if why := whole(err); why != "" {
		child.Refused = why
		return child, nil
	}
	if err != nil {
		return child, err
	}
	if _, err = f.s.send(ctx, stored); err != nil {
		return child, fmt.Errorf("start %s: %w", stored.Case, err) // also when it is refused: that is a fault of ours, for the operators
	}
	child.Case = stored.Case
	return child, nil
}

// stored is the filing of a child: the one that is stored already, or a new one that has been checked.
func (f *Filer) stored(ctx context.Context, o procedure.Opening) (record.Command, error) {
	key := o.Case + "." + o.Key
	old, err := f.s.Reader.Command(ctx, key)
	if err == nil || said(err) == "" {
		return old, err
	}
	// The parent says what lies above it: its own record may not have begun yet.
	if slices.Contains(o.Kinds, o.Kind) || len(o.Kinds) > flow.MaxNesting {
		return record.Command{}, conflict("case.nested", "事项不能互相发起，子办件最多 %d 层。请系统管理员修改事项。", flow.MaxNesting)
	}
	who, err := f.person(ctx, o.By)
	if err != nil {
		return record.Command{}, err
	}
	form, err := f.form(ctx, o)
	if err != nil {
		return record.Command{}, err
	}
	ctx = withWho(rest.WithCall(ctx, rest.Call{User: who.User.ID, Key: key, Digest: key}), who)
	c, err := f.s.file(ctx, CaseInput{Kind: o.Kind, Form: form}, &o.Parent)
	if err != nil {
		return record.Command{}, err
	}
	return *c, nil
}

// person is whoever decided to open a case, in the post in which he did, as he is today. Whoever acted for somebody else starts nothing in
// that person's name.
func (f *Filer) person(ctx context.Context, by procedure.Actor) (*Principal, error) {
	account, err := f.s.account(ctx, by.User)
	if err != nil {
		return nil, err
	}
	i := slices.IndexFunc(account.posts, func(p record.Post) bool { return p.Unit == by.Unit && p.Role == by.Role })
	if i < 0 || account.user.Disabled {
		return nil, procedure.Errorf(procedure.Forbidden, "case.not_in_post", "%s目前不在%s的岗位上，不能发起。", by.Name, by.Role.Title())
	}
	units, err := f.s.unitsByCode(ctx)
	if err != nil {
		return nil, err
	}
	return newPrincipal(account, account.posts[i], units), nil
}

// form is what the parent's procedure knows, with the fields that are taken from the parent's own form as it is in force.
func (f *Filer) form(ctx context.Context, o procedure.Opening) (json.RawMessage, error) {
	if len(o.Take) == 0 && len(o.Kinds) == 0 {
		return o.Form, nil
	}
	filing, err := f.s.Reader.CaseFiling(ctx, o.Case)
	if err != nil {
		return nil, err
	}
	var form, from map[string]json.RawMessage
	if err := errors.Join(json.Unmarshal(o.Form, &form), json.Unmarshal(filing.Form, &from)); err != nil {
		return nil, fmt.Errorf("form of %s.%s: %w", o.Case, o.Key, err)
	}
	if form == nil {
		form = map[string]json.RawMessage{}
	}
	for field, ours := range o.Take {
		if content, filled := from[ours]; filled {
			form[field] = content
		}
	}
	child, _ := f.s.catalogued(o.Kind)
	for field, content := range form {
		form[field] = flow.Coded(child, field, content)
	}
	return json.Marshal(form)
}

// whole is what a person is told of a refusal, with everything that is wrong with a form.
func whole(err error) string {
	var p *rest.Problem
	if !errors.As(err, &p) || len(p.Errors) == 0 {
		return said(err)
	}
	var faults []string
	for _, e := range p.Errors {
		faults = append(faults, procedure.FullStop(e.Message))
	}
	return strings.Join(faults, "")
}
