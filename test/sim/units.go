package sim

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"
	"time"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// UnitChange renames a unit, moves it below another, or merges it into another.
type UnitChange struct {
	Action  string // rename, move, merge
	Unit    string
	To      string // the new name, or the code of the other unit
	invalid bool   // the handbook says that it is refused
}

// changeUnit changes a unit, mostly one that a case concerns, and sometimes in a way that must be refused.
func (c *Case) changeUnit() {
	w := c.W
	all := w.units()
	u := Pick(w, all)

	concerned := slices.DeleteFunc(slices.Clone(all), func(u record.Unit) bool {
		return !slices.ContainsFunc(c.Tasks, func(t cases.TaskView) bool { return t.Holder.Unit == u.Code }) &&
			u.Code != c.Case.Unit
	})
	if len(concerned) > 0 && w.Chance(80) {
		u = Pick(w, concerned)
	}

	if w.Chance(25) {
		w.ApplyUnitChange(w.invalidUnitChange(u))
		return
	}
	w.ApplyUnitChange(w.validUnitChange(u))
}

// validUnitChange leaves every street a community, and the district all its kinds of post. One new name in three is
// that of another unit.
func (w *World) validUnitChange(u record.Unit) UnitChange {
	peers := slices.DeleteFunc(w.units(), func(o record.Unit) bool { return o.Level != u.Level || o.Code == u.Code })
	name := fmt.Sprintf("第%d%s", w.Requests, u.Level.Title())
	if len(peers) > 0 && w.Chance(33) {
		name = Pick(w, peers).Name
	}

	changes := []UnitChange{{Action: "rename", Unit: u.Code, To: name}}
	if u.Level == procedure.Department {
		applicants := DepartmentsWith(procedure.DepartmentClerk)
		if !slices.Contains(applicants, u.Code) || slices.Contains(DepartmentsWith(procedure.AdmissionMember), u.Code) {
			return changes[0]
		}
		peers = slices.DeleteFunc(peers, func(o record.Unit) bool { return !slices.Contains(applicants, o.Code) })
	}

	if len(peers) == 0 || (u.Level == procedure.Community && len(w.CommunitiesOf(u.Parent)) == 1) {
		return changes[0]
	}

	changes = append(changes, UnitChange{Action: "merge", Unit: u.Code, To: Pick(w, peers).Code})
	for _, street := range w.Streets {
		if u.Level == procedure.Community && street.Code != u.Parent {
			changes = append(changes, UnitChange{Action: "move", Unit: u.Code, To: street.Code})
		}
	}

	return Pick(w, changes)
}

func (w *World) invalidUnitChange(u record.Unit) UnitChange {
	otherLevel := Pick(w, slices.DeleteFunc(w.units(), func(o record.Unit) bool { return o.Level == u.Level })).Code
	changes := []UnitChange{
		{Action: "rename", To: " "},
		{Action: "move", To: u.Code},
		{Action: "move", To: u.Parent},
		{Action: "move", To: Pick(w, w.Communities).Code},
		{Action: "move", To: "NONE"},
		{Action: "merge", To: u.Code},
		{Action: "merge", To: otherLevel},
	}

	for _, m := range w.Merged {
		changes = append(changes, UnitChange{Action: "merge", To: m.Code}, UnitChange{
			Action: "merge",
			Unit:   m.Code,
			To:     m.MergedInto,
		})
	}

	change := Pick(w, changes)
	change.Unit, change.invalid = cmp.Or(change.Unit, u.Code), true
	return change
}

// ApplyUnitChange has the administrator make a change, after its preview, and holds the invariants.
func (w *World) ApplyUnitChange(change UnitChange) {
	for w.Housekeep(); !w.Quiet(); {
		w.Advance(w.Now().Add(time.Minute))
	}
	before, path := w.readUnits(change), "/units/"+change.Unit

	var r *Response
	if change.Action == "rename" {
		r = w.Admin.Do(http.MethodPut, path, Object{"name": change.To})
	} else {
		body := Object{"action": change.Action, "to": change.To}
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
		w.Coverage.Reach(refusedUnitChange)
		w.checkUnchanged("unit.refusal-changes", before, w.readUnits(change))
		return
	}

	w.Coverage.Reach("unit/" + change.Action)
	w.followUnitChange(change)
	w.Advance(w.Now())
	w.checkUnitChange(before, w.readUnits(change))
	w.checkMergedVotes(change)
}

// followUnitChange updates the simulator's own district.
func (w *World) followUnitChange(change UnitChange) {
	for _, list := range []*[]record.Unit{&w.Departments, &w.Streets, &w.Communities} {
		i := slices.IndexFunc(*list, func(u record.Unit) bool { return u.Code == change.Unit })
		switch {
		case i < 0:
		case change.Action == "rename":
			(*list)[i].Name = change.To
		case change.Action == "move":
			(*list)[i].Parent = change.To
		default:
			(*list)[i].MergedInto = change.To
			w.Merged = append(w.Merged, (*list)[i])
			*list = slices.Delete(*list, i, i+1)
		}
	}

	for i, u := range w.Communities {
		w.Communities[i].Parent = w.Successor(u.Parent)
	}
	if change.Action != "merge" {
		return
	}

	there := w.Holders(change.To, "")
	w.Actors = slices.DeleteFunc(w.Actors, func(a *Actor) bool { // who has the same post in both keeps one
		return a.Unit == change.Unit && slices.ContainsFunc(there, func(o *Actor) bool {
			return o.User == a.User && o.Role == a.Role && o.Custom == a.Custom
		})
	})
	for _, a := range slices.Concat(w.Actors, w.assistants, w.leaders) {
		a.Unit = w.Successor(a.Unit)
	}
}

// units are the departments, streets and communities in use.
func (w *World) units() []record.Unit { return slices.Concat(w.Departments, w.Streets, w.Communities) }

// Successor is the unit that does the work of a unit today: itself, unless it was merged.
func (w *World) Successor(code string) string {
	for _, m := range w.Merged { // in the order of the merges
		if m.Code == code {
			code = m.MergedInto
		}
	}
	return code
}

// InUse are those of some units that were not merged.
func (w *World) InUse(codes []string) []string {
	return slices.DeleteFunc(slices.Clone(codes), func(code string) bool { return w.Successor(code) != code })
}
