package blocks

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

const typed = "时间：上午\n地点：礼堂\n甲、乙"

func sample() Body {
	return Join(
		NumberedHeading(2, "名单"),
		Text(typed, " "),
		Names([]string{"丙", "丁"}),
		Pair("主任", "1 人"),
		NamesRow("副主任", nil),
		Table("places", Row{"第 1 站", "礼堂"}),
		Names([]string{"戊"}),
		Pair("理由", "无"),
	)
}

func TestPlainText(t *testing.T) {
	t.Parallel()
	require.Equal(t, "二、名单\n"+typed+"\n丙、丁\n主任：1 人\n第 1 站：礼堂\n戊\n理由：无", sample().String())
}

func TestLayoutJoinsRowsAndLeavesTypedTextAsText(t *testing.T) {
	t.Parallel()
	body := sample()
	require.Equal(t, Join(Heading("二、名单"), Text("时间：上午", "地点：礼堂", "甲、乙"), Names([]string{"丙", "丁"}),
		Table("", Row{"主任", "1人"}, Row{"第1站", "礼堂"}), Text("戊", "理由：无")), body.Layout())
	require.Equal(t, sample(), body, "the body itself is unchanged")
	require.Equal(t, body.Layout(), body.Layout().Layout())
	require.NotNil(t, Body(nil).Layout())
}

func TestMapReachesEveryWord(t *testing.T) {
	t.Parallel()
	hidden := sample().Map(func(string) string { return "*" })
	require.Empty(t, strings.Trim(hidden.String(), "*\n：、"))
}
