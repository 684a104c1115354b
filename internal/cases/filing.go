package cases

import (
	"context"
	"errors"
	"maps"
	"net/http"
	"slices"
	"time"

	"gongzhi/internal/platform/urlpath"
	"gongzhi/internal/record"
	"gongzhi/internal/telemetry"
	"gongzhi/procedure"
	"gongzhi/server/rest"
)

// FilingIntake adds the rules of all procedures to the check of a filing.
type FilingIntake struct {
	procedure.Intake
	Of    procedure.Procedure
	Units map[string]record.Unit // by code; nil: the form names no units
}

// Check implements procedure.Intake.
func (i FilingIntake) Check(ctx context.Context, form []byte, who procedure.Filer, now time.Time) (procedure.Check, error) {
	check, err := i.Intake.Check(ctx, form, who, now)
	check.Findings = withUnitFindings(check.Findings, form, who.Actor, i.Units, true)
	return withRefused(check, err, i.Of.Screen(form))
}

// withRefused adds what the rules of all procedures refuse to what an intake has found. An intake that fails on a value out of bounds
// is no fault: the value is refused.
func withRefused(check procedure.Check, err error, refused []procedure.Finding) (procedure.Check, error) {
	refused = dropRepeatedLimits(refused, check.Findings, err)
	if err != nil || slices.ContainsFunc(check.Findings, func(f procedure.Finding) bool { return f.Level == procedure.Block }) {
		// An intake refuses most unknown choices itself, under codes that programs rely on.
		refused = slices.DeleteFunc(slices.Clone(refused), func(f procedure.Finding) bool { return f.Code == procedure.CodeChoice })
	}
	if err != nil && len(refused) > 0 {
		check, err = procedure.Check{}, nil
	}
	check.Findings = slices.DeleteFunc(check.Findings, func(f procedure.Finding) bool { // a field is told one range, not two
		return f.Code == "form.range" && slices.ContainsFunc(refused, func(r procedure.Finding) bool { return r.Field == f.Field })
	})
	check.Findings = slices.Insert(check.Findings, 0, refused...)
	return check, err
}

// Start files a case. It repeats the validation that the form showed, and refuses on a blocking finding.
func (s *Service) Start(ctx context.Context, in CaseInput) (*rest.StatusReply[FilingResult], error) {
	if in.Preparation != nil {
		return s.startPrepared(ctx, in)
	}
	if in.Reference != "" {
		return s.startReferenced(ctx, in)
	}
	stored, err := s.StoredOnce(ctx, func() (*record.Command, error) { return s.file(ctx, in, nil) })
	if err != nil {
		return nil, err
	}
	return s.Begin(ctx, *stored, in.Draft)
}

// file checks and stores an application; the store gives it its number. parent is the case that opens it, if one does.
func (s *Service) file(ctx context.Context, in CaseInput, parent *procedure.Parent) (*record.Command, error) {
	may := procedure.Procedure.Starts
	if parent != nil {
		may = procedure.Procedure.Opens
	}
	intake, who, err := s.IntakeFor(ctx, in.Kind, may)
	if err != nil {
		return nil, err
	}
	return s.fileAs(ctx, intake, in, who, parent)
}

// fileAs is file for a filer who may start the procedure.
func (s *Service) fileAs(ctx context.Context, intake procedure.Intake, in CaseInput, who procedure.Filer, parent *procedure.Parent) (*record.Command, error) {
	return procedure.WithClaims(ctx, s.Reader, func(ctx context.Context) (*record.Command, error) {
		return s.fileDraftOnce(ctx, in, func() (*record.Command, error) { return s.checkAndStore(ctx, intake, in, who, parent) })
	})
}

// checkAndStore is one attempt to file an application.
func (s *Service) checkAndStore(ctx context.Context, intake procedure.Intake, in CaseInput, who procedure.Filer, parent *procedure.Parent) (*record.Command, error) {
	if _, err := s.UsableFiles(ctx, in.Files); err != nil {
		return nil, err
	}
	check, err := s.passedCheck(ctx, intake, in.Form, who)
	if err != nil {
		return nil, err
	}
	p, _ := s.Procedure(in.Kind)
	// A filing is stored as it was typed. Only the fields that no later answer can write are added.
	added := slices.Concat(p.Computed, p.Fixed)
	maps.DeleteFunc(check.Derived, func(field string, value any) bool { return value == nil || !slices.Contains(added, field) })
	if in.Form, err = withDerived(in.Form, check.Derived); err != nil {
		return nil, err
	}
	return s.computeAndStore(ctx, intake, in, who, parent, check)
}

// storeFiling stores an application with the warnings and the identity numbers of its check.
func (s *Service) storeFiling(ctx context.Context, intake procedure.Intake, in CaseInput, who procedure.Filer, parent *procedure.Parent,
	check procedure.Check,
) (*record.Command, error) {
	if heir, inherits := s.Intakes[in.Kind].(procedure.Inheritor); inherits {
		form, err := heir.Inherit(ctx, in.Form)
		if err != nil {
			return nil, err
		}
		in.Form = form
	}
	kind, _ := s.Procedure(in.Kind)
	in.Form = kind.Normalized(in.Form)
	now := s.Clock.Now()
	filing, title, err := intake.File(ctx, in.Form, who, now)
	if err != nil {
		return nil, err
	}
	call := rest.CallOf(ctx)
	if filing.Definition == "" { // otherwise it has the version that has judged it, although another may be in force by now
		filing.Kind, filing.Version, filing.District = kind.Kind, kind.Version, who.District
	}
	filing.Initiator, filing.Command, filing.Clock, filing.Reference = who.Actor, call.Key, s.Clock.Mapping(), in.Reference
	if parent != nil { // otherwise the application may name the case that it is about
		filing.Parent = parent
	}
	papers, err := s.filedPapers(ctx, filing, in.Form)
	if err != nil {
		return nil, err
	}
	in.Files = record.WithPapers(in.Files, papers)
	stored, _, err := s.Commands.StartCase(ctx, Filed{
		Command: record.Command{
			Command: procedure.Command{ID: call.Key, Action: procedure.ActStart, Actor: who.Actor, At: now},
			Filing:  &filing, Files: in.Files, Papers: papers, Persons: check.Persons, Warnings: keptWarnings(kind, check.Findings),
			Request: call.Digest, State: record.CommandPending, Stored: s.Clock.Engine(),
		},
		Form: in.Form, Title: title, Files: in.Files,
	})
	if err != nil {
		return nil, err
	}
	return &stored, nil
}

// Begin starts the case of a stored filing.
func (s *Service) Begin(ctx context.Context, c record.Command, draft string) (*rest.StatusReply[FilingResult], error) {
	if c.Filing == nil {
		return nil, ErrKeyReused
	}
	out := FilingResult{Command: c.ID, State: record.CommandDone, Number: c.Filing.Case}
	telemetry.NoteCase(ctx, out.Number)
	_, err := s.Send(ctx, c)
	var refusal *procedure.Error
	var answered *rest.Problem
	switch {
	case errors.As(err, &answered):
		return nil, answered
	case errors.As(err, &refusal):
		return nil, s.refuse(ctx, c, nil, refusal)
	case err != nil:
		s.Logger.WarnContext(ctx, "start is not confirmed yet", "command", c.ID, "case", out.Number, "error", err)
	}
	s.dropDraft(ctx, draft)
	if err == nil {
		kase, readErr := s.Access.VisibleCase(ctx, out.Number)
		if readErr == nil {
			out.Case = &kase
			return &rest.StatusReply[FilingResult]{Status: http.StatusCreated, Body: out}, nil
		}
		if !errors.As(readErr, &refusal) {
			return nil, readErr
		}
	}
	out.State, out.Where = record.CommandPending, rest.Path(ctx, urlpath.API+"/commands/"+c.ID)
	return &rest.StatusReply[FilingResult]{Status: http.StatusAccepted, Body: out}, nil
}
