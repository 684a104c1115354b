package suppliers

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"net/http"
	"slices"
	"strconv"

	"github.com/gin-gonic/gin"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/bidding"
	"gongzhi/internal/record"
	"gongzhi/server/purchases/tenders"
	"gongzhi/server/rest"
)

// checkEnclosures validates a letter's files and returns them with digests. It refuses any file in a call for projects,
// and files that exceed the quota together with those of the supplier's earlier letters.
func checkEnclosures(page supplierPage, sent []rest.FormFile, earlier []ownLetter) ([]tenders.Enclosure, error) {
	if len(sent) == 0 {
		return nil, nil
	}
	if page.Tender.Call != nil {
		return nil, procedure.Invalidf(bidding.CodeLetter, "本页不支持上传附件。如有材料，请以书面形式提交街道。")
	}

	files, err := checkUploadedFiles(sent)
	all, size := make([]tenders.Enclosure, len(files)), int64(0)
	for i, f := range files {
		sum := sha256.Sum256(sent[i].Content)
		f.SHA256, f.Size = hex.EncodeToString(sum[:]), len(sent[i].Content)
		all[i], size = tenders.Enclosure{File: f, Content: sent[i].Content}, size+int64(f.Size)
	}

	for _, l := range earlier {
		for _, f := range l.Files {
			size += f.Size
		}
	}

	if size > bidding.MaxLetterBytes {
		return nil, procedure.Errorf(procedure.Conflict, bidding.CodeQuota,
			"同一采购的来函附件累计不得超过 %d MB。请移除附件后发送，材料以书面形式提交采购单位。",
			bidding.MaxLetterBytes>>20)
	}

	return all, err
}

// letterAttachments returns the attachments of a letter, or none if it has not been filed as a case.
func (s *Service) letterAttachments(ctx context.Context, l bidding.Letter) ([]record.Attachment, error) {
	filed, err := s.Reader.Command(ctx, l.Key())
	if procedure.AsError(err) != nil {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	return s.Tenders.LoadAttachments(ctx, filed.Files)
}

// addAnswer adds the answer that closed the case of a letter, with its files. The advice of added signers
// is not part of it.
func (s *Service) addAnswer(ctx context.Context, desk record.Desk, v *ownLetter) error {
	h, err := procedure.ReadState(ctx, s.Reader, desk.Case.Number, purchases.FoldHistory)
	if err != nil {
		return err
	}

	for _, a := range slices.Backward(h.Answers) {
		if !slices.Contains([]string{
			purchases.LetterReply, purchases.LetterRuling, purchases.LetterDismissal,
		}, a.Stage) {
			continue
		}
		if slices.ContainsFunc(desk.Tasks, func(t record.Task) bool {
			return t.ID == a.Task && t.Added == "" && t.Answer == a.Answer
		}) {
			v.Answer, v.Answered = a.Note, tenders.PreciseTime(a.At)
			v.AnswerFiles, err = s.Tenders.LoadAttachments(ctx, a.Files)
			return err
		}
	}

	return nil
}

// sendLetterFile sends a supplier a file of one of its letters, or of the answer to one.
func (s *Service) sendLetterFile(ctx context.Context, g *gin.Context) error {
	who, err := s.signedInSupplier(ctx)
	if err != nil {
		return err
	}

	letters, err := s.ownLetters(ctx, g.Param("number"), who)
	if err != nil {
		return err
	}
	var files []record.Attachment
	for _, l := range letters {
		files = slices.Concat(files, l.Files, l.AnswerFiles)
	}

	i := slices.IndexFunc(files, func(a record.Attachment) bool { return a.ID == g.Param("file") })
	if i < 0 {
		return procedure.Errorf(procedure.NotFound, "attachment.not_found",
			"未找到该文件。来函和答复的附件仅限来函单位登录后下载。")
	}

	return s.sendAttachment(ctx, g, files[i])
}

func (s *Service) sendAttachment(ctx context.Context, g *gin.Context, a record.Attachment) error {
	content, err := s.Cases.Blobs.Open(ctx, a.SHA256)
	if err != nil {
		return err
	}
	defer content.Close()

	h := g.Writer.Header()
	h.Set("Content-Type", a.Type)
	h.Set("Content-Length", strconv.FormatInt(a.Size, 10))
	h.Set("Content-Disposition", rest.Disposition(a.Name))
	h.Set("Content-Security-Policy", "sandbox; default-src 'none'")
	g.Status(http.StatusOK)
	rest.SendContent(ctx, s.Logger, g.Writer, content)

	return nil
}
