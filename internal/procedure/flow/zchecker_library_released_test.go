package flow

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestALetterOfTodaysFormatDeclaresItsMeaning(t *testing.T) {
	t.Parallel()
	d := TemplateOfFormat10("assembly")
	declared, err := Read(d.WithLettersDeclared().Text())
	require.NoError(t, err)
	require.Equal(t, Format, declared.Format)
	require.Empty(t, Differences(d, declared))

	oneBox, err := Read(TemplateOfFormat10("claim").WithLettersDeclared().Text())
	require.NoError(t, err)
	require.Equal(t, 10, oneBox.Format, "its list of payments still divides the bank from the account")
	require.Contains(t, findingsOf(oneBox), "pays.bank pay")

	d.Format = Format
	_, err = Read(MustMarshal(d))
	require.ErrorContains(t, err, "缺少 means")
}
