package cases

import (
	"context"
	"slices"

	"gongzhi/internal/cases/invoices"
	"gongzhi/internal/payments/money"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/record"
)

// Validating a form can raise warnings, which do not block its submission. This file stores them for the people who
// review the case, validates the application again while it is being reviewed, and chooses the warnings for a task.

// warningsToStore returns the warnings in found that may be stored for reviewers; never nil. All who see the case read
// them unencrypted, so it drops those that may quote a private field. For a definition with any private field it drops
// all, because each may quote any field. The exception is flow.CodeUnlisted, which quotes no value, and which only the
// readers of its field get. A doubt quotes no private field, and is always kept.
func warningsToStore(p procedure.Procedure, found []procedure.Finding) []procedure.Finding {
	kept := []procedure.Finding{}
	private, err := p.Private()
	if err != nil {
		return kept
	}
	for _, f := range found {
		field := f.RootField()
		_, isPrivate := private[field]
		mayQuote := isPrivate || (len(private) > 0 && (field == "" || p.Definition != ""))
		if f.Level == procedure.Warn && (!mayQuote || f.Doubt || f.Code == flow.CodeUnlisted) {
			kept = append(kept, procedure.Finding{
				Level:     f.Level,
				Code:      f.Code,
				Field:     f.Field,
				Message:   f.Message,
				Doubt:     f.Doubt,
				Irregular: f.Irregular,
			})
		}
	}
	return kept
}

// loadWarnings returns the warnings of the applicant's last version of the form, and the findings of a recheck
// of the open tasks.
func (s *Service) loadWarnings(ctx context.Context, loaded Loaded, filing record.Filing) ([]procedure.Finding, error) {
	warnings, err := s.Reader.CommandWarnings(ctx, loaded.lastApplicationCommand(filing))
	if err != nil {
		return nil, err
	}

	if loaded.isDecidedByMeeting() {
		warnings = slices.DeleteFunc(slices.Clone(warnings), func(f procedure.Finding) bool {
			return slices.Contains(loaded.Secretariat.Settles, f.Code)
		})
	}

	for _, t := range loaded.Tasks {
		found, err := s.recheck(ctx, t)
		if err != nil {
			return nil, err
		}
		for _, f := range found {
			f.Level = procedure.Warn
			warnings = record.AppendOnce(warnings, f)
		}
	}

	return warnings, nil
}

// recheck returns the findings of Intake.Recheck on the stored application at t's stage; nil if t has ended or the
// intake has no Recheck.
func (s *Service) recheck(ctx context.Context, t record.Task) (procedure.Findings, error) {
	recheck := s.Intakes[t.Kind].Recheck
	if recheck == nil || !t.Unfinished() {
		return nil, nil
	}
	return recheck(ctx, t.Case, t.Stage)
}

// recheckApproval refuses an Agree answer if validating the application again yields a blocking finding. This is not
// done in loadBlockers, because task lists would then have to read other cases for each row.
func (s *Service) recheckApproval(ctx context.Context, t record.Task, c procedure.Command) error {
	if c.Action != procedure.ActAnswer || c.Answer != procedure.Agree {
		return nil
	}
	found, err := s.recheck(ctx, t)
	if i := slices.IndexFunc(found, IsBlocking); i >= 0 {
		return procedure.Conflictf(found[i].Code, "%s", found[i].Message)
	}
	return err
}

// lastApplicationCommand returns the id of the command that last wrote the whole application: a supplement,
// or else the filing.
func (loaded Loaded) lastApplicationCommand(filing record.Filing) string {
	for i, v := range slices.Backward(filing.Versions) {
		stage, _ := loaded.Proc.Stage(v.Stage)
		if i > 0 && stage.RewritesApplication() {
			return v.Command
		}
	}
	return filing.Command
}

// listWarnings returns the standing doubts on which the holder of a task at a stage can act. A task with a choice of
// answers also gets such warnings on the application, until the case has published a notice or is being carried out.
func listWarnings(
	d *CaseDetail, t record.Task, stage procedure.Stage, warned hook.WarnedStages,
) (found procedure.Findings) {
	if len(t.Answers()) > 1 && d.Case.State == procedure.Running && len(d.Notices) == 0 {
		found = slices.DeleteFunc(slices.Clone(d.Filing.Warnings), func(f procedure.Finding) bool {
			// a doubt that stands is in d.Warnings, and describePayment tells the payer of invoices
			return f.Doubt || warned.Excludes(f.Code, stage.Name) || (invoices.IsRepeated(f) && stage.CanPay())
		})
	}

	for _, doubt := range d.Warnings {
		isJudgedAnew := money.IsDoubt(doubt.Code) || doubt.Code == invoices.CodeRepeated
		if !isJudgedAnew && warned.ShowsDoubt(doubt.Code, doubt.Irregular, stage) {
			found.Warn(doubt.Code, "", "%s：%s", doubt.Title, doubt.Message)
		}
	}
	return found
}

// dropOthersWarnings removes from the findings about a stage's form the warnings that are limited to other stages and
// concern a field which this one cannot write. It keeps the doubts, because the answer stores them.
func dropOthersWarnings(
	found []procedure.Finding, p procedure.Procedure, stage string, warned hook.WarnedStages,
) []procedure.Finding {
	return slices.DeleteFunc(found, func(f procedure.Finding) bool {
		isForOthers := f.Level == procedure.Warn && !f.Doubt && warned.Excludes(f.Code, stage)
		return isForOthers && f.Field != "" && !slices.Contains(p.Writable(stage), f.RootField())
	})
}
