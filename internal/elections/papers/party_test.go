package papers

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestNamedPartyHeading(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		organisation string
		term         int64
		want         string
	}{
		{"中共槐荫社区委员会", 5, "中共槐荫社区第五届委员会选举"},
		{"中共槐荫社区总支部委员会", 10, "中共槐荫社区第十届总支部委员会选举"},
		{"中共槐荫社区支部委员会", 12, "中共槐荫社区第十二届支部委员会选举"},
		{"槐荫社区党委", 21, "槐荫社区党委第二十一届委员会选举"},
	} {
		assert.Equal(t, PartyHeading{row.want, row.organisation}, namedPartyHeading(row.organisation, row.term))
	}
}
