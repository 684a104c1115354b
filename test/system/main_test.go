// Package system holds the end-to-end tests of the demo's stories, the API and the handbook's commands. The packages
// below it hold those of other subjects, and systemtest is the harness of all.
package system

import (
	"testing"

	"gongzhi/internal/apiclient"
	"gongzhi/test/system/systemtest"
)

type (
	detail  = apiclient.CaseDetail
	fields  = map[string]any
	request = apiclient.Request
	result  = apiclient.Result
)

// The tests that -short runs are those of the four main procedures, which need only the program gongzhi.
func TestMain(m *testing.M) {
	systemtest.Main(m,
		TestDemoPlaysTheSample,
		TestVotesOfTheDemonstration,
		TestElectionsOfTheDemonstration,
		TestDemoPlaysAPurchase,
	)
}
