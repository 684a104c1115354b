package identity

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestLegalForm(t *testing.T) {
	t.Parallel()
	for prefix, want := range map[string]string{
		"91": "",
		"92": "",
		"93": "",
		"31": "",
		"N2": "",
		"51": "社会组织",
		"52": "社会组织",
		"12": "事业单位",
		"81": "工会",
	} {
		code := ""
		for _, check := range creditDigits {
			if typed, valid := CreditCode(prefix + "510100MJ0000018" + string(check)); valid {
				code = typed
			}
		}
		require.Equal(t, want, NonEnterpriseKind(code), code)
		require.Equal(t, prefix == "91" || prefix == "92", IsEnterprise(code), code)
	}
	require.Empty(t, NonEnterpriseKind("52"), "an invalid code says nothing")
}
