package caseapi

import (
	"context"
	"net/http"

	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/cases/corrections"
	"gongzhi/server/rest"
)

// This file has the routes of corrections (更正), which fix a value that was entered into a case by mistake. If others
// have already relied on the value, the correction waits for a confirmation.

// CorrectionDraft is a correction that is being typed.
type CorrectionDraft struct {
	corrections.CorrectionRequest
	Mark []string `json:"mark,omitempty" maxItems:"500" doc:"the fields for which the reply has marks; values must have those that are not empty"`
}

// correctionRoutes returns the routes of corrections. Confirming one has no route here, because it is done by answering
// a task.
func (s *Service) correctionRoutes() []rest.Route {
	return []rest.Route{
		rest.Get("/cases/{number}/corrections", "caseCorrections", access.Sees, "可更正的字段和更正记录",
			rest.Bind(s.listCorrections)),
		rest.Post("/cases/{number}/corrections/preview", "previewCorrection", access.Acts, "预览更正的影响",
			rest.Bind(s.previewCorrection)).WithoutKey(),
		rest.Post("/cases/{number}/corrections", "correctCase", access.Acts, "更正",
			rest.BindCommand(http.StatusOK, s.correctCase)).MayBePending().
			Described("如他人尚未依据相关内容办理，更正立即生效；否则办件附带 correction，确认人收到待办。" +
				"无须作决定的人不必确认，只收到抄送。"),
		rest.Post("/cases/{number}/corrections/withdraw", "withdrawCorrection", access.Acts, "撤回尚未确认的更正",
			rest.BindCommand(http.StatusOK, s.withdrawCorrection)).MayBePending(),
	}
}

func (s *Service) listCorrections(
	ctx context.Context,
	in *rest.CasePath,
) (*rest.Reply[*corrections.CorrectionsView], error) {
	return rest.ReplyOf(s.Corrections.Corrections(ctx, in.Number))
}

func (s *Service) previewCorrection(
	ctx context.Context, in *rest.CaseBody[CorrectionDraft],
) (*rest.Reply[*corrections.CorrectionPreview], error) {
	preview, err := s.Corrections.PreviewCorrection(ctx, in.Number, in.Body.CorrectionRequest)
	if err == nil && len(in.Body.Mark) > 0 {
		preview.Marks, err = s.Corrections.MarkCorrection(ctx, in.Number, in.Body.CorrectionRequest, in.Body.Mark)
	}
	return rest.ReplyOf(preview, err)
}

func (s *Service) correctCase(
	ctx context.Context, in *rest.CaseBody[corrections.CorrectionRequest],
) (*cases.ActionResult, error) {
	return s.Corrections.Correct(ctx, rest.CallOf(ctx), in.Number, in.Body)
}

func (s *Service) withdrawCorrection(ctx context.Context, in *rest.CasePath) (*cases.ActionResult, error) {
	return s.Corrections.WithdrawCorrection(ctx, rest.CallOf(ctx), in.Number)
}
