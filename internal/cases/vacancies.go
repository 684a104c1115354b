package cases

import (
	"context"
	"encoding/json"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/staff/vacancy"
)

// vacancyWarnings returns warnings for an applicant if the new case would need posts (roles in units) that nobody
// holds, and says who its clerks would be.
func (s *Service) vacancyWarnings(
	ctx context.Context, kind procedure.Kind, who procedure.Filer, form json.RawMessage,
) (procedure.Findings, error) {
	units := access.From(ctx).Units()
	roster, err := vacancy.Load(ctx, s.People, units, who.District, s.Clock.Today())
	if err != nil {
		return nil, err
	}
	p, _ := s.Procedure(kind)
	aboutClerks, err := s.describeFirstClerks(ctx, p, who, form)
	return append(roster.FilingWarnings(p, s.Catalog(), who.Actor.Unit, form), aboutClerks...), err
}
