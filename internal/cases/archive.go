package cases

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"io"
	"net/url"
	"slices"
	"time"

	"gongzhi/internal/platform/urlpath"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// ArchivePart is a section of a case's archive (档案): the documents of one phase of the case.
type ArchivePart struct {
	Title  string        `json:"title"`
	Papers []ArchiveFile `json:"papers"`
}

// DocumentsPart is the title of the part with a case's documents. It names a folder of exported archives.
const DocumentsPart = "文书"

// ArchiveFile is a document, or a link to the console page that represents it.
type ArchiveFile struct {
	Name string    `json:"name"`
	What string    `json:"what" doc:"the way the document came in"`
	At   time.Time `json:"at"`
	Link string    `json:"link"`
	File bool      `json:"file" doc:"whether the link is a download"`

	Content func(context.Context) ([]byte, error) `json:"-"` // reads a file or a notice; nil for a mere link
	// folder of a text in an export; empty means the folder of notices
	Folder string          `json:"-"`
	By     procedure.Actor `json:"-"` // the actor named in What
	// Label marks a confidential attachment. The index of an export, which a redaction keeps, has it in place of Name
	// and What, and the content is stored as an attachment, which a redaction removes.
	Label string `json:"-"`
	// Private marks an attachment that not every reader of the case sees. A redacted export shows no trace of it.
	Private bool `json:"-"`
	// HasPrivateFields marks the link to a case that may have such attachments.
	HasPrivateFields bool `json:"-"`
	// Case is the number of the case that Content comes from. It may be empty for the archive's own case.
	Case string `json:"-"`
	// Sensitive lists the texts of this entry that are blacked out with the names.
	Sensitive []string `json:"-"`
}

// Archive groups documents by section title.
type Archive []ArchivePart

// Add appends a file to a section, and creates the section if needed.
func (a *Archive) Add(part string, p ArchiveFile) {
	i := slices.IndexFunc(*a, func(o ArchivePart) bool { return o.Title == part })
	if i < 0 {
		*a, i = append(*a, ArchivePart{Title: part}), len(*a)
	}
	(*a)[i].Papers = append((*a)[i].Papers, p)
}

// CasePage returns the console path of a case, followed by query.
func CasePage(number, query string) string { return "/cases/" + url.PathEscape(number) + query }

// Archive lists by section the documents of a case that the user may read: its form, attachments, notices and
// generated documents, its module's files (such as offers and the contract), and the attachments of its child
// cases. It omits empty sections.
func (s *Service) Archive(ctx context.Context, number string) ([]ArchivePart, error) {
	loaded, err := s.LoadForReading(ctx, number)
	if err != nil {
		return nil, err
	}

	var list Archive
	for _, segment := range loaded.Proc.Segments() { // in the order of the procedure, whatever comes in first
		list = append(list, ArchivePart{Title: segment})
	}

	for _, part := range []func(context.Context, Loaded, *Archive) error{
		s.archiveCase, s.archiveDocuments, s.archiveModuleFiles, s.archiveChildCases,
	} {
		if err := part(ctx, loaded, &list); err != nil {
			return nil, err
		}
	}

	return slices.DeleteFunc(list, func(p ArchivePart) bool { return len(p.Papers) == 0 }), nil
}

// archiveCase adds a case's application form, attachments and notices to the archive.
func (s *Service) archiveCase(ctx context.Context, loaded Loaded, list *Archive) error {
	first := "申请"
	if segments := loaded.Proc.Segments(); len(segments) > 0 {
		first = segments[0]
	}

	list.Add(first, ArchiveFile{
		Name: "申请表",
		What: "全部栏目和每次修改",
		At:   loaded.Case.StartedAt,
		Link: CasePage(loaded.Case.Number, "?tab=materials"),
	})

	if err := s.archiveAttachments(ctx, loaded, list, func(stage procedure.Stage) string {
		return cmp.Or(stage.Segment, first)
	}); err != nil {
		return err
	}

	notices, err := s.CaseNotices(ctx, loaded.Case.Number)
	for _, n := range notices {
		list.Add("公告", ArchiveFile{
			Name: n.Title + n.TitleMark(),
			What: cmp.Or(n.Signed, "本区") + "公布",
			At:   n.From,
			Link: "/notices/" + url.PathEscape(n.ID),
			Content: func(context.Context) ([]byte, error) {
				text := s.displayedNotice(loaded.Proc, n).NotedText()
				return []byte(n.Title + n.TitleMark() + "\n\n" + text + "\n"), nil
			},
		})
	}

	return err
}

// archiveAttachments adds the readable attachments of one case to the archive. part returns the section for the
// attachments of a stage; the zero stage stands for the filing.
func (s *Service) archiveAttachments(
	ctx context.Context, loaded Loaded, list *Archive, part func(procedure.Stage) string,
) error {
	events, err := s.Reader.Events(ctx, loaded.Case.Number, 0, 0)
	if err != nil {
		return err
	}

	hidden, err := loaded.HiddenFields()
	if err != nil {
		return err
	}
	units := loaded.Who.Units()
	files, err := s.filterEventAttachments(ctx, loaded, events, hidden)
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
		for _, f := range pickAttachments(files, e.Files...) {
			paper := s.newArchiveFile(loaded, f)
			paper.What = text
			paper.At, paper.By = e.At, e.Actor
			paper.Private = isAttachmentHidden(f, loaded.withheldEventFiles(e, private), private)
			if f.Field != "" { // the name of its file may be that of a person
				paper.Label = fieldTitle(loaded.Proc, f.Field)
				paper.What = "「" + paper.Label + "」" + text
			}
			list.Add(part(stage), paper)
		}
	}

	return s.archiveWithdrawals(ctx, loaded, list, files)
}

// newArchiveFile returns the entry of an attachment, without how it came in.
func (s *Service) newArchiveFile(loaded Loaded, f record.Attachment) ArchiveFile {
	return ArchiveFile{
		Name: f.Name,
		Link: urlpath.API + "/attachments/" + url.PathEscape(f.ID),
		File: true,
		Case: loaded.Case.Number,
		Content: func(ctx context.Context) ([]byte, error) {
			r, err := s.Blobs.Open(ctx, f.SHA256)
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
func (s *Service) archiveModuleFiles(ctx context.Context, loaded Loaded, list *Archive) error {
	if add := s.ExtensionOf(loaded.Proc).Archive; add != nil {
		return add(ctx, loaded.Case, list)
	}
	return nil
}

// archiveChildCases adds a section for each child case that the user sees, with a link to it and its attachments.
func (s *Service) archiveChildCases(ctx context.Context, loaded Loaded, list *Archive) error {
	family, err := s.LoadFamily(ctx, loaded.Who.Scope, loaded.Case.Number)
	if err != nil || family == nil {
		return err
	}

	for _, c := range family.Children {
		of, err := s.LoadForReading(ctx, c.Number)
		if err != nil {
			return err
		}
		private, err := of.Proc.Private()
		if err != nil {
			return err
		}

		title := c.KindName + " " + c.Number
		list.Add(title, ArchiveFile{
			Name:             c.KindName,
			What:             cmp.Or(c.NotedResult(), "正在办理"),
			At:               c.StartedAt,
			Link:             CasePage(c.Number, ""),
			HasPrivateFields: len(private) > 0,
		})
		if err := s.archiveAttachments(ctx, of, list, func(procedure.Stage) string { return title }); err != nil {
			return err
		}
	}

	return nil
}
