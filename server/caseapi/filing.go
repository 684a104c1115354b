package caseapi

import (
	"context"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/server/rest"
)

// This file has the handlers that file a case (发起). The applicant's form is checked while it is typed, and is then
// submitted. Before that, the applicant may upload files (attachments.go), keep a draft (drafts.go) and ask when the
// case would end (forecast.go).

// checkFilingForm checks an application that is being typed, and stores nothing. If the request names fields to mark,
// the reply also says which of them are required.
func (s *Service) checkFilingForm(ctx context.Context, request *rest.KindBody[CheckInput]) (*rest.Reply[Check], error) {
	kind := procedure.Kind(request.Kind)
	typed := request.Body

	check, err := s.Cases.CheckFiling(ctx, kind, typed.Form)
	if err != nil {
		return nil, err
	}
	reply := Check{Check: *check}

	if typed.asksForMarks() {
		reply.Marks, err = s.Cases.MarkFiling(ctx, kind, typed.Form, typed.Mark)
		if err != nil {
			return nil, err
		}
	}

	return rest.Answer(reply), nil
}

// startCase files an application: package cases validates it, stores it and starts its workflow. The call holds the
// request's idempotency key, so a repeated request files no second case.
func (s *Service) startCase(ctx context.Context, request *rest.Body[cases.CaseInput]) (*cases.FilingResult, error) {
	return s.Cases.Start(ctx, rest.CallOf(ctx), request.Body)
}
