package purchases

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"gongzhi/internal/procedure"
)

// This file interprets the tasks and answers that earlier releases stored, which lack some of today's fields.

// RequiredUpload reports whether a stage's last task up to the event at, ignoring added signers, required an
// attachment. Earlier releases generated no documents, so that attachment is the stage's document.
func RequiredUpload(h procedure.History, stage string, at procedure.Moment) bool {
	for _, task := range slices.Backward(h.Tasks) {
		if task.Index <= at.Index && task.Stage == stage && task.Added == "" {
			return len(task.Options) > 0 && task.Options[0].Attachment
		}
	}
	return false
}

// privateRequest is the text with which the releases b10c125 and de3fe92 asked for an opinion on a service. It does
// not say that the opinion is published.
const privateRequest = "听取服务对象的意见，评价服务"

// WasAskedForPublication reports whether an opinion answers a task that has said that it will be published.
func WasAskedForPublication(h procedure.History, a procedure.TaskAnswer) bool {
	return slices.ContainsFunc(h.Tasks, func(t procedure.OpenedTask) bool {
		return t.Task == a.Task && t.Does != privateRequest
	})
}

var firstNumber = regexp.MustCompile(`\d+`)

// OrdinalOf returns the place or the part that a task is about, or 0. Earlier releases stated it only as the first
// number of the subject.
func OrdinalOf(t procedure.Opened) int {
	stated, _ := strconv.Atoi(firstNumber.FindString(t.Subject)) // a subject without a number states 0
	return cmp.Or(t.Ordinal, stated)
}

// isQuotedBy reports whether an answer of an earlier release, which covers no keys, has recorded c. Its note then
// contains c's Text, or its Reference if the answer is later than the entry: an earlier answer may refer to a voided
// registration under the same number.
func (c BookRestatement) isQuotedBy(a procedure.TaskAnswer) bool {
	return len(a.Covers) == 0 &&
		(strings.Contains(a.Note, c.Text) || (a.At.After(c.At) && strings.Contains(a.Note, c.Reference)))
}
