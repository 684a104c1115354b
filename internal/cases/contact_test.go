package cases

import (
	"testing"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
)

func TestACallBackNeedsAPhoneNumberAndANumberNeedsACallBack(t *testing.T) {
	t.Parallel()
	type blocked = map[procedure.Answer]Blocker
	definedAs := func(template string, phone procedure.FieldType) func(*workplace) {
		definition := flow.Definition{Template: template, Form: []flow.Field{{Name: "phone", Type: phone}}}
		return func(w *workplace) { w.service.Definitions = oneDefinition{definition: &definition} }
	}
	noNumber := withForm(`{"phone":" "}`)
	offersOnly := func(i int) func(*workplace) {
		return func(w *workplace) { w.Review().Options = w.Review().Options[i : i+1] }
	}
	rule := serviceRuleOf(t, func(w *workplace) (blocked, error) {
		found := blocked{}
		return found, w.service.blockByContact(t.Context(), w.Grant, *w.Review(), found)
	}, definedAs("report", procedure.FieldPhone), func(w *workplace) {
		w.Review().Options = []procedure.Option{
			{Answer: "satisfied", Resident: "满意"},
			{Answer: unreported},
			{Answer: "verified", Resident: "已核实", Opinion: true},
			{Answer: procedure.Agree},
		}
	})

	rule.gives(blocked{unreported: {Why: errHasContact}}, "the resident has left a number")
	rule.gives(blocked{unreported: {Why: errHasContact}}, "whatever else is offered", offersOnly(1))
	rule.gives(blocked{}, "in another template", definedAs("", procedure.FieldPhone))
	rule.gives(blocked{"satisfied": {Why: errNoContact}}, "he has left none", noNumber)
	rule.gives(blocked{"satisfied": {Why: errNoContact}}, "whatever else is offered", noNumber, offersOnly(0))
	rule.gives(blocked{}, "the form asks for none", noNumber, definedAs("report", procedure.FieldText))
}
