package caseapi

import (
	"cmp"
	"context"
	"fmt"

	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/server/rest"
)

// upload checks the size and type of an uploaded file, erases a picture's metadata, and stores the file
// as an attachment.
func (s *Service) upload(ctx context.Context, in *uploadInput) (*rest.Reply[record.Attachment], error) {
	file, err := rest.NamedUpload(in.RawBody.Data().File, rest.MaxFile)
	if err != nil {
		return nil, err
	}
	if err := file.CheckSize(rest.MaxFile, rest.ErrFileTooLarge); err != nil {
		return nil, err
	}
	name, kind, err := rest.FileType(file.Name, file.Content)
	if err != nil {
		return nil, err
	}
	eraseMetadata(kind, file.Content)
	return rest.ReplyOf(s.Cases.SaveUpload(ctx, name, kind, file.Content))
}

type downloadInput struct {
	rest.IDPath
	Inline bool `query:"inline" doc:"a PDF is shown in the browser; any other file is downloaded all the same"`
}

// findReadableAttachment returns an attachment that the session may read, or else not found. An attachment that is in
// no case yet is readable by its uploader, while still in the same post, and by the user who is to sign the preparation
// (代拟稿) that contains it.
func (s *Service) findReadableAttachment(ctx context.Context, id string) (record.Attachment, error) {
	missing := procedure.Errorf(procedure.NotFound, "attachment.not_found", "没有这个附件，或您无权查看。")
	a, err := s.Reader.Attachment(ctx, id)
	if procedure.AsError(err) != nil {
		return a, missing
	}
	if err != nil {
		return a, err
	}

	if a.Case != "" {
		err := s.Cases.CheckFileAccess(ctx, a)
		if procedure.AsError(err) != nil {
			return a, missing
		}
		return a, err
	}

	if cases.MayReadUpload(access.From(ctx), a) {
		return a, nil
	}
	if handed, err := s.Cases.IsPreparationFile(ctx, a.ID); !handed {
		return a, cmp.Or[error](err, missing)
	}

	return a, nil
}

func (s *Service) getAttachmentInfo(ctx context.Context, in *rest.IDPath) (*rest.Reply[record.Attachment], error) {
	return rest.ReplyOf(s.findReadableAttachment(ctx, in.ID))
}

// download sends the content of an attachment that the session may read.
func (s *Service) download(ctx context.Context, in *downloadInput) (*rest.Stream, error) {
	a, err := s.findReadableAttachment(ctx, in.ID)
	if err != nil {
		return nil, err
	}
	content, err := s.Cases.Blobs.Open(ctx, a.SHA256)
	if err != nil {
		return nil, fmt.Errorf("content of attachment: %w", err)
	}
	if in.Inline && a.Type == rest.PDF {
		return rest.ShownPDF(s.Logger, a.Name, a.Size, content), nil
	}
	return rest.StoredFile(s.Logger, a.Name, a.Type, a.Size, content), nil
}
