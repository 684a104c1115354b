package vacancy

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// This file lists the posts (roles in units) that a district must fill so that its procedures can run, and finds the
// units in which each is vacant.

// PostNeed is a post that procedures need, with the units in which it is vacant.
type PostNeed struct {
	Role     procedure.Role `json:"role"`
	RoleName string         `json:"role_name"`
	For      []string       `json:"for" doc:"the stages, or the procedures, that need it"`
	Filled   bool           `json:"filled"`
	Later    bool           `json:"later,omitempty" doc:"whether the post is filled while a case runs or is only advised, so that a vacancy is normal"`
	Text     string         `json:"text" doc:"a sentence that says where the post is vacant"`
	Vacant   []VacantUnits  `json:"vacant" doc:"the units in which the post is vacant, by parent unit; empty if it is filled, or if no unit has it"`

	Advised  bool             `json:"advised,omitempty" doc:"whether the post is only advised, so that no case waits for it"`
	Why      string           `json:"why,omitempty" doc:"the reason why the post is advised, in Chinese"`
	Proposed []ProposedHolder `json:"proposed,omitempty" doc:"the people of the staff who are proposed for the vacant post"`
}

// Missing reports whether the post is vacant, and is neither only advised nor appointed later, while a case runs.
func (n PostNeed) Missing() bool { return !n.Filled && !n.Later }

// VacantUnits are the units below one parent in which a post is vacant.
type VacantUnits struct {
	Parent string       `json:"parent" doc:"the name of the parent unit"`
	Units  []VacantUnit `json:"units"`
}

// VacantUnit names a unit.
type VacantUnit struct {
	Code string `json:"code"`
	Name string `json:"name"`
}

// demand collects where one role is needed, and for what.
type demand struct {
	role    procedure.Role
	reasons []string
	in      map[string]bool
}

type demands []*demand

// add records that a role is needed in some units, and for which stage or procedure.
func (list *demands) add(role procedure.Role, reason string, in []record.Unit) {
	i := slices.IndexFunc(*list, func(d *demand) bool { return d.role == role })
	if i < 0 {
		i, *list = len(*list), append(*list, &demand{role: role, in: map[string]bool{}})
	}
	d := (*list)[i]
	d.reasons = record.AppendOnce(d.reasons, reason)
	for _, u := range in {
		d.in[u.Code] = true
	}
}

// awaitedStages returns the stages of p and of its child procedures, except optional stages, amendments, the filer's
// own, those without a role, and those that a clerk or the street does where the community has no such post.
func awaitedStages(p procedure.Procedure, catalog []procedure.Procedure) []procedure.Stage {
	all := stagesNeedingPosts(p)
	for _, child := range catalog {
		if slices.Contains(p.Children, child.Kind) {
			all = append(all, stagesNeedingPosts(child)...)
		}
	}
	return slices.DeleteFunc(all, func(s procedure.Stage) bool {
		return s.Optional || s.Amends != nil || s.Seat.Role == "" || s.Seat.Where == procedure.AtFiler
	})
}

// stagesNeedingPosts returns a copy of p's stages, without the community's if clerks or the street can hold them.
func stagesNeedingPosts(p procedure.Procedure) []procedure.Stage {
	return slices.DeleteFunc(slices.Clone(p.Stages), func(s procedure.Stage) bool {
		return p.Clerks.HoldTasks && s.Seat.Role.Level() == procedure.Community
	})
}

// collectDemands adds to list the posts that p needs in the district: its initiator, the holders of its stages, and the
// superiors to whom delays are escalated. reason is recorded as what each post is needed for; if it is empty, the
// stage's title or the duty is recorded.
func (r *Roster) collectDemands(list *demands, p procedure.Procedure, catalog []procedure.Procedure, reason string) {
	add := func(needed procedure.Seat, stage string, in []record.Unit) {
		r.addDemand(list, needed, cmp.Or(reason, stage), in)
	}
	if p.Street != "" {
		r = r.Within(p)
	}

	if !p.Child && !p.Initiator.IsAllStaff() {
		level := p.Initiator.Level()
		add(procedure.Seat{Role: p.Initiator}, "发起", r.filterUnits(func(u record.Unit) bool {
			return (r.held[seat{u.Code, p.Initiator}] && (level == procedure.Department || u.Level == level)) ||
				(level != procedure.Department && u.Level == level && !r.canFile(p, u))
		}))
	}

	waited := awaitedStages(p, catalog)
	for _, s := range waited {
		add(s.Seat, s.Title, r.unitsForSeat(p, s.Seat))
	}
	for _, s := range waited {
		if s.EscalateTo.Role != "" {
			add(s.EscalateTo, "接收超期上报", r.unitsForSeat(p, s.EscalateTo))
		}
	}
}

// Needs returns the posts that p and its child procedures in catalog need, filled or vacant: initiator,
// stages, then superiors.
func (r *Roster) Needs(p procedure.Procedure, catalog []procedure.Procedure) []PostNeed {
	var list demands
	r.collectDemands(&list, p, catalog, "")
	return r.describeNeeds(list)
}

// AllNeeds returns the posts that the procedures of a catalogue need, each once.
func (r *Roster) AllNeeds(catalog []procedure.Procedure) []PostNeed {
	var list demands
	for _, p := range catalog {
		r.collectDemands(&list, p, catalog, p.Name)
	}
	return r.describeNeeds(list)
}

// FilingWarnings returns a warning for each vacant post at which a case of p, filed in unit, would stop; a post that is
// appointed later gets only a remark. Any string in form that is a unit's code counts as a unit that the case concerns.
func (r *Roster) FilingWarnings(
	p procedure.Procedure, catalog []procedure.Procedure, unit string, form json.RawMessage,
) procedure.Findings {
	named := map[string]bool{}
	var value any
	if json.Unmarshal(form, &value) == nil {
		collectStrings(value, named)
	}

	concerned := r.filterUnits(func(u record.Unit) bool { return u.Code == unit || named[u.Code] })
	var list demands
	for _, s := range awaitedStages(p, catalog) {
		in := r.filterUnits(func(u record.Unit) bool {
			switch filer := r.all[unit]; {
			case s.Seat.Where != procedure.AtInitiator:
			case filer.Level == procedure.Community && s.Seat.Role.Level() == procedure.Street:
				return u.Code == filer.Parent
			default:
				return u.Code == unit
			}
			return u.Level == s.Seat.Role.Level() &&
				slices.ContainsFunc(concerned, func(c record.Unit) bool { return strings.HasPrefix(c.Path, u.Path) })
		})
		switch {
		case s.Seat.Where == procedure.AtDistrict || s.Seat.Where == procedure.AtNamed ||
			(s.Seat.Where == procedure.AtTarget && s.Seat.Role.Level() == procedure.Department):
			r.addDemand(&list, s.Seat, s.Title, r.unitsForSeat(p, s.Seat))
		case len(in) > 0:
			r.addDemand(&list, s.Seat, s.Title, in)
		}
	}

	var found procedure.Findings
	for _, n := range r.describeNeeds(list) {
		switch {
		case n.Filled:
		case n.Later:
			found.Fine("seat.later", "", "选举委员会推选产生后，请系统管理员任命%s，「%s」由其办理",
				n.RoleName, n.For[0])
		default:
			found.Warn("seat.vacant", "", "%s。可以提交，但办件将在「%s」环节无人可办，请系统管理员先行任命", n.Text, n.For[0])
		}
	}

	return found
}

// collectStrings adds every string value in decoded JSON to the set into.
func collectStrings(value any, into map[string]bool) {
	switch v := value.(type) {
	case string:
		into[v] = true
	case []any:
		for _, item := range v {
			collectStrings(item, into)
		}
	case map[string]any:
		for _, item := range v {
			collectStrings(item, into)
		}
	}
}

// describeNeeds returns one PostNeed for each demanded role, with the units in which it is vacant.
func (r *Roster) describeNeeds(list demands) []PostNeed {
	needs := make([]PostNeed, len(list))
	for i, d := range list {
		in := r.filterUnits(func(u record.Unit) bool { return d.in[u.Code] })
		vacant := r.vacantUnits(d.role, in)
		n := PostNeed{
			Role:     d.role,
			RoleName: r.title(d.role),
			For:      d.reasons,
			Filled:   len(in) > 0 && len(vacant) == 0,
			Later:    d.role == procedure.ElectionCommittee,
			Vacant:   []VacantUnits{},
		}

		for j, u := range vacant {
			if j == 0 || vacant[j-1].Parent != u.Parent {
				n.Vacant = append(n.Vacant, VacantUnits{Parent: r.all[u.Parent].Name})
			}
			group := &n.Vacant[len(n.Vacant)-1]
			group.Units = append(group.Units, VacantUnit{u.Code, u.Name})
		}

		n.Text = r.vacancySentence(n, in, vacant)
		needs[i] = n
	}
	return needs
}

// vacancySentence says in Chinese where a post is vacant (naming at most three units), or that it is filled. in are the
// units that need it.
func (r *Roster) vacancySentence(n PostNeed, in, vacant []record.Unit) string {
	kind := "单位"
	if level := n.Role.Level(); level != procedure.Department {
		kind = level.Title()
	}

	var names []string
	for _, u := range vacant[:min(3, len(vacant))] {
		if len(r.filterUnits(func(o record.Unit) bool { return o.Name == u.Name })) > 1 {
			u.Name += "（" + r.all[u.Parent].Name + "）"
		}
		names = append(names, u.Name)
	}

	switch {
	case n.Filled:
		return fmt.Sprintf("%d 个%s已任命%s", len(in), kind, n.RoleName)
	case len(in) == 0:
		return "本区尚未任命" + n.RoleName
	case len(vacant) <= 3:
		return strings.Join(names, "、") + "尚未任命" + n.RoleName
	}

	return fmt.Sprintf("%s等 %d 个%s尚未任命%s", strings.Join(names, "、"), len(vacant), kind, n.RoleName)
}
