package caseapi

import (
	"context"
	"fmt"

	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

// upload checks the size and type of an uploaded file, erases a picture's metadata, and stores the file
// as an attachment.
func (s *Service) upload(ctx context.Context, request *uploadInput) (*rest.Reply[record.Attachment], error) {
	file, err := rest.NamedUpload(request.RawBody.Data().File, rest.MaxFile)
	if err != nil {
		return nil, err
	}

	if err := file.CheckSize(rest.MaxFile, rest.ErrFileTooLarge); err != nil {
		return nil, err
	}
	name, mediaType, err := rest.FileType(file.Name, file.Content)
	if err != nil {
		return nil, err
	}

	eraseMetadata(mediaType, file.Content)
	return rest.ReplyOf(s.Cases.SaveUpload(ctx, name, mediaType, file.Content))
}

// getAttachmentInfo describes an attachment that the session may read, without its content.
func (s *Service) getAttachmentInfo(ctx context.Context, request *rest.IDPath) (*rest.Reply[record.Attachment], error) {
	return rest.ReplyOf(s.findReadableAttachment(ctx, request.ID))
}

type downloadInput struct {
	rest.IDPath
	Inline bool `query:"inline" doc:"whether a PDF is shown in the browser; any other file is downloaded all the same"`
}

// download sends the content of an attachment that the session may read.
func (s *Service) download(ctx context.Context, request *downloadInput) (*rest.Stream, error) {
	attachment, err := s.findReadableAttachment(ctx, request.ID)
	if err != nil {
		return nil, err
	}

	if err := s.Cases.NoteDownload(ctx, attachment); err != nil {
		return nil, err
	}
	if err := record.WriteReadings(ctx); err != nil {
		return nil, err
	}

	content, err := s.Cases.Blobs.Open(ctx, attachment.SHA256)
	if err != nil {
		return nil, fmt.Errorf("content of attachment: %w", err)
	}

	showInBrowser := request.Inline && attachment.Type == rest.PDF
	if showInBrowser {
		return rest.ShownPDF(s.Logger, attachment.Name, attachment.Size, content), nil
	}
	return rest.StoredFile(s.Logger, attachment.Name, attachment.Type, attachment.Size, content), nil
}

// findReadableAttachment returns an attachment that the session may read, or else not found.
func (s *Service) findReadableAttachment(ctx context.Context, id string) (record.Attachment, error) {
	attachment, err := s.Reader.Attachment(ctx, id)
	if err != nil {
		return record.Attachment{}, refusalAsNoAttachment(err)
	}

	if attachment.Case != "" {
		err := s.Cases.CheckFileAccess(ctx, attachment)
		return attachment, refusalAsNoAttachment(err)
	}
	return attachment, s.checkUploadAccess(ctx, attachment)
}

// checkUploadAccess returns an error unless the session may read an attachment that is in no case yet. Its uploader
// may, while still in the same post, and so may the user who is to sign the preparation (代拟稿) that contains it.
func (s *Service) checkUploadAccess(ctx context.Context, attachment record.Attachment) error {
	if cases.MayReadUpload(access.From(ctx), attachment) {
		return nil
	}

	isInPreparation, err := s.Cases.Preparations().HasFile(ctx, attachment.ID)
	switch {
	case isInPreparation:
		return nil
	case err != nil:
		return err
	default:
		return errNoAttachment()
	}
}

// refusalAsNoAttachment replaces any refusal with errNoAttachment. It returns nil or an internal error unchanged.
func refusalAsNoAttachment(err error) error {
	if procedure.AsError(err) != nil {
		return errNoAttachment()
	}
	return err
}

// errNoAttachment returns the one refusal for a missing attachment and for a forbidden one, so that the caller cannot
// tell which exist.
func errNoAttachment() error {
	return procedure.Errorf(procedure.NotFound, "attachment.not_found", "未找到该附件，或您无权查看。")
}
