// Package publicfiles withdraws a file that a case has published, and publishes its replacement. Neither passes through
// the workflow, so both take effect at once, also in a closed case and while the engine is down. An owed replacement is
// a duty.
//
// Begin with [Service.Withdraw]. A feature serves a public file only if [Follower.ApplyWithdrawals] returns it.
package publicfiles

import (
	"context"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// Follower says which files the public can download, once withdrawals and replacements are applied.
type Follower struct {
	attachments Attachments
	withdrawals Withdrawals
}

// Attachments reads the metadata of files.
type Attachments interface {
	LoadAttachments(ctx context.Context, ids []string) ([]record.Attachment, error)
}

// Withdrawals reads the withdrawals of the files that have some digests.
type Withdrawals interface {
	FileWithdrawals(ctx context.Context, digests []string) ([]record.FileWithdrawal, error)
}

// NewFollower returns a Follower.
func NewFollower(attachments Attachments, withdrawals Withdrawals) Follower {
	return Follower{attachments, withdrawals}
}

// PublishedFile is a file that a case has published, or that replaces such a file.
type PublishedFile struct {
	File        record.Attachment      `json:"file" doc:"the file"`
	Withdrawal  *record.FileWithdrawal `json:"withdrawal,omitempty" doc:"the withdrawal, if the file is not public any more"`
	Required    bool                   `json:"required,omitempty" doc:"whether the file has to be replaced if it is withdrawn"`
	HasOthers   bool                   `json:"has_others,omitempty" doc:"whether another file that was published with it is still public"`
	MayWithdraw bool                   `json:"may_withdraw,omitempty" doc:"whether the session may withdraw the file"`
	MayReplace  bool                   `json:"may_replace,omitempty" doc:"whether the session has to publish its replacement"`

	original    string // the id of the file that the case itself has published
	replacement *record.FileReplacement
}

// PublishedBy returns the replacement that has published the file, or nil for an original.
func (f PublishedFile) PublishedBy() *record.FileReplacement { return f.replacement }

// ApplyWithdrawals returns what the public gets of some published files: those that are not withdrawn, with the
// replacements of the others, and a Chinese sentence for each withdrawal. The sentences give no name and no reason.
func (s Follower) ApplyWithdrawals(
	ctx context.Context, published []record.Attachment,
) (files []record.Attachment, notes []string, _ error) {
	all, err := s.Follow(ctx, published)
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

// Follow returns some files with their withdrawals. A withdrawn file is followed by its replacements.
func (s Follower) Follow(ctx context.Context, files []record.Attachment) (all []PublishedFile, _ error) {
	if len(files) == 0 {
		return nil, nil
	}
	digests := slicex.Map(files, func(a record.Attachment) string { return a.SHA256 })
	withdrawals, err := s.withdrawals.FileWithdrawals(ctx, digests)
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
func (s Follower) followReplacements(ctx context.Context, of PublishedFile) ([]PublishedFile, error) {
	if of.Withdrawal == nil || of.Withdrawal.Replacement == nil {
		return nil, nil
	}
	files, err := s.attachments.LoadAttachments(ctx, of.Withdrawal.Replacement.Files)
	if err != nil {
		return nil, err
	}

	all, err := s.Follow(ctx, files)
	for i := range all {
		all[i].original = of.original
		if all[i].replacement == nil {
			all[i].replacement = of.Withdrawal.Replacement
		}
	}
	return all, err
}
