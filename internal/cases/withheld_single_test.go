package cases

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
)

func TestAWithheldTextStaysWithItsPerson(t *testing.T) {
	t.Parallel()
	const stored = `{"people":[{"name":"甲","no":"1","born":"1970-01"},{"name":"甲","no":"2","born":"1980-02"}]}`
	born := []procedure.RollNames{{Table: "people", Column: "born"}}
	require.JSONEq(t, `{"people":[{"name":"甲","no":"1"},{"name":"甲","no":"2"}]}`,
		string(withoutNames([]byte(stored), born)))

	for sent, want := range map[string]string{
		`{"name":"甲","no":"2"}`:                  `{"name":"甲","no":"2","born":"1980-02"}`,
		`{"name":"申","no":"1"}`:                  `{"name":"申","no":"1","born":"1970-01"}`,
		`{"name":"乙","no":"3"}`:                  `{"name":"乙","no":"3"}`,
		`{"name":"甲","no":"1","born":"1971-01"}`: `{"name":"甲","no":"1","born":"1971-01"}`,
	} {
		restored := RestoreNames([]byte(stored), []byte(`{"people":[`+sent+`]}`), born)
		require.JSONEq(t, `{"people":[`+want+`]}`, string(restored), sent)
	}
}
