package publicfiles

import (
	"context"
	"errors"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/clock"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// Service withdraws and replaces public files.
type Service struct {
	Follower  Follower
	Cases     Cases
	Calendars Calendars
	Lists     Lists
	Writer    Writer
	Clock     clock.Clock
}

// Cases is what the package needs of the case service.
type Cases interface {
	ExtensionOf(p procedure.Procedure) cases.Extension
	LoadForReading(ctx context.Context, number string) (cases.Loaded, error)
	LoadPublishers(ctx context.Context, loaded cases.Loaded) (cases.Publishers, error)
	Procedure(kind procedure.Kind) (procedure.Procedure, bool)
	UsableFiles(ctx context.Context, ids []string) ([]record.Attachment, error)
}

// Calendars reads the calendar of working days.
type Calendars interface {
	Calendar(ctx context.Context, version string) (*calendar.Calendar, error)
}

// Lists finds the owed replacements, and the superiors of those who owe them.
type Lists interface {
	CasesOwingFiles(ctx context.Context) ([]record.Case, error)
	PlanDuties(ctx context.Context, duties []awaited.Duty, day string) error
}

// Writer stores withdrawals and replacements.
type Writer interface {
	AddFileWithdrawal(ctx context.Context, c record.Case, w record.FileWithdrawal, superior procedure.Holder) error
	AddFileReplacement(ctx context.Context, c record.Case, w record.FileWithdrawal, superior procedure.Holder) error
}

// publishingCase is a case with those who have published its files.
type publishingCase struct {
	cases.Loaded
	publishers cases.Publishers
}

// replacementWorkdays is how soon a replacement is expected. It is no legal deadline.
const replacementWorkdays = 2

// List returns the files that a case has published, with what the user may do with each.
func (s Service) List(ctx context.Context, number string) ([]PublishedFile, error) {
	_, files, err := s.loadPublicFilesForUser(ctx, number)
	return files, err
}

// loadPublicFiles returns each file that a case has published once, with its withdrawal and replacements.
func (s Service) loadPublicFiles(ctx context.Context, c record.Case) ([]PublishedFile, error) {
	all := []PublishedFile{}
	p, _ := s.Cases.Procedure(c.Kind)
	list := s.Cases.ExtensionOf(p).Publications
	if list == nil {
		return all, nil
	}
	publications, err := list(ctx, c)
	if err != nil {
		return nil, err
	}

	for _, publication := range publications {
		files, err := s.Follower.Follow(ctx, publication.Files)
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

// loadPublicFilesForUser returns the result of List and, unless that is empty, the case.
func (s Service) loadPublicFilesForUser(ctx context.Context, number string) (publishingCase, []PublishedFile, error) {
	loaded, err := s.Cases.LoadForReading(ctx, number)
	if err != nil {
		return publishingCase{}, nil, err
	}
	files, err := s.loadPublicFiles(ctx, loaded.Case)
	if err != nil || len(files) == 0 {
		return publishingCase{}, files, err
	}

	kase := publishingCase{Loaded: loaded}
	if kase.publishers, err = s.Cases.LoadPublishers(ctx, loaded); err != nil {
		return kase, nil, err
	}
	for i, f := range files {
		_, mayWithdraw := kase.publishers.WithdrawerOf(f.original)
		files[i].MayWithdraw = mayWithdraw && f.Withdrawal == nil
		_, files[i].MayReplace = f.replacerAs(loaded.Who, loaded.Case)
	}
	return kase, files, nil
}

// findPublicFile returns the result of loadPublicFilesForUser for one file.
func (s Service) findPublicFile(ctx context.Context, number, id string) (publishingCase, PublishedFile, error) {
	kase, files, err := s.loadPublicFilesForUser(ctx, number)
	file, found := slicex.Find(files, func(f PublishedFile) bool { return f.File.ID == id })
	if err == nil && !found {
		err = procedure.Errorf(procedure.NotFound, record.CodeAttachment, "该文件未在本办件中公开。")
	}
	return kase, file, err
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

// Withdraw takes a file off the public pages. If the law requires the file, the post that has published it owes a
// replacement, and its superior is told.
func (s Service) Withdraw(ctx context.Context, number, id, reason string) (w record.FileWithdrawal, _ error) {
	kase, file, err := s.findPublicFile(ctx, number, id)
	if err != nil {
		return w, err
	}
	by, may := kase.publishers.WithdrawerOf(file.original)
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
		w.Replacer = new(kase.publishers.PostOf(file.original))
	}
	superior, err := s.findReplacerSuperior(ctx, kase.Case, w)
	if err != nil {
		return w, err
	}
	return w, s.Writer.AddFileWithdrawal(record.ActingAs(ctx, by), kase.Case, w, superior)
}

// Replace publishes new uploads in place of a withdrawn file. Without any, it records that the files which are
// still public are complete.
func (s Service) Replace(ctx context.Context, number, id string, ids []string) (w record.FileWithdrawal, _ error) {
	kase, file, err := s.findPublicFile(ctx, number, id)
	if err != nil {
		return w, err
	}

	by, may := file.replacerAs(kase.Who, kase.Case)
	switch {
	case !file.isOwedIn(kase.Case):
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
	superior, err := s.findReplacerSuperior(ctx, kase.Case, w)
	if err != nil {
		return w, err
	}
	return w, s.Writer.AddFileReplacement(record.ActingAs(ctx, by), kase.Case, w, superior)
}

// requireNewUploads refuses a file that is not the user's, is in a case already, or is the copy of a withdrawn one.
func (s Service) requireNewUploads(ctx context.Context, ids []string) error {
	uploads, err := s.Cases.UsableFiles(ctx, ids)
	if err != nil {
		return err
	}

	files, err := s.Follower.Follow(ctx, uploads)
	if slices.ContainsFunc(files, func(f PublishedFile) bool { return f.File.Case != "" || f.Withdrawal != nil }) {
		return procedure.Conflictf(record.CodeAttached, "替代文件须重新上传，不能使用办件中已有的文件。")
	}
	return err
}

// findReplacerSuperior returns the superior of the post that has to replace a withdrawn file, or zero if there is none.
func (s Service) findReplacerSuperior(
	ctx context.Context, c record.Case, w record.FileWithdrawal,
) (procedure.Holder, error) {
	if w.Replacer == nil {
		return procedure.Holder{}, nil
	}
	duties := []awaited.Duty{newReplacementDuty(c, w)}
	err := s.Lists.PlanDuties(ctx, duties, s.Clock.Today())
	return duties[0].Superior, each.IgnoreBadItems(err)
}

// Source derives the duties to replace withdrawn files.
func (s Service) Source() awaited.DutySource {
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
func (s Service) listOwedReplacements(ctx context.Context, isWanted func(record.Case) bool) ([]awaited.Duty, error) {
	owing, unread := s.Lists.CasesOwingFiles(ctx)
	if err := each.IgnoreBadItems(unread); err != nil {
		return nil, err
	}

	derive := func(c record.Case) (duties []awaited.Duty, _ error) {
		cal, err := s.Calendars.Calendar(ctx, "")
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
		Page:    cases.CasePage(c.Number, "?tab=files"),
		Holders: []procedure.Holder{*w.Replacer},
		Author:  w.By.User,
		Since:   w.At,
	}
}
