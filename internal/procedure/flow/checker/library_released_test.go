package checker

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/flowtest"
	"gongzhi/internal/procedure/flow/yamlfile"
)

func TestALetterOfTodaysFormatDeclaresItsMeaning(t *testing.T) {
	t.Parallel()
	d := flowtest.TemplateOfFormat10("assembly")
	declared, err := yamlfile.Read(d.WithLettersDeclared().Text())
	require.NoError(t, err)
	require.Equal(t, flow.Format, declared.Format)
	require.Empty(t, flow.Differences(d, declared))

	oneBox, err := yamlfile.Read(flowtest.TemplateOfFormat10("claim").WithLettersDeclared().Text())
	require.NoError(t, err)
	require.Equal(t, 10, oneBox.Format, "its list of payments still divides the bank from the account")
	require.Contains(t, findingsOf(oneBox), "pays.bank pay")

	d.Format = flow.Format
	_, err = yamlfile.Read(flow.MustMarshal(d))
	require.ErrorContains(t, err, "缺少 means")
}
