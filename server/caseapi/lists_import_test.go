package caseapi

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
)

// One item of the negative list outweighs all others; what is on no list has to be admitted first.
func TestListAnswer(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		kinds []string
		want  string
	}{
		{nil, "ask"},
		{[]string{"assist"}, "yes"},
		{[]string{"assist", "duty"}, "yes"},
		{[]string{"duty", "negative"}, "no"},
	} {
		var hits []procedure.ListHit
		for _, k := range c.kinds {
			hits = append(hits, procedure.ListHit{Kind: k, Words: []string{"调解"}})
		}
		require.Equal(t, c.want, listAnswer("调解", hits).Is, "%v", c.kinds)
	}
}
