package casetests

import (
	"context"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/servertest"
)

// withAwaitedParty is a world in which a party is accused, and every stage excludes those who are.
func withParty(t *testing.T, party procedure.Party, change ...func(*servertest.Config)) *servertest.World {
	party.Kind, party.Why = "accused", "是被投诉人"
	accusing := servertest.Intake()
	accusing.Parties = func(context.Context, []byte) ([]procedure.Party, error) { return []procedure.Party{party}, nil }
	w := servertest.New(t, append(change, func(o *servertest.Config) { o.Intakes["admission"] = accusing })...)
	for i := range w.Kind.Stages {
		w.Kind.Stages[i].Excludes = []procedure.PartyKind{"accused"}
	}
	return w
}

func TestAPartyDoesNotActAndHisColleagueDoes(t *testing.T) {
	t.Parallel()
	w := withParty(t, procedure.Party{Name: "示例-李 四", Unit: "XW-CZ"})
	const agree = `{"action":"answer","answer":"agree"}`
	path := w.TaskPath(w.TaskID) + "/actions"
	p := servertest.RefusedWith(t, w.As("member").Do(http.MethodPost, path, agree), 403, "task.recused")
	require.Contains(t, p.Detail, "您是被投诉人，应当回避")

	servertest.RefusedWith(t,
		w.As("member").Do(http.MethodPost, path, `{"action":"transfer","target":{"unit":"XW-01","user":"street"}}`),
		403,
		"task.recused",
	)

	servertest.RefusedWith(t,
		w.As("colleague").Do(http.MethodPost, path, `{"action":"delegate","target":{"unit":"XW-CZ","user":"member"}}`),
		422,
		"target.recused",
	)
	require.Empty(t, w.Sent)
	require.Equal(t, http.StatusOK, w.As("colleague").Do(http.MethodPost, path, agree).Code)
}

func TestRecusedUsers(t *testing.T) {
	t.Parallel()
	w := withParty(t, procedure.Party{User: "member"})
	recused, err := w.App.Cases.RecusedUsers(t.Context(), []string{w.TaskID[:strings.LastIndexByte(w.TaskID, '.')]})
	require.NoError(t, err)
	require.Contains(t, recused[w.TaskID], "member")
	require.NotContains(t, recused[w.TaskID], "colleague")
}

func TestAnAnswerNamesNoParty(t *testing.T) {
	t.Parallel()
	const dispatch = `{"action":"answer","answer":"assign","target":{"unit":"0101"}}`
	for accused, status := range map[string]int{"director": http.StatusUnprocessableEntity, "witness": http.StatusOK} {
		option := procedure.Option{
			Answer: "assign",
			Label:  "派给…",
			Effect: procedure.Forward,
			To:     &procedure.Addressee{Role: procedure.CommunityDirector},
		}
		w := withParty(t, procedure.Party{User: accused}, servertest.WithOptions(option))
		r := w.As("member").Do(http.MethodPost, w.TaskPath(w.TaskID)+"/actions", dispatch)
		require.Equal(t, status, r.Code, r.Body.String())
		if status != http.StatusOK {
			servertest.RefusedWith(t, r, status, "target.recused")
		}
	}
}

func TestATaskLeavesAHolderWhoHasBecomeAParty(t *testing.T) {
	t.Parallel()
	director := procedure.Holder{Unit: "0101", UnitName: "槐荫社区", Role: procedure.CommunityDirector}
	for name, row := range map[string]struct {
		accused string
		stage   string
		seat    *procedure.Holder // from which the task was transferred
		to      procedure.Role    // empty: it stays
	}{
		"nobody is a party": {"witness", "handover", nil, ""},
		"the only holder":   {"director", "handover", nil, procedure.StreetOffice},
		"a transferee":      {"director", "review", new(servertest.SampleTask().Holder), procedure.AdmissionMember},
	} {
		w := withParty(t, procedure.Party{User: row.accused}, servertest.HeldBy(director), func(c *servertest.Config) {
			c.Task.Stage, c.Task.Seat = row.stage, row.seat
		})

		change := procedure.Command{
			ID:      "change",
			Case:    "XW-ZR-2026-014",
			Action:  procedure.ActAnswer,
			Amended: &procedure.Amended{},
		}

		stored, _, err := w.Store.SubmitCommand(t.Context(), record.Command{Command: change, Request: "change"})
		require.NoError(t, err)
		require.NoError(t, w.App.Cases.SendAsResident(t.Context(), stored))

		followed := w.Sent[1:]
		if row.to == "" {
			require.Empty(t, followed, name)
			continue
		}

		require.Len(t, followed, 1, name)
		require.Equal(t, procedure.ActReseat, followed[0].Action)
		require.Equal(t, row.to, followed[0].Seats[0].Recused.To.Role, name)
	}
}
