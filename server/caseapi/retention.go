package caseapi

import (
	"context"
	"strings"

	"gongzhi/internal/access"
	"gongzhi/internal/personal"
	"gongzhi/internal/procedure"
	"gongzhi/server/rest"
)

// RetentionView shows the retention periods (保存期限) of the personal data on a case's roll, and of its
// form's private fields.
type RetentionView struct {
	Parts   []RetainedPart `json:"parts" doc:"the parts of the case that have a retention period; empty if it has no roll, and no private field that is ever erased"`
	Hold    *personal.Hold `json:"hold,omitempty" doc:"the legal hold; nothing is erased while there is one"`
	MayHold bool           `json:"may_hold"`
	rest.Revised
}

// RetainedPart is a group of fields that are erased together.
type RetainedPart struct {
	Part     personal.Part `json:"part" enum:"phones,names,private"`
	Title    string        `json:"title"`
	Sentence string        `json:"sentence"`
	Erased   bool          `json:"erased"`
}

// HoldInput places or releases a legal hold, which keeps a roll beyond its retention periods.
type HoldInput struct {
	Held bool   `json:"held"`
	Why  string `json:"why" maxLength:"500" text:"lines"`
	rest.Revised
}

// getRetention returns the retention periods of a case's personal data, and its legal hold.
func (s *Service) getRetention(ctx context.Context, in *rest.CasePath) (*rest.Reply[RetentionView], error) {
	if _, err := s.Access.VisibleCase(ctx, in.Number); err != nil {
		return nil, err
	}

	parts, hold, err := s.Retention.Erasures(ctx, in.Number)
	v := RetentionView{Hold: hold, Revised: rest.RevisionOf(false, "")}
	if hold != nil {
		v.Revised = rest.RevisionOf(true, hold.Why)
	}
	for _, e := range parts {
		v.Parts = append(v.Parts, RetainedPart{
			Part:     e.Part,
			Title:    e.Part.Title(),
			Sentence: s.Periods.Sentence(e, hold != nil, s.Clock.Now()),
			Erased:   !e.Erased.IsZero(),
		})
		v.MayHold = v.MayHold || (e.Erased.IsZero() && access.From(ctx).Has(procedure.Auditor))
	}

	return rest.Answer(v), err
}

// setLegalHold places or releases the hold that prevents the erasure of a case's personal data.
func (s *Service) setLegalHold(ctx context.Context, in *rest.CaseBody[HoldInput]) (*rest.Reply[RetentionView], error) {
	stored, err := s.getRetention(ctx, &in.CasePath)
	if err != nil {
		return nil, err
	}

	why := strings.TrimSpace(in.Body.Why)
	if why == "" {
		return nil, procedure.Invalidf("hold.why", "请写明原因。")
	}

	saved := rest.RevisionOf(false, "")
	if in.Body.Held {
		saved = rest.RevisionOf(true, why)
	}
	if err := in.Body.Check(stored.Body.Revised, saved); err != nil {
		return nil, err
	}

	err = s.Retention.HoldRoll(ctx, in.Number, in.Body.Held, personal.Hold{
		By:  access.From(ctx).User.Title(),
		Why: why,
		At:  s.Clock.Now(),
	})
	if err != nil {
		return nil, err
	}

	return s.getRetention(ctx, &in.CasePath)
}
