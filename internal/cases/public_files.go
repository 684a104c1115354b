package cases

import (
	"context"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// This file says which files of a case the public can download, once withdrawals and replacements are applied. A
// feature serves a public file only if Service.ApplyWithdrawals returns it.

// Publication is a group of attachments that a case has published together: see Extension.Publications.
type Publication struct {
	Files []record.Attachment
	// IsRequired says that the law requires them in public, so that a withdrawn one has to be replaced.
	IsRequired bool
}

// PublishedFile is a file that a case has published, or that replaces such a file.
type PublishedFile struct {
	File        record.Attachment      `json:"file" doc:"the file"`
	Withdrawal  *record.FileWithdrawal `json:"withdrawal,omitempty" doc:"the withdrawal, if the file is not public any more"`
	Required    bool                   `json:"required,omitempty" doc:"whether the file has to be replaced if it is withdrawn"`
	HasOthers   bool                   `json:"has_others,omitempty" doc:"whether another file that was published with it is still public"`
	MayWithdraw bool                   `json:"may_withdraw,omitempty" doc:"whether the session may withdraw the file"`
	MayReplace  bool                   `json:"may_replace,omitempty" doc:"whether the session has to publish its replacement"`

	original    string                  // the id of the file that the case itself has published
	replacement *record.FileReplacement // the one that has published it; nil for an original
}

// ApplyWithdrawals returns what the public gets of some published files: those that are not withdrawn, with the
// replacements of the others, and a Chinese sentence for each withdrawal. The sentences give no name and no reason.
func (s *Service) ApplyWithdrawals(
	ctx context.Context, published []record.Attachment,
) (files []record.Attachment, notes []string, _ error) {
	all, err := s.followWithdrawals(ctx, published)
	for _, f := range all {
		if f.Withdrawal == nil {
			files = append(files, f.File)
		} else {
			notes = append(notes, describeWithdrawal(*f.Withdrawal))
		}
	}
	return files, notes, err
}

func describeWithdrawal(w record.FileWithdrawal) string {
	format := func(t time.Time) string {
		return procedure.WithoutWeekdays(calendar.DateOf(t).Long()) + t.In(calendar.Zone).Format(" 15:04")
	}

	note := "一份文件已于 " + format(w.At) + " 撤下"
	if w.Replacement != nil && len(w.Replacement.Files) > 0 {
		note += "，替代文件于 " + format(w.Replacement.At) + " 公开"
	}
	return note + "。"
}

// followWithdrawals returns some files with their withdrawals. A withdrawn file is followed by its replacements.
func (s *Service) followWithdrawals(ctx context.Context, files []record.Attachment) (all []PublishedFile, _ error) {
	if len(files) == 0 {
		return nil, nil
	}
	digests := slicex.Map(files, func(a record.Attachment) string { return a.SHA256 })
	withdrawals, err := s.Reader.FileWithdrawals(ctx, digests)
	if err != nil {
		return nil, err
	}

	for _, file := range files {
		public := PublishedFile{File: file, original: file.ID}
		if i := slices.IndexFunc(withdrawals, func(w record.FileWithdrawal) bool { return w.Covers(file) }); i >= 0 {
			public.Withdrawal = &withdrawals[i]
		}

		replacements, err := s.followReplacements(ctx, public)
		if err != nil {
			return nil, err
		}
		all = append(append(all, public), replacements...)
	}
	return all, nil
}

// followReplacements returns the files that have replaced a file, directly or not.
func (s *Service) followReplacements(ctx context.Context, of PublishedFile) ([]PublishedFile, error) {
	if of.Withdrawal == nil || of.Withdrawal.Replacement == nil {
		return nil, nil
	}
	files, err := s.LoadAttachments(ctx, of.Withdrawal.Replacement.Files)
	if err != nil {
		return nil, err
	}

	all, err := s.followWithdrawals(ctx, files)
	for i := range all {
		all[i].original = of.original
		if all[i].replacement == nil {
			all[i].replacement = of.Withdrawal.Replacement
		}
	}
	return all, err
}

// loadPublicFiles returns each file that a case has published once, with its withdrawal and replacements.
func (s *Service) loadPublicFiles(ctx context.Context, c record.Case) ([]PublishedFile, error) {
	all := []PublishedFile{}
	p, _ := s.Procedure(c.Kind)
	list := s.ExtensionOf(p).Publications
	if list == nil {
		return all, nil
	}
	publications, err := list(ctx, c)
	if err != nil {
		return nil, err
	}

	for _, publication := range publications {
		files, err := s.followWithdrawals(ctx, publication.Files)
		if err != nil {
			return nil, err
		}

		for _, f := range files {
			f.Required = publication.IsRequired && !c.WasInterrupted()
			f.HasOthers = slices.ContainsFunc(files, func(o PublishedFile) bool {
				return o.Withdrawal == nil && o.File.ID != f.File.ID
			})
			if !slices.ContainsFunc(all, func(o PublishedFile) bool { return o.File.ID == f.File.ID }) {
				all = append(all, f)
			}
		}
	}
	return all, nil
}

// archiveWithdrawals adds to the archive the withdrawals of some files of a case, and their replacements.
func (s *Service) archiveWithdrawals(
	ctx context.Context, loaded Loaded, list *Archive, files []record.Attachment,
) error {
	if s.ExtensionOf(loaded.Proc).Publications == nil {
		return nil
	}

	const part = "公开文件的撤下和补发"
	all, err := s.followWithdrawals(ctx, files)
	for _, f := range all {
		if r := f.replacement; r != nil {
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
