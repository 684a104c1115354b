package definitions

import (
	"encoding/json"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
)

// maxVersions bounds how often a world publishes one definition, which costs more than a case.
const maxVersions = 3

// reviseAndMigrate sometimes publishes a changed version of a random definition and moves its running cases.
func (d *definitionCase) reviseAndMigrate() {
	w, kind := d.W, d.Case.Case.Kind
	if d.def.Template != "" || len(w.Library().Versions[kind]) >= maxVersions || !w.Upset(4) {
		return
	}

	var next flow.Definition
	d.Decode(json.RawMessage(w.Library().Newest(kind).Text()), &next)
	a := &author{World: w, def: &next, names: 1000 * len(w.Library().Versions[kind])}

	for _, l := range next.Lines() {
		switch {
		case l.Ask == nil || !w.Chance(30):
		case len(l.Ask.Within) > 0 && w.Chance(70):
			l.Ask.Within[0].N = w.Between(1, 6)
		case l.Ask.Who.At == "streets":
			l.Ask.Who.Role = procedure.StreetHead
		}
	}

	if last := slices.IndexFunc(next.Order, func(l flow.Line) bool { return l.Name == "done" }); last >= 0 {
		next.Order = slices.Insert(next.Order, w.Between(0, last), a.approval(false))
	}
	setRetired(w, kind, false)
	if w.Publish(DraftDefinition(w, kind, &next)) {
		Migrate(w, kind)
	}
}
