package cases

import (
	"context"
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/record"
)

func TestAnEventWithConcealedWordsIsShownWithoutThemAndItsHashes(t *testing.T) {
	t.Parallel()
	loaded := Loaded{conceal: strings.NewReplacer("3 票", "须核对").Replace}
	stored := procedure.Event{
		Type:   procedure.NoticePosted,
		Hash:   "hash",
		Note:   "东箱 3 票",
		Data:   json.RawMessage(`{"text":"3 票"}`),
		Fields: json.RawMessage(`{"doubts":["3 票"]}`),
	}

	shown := loaded.EventWithoutWithheld(stored)

	require.Equal(t, "东箱 须核对", shown.Note)
	require.JSONEq(t, `{"text":"须核对"}`, string(shown.Data))
	require.JSONEq(t, `{"doubts":["须核对"]}`, string(shown.Fields))
	require.Empty(t, shown.Hash)
	require.True(t, loaded.conceal.changes(stored))
	require.False(t, loaded.conceal.changes(shown))
	require.False(t, concealer(nil).changes(stored))
}

func TestTheSubjectThatAProcedureAddsIsConcealed(t *testing.T) {
	t.Parallel()
	nameSubject := func(context.Context, string, string, string) (string, error) { return "东箱 3 票", nil }
	s := &Service{}
	s.Catalog = func() []procedure.Procedure { return []procedure.Procedure{{Kind: "sample"}} }
	s.Intakes = map[procedure.Kind]hook.Intake{"sample": {NameSubject: nameSubject}}
	s.Extensions = []Extension{{
		Serves: func(p procedure.Procedure) bool { return p.Kind == "sample" },
		Conceal: func(context.Context, string) func(string) string {
			return strings.NewReplacer("3 票", "须核对").Replace
		},
	}}
	task := record.Task{Kind: "sample", State: record.TaskOpen}

	shown, err := s.withSubject(t.Context(), TaskView{Task: task, My: true})

	require.NoError(t, err)
	require.Equal(t, "东箱 须核对", shown.Subject)
}
