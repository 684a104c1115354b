package caseapi

import (
	"context"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/procedure/worklist"
	"gongzhi/internal/slicex"
	"gongzhi/server/rest"
)

// previewCaseList returns how an open case will change the task list and what the notice will say; it is empty
// for any other case.
func (s *Service) previewCaseList(ctx context.Context, in *rest.CasePath) (*rest.Reply[worklist.ListPreview], error) {
	kase, err := s.Access.VisibleCase(ctx, in.Number)
	if err != nil {
		return nil, err
	}
	view := worklist.ListPreview{Changes: []ItemChange{}}
	if preview := s.Cases.Intakes[kase.Kind].Publishes; preview != nil && kase.State.Open() {
		view, err = preview(ctx, in.Number, calendar.DateOf(s.Clock.Now()))
	}
	return rest.Answer(view), err
}

// listAlikeCases returns the other open applications for the same work or by the same person, as a
// warning to the decider.
func (s *Service) listAlikeCases(ctx context.Context, in *rest.CasePath) (*rest.Reply[[]hook.AlikeCase], error) {
	kase, err := s.Access.VisibleCase(ctx, in.Number)
	if err != nil {
		return nil, err
	}

	found := []hook.AlikeCase{}
	findAlike := s.Cases.Intakes[kase.Kind].Alike
	if findAlike == nil && kase.State.Open() {
		found, err = s.Cases.SamePersonCases(ctx, kase)
		return rest.Answer(found), err
	}
	if !kase.State.Open() {
		return rest.Answer(found), nil
	}

	alike, err := findAlike(ctx, in.Number)
	if err != nil {
		return nil, err
	}
	numbers := slicex.Map(alike, func(a hook.AlikeCase) string { return a.Number })

	visible, err := s.Reader.Visible(ctx, access.From(ctx).Scope, numbers)
	for _, a := range alike {
		a.Visible = visible[a.Number]
		found = append(found, a)
	}

	return rest.Answer(found), err
}
