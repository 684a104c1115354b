package admin

import (
	"cmp"
	"context"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/domain/vacancy"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/server/rest"
)

// Setup is what a district has set up and what it still lacks (开始使用).
type Setup struct {
	District   string             `json:"district" doc:"empty: the administrator's area has no district yet"`
	Districts  []record.Unit      `json:"districts" doc:"those that the administrator can choose"`
	Items      []SetupItem        `json:"items"`
	Posts      []vacancy.PostNeed `json:"posts" doc:"each post that some procedure needs"`
	Procedures []ProcedureNeeds   `json:"procedures"`
	Misplaced  []MisplacedPost    `json:"misplaced"`
}

// ProcedureNeeds are the posts that one procedure needs.
type ProcedureNeeds struct {
	Kind  procedure.Kind     `json:"kind"`
	Name  string             `json:"name"`
	Needs []vacancy.PostNeed `json:"needs"`
}

// MisplacedPost is a post in a unit where no procedure looks for it.
type MisplacedPost struct {
	Post record.Post `json:"post"`
	Why  string      `json:"why"`
}

type setupInput struct {
	District string `query:"district" maxLength:"32" doc:"for an administrator of a city; by default the first"`
}

func (s *Service) proceduresOfferedIn(district string) []procedure.Procedure {
	return slices.DeleteFunc(slices.Clone(s.Cases.Catalog()), func(p procedure.Procedure) bool { return !p.IsOfferedIn(district) })
}

// getSetup returns a district's setup checklist, and the posts that its procedures need.
func (s *Service) getSetup(ctx context.Context, in *setupInput) (*rest.Reply[Setup], error) {
	units := access.From(ctx).Units()
	var v Setup
	for _, u := range units {
		if access.DistrictOf(u.Code, units) == u.Code && access.InArea(u, access.From(ctx).Area) && !u.Disabled {
			v.Districts = append(v.Districts, u)
		}
	}
	slices.SortFunc(v.Districts, func(a, b record.Unit) int { return cmp.Compare(a.Code, b.Code) })
	i := slices.IndexFunc(v.Districts, func(u record.Unit) bool { return in.District == "" || u.Code == in.District })
	switch {
	case i < 0 && in.District != "":
		return nil, procedure.Errorf(procedure.NotFound, "unit.not_found", "没有代码为 %s 的区，或者它不归您管。", in.District)
	case i < 0:
		v.Items = []SetupItem{{Key: "units", Title: "单位", State: setupMissing, Text: "还没有区。请先建区，再建它的部门、街道和社区；一张表可以一次建齐。", Link: linkImport}}
		return rest.Answer(v), nil
	}
	district := v.Districts[i]
	roster, err := vacancy.Load(ctx, s.Reader, units, district.Code, s.Clock.Today())
	if err != nil {
		return nil, err
	}
	catalog := s.proceduresOfferedIn(district.Code)
	v.District, v.Posts = district.Code, roster.AllNeeds(catalog)
	for _, p := range catalog {
		v.Procedures = append(v.Procedures, ProcedureNeeds{Kind: p.Kind, Name: p.Name, Needs: roster.Needs(p, catalog)})
	}
	for _, p := range roster.Posts() {
		if why := vacancy.WhyMisplaced(p.Role, units[p.Unit]); why != "" {
			v.Misplaced = append(v.Misplaced, MisplacedPost{p, why})
		}
	}
	v.Items, err = s.setupItems(ctx, district, roster)
	v.Items = append(v.Items, leftoverItems(roster, units)...)
	return rest.Answer(v), err
}
