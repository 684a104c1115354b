package sim

import (
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/server/definitions"
	"gongzhi/server/residents"
)

// TemplateKind returns the kind under which the district publishes a template.
func TemplateKind(name string) procedure.Kind {
	return procedure.Kind(strings.ToLower(DistrictCode) + "-" + name)
}

// publications is what a world has published, and the codes of the residents who have filed a case.
type publications struct {
	Kinds    []procedure.Kind
	Versions map[procedure.Kind][]*flow.Definition
	Codes    map[string]string
	Cards    map[string]any // the last identity number in each field
	Hotline  *Client        // nil until it has filed a case
}

// Library returns the definitions that this world has published.
func (w *World) Library() *publications {
	if w.Memory["library"] == nil {
		w.Memory["library"] = &publications{
			Versions: map[procedure.Kind][]*flow.Definition{},
			Codes:    map[string]string{},
			Cards:    map[string]any{},
		}
	}
	return w.Memory["library"].(*publications)
}

func (l *publications) Newest(kind procedure.Kind) *flow.Definition {
	return l.Versions[kind][len(l.Versions[kind])-1]
}

// Publish has a draft published and confirmed. It is false when the checker refuses it.
func (w *World) Publish(v definitions.DefinitionView) bool {
	d, path := v.Definition.Expand(), "/definitions/"+string(v.Kind)
	roles := slices.DeleteFunc(slices.Clone(d.Starts), procedure.Role.IsAllStaff)
	if len(roles) < len(d.Starts) { // the rehearsal files as this post for all staff
		roles = append(roles, procedure.StreetOffice)
	}

	for _, l := range d.Lines() {
		if l.Ask != nil && l.Ask.Who.Role != "" && !l.Ask.Who.Role.IsOffice() {
			roles = append(roles, l.Ask.Who.Role)
		}
	}

	for _, role := range roles {
		if len(w.Holders("", role)) == 0 {
			w.Appoint(Pick(w, w.UnitsFor(role)), role)
		}
	}

	r := w.Admin.Post(path+"/versions", Object{"revision": v.Revision})
	if r.Says("definition.flawed") {
		return false
	}
	var proposed definitions.DefinitionView
	r.Into(&proposed)
	w.CheckDutyShown(path, w.Operator)
	w.Operator.Post(path+"/review", Object{"revision": proposed.Revision, "agree": true}).Must()
	l := w.Library()
	l.Versions[v.Kind] = append(l.Versions[v.Kind], d)
	if !slices.Contains(l.Kinds, v.Kind) {
		l.Kinds = append(l.Kinds, v.Kind)
	}

	return true
}

// UnitsFor are the units in which a post belongs.
func (w *World) UnitsFor(role procedure.Role) []string {
	if role.Level() == procedure.Department {
		return w.InUse(DepartmentsWith(role))
	}
	return w.UnitsAt(role.Level())
}

// UnitsAt returns the codes of the units at a level.
func (w *World) UnitsAt(level procedure.Level) (codes []string) {
	if level == procedure.Department {
		return w.UnitsFor(procedure.DepartmentClerk)
	}
	for _, u := range slices.Concat(w.Streets, w.Communities) {
		if u.Level == level {
			codes = append(codes, u.Code)
		}
	}
	return codes
}

// PublishTemplate publishes a template of the library as it is.
func (w *World) PublishTemplate(name string) (v definitions.DefinitionView) {
	w.Admin.Post("/definitions", Object{"template": name}).Into(&v)
	if !w.Publish(v) {
		w.Fatalf("template.refused", "", "%s cannot be published", v.Name)
	}
	return v
}

// What an applicant does with his lookup code: he corrects his application, or withdraws it.

// IssueSlip has a clerk print the slip of a case that he has filed.
func (w *World) IssueSlip(clerk *Actor, number string) string {
	var slip residents.ResidentSlip
	clerk.Post("/cases/"+number+"/slip", nil).Into(&slip)
	w.Library().Codes[number] = slip.Code
	return slip.Code
}
