package cases

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// A procedure.Paper is an attachment that is listed in a field of a case's form. It is linked to the case when that
// form is submitted, and belongs to that field permanently. The field therefore decides who may open the file and
// when it is erased.

// NewFormAttachments returns the attachments in form that the stored form of case number lacks (all, if number is "").
// It refuses a file that occurs twice, is not the user's or is used elsewhere; one that was in the same field of this
// case before is accepted.
func (s *Service) NewFormAttachments(
	ctx context.Context, p procedure.Procedure, number string, form json.RawMessage,
) ([]procedure.Paper, error) {
	papers := p.Attachments(form)
	if len(papers) == 0 {
		return nil, nil
	}

	ids := record.AppendAttachmentIDs(nil, papers)
	if len(ids) < len(papers) {
		return nil, procedure.Invalidf("paper.twice", "文件重复。如两份材料使用同一文件，请分别上传。")
	}

	if number != "" {
		current, err := s.Reader.CaseForm(ctx, number)
		if err != nil {
			return nil, err
		}
		old := p.Attachments(current)
		papers = slices.DeleteFunc(papers, func(paper procedure.Paper) bool { return slices.Contains(old, paper) })
	}

	files, err := s.LoadAttachments(ctx, ids)
	if err != nil {
		return nil, err
	}

	for _, paper := range papers {
		var a record.Attachment
		if i := slices.IndexFunc(files, func(a record.Attachment) bool { return a.ID == paper.ID }); i >= 0 {
			a = files[i]
		}
		if a.Case == number && a.Field == paper.Field {
			continue
		}
		if _, err := s.UsableFiles(ctx, []string{paper.ID}); procedure.AsError(err) != nil {
			return nil, procedure.Invalidf("attachment.unknown",
				"「%s」中部分文件不存在或非您本人上传，请删除后重新上传。", FieldTitle(p, paper.Field))
		} else if err != nil {
			return nil, err
		}
		if a.Case != "" {
			return nil, procedure.Invalidf("attachment.used", "「%s」中的「%s」已被使用，请删除后重新上传。",
				FieldTitle(p, paper.Field), a.Name)
		}
	}

	return papers, nil
}

// FieldTitle returns the title of a field of the procedure's form.
func FieldTitle(p procedure.Procedure, field string) string {
	titles, _ := p.Fields()
	return cmp.Or(titles[field], field)
}

// CopyFormAttachments stores a copy of each attachment in an earlier case's form, and returns the form with the
// ids of the copies.
func (s *Service) CopyFormAttachments(
	ctx context.Context, p procedure.Procedure, form json.RawMessage,
) (json.RawMessage, error) {
	byField, copies := map[string][]string{}, map[string]any{}
	for _, paper := range p.Attachments(form) {
		byField[paper.Field] = append(byField[paper.Field], paper.ID)
	}
	for field, ids := range byField {
		copied, err := s.CopyAttachments(ctx, ids)
		if err != nil {
			return nil, err
		}
		copies[field] = copied
	}
	return WithDerivedFields(form, copies)
}

// IsAttachmentHidden reports whether a's form field is in hidden or, if a belongs to no field, whether its
// id is in withheld.
func IsAttachmentHidden(a record.Attachment, withheld, hidden []string) bool {
	if a.Field != "" {
		return slices.Contains(hidden, a.Field)
	}
	return slices.Contains(withheld, a.ID)
}

// FilterEventAttachments removes the attachments that the user may not read from events, in place, and returns
// the readable ones.
func (s *Service) FilterEventAttachments(
	ctx context.Context, loaded Loaded, events []procedure.Event, hidden []string,
) ([]record.Attachment, error) {
	var ids, withheld []string
	for _, e := range events {
		ids, withheld = append(ids, e.Files...), append(withheld, loaded.WithheldEventFiles(e, hidden)...)
	}
	files, err := s.LoadAttachments(ctx, ids)
	if err != nil {
		return nil, err
	}

	files = slices.DeleteFunc(files, func(a record.Attachment) bool { return IsAttachmentHidden(a, withheld, hidden) })
	for i := 0; len(hidden) > 0 && i < len(events); i++ { // for a reader of everything, an event stays as it was hashed
		events[i].Files = slices.DeleteFunc(slices.Clone(events[i].Files), func(id string) bool {
			return len(PickAttachments(files, id)) == 0
		})
	}

	return files, s.markWrongFiles(ctx, loaded.Case.Number, files)
}

// PickAttachments returns the files that have the given ids, in the order of ids. It skips unknown ids.
func PickAttachments(files []record.Attachment, ids ...string) (found []record.Attachment) {
	for _, id := range ids {
		if i := slices.IndexFunc(files, func(a record.Attachment) bool { return a.ID == id }); i >= 0 {
			found = append(found, files[i])
		}
	}
	return found
}

// filingAttachments returns the attachments in a new filing's form, and refuses as NewFormAttachments does. Only
// definitions have any.
func (s *Service) filingAttachments(
	ctx context.Context, f procedure.Filing, form json.RawMessage,
) ([]procedure.Paper, error) {
	if f.Definition == "" {
		return nil, nil
	}
	version, err := s.Definitions.Published(ctx, f.Kind, f.Version)
	if err != nil {
		return nil, err
	}
	return s.NewFormAttachments(ctx, version.Procedure, "", form)
}
