package definitions

import (
	"context"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/checker"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/staff/vacancy"
)

// NamedUnitRow is a unit that a definition can name, with the posts that are held in it.
type NamedUnitRow struct {
	Code  string           `json:"code"`
	Name  string           `json:"name"`
	Level procedure.Level  `json:"level"`
	Roles []procedure.Role `json:"roles"`

	Offices []PostLevel `json:"offices,omitempty" doc:"the offices (科室) that have somebody; a stage can have their roles"`
}

// usableCustomPosts returns the custom posts that the definitions of a district can use.
func (s *Service) usableCustomPosts(ctx context.Context, district string) ([]record.CustomPost, error) {
	units := access.From(ctx).Units()
	all, err := s.Reader.CustomPosts(ctx)
	return slices.DeleteFunc(all, func(c record.CustomPost) bool {
		return c.Role == "" || !c.AppliesTo(units[district])
	}), err
}

// addDistrictChoices adds the district's custom posts, units and connections to list, for the editor to choose from.
func (s *Service) addDistrictChoices(ctx context.Context, list *DefinitionList) error {
	district := access.From(ctx).District
	own, err := s.usableCustomPosts(ctx, district)
	if err != nil {
		return err
	}

	for _, c := range own {
		list.Posts = append(list.Posts, PostLevel{Role: c.Role, Name: c.Title, Level: c.Level})
	}
	if list.Connections, err = s.connections(ctx, district); err != nil {
		return err
	}

	roster, err := s.loadRoster(ctx, district)
	if err != nil {
		return err
	}
	held := map[string][]procedure.Role{}
	for _, p := range roster.Posts() {
		held[p.Unit] = record.AppendOnce(held[p.Unit], p.Role)
	}

	for _, level := range []procedure.Level{
		procedure.Department, procedure.District, procedure.Street, procedure.Community,
	} {
		for _, u := range roster.Units(level) {
			offices := slicex.Map(roster.Offices(u.Code), func(r procedure.Role) PostLevel {
				return PostLevel{Role: r, Name: r.Title(), Level: r.Level()}
			})
			list.Units = append(list.Units, NamedUnitRow{
				Code:    u.Code,
				Name:    u.Name,
				Level:   u.Level,
				Roles:   held[u.Code],
				Offices: offices,
			})
		}
	}

	return nil
}

// withPostTitles returns a copy of a definition with today's titles of the district's custom posts.
func (s *Service) withPostTitles(ctx context.Context, d loadedDefinition) (*flow.Definition, error) {
	own, err := s.usableCustomPosts(ctx, d.District)
	text := *d.text
	text.PostTitles = map[procedure.Role]string{}
	for _, c := range own {
		text.PostTitles[c.Role] = c.Title
	}
	return &text, err
}

// staffFindings checks the units, posts and people that d names against roster, the district's staff. d must have
// passed checker.Check.
func (s *Service) staffFindings(
	ctx context.Context, d loadedDefinition, roster *vacancy.Roster,
) (flaws, warnings []flow.Flaw, err error) {
	units := access.From(ctx).Units()
	text, err := s.withPostTitles(ctx, d)
	if err != nil {
		return nil, nil, err
	}

	in := districtView{Roster: roster, code: d.District, units: units, drafted: text.Procedure()}
	if flaws, warnings = checker.CheckIn(text, in); len(flaws) == 0 {
		flaws = checker.CheckVacancies(text, roster.Held)
	}

	count := func(seat procedure.Seat) (all, vacant int) {
		if len(flaws) > 0 && !roster.Held(seat.Role) { // a post that nobody holds is a flaw, and needs no warning
			return 0, 0
		}
		return roster.Count(in.drafted, seat)
	}
	return flaws, append(checker.Warnings(text, count), warnings...), nil
}

// districtView is a district's units and staff, against which a draft is checked. It implements flow.District.
type districtView struct {
	*vacancy.Roster
	code    string
	units   map[string]record.Unit
	drafted procedure.Procedure
}

// Unit returns the unit with code, or the one into which it was merged, and whether that is in the district. The
// result's Known field has the present and former names of the unit with code.
func (v districtView) Unit(code string) (flow.DistrictUnit, bool) {
	u, now := v.units[code], v.Successor(code)
	known := []string{u.Name}
	if u.OwnName != "" {
		known = append(known, u.OwnName)
	}

	for _, former := range u.Former {
		known = append(known, former.Name)
	}

	return flow.DistrictUnit{
		Code:     now.Code,
		Name:     now.Name,
		Level:    now.Level,
		Disabled: now.Disabled,
		Known:    known,
	}, now.Code == v.code || now.District == v.code
}

// Holds reports whether the user with this login holds a post in a unit of the roster.
func (v districtView) Holds(login string, role procedure.Role) bool {
	return slices.ContainsFunc(v.Posts(), func(p record.Post) bool { return p.User == login && p.Role == role })
}

// Votes returns the largest and the smallest number of holders that seat can yield in one case of the
// drafted procedure.
func (v districtView) Votes(seat procedure.Seat) (most, least int) {
	return v.Roster.Votes(v.drafted, seat)
}
