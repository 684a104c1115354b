package worklist

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestTheStreetOfANamesakeDoesNotHeadAListOfCommunities(t *testing.T) {
	require.Equal(t, "潮声社区、灯塔社区、梧桐里街道槐荫社区", joinCommunities([]string{"梧桐里街道槐荫社区", "潮声社区", "灯塔社区"}))
}
