package cases

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"strings"

	"gongzhi/internal/access"
	"gongzhi/internal/cases/damage"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/procedure/jsontree"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// This file looks up procedures, the types of case. A procedure is either built in (written in Go) or a definition,
// which a district publishes as data in numbered versions. Its intake is the code that validates its form.

// Procedure finds a procedure by its kind.
func (s *Service) Procedure(kind procedure.Kind) (procedure.Procedure, bool) {
	all := s.Catalog()
	i := slices.IndexFunc(all, func(p procedure.Procedure) bool { return p.Kind == kind })
	if i < 0 {
		return procedure.Procedure{}, false
	}
	return all[i], true
}

// ProcedureOf returns the built-in procedure of a kind, or the given version of a district's definition, even one that
// has left the catalogue. It returns the zero Procedure and no error if there is none.
func (s *Service) ProcedureOf(ctx context.Context, kind procedure.Kind, version int) (procedure.Procedure, error) {
	p, ok := s.Procedure(kind)
	if ok && (p.Definition == "" || p.Version == version) {
		return p, nil
	}
	published, err := s.Definitions.Published(ctx, kind, version)
	if published == nil {
		return procedure.Procedure{}, err
	}
	return published.Procedure, nil
}

// ProcedureOfTask returns the procedure version of a task's case. It makes no query, because earlier versions are
// already in memory.
func (s *Service) ProcedureOfTask(t record.Task) procedure.Procedure {
	p, _ := s.Procedure(t.Kind)
	if version := max(t.Version, 1); p.Definition != "" && version < p.Version {
		p, _ = s.ProcedureOf(context.Background(), t.Kind, version)
	}
	return p
}

// IntakeOf returns the intake that validates a procedure's applications.
func (s *Service) IntakeOf(ctx context.Context, p procedure.Procedure) (hook.Intake, error) {
	if intake, compiled := s.Intakes[p.Kind]; compiled {
		return s.Invoices().WithCheck(intake, p), nil
	}
	published, err := s.Definitions.Published(ctx, p.Kind, p.Version)
	if published == nil {
		return hook.Intake{}, cmp.Or[error](err, ErrNoProcedure)
	}
	return s.Invoices().WithCheck(published.Intake(s.FormReads), p), nil
}

// ErrRetired returns the error for filing under a retired procedure.
func ErrRetired(p procedure.Procedure) *procedure.Error {
	return procedure.Conflictf("procedure.retired", "「%s」已停用，不再受理新的办件。", p.Name)
}

// MayStartKind returns the reason why who may not start p in the active post, or nil. posts reports whether a
// role may start p.
func MayStartKind(who *access.Principal, p procedure.Procedure, posts func(procedure.Role) bool) *procedure.Error {
	if who.Service != nil {
		if no := checkSystemStart(*who.Service, p); no != nil {
			return no
		}
		posts = func(procedure.Role) bool { return true }
	}
	switch {
	case p.Retired:
		return ErrRetired(p)
	case p.Child && !posts(who.Active.Role):
		return procedure.Errorf(procedure.Forbidden, "case.child_only", "「%s」由其他办件自动发起，无需手动发起。",
			p.Name)
	case who.Active.Role == procedure.UnitReader && who.Active.Custom != "" &&
		isAmongStaff(p, who.Units()[who.Active.Unit]):
		return procedure.Errorf(procedure.Forbidden, "case.not_initiator",
			"您的岗位「%s」仅可查阅，无法发起「%s」。请系统管理员在「岗位设置」中确认该岗位的「层级」后再发起。",
			who.Active.Title(), p.Name)
	case !posts(who.Active.Role), who.Active.Role == procedure.Member && !isAmongStaff(p, who.Units()[who.Active.Unit]):
		return procedure.Errorf(procedure.Forbidden, "case.not_initiator", "「%s」只能由%s发起，您当前的岗位是%s。",
			p.Name, nameStarters(p), who.RoleNames())
	case who.Disabled:
		return procedure.Errorf(procedure.Forbidden, "unit.disabled",
			"您所在单位已停用，不能发起新的「%s」；在办的办件照常办理。", p.Name)
	case who.District == "":
		return procedure.Errorf(procedure.Forbidden, "case.no_district", "您所在单位不属于任何一个区，不能发起「%s」。",
			p.Name)
	}
	return nil
}

// nameStarters returns the title of the first post that may file p, or of all such posts if a district has defined p or
// all staff may request it.
func nameStarters(p procedure.Procedure) string {
	if slices.Contains(p.Requesters, procedure.Member) {
		return "街道各科室和社区的工作人员"
	}
	if p.Definition == "" {
		return p.Initiator.Title()
	}
	return strings.Join(slicex.Map(p.Starters(), procedure.Role.Title), "、")
}

// isAmongStaff reports whether p may be filed by all staff of a unit at that unit's level. Member as a requester stands
// for the staff of streets and communities.
func isAmongStaff(p procedure.Procedure, unit record.Unit) bool {
	isLocal := unit.Level == procedure.Street || unit.Level == procedure.Community
	return slices.Contains(p.Starters(), procedure.StaffAt(unit.Level)) ||
		(isLocal && slices.Contains(p.Requesters, procedure.Member))
}

// ErrNoProcedure is returned for a procedure that does not exist or belongs to another district.
var ErrNoProcedure = procedure.Errorf(procedure.NotFound, "procedure.not_found", "未找到该事项。")

// CheckFiling validates a form without writing anything, and returns the findings, warnings about vacant posts
// and the timetable.
func (s *Service) CheckFiling(
	ctx context.Context, kind procedure.Kind, form json.RawMessage,
) (*hook.Check, error) {
	intake, who, err := s.IntakeForCheck(ctx, kind)
	if err != nil {
		return nil, err
	}

	form, c, err := s.checkNewForm(ctx, kind, intake, form, who)
	if err != nil {
		return nil, err
	}
	vacant, err := s.vacancyWarnings(ctx, kind, who, form)
	if err != nil {
		return nil, err
	}

	c.Findings = append(c.Findings, vacant...)
	if err := s.showSubstitutesInPlan(ctx, kind, who, c.Plan); err != nil {
		return nil, err
	}

	c.OK = !slices.ContainsFunc(c.Findings, IsBlocking)
	return &c, nil
}

// IntakeFor returns a procedure's intake (see WithCommonRules), and the user as filer in the first post that may start
// the procedure. The function may reports whether a role may start it. IntakeFor refuses a user without such a post.
func (s *Service) IntakeFor(
	ctx context.Context, kind procedure.Kind, may func(procedure.Procedure, procedure.Role) bool,
) (hook.Intake, procedure.Filer, error) {
	p, ok := s.Procedure(kind)
	inDistrict := func(in *access.Principal) bool { return p.District == "" || p.District == in.District }
	if !ok || !slices.ContainsFunc(access.From(ctx).InEachPost(), inDistrict) {
		return hook.Intake{}, procedure.Filer{}, s.UnknownKindError(access.From(ctx))
	}

	starters, no := Starters(access.From(ctx), p, func(r procedure.Role) bool { return may(p, r) })
	if no != nil {
		return hook.Intake{}, procedure.Filer{}, no
	}
	intake, err := s.IntakeOf(ctx, p)
	if err != nil {
		return hook.Intake{}, procedure.Filer{}, err
	}

	units := access.From(ctx).Units()
	who := starters[0]
	if who.Service != nil { // the definition may have changed since the account was allowed to start it
		if no := CheckSystemUnit(p, units[who.Active.Unit]); no != nil {
			return hook.Intake{}, procedure.Filer{}, no
		}
	}

	filer, err := s.FilerIn(ctx, who.District, who.Actor())
	return WithCommonRules(intake, p, units), filer, err
}

// IsBlocking reports whether a finding prevents filing.
func IsBlocking(f procedure.Finding) bool { return f.Level == procedure.Block }

// ValidateFiling runs the intake's check on a form, and returns an error if a finding blocks the filing.
func (s *Service) ValidateFiling(ctx context.Context, intake hook.Intake, form []byte, who procedure.Filer) error {
	_, err := s.runBlockingCheck(ctx, intake, form, who)
	return err
}

// runBlockingCheck returns the intake's check of a form, with an error if a finding blocks the filing.
func (s *Service) runBlockingCheck(
	ctx context.Context, intake hook.Intake, form []byte, who procedure.Filer,
) (hook.Check, error) {
	check, err := intake.Check(ctx, form, who, s.Clock.Now())
	if err == nil && slices.ContainsFunc(check.Findings, IsBlocking) {
		err = BlockedFilingError(check)
	}
	return check, err
}

// BlockedFilingError returns the refusal that lists the blocking findings of a check as field errors.
func BlockedFilingError(c hook.Check) error {
	p := procedure.Invalidf("case.blocked", "申请未通过填写检查，暂无法提交。请按提示修改。")
	for _, f := range c.Findings {
		if !IsBlocking(f) {
			continue
		}
		path := "form"
		if f.Field != "" {
			path += "." + f.Field
		}
		p.Fields = append(p.Fields, procedure.FieldError{Path: path, Code: f.Code, Message: f.Message})
	}

	if len(p.Fields) == 1 {
		p.Message = p.Fields[0].Message
	}
	return p
}

// Filed returns the filing with which a case started: its facts, and the rule pack's figures of that day.
// It checks no scope.
func (s *Service) Filed(ctx context.Context, number string) (procedure.Filing, error) {
	events, err := s.Reader.Events(ctx, number, 0, 1)
	if err != nil {
		return procedure.Filing{}, err
	}
	filing, err := procedure.FilingOf(events)
	return filing, damage.Of(number, err)
}

// FiledAsCorrected is Filed with the changes that corrections have made to the facts. It has no changes that
// answers have made.
func (s *Service) FiledAsCorrected(ctx context.Context, number string) (procedure.Filing, error) {
	events, err := s.Reader.Events(ctx, number, 0, 0)
	if err != nil {
		return procedure.Filing{}, err
	}
	filing, err := procedure.FilingOf(events)
	if err != nil {
		return filing, err
	}
	return s.applyCorrections(ctx, filing, events)
}

// applyCorrections returns filing with the changes that the corrections among events have made to its facts.
func (s *Service) applyCorrections(
	ctx context.Context, filing procedure.Filing, events []procedure.Event,
) (procedure.Filing, error) {
	for _, e := range events {
		if e.Type != procedure.CaseCorrected {
			continue
		}
		made, err := s.Reader.Command(ctx, e.Command)
		if err != nil {
			return filing, err
		}
		filing.Facts = jsontree.NewPatch(made.Correction.FactsBefore, made.Amended.Facts).Overwrite(filing.Facts)
	}
	return filing, nil
}

// FilingWithCurrentFacts returns a case's filing with the facts of its last answer that had the whole form,
// as corrected since.
func (s *Service) FilingWithCurrentFacts(ctx context.Context, events []procedure.Event) (procedure.Filing, error) {
	filing, err := procedure.FilingOf(events)
	if err != nil {
		return filing, err
	}

	for i, e := range slices.Backward(events) {
		var answered procedure.Answered
		if e.Type != procedure.TaskAnswered || json.Unmarshal(e.Data, &answered) != nil || answered.Amends == nil ||
			answered.Amends.Part != nil {
			continue
		}
		made, err := s.Reader.Command(ctx, e.Command)
		if err != nil && !procedure.IsNotFound(err) {
			return filing, err
		}
		if made.Amended != nil {
			filing.Facts, events = made.Amended.Facts, events[i:]
		}
		break
	}

	return s.applyCorrections(ctx, filing, events)
}

// FiledForm returns a case's original filing and its current form.
func (s *Service) FiledForm(ctx context.Context, number string) (procedure.Filing, []byte, error) {
	filed, err := s.Filed(ctx, number)
	if err != nil {
		return filed, nil, err
	}
	current, err := s.Reader.CaseForm(ctx, number)
	return filed, current, err
}
