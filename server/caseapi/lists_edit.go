package caseapi

import (
	"context"
	"slices"
	"strings"

	"gongzhi/internal/access"
	"gongzhi/internal/lists"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

// ListEdit is a district's list of community work (清单) as it was edited on the page.
type ListEdit struct {
	Base  string            `json:"base" maxLength:"32" doc:"the version that was edited; empty for none"`
	Why   string            `json:"why,omitempty" maxLength:"200" doc:"a description of what has changed, for the notice"`
	Items []lists.ListEntry `json:"items" maxItems:"2000"`
}

type listEditInput struct {
	DistrictPath
	Body ListEdit
}

// getStarterList returns the built-in items from which a district can start its list of community work.
func (s *Service) getStarterList(context.Context, *struct{}) (*rest.Reply[[]lists.ListEntry], error) {
	return rest.Answer(lists.Starter()), nil
}

// editList publishes an edited list as the next version.
func (s *Service) editList(ctx context.Context, in *listEditInput) (*rest.Reply[record.ListVersion], error) {
	if err := s.requireListKeeper(ctx, in.District, "修改"); err != nil {
		return nil, err
	}

	why := strings.TrimSpace(in.Body.Why)
	if err := rest.OneLine("why", why); err != nil {
		return nil, err
	}
	current, err := s.currentListOrEmpty(ctx, in.District)
	if err != nil {
		return nil, err
	}
	if in.Body.Base != current.Version { // before the items: their numbers are those of the base
		return nil, errListChanged(current)
	}

	own, err := lists.Edit(in.Body.Items, current.Items)
	if err != nil {
		return nil, err
	}
	return s.publishList(ctx, current, why, own)
}

// requireListKeeper refuses a caller from outside district. It also refuses a caller whose post is left over in a
// street that has joined the district, if the district has its own holder of that role. It does not check the role
// itself. verb names the action in the refusal.
func (s *Service) requireListKeeper(ctx context.Context, district, verb string) error {
	who := access.From(ctx)
	if who.District != district {
		return procedure.Errorf(procedure.Forbidden, "list.district", "只能%s本区的清单。", verb)
	}

	units := who.Units()
	ofDistrict := func(p record.Post) bool {
		_, leftover := access.JoinedStreet(p.Unit, units)
		return !leftover && units[p.Unit].District == district
	}
	if slices.ContainsFunc(who.Usable(), ofDistrict) {
		return nil
	}

	holders, err := s.Access.Reader.Officers(ctx, s.Clock.Today(), who.Active.Role)
	if err == nil && slices.ContainsFunc(holders, ofDistrict) {
		return procedure.Errorf(procedure.Forbidden, "list.district",
			"街道已加入%s，全区的清单由区级%s%s。请向其反馈修改意见。",
			units[district].Name, who.Active.Role.Title(), verb)
	}

	return err
}
