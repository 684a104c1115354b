package procedure

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestWithoutAdditionsHidesEveryDeclaredMember(t *testing.T) {
	t.Parallel()
	for kind, members := range addedMembers {
		for _, member := range members {
			emitted := Event{
				Type: kind,
				Data: json.RawMessage(`{"amends":{"version":2},"happened":{"day":"2026-09-10"}}`),
			}
			stored := emitted
			stored.Note = "同意。"
			stored.Fields = json.RawMessage(`{}`)
			stored.Files = []string{"file"}
			stored.Prev = "hash"
			require.NoError(t, stored.AddToPayload(member, "外出"))
			require.Contains(t, string(stored.Data), "外出")
			require.Equal(t, emitted.WithoutAdditions(), stored.WithoutAdditions(), "%s of %s", member, kind)
		}
	}
}

func TestAddToPayloadChangesOnlyADeclaredMember(t *testing.T) {
	t.Parallel()
	e := Event{Type: TaskAnswered, Data: json.RawMessage(`{"happened":{"day":"2026-09-10"},"round":9007199254740993}`)}
	require.ErrorContains(t, e.AddToPayload("happened.witness", "丁一"), "not declared")
	require.NoError(t, e.AddToPayload("amends.title", "无此项"))
	require.NoError(t, e.AddToPayload("happened.reason", "外出"))
	require.Equal(t, `{"happened":{"day":"2026-09-10","reason":"外出"},"round":9007199254740993}`, string(e.Data))
}
