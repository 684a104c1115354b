package app

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/catalog"
	"gongzhi/internal/record"
	"gongzhi/internal/store/storetest"
)

// TestCasesOfAMissingFeatureWait: without its module, no task of a poll can be answered, and no intake takes
// missing data for none.
func TestCasesOfAMissingFeatureWait(t *testing.T) {
	t.Parallel()
	serving := func(list []feature) (*services, []cases.Extension) {
		c := &services{store: storetest.Open(t), intakeReads: &intakeReader{}}
		require.NoError(t, c.assemble(list))
		return c, slices.DeleteFunc(c.cases.Extensions, func(e cases.Extension) bool {
			return !e.Serves(consent.Procedure())
		})
	}
	c, extensions := serving(features)
	require.Empty(t, c.missing)
	require.Len(t, extensions, 1)
	_, err := c.intakeReads.FailedVotes(t.Context(), "0101")
	require.NoError(t, err)

	c, extensions = serving(slices.DeleteFunc(slices.Clone(features), func(f feature) bool {
		return f.name == catalog.Polls
	}))
	require.Len(t, extensions, 1)
	blocked, err := extensions[0].Blockers(t.Context(), consent.Procedure(), record.Task{
		Options: []procedure.Option{{Answer: "agree"}},
	})
	require.NoError(t, err)
	storetest.Refused(t, blocked["agree"].Why, "feature.missing")
	_, err = c.intakeReads.FailedVotes(t.Context(), "0101")
	storetest.Refused(t, err, "feature.missing")
}

func TestTheOverviewHasATopicForEachMainProcedure(t *testing.T) {
	t.Parallel()
	c := &services{store: storetest.Open(t), intakeReads: &intakeReader{}}
	require.NoError(t, c.assemble(features))
	var titles []string
	for _, topic := range topicsOf(c.features) {
		require.NotEmpty(t, topic.Kinds, topic.Title)
		titles = append(titles, topic.Title)
	}
	require.Equal(t, []string{"社区工作准入", "表决", "换届", "购买服务"}, titles)
}
