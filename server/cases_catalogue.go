package server

import (
	"cmp"
	"context"
	"net/http"
	"slices"

	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/server/rest"
)

// catalogued finds a procedure by its kind.
func (s *Server) catalogued(kind procedure.Kind) (procedure.Procedure, bool) {
	all := s.Catalog()
	i := slices.IndexFunc(all, func(p procedure.Procedure) bool { return p.Kind == kind })
	if i < 0 {
		return procedure.Procedure{}, false
	}
	return all[i], true
}

// procedureOf is the procedure of a case: of one that is written as data, the version with which it began. A case whose procedure has left
// the catalogue stays readable.
func (s *Server) procedureOf(ctx context.Context, kind procedure.Kind, version int) (procedure.Procedure, error) {
	p, ok := s.catalogued(kind)
	if ok && (p.Definition == "" || p.Version == version) {
		return p, nil
	}
	published, err := s.Definitions.Published(ctx, kind, version)
	if published == nil {
		return procedure.Procedure{}, err
	}
	return published.Procedure, nil
}

// procedureAt is the same for a row of a list, which reads nothing: the versions before the one in the catalogue are at hand.
func (s *Server) procedureAt(t record.Task) procedure.Procedure {
	p, _ := s.catalogued(t.Kind)
	if version := max(t.Version, 1); p.Definition != "" && version < p.Version {
		p, _ = s.procedureOf(context.Background(), t.Kind, version)
	}
	return p
}

// intakeOf is the judge of a procedure's applications.
func (s *Server) intakeOf(ctx context.Context, p procedure.Procedure) (procedure.Intake, error) {
	if intake := s.Intakes[p.Kind]; intake != nil {
		return intake, nil
	}
	published, err := s.Definitions.Published(ctx, p.Kind, p.Version)
	if published == nil {
		return nil, cmp.Or[error](err, errNoProcedure)
	}
	return published.Intake(s.FormReads), nil
}

func errRetired(p procedure.Procedure) *procedure.Error {
	return conflict("procedure.retired", "「%s」已经停用，不再受理新的办件。", p.Name)
}

func (s *Server) listProcedures(ctx context.Context, _ *rest.None) (*rest.Reply[[]ProcedureCard], error) {
	who := whoIs(ctx)
	cards := []ProcedureCard{}
	for _, p := range s.Catalog() {
		if !p.Offered(cmp.Or(who.District, p.District)) {
			continue
		}
		card := ProcedureCard{Kind: p.Kind, Name: p.Name, Summary: p.Summary, Duration: p.Duration, Prepare: p.Prepare, WhoDecides: whoDecides(p),
			Start: p.Start, Refuses: p.Refuses}
		if err := mayStartKind(who, p, p.Starts); err != nil {
			card.WhyNot = err.Message
		}
		card.MayStart = card.WhyNot == ""
		cards = append(cards, card)
	}
	return rest.Answer(cards), nil
}

// listRoles gives every kind of post there is, in the order in which an administrator chooses.
func (s *Server) listRoles(context.Context, *rest.None) (*rest.Reply[[]RoleView], error) {
	views := []RoleView{}
	for _, r := range procedure.Roles() {
		views = append(views, RoleView{Role: r, Name: r.Title()})
	}
	return rest.Answer(views), nil
}

// whoDecides lists the posts whose answer can end a case, in the order of the stages.
func whoDecides(p procedure.Procedure) []string {
	if p.Voters != "" {
		return []string{"由" + p.Voters + "决定"}
	}
	var titles []string
	for _, stage := range p.Stages {
		stops := slices.ContainsFunc(stage.Options, func(o procedure.Option) bool { return o.Effect == procedure.Stop })
		if title := stage.Seat.Role.Title(); stops && stage.Amends == nil && stage.Seat.Where != procedure.AtInitiator && !slices.Contains(titles, title) {
			titles = append(titles, title)
		}
	}
	return titles
}

// mayStartKind says why a person may not start a procedure, or nil. posts are those that may.
func mayStartKind(who *Principal, p procedure.Procedure, posts func(procedure.Role) bool) *procedure.Error {
	switch {
	case p.Retired:
		return errRetired(p)
	case p.Child && !posts(who.Active.Role):
		return procedure.Errorf(procedure.Forbidden, "case.child_only", "「%s」由其他办件自动发起，不用自己发起。", p.Name)
	case !posts(who.Active.Role):
		return procedure.Errorf(procedure.Forbidden, "case.not_initiator", "「%s」只能由%s发起，您当前的岗位是%s。", p.Name, p.Initiator.Title(), who.Active.Role.Title())
	case who.Disabled:
		return procedure.Errorf(procedure.Forbidden, "unit.disabled", "您所在单位已停用，不能发起新的「%s」；在办的办件照常办理。", p.Name)
	case who.District == "":
		return procedure.Errorf(procedure.Forbidden, "case.no_district", "您所在单位不属于任何一个区，不能发起「%s」。", p.Name)
	}
	return nil
}

func (s *Server) getProcedure(ctx context.Context, in *KindPath) (*rest.Reply[procedure.Procedure], error) {
	p, ok := s.catalogued(procedure.Kind(in.Kind))
	if district := whoIs(ctx).District; !ok || district != "" && p.District != "" && p.District != district {
		return nil, errNoProcedure
	}
	var err error
	if p.UI, err = p.Layout(""); err != nil {
		return nil, err
	}
	return rest.Answer(p.Described()), nil
}

var errNoProcedure = procedure.Errorf(procedure.NotFound, "procedure.not_found", "没有这个事项。")

func (s *Server) check(ctx context.Context, in *checkInput) (*rest.Reply[procedure.Check], error) {
	intake, who, err := s.intake(ctx, procedure.Kind(in.Kind), procedure.Procedure.Starts)
	if err != nil {
		return nil, err
	}
	c, err := intake.Check(ctx, in.Body.Form, who, s.now())
	if err != nil {
		return nil, err
	}
	c.OK = !slices.ContainsFunc(c.Findings, blocks)
	return rest.Answer(c), nil
}

// intake is the judge of applications of a kind, for whoever is in a post that may file one.
func (s *Server) intake(ctx context.Context, kind procedure.Kind, may func(procedure.Procedure, procedure.Role) bool) (procedure.Intake, procedure.Filer, error) {
	p, ok := s.catalogued(kind)
	who := whoIs(ctx)
	if !ok || p.District != "" && p.District != who.District {
		return nil, procedure.Filer{}, errNoProcedure
	}
	intake, err := s.intakeOf(ctx, p)
	if err != nil {
		return nil, procedure.Filer{}, err
	}
	if err := mayStartKind(who, p, func(r procedure.Role) bool { return may(p, r) }); err != nil {
		return nil, procedure.Filer{}, err
	}
	return filingIntake{intake, p}, procedure.Filer{Actor: who.actor(), District: who.District}, nil
}

func blocks(f procedure.Finding) bool { return f.Level == procedure.Block }

// admissible runs the check that the form showed all along once more, and blocks.
func (s *Server) admissible(ctx context.Context, intake procedure.Intake, form []byte, who procedure.Filer) error {
	check, err := intake.Check(ctx, form, who, s.now())
	if err == nil && slices.ContainsFunc(check.Findings, blocks) {
		return refused(check)
	}
	return err
}

// refused is the answer to a filing that the check blocks: each finding is an error of its field.
func refused(c procedure.Check) error {
	p := rest.NewProblem(http.StatusUnprocessableEntity, "case.blocked", "申请未通过校核，尚不能提交。请按提示修改。")
	for _, f := range c.Findings {
		if !blocks(f) {
			continue
		}
		path := "form"
		if f.Field != "" {
			path += "." + f.Field
		}
		p.Errors = append(p.Errors, rest.ProblemError{Path: path, Code: f.Code, Message: f.Message})
	}
	if len(p.Errors) == 1 {
		p.Detail = procedure.FullStop(p.Errors[0].Message)
	}
	return p
}
