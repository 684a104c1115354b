package cases

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/procedure/slicex"
)

func TestAWarningGoesToThoseWhoCanActOnIt(t *testing.T) {
	t.Parallel()
	d := CaseDetail{Case: record.Case{State: procedure.Running}}
	d.Filing.Warnings = []procedure.Finding{{Code: "no_list"}, {Code: "no_contact"}, {Code: "unfunded"}}
	only := map[string][]string{"no_list": {"review"}, "no_contact": nil}
	codesAt := func(stage string) []string {
		task := record.Task{Stage: stage, Options: make([]procedure.Option, 2)}
		return slicex.Map(listWarnings(&d, task, only), func(f procedure.Finding) string { return f.Code })
	}
	require.Equal(t, []string{"no_list", "unfunded"}, codesAt("review"))
	require.Equal(t, []string{"unfunded"}, codesAt("hearing"))
}
