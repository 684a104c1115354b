package corrections

import (
	"cmp"
	"testing"

	"github.com/stretchr/testify/assert"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/jsontree"
)

func TestASlipBelongsToTheEntryThatBroughtTheValue(t *testing.T) {
	t.Parallel()
	entered := func(filed, reviewed string) func(*sample) {
		return func(s *sample) {
			s.stage.Writes = []string{procedure.Application}
			s.casePast.Form = []byte(reviewed)
			s.casePast.Entries[0].Fields = []byte(filed)
			s.casePast.Entries = append(s.casePast.Entries, cases.Entry{
				Event: procedure.Event{Seq: 2, Fields: []byte(reviewed)},
				Task:  *s.task,
			})
		}
	}

	rule := ruleOf(t, func(s *sample) string {
		slips, err := s.findSlips([]byte(`{"amount":9}`), nil, func(e cases.Entry) bool { return s.HoldsTask(e.Task) })
		if err != nil {
			return procedure.AsError(err).Code
		}
		return cmp.Or(slips[0].entry.Task.ID, "filing")
	})

	const one, two, none = `{"amount":1}`, `{"amount":2}`, `{}`
	askedLater := func(s *sample) { s.Proc.Stages[1].Asks = []string{"amount"} }
	early := func(s *sample) { s.Proc.Early = []string{"amount"} }
	child := func(s *sample) { s.Case.Parent = "parent" }
	rule.gives("filing", "kept by the review", entered(one, one))
	rule.gives("review", "changed by it", entered(one, two))
	rule.gives("review", "left out by the user too", entered(none, none))
	rule.gives("filing", "left out by others", entered(none, none), asHead)
	rule.gives("correction.not_entered", "computed", entered(one, one), child, func(s *sample) {
		s.Proc.Computed = []string{"amount"}
	})
	rule.gives("correction.not_entered", "asked later", entered(one, one), askedLater)
	rule.gives("filing", "proposed early", entered(one, one), askedLater, early)
	rule.gives("correction.not_entered", "not proposed early", entered(none, none), askedLater, early)
	rule.gives("filing", "inherited", entered(one, one), askedLater, child)
	rule.gives("filing", "left out in a child", entered(none, none), child, asHead)
}

func TestARowThatTakesTheNameOfAnotherSwapsWithIt(t *testing.T) {
	t.Parallel()
	const first, second = `{"name":"甲"}`, `{"name":"乙"}`
	swapped := func(wanted string, path ...string) (rows []string) {
		form := []byte(`{"bids":[` + first + `,` + second + `]}`)
		for _, row := range findSwappedRows(jsontree.Edit{Path: path}, form, []byte(`{"bids":[`+wanted+`]}`)) {
			rows = append(rows, string(row))
		}
		return rows
	}

	assert.Equal(t, []string{first, second}, swapped(second+","+first, "bids", "0"))
	assert.Equal(t, []string{second, first}, swapped(second+","+first, "bids", "1", "name"))
	assert.Empty(t, swapped(first+","+second, "bids", "0"), "the row keeps its name")
	assert.Empty(t, swapped(`{"name":"丙"}`, "bids", "0"), "it gets a new one")
	assert.Empty(t, swapped(second, "bids", "1"), "it is removed")
	assert.Empty(t, swapped(second, "bids"), "the whole table is replaced")
	assert.Empty(t, swapped(second, "bids", "name"), "the field is no table")
}
