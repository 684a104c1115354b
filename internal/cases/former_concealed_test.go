package cases

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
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

	shown := loaded.eventWithoutWithheld(stored)

	require.Equal(t, "东箱 须核对", shown.Note)
	require.JSONEq(t, `{"text":"须核对"}`, string(shown.Data))
	require.JSONEq(t, `{"doubts":["须核对"]}`, string(shown.Fields))
	require.Empty(t, shown.Hash)
	require.True(t, loaded.conceal.changes(stored))
	require.False(t, loaded.conceal.changes(shown))
	require.False(t, concealer(nil).changes(stored))
}
