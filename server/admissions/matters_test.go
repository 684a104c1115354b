package admissions

import (
	"context"
	"encoding/json"
	"errors"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/admissions/burden"
	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// unusedEmergencies is the part of a Reader that the ledger does not call.
type unusedEmergencies = ops.Emergencies

// storedCases is a Reader that notes which cases were read in full.
type storedCases struct {
	burden.Events
	unusedEmergencies
	heads []record.CaseHead
	forms map[string]string // a case without one has a damaged row
	read  []string
}

func (s *storedCases) CaseHeads(context.Context, record.Scope, procedure.Kind, time.Time) ([]record.CaseHead, error) {
	return s.heads, nil
}

func (s *storedCases) CaseProgress(_ context.Context, numbers, _ []string) (map[string]*record.CaseProgress, error) {
	s.read = append(s.read, numbers...)
	all := map[string]*record.CaseProgress{}
	for _, number := range numbers {
		if form, exists := s.forms[number]; exists {
			all[number] = &record.CaseProgress{Case: record.Case{Number: number}, Form: json.RawMessage(form)}
		}
	}
	return all, nil
}

func TestACaseIsReadAgainOnlyAfterANewEventOrItsSettlement(t *testing.T) {
	t.Parallel()
	stored := &storedCases{
		heads: []record.CaseHead{{Number: "1", Hash: "a"}, {Number: "2", Hash: "b"}, {Number: "3", Hash: "c"}},
		forms: map[string]string{"1": `{"fen":1}`, "2": `{"fen":2}`, "3": `{"fen":3}`},
	}
	s := New(Deps{Reader: stored, Hooks: admission.Hooks()})
	_, _, err := s.loadMatters(t.Context(), nil, burden.FirstDayOf(2026))
	require.NoError(t, err)

	stored.heads = []record.CaseHead{{Number: "1", Hash: "a"}, {Number: "2", Hash: "d"}}
	stored.forms["2"] = `{"fen":20}`
	matters, _, err := s.loadMatters(t.Context(), nil, burden.FirstDayOf(2026))

	require.NoError(t, err)
	require.Equal(t, []string{"1", "2", "3", "2"}, stored.read)
	require.Len(t, matters, 2, "a known case that the reader does not see is not counted")
	require.EqualValues(t, 20, matters[1].Fen)

	stored.heads[0].IsSettled = true
	_, _, err = s.loadMatters(t.Context(), nil, burden.FirstDayOf(2026))
	require.NoError(t, err)
	require.Equal(t, []string{"1", "2", "3", "2", "1"}, stored.read)
}

func TestADamagedCaseIsNamedAndTheOthersAreCounted(t *testing.T) {
	t.Parallel()
	stored := &storedCases{
		heads: []record.CaseHead{{Number: "1"}, {Number: "2"}, {Number: "3"}},
		forms: map[string]string{"2": `{"fen":`, "3": `{"fen":3}`},
	}

	s := New(Deps{Reader: stored, Hooks: admission.Hooks()})
	matters, unreadable, err := s.loadMatters(t.Context(), nil, burden.FirstDayOf(2026))

	require.NoError(t, err)
	require.Equal(t, []string{"1", "2"}, unreadable)
	require.Len(t, matters, 1)
}

var errNoConnection = errors.New("no connection")

// failingEvents is a database that fails when events are read.
type failingEvents struct{ burden.Events }

func (failingEvents) EventsOfTypes(context.Context, string, int64, []procedure.EventType) ([]procedure.Event, error) {
	return nil, errNoConnection
}

func TestAFailureOfTheDatabaseIsNoDamagedCase(t *testing.T) {
	t.Parallel()
	stored := &storedCases{
		Events: failingEvents{},
		heads:  []record.CaseHead{{Number: "1"}},
		forms:  map[string]string{"1": `{"urgent":true}`},
	}

	s := New(Deps{Reader: stored, Hooks: admission.Hooks()})
	_, _, err := s.loadMatters(t.Context(), nil, burden.FirstDayOf(2026))

	require.ErrorIs(t, err, errNoConnection)
}
