package election

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"gongzhi/internal/procedure"
)

func TestAdditions_AreOfferedOnlyInTodaysSteps(t *testing.T) {
	t.Parallel()
	offers := func(version procedure.StepsVersion) bool {
		return slices.ContainsFunc(Procedure().InVersion(version).Amendments(), func(s procedure.Stage) bool {
			return s.Name == MoreNominees.Name
		})
	}
	assert.True(t, offers(versions.Latest()))
	assert.False(t, offers(3))
}
