package residents

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"gongzhi/internal/platform/picture"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/server/rest"
)

// A resident has no account to own an upload, so attachments come in the same request as the form. The form lists each
// by a placeholder with the index of its part: "upload:0".

const uploadPrefix = "upload:"

// Limits of a resident's attachments. The whole request is limited by rest.MaxFile.
const (
	maxAttachments = 30
	maxPDFBytes    = 10 << 20
)

// sentAttachment is an uploaded file, with its field and its index in that field.
type sentAttachment struct {
	field   flow.Field
	at      int
	pdf     bool
	content []byte
	picture picture.Picture // unless it is a PDF
}

var errUnmatched = procedure.Invalidf("paper.unmatched", "上传的材料与表单不一致，请刷新页面后重新上传。")

// attachmentLists returns a form's fields, and the ids in each file field. It ignores malformed JSON, which
// the intake refuses.
func attachmentLists(d *flow.Definition, form []byte) (fields map[string]json.RawMessage, lists map[string][]string) {
	_ = json.Unmarshal(form, &fields)
	lists = map[string][]string{}
	for _, f := range d.Form {
		var ids []string
		if f.Type == procedure.FieldFile && json.Unmarshal(fields[f.Name], &ids) == nil {
			lists[f.Name] = ids
		}
	}
	return fields, lists
}

// readAttachments reads, checks and closes the files that form's placeholders name, and refuses an unnamed file. As all
// residents share one user, it refuses a file id in form unless the same field has it in current, the stored form (nil
// for a new filing).
func readAttachments(
	d *flow.Definition, form, current []byte, files []huma.FormFile,
) (all []sentAttachment, err error) {
	for _, f := range files {
		defer f.Close()
	}
	if len(files) > maxAttachments {
		return nil, procedure.Invalidf("paper.many", "一次最多上传 %d 个文件。如页数较多，请合并为一个 PDF。",
			maxAttachments)
	}

	_, lists := attachmentLists(d, form)
	_, kept := attachmentLists(d, current)
	used := make([]bool, len(files))
	for _, f := range d.Form {
		for at, id := range lists[f.Name] {
			if slices.Contains(kept[f.Name], id) {
				continue
			}
			index, placeholder := strings.CutPrefix(id, uploadPrefix)
			n, err := strconv.Atoi(index)
			if !placeholder || err != nil || n < 0 || n >= len(files) || used[n] {
				return nil, errUnmatched
			}
			paper := sentAttachment{field: f, at: at}
			if err := paper.read(files[n]); err != nil {
				return nil, err
			}
			all, used[n] = append(all, paper), true
		}
	}

	if len(all) < len(files) {
		return nil, errUnmatched
	}
	return all, nil
}

// read loads an uploaded file into p. It refuses a file that is too large, or is neither a PDF nor a picture.
func (p *sentAttachment) read(f huma.FormFile) (err error) {
	large := procedure.Invalidf("paper.large", "「%s」的第 %d 个文件过大：照片最多 5 MB、1600 万像素，PDF 最多 10 MB。",
		p.field.Title, p.at+1)
	if p.content, err = rest.Upload(f, maxPDFBytes); err != nil {
		return err
	}
	if len(p.content) > maxPDFBytes {
		return large
	}
	if rest.IsPDF(p.content) {
		p.pdf = true
		return nil
	}

	switch p.picture, err = picture.Read(p.content); {
	case err != nil:
		return p.errUnreadable()
	case len(p.content) > maxPictureBytes || p.picture.Pixels() > maxPixels:
		return large
	}

	return nil
}

func (p *sentAttachment) errUnreadable() error {
	return procedure.Invalidf("paper.unreadable",
		"「%s」的第 %d 个文件无法打开，仅支持照片（JPEG、PNG）和 PDF；请重新拍摄。", p.field.Title, p.at+1)
}

// storeAttachments stores attachments, and returns the form with their ids in place of the placeholders. The names of
// the files are not kept.
func (s *Service) storeAttachments(
	ctx context.Context, d *flow.Definition, form []byte, papers []sentAttachment,
) (_ []byte, err error) {
	if len(papers) == 0 {
		return form, nil
	}

	files := make([]picture.Clean, len(papers))
	for i, p := range papers { // all of them first: one that is refused leaves no other behind
		if p.pdf {
			files[i] = picture.Clean{Content: p.content, Extension: "pdf", MediaType: rest.PDF}
		} else if files[i], err = p.picture.Clean(); err != nil {
			return nil, p.errUnreadable()
		}
	}

	fields, lists := attachmentLists(d, form)
	for i, p := range papers {
		title := strings.NewReplacer("/", "／", `\`, "＼").Replace(p.field.Title)
		a, err := s.Cases.SaveUpload(ctx, fmt.Sprintf("%s%d.%s", title, p.at+1, files[i].Extension), files[i].MediaType,
			files[i].Content)
		if err != nil {
			return nil, err
		}
		lists[p.field.Name][p.at] = a.ID
		if fields[p.field.Name], err = json.Marshal(lists[p.field.Name]); err != nil {
			return nil, err
		}
	}

	return json.Marshal(fields)
}
