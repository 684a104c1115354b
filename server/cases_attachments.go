package server

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strconv"

	"github.com/danielgtaylor/huma/v2"

	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/server/rest"
)

func (s *Server) upload(ctx context.Context, in *uploadInput) (*rest.Reply[record.Attachment], error) {
	file := in.RawBody.Data().File
	defer file.Close()
	name, err := rest.FileName(file.Filename)
	if err != nil {
		return nil, err
	}
	content, err := io.ReadAll(io.LimitReader(file, rest.MaxFile+1))
	switch {
	case err != nil:
		return nil, err
	case len(content) > rest.MaxFile:
		return nil, rest.ErrFileTooLarge
	case len(content) == 0:
		return nil, rest.Invalid("file.empty", "文件「%s」是空的。", name)
	}
	kind, err := fileType(name, content)
	if err != nil {
		return nil, err
	}
	a, err := s.keepFile(ctx, name, kind, content)
	return rest.Answer(a), err
}

// keepFile stores a file of whoever makes the request.
func (s *Server) keepFile(ctx context.Context, name, kind string, content []byte) (record.Attachment, error) {
	sum := sha256.Sum256(content)
	who := whoIs(ctx)
	a := record.Attachment{
		ID: rest.NewID(), Name: name, Type: kind, Size: int64(len(content)), SHA256: hex.EncodeToString(sum[:]),
		By: who.User.ID, ByName: who.User.Name, Unit: who.Active.Unit, At: s.now(),
	}
	if err := s.Blobs.Put(ctx, a.SHA256, content, kind); err != nil {
		return a, fmt.Errorf("content of attachment: %w", err)
	}
	return a, s.Files.SaveAttachment(ctx, a)
}

// usableFiles proves that every file exists and was uploaded by the person.
func (s *Server) usableFiles(ctx context.Context, ids []string) ([]record.Attachment, error) {
	if len(ids) == 0 {
		return nil, nil
	}
	unknown := rest.Invalid("attachment.unknown", "有一个附件不存在，或不是您上传的，请重新上传。")
	files, err := s.Reader.Attachments(ctx, ids)
	if err != nil {
		return nil, err
	}
	who := whoIs(ctx)
	for _, id := range ids {
		if !slices.ContainsFunc(files, func(a record.Attachment) bool { return a.ID == id && a.By == who.User.ID }) {
			return nil, unknown
		}
	}
	return files, nil
}

// download sends a file to its uploader, and to whoever sees the case it is used in; one that came in with a ballot, to whoever may see
// the ballots of the case.
func (s *Server) download(ctx context.Context, in *rest.IDPath) (*rest.Stream, error) {
	missing := procedure.Errorf(procedure.NotFound, "attachment.not_found", "没有这个附件，或您无权查看。")
	a, err := s.Reader.Attachment(ctx, in.ID)
	if refusal := (*procedure.Error)(nil); errors.As(err, &refusal) {
		return nil, missing
	}
	if err != nil {
		return nil, err
	}
	if who := whoIs(ctx); a.By != who.User.ID {
		if a.Case == "" {
			return nil, missing
		}
		if err := s.seesFile(ctx, a); err != nil {
			if refusal := (*procedure.Error)(nil); errors.As(err, &refusal) {
				return nil, missing
			}
			return nil, err
		}
	}
	content, err := s.Blobs.Open(ctx, a.SHA256)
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

// seesFile refuses a file of a case to whoever may not see it.
func (s *Server) seesFile(ctx context.Context, a record.Attachment) error {
	if a.Ballot {
		return s.polls.MaySeePapers(ctx, a.Case)
	}
	m, err := s.readMatter(ctx, a.Case)
	if err != nil {
		return err
	}
	hidden, err := m.hidden()
	if err != nil {
		return err
	}
	withheld, err := s.withheldFiles(ctx, m, hidden)
	if slices.Contains(withheld, a.ID) {
		return errNotFound
	}
	return err
}
