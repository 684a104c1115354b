package definitions

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/checker"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/record"
)

// A step of one procedure (the parent) can start a case of another (the child). This file checks that a draft
// definition still fits the procedures that it starts, and those that start it.

// checkLinkedProcedures checks that a draft can open its child cases and that its parents can still open it. posts
// supplies test filers.
func (s *Service) checkLinkedProcedures(
	ctx context.Context, d loadedDefinition, posts []record.Post,
) (flaws, warnings []flow.Flaw, err error) {
	all, err := s.loadDefinitions(ctx)
	if err != nil {
		return nil, nil, err
	}

	inForce := map[procedure.Kind]*flow.Definition{d.Kind: d.text}
	for _, other := range all {
		if other.inForce != nil && other.Kind != d.Kind {
			inForce[other.Kind] = other.inForce
		}
	}

	for _, l := range d.text.Lines() {
		if l.Open == nil {
			continue
		}

		child, ok := s.Cases.Procedure(l.Open.Kind)
		if !ok || !child.IsOfferedIn(d.District) || child.Kind == d.Kind ||
			(child.Street != "" && child.Street != d.text.StreetCode()) {
			flaws = append(flaws, flow.Flaw{
				Code:    "order.open",
				Line:    l.Name,
				Message: "所发起的事项须为本区在用的其他事项",
			})
			continue
		}

		intake, err := s.Cases.IntakeOf(ctx, child)
		if err != nil {
			return nil, nil, err
		}
		found, warned, err := s.checkChildStep(ctx, d.text, *l, child, intake,
			sampleApplicant(d.text.Openers(*l.Open), d.District, posts))
		if err != nil {
			return nil, nil, err
		}

		flaws, warnings = append(flaws, found...), append(warnings, warned...)
		warnings = append(warnings, checker.WarnOfUnapprovedChild(d.text, *l, inForce[child.Kind])...)
	}

	broken, err := s.findBrokenParents(ctx, d, all, posts)
	return slices.Concat(flaws, checker.CheckNesting(d.Kind, inForce), broken), warnings, err
}

// findBrokenParents returns a flaw for each procedure in use that can open the version in force but could
// not open the draft.
func (s *Service) findBrokenParents(
	ctx context.Context, d loadedDefinition, all []loadedDefinition, posts []record.Post,
) (flaws []flow.Flaw, err error) {
	if d.inForce == nil {
		return nil, nil
	}

	var versions [2]*flow.Published
	for i, text := range []*flow.Definition{d.inForce, d.text} {
		if versions[i], err = flow.Publish(text.Text(), d.District, d.Kind, d.Version+i); err != nil {
			return nil, err
		}
		versions[i].Procedure.Name = d.text.Name // so that the same flaw has the same words
	}

	for _, parent := range all {
		if parent.inForce == nil || parent.Retired || parent.Kind == d.Kind {
			continue
		}
		for _, l := range parent.inForce.Lines() {
			if l.Open == nil || l.Open.Kind != d.Kind {
				continue
			}

			var found [2][]flow.Flaw
			for i, v := range versions {
				found[i], _, err = s.checkChildStep(ctx, parent.inForce, *l, v.Procedure, v.Intake(s.Cases.FormReads),
					sampleApplicant(parent.inForce.Openers(*l.Open), d.District, posts))
				if err != nil {
					return nil, err
				}
			}

			i := slices.IndexFunc(found[1], func(f flow.Flaw) bool { return !slices.Contains(found[0], f) })
			if i >= 0 {
				flaws = append(flaws, flow.Flaw{
					Code: "open.parent",
					Message: fmt.Sprintf(
						"修改后，「%[1]s」将无法发起本事项（%[2]s）。请先发布兼容版本（新字段设为选填，保留原字段和选项），待「%[1]s」调整后再修改本事项；或先停用「%[1]s」",
						parent.inForce.Name, found[1][i].Message),
				})
			}
		}
	}

	return flaws, nil
}

// sampleApplicant returns a filer who holds one of the roles. Its actor is empty if none of them is held.
func sampleApplicant(roles []procedure.Role, district string, posts []record.Post) procedure.Filer {
	who := procedure.Filer{District: district}
	if i := slices.IndexFunc(posts, func(p record.Post) bool { return slices.Contains(roles, p.Role) }); i >= 0 {
		who.Actor = procedure.Actor{User: posts[i].User, Unit: posts[i].Unit, Role: posts[i].Role}
	}
	return who
}

// checkChildStep checks step l of d, which opens a child case, against the child's schema and, if who has a
// unit, by running intake on sample forms filed by who. If the intake refuses all samples, that is a flaw; if
// only some, a warning.
func (s *Service) checkChildStep(
	ctx context.Context,
	d *flow.Definition,
	l flow.Line,
	child procedure.Procedure,
	intake hook.Intake,
	who procedure.Filer,
) (flaws, warnings []flow.Flaw, err error) {
	if flaws, warnings = checker.CheckOpen(d, l, child); len(flaws) > 0 || who.Actor.Unit == "" {
		return flaws, warnings, nil
	}
	if who, err = s.Cases.FilerIn(ctx, who.District, who.Actor); err != nil {
		return nil, nil, err
	}

	samples, refusals := d.ChildSamples(*l.Open), []string{}
	for _, sample := range samples {
		form := map[string]json.RawMessage{}
		for field, value := range sample {
			raw, _ := json.Marshal(value) // it was read from JSON
			form[field] = flow.ToChildValue(child, field, raw)
		}

		raw, _ := json.Marshal(form)
		check, err := intake.Check(ctx, child.WithDefaults(child.Renewed(raw), intake.Defaults), who, s.Clock.Now())
		if err != nil && procedure.AsError(err) == nil {
			return nil, nil, err
		}

		// What the applicant will type is missing from a sample. Only findings on a field of the sample count, and on
		// one that is never given.
		i := slices.IndexFunc(check.Findings, func(f procedure.Finding) bool {
			return cases.IsBlocking(f) && f.Field != "" &&
				(sample[f.Field] != nil || (!l.Open.Gives(f.Field) && l.Open.Who == nil))
		})
		if i >= 0 {
			refusals = append(refusals, check.Findings[i].Message)
		}
	}

	switch len(refusals) {
	case 0:
	case len(samples):
		flaws = append(flaws, flow.Flaw{
			Code:    "order.open",
			Line:    l.Name,
			Message: fmt.Sprintf("按当前的字段带入设置，「%s」将无法受理：%s", child.Name, refusals[0]),
		})
	default:
		warnings = append(warnings, flow.Flaw{
			Code:    "open.choices",
			Line:    l.Name,
			Message: fmt.Sprintf("选择部分选项时，「%s」将无法受理：%s", child.Name, refusals[0]),
		})
	}

	return flaws, warnings, nil
}
