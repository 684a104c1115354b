package cases

import (
	"cmp"
	"testing"

	"github.com/stretchr/testify/assert"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/jsontree"
	"gongzhi/internal/record"
)

func TestOnlyThePostThatEnteredAValueCorrectsIt(t *testing.T) {
	t.Parallel()
	rule := ruleOf(t, func(s *sample) bool {
		_, no := s.correctorOf(s.slip.entry, "金额")
		return no == nil
	}, officeAgreed)
	answer := slipInReview("amount")
	personal := func(s *sample) { s.Case.Confined = true }
	byResident := func(s *sample) { s.slip.entry.Actor.Role = procedure.Resident }
	named := func(s *sample) { s.task.Holder.User = "sun" }
	substitute := func(s *sample) { s.substitutes = map[string]procedure.Holder{"review": s.other.Holder} }
	rule.gives(true, "the filing post", asFilersColleague)
	rule.gives(false, "the reviewer, of the filing")
	rule.gives(false, "a colleague, of a personal filing", personal, asFilersColleague)
	rule.gives(true, "its filer", personal, asFiler)
	rule.gives(true, "its filer, of his own answer", personal, named, answer, asFiler, func(s *sample) {
		s.stage.Seat.Where = procedure.AtFiler
	})
	rule.gives(true, "its reviewer, of the review", personal, answer)
	rule.gives(false, "the filer, of the review", answer, asFiler)
	rule.gives(false, "a recused reviewer", answer, userIsParty)
	rule.gives(true, "his substitute", answer, substitute, asHead)
	rule.gives(false, "the substitute, of the opinion", slipInReview(""), substitute, asHead)
	rule.gives(true, "he was handed the task", taskHandedOn, answer)
	rule.gives(true, "the post that handed it on", taskHandedOn, answer,
		asUser("wang", "next street", procedure.StreetOffice))
	rule.gives(true, "the first post, for a resident", byResident)
	rule.gives(false, "a later post", byResident, asHead)
	rule.gives(false, "an added signer", byResident, taskOfSigner)
	rule.gives(false, "the resident", byResident, asUser("resident", "", procedure.Resident))
	rule.gives(false, "nobody has taken over yet", byResident, func(s *sample) { s.Loaded.Tasks = nil })
	rule.gives(true, "the post that took over from a system", asHead, func(s *sample) {
		s.slip.entry.task = record.Task{ID: "call", Stage: "decide", Holder: procedure.Holder{Role: procedure.Service}}
	})
}

func TestASlipBelongsToTheEntryThatBroughtTheValue(t *testing.T) {
	t.Parallel()
	entered := func(filed, reviewed string) func(*sample) {
		return func(s *sample) {
			s.stage.Writes = []string{procedure.Application}
			s.casePast.form = []byte(reviewed)
			s.entries[0].Fields = []byte(filed)
			s.entries = append(s.entries, entry{
				Event: procedure.Event{Seq: 2, Fields: []byte(reviewed)},
				task:  *s.task,
			})
		}
	}

	rule := ruleOf(t, func(s *sample) string {
		slips, err := s.findSlips([]byte(`{"amount":9}`), nil, func(e entry) bool { return s.HoldsTask(e.task) })
		if err != nil {
			return procedure.AsError(err).Code
		}
		return cmp.Or(slips[0].entry.task.ID, "filing")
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
