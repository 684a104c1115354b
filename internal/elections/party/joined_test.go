package party

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestTheMonthOfJoiningIsPrintedInOneFormat(t *testing.T) {
	t.Parallel()
	for typed, want := range map[string]string{
		"1990.06":     "1990年6月",
		"2005-07-01":  "2005年7月",
		"2015 年 07 月": "2015年7月",
		"199812":      "1998年12月",
		"1990.13":     "1990.13",
		"1985年入伍期间":   "1985年入伍期间",
		"":            "",
	} {
		f := Form{People: []string{"丁一"}, Particulars: []Particulars{{Name: "丁一", Joined: typed}}}
		assert.Equal(t, want, f.describeCandidates()[0].Joined)
	}
}
