package forms

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/catalog"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/record"
	"gongzhi/test/sim"
)

// TestOnlyTheRequiredFieldsGiveTheRulesOfThePage files each built-in procedure twice: with only the fields that the
// server demands, and with those and all that the console adds by itself. Both cases must start with the same facts.
func TestOnlyTheRequiredFieldsGiveTheRulesOfThePage(t *testing.T) {
	t.Parallel()
	var compared sync.Map
	t.Cleanup(func() {
		for _, p := range catalog.All() {
			_, isCompared := compared.Load(p.Kind)
			assert.True(t, isCompared || p.Child, "no model has filed %s", p.Kind)
		}
	})

	t.Run("letters", func(t *testing.T) {
		t.Parallel()
		compareLetters(t, &compared)
	})
	for _, m := range sim.Models() {
		if m.Weight == 0 || m.IsFormer {
			continue
		}
		t.Run(m.Name, func(t *testing.T) {
			t.Parallel()
			sim.RunScript(t, sim.QuickSeed(m), m, func(w *sim.World) {
				left := slices.Clone(m.Kinds)
				w.BeforeWrite = func(c *sim.Client, path string, body any) {
					if kind := compareFilings(t, c, path, body); kind != "" {
						compared.Store(kind, true)
						left = slices.DeleteFunc(left, func(own procedure.Kind) bool { return own == kind })
					}
					if len(left) == 0 {
						panic(sim.Abort{})
					}
				}
				m.File(w)
				w.Observe()
				w.PlayOut()
			})
		})
	}
}

// compareLetters makes the comparison for the letters of suppliers, which a model files only now and then.
func compareLetters(t *testing.T, compared *sync.Map) {
	m := sim.ModelNamed("purchase")
	sim.PlayScript(t, sim.QuickSeed(m), m, func(w *sim.World) {
		m.File(w)
		w.Observe()
		about := w.Cases[0]
		buyer := w.Actor(about.Case.Unit, procedure.StreetOffice)

		letter := sim.Object{"purchase": about.Number, "by": "示例-服务社", "received": w.Today(), "points": "请予说明。"}
		for kind, filing := range map[string]struct {
			by   *sim.Actor
			form sim.Object
		}{
			"purchase-inquiry":   {buyer, letter},
			"purchase-challenge": {buyer, withMember(letter, "about", "outcome")},
			"purchase-complaint": {w.Actor(sim.DistrictCode+"-CZJ", procedure.PurchaseOffice), letter},
		} {
			request := sim.Object{"kind": kind, "form": filing.form}
			compared.Store(compareFilings(t, filing.by.Client, "/cases", request), true)
		}
	})
}

// compareFilings makes the comparison if a request is a valid filing, and then returns its kind.
func compareFilings(t *testing.T, c *sim.Client, path string, body any) procedure.Kind {
	var request sim.Object
	raw, _ := json.Marshal(body)
	_ = json.Unmarshal(raw, &request) // another body is no filing
	form, hasForm := request["form"].(sim.Object)
	if path != "/cases" || !hasForm {
		return ""
	}

	page := filingPage{client: c}
	c.Get(fmt.Sprint("/procedures/", request["kind"])).Into(&page.Procedure)
	if !page.check(form).OK {
		return ""
	}

	required := page.withoutOptionalFields(form)
	byProgram := catchFiling(t, c, withMember(request, "form", required))
	onPage := catchFiling(t, c, withMember(request, "form", page.complete(t, required)))

	assert.Equal(t, rulesOf(t, onPage), rulesOf(t, byProgram), "%s with %v", page.Kind, required)
	return page.Kind
}

// rulesOf returns the facts of a filing without the name of a Party organisation, which the page only suggests.
func rulesOf(t *testing.T, filing *procedure.Filing) (facts sim.Object) {
	require.NoError(t, json.Unmarshal(filing.Facts, &facts))
	if filing.Kind == "party" {
		delete(facts, "host")
	}
	return facts
}

// filingPage does what the console does with the form of a filing.
type filingPage struct {
	procedure.Procedure
	client *sim.Client
}

func (p filingPage) check(form sim.Object) (check hook.Check) {
	r := postUnrecorded(p.client, fmt.Sprint("/procedures/", p.Kind, "/check"), sim.Object{"form": form})
	_ = json.Unmarshal(r.Body, &check) // a refusal is not OK
	return check
}

// withoutOptionalFields returns a valid form without each field that the server does not require.
func (p filingPage) withoutOptionalFields(form sim.Object) sim.Object {
	for _, field := range slices.Sorted(maps.Keys(form)) {
		shorter := maps.Clone(form)
		delete(shorter, field)
		if p.check(shorter).OK {
			form = shorter
		}
	}
	return form
}

// complete returns what the page sends after some values were typed: the check's proposals and else the schema's
// defaults, in the fields that it shows.
func (p filingPage) complete(t *testing.T, typed sim.Object) sim.Object {
	var schema struct {
		Properties map[string]struct{ Default any }
	}
	var layout struct{ When map[string]sim.Object }
	require.NoError(t, json.Unmarshal(p.Schema, &schema))
	require.NoError(t, json.Unmarshal(p.UI, &layout))

	form := sim.Object{}
	for field, declared := range schema.Properties {
		if declared.Default != nil {
			form[field] = declared.Default
		}
	}
	maps.Copy(form, typed)
	for range 3 { // a proposed value leads to further ones
		for field, value := range p.check(form).Proposed {
			if typed[field] == nil && !strings.Contains(field, ".") {
				form[field] = value
			}
		}
	}

	for field, conditions := range layout.When {
		for other, wanted := range conditions {
			if typed[field] == nil && !meets(form[other], wanted) {
				delete(form, field)
			}
		}
	}
	return form
}

// meets reports whether a value meets a condition of a layout: a value, a list of values, or true for any.
func meets(value, wanted any) bool {
	if wanted == true {
		return value != nil && value != false
	}
	anyOf, _ := wanted.([]any)
	return slices.Contains(append(anyOf, wanted), value)
}

// filingTrap refuses a filing at the moment at which it would be stored, and keeps it.
type filingTrap struct {
	cases.Commands
	caught *procedure.Filing
}

func (f *filingTrap) StartCase(_ context.Context, filed cases.Filed) (record.Command, bool, error) {
	f.caught = filed.Command.Filing
	return record.Command{}, false, procedure.Conflictf("test.caught", "未保存。")
}

// catchFiling sends a filing, and returns what its workflow would start with.
func catchFiling(t *testing.T, c *sim.Client, request sim.Object) *procedure.Filing {
	service := c.W.Program.Cases
	trap := &filingTrap{Commands: service.Commands}
	service.Commands = trap
	defer func() { service.Commands = trap.Commands }()

	r := postUnrecorded(c, "/cases", request)
	require.NotNil(t, trap.caught, "%v: %s", request, r.Body)
	return trap.caught
}
