package cases

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"

	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// A named paper is an attachment that a field of the form lists. It joins the case with the command that brings the form, and stays with
// that field for good, so the field decides who may open it and when it is erased.

// NewPapers returns the papers of a form that the form in force does not have. Each must be usable by the session and unused, or have been
// in the same field of this case before. number is empty for a filing.
func (s *Service) NewPapers(ctx context.Context, p procedure.Procedure, number string, form json.RawMessage) ([]procedure.Paper, error) {
	papers := p.Papers(form)
	if len(papers) == 0 {
		return nil, nil
	}
	ids := record.WithPapers(nil, papers)
	if len(ids) < len(papers) {
		return nil, procedure.Invalidf("paper.twice", "同一个文件出现了两次。两份材料用同一个文件的，请分别上传。")
	}
	if number != "" {
		current, err := s.Reader.CaseForm(ctx, number)
		if err != nil {
			return nil, err
		}
		old := p.Papers(current)
		papers = slices.DeleteFunc(papers, func(paper procedure.Paper) bool { return slices.Contains(old, paper) })
	}
	files, err := s.attachments(ctx, ids)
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
			return nil, procedure.Invalidf("attachment.unknown", "「%s」里有一个文件不存在，或不是您上传的，请删除以后重新上传。", fieldTitle(p, paper.Field))
		} else if err != nil {
			return nil, err
		}
		if a.Case != "" {
			return nil, procedure.Invalidf("attachment.used", "「%s」里的「%s」已用在别处，请删除以后重新上传。", fieldTitle(p, paper.Field), a.Name)
		}
	}
	return papers, nil
}

func fieldTitle(p procedure.Procedure, field string) string {
	titles, _ := p.Fields()
	return cmp.Or(titles[field], field)
}

// CopyPapers gives the form of a new case its own copies of the papers that it has from an earlier one.
func (s *Service) CopyPapers(ctx context.Context, p procedure.Procedure, form json.RawMessage) (json.RawMessage, error) {
	byField, copies := map[string][]string{}, map[string]any{}
	for _, paper := range p.Papers(form) {
		byField[paper.Field] = append(byField[paper.Field], paper.ID)
	}
	for field, ids := range byField {
		copied, err := s.copyFiles(ctx, ids)
		if err != nil {
			return nil, err
		}
		copies[field] = copied
	}
	return withDerived(form, copies)
}

// unreadable reports whether a file is kept from the session: a paper with its field, any other file with the answer that brought it.
func unreadable(a record.Attachment, withheld, hidden []string) bool {
	if a.Field != "" {
		return slices.Contains(hidden, a.Field)
	}
	return slices.Contains(withheld, a.ID)
}

// withReadableFiles takes the files that the session may not read out of events, and returns the others.
func (s *Service) withReadableFiles(ctx context.Context, m Loaded, events []procedure.Event, hidden []string) ([]record.Attachment, error) {
	var ids, withheld []string
	for _, e := range events {
		ids, withheld = append(ids, e.Files...), append(withheld, m.withheld(e, hidden)...)
	}
	files, err := s.attachments(ctx, ids)
	files = slices.DeleteFunc(files, func(a record.Attachment) bool { return unreadable(a, withheld, hidden) })
	for i := 0; len(hidden) > 0 && i < len(events); i++ { // for a reader of everything, an event stays as it was hashed
		events[i].Files = slices.DeleteFunc(slices.Clone(events[i].Files), func(id string) bool { return len(filesAmong(files, id)) == 0 })
	}
	return files, err
}

// filesAmong selects attachments in the order of their ids.
func filesAmong(files []record.Attachment, ids ...string) (found []record.Attachment) {
	for _, id := range ids {
		if i := slices.IndexFunc(files, func(a record.Attachment) bool { return a.ID == id }); i >= 0 {
			found = append(found, files[i])
		}
	}
	return found
}

// filedPapers is NewPapers for a filing.
func (s *Service) filedPapers(ctx context.Context, f procedure.Filing, form json.RawMessage) ([]procedure.Paper, error) {
	if f.Definition == "" {
		return nil, nil
	}
	version, err := s.Definitions.Published(ctx, f.Kind, f.Version)
	if err != nil {
		return nil, err
	}
	return s.NewPapers(ctx, version.Procedure, "", form)
}
