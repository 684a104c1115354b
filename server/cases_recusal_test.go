package server

import (
	"context"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// accusing is an intake whose form names parties.
type accusing struct {
	intake
	parties []procedure.Party
}

func (a *accusing) Parties(context.Context, []byte) ([]procedure.Party, error) { return a.parties, nil }

// withParties is a world in which every stage excludes those who are accused.
func withParties(t *testing.T, parties ...procedure.Party) *world {
	for i := range parties {
		parties[i].Kind, parties[i].Why = "accused", "是被投诉人"
	}
	w := newWorld(t, func(o *Options) { o.Intakes["admission"] = &accusing{parties: parties} })
	for i := range w.kind.Stages {
		w.kind.Stages[i].Excludes = []procedure.PartyKind{"accused"}
	}
	return w
}

func TestAPartyDoesNotActAndHisColleagueDoes(t *testing.T) {
	t.Parallel()
	w := withParties(t, procedure.Party{Name: "示例-李 四", Unit: "XW-CZ"})
	const agree = `{"action":"answer","answer":"agree"}`
	path := w.taskPath(w.taskID) + "/actions"
	p := refusedWith(t, w.as("member").do(http.MethodPost, path, agree), 403, "task.recused")
	require.Contains(t, p.Detail, "您是被投诉人，应当回避")
	refusedWith(t, w.as("member").do(http.MethodPost, path, `{"action":"transfer","target":{"unit":"XW-01","user":"street"}}`), 403, "task.recused")
	refusedWith(t, w.as("colleague").do(http.MethodPost, path, `{"action":"delegate","target":{"unit":"XW-CZ","user":"member"}}`), 422, "target.recused")
	require.Empty(t, w.sent)
	require.Equal(t, http.StatusOK, w.as("colleague").do(http.MethodPost, path, agree).Code)
}

func TestAnAnswerNamesNoParty(t *testing.T) {
	t.Parallel()
	const dispatch = `{"action":"answer","answer":"assign","target":{"unit":"0101"}}`
	for accused, status := range map[string]int{"director": http.StatusUnprocessableEntity, "witness": http.StatusOK} {
		w := withParties(t, procedure.Party{User: accused})
		w.tasks[1].Options = []procedure.Option{{Answer: "assign", Label: "派给…", Effect: procedure.Forward, To: &procedure.Addressee{Role: procedure.CommunityDirector}}}
		r := w.as("member").do(http.MethodPost, w.taskPath(w.taskID)+"/actions", dispatch)
		require.Equal(t, status, r.Code, r.Body.String())
		if status != http.StatusOK {
			refusedWith(t, r, status, "target.recused")
		}
	}
}

func TestATaskLeavesAHolderWhoHasBecomeAParty(t *testing.T) {
	t.Parallel()
	const number = "XW-ZR-2026-014"
	director := procedure.Holder{Unit: "0101", UnitName: "槐荫社区", Role: procedure.CommunityDirector}
	for name, row := range map[string]struct {
		accused string
		hand    func(*record.Task)
		to      procedure.Role // empty: it stays
	}{
		"nobody is a party": {"witness", func(t *record.Task) { t.Stage, t.Holder = "handover", director }, ""},
		"the only holder":   {"director", func(t *record.Task) { t.Stage, t.Holder = "handover", director }, procedure.StreetOffice},
		"a transferee":      {"director", func(t *record.Task) { t.Seat, t.Holder = new(t.Holder), director }, procedure.AdmissionMember},
	} {
		w := withParties(t, procedure.Party{User: row.accused})
		row.hand(&w.tasks[1])
		w.s.formChanged(t.Context(), number)
		if row.to == "" {
			require.Empty(t, w.sent, name)
			continue
		}
		require.Len(t, w.sent, 1, name)
		require.Equal(t, procedure.ActReseat, w.sent[0].Action)
		require.Equal(t, row.to, w.sent[0].Seats[0].Recused.To.Role, name)
	}
}
