package definitions

import (
	"cmp"
	"context"
	"crypto/rand"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/internal/record"
	"gongzhi/internal/staff/vacancy"
	"gongzhi/rules/identity"
)

// A district can start the definition of a procedure from a built-in template. This file chooses the template, and
// fills in its placeholders with the district's own departments and posts. It also finds the departments that a file
// from another district names.

// chooseTemplate returns a copy of a template, or nil. Some templates have a variant that a street (subdistrict office)
// can run alone. That variant is chosen for a street's administrator, and for a district in which nobody holds the
// hotline's post. The note then tells the user why.
func (s *Service) chooseTemplate(ctx context.Context, name string) (text *flow.Definition, note string, err error) {
	district := access.From(ctx).District
	local := library.StreetTemplate(name)
	if local == nil || district == "" {
		return library.Template(name), "", nil
	}
	if findOwnStreet(ctx) != nil {
		return local, "街道自设的事项仅在本街道内办理，不能派给区级部门。", nil
	}

	roster, err := s.loadRoster(ctx, district)
	if err != nil {
		return nil, "", err
	}
	if !roster.Held(procedure.Hotline) {
		return local, "本区尚无人担任「" + procedure.Hotline.Title() + "」岗位，复制的事项仅在街道内办理。" +
			"如需派给区级部门，请先在「账号与岗位」中任命，再复制。", nil
	}
	return library.Template(name), "", nil
}

// listTemplates describes each template as the caller would get it.
func (s *Service) listTemplates(ctx context.Context) (rows []TemplateRow, err error) {
	for _, name := range library.Templates() {
		text, note, err := s.chooseTemplate(ctx, name)
		if err != nil {
			return nil, err
		}

		rows = append(rows, TemplateRow{
			Template: name,
			Name:     text.Name,
			Summary:  cmp.Or(text.Summary, "以此为基础设计自定义事项。"),
			Stages:   text.Procedure().Decides,
			Note:     note,
		})
	}
	return rows, nil
}

// importFile parses the file of a definition, given as for parseDefinitionFile. If it names departments of another
// district, their namesakes in the caller's district take their place.
func (s *Service) importFile(ctx context.Context, file string, saved []byte) (*flow.Definition, error) {
	text, err := parseDefinitionFile(file, saved)
	if err != nil {
		return nil, err
	}

	who := access.From(ctx)
	roster, err := s.loadRoster(ctx, who.District)
	if err != nil {
		return nil, err
	}
	text.BindForeignUnits(districtView{Roster: roster, code: who.District, units: who.Units()})
	return text, nil
}

// bindToDistrict replaces the placeholders in the copy of a template by a district's departments and custom posts.
// A post that the district lacks is created without duties or holders, so it grants no rights. The checker reports
// what cannot be bound.
func (s *Service) bindToDistrict(ctx context.Context, district string, text *flow.Definition) error {
	if !text.NeedsBinding() {
		return nil
	}

	roster, err := s.loadRoster(ctx, district)
	if err != nil {
		return err
	}
	text.BindUnits(departments(roster))
	units := access.From(ctx).Units()
	posts, err := s.Reader.CustomPosts(ctx)
	if err != nil {
		return err
	}

	posts = slices.DeleteFunc(posts, func(c record.CustomPost) bool { return !c.AppliesTo(units[district]) })
	var missing []record.CustomPost
	for _, role := range text.OwnPosts() {
		namesake := slices.IndexFunc(posts, func(c record.CustomPost) bool {
			return identity.SameName(c.Title, role.Title())
		})

		renamed := slices.ContainsFunc(posts, func(c record.CustomPost) bool { return c.Role == role })
		isHeld := roster.Held(role) || (namesake >= 0 && roster.Held(posts[namesake].Role))
		switch {
		case role == procedure.StreetFinance && !isHeld && roster.Held(procedure.StreetAccountant):
			text.ReplacePost(role, procedure.StreetAccountant)
		case namesake >= 0 && posts[namesake].Level == role.Level():
			text.ReplacePost(role, posts[namesake].Role)
		case namesake < 0 && !renamed:
			missing = append(missing, record.CustomPost{
				ID:    rand.Text(),
				Owner: district,
				Title: role.Title(),
				Level: role.Level(),
				Role:  role,
			})
		}
	}

	if len(missing) == 0 {
		return nil
	}
	return s.Definitions.ApplyStaffing(ctx, record.Staffing{Custom: missing})
}

func departments(roster *vacancy.Roster) (all []flow.NamedUnit) {
	for _, u := range roster.Units(procedure.Department) {
		all = append(all, flow.NamedUnit{Code: u.Code, Name: u.Name})
	}
	return all
}

// Departments returns the codes and names of the district's departments.
func (v districtView) Departments() []flow.NamedUnit { return departments(v.Roster) }
