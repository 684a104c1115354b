package purchasing

import (
	"slices"

	"gongzhi/procedure"
)

// RequiredUpload reports whether a stage's last task up to the event at, ignoring added signers, required an attachment. Earlier
// releases generated no documents, so that attachment is the stage's document.
func RequiredUpload(h procedure.History, stage string, at procedure.Moment) bool {
	for _, task := range slices.Backward(h.Tasks) {
		if task.Index <= at.Index && task.Stage == stage && task.Added == "" {
			return len(task.Options) > 0 && task.Options[0].Attachment
		}
	}
	return false
}

// WasAskedInPrivate reports whether an opinion answers a task of a release that did not say that opinions are published.
// Those releases recorded no lane with a task.
func WasAskedInPrivate(h procedure.History, a procedure.TaskAnswer) bool {
	return slices.ContainsFunc(h.Tasks, func(t procedure.OpenedTask) bool { return t.Task == a.Task && t.Lane == "" })
}
