package consent

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestTheRefusalOfARuleNamesTheCodeOfEveryRuleThatFits(t *testing.T) {
	t.Parallel()
	offered := regexp.MustCompile(`"const": ?"(\w+\.\w+)"`).FindAllStringSubmatch(string(Procedure().Schema), -1)
	require.NotEmpty(t, offered)

	for kind, usual := range usualCounts {
		for _, match := range offered {
			rule := match[1]
			require.Equal(t, strings.HasPrefix(rule, usual.prefix), strings.Contains(usual.choices, rule), kind, rule)
		}
	}
}
