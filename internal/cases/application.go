package cases

import (
	"context"
	"encoding/json"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
)

// Every new application is completed in the same way before it is checked, whether it is filed, previewed or prepared,
// and whether a person, a program or another case sends it.

// CompleteForm returns the form of a new application with today's version of the steps, and with the defaults of the
// fields that it omits. It refuses a form that names another version.
func (s *Service) CompleteForm(kind procedure.Kind, form json.RawMessage) (json.RawMessage, error) {
	p, _ := s.Procedure(kind)
	completed := p.WithDefaults(form, s.Intakes[kind].Defaults)
	if s.FilesEarlierSteps {
		return completed, nil
	}
	return completed, p.RequireTodaysVersion(completed)
}

// checkNewForm returns an intake's check of a new application, and the completed form that it has checked.
func (s *Service) checkNewForm(
	ctx context.Context, kind procedure.Kind, intake hook.Intake, form json.RawMessage, who procedure.Filer,
) (json.RawMessage, hook.Check, error) {
	form, err := s.CompleteForm(kind, form)
	if err != nil {
		return nil, hook.Check{}, err
	}

	check, err := intake.Check(ctx, form, who, s.Clock.Now())
	return form, check, err
}

// continuesParent reports whether the child that o opens is a part of its parent, and so keeps the parent's version
// of the steps. That holds for the children of every procedure whose own steps have versions, such as the elections of
// a programme. Any other child, such as a repeated election or the vote that a definition opens, is a new application.
func (s *Service) continuesParent(ctx context.Context, o procedure.Opening) (bool, error) {
	if len(o.Kinds) > 0 {
		return false, nil
	}

	filing, err := s.Reader.CaseFiling(ctx, o.Case) // the parent may have no recorded events yet
	if err != nil {
		return false, err
	}
	start, err := s.Reader.Command(ctx, filing.Command)
	if err != nil {
		return false, err
	}

	parent, _ := s.Procedure(start.Filing.Kind)
	return len(parent.Versions()) > 0, nil
}
