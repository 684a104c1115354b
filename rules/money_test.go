package rules

import (
	"encoding/json"
	"math/big"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// typedSums is the table that also tests the console's parser.
type typedSums struct {
	Read    map[string]int64
	Asked   map[string][]int64
	Refused []string
}

func loadSums(t testing.TB) (sums typedSums) {
	raw, err := os.ReadFile("testdata/money.json")
	require.NoError(t, err)
	require.NoError(t, json.Unmarshal(raw, &sums))
	require.NotEmpty(t, sums.Read)
	require.NotEmpty(t, sums.Asked)
	return sums
}

func TestReadYuan(t *testing.T) {
	t.Parallel()
	sums := loadSums(t)
	for typed, want := range sums.Read {
		fen, err := ReadYuan(typed)
		require.NoError(t, err, typed)
		require.Equal(t, want, fen, typed)
	}

	for typed, readings := range sums.Asked {
		require.Equal(t, readings, YuanReadings(typed), typed)
		_, err := ReadYuan(typed)
		for _, fen := range readings {
			require.ErrorContains(t, err, "是 "+Yuan(fen)+" 元", typed)
		}
	}

	for _, typed := range sums.Refused {
		_, err := ReadYuan(typed)
		require.Error(t, err, typed)
		require.Empty(t, YuanReadings(typed), typed)
	}
}

// FuzzReadYuan compares every accepted amount with exact arithmetic on its digits.
func FuzzReadYuan(f *testing.F) {
	sums := loadSums(f)
	for typed := range sums.Read {
		f.Add(typed)
	}
	for typed := range sums.Asked {
		f.Add(typed)
	}

	f.Fuzz(func(t *testing.T, typed string) {
		fen, err := ReadYuan(typed)
		if err != nil {
			require.ErrorIs(t, err, &Error{Code: CodeMoney})
			return
		}

		text := strings.Map(toHalfWidth, typed)
		for _, group := range strings.Split(text, ",")[1:] {
			require.Regexp(t, `^\d{3}(\D|$)`, group, "a comma only separates thousands")
		}

		want, ok := new(big.Rat).SetString(strings.Map(func(r rune) rune {
			if strings.ContainsRune("0123456789.", r) {
				return r
			}
			return -1
		}, text) + "e2")
		require.True(t, ok)

		for unit, size := range map[string]int64{"万": 1e4, "亿": 1e8} {
			if strings.Contains(text, unit) {
				want.Mul(want, big.NewRat(size, 1))
			}
		}

		require.Equal(t, want.RatString(), big.NewInt(fen).String())
		again, err := ReadYuan(Yuan(fen))
		require.NoError(t, err)
		require.Equal(t, fen, again)
	})
}

func TestCapitalYuan(t *testing.T) {
	t.Parallel()
	for fen, want := range map[int64]string{
		0: "零元整", 5: "伍分", 50: "伍角", 10_00: "壹拾元整", 120000_00: "壹拾贰万元整", 1409_50: "壹仟肆佰零玖元伍角", 6007_14: "陆仟零柒元壹角肆分",
		1680_32: "壹仟陆佰捌拾元叁角贰分", 107000_53: "壹拾万柒仟元伍角叁分", 16409_02: "壹万陆仟肆佰零玖元零贰分", 100010_00: "壹拾万零壹拾元整",
		100000001_00: "壹亿零壹元整", 1000000000_00: "壹拾亿元整", -1_00: "负壹元整",
	} {
		require.Equal(t, "人民币"+want, CapitalYuan(fen))
	}
}
