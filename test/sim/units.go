package sim

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"
	"time"

	"gongzhi/internal/cases"
	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// unitChange renames a unit, moves it below another, or merges it into another.
type unitChange struct {
	action  string // rename, move, merge
	unit    string
	to      string // the new name, or the code of the other unit
	invalid bool   // the handbook says that it is refused
}

// changeUnit changes a unit, mostly one that a case concerns, and sometimes in a way that must be refused.
func (c *Case) changeUnit() {
	w := c.W
	all := w.units()
	u := Pick(w, all)
	concerned := slices.DeleteFunc(slices.Clone(all), func(u record.Unit) bool {
		return !slices.ContainsFunc(c.Tasks, func(t cases.TaskView) bool { return t.Holder.Unit == u.Code }) && u.Code != c.Case.Unit
	})
	if len(concerned) > 0 && w.Chance(80) {
		u = Pick(w, concerned)
	}
	if w.Chance(25) {
		w.applyUnitChange(w.invalidUnitChange(u))
		return
	}
	w.applyUnitChange(w.validUnitChange(u))
}

// validUnitChange leaves every street a community, and the district all its kinds of post. One new name in three is that of another unit.
func (w *World) validUnitChange(u record.Unit) unitChange {
	peers := slices.DeleteFunc(w.units(), func(o record.Unit) bool { return o.Level != u.Level || o.Code == u.Code })
	name := fmt.Sprintf("第%d%s", w.requests, u.Level.Title())
	if len(peers) > 0 && w.Chance(33) {
		name = Pick(w, peers).Name
	}
	changes := []unitChange{{action: "rename", unit: u.Code, to: name}}
	if u.Level == procedure.Department {
		applicants := departmentsWith(procedure.DepartmentClerk)
		if !slices.Contains(applicants, u.Code) || slices.Contains(departmentsWith(procedure.AdmissionMember), u.Code) {
			return changes[0]
		}
		peers = slices.DeleteFunc(peers, func(o record.Unit) bool { return !slices.Contains(applicants, o.Code) })
	}
	if len(peers) == 0 || u.Level == procedure.Community && len(w.CommunitiesOf(u.Parent)) == 1 {
		return changes[0]
	}
	changes = append(changes, unitChange{action: "merge", unit: u.Code, to: Pick(w, peers).Code})
	for _, street := range w.Streets {
		if u.Level == procedure.Community && street.Code != u.Parent {
			changes = append(changes, unitChange{action: "move", unit: u.Code, to: street.Code})
		}
	}
	return Pick(w, changes)
}

func (w *World) invalidUnitChange(u record.Unit) unitChange {
	otherLevel := Pick(w, slices.DeleteFunc(w.units(), func(o record.Unit) bool { return o.Level == u.Level })).Code
	changes := []unitChange{
		{action: "rename", to: " "},
		{action: "move", to: u.Code},
		{action: "move", to: u.Parent},
		{action: "move", to: Pick(w, w.Communities).Code},
		{action: "move", to: "NONE"},
		{action: "merge", to: u.Code},
		{action: "merge", to: otherLevel},
	}
	for _, m := range w.merged {
		changes = append(changes, unitChange{action: "merge", to: m.Code}, unitChange{action: "merge", unit: m.Code, to: m.MergedInto})
	}
	change := Pick(w, changes)
	change.unit, change.invalid = cmp.Or(change.unit, u.Code), true
	return change
}

// applyUnitChange has the administrator make a change, after its preview, and holds the invariants.
func (w *World) applyUnitChange(change unitChange) {
	for w.housekeep(); !w.quiet(); {
		w.Advance(w.Now().Add(time.Minute))
	}
	before, path := w.readUnits(change), "/units/"+change.unit
	var r *Response
	if change.action == "rename" {
		r = w.Admin.Do(http.MethodPut, path, Object{"name": change.to})
	} else {
		body := Object{"action": change.action, "to": change.to}
		w.Admin.Post(path+"/reorganisation/preview", body)
		w.checkUnchanged("unit.preview-changes", before, w.readUnits(change))
		r = w.Admin.Post(path+"/reorganisation", body)
	}
	switch {
	case r.OK() && change.invalid:
		w.Fatalf("unit.accepted", "", "%+v is accepted", change)
	case !r.OK() && !change.invalid:
		w.Failf("unit.refused", "", "%+v → %s", change, r)
	}
	if !r.OK() {
		w.coverage.reach(refusedUnitChange)
		w.checkUnchanged("unit.refusal-changes", before, w.readUnits(change))
		return
	}
	w.coverage.reach("unit/" + change.action)
	w.followUnitChange(change)
	w.Advance(w.Now())
	w.checkUnitChange(before, w.readUnits(change))
	w.checkMergedVotes(change)
}

// followUnitChange updates the simulator's own district.
func (w *World) followUnitChange(change unitChange) {
	for _, list := range []*[]record.Unit{&w.Departments, &w.Streets, &w.Communities} {
		i := slices.IndexFunc(*list, func(u record.Unit) bool { return u.Code == change.unit })
		switch {
		case i < 0:
		case change.action == "rename":
			(*list)[i].Name = change.to
		case change.action == "move":
			(*list)[i].Parent = change.to
		default:
			(*list)[i].MergedInto = change.to
			w.merged = append(w.merged, (*list)[i])
			*list = slices.Delete(*list, i, i+1)
		}
	}
	for i, u := range w.Communities {
		w.Communities[i].Parent = w.successor(u.Parent)
	}
	if change.action != "merge" {
		return
	}
	there := w.Holders(change.to, "")
	w.Actors = slices.DeleteFunc(w.Actors, func(a *Actor) bool { // who has the same post in both keeps one
		return a.Unit == change.unit && slices.ContainsFunc(there, func(o *Actor) bool { return o.User == a.User && o.Role == a.Role && o.custom == a.custom })
	})
	for _, a := range slices.Concat(w.Actors, w.assistants, w.leaders) {
		a.Unit = w.successor(a.Unit)
	}
}

// units are the departments, streets and communities in use.
func (w *World) units() []record.Unit { return slices.Concat(w.Departments, w.Streets, w.Communities) }

// successor is the unit that does the work of a unit today: itself, unless it was merged.
func (w *World) successor(code string) string {
	for _, m := range w.merged { // in the order of the merges
		if m.Code == code {
			code = m.MergedInto
		}
	}
	return code
}

// inUse are those of some units that were not merged.
func (w *World) inUse(codes []string) []string {
	return slices.DeleteFunc(slices.Clone(codes), func(code string) bool { return w.successor(code) != code })
}
