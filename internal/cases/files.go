package cases

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// LoadAttachments returns the attachments with some ids.
func (s *Service) LoadAttachments(ctx context.Context, ids []string) ([]record.Attachment, error) {
	if len(ids) == 0 {
		return []record.Attachment{}, nil
	}
	return s.Reader.Attachments(ctx, ids)
}

// SaveUpload stores content as an attachment of the user that belongs to no case yet. name is its file name,
// kind its media type.
func (s *Service) SaveUpload(ctx context.Context, name, kind string, content []byte) (record.Attachment, error) {
	sum := sha256.Sum256(content)
	who := access.From(ctx)
	a := record.Attachment{
		ID:     rand.Text(),
		Name:   name,
		Type:   kind,
		Size:   int64(len(content)),
		SHA256: hex.EncodeToString(sum[:]),
		By:     who.User.ID,
		ByName: who.User.Title(),
		Unit:   who.Active.Unit,
		At:     s.Clock.Now(),
	}
	if err := s.Blobs.Put(ctx, a.SHA256, content); err != nil {
		return a, fmt.Errorf("content of attachment: %w", err)
	}

	return a, s.Files.SaveAttachment(ctx, a)
}

// copyUploads returns ids with a new copy in the place of each file that belongs to no case yet. A file belongs to one
// case, so each case of a batch gets its own, and the upload stays free for the next. Copies share their content.
func (s *Service) copyUploads(ctx context.Context, ids []string) ([]string, error) {
	files, err := s.LoadAttachments(ctx, ids)
	if err != nil {
		return nil, err
	}

	var copies []string
	for _, file := range files {
		if file.Case == "" {
			file.ID = rand.Text()
			if err := s.Files.SaveAttachment(ctx, file); err != nil {
				return nil, err
			}
		}
		copies = append(copies, file.ID)
	}
	return copies, nil
}

// UsableFiles returns the attachments. It refuses one that is missing, or neither uploaded by the user nor handed over
// in a preparation.
func (s *Service) UsableFiles(ctx context.Context, ids []string) ([]record.Attachment, error) {
	if len(ids) == 0 {
		return nil, nil
	}

	unknown := procedure.Invalidf("attachment.unknown", "部分附件不存在或非您本人上传，请重新上传。")
	files, err := s.Reader.Attachments(ctx, ids)
	if err != nil {
		return nil, err
	}

	who := access.From(ctx)
	for _, id := range ids {
		if slices.ContainsFunc(files, func(a record.Attachment) bool { return a.ID == id && a.By == who.User.ID }) {
			continue
		}
		if handed, err := s.Preparations().HasFile(ctx, id); err != nil {
			return nil, err
		} else if !handed {
			return nil, unknown
		}
	}

	return files, nil
}

// UsableFilesInCase is UsableFiles for an action on a case. It also accepts a plain attachment that the case has
// already and that the user may read, whoever has uploaded it, so that nobody uploads a colleague's file a second time.
func (s *Service) UsableFilesInCase(ctx context.Context, ids []string, number string) ([]record.Attachment, error) {
	files, err := s.LoadAttachments(ctx, ids)
	if err != nil {
		return nil, err
	}

	others := slices.Clone(ids)
	for _, file := range files {
		if file.Case != number || file.Field != "" || file.Ballot {
			continue
		}
		switch err := s.CheckFileAccess(ctx, file); {
		case err == nil:
			others = slices.DeleteFunc(others, func(id string) bool { return id == file.ID })
		case procedure.AsError(err) == nil:
			return nil, err
		}
	}

	_, err = s.UsableFiles(ctx, others)
	return files, err
}

// NoteDownload notes that the user gets the content of an attachment. An upload that is in no case needs no entry.
func (s *Service) NoteDownload(ctx context.Context, a record.Attachment) error {
	if a.Case == "" {
		return nil
	}
	kase, err := s.Reader.Case(ctx, access.From(ctx).Scope, a.Case)
	if err != nil {
		return err
	}
	NoteReading(ctx, kase, ReadsAttachments)
	return nil
}

// CheckFileAccess returns an error unless the user sees the case of attachment a and may read a. Files of ballots and
// of hidden fields need special rights. Their uploader needs none, as long as the uploader works in a.Unit and has lost
// no post since the upload. The case's module has the last word on a ballot's file.
func (s *Service) CheckFileAccess(ctx context.Context, a record.Attachment) error {
	loaded, err := s.LoadCurrent(ctx, a.Case)
	if err != nil {
		return err
	}

	isUploader := a.By == loaded.Who.User.ID && loaded.Who.Tenure().KeptAllPostsSince(a.Unit, a.At)
	mayReadBallot := s.ExtensionOf(loaded.Proc).MayReadBallotFiles
	switch {
	case a.Ballot && mayReadBallot != nil:
		return mayReadBallot(loaded.ScopedContext(ctx), a.Case, isUploader)
	case isUploader:
		return nil
	case a.Ballot:
		return procedure.ErrNotFound
	}

	if toConfirm, err := s.isFileToConfirm(ctx, loaded, a); toConfirm || err != nil {
		return err
	}
	hidden, err := loaded.HiddenFields()
	if err != nil {
		return err
	}

	withheld, err := s.withheldFiles(ctx, loaded, hidden, a)
	if IsAttachmentHidden(a, withheld, hidden) {
		return procedure.ErrNotFound
	}
	return err
}
