package residents

import (
	"context"

	"gongzhi/internal/personal"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

// ResidentSlip (查询单) is what a clerk prints for the resident after filing a case for that resident.
type ResidentSlip struct {
	Code   string          `json:"code" doc:"the lookup code of 16 digits; the same Idempotency-Key gives the same"`
	Notice personal.Notice `json:"notice"`
	Texted bool            `json:"texted,omitempty" doc:"whether the result goes to the resident's mobile number as SMS"`
}

type slipInput struct {
	Number string `path:"number" maxLength:"64"`
}

// issueSlip gives a case a new tracking code, which invalidates the old one, audits this, and returns the slip
// to print (查询单).
func (s *Service) issueSlip(ctx context.Context, in *slipInput) (*rest.Reply[ResidentSlip], error) {
	loaded, err := s.Cases.Load(ctx, in.Number)
	if err != nil {
		return nil, err
	}
	if err := s.Cases.MayIssueSlip(ctx, loaded); err != nil {
		return nil, err
	}

	filing, err := s.Cases.Filed(ctx, in.Number)
	if err != nil {
		return nil, err
	}
	d, form, err := s.loadVersionAndForm(ctx, loaded.Case)
	if err != nil {
		return nil, err
	}

	audience := audienceOf(d.Definition)
	if d.Definition.Classify(form).Discreet {
		audience = personal.Complainer
	}
	call := rest.CallOf(ctx)

	slip := ResidentSlip{
		Code:   CodeOf(idempotency.Digest("slip", in.Number, call.User, call.Key)),
		Notice: s.privacyNotice(d.Definition, audience),
		Texted: s.sendsSMS(d.Definition, form),
	}

	entry := record.AuditEntry{Kind: record.AuditExport, What: "打印居民查询单", Thing: in.Number}
	return rest.ReplyOf(slip,
		s.Residents.ReplaceResidentCode(ctx, idempotency.Digest(slip.Code), filing.Command, slip.Notice.Version, entry))
}
