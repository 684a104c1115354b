package caseapi

import (
	"context"
	"strings"

	"gongzhi/internal/access"
	"gongzhi/internal/lists"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/server/rest"
)

// ListEdit is a list as it was edited on the page.
type ListEdit struct {
	Base  string            `json:"base" maxLength:"32" doc:"the version that was edited; empty for none"`
	Why   string            `json:"why,omitempty" maxLength:"200" doc:"what has changed, for the notice"`
	Items []lists.ListEntry `json:"items" maxItems:"2000"`
}

type listEditInput struct {
	DistrictPath
	Body ListEdit
}

func (s *Service) starterList(context.Context, *struct{}) (*rest.Reply[[]lists.ListEntry], error) {
	return rest.Answer(lists.Starter()), nil
}

// editList publishes an edited list as the next version.
func (s *Service) editList(ctx context.Context, in *listEditInput) (*rest.Reply[record.ListVersion], error) {
	if access.From(ctx).District != in.District {
		return nil, procedure.Errorf(procedure.Forbidden, "list.district", "只能修改本区的清单。")
	}
	why := strings.TrimSpace(in.Body.Why)
	if err := rest.OneLine("why", why); err != nil {
		return nil, err
	}
	current, err := s.current(ctx, in.District)
	if err != nil {
		return nil, err
	}
	if in.Body.Base != current.Version { // before the items: their numbers are those of the base
		return nil, errListMoved(current)
	}
	own, err := lists.Edit(in.Body.Items, current.Items)
	if err != nil {
		return nil, err
	}
	return s.publishList(ctx, current, why, own)
}
