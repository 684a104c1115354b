package convention

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
)

func TestACorrectionThatWouldReverseAClosedRevisionNamesTheRemedy(t *testing.T) {
	t.Parallel()
	warnings := func(fact string, p procedure.Progress) (text string) {
		for _, c := range corrections().Consequences {
			if c.Matches([]string{"yes"}, []string{fact}, p) {
				text += c.Warning
			}
		}
		return text
	}
	var running, closed procedure.Progress
	closed.Closing = &procedure.Closing{}
	require.Contains(t, warnings("carried", closed), "重新发起")
	require.Empty(t, warnings("yes", closed))
	require.Empty(t, warnings("carried", running))
}
