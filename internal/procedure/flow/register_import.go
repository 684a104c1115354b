package flow

import (
	"encoding/json"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// A register is a table that cases write rows into, but rows can also be imported without a case. This file tells the
// import which columns a definition writes, and validates the imported values.

// Written is all that a definition writes into one register.
type Written struct {
	procedure.Registered // the register, with the columns of all steps, and with its defaults
	States               []string
}

// Registers returns, for each register that the definition writes into, the columns and states that it writes.
func (d *Definition) Registers() (all []Written) {
	entries := d.RegisterEntries()
	for _, e := range entries {
		if !d.HasColumns(e) || slices.ContainsFunc(all, func(w Written) bool { return w.Register == e.Register }) {
			continue
		}
		var fields, states []string
		for _, step := range entries {
			if step.Register == e.Register && d.HasColumns(step) && step.Fields[0] == e.Fields[0] {
				fields = slicex.AppendMissing(fields, step.Fields...)
				states = slicex.AppendMissing(states, step.State, step.Otherwise)
			}
		}
		e.Fields, e.State = fields, ""
		all = append(all, Written{d.Row(e).WithDefaults(), states})
	}
	return all
}

// CheckPast returns findings for values that are imported into a register without a case. No field is required and no
// day has to lie ahead. It skips values that cannot be decoded, single choices, units, rows and attachments.
func (d *Definition) CheckPast(values map[string]json.RawMessage, today calendar.Date) []procedure.Finding {
	r := &FormReader{FormIntake: FormIntake{Published: &Published{Definition: d}}, today: today}
	for _, f := range d.Form {
		v, err := f.parseValue(values[f.Name])
		if err != nil || v.Is == "" {
			continue
		}

		switch f.Type {
		case procedure.FieldText, procedure.FieldLong, procedure.FieldPhone:
			r.checkText(f, v.Is)
		case procedure.FieldNumber, procedure.FieldMoney:
			r.CheckNumber(f, v.Is)
		case procedure.FieldChoices:
			r.checkChoices(f, v)
		case procedure.FieldID:
			r.checkIdentityNumber(f, v.Is)
		case procedure.FieldAccount:
			r.checkAccount(f, v.Is)
		case procedure.FieldDate:
			if v.Is < r.Values.Get(f.Within).Is {
				r.addError("form.within", f, "「%s」不得早于「%s」", f.Title, d.Field(f.Within).Title)
			} else if f.Happened != "" && v.Is > today.String() {
				r.addError("form.date", f, "「%s」不得晚于今天", f.Title)
			}
		}

		r.Values = append(r.Values, v)
	}
	return r.Findings
}
