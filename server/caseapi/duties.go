package caseapi

import (
	"context"

	"gongzhi/internal/cases/awaited"
	"gongzhi/server/rest"
)

// This file lists a user's duties. A duty is work that somebody owes although no workflow task asks for it.

type dutiesInput struct {
	Box string `query:"box" enum:"todo,overdue" default:"todo" doc:"the list to read. todo: the caller's own; overdue: the late ones that he holds or that are reported to him"`
}

func (s *Service) listDuties(ctx context.Context, in *dutiesInput) (*rest.Reply[[]awaited.DutyView], error) {
	if in.Box == "overdue" {
		return rest.ReplyOf(s.Cases.Duties().Late(ctx))
	}
	return rest.ReplyOf(s.Cases.Duties().Own(ctx))
}
