package definitions

import (
	"context"
	"encoding/json"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/server/definitions"
	"gongzhi/test/sim"
	"gongzhi/test/sim/memengine"
)

// orderStandard asks for the newest standard of a definition in all its running cases, from a day.
func orderStandard(w *sim.World, kind procedure.Kind, from calendar.Date) (order definitions.MigrationView) {
	path := "/definitions/" + string(kind) + "/migration"
	numbers := slicex.FilterMap(w.Cases, func(c *sim.Case) (string, bool) { return c.Number, c.Case.Kind == kind })
	w.Admin.Post(path, sim.Object{
		"version": len(w.Library().Versions[kind]),
		"cases":   numbers,
		"reason":  "区政府调整了标准",
		"from":    from,
	}).Into(&order)
	return order
}

// applyStandards runs the server's job that moves the cases whose standard is in force.
func applyStandards(w *sim.World) {
	for _, job := range w.Program.Jobs {
		if job.Name != "standards" {
			continue
		}
		if err := job.Run(memengine.AsOneCaller(context.Background())); err != nil {
			w.Failf("standard.job", "", "%v", err)
		}
	}
	w.Advance(w.Now())
}

func readStandard(by *sim.Actor, kind procedure.Kind) (view definitions.StandardView) {
	by.Get("/standards/" + string(kind)).Into(&view)
	return view
}

func answerStandard(by *sim.Actor, kind procedure.Kind, order string, agrees bool) *sim.Response {
	return by.Post("/standards/"+string(kind)+"/confirmation", sim.Object{
		"id":     order,
		"agree":  agrees,
		"reason": "和文件不一致",
	})
}

func settleArrears(by *sim.Actor, kind procedure.Kind, rows []definitions.ArrearRow) *sim.Response {
	ids := slicex.Map(rows, func(row definitions.ArrearRow) string { return row.ID })
	return by.Post("/standards/"+string(kind)+"/settlement", sim.Object{"arrears": ids, "note": "已经补发，凭证 12 号"})
}

// followsDueStandard reports whether a field has its value by a confirmed standard to which the case has not been
// able to move yet.
func (d *definitionCase) followsDueStandard(field string, form sim.Object) bool {
	kind := d.Case.Case.Kind
	order, err := d.W.Program.Store.Migration(context.Background(), kind)
	isDeferred := func(c record.MigrationCase) bool { return c.Case == d.Number && c.IsDeferred() }
	if err != nil || !slices.ContainsFunc(order.Cases, isDeferred) {
		return false
	}
	next := d.W.Library().Newest(kind)
	want, _ := computedValue(next, *next.Field(field), form)
	return want == form[field]
}

// changeStandard sometimes gives an allowance other amounts from a past day. The bureau confirms or refuses them, and
// settles the arrears.
func (d *definitionCase) changeStandard() {
	w, kind := d.W, d.Case.Case.Kind
	if d.def.Template != "allowance" || len(w.Library().Versions[kind]) >= maxVersions || !w.Upset(10) {
		return
	}

	var next flow.Definition
	d.Decode(json.RawMessage(w.Library().Newest(kind).Text()), &next)
	bands := next.Field("amount").Computed.Bands
	for i := range bands {
		bands[i].Value += int64(w.Between(-30, 90))*100 + 1
	}

	setRetired(w, kind, false)
	if !w.Publish(DraftDefinition(w, kind, &next)) {
		return
	}
	order := orderStandard(w, kind, w.Today().AddDays(-w.Between(0, 400)))

	bureau := w.Actor(next.Stage("grant").Who.Units[0].Code, procedure.DepartmentClerk)
	if bureau == nil || readStandard(bureau, kind).Order == nil {
		w.Admin.Post("/definitions/"+string(kind)+"/migration/review", sim.Object{
			"id":     order.ID,
			"agree":  false,
			"reason": "没有人确认",
		})
		return
	}

	w.CheckDutyShown("/standards/"+string(kind), bureau)
	answerStandard(bureau, kind, order.ID, w.Chance(80)).Must()
	applyStandards(w)
	hasAmount := func(b flow.Band) bool { return d.Form()["amount"] == float64(b.Value) }
	if hasMoved := d.Case.Case.Version == order.Version; hasMoved != slices.ContainsFunc(bands, hasAmount) {
		d.Failf("standard.amount", "under version %d its amount is %v", d.Case.Case.Version, d.Form()["amount"])
	}
	if arrears := readStandard(bureau, kind).Arrears; len(arrears) > 0 {
		settleArrears(bureau, kind, arrears).Must()
	}
}
