package definitions

import (
	"encoding/json"
	"maps"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/server/residents"
	"gongzhi/test/sim"
)

func correctAsResident(
	resident *sim.Client, code string, ask residents.FollowedAsk, form sim.Object, opinion string, papers ...sim.File,
) *sim.Response {
	raw, _ := json.Marshal(form) // it has nothing but texts, numbers and lists
	defer resident.W.Observe()
	return resident.Upload("/public/cases/correction", map[string]string{
		"code":    code,
		"task":    ask.Task,
		"answer":  string(ask.Answer),
		"form":    string(raw),
		"opinion": opinion,
	}, papers...)
}

// actAsApplicant sends a correction that is asked for, and now and then withdraws. He must never be shown a
// field of the staff.
func (d *definitionCase) actAsApplicant(resident *sim.Client, code string, seen residents.Followed) {
	w := d.W
	if ask := seen.Withdrawal; ask != nil && d.def.Template == "report" {
		d.Failf("definition.withdrawal", "a report can be withdrawn")
	} else if ask != nil && w.Chance(10) {
		resident.Post("/public/cases/answer", sim.Object{"code": code, "task": ask.Task, "answer": ask.Answer})
		w.Observe()
		return
	}

	c := seen.Supplement
	if c == nil {
		return
	}
	for name := range c.Form {
		if f := d.def.Field(name); f.At != "" || f.ForStaff() {
			d.Failf("definition.private", "the applicant reads %s", f.Title)
		}
	}

	form := maps.Clone(d.Form())
	texts := slices.DeleteFunc(slices.Clone(c.Fields), func(f flow.Field) bool {
		return form[f.Name] == nil ||
			(f.Type != procedure.FieldText && f.Type != procedure.FieldLong && f.Type != procedure.FieldPhone)
	})
	if len(texts) > 0 {
		f := sim.Pick(w, texts)
		form[f.Name] = d.filler.value(f, form)
	}

	correctAsResident(resident, code, sim.Pick(w, c.Answers), form, "补上了。")
}
