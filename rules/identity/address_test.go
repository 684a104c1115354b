package identity

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// TestReadAddresses cuts the addresses of registers and property companies, each list on its own.
func TestReadAddresses(t *testing.T) {
	t.Parallel()
	for list, want := range map[string]string{
		"示例花园1号楼1单元101室":                     "1|1||101",
		"示例市示例区示例路12号示例花园3幢2单元502室":          "3|2||502",
		"示例花园 十一 号楼 二单元 三〇一 室":               "11|2||301",
		"八一花园1栋101，八一花园2栋102":                "1|||101，2|||102",
		"1栋1单元1层101，1#-1-101，1号楼2-1201":      "1|1|1|101，1|1||101，1|2||1201",
		"示例路12号3幢502室，示例路12号4幢502":           "3|||502，4|||502",
		"示例路123弄45号601室，示例路123弄46号601室":      "45号|||601，46号|||601",
		"示例花园A座1001，示例花园B座10-02":             "A座|||1001，B座|||10-02",
		"示例花园东区1号楼101，示例花园西区1号楼101":          "东区1号楼|||101，西区1号楼|||101",
		"示例花园1号楼101，示例雅苑1号楼101":              "示例花园1号楼|||101，示例雅苑1号楼|||101",
		"示例花园1号楼101，2号楼101":                  "1|||101，2|||101",
		"1-1-101，1—1—102":                    "1|1||101，1|1||102",
		"示例花园1-1-101，示例花园2-3-101":            "1|1||101，2|3||101",
		"1-1-101，1-2-201":                    "1|1||101?3，1|2||201?3",
		"1-101，1-102":                        "1|||101?2，1|||102?2",
		"1-2-3-301":                          "1|2|3|301",
		"示例花园1幢底商3，示例花园1幢1单元3层东户":            "1|||底商3，1|1|3|东",
		"示例花园地下一层023号车位，示例花园地下车库B1-24，1栋101": "地下一层|||023，地下车库|||B1-24，1|||101",
		"1栋1单元101、102室":                      "1|1||101、102",
		"3楼2单元501":                           "3|2||501",
		"示例花园，101，1栋，本小区，1-2-3-4-5，1号楼全部":    "?，?，?，?，?，?",
	} {
		var got []string
		for _, a := range ReadAddresses(strings.Split(list, "，")) {
			text := strings.Join([]string{a.Building, a.Stair, a.Floor, a.Room}, "|")
			if a.Room == "" {
				text = "?"
			} else if a.Bare > 0 {
				text += fmt.Sprintf("?%d", a.Bare)
			}
			got = append(got, text)
		}
		assert.Equal(t, want, strings.Join(got, "，"), list)
	}
}

// FuzzReadAddresses cuts any text, and what it cuts names a building and a room.
func FuzzReadAddresses(f *testing.F) {
	f.Add("示例花园1号楼1单元101室", "1-1-101")
	f.Add("地下车库1", "东区#1")
	f.Fuzz(func(t *testing.T, a, b string) {
		for _, at := range ReadAddresses([]string{a, b}) {
			require.Equal(t, at.Room == "", at.Building == "")
		}
	})
}
