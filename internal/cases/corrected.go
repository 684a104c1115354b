package cases

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/record"
)

// A correction (更正) fixes a value that was entered by mistake, and may need other people's confirmation. Package
// corrections makes and assesses it. This file has what acting and reading need to know of one.

// Assessor replays the record of a case with changed values, where an answer to a task depends on that.
type Assessor interface {
	// Reassess adds to a, the answer that confirms the pending correction in the task t, what follows from that
	// correction now.
	Reassess(ctx context.Context, loaded Loaded, t record.Task, a *Prepared) error
	// FindBrokenRules returns the blocking findings that the rules of earlier entries raise because an answer to t
	// changes the form before to after, both as t sees them. It reads nothing if the answer only fills in its own
	// fields.
	FindBrokenRules(
		ctx context.Context, loaded Loaded, intake hook.Intake, t record.Task, before, after json.RawMessage,
	) ([]procedure.Finding, error)
}

// Recounts is what a module with paper ballots knows about correcting their count sheets.
type Recounts interface {
	// RecountProposer returns the actor as which the user may propose that, or the refusal.
	RecountProposer(ctx context.Context, c record.Case) (procedure.Actor, error)
	// RecountConfirmer returns the post that must confirm it for a ballot, or why that ballot cannot be reopened now.
	RecountConfirmer(ctx context.Context, c record.Case, ballot int) (procedure.Confirmer, error)
}

// CorrectedFieldsOf returns what the event that proposes or makes a correction is about.
func CorrectedFieldsOf(e procedure.Event) (c procedure.CorrectedFields) {
	_ = json.Unmarshal(e.Data, &c) // the store refuses an unreadable payload
	return c
}

// IsConfirming reports whether the user has an open task that decides on the pending correction of values.
func (loaded Loaded) IsConfirming() bool {
	if p := loaded.Case.Correction; p == nil || p.Task != "" {
		return false
	}
	return slices.ContainsFunc(loaded.Tasks, func(t record.Task) bool {
		isOpen := t.Stage == procedure.ConfirmationStage && t.Unfinished() && t.IsDeciding()
		return isOpen && loaded.HoldsTask(t) && loaded.checkTaskRecusal(t) == nil
	})
}

// AddedFiles returns the ids of the files that a proposal adds to fields of the form.
func (p CasePast) AddedFiles(proposal procedure.Event) (ids []string) {
	former := p.Proc.Attachments(p.Form)
	for _, paper := range p.Proc.Attachments(proposal.Fields) {
		if !slices.Contains(former, paper) {
			ids = append(ids, paper.ID)
		}
	}
	return ids
}

// isFileToConfirm reports whether a belongs to a correction that the user is asked to confirm.
func (s *Service) isFileToConfirm(ctx context.Context, loaded Loaded, a record.Attachment) (bool, error) {
	if !loaded.IsConfirming() {
		return false, nil
	}
	whole, err := s.LoadForReading(ctx, loaded.Case.Number) // loaded may lack the tasks of earlier entries
	if err != nil {
		return false, err
	}
	past, err := s.LoadPast(ctx, whole)
	if err != nil {
		return false, err
	}
	proposal := past.Stored[loaded.Case.Correction.Seq-1]
	return slices.Contains(proposal.Files, a.ID) || slices.Contains(past.AddedFiles(proposal), a.ID), nil
}

// proposalAsAct describes the confirmation task t as the second half of a two-person step, whose first half is the
// proposal of the pending correction.
func (loaded Loaded) proposalAsAct(t record.Task) twoPersonStep {
	step := access.Step{Title: t.Title, Case: t.Case, Unit: loaded.Case.Unit, Strictness: access.RefuseResets}
	return twoPersonStep{step: step, earlier: []record.Act{{User: loaded.Case.Correction.By.User, At: t.OpenedAt}}}
}

// proposersAsParties returns the people who have proposed a correction, and so cannot confirm it.
func proposersAsParties(by procedure.Actor) (parties []procedure.Party) {
	for _, user := range []string{by.User, by.For} {
		if user != "" {
			parties = append(parties, procedure.Party{User: user, Why: "提出了本次更正"})
		}
	}
	return parties
}

// followClosedCase lets the module of a case that has been corrected after its end update its copies.
func (s *Service) followClosedCase(ctx context.Context, c record.Case) error {
	if c.ResultNote == "" {
		return nil
	}
	loaded, err := s.LoadForReading(ctx, c.Number)
	if err != nil {
		return err
	}
	if follow := s.ExtensionOf(loaded.Proc).FollowClosed; follow != nil {
		return follow(ctx, c)
	}
	return nil
}

// markWrongFiles marks, in place, the names of the files that a correction of the case has declared wrong.
func (s *Service) markWrongFiles(ctx context.Context, number string, files []record.Attachment) error {
	if len(files) == 0 {
		return nil
	}

	events, err := s.Reader.RareEvents(ctx, number)
	if err != nil {
		return err
	}

	for _, e := range events {
		opinion, _ := e.AsCorrectedOpinion()
		for i, f := range files {
			if slices.Contains(opinion.WrongFiles, f.ID) {
				files[i].Name = "（误传）" + f.Name
			}
		}
	}

	return nil
}

// DescribeChanges returns the values in which two forms differ, without the hidden fields, rows and names; never nil.
func (loaded Loaded) DescribeChanges(before, after json.RawMessage, hidden []string) []procedure.ChangedValue {
	if len(after) == 0 { // an answer without a form
		return []procedure.ChangedValue{}
	}
	units := loaded.Who.Units()
	before, _ = loaded.withOwnRows(withoutNames(before, loaded.Withheld.Names), hidden) // stored forms are valid JSON
	after, _ = loaded.withOwnRows(withoutNames(after, loaded.Withheld.Names), hidden)
	changes := loaded.Proc.DescribeChanges(before, after, func(code string) string {
		return cmp.Or(units[code].Name, code)
	})
	return append([]procedure.ChangedValue{}, changes...)
}

// SeatingOfConfirmers returns the rules for choosing those who confirm what by has proposed. He is not among them.
func (s *Service) SeatingOfConfirmers(loaded Loaded, by procedure.Actor) procedure.Seating {
	seating := s.newSeating(loaded, procedure.ConfirmationStage, s.People)
	seating.Recusal.Parties = append(seating.Recusal.Parties, proposersAsParties(by)...)
	seating.Above = procedure.Seat{}
	return seating
}

// FindConfirmerAbove returns the nearest post above post in which somebody can confirm what by has proposed. In its own
// unit that is the head, and elsewhere the superior of the stage, if that is not empty. Without any it returns a
// placeholder, whose task raises an incident.
func (s *Service) FindConfirmerAbove(
	ctx context.Context, loaded Loaded, by procedure.Actor, post procedure.Holder, stage string,
) (procedure.Holder, error) {
	seating := s.SeatingOfConfirmers(loaded, by)
	at, _ := loaded.Proc.Stage(stage)
	seating.Above = at.EscalateTo
	level := post.Role.Level()
	hasOwnHead := level == procedure.Street || level == procedure.Department
	if hasOwnHead && post.Role != procedure.HeadAt(level) {
		seating.Above = procedure.Seat{Role: procedure.HeadAt(level), Where: procedure.AtTarget}
	}
	above, err := seating.FindSubstitute(ctx, post, nil)
	if above == nil {
		return procedure.NoPost(loaded.Case.District, procedure.GovernmentOffice), err
	}
	return *above, err
}

// addReassessment assesses the pending correction again for the answer in a, if that confirms it. The case may have
// moved on since the proposal.
func (s *Service) addReassessment(ctx context.Context, loaded Loaded, t record.Task, a *Prepared) error {
	pending := loaded.Case.Correction
	confirms := a.Command.Action == procedure.ActAnswer && a.Command.Answer != procedure.Object
	if pending == nil || pending.Task != "" || t.Stage != procedure.ConfirmationStage || !t.IsDeciding() ||
		!confirms {
		return nil
	}
	return s.Assessor.Reassess(ctx, loaded, t, a)
}
