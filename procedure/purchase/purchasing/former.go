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
