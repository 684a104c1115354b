package flow

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

func TestTemplatesPayToABankAndShowTheirPapers(t *testing.T) {
	t.Parallel()
	for _, name := range Templates() {
		require.True(t, namesBanks(Template(name)), name)
		require.True(t, showsPapersToDeciders(Template(name)), name)
	}

	isAboutBank := func(f procedure.Finding) bool { return f.Field == "bank" }
	for form, isRefused := range map[string]bool{``: false, `"account":"62220001"`: true} {
		require.Equal(t, isRefused, slices.ContainsFunc(ReadAt(t, "relief", "", form).Findings, isAboutBank), form)
	}

	warnings := Warnings(TemplateOfFormat10("allowance").Expand(), func(procedure.Seat) (int, int) { return 0, 0 })
	require.Subset(t, slicex.Map(warnings, func(w Flaw) string { return w.Line + " " + w.Code }),
		[]string{"unfit papers.hidden", "first_pay pays.bank"})
}
