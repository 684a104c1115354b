package caseapi

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strconv"

	"github.com/danielgtaylor/huma/v2"

	"gongzhi/internal/access"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/server/rest"
)

func (s *Service) upload(ctx context.Context, in *uploadInput) (*rest.Reply[record.Attachment], error) {
	file, err := rest.NamedUpload(in.RawBody.Data().File, rest.MaxFile)
	if err != nil {
		return nil, err
	}
	if err := file.CheckSize(rest.MaxFile, rest.ErrFileTooLarge); err != nil {
		return nil, err
	}
	kind, err := rest.FileType(file.Name, file.Content)
	if err != nil {
		return nil, err
	}
	a, err := s.Cases.KeepFile(ctx, file.Name, kind, file.Content)
	return rest.Answer(a), err
}

// download sends an attachment to its uploader and to readers of its case. A ballot's attachment goes only to those
// who may see the case's ballots.
func (s *Service) download(ctx context.Context, in *rest.IDPath) (*rest.Stream, error) {
	missing := procedure.Errorf(procedure.NotFound, "attachment.not_found", "没有这个附件，或您无权查看。")
	a, err := s.Reader.Attachment(ctx, in.ID)
	if refusal := (*procedure.Error)(nil); errors.As(err, &refusal) {
		return nil, missing
	}
	if err != nil {
		return nil, err
	}
	if who := access.From(ctx); a.By != who.User.ID {
		if a.Case == "" {
			return nil, missing
		}
		if err := s.Cases.SeesFile(ctx, a); err != nil {
			if refusal := (*procedure.Error)(nil); errors.As(err, &refusal) {
				return nil, missing
			}
			return nil, err
		}
	}
	content, err := s.Cases.Blobs.Open(ctx, a.SHA256)
	if err != nil {
		return nil, fmt.Errorf("content of attachment: %w", err)
	}
	return &rest.Stream{Body: func(hc huma.Context) {
		defer content.Close()
		hc.SetHeader("Content-Type", a.Type)
		hc.SetHeader("Content-Length", strconv.FormatInt(a.Size, 10))
		hc.SetHeader("Content-Disposition", rest.Disposition(a.Name))
		// What is opened from here runs nothing and reaches nothing.
		hc.SetHeader("Content-Security-Policy", "sandbox; default-src 'none'")
		hc.SetStatus(http.StatusOK)
		if _, err := io.Copy(hc.BodyWriter(), content); err != nil {
			s.Logger.InfoContext(ctx, "download broke off", "error", err)
		}
	}}, nil
}
