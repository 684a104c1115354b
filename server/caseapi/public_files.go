package caseapi

import (
	"context"

	"gongzhi/internal/cases/publicfiles"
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

func (s *Service) listPublicFiles(
	ctx context.Context,
	in *rest.CasePath,
) (*rest.Reply[[]publicfiles.PublishedFile], error) {
	return rest.ReplyOf(s.publicFiles().List(ctx, in.Number))
}

func (s *Service) withdrawFile(
	ctx context.Context, in *rest.CaseBody[FileWithdrawalInput],
) (*rest.Reply[record.FileWithdrawal], error) {
	return rest.ReplyOf(s.publicFiles().Withdraw(ctx, in.Number, in.Body.File, in.Body.Reason))
}

func (s *Service) replaceFile(
	ctx context.Context, in *rest.CaseBody[FileReplacementInput],
) (*rest.Reply[record.FileWithdrawal], error) {
	return rest.ReplyOf(s.publicFiles().Replace(ctx, in.Number, in.Body.File, in.Body.Files))
}

func (s *Service) publicFiles() publicfiles.Service {
	return publicfiles.Service{
		Follower:  publicfiles.NewFollower(s.Cases, s.Cases.Reader),
		Cases:     s.Cases,
		Calendars: s.Cases.Reader,
		Lists:     s.Cases.Lists,
		Writer:    s.Cases.Commands,
		Clock:     s.Cases.Clock,
	}
}
