package strokes_test

import (
	"slices"
	"strings"
	"testing"

	"gongzhi/rules/identity/strokes"
)

func TestOrder(t *testing.T) {
	t.Parallel()
	for rule, list := range map[string]string{
		"fewer strokes first":                 "丁一 于一 葛一 潘一",
		"a compound surname":                  "欧阳少东 洪少东",
		"横 before 点":                          "王明 文明",
		"the second stroke":                   "林明 欧明",
		"竖钩 is 竖, 提 is 横, 捺 is 点":             "丁一 卜一 刁一 冯一 兰一 宁一",
		"the next character":                  "李一鸣 李大鸣 李大鹏",
		"two characters first":                "高山 高富 高大富",
		"spaces do not count":                 "高　富 高大富",
		"a remark only orders namesakes":      "王芳（00012） 王芳（00100） 王一鸣",
		"common surnames":                     "丁 于 万 马 王 韦 毛 方 邓 石 卢 叶 田 白 冯 吕 朱 任 刘 江 许 孙 苏 杜 李 杨 吴 何 余 邹 汪 沈 宋 张 陆 陈 范 林 罗 金 周 郑 孟 赵 胡 钟 侯 姜 姚 秦 袁 夏 顾 钱 徐 高 郭 唐 黄 曹 崔 梁 彭 董 蒋 韩 程 曾 谢 蔡 廖 谭 熊 潘 薛 戴 魏",
		"a rare character, last of its count": "黄一 梁一 張一 彭一",
		"no data: after all characters":       "魏明 Anna Bob 𠮷田",
	} {
		want := strings.Split(list, " ")
		got := slices.Clone(want)
		slices.Reverse(got)
		if strokes.InOrder(got) {
			t.Errorf("%s: %v counts as sorted", rule, got)
		}
		if got = strokes.Sorted(got); !slices.Equal(got, want) || !strokes.InOrder(got) {
			t.Errorf("%s: %v, want %v", rule, got, want)
		}
	}
}
