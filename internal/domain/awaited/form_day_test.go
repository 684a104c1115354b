package awaited

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure/catalog"
)

func TestAwaitsFormDay_HoldsOnlyForTheMembersMeeting(t *testing.T) {
	t.Parallel()
	var stages []string
	for _, p := range catalog.All() {
		for _, s := range p.Stages {
			if AwaitsFormDay(p, s.Name) {
				stages = append(stages, string(p.Kind)+"/"+s.Name)
			}
		}
	}
	require.Equal(t, []string{"party/meeting"}, stages)
}
