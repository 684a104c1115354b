package cases

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

func TestWhoReadsAPrivateField(t *testing.T) {
	t.Parallel()
	rule := ruleOf(t, func(s *sample) bool {
		hidden, err := s.Loaded.HiddenFields()
		require.NoError(t, err)
		return !slices.Contains(hidden, "phone")
	})

	computed := func(s *sample) { s.Proc.Computed = []string{"phone"} }
	rule.gives(true, "the post of its stage")
	rule.gives(true, "after its answer", officeAgreed)
	rule.gives(false, "recused", userIsParty)
	rule.gives(false, "the post of another stage", asHead)
	rule.gives(true, "an auditor", asAuditor)
	rule.gives(true, "the filing post", asFilersColleague)
	rule.gives(false, "a party in that post", asFilersColleague, userIsParty)
	rule.gives(true, "the filer, although he is a party", asFiler, userIsParty)
	rule.gives(false, "the filer, if it is computed", asFiler, computed)
	rule.gives(true, "it is not computed yet", asFiler, computed, func(s *sample) { s.uncomputed = []string{"phone"} })
	rule.gives(true, "a definition computes it", asFiler, computed, ofDefinition)
	rule.gives(true, "another field is computed", asFiler, func(s *sample) { s.Proc.Computed = []string{"amount"} })
	rule.gives(false, "an added signer", taskOfSigner, stageAsks("phone"))
	rule.gives(false, "he was handed the task", taskHandedOn)
	rule.gives(true, "and must fill in the field", taskHandedOn, stageAsks("phone"))
	rule.gives(false, "and has done so", taskHandedOn, stageAsks("phone"), officeAgreed)
	rule.gives(false, "another must fill it in", asHead, stageAsks("phone"))
}

func TestWhenAnotherPostThanTheSeatsCountsAsAssigned(t *testing.T) {
	t.Parallel()
	rule := ruleOf(t, func(s *sample) bool { return s.holdsAssignedPost(*s.task) }, func(s *sample) {
		s.stage.Seat.Role = procedure.StreetCounsel
	})
	atTarget := func(s *sample) { s.stage.Seat.Where = procedure.AtTarget }
	rule.gives(false, "handed on under an earlier release")
	rule.gives(true, "an unknown stage", func(s *sample) { s.task.Stage = "former" })
	rule.gives(true, "after a recusal", func(s *sample) { s.task.Recused = &procedure.Recused{} })
	rule.gives(true, "an amendment", func(s *sample) { s.stage.Amends = &procedure.Amendment{} })
	rule.gives(true, "a chosen target", atTarget)
	rule.gives(true, "the fallback", func(s *sample) { s.stage.Fallback = procedure.StreetOffice })
	rule.gives(true, "a purchase agent", func(s *sample) {
		s.task.Holder.Role, s.task.Holder.User = procedure.PurchaseAgent, "li"
	})
	rule.gives(true, "everyone", func(s *sample) { s.stage.Seat.Everyone = true })
	rule.gives(true, "a named person", func(s *sample) { s.stage.Seat.User = "li" })
	rule.gives(true, "the filer's leader", func(s *sample) { s.stage.Seat.Leader = procedure.Superior })
	rule.gives(true, "for an office", func(s *sample) { s.stage.Seat.Role = "office.street.财务科" })
	rule.gives(true, "the head stands in", asHead, func(s *sample) {
		s.stage.Silence, s.task.Holder.Role = procedure.Noted, procedure.StreetHead
	})
	rule.gives(false, "never a system", atTarget, asSystem(), func(s *sample) { s.task.Holder.User = s.Who.User.ID })
	rule.gives(false, "a colleague has it by name", atTarget, func(s *sample) { s.task.Holder.User = "wang" })
	fromColleague := func(s *sample) {
		s.task.Seat = &procedure.Holder{Unit: "street", Role: procedure.StreetOffice, User: "wang"}
	}
	rule.gives(true, "taken over from him", atTarget, fromColleague)
	rule.gives(false, "taken over from somebody without a post", atTarget, fromColleague, func(s *sample) {
		s.task.Seat.Role = ""
	})
}

func TestFilesAreHiddenWithTheFieldsThatTheyProve(t *testing.T) {
	t.Parallel()
	s := newSample()
	stageAsks("phone")(s)

	for i, c := range []struct {
		kind    procedure.EventType
		payload any
		hidden  bool
	}{
		{kind: procedure.TaskAnswered, payload: procedure.Answered{Stage: "review"}, hidden: true},
		{kind: procedure.TaskAnswered, payload: procedure.Answered{Stage: "decide"}, hidden: false},
		{kind: procedure.TaskOpened, payload: procedure.Answered{Stage: "review"}, hidden: false},
		{
			kind:    procedure.CorrectionProposed,
			payload: procedure.CorrectedFields{Fields: []string{"phone"}},
			hidden:  true,
		},
		{kind: procedure.CaseCorrected, payload: procedure.CorrectedFields{Fields: []string{"amount"}}, hidden: false},
		{
			kind:    procedure.CaseCorrected,
			payload: procedure.CorrectedFields{Opinions: []procedure.CorrectedOpinion{{Stage: "review"}}},
			hidden:  true,
		},
		{
			kind:    procedure.CaseCorrected,
			payload: procedure.CorrectedFields{Opinions: []procedure.CorrectedOpinion{{Stage: "decide"}}},
			hidden:  false,
		},
	} {
		e := eventWithData(t, c.kind, c.payload)
		e.Files = []string{"scan"}
		require.Equal(t, c.hidden, len(s.WithheldEventFiles(e, []string{"phone"})) > 0, "row %d", i)
		require.Empty(t, s.WithheldEventFiles(e, nil), "row %d", i)
	}
}

func TestAHiddenFieldLeavesNoTraceInAFiling(t *testing.T) {
	t.Parallel()
	view := func(form, schema, hash string, warnings ...procedure.Finding) FilingView {
		versions := []record.FormVersion{{Form: []byte(form), FormHash: hash}}
		return FilingView{
			Form:     []byte(form),
			Schema:   []byte(schema),
			FormHash: hash,
			Versions: versions,
			Warnings: warnings,
		}
	}

	amount, phone := procedure.Finding{Field: "amount"}, procedure.Finding{Field: "phone"}
	whole := view(`{"phone":"1","amount":2}`, `{"properties":{"phone":{},"amount":{}},"required":["phone","amount"]}`,
		"hash", phone, procedure.Finding{Field: "phone.0.number"}, amount)
	got, err := whole.withoutFields([]string{"phone"})
	require.NoError(t, err)
	require.Equal(t, view(`{"amount":2}`, `{"properties":{"amount":{}},"required":["amount"]}`, "", amount), got)

	got, err = whole.withoutFields(nil)
	require.NoError(t, err)
	require.Equal(t, whole, got)
}

func TestAHiddenFieldLeavesNoTraceInAnEvent(t *testing.T) {
	t.Parallel()
	events := func(form, hash string) []procedure.Event {
		all := []procedure.Event{
			{Type: procedure.CaseStarted, Hash: hash, Prev: hash, Data: []byte(`{"filing":{"facts":` + form + `}}`)},
		}
		for _, kind := range []procedure.EventType{
			procedure.TaskAnswered, procedure.CorrectionProposed, procedure.CaseCorrected, procedure.CaseMigrated,
		} {
			all = append(all, procedure.Event{Type: kind, Hash: hash, Prev: hash, Fields: []byte(form)})
		}
		return all
	}

	want := events(`{"amount":2}`, "")
	for i, e := range events(`{"phone":"1","amount":2}`, "hash") {
		got, err := RedactEvent(e, []string{"phone"})
		require.NoError(t, err)
		require.Equal(t, want[i], got)
	}
}
