package cases

import (
	"context"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// Publication is a group of attachments that a case has published together: see Extension.Publications.
type Publication struct {
	Files []record.Attachment
	// IsRequired says that the law requires them in public, so that a withdrawn one has to be replaced.
	IsRequired bool
}

// Publishers knows who has published the files of a case. Its methods take the id of a file that the case itself has
// published, and not that of a replacement.
type Publishers struct{ past CasePast }

// LoadPublishers reads the record of a case to find who has published its files.
func (s *Service) LoadPublishers(ctx context.Context, loaded Loaded) (Publishers, error) {
	past, err := s.LoadPast(ctx, loaded)
	return Publishers{past}, err
}

// findEntry returns the last answer that has brought a file, or else the filing.
func (p Publishers) findEntry(file string) Entry {
	for _, answer := range slices.Backward(p.past.Progress.Answers) {
		if slices.Contains(answer.Files, file) {
			return Entry{Event: answer.Event, Task: p.past.FindTask(answer.Task), IsOpinion: true}
		}
	}
	return p.past.Entries[0]
}

// WithdrawerOf returns the actor as which the user may withdraw a file. He may if his post has published it, or may
// correct anything that was entered in the case.
func (p Publishers) WithdrawerOf(file string) (procedure.Actor, bool) {
	for _, e := range slices.Concat([]Entry{p.findEntry(file)}, p.past.Entries, p.past.AnswersWithOpinions()) {
		if by, no := p.past.CorrectorOf(e, ""); no == nil {
			return by, true
		}
	}
	return procedure.Actor{}, false
}

// PostOf returns the post that has published a file, or else the filer's.
func (p Publishers) PostOf(file string) procedure.Holder {
	filer := procedure.Holder{Unit: p.past.Case.Unit, Role: p.past.Case.InitiatorRole}
	return append(p.past.OwnersOf(p.findEntry(file)), filer)[0]
}
