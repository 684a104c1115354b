package blocks

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestFromFormerText(t *testing.T) {
	t.Parallel()
	text := "一、名单\n下列人员当选：\n甲、乙、丙\n主任（应选 1 人）：甲\n委员（应选 3 人）：乙、丙\n\n缺额另行选举。\n联系人：丁\n第 1 次投票：收回 3 张。"
	require.Equal(t, Body{
		{Kind: KindHeading, Text: "一、名单"},
		{Kind: KindText, Text: "下列人员当选："},
		{Kind: KindNames, Names: []string{"甲", "乙", "丙"}},
		{Kind: KindRows, Rows: []Row{{"主任（应选1人）", "甲"}, {"委员（应选3人）", "乙、丙"}}},
		{Kind: KindText, Text: "缺额另行选举。"},
		{Kind: KindText, Text: "联系人：丁"},
		{Kind: KindText, Text: "第1次投票：收回3张。"},
	}, FromFormerText(text))
	require.Empty(t, FromFormerText(" \n"))
}

func TestLayoutKeepsAStoredChairOutOfTheTableAboveHim(t *testing.T) {
	t.Parallel()
	proxies := Table("", Row{"委托人", "受托人"}, Row{"甲", "乙"})

	require.Equal(t, Join(proxies, Text("选举委员会主任：丙")), Join(proxies, Pair("选举委员会主任", "丙")).Layout())
}
