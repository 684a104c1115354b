package opsapi

import (
	"context"

	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// IncidentPerson is somebody who holds the work of an incident. His mobile number is only for administrators, and so is
// not part of it.
type IncidentPerson struct {
	Name        string `json:"name" doc:"the name of the person who holds the work"`
	OfficePhone string `json:"office_phone,omitempty" doc:"the person's landline or extension, if one is stored"`
}

// findIncidentPeople returns, by incident id, who holds the work of each unresolved incident today.
func (s *Service) findIncidentPeople(ctx context.Context, list []ops.Incident) (map[string][]IncidentPerson, error) {
	holders := map[string]procedure.Holder{}
	var units []string
	for _, i := range list {
		if holder, known := i.AwaitedHolder(); known && i.State != ops.Resolved {
			holders[i.ID] = holder
			units = append(units, holder.Unit)
		}
	}
	if len(holders) == 0 {
		return nil, nil
	}

	posts, err := s.Reader.PostsAround(ctx, units, s.Clock.Today())
	if err != nil || len(posts) == 0 {
		return nil, err
	}
	contacts, err := s.Reader.Contacts(ctx, slicex.Map(posts, func(p record.HeldPost) string { return p.User })...)
	if err != nil {
		return nil, err
	}

	people := map[string][]IncidentPerson{}
	for id, holder := range holders {
		people[id] = slicex.Map(posts.Of(holder), func(p record.HeldPost) IncidentPerson {
			return IncidentPerson{Name: p.UserName, OfficePhone: contacts[p.User].OfficePhone}
		})
	}
	return people, nil
}
