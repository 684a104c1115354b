package rest

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestFillingListsLeavesAnAbsentPartAbsent(t *testing.T) {
	type part struct{ Notes []string }
	type whole struct {
		Always   part
		Optional part `json:"optional,omitzero"`
	}

	filled, err := replaceNilLists(nil, "", whole{})
	require.NoError(t, err)
	text, err := json.Marshal(filled)
	require.NoError(t, err)
	require.JSONEq(t, `{"Always":{"Notes":[]}}`, string(text))
}
