package record

import (
	"time"

	"gongzhi/internal/procedure"
)

// FileWithdrawal records that a file was taken off the public pages. It also holds for the copies of the file, such as
// those in the lots of a purchase.
type FileWithdrawal struct {
	Case        string            `json:"case" doc:"the number of the case in which the file was withdrawn"`
	File        Attachment        `json:"file" doc:"the withdrawn file, which stays in its case"`
	Reason      string            `json:"reason" doc:"the reason for the withdrawal, which is not public"`
	By          procedure.Actor   `json:"by" doc:"the person who withdrew the file"`
	At          time.Time         `json:"at" doc:"the time of the withdrawal"`
	Replacer    *procedure.Holder `json:"replacer,omitempty" doc:"the post that has to publish a replacement, if the file is required"`
	Replacement *FileReplacement  `json:"replacement,omitempty" doc:"the replacement, once it is recorded"`
}

// FileReplacement records what was published in place of a withdrawn file.
type FileReplacement struct {
	Files []string        `json:"files,omitempty" doc:"the ids of the new files; absent if the remaining files were declared complete"`
	By    procedure.Actor `json:"by" doc:"the person who recorded the replacement"`
	At    time.Time       `json:"at" doc:"the time of the replacement"`
}

// Covers reports whether a is the withdrawn file or a copy of it.
func (w FileWithdrawal) Covers(a Attachment) bool {
	return a.SHA256 == w.File.SHA256 && a.At.Equal(w.File.At)
}

// IsOwed reports whether a replacement has yet to be published.
func (w FileWithdrawal) IsOwed() bool { return w.Replacer != nil && w.Replacement == nil }
