package tenders

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/rules/identity"
)

func TestExpertsSeeOpenedFinalPrices(t *testing.T) {
	t.Parallel()
	rounds := []FinalPriceRound{
		{
			Round: 1,
			Prices: []FinalPriceEntry{
				{Supplier: "示例-甲", How: "online", Fen: 540_000_00},
				{Supplier: "示例-乙", How: "none"},
			},
		},
		{Round: 2, Prices: []FinalPriceEntry{{Supplier: "示例-甲", How: "left"}}},
		{Round: 3, State: "sealed"},
	}

	of := func(name string) string {
		return strings.Join(describeFinalPrices(rounds, identity.Firm{Name: name}), "；")
	}
	require.Equal(t, "第 1 轮最后报价：540,000.00 元；第 2 轮最后报价：已退出", of("示例-甲"))
	require.Equal(t, "第 1 轮最后报价：未在网上提交", of("示例-乙"))
	require.Empty(t, of("示例-丙"))
}
