package residents

import (
	"context"
	"encoding/json"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/server/rest"
)

// UnsentForm is a form that a resident is filling in.
type UnsentForm struct {
	Kind procedure.Kind `json:"kind,omitempty" maxLength:"64" doc:"the procedure of a new application"`
	Code string         `json:"code,omitempty" maxLength:"64" doc:"the lookup code of an application that the resident corrects"`
	Form string         `json:"form" maxLength:"30000" doc:"the values of the form, as JSON"`
}

// ComputedValue is the value of a computed field, or why it is invalid.
type ComputedValue struct {
	Field   string `json:"field"`
	Value   string `json:"value,omitempty" doc:"the value as people read it"`
	Problem string `json:"problem,omitempty" doc:"the reason why the form would be refused"`
}

// withoutPersons wraps flow.Reads so that an intake cannot look cases up by identity number.
type withoutPersons struct{ flow.Reads }

// computeForm returns the value or error of each computed field of a resident's form. It stores nothing and looks
// up no identity number.
func (s *Service) computeForm(ctx context.Context, in *rest.Body[UnsentForm]) (*rest.Reply[[]ComputedValue], error) {
	version, who, err := s.resolveVersion(ctx, in.Body)
	if err != nil {
		return nil, err
	}

	d := *version.Definition
	d.Form, d.Triage = d.ResidentFields(), ""
	own := *version
	own.Definition = &d
	form, err := s.parseForm(version.Procedure.Kind, in.Body.Form)
	if err != nil {
		return nil, err
	}

	check, err := own.Intake(withoutPersons{s.Cases.FormReads}).Check(ctx, form, who, s.Clock.Now())
	if err != nil {
		return nil, err
	}

	values := []ComputedValue{}
	for _, f := range d.Form {
		v := ComputedValue{Field: f.Name}
		for _, found := range check.Findings {
			switch {
			case f.Computed == nil || found.Field != f.Name:
			case cases.IsBlocking(found):
				v.Problem = procedure.FullStop(found.Message)
			default:
				v.Value = found.Value
			}
		}
		if v.Value+v.Problem != "" {
			values = append(values, v)
		}
	}

	return rest.Answer(values), nil
}

// resolveVersion returns the published definition that validates b, and the filer. With a tracking code (a correction)
// it uses the version and filing day of that case. Without one it uses the current version of b.Kind, which must be
// open to residents.
func (s *Service) resolveVersion(ctx context.Context, b UnsentForm) (*flow.Published, procedure.Filer, error) {
	p, _ := s.Cases.Procedure(b.Kind)
	who := procedure.Filer{Actor: procedure.ResidentOf(""), District: p.District}
	if b.Code != "" {
		filed, err := s.findFilingByCode(ctx, b.Code)
		if err != nil {
			return nil, who, err
		}
		c, err := s.Cases.Reader.Case(ctx, access.Everything, filed.Case)
		if err != nil {
			return nil, who, err
		}
		p.Kind = c.Kind
		p.Version = c.Version
		who.District = c.District
		who.Filed = c.StartedAt
	} else if !p.Public {
		return nil, who, cases.ErrNoProcedure
	}

	version, err := s.Cases.Definitions.Published(ctx, p.Kind, p.Version)
	return version, who, err
}

// pickFields returns the members of a JSON form that belong to the given fields.
func pickFields(form []byte, fields []flow.Field) map[string]json.RawMessage {
	var all map[string]json.RawMessage
	_ = json.Unmarshal(form, &all) // what is no object has no fields
	kept := map[string]json.RawMessage{}
	for name, value := range all {
		if slices.ContainsFunc(fields, func(f flow.Field) bool { return f.Name == name }) {
			kept[name] = value
		}
	}
	return kept
}
