package documents

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"io"
	"net/url"
	"slices"

	"gongzhi/internal/cases"
	"gongzhi/internal/platform/urlpath"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// Archive lists by section the documents of a case that the user may read: its form, attachments, notices and
// generated documents, its module's files (such as offers and the contract), and the attachments of its child
// cases. It omits empty sections.
func (s Service) Archive(ctx context.Context, number string) ([]cases.ArchivePart, error) {
	loaded, err := s.cases.LoadForReading(ctx, number)
	if err != nil {
		return nil, err
	}

	var list cases.Archive
	for _, segment := range loaded.Proc.Segments() { // in the order of the procedure, whatever comes in first
		list = append(list, cases.ArchivePart{Title: segment})
	}

	for _, part := range []func(context.Context, cases.Loaded, *cases.Archive) error{
		s.archiveCase, s.archiveDocuments, s.archiveModuleFiles, s.archiveChildCases,
	} {
		if err := part(ctx, loaded, &list); err != nil {
			return nil, err
		}
	}

	return slices.DeleteFunc(list, func(p cases.ArchivePart) bool { return len(p.Papers) == 0 }), nil
}

// archiveCase adds a case's application form, attachments and notices to the archive.
func (s Service) archiveCase(ctx context.Context, loaded cases.Loaded, list *cases.Archive) error {
	first := "申请"
	if segments := loaded.Proc.Segments(); len(segments) > 0 {
		first = segments[0]
	}

	list.Add(first, cases.ArchiveFile{
		Name: "申请表",
		What: "全部栏目和每次修改",
		At:   loaded.Case.StartedAt,
		Link: cases.CasePage(loaded.Case.Number, "?tab=materials"),
	})

	if err := s.archiveAttachments(ctx, loaded, list, func(stage procedure.Stage) string {
		return cmp.Or(stage.Segment, first)
	}); err != nil {
		return err
	}

	notices, err := s.cases.CaseNotices(ctx, loaded.Case.Number)
	for _, n := range notices {
		list.Add("公告", cases.ArchiveFile{
			Name: n.Title + n.TitleMark(),
			What: cmp.Or(n.Signed, "本区") + "公布",
			At:   n.From,
			Link: "/notices/" + url.PathEscape(n.ID),
			Content: func(context.Context) ([]byte, error) {
				text := s.cases.DisplayedNotice(loaded.Proc, n).NotedText()
				return []byte(n.Title + n.TitleMark() + "\n\n" + text + "\n"), nil
			},
		})
	}

	return err
}

// archiveAttachments adds the readable attachments of one case to the archive. part returns the section for the
// attachments of a stage; the zero stage stands for the filing.
func (s Service) archiveAttachments(
	ctx context.Context, loaded cases.Loaded, list *cases.Archive, part func(procedure.Stage) string,
) error {
	events, err := s.reader.Events(ctx, loaded.Case.Number, 0, 0)
	if err != nil {
		return err
	}

	hidden, err := loaded.HiddenFields()
	if err != nil {
		return err
	}
	units := loaded.Who.Units()
	files, err := s.cases.FilterEventAttachments(ctx, loaded, events, hidden)
	if err != nil {
		return err
	}

	private, err := loaded.Proc.Hidden(nil)
	if err != nil {
		return err
	}

	for _, e := range events {
		if len(e.Files) == 0 {
			continue
		}

		var p procedure.Answered
		if e.Type == procedure.TaskAnswered {
			if err := json.Unmarshal(e.Data, &p); err != nil {
				return err
			}
		}

		stage, _ := loaded.Proc.Stage(p.Stage)
		text, _ := units.Sentence(e)
		for _, f := range cases.PickAttachments(files, e.Files...) {
			paper := s.newArchiveFile(loaded, f)
			paper.What = text
			paper.At, paper.By = e.At, e.Actor
			paper.Private = cases.IsAttachmentHidden(f, loaded.WithheldEventFiles(e, private), private)
			if f.Field != "" { // the name of its file may be that of a person
				paper.Label = cases.FieldTitle(loaded.Proc, f.Field)
				paper.What = "「" + paper.Label + "」" + text
			}
			list.Add(part(stage), paper)
		}
	}

	return s.archiveWithdrawals(ctx, loaded, list, files)
}

// newArchiveFile returns the entry of an attachment, without how it came in.
func (s Service) newArchiveFile(loaded cases.Loaded, f record.Attachment) cases.ArchiveFile {
	return cases.ArchiveFile{
		Name: f.Name,
		Link: urlpath.API + "/attachments/" + url.PathEscape(f.ID),
		File: true,
		Case: loaded.Case.Number,
		Content: func(ctx context.Context) ([]byte, error) {
			r, err := s.blobs.Open(ctx, f.SHA256)
			if err != nil {
				return nil, err
			}
			defer r.Close()

			content := bytes.NewBuffer(make([]byte, 0, f.Size))
			_, err = io.Copy(content, r)
			return content.Bytes(), err
		},
	}
}

// archiveModuleFiles adds the files that the procedure's extension contributes to the archive.
func (s Service) archiveModuleFiles(ctx context.Context, loaded cases.Loaded, list *cases.Archive) error {
	if add := s.cases.ExtensionOf(loaded.Proc).Archive; add != nil {
		return add(ctx, loaded.Case, list)
	}
	return nil
}

// archiveChildCases adds a section for each child case that the user sees, with a link to it and its attachments.
func (s Service) archiveChildCases(ctx context.Context, loaded cases.Loaded, list *cases.Archive) error {
	family, err := s.cases.LoadFamily(ctx, loaded.Who.Scope, loaded.Case.Number)
	if err != nil || family == nil {
		return err
	}

	for _, c := range family.Children {
		of, err := s.cases.LoadForReading(ctx, c.Number)
		if err != nil {
			return err
		}
		private, err := of.Proc.Private()
		if err != nil {
			return err
		}

		title := c.KindName + " " + c.Number
		list.Add(title, cases.ArchiveFile{
			Name:             c.KindName,
			What:             cmp.Or(c.NotedResult(), "正在办理"),
			At:               c.StartedAt,
			Link:             cases.CasePage(c.Number, ""),
			HasPrivateFields: len(private) > 0,
		})
		if err := s.archiveAttachments(ctx, of, list, func(procedure.Stage) string { return title }); err != nil {
			return err
		}
	}

	return nil
}

// archiveWithdrawals adds to the archive the withdrawals of some files of a case, and their replacements.
func (s Service) archiveWithdrawals(
	ctx context.Context, loaded cases.Loaded, list *cases.Archive, files []record.Attachment,
) error {
	if s.cases.ExtensionOf(loaded.Proc).Publications == nil {
		return nil
	}

	const part = "公开文件的撤下和补发"
	all, err := s.follower.Follow(ctx, files)
	for _, f := range all {
		if r := f.PublishedBy(); r != nil {
			paper := s.newArchiveFile(loaded, f.File)
			paper.What = r.By.Title() + "补发并公开"
			paper.At, paper.By = r.At, r.By
			list.Add(part, paper)
		}
		if w := f.Withdrawal; w != nil && w.Case == loaded.Case.Number {
			paper := s.newArchiveFile(loaded, f.File)
			paper.What = w.By.Title() + "从公开网页撤下：" + w.Reason
			paper.At, paper.By = w.At, w.By
			paper.Content = nil // the archive has it already
			paper.Sensitive = []string{paper.Name, w.Reason}
			list.Add(part, paper)
		}
	}
	return err
}
