package identity

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestFirmFind(t *testing.T) {
	t.Parallel()
	const first, second = "91350100M000100Y43", "52110108MJ01234562"
	among := []Firm{{"安康养老", first}, {"安康养老", second}, {"暖阳服务", ""}}
	for ref, want := range map[Firm][]int{
		{"安康养老", ""}: {0, 1}, {"安康养老", second}: {1}, {"", " 9135 0100 ｍ000100y43"}: {0},
		{"暖阳 服务", ""}: {2}, {"暖阳服务", "91110000000000000X"}: {2}, {"安康养老", "91110000000000000X"}: nil, {"暖阳", ""}: nil,
	} {
		require.Equal(t, want, ref.Find(among), ref)
	}
	require.Equal(t, []int{1}, Firm{Name: "安康 养老"}.Find([]Firm{{Name: "安康养老"}, {Name: "安康 养老"}}))
}

func TestSimilarNames(t *testing.T) {
	t.Parallel()
	for _, short := range []string{"安康养老", "安康 养老", "安康养老有限公司", "示例－安康养老服务中心", "安康"} {
		require.True(t, SimilarFirm(short, "示例-安康养老"), short)
	}
	for _, other := range []string{"和顺养老", "安", ""} {
		require.False(t, SimilarFirm(other, "示例-安康养老"), other)
	}
	for _, item := range []string{"助浴", "助浴 服务", "助浴服务项目", "（助浴）服务 "} {
		require.True(t, SameItem(item, "助浴服务"), item)
	}
	require.False(t, SameItem("老年助浴", "助浴服务"))
	require.True(t, SimilarItem("老年助浴", "助浴服务"))
	require.False(t, SimilarItem("助餐服务", "助浴服务"))
}
