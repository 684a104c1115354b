package staff

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestANameIsSpelledAsNamesAreRead(t *testing.T) {
	t.Parallel()
	for name, want := range map[string]string{
		"魏长江": "weichangjiang", "长孙长青": "zhangsunchangqing", "阚晟": "kansheng", "曾志强": "zengzhiqiang",
	} {
		require.Equal(t, want, spellName(name))
	}
}
