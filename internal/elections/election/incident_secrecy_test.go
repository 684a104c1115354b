package election

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
)

func pollingWithMobileBox(t *testing.T) *testCase {
	return polling(t, nil,
		elections.BallotBox{Name: "一站", Issued: 300},
		elections.BallotBox{Name: "二站", Issued: 300},
		elections.BallotBox{Name: "流动票箱", Issued: 3, Mobile: true},
	)
}

func TestIncident_DiscardingACountedMobileBoxWarnsOfItsSecrecy(t *testing.T) {
	t.Parallel()
	c := pollingWithMobileBox(t)
	warns := func(stage procedure.Stage, boxes string) bool {
		isSecrecy := func(f procedure.Finding) bool { return f.Code == codeBoxSecrecy }
		return slices.ContainsFunc(c.check(stage, choosing(boxes)).Findings, isSecrecy)
	}

	assert.False(t, warns(VoidBox, "流动票箱"), "no total has been shown")

	c.poll.Counted = true
	assert.True(t, warns(VoidBox, "流动票箱"))
	assert.True(t, warns(Repoll, "流动票箱"))
	assert.False(t, warns(VoidBox, "一站"))
	assert.False(t, warns(Repoll, "一站 流动票箱"))

	c.poll.Boxes[2] = elections.BallotBox{Name: "流动票箱", Mobile: true, Entered: true}
	assert.False(t, warns(Repoll, "流动票箱"), "its sheet has no ballot papers")
}

func TestIncident_TheNoticeNamesAVoidMobileBoxOnce(t *testing.T) {
	t.Parallel()
	pollingWithMobileBox(t).expectDecision(VoidBox, choosing("流动票箱"), "投票中，流动票箱作废，")
}
