package stores

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases/damage"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/claims"
	"gongzhi/internal/store/storetest"
)

// Of several filings that were checked against the same earlier cases, one is stored. Its number is kept as a digest
// until the erasure.
func testPersons(t *testing.T, b bundle) {
	const card = "99010119400302001X"
	ctx, s := t.Context(), unlockedWith(t, b, `{"only":{"card":["review"]}}`)
	storetest.SaveTree(t, b.Bundle)
	file := func(id string, seen int64) (string, error) {
		start := storetest.Filing(id)
		start.Form = []byte(`{"card":"` + card + `"}`)
		start.Command.Persons = []claims.PersonSeen{{Kind: storetest.Kind, Number: card, Seen: seen}}
		filed, _, err := s.StartCase(ctx, start)
		return filed.Case, err
	}
	counted := func() (numbers []string) {
		cases, _, err := s.CasesOfPerson(ctx, storetest.Kind, card)
		require.NoError(t, err)
		for _, c := range cases {
			numbers = append(numbers, c.Number)
		}
		return numbers
	}
	end := func(number string, state procedure.CaseState) {
		script := storetest.NewScript(number)
		script.Task(procedure.Holder{Unit: "0101", Role: procedure.CommunityDirector}, 1)
		script.Ends(state)
		_, err := s.Append(ctx, number, script.Events)
		require.NoError(t, err)
	}

	errs := storetest.Race(4, func(i int) error {
		_, err := file(fmt.Sprint("at once ", i), 0)
		return err
	})
	refused := len(errs) - len(storetest.Winners(t, errs, claims.CodeConcurrent))
	first := counted()
	require.Equal(t, []int{3, 1}, []int{refused, len(first)})
	require.NotContains(t, fmt.Sprint(storetest.Dump(t, b.Bundle, "case_persons", "commands", "filings")), card[:14])

	for i, state := range []procedure.CaseState{procedure.Withdrawn, procedure.Rejected} {
		number, err := file(string(state), int64(i+1))
		require.NoError(t, err)
		require.Len(t, counted(), 2)
		end(number, state)
		require.Equal(t, first, counted(), state)

		storetest.Exec(t, b.Bundle, "UPDATE tasks SET body = '{' WHERE case_number = '"+number+"'")
		require.NoError(t, s.GiveUpCase(ctx, number))
		require.Equal(t, first, counted(), "its damaged task stops nothing once it is given up")
	}
	end(first[0], procedure.Completed)
	require.Equal(t, first, counted())

	require.NoError(t, s.Suspect(ctx, first))
	require.NoError(t, s.GiveUpCase(ctx, first[0]))
	require.Equal(t, first, counted(), "a case counts as long as its form can be read")

	storetest.Exec(t, b.Bundle, "UPDATE filings SET case_number = '?' WHERE case_number = '"+first[0]+"'")
	require.Empty(t, counted())
	require.NoError(t, s.ClearSuspicion(ctx, first[0]))
	_, _, err := s.CasesOfPerson(ctx, storetest.Kind, card)
	require.True(t, damage.Is(err), "an ended case without its filing fails the check until it is given up")
	storetest.Exec(t, b.Bundle, "UPDATE filings SET case_number = '"+first[0]+"' WHERE case_number = '?'")

	eraseOn(t, s, 200, 300)
	require.Empty(t, counted())
	_, err = file("after the erasure", 0)
	require.NoError(t, err)
}
