package caseapi

import (
	"context"

	"gongzhi/internal/cases"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

// FileWithdrawalInput takes a file off the public pages.
type FileWithdrawalInput struct {
	File   string `json:"file" maxLength:"64" doc:"the id of the public file"`
	Reason string `json:"reason" minLength:"1" maxLength:"500" text:"lines" doc:"the reason for the withdrawal, which is not published"`
}

// FileReplacementInput publishes the replacement of a withdrawn file.
type FileReplacementInput struct {
	File  string   `json:"file" maxLength:"64" doc:"the id of the withdrawn file"`
	Files []string `json:"files,omitempty" maxItems:"50" doc:"the new uploads to publish; none declares that the files which are still public are complete"`
}

func (s *Service) listPublicFiles(ctx context.Context, in *rest.CasePath) (*rest.Reply[[]cases.PublishedFile], error) {
	return rest.ReplyOf(s.Cases.PublicFiles(ctx, in.Number))
}

func (s *Service) withdrawFile(
	ctx context.Context, in *rest.CaseBody[FileWithdrawalInput],
) (*rest.Reply[record.FileWithdrawal], error) {
	return rest.ReplyOf(s.Cases.WithdrawFile(ctx, in.Number, in.Body.File, in.Body.Reason))
}

func (s *Service) replaceFile(
	ctx context.Context, in *rest.CaseBody[FileReplacementInput],
) (*rest.Reply[record.FileWithdrawal], error) {
	return rest.ReplyOf(s.Cases.ReplaceFile(ctx, in.Number, in.Body.File, in.Body.Files))
}
