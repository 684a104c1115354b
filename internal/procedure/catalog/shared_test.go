package catalog_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"gongzhi/internal/procedure/catalog"
)

// A running case keeps its declaration, which holds those of all versions. A copy for each case would fill
// the worker's memory.
func TestAProcedureWithVersionsIsDeclaredOnce(t *testing.T) {
	t.Parallel()
	again := catalog.All()
	for i, p := range catalog.All() {
		if len(p.Versions()) > 0 {
			isShared := &p.Stages[0] == &again[i].Stages[0]
			assert.True(t, isShared, "%s: keep the result of WithVersions in a variable", p.Kind)
		}
	}
}
