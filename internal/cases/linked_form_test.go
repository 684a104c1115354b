package cases

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
)

func TestTheParentFixesFieldsOfAChild(t *testing.T) {
	t.Parallel()
	prefill := map[string]json.RawMessage{"amount": []byte("1"), "days": []byte("3")}
	given := []procedure.GivenField{{Field: "amount", Value: []byte("2")}, {Field: "payee"}}
	for _, c := range []struct {
		typed, want string
		refused     int
	}{
		{``, `{"amount":2,"days":3}`, 0},
		{`{"amount":2,"days":5}`, `{"amount":2,"days":5}`, 0},
		{`{"amount":9,"payee":"甲"}`, `{"amount":2,"days":3}`, 2},
	} {
		form, found, err := mergeGivenFields([]byte(c.typed), prefill, given)
		require.NoError(t, err)
		require.JSONEq(t, c.want, string(form))
		require.Len(t, found, c.refused, c.typed)
	}

	_, _, err := mergeGivenFields([]byte(`[]`), prefill, given)
	require.ErrorContains(t, err, "form.malformed")
}
