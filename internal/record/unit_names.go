package record

import (
	"cmp"
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/wording"
	"gongzhi/internal/slicex"
)

// Organisational units can be renamed or merged while a case runs. This file replaces their old names in texts with
// the current ones.

// streetSuffix ("office") ends the full name of a street, which is a subdistrict office. Notices name the street
// without it.
const streetSuffix = "办事处"

// Renamer returns a replacer that turns the names which units have had since a moment into their present names, for the
// texts of a case of the unit with the code own. typed lists texts that users entered (an address, a supplier). The
// replacer keeps these, and other units' names, if they merely contain a former name.
func Renamer(units []Unit, own string, since time.Time, typed []string) *strings.Replacer {
	names := presentNamesSince(units, TreeOf(units)[own], since)

	old := slices.DeleteFunc(slices.Collect(maps.Keys(names)), func(name string) bool { return names[name] == name })
	for _, text := range typed {
		_, isName := names[text]
		if !isName && slices.ContainsFunc(old, func(name string) bool { return strings.Contains(text, name) }) {
			names[text] = text
		}
	}

	var pairs []string
	// the longest match wins
	for _, name := range slices.SortedFunc(maps.Keys(names), func(a, b string) int {
		return cmp.Compare(len(b), len(a))
	}) {
		pairs = append(pairs, name, names[name])
	}

	return strings.NewReplacer(pairs...)
}

// presentNamesSince maps the names that units have had since a moment to their present names. A name that several have
// had means the one nearest to own in the tree, and maps to itself if two are equally near.
func presentNamesSince(units []Unit, own Unit, since time.Time) map[string]string {
	names, nearest := map[string]string{}, map[string]int{}
	add := func(old, present string, nearness int) {
		other, isTaken := names[old]
		switch {
		case !isTaken || nearness > nearest[old]:
			names[old], nearest[old] = present, nearness
		case nearness == nearest[old] && other != present:
			names[old] = old
		}
	}

	for _, u := range units {
		nearness := countSharedAncestors(u, own)
		add(u.Name, u.Name, nearness)
		for _, f := range u.Former {
			if f.Name == u.Name || f.Until.Before(since) {
				continue
			}

			add(f.Name, u.Name, nearness)
			if short, isOffice := strings.CutSuffix(f.Name, streetSuffix); isOffice {
				add(short, strings.TrimSuffix(u.Name, streetSuffix), nearness)
			}
		}
	}
	return names
}

// countSharedAncestors returns how many units lie on the paths of both a and b.
func countSharedAncestors(a, b Unit) int {
	isAboveB := func(code string) bool { return strings.Contains(b.Path, "/"+code+"/") }
	return len(slicex.Filter(strings.Split(a.Path, "/"), isAboveB))
}

// SignedBySuccessor returns a notice's signature with the name of a merged unit replaced by that of its successor. An
// election committee's signature stays: it was chosen by the merged community, and does not become the successor's.
func SignedBySuccessor(signed string, units []Unit) string {
	var issuer Unit
	short := func(u Unit) string { return strings.TrimSuffix(u.Name, streetSuffix) }
	for _, u := range units {
		name := short(u)
		if strings.HasPrefix(signed, name) &&
			(len(name) > len(short(issuer)) || (name == short(issuer) && u.MergedInto == "")) {
			issuer = u
		}
	}

	body := strings.TrimPrefix(signed, short(issuer))
	i := slices.IndexFunc(units, func(u Unit) bool { return u.Code == issuer.MergedInto })
	if i >= 0 && !strings.Contains(body, "选举委员会") {
		return short(units[i]) + body
	}

	return signed
}

// Sentence returns the Chinese sentence that describes an event, and its icon. An answer names the unit as it was
// called at that moment: the workflow knows only the name of the day on which the task opened.
func (t Tree) Sentence(e procedure.Event) (text, icon string) {
	var a procedure.Answered
	if e.Type == procedure.TaskAnswered && json.Unmarshal(e.Data, &a) == nil {
		if name := t[a.Holder.Unit].CorrectedName(a.Holder.UnitName, e.At); name != a.Holder.UnitName {
			a.Holder.UnitName = name
			e.Data = procedure.NewEvent(e.Type, e.At, e.Actor, e.Command, a).Data
		}
	}
	return wording.EventText(e)
}

// CorrectedName returns the unit's name at time at if recorded is a name that it had given up by then, and
// otherwise recorded.
func (u Unit) CorrectedName(recorded string, at time.Time) string {
	if slices.ContainsFunc(u.Former, func(f FormerUnit) bool { return f.Name == recorded && f.Until.Before(at) }) {
		return u.NameAt(at)
	}
	return recorded
}

// PresentNames maps each name that a unit of a district has had to the present name of the unit or its successor. A
// name that is ambiguous maps to itself.
func (t Tree) PresentNames(district string) map[string]string {
	names := map[string]string{}
	for _, u := range t {
		if u.District != district {
			continue
		}
		now := t[t.Successor(u.Code)].Name
		for _, f := range append([]FormerUnit{{Name: u.Name}}, u.Former...) {
			if other, taken := names[f.Name]; taken && other != now {
				names[f.Name] = f.Name
			} else {
				names[f.Name] = now
			}
		}
	}
	return names
}
