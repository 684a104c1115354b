package cases

import (
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/claims"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/telemetry"
)

// Filing is submitting the application that starts a case. This file has the procedure's intake (its validation code)
// check the form, stores the start command, and starts the workflow.

// Application is a filing before it is stored: what was sent, by whom, and the intake that checks it.
type Application struct {
	CaseInput
	Call   idempotency.Call
	Intake hook.Intake
	Filer  procedure.Filer
	Parent *procedure.Parent // the case that opens it, if one does

	continuesParent bool // it keeps its parent's version of the steps, and gets no defaults
}

// Start validates an application, stores it and starts its workflow. It refuses on a blocking finding, and is
// idempotent.
func (s *Service) Start(ctx context.Context, call idempotency.Call, in CaseInput) (*FilingResult, error) {
	if in.Preparation != nil {
		return s.startPrepared(ctx, call, in)
	}
	if in.Reference != "" {
		return s.startReferenced(ctx, call, in)
	}

	stored, err := s.fileOnce(ctx, call, in)
	if err != nil {
		return nil, err
	}
	return s.StartStored(ctx, *stored, in.Draft)
}

// fileOnce validates and stores the user's application, and returns its unsent start command, or the one
// already stored for call.
func (s *Service) fileOnce(ctx context.Context, call idempotency.Call, in CaseInput) (*record.Command, error) {
	return s.StoredOnce(ctx, call, func() (*record.Command, error) {
		intake, who, err := s.IntakeFor(ctx, in.Kind, procedure.Procedure.CanBeStartedBy)
		if err != nil {
			return nil, err
		}
		return s.FileApplication(ctx, Application{CaseInput: in, Call: call, Intake: intake, Filer: who})
	})
}

// FileApplication validates and stores an application, and retries after a concurrent change. The store
// assigns the case number.
func (s *Service) FileApplication(ctx context.Context, a Application) (*record.Command, error) {
	return claims.WithClaims(ctx, s.Reader, func(ctx context.Context) (*record.Command, error) {
		return s.fileDraftOnce(ctx, a)
	})
}

// checkAndStore completes and validates an application and its attachments, adds the computed fields, and stores and
// returns its start command.
func (s *Service) checkAndStore(ctx context.Context, application Application) (*record.Command, error) {
	if _, err := s.UsableFiles(ctx, application.Files); err != nil {
		return nil, err
	}
	if !application.continuesParent {
		completed, err := s.CompleteForm(application.Kind, application.Form)
		if err != nil {
			return nil, err
		}
		application.Form = completed
	}

	check, err := s.runBlockingCheck(ctx, application.Intake, application.Form, application.Filer)
	if err != nil {
		return nil, err
	}

	proc, _ := s.Procedure(application.Kind)
	application.Form, err = WithDerivedFields(application.Form, DerivedAtFiling(proc, check.Derived))
	if err != nil {
		return nil, err
	}

	return s.computeAndStore(ctx, application, check)
}

// DerivedAtFiling keeps in derived only the non-nil values of the fields in p.Computed and p.Fixed, and returns it. A
// filing is stored as it was typed, so only fields that no later answer can write are added to it.
func DerivedAtFiling(p procedure.Procedure, derived map[string]any) map[string]any {
	added := slices.Concat(p.Computed, p.Fixed)
	maps.DeleteFunc(derived, func(field string, value any) bool {
		return value == nil || !slices.Contains(added, field)
	})
	return derived
}

// storeStartCommand builds the filing of an application, and stores it with its form and attachments as a pending start
// command.
func (s *Service) storeStartCommand(
	ctx context.Context, application Application, check hook.Check,
) (*record.Command, error) {
	if inherit := s.Intakes[application.Kind].Inherit; inherit != nil {
		form, err := inherit(ctx, application.Form)
		if err != nil {
			return nil, err
		}
		application.Form = form
	}
	proc, _ := s.Procedure(application.Kind)
	application.Form = proc.Normalized(application.Form)

	now := s.Clock.Now()
	filing, title, err := s.buildFiling(ctx, application, proc, now)
	if err != nil {
		return nil, err
	}

	papers, err := s.filingAttachments(ctx, filing, application.Form)
	if err != nil {
		return nil, err
	}
	files := record.AppendAttachmentIDs(application.Files, papers)

	start := record.Command{
		Command: procedure.Command{
			ID:     application.Call.Key,
			Action: procedure.ActStart,
			Actor:  application.Filer.Actor,
			At:     now,
		},
		Filing:   &filing,
		Files:    files,
		Papers:   papers,
		Persons:  check.Persons,
		Warnings: warningsToStore(proc, check.Findings),
		Request:  application.Call.Digest,
		State:    record.CommandPending,
		Stored:   s.Clock.Engine(),
	}
	if slices.ContainsFunc(start.Warnings, procedure.Finding.IsIrregular) {
		if start.ToldOfIrregular, err = s.findHeadOf(ctx, filing.District, start.Actor); err != nil {
			return nil, err
		}
	}

	stored, _, err := s.Commands.StartCase(ctx, Filed{
		Command: start,
		Form:    application.Form,
		Title:   title,
		Files:   files,
	})
	if err != nil {
		return nil, err
	}
	return &stored, nil
}

// buildFiling returns the filing with which the workflow of an application starts, and the title of its case.
func (s *Service) buildFiling(
	ctx context.Context, application Application, proc procedure.Procedure, now time.Time,
) (procedure.Filing, string, error) {
	filing, title, err := application.Intake.File(ctx, application.Form, application.Filer, now)
	if err != nil {
		return procedure.Filing{}, "", err
	}

	// The filing of a definition keeps the version that validated it, even if another is in force by now.
	if filing.Definition == "" {
		filing.Kind = proc.Kind
		filing.Version = proc.Version
		filing.District = application.Filer.District
	}

	filing.Initiator = application.Filer.Actor
	filing.Command = application.Call.Key
	filing.Clock = s.Clock.Mapping()
	filing.Reference = application.Reference
	if application.Parent != nil { // otherwise the application may name the case that it is about
		filing.Parent = application.Parent
	}
	return filing, title, nil
}

// StartStored sends a stored start command to the engine and, unless it is refused, deletes the user's draft whose id
// is draft. The result is pending if the engine has not confirmed in time, or the user cannot see the case yet.
func (s *Service) StartStored(ctx context.Context, c record.Command, draft string) (*FilingResult, error) {
	if c.Filing == nil {
		return nil, ErrKeyReused
	}
	proc, _ := s.Procedure(c.Filing.Kind)
	result := &FilingResult{
		StepsVersions: StepsVersionsOf(proc, *c.Filing, c.Filing.Version),
		Command:       c.ID,
		State:         record.CommandPending,
		Number:        c.Filing.Case,
	}
	telemetry.NoteCase(ctx, result.Number)

	_, err := s.sendForUser(ctx, c, nil)
	isUnconfirmed := errors.Is(err, ErrUnconfirmed)
	if err != nil && !isUnconfirmed {
		return nil, err
	}
	s.dropDraft(ctx, draft)
	if isUnconfirmed {
		return result, nil
	}

	started, err := s.Access.VisibleCase(ctx, result.Number)
	if procedure.AsError(err) != nil { // its first events are not recorded yet
		return result, nil
	}
	if err != nil {
		return nil, err
	}

	result.State = record.CommandDone
	result.Case = &started
	return result, nil
}

// WithCommonRules returns intake with a Check that also applies of.CheckFiledForm and the rules about reorganised
// units. units holds all units by code, and may be nil if the form names none.
func WithCommonRules(intake hook.Intake, of procedure.Procedure, units map[string]record.Unit) hook.Intake {
	own := intake.Check
	intake.Check = func(ctx context.Context, form []byte, who procedure.Filer, now time.Time) (hook.Check, error) {
		check, err := own(ctx, form, who, now)
		check.Findings = WithUnitFindings(check.Findings, form, who.Actor, units, true)
		return mergeFindings(check, err, of.ForFiling(procedure.Filing{Facts: form}).CheckFiledForm(form))
	}
	return intake
}

// mergeFindings puts refused, the findings of the common rules, before the findings of the intake's result (check,
// err). If the intake has refused too, it first drops repeated limit findings from refused, and moves its choice
// findings into the intake's result. If any findings remain in refused, they replace a non-nil err and its check. It
// also drops the intake's range findings about the fields that refused names.
func mergeFindings(check hook.Check, err error, refused []procedure.Finding) (hook.Check, error) {
	refused = dropRepeatedLimits(refused, check.Findings, err)

	var unknown []procedure.Finding
	if err != nil || slices.ContainsFunc(check.Findings, IsBlocking) {
		// An intake refuses most unknown choices itself, under codes that programs rely on.
		isChoice := func(f procedure.Finding) bool { return f.Code == procedure.CodeChoice }
		unknown = slicex.Filter(refused, isChoice)
		refused = slices.DeleteFunc(slices.Clone(refused), isChoice)
	}

	if err != nil && len(refused) == 0 {
		return check, refusalWithUnknownChoices(err, unknown)
	}
	if err != nil {
		check = hook.Check{}
	}

	check.Findings = withUnknownChoices(check.Findings, unknown)
	check.Findings = slices.DeleteFunc(check.Findings, func(f procedure.Finding) bool { // report one range per field
		return f.Code == "form.range" &&
			slices.ContainsFunc(refused, func(r procedure.Finding) bool { return r.Field == f.Field })
	})
	check.Findings = slices.Insert(check.Findings, 0, refused...)
	return check, nil
}
