package checker

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/flowtest"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/internal/slicex"
)

func TestTemplatesPayToABankAndShowTheirPapers(t *testing.T) {
	t.Parallel()
	for _, name := range library.Templates() {
		require.True(t, namesBanks(library.Template(name)), name)
		require.True(t, showsPapersToDeciders(library.Template(name)), name)
	}

	isAboutBank := func(f procedure.Finding) bool { return f.Field == "bank" }
	for form, isRefused := range map[string]bool{``: false, `"account":"62220001"`: true} {
		require.Equal(
			t,
			isRefused,
			slices.ContainsFunc(flowtest.ReadAt(t, "relief", "", form).Findings, isAboutBank),
			form,
		)
	}

	warnings := Warnings(
		flowtest.TemplateOfFormat10("allowance").Expand(),
		func(procedure.Seat) (int, int) { return 0, 0 },
	)
	require.Subset(t, slicex.Map(warnings, func(w flow.Flaw) string { return w.Line + " " + w.Code }),
		[]string{"unfit papers.hidden", "first_pay pays.bank"})
}
