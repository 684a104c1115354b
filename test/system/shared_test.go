package system

import (
	"testing"

	"gongzhi/test/system/systemtest"
)

// TestSharedDemo runs tests side by side on one program, whose start costs more than most of them. A test belongs
// here if it leaves the program running, does not move its clock, changes nothing but its own cases, and expects
// nothing of the others.
func TestSharedDemo(t *testing.T) {
	t.Parallel()
	_, w := systemtest.Demonstration(t)

	// first: it needs a district without cases
	t.Run("BadApplications", func(t *testing.T) { testBadApplications(t, w) })
	for name, test := range map[string]func(*testing.T, *systemtest.Town){
		"ABatchThatEndsCases":         testABatchThatEndsCases,
		"ActionsThatAreRefused":       testActionsThatAreRefused,
		"BadRequests":                 testBadRequests,
		"Files":                       testFiles,
		"OneClickRefusal":             testOneClickRefusal,
		"SameKey":                     testSameKey,
		"StreamReachesThoseWhoMaySee": testStreamReachesThoseWhoMaySee,
		"TwoOfficialsDecideAtOnce":    testTwoOfficialsDecideAtOnce,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			test(t, w)
		})
	}
}
