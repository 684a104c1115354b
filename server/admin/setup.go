package admin

import (
	"cmp"
	"context"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/staff/vacancy"
	"gongzhi/server/rest"
)

// Setup is the content of the getting-started page (开始使用): what a district has set up and what it still lacks.
type Setup struct {
	District   string             `json:"district" doc:"the code of the district; empty if the administrator's area has no district yet"`
	Districts  []record.Unit      `json:"districts" doc:"the districts that the administrator can choose"`
	Items      []SetupItem        `json:"items"`
	Posts      []vacancy.PostNeed `json:"posts" doc:"each post that some procedure in use needs, and those that are advised"`
	Procedures []ProcedureNeeds   `json:"procedures"`
	Misplaced  []MisplacedPost    `json:"misplaced"`

	Steps          []SetupStep      `json:"steps"`
	Groups         []ProcedureGroup `json:"groups"`
	VacantOfficers []procedure.Role `json:"vacant_officers" doc:"the roles, among operator and auditor, that nobody holds; cases run without them"`
	Unclaimed      []StaffPerson    `json:"unclaimed" doc:"the accounts that the caller has made and that still have their first password"`
	PublicURL      string           `json:"public_url,omitempty"`
	rest.Revised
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
	District string `query:"district" maxLength:"32" doc:"the code of the district, for an administrator of a city; by default the first"`
}

// administeredDistricts returns the districts in use, and the streets that stand alone, in the caller's area, in the
// order of their codes.
func administeredDistricts(ctx context.Context) (districts []record.Unit) {
	who := access.From(ctx)
	units := who.Units()
	for _, u := range units {
		if access.DistrictOf(u.Code, units) == u.Code && access.InArea(u, who.Area) && !u.Disabled {
			districts = append(districts, u)
		}
	}
	slices.SortFunc(districts, func(a, b record.Unit) int { return cmp.Compare(a.Code, b.Code) })
	return districts
}

// findDistrict returns the district with a code, or the first one if code is empty.
func findDistrict(districts []record.Unit, code string) (record.Unit, error) {
	i := slices.IndexFunc(districts, func(u record.Unit) bool { return code == "" || u.Code == code })
	if i < 0 {
		return record.Unit{}, procedure.Errorf(procedure.NotFound, "unit.not_found",
			"代码为 %s 的区不存在或不在您的管理范围内。", code)
	}
	return districts[i], nil
}

// getSetup returns a district's steps and checklist, and the posts that the procedures in use need.
func (s *Service) getSetup(ctx context.Context, in *setupInput) (*rest.Reply[Setup], error) {
	currentSetup := Setup{Districts: administeredDistricts(ctx), PublicURL: s.PublicURL}
	if len(currentSetup.Districts) == 0 && in.District == "" {
		currentSetup.Items = []SetupItem{{
			Key:   "units",
			Title: "单位",
			State: setupMissing,
			Text:  "尚未创建本区。请先创建本区，再创建所属部门、街道和社区，也可通过表格一次导入。",
			Link:  linkImport,
		}}
		return rest.Answer(currentSetup), nil
	}

	district, err := findDistrict(currentSetup.Districts, in.District)
	if err != nil {
		return nil, err
	}
	units := access.From(ctx).Units()
	roster, err := vacancy.Load(ctx, s.Reader, units, district.Code, s.Clock.Today())
	if err != nil {
		return nil, err
	}

	setup, err := s.Reader.DistrictSetup(ctx, district.Code)
	if err != nil {
		return nil, err
	}
	users, err := s.usersOf(ctx, district)
	if err != nil {
		return nil, err
	}

	officers, err := s.Access.OfficersOf(ctx, district.Path, s.Clock.Today())
	if err != nil {
		return nil, err
	}
	if currentSetup.Unclaimed, err = s.findUnclaimed(ctx, users); err != nil {
		return nil, err
	}
	if currentSetup.Items, err = s.setupItems(ctx, district, roster, users, officers); err != nil {
		return nil, err
	}

	catalog := s.proceduresInUse(district.Code, setup)
	currentSetup.District, currentSetup.Groups = district.Code, groupsOf(setup)
	currentSetup.Revised = rest.RevisionOfSet(setup.Unused)
	currentSetup.addPosts(roster, catalog, units)
	if setup.Uses("elections") {
		currentSetup.Posts = roster.AdviseElectionReaders(currentSetup.Posts, users, access.DistrictRoles)
	}
	currentSetup.VacantOfficers = slices.DeleteFunc([]procedure.Role{procedure.Operator, procedure.Auditor},
		func(role procedure.Role) bool {
			return slices.ContainsFunc(officers, access.InRole(role))
		})

	currentSetup.Steps = []SetupStep{
		staffStep(currentSetup, roster, users),
		proceduresStep(currentSetup, roster, setup),
		rulesStep(currentSetup, setup),
		peopleStep(currentSetup, users, catalog),
	}
	return rest.Answer(currentSetup), nil
}

// addPosts adds the posts that the procedures of catalog need, and those that are misplaced or left over.
func (v *Setup) addPosts(roster *vacancy.Roster, catalog []procedure.Procedure, units map[string]record.Unit) {
	v.Posts = roster.AllNeeds(catalog)
	for _, p := range catalog {
		v.Procedures = append(v.Procedures, ProcedureNeeds{Kind: p.Kind, Name: p.Name, Needs: roster.Needs(p, catalog)})
	}
	for _, p := range roster.Posts() {
		if why := vacancy.WhyMisplaced(p.Role, units[p.Unit]); why != "" {
			v.Misplaced = append(v.Misplaced, MisplacedPost{p, why})
		}
	}
	v.Items = append(v.Items, leftoverItems(roster, units)...)
}
