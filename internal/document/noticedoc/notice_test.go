package noticedoc

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/document/documenttest"
	"gongzhi/internal/procedure/blocks"
	"gongzhi/internal/record"
)

func TestNoticeOnPaper(t *testing.T) {
	t.Parallel()
	at := time.Date(2026, 11, 22, 0, 0, 0, 0, time.UTC)
	units := record.Tree{"XW": {Name: "新名区", Former: []record.FormerUnit{{Name: "星梧区", Until: at.Add(time.Hour)}}}}

	n := record.Notice{
		District: "XW",
		From:     at,
		Series:   "第 7 届换届选举公告",
		No:       "2-1",
		Title:    "名单",
		Body:     blocks.FromFormerText("一、说明\n名单如下：\n甲、乙、丙、丁、戊\n主任：甲\n委员：乙\n一个很长很长的单位、另一个"),
	}

	const body = "第7届换届选举公告\n第2-1号\n名单\n一、说明\n名单如下：\n甲 | 乙 | 丙 | 丁\n戊 |  |  | \n主任 | 甲\n委员 | 乙\n一个很长很长的单位 | 另一个\n"
	for link, code := range map[string]string{"": "", "https://vote.example/gs/1": "扫码查看全部公告"} {
		sheet, err := PlaceholdersOf(n, units, link)
		require.NoError(t, err)
		file := documenttest.Fill(t, Kind(nil), nil, sheet)
		require.Equal(t, body+code+" |  | 星梧区\n2026年11月22日",
			regexp.MustCompile(`\n+`).ReplaceAllString(documenttest.TextOf(t, file.Word()), "\n"))
		require.Equal(t, link != "", strings.Contains(file.HTML(), "data:image/png"))
	}
}
