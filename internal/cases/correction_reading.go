package cases

import (
	"context"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// Whoever is asked to confirm a correction must see what it changes. While that task is open, this file lets them
// read the changed values and the correction's files, even private ones. The rest of a private field stays hidden.

// isConfirming reports whether the user has an open task that decides on the pending correction of values.
func (loaded Loaded) isConfirming() bool {
	if p := loaded.Case.Correction; p == nil || p.Task != "" {
		return false
	}
	return slices.ContainsFunc(loaded.Tasks, func(t record.Task) bool {
		isOpen := t.Stage == procedure.ConfirmationStage && t.Unfinished() && isDecidingTask(t)
		return isOpen && loaded.HoldsTask(t) && loaded.checkTaskRecusal(t) == nil
	})
}

// withoutCorrected returns the hidden fields that a proposal does not change.
func withoutCorrected(hidden []string, proposal procedure.Event) []string {
	changed := correctedFieldsOf(proposal).Fields
	return slices.DeleteFunc(slices.Clone(hidden), func(field string) bool { return slices.Contains(changed, field) })
}

// previewForConfirmer returns what follows now from the pending proposal, or nil if the user is not
// asked to confirm it.
func (s *Service) previewForConfirmer(
	ctx context.Context, past casePast, proposal procedure.Event,
) (*CorrectionPreview, error) {
	if !past.isConfirming() {
		return nil, nil
	}
	impact, err := s.reassess(ctx, past, proposal, past.Case.Correction.By)
	if err != nil {
		return previewRefusal(err)
	}
	return s.previewImpact(ctx, past.Loaded, impact, past.hidden)
}

// addedFiles returns the ids of the files that a proposal adds to fields of the form.
func (p casePast) addedFiles(proposal procedure.Event) (ids []string) {
	former := p.Proc.Attachments(p.form)
	for _, paper := range p.Proc.Attachments(proposal.Fields) {
		if !slices.Contains(former, paper) {
			ids = append(ids, paper.ID)
		}
	}
	return ids
}

// isFileToConfirm reports whether a belongs to a correction that the user is asked to confirm.
func (s *Service) isFileToConfirm(ctx context.Context, loaded Loaded, a record.Attachment) (bool, error) {
	if !loaded.isConfirming() {
		return false, nil
	}
	whole, err := s.LoadForReading(ctx, loaded.Case.Number) // loaded may lack the tasks of earlier entries
	if err != nil {
		return false, err
	}
	past, err := s.loadPast(ctx, whole)
	if err != nil {
		return false, err
	}
	proposal := past.stored[loaded.Case.Correction.Seq-1]
	return slices.Contains(proposal.Files, a.ID) || slices.Contains(past.addedFiles(proposal), a.ID), nil
}
