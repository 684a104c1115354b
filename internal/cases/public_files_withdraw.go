package cases

import (
	"context"
	"errors"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// This file withdraws a public file, and publishes its replacement. Neither passes through the workflow, so both take
// effect at once, also in a closed case and while the engine is down. An owed replacement is a duty.

// replacementWorkdays is how soon a replacement is expected. It is no legal deadline.
const replacementWorkdays = 2

// PublicFiles returns the files that a case has published, with what the user may do with each.
func (s *Service) PublicFiles(ctx context.Context, number string) ([]PublishedFile, error) {
	_, files, err := s.loadPublicFilesForUser(ctx, number)
	return files, err
}

// loadPublicFilesForUser returns the result of PublicFiles and, unless that is empty, the record of the case.
func (s *Service) loadPublicFilesForUser(ctx context.Context, number string) (casePast, []PublishedFile, error) {
	loaded, err := s.LoadForReading(ctx, number)
	if err != nil {
		return casePast{}, nil, err
	}
	files, err := s.loadPublicFiles(ctx, loaded.Case)
	if err != nil || len(files) == 0 {
		return casePast{}, files, err
	}

	past, err := s.loadPast(ctx, loaded)
	if err != nil {
		return past, nil, err
	}
	for i, f := range files {
		_, mayWithdraw := past.withdrawerOf(f)
		files[i].MayWithdraw = mayWithdraw && f.Withdrawal == nil
		_, files[i].MayReplace = f.replacerAs(loaded.Who, loaded.Case)
	}
	return past, files, nil
}

// findPublicFile returns the result of loadPublicFilesForUser for one file.
func (s *Service) findPublicFile(ctx context.Context, number, id string) (casePast, PublishedFile, error) {
	past, files, err := s.loadPublicFilesForUser(ctx, number)
	file, found := slicex.Find(files, func(f PublishedFile) bool { return f.File.ID == id })
	if err == nil && !found {
		err = procedure.Errorf(procedure.NotFound, record.CodeAttachment, "该文件未在本办件中公开。")
	}
	return past, file, err
}

// findPublishingEntry returns the last answer that has brought a public file or its original, or else the filing.
func (p casePast) findPublishingEntry(f PublishedFile) entry {
	for _, answer := range slices.Backward(p.progress.Answers) {
		if slices.Contains(answer.Files, f.original) {
			return entry{Event: answer.Event, task: p.findTask(answer.Task), isOpinion: true}
		}
	}
	return p.entries[0]
}

// withdrawerOf returns the actor as which the user may withdraw a file. He may if his post has published it, or may
// correct anything that was entered in the case.
func (p casePast) withdrawerOf(f PublishedFile) (procedure.Actor, bool) {
	for _, e := range slices.Concat([]entry{p.findPublishingEntry(f)}, p.entries, p.answersWithOpinions()) {
		if by, no := p.correctorOf(e, ""); no == nil {
			return by, true
		}
	}
	return procedure.Actor{}, false
}

// isOwedIn reports whether a case has to publish a replacement of the file.
func (f PublishedFile) isOwedIn(c record.Case) bool {
	return f.Required && f.Withdrawal != nil && f.Withdrawal.IsOwed() && f.Withdrawal.Case == c.Number
}

// replacerAs returns the actor as which a user may replace the file in a case.
func (f PublishedFile) replacerAs(who *access.Principal, c record.Case) (procedure.Actor, bool) {
	if !f.isOwedIn(c) {
		return procedure.Actor{}, false
	}
	post := *f.Withdrawal.Replacer
	post.Unit = record.Tree(who.Units()).Successor(post.Unit)
	return who.ActorFor(post, c.Kind)
}

// WithdrawFile takes a file off the public pages. If the law requires the file, the post that has published it owes a
// replacement, and its superior is told.
func (s *Service) WithdrawFile(ctx context.Context, number, id, reason string) (w record.FileWithdrawal, _ error) {
	past, file, err := s.findPublicFile(ctx, number, id)
	if err != nil {
		return w, err
	}
	by, may := past.withdrawerOf(file)
	if !may {
		return w, procedure.Errorf(procedure.Forbidden, "file.not_yours",
			"公开文件须由公开该文件或在本办件中填写过内容的岗位撤下，请告知对方。")
	}

	w = record.FileWithdrawal{
		Case:   number,
		File:   file.File,
		Reason: strings.TrimSpace(reason),
		By:     by,
		At:     s.Clock.Now(),
	}
	if w.Reason == "" {
		return w, procedure.Invalidf("file.reason", "请写明撤下的理由。")
	}

	if file.Required {
		filer := procedure.Holder{Unit: past.Case.Unit, Role: past.Case.InitiatorRole}
		w.Replacer = new(append(past.ownersOf(past.findPublishingEntry(file)), filer)[0])
	}
	superior, err := s.findReplacerSuperior(ctx, past.Case, w)
	if err != nil {
		return w, err
	}
	return w, s.Commands.AddFileWithdrawal(record.ActingAs(ctx, by), past.Case, w, superior)
}

// ReplaceFile publishes new uploads in place of a withdrawn file. Without any, it records that the files which are
// still public are complete.
func (s *Service) ReplaceFile(ctx context.Context, number, id string, ids []string) (w record.FileWithdrawal, _ error) {
	past, file, err := s.findPublicFile(ctx, number, id)
	if err != nil {
		return w, err
	}

	by, may := file.replacerAs(past.Who, past.Case)
	switch {
	case !file.isOwedIn(past.Case):
		return w, procedure.Conflictf("file.not_owed", "该文件无需补发，或已补发。")
	case !may:
		return w, procedure.Errorf(procedure.Forbidden, "file.not_yours", "请由公开该文件的岗位补发。")
	case len(ids) == 0 && !file.HasOthers:
		return w, procedure.Invalidf("attachment.required", "该文件依法应当公开，请上传替代文件。")
	}
	if err := s.requireNewUploads(ctx, ids); err != nil {
		return w, err
	}

	w = *file.Withdrawal
	w.Replacement = &record.FileReplacement{Files: record.AppendOnce(nil, ids...), By: by, At: s.Clock.Now()}
	superior, err := s.findReplacerSuperior(ctx, past.Case, w)
	if err != nil {
		return w, err
	}
	return w, s.Commands.AddFileReplacement(record.ActingAs(ctx, by), past.Case, w, superior)
}

// requireNewUploads refuses a file that is not the user's, is in a case already, or is the copy of a withdrawn one.
func (s *Service) requireNewUploads(ctx context.Context, ids []string) error {
	uploads, err := s.UsableFiles(ctx, ids)
	if err != nil {
		return err
	}

	files, err := s.followWithdrawals(ctx, uploads)
	if slices.ContainsFunc(files, func(f PublishedFile) bool { return f.File.Case != "" || f.Withdrawal != nil }) {
		return procedure.Conflictf(record.CodeAttached, "替代文件须重新上传，不能使用办件中已有的文件。")
	}
	return err
}

// findReplacerSuperior returns the superior of the post that has to replace a withdrawn file, or zero if there is none.
func (s *Service) findReplacerSuperior(
	ctx context.Context, c record.Case, w record.FileWithdrawal,
) (procedure.Holder, error) {
	if w.Replacer == nil {
		return procedure.Holder{}, nil
	}
	duties := []awaited.Duty{newReplacementDuty(c, w)}
	err := s.Lists.PlanDuties(ctx, duties, s.Clock.Today())
	return duties[0].Superior, each.IgnoreBadItems(err)
}

// ReplacementSource derives the duties to replace withdrawn files.
func (s *Service) ReplacementSource() awaited.DutySource {
	return awaited.DutySource{
		List: func(ctx context.Context, _ awaited.DutyFilter) ([]awaited.Duty, error) {
			return s.listOwedReplacements(ctx, func(record.Case) bool { return true })
		},
		OfCase: func(ctx context.Context, c record.Case) ([]awaited.Duty, error) {
			return s.listOwedReplacements(ctx, func(o record.Case) bool { return o.Number == c.Number })
		},
	}
}

// listOwedReplacements returns a duty for each replacement that a wanted case owes.
func (s *Service) listOwedReplacements(ctx context.Context, isWanted func(record.Case) bool) ([]awaited.Duty, error) {
	owing, unread := s.Lists.CasesOwingFiles(ctx)
	if err := each.IgnoreBadItems(unread); err != nil {
		return nil, err
	}

	derive := func(c record.Case) (duties []awaited.Duty, _ error) {
		cal, err := s.Reader.Calendar(ctx, "")
		if err != nil {
			return nil, err
		}

		files, err := s.loadPublicFiles(ctx, c)
		for _, f := range files {
			if f.isOwedIn(c) {
				duty := newReplacementDuty(c, *f.Withdrawal)
				duty.Day, _ = cal.AddWorkdays(calendar.DateOf(duty.Since), replacementWorkdays)
				duties = append(duties, duty)
			}
		}
		return duties, err
	}
	duties, failure := each.Collect(ctx, slicex.Filter(owing, isWanted), awaited.NameCase, derive)
	return duties, errors.Join(unread, failure)
}

func newReplacementDuty(c record.Case, w record.FileWithdrawal) awaited.Duty {
	return awaited.Duty{
		Key:     "file/" + w.File.ID,
		Title:   "补发公开文件",
		Case:    c,
		Page:    CasePage(c.Number, "?tab=files"),
		Holders: []procedure.Holder{*w.Replacer},
		Author:  w.By.User,
		Since:   w.At,
	}
}
