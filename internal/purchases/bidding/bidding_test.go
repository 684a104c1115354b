package bidding_test

import (
	"math"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/bidding"
)

func refused(t *testing.T, err error, code string) {
	t.Helper()
	refusal := procedure.AsError(err)
	require.NotNil(t, refusal, "%v", err)
	require.Equal(t, code, refusal.Code)
}

// 91350100M000100Y43 is the example of GB 32100-2015.
func TestReadCode(t *testing.T) {
	t.Parallel()
	code, err := bidding.ReadCode(" 9135 0100 m000100y43 ")
	require.NoError(t, err)
	require.Equal(t, "91350100M000100Y43", code)
	for _, wrong := range []string{
		"", "91350100M000100Y4", "91350100M000100Y44", "91350100M000100Y34", "913501O0M000100Y43", "91350100M000100Y4三",
		"9135A100M000100Y43",
	} {
		_, err := bidding.ReadCode(wrong)
		refused(t, err, bidding.CodeCode)
	}
}

// Whoever swaps two neighbouring signs or mistypes one is told.
func TestReadCodeFindsTypingErrors(t *testing.T) {
	t.Parallel()
	right := "91350100M000100Y43"
	for i := range right {
		for _, sign := range "0123456789ABCDEFGHJKLMNPQRTUWXY" {
			wrong := right[:i] + string(sign) + right[i+1:]
			_, err := bidding.ReadCode(wrong)
			if wrong != right {
				refused(t, err, bidding.CodeCode)
			}
		}
	}
}

func TestSupplierCheck(t *testing.T) {
	t.Parallel()
	good := bidding.Supplier{Code: "91350100m000100y43", Name: " 示例-暖阳  养老 ", Contact: "示例-岑联", Phone: "010-5550100"}
	s, err := good.Check()
	require.NoError(t, err)
	require.Equal(t, "示例-暖阳 养老", s.Name)

	wide := good
	wide.Phone = "０１０－５５５０１００"
	s, err = wide.Check()
	require.NoError(t, err)
	require.Equal(t, good.Phone, s.Phone)
	for _, change := range []func(*bidding.Supplier){
		func(s *bidding.Supplier) { s.Name = " " },
		func(s *bidding.Supplier) { s.Name = strings.Repeat("长", 61) },
		func(s *bidding.Supplier) { s.Name = "示例\x00" },
		func(s *bidding.Supplier) { s.Name = "示例\u202e反" },
		func(s *bidding.Supplier) { s.Contact = "" },
		func(s *bidding.Supplier) { s.Phone = "电话" },
	} {
		wrong := good
		change(&wrong)
		_, err := wrong.Check()
		refused(t, err, bidding.CodeField)
	}
}

func TestReadYuan(t *testing.T) {
	t.Parallel()
	for typed, fen := range map[string]int64{
		"860000":    86_000_000,
		"860,000.5": 86_000_050,
		" ¥0.01元":   1,
		"0":         0,
		"１２万":       12_000_000,
	} {
		got, err := bidding.ReadYuan(typed)
		require.NoError(t, err, typed)
		require.Equal(t, fen, got, typed)
	}
	for _, wrong := range []string{
		"", "-1", "1.234", "1200,50", ".5", "1e9", "9223372036854775808", "八十万", "1.2.3", "+1",
	} {
		_, err := bidding.ReadYuan(wrong)
		refused(t, err, bidding.CodePrice)
	}
}

func TestOfferCheck(t *testing.T) {
	t.Parallel()
	require.NoError(t, bidding.Offer{Price: 1, Statement: "服务\n说明"}.Check())
	for _, fen := range []int64{0, -1, math.MinInt64, math.MaxInt64, 1_000_000_000_01} {
		refused(t, bidding.Offer{Price: fen, Statement: "服务"}.Check(), bidding.CodePrice)
	}
	for _, text := range []string{"", "\x00", strings.Repeat("长", 5001)} {
		refused(t, bidding.Offer{Price: 1, Statement: text}.Check(), bidding.CodeText)
	}
}
