package cases_test

import (
	"context"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/server/servertest"
)

// accusing is an intake whose form names parties.
type accusing struct {
	servertest.Intake
	parties []procedure.Party
}

func (a *accusing) Parties(context.Context, []byte) ([]procedure.Party, error) { return a.parties, nil }

// withParties is a world in which every stage excludes those who are accused.
func withParties(t *testing.T, parties ...procedure.Party) *servertest.World {
	for i := range parties {
		parties[i].Kind, parties[i].Why = "accused", "是被投诉人"
	}
	w := servertest.New(t, func(o *servertest.Config) { o.Intakes["admission"] = &accusing{parties: parties} })
	for i := range w.Kind.Stages {
		w.Kind.Stages[i].Excludes = []procedure.PartyKind{"accused"}
	}
	return w
}

func TestAPartyDoesNotActAndHisColleagueDoes(t *testing.T) {
	t.Parallel()
	w := withParties(t, procedure.Party{Name: "示例-李 四", Unit: "XW-CZ"})
	const agree = `{"action":"answer","answer":"agree"}`
	path := w.TaskPath(w.TaskID) + "/actions"
	p := servertest.RefusedWith(t, w.As("member").Do(http.MethodPost, path, agree), 403, "task.recused")
	require.Contains(t, p.Detail, "您是被投诉人，应当回避")
	servertest.RefusedWith(t, w.As("member").Do(http.MethodPost, path, `{"action":"transfer","target":{"unit":"XW-01","user":"street"}}`), 403, "task.recused")
	servertest.RefusedWith(t, w.As("colleague").Do(http.MethodPost, path, `{"action":"delegate","target":{"unit":"XW-CZ","user":"member"}}`), 422, "target.recused")
	require.Empty(t, w.Sent)
	require.Equal(t, http.StatusOK, w.As("colleague").Do(http.MethodPost, path, agree).Code)
}

func TestAnAnswerNamesNoParty(t *testing.T) {
	t.Parallel()
	const dispatch = `{"action":"answer","answer":"assign","target":{"unit":"0101"}}`
	for accused, status := range map[string]int{"director": http.StatusUnprocessableEntity, "witness": http.StatusOK} {
		w := withParties(t, procedure.Party{User: accused})
		w.TaskRows[1].Options = []procedure.Option{{Answer: "assign", Label: "派给…", Effect: procedure.Forward, To: &procedure.Addressee{Role: procedure.CommunityDirector}}}
		r := w.As("member").Do(http.MethodPost, w.TaskPath(w.TaskID)+"/actions", dispatch)
		require.Equal(t, status, r.Code, r.Body.String())
		if status != http.StatusOK {
			servertest.RefusedWith(t, r, status, "target.recused")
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
		row.hand(&w.TaskRows[1])
		w.App.Cases.FormChanged(t.Context(), number)
		if row.to == "" {
			require.Empty(t, w.Sent, name)
			continue
		}
		require.Len(t, w.Sent, 1, name)
		require.Equal(t, procedure.ActReseat, w.Sent[0].Action)
		require.Equal(t, row.to, w.Sent[0].Seats[0].Recused.To.Role, name)
	}
}
