package identity

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
)

// TestReadNumbers hides the day of birth whatever stands around a number, and refuses what only looks like one.
func TestReadNumbers(t *testing.T) {
	t.Parallel()
	const masked = "990101********0015"
	for cell, want := range map[string]string{
		"990101197001010015":   masked,
		"990101 19700101 0015": masked,
		"990101-19700101-0015": masked,
		"'990101197001010015":  masked,
		"990101197001010015\t": masked,
		"９９０１０１１９７００１０１００１５":                        masked,
		"身份证990101197001010015":                     masked,
		"ID: 990101197001010015":                    masked,
		"990101197001010015（本人）":                    masked,
		"990101197001010015,":                       masked,
		"990101 1970 0101 0015 号":                   masked,
		"990101********0015 1970年1月1日":              masked,
		"990101-1970-01-01-0015":                    masked,
		"990101197001010015（1970年1月1日）":             masked,
		"990101********0015":                        masked,
		"990101****0015":                            masked,
		"990101××××××××0015":                        masked,
		"990101XXXXXXXX0015":                        masked,
		"990101--------0015":                        masked,
		"990101…0015":                               masked,
		"9901011970****0015":                        masked,
		"99010119700101****":                        "990101************",
		"9901***********01x":                        "9901**********" + "*01X",
		"99010119700101001x":                        "990101********001X",
		"990101700101001":                           "990101********001*",
		"990101******001":                           "990101******001",
		"0015":                                      "0015",
		"H12345678":                                 "H12345678",
		"e1234 5678":                                "E12345678",
		"91990101MA0000000X":                        "91990101MA0000000X",
		"91990101123456789T":                        "919901********789T",
		"无":                                         "",
		"":                                          "",
		"990101197001010015/990101198502020023":     masked + " 990101********0023",
		"990101197001010015 990101198502020023":     masked + " 990101********0023",
		"990101 19700101 0015 990101 19850202 0023": masked + " 990101********0023",
		"990101********0015和990101********0023":     masked + " 990101********0023",
		"990101********0015\n990101********0023":    masked + " 990101********0023",
		"990101********0015＋990101********0023":     masked + " 990101********0023",
		"E12345678 E87654321":                       "E12345678 E87654321",
		"990101********0015;;":                      masked + " ",
		"99010119700101001X 990101********0023 990101700101001": "990101********001X 990101********0023 990101********001*",
	} {
		numbers, why := ReadNumbers(cell)
		require.Empty(t, why, cell)
		shown := make([]string, len(numbers))
		for i, n := range numbers {
			shown[i] = n.Shown()
		}
		assert.Equal(t, want, strings.Join(shown, " "), cell)
	}

	for cell, want := range map[string]string{
		"990101197013010015":                   "不是出生日期",
		"990101197002300015":                   "不是出生日期",
		"990101701301001":                      "不是出生日期",
		"99010119700101001":                    "17 位",
		"9901011970010100155":                  "19 位",
		"990101197001010015990101198502020023": "36 位",
		"110085123456":                         "12 位",
		"1970-01-01":                           "是日期",
		"生于1970年1月1日":                          "是日期",
		"生于 1970 年 1 月 1 日":                    "是日期",
		"1970/1/1":                             "是日期",
		"1/1/1970":                             "是日期",
		"1970.1.1；1985.2.2":                    "是日期",
		"70年1月1日生":                             "是日期",
		"1970年1月":                              "是日期",
		"19700101（出生）":                         "是日期",
		"******************":                   "全部隐去",
	} {
		_, why := ReadNumbers(cell)
		assert.Contains(t, why, want, cell)
	}
}

// TestAge counts full years: a birthday ends one.
func TestAge(t *testing.T) {
	t.Parallel()
	n, why := ReadNumber("990101200902280037")
	require.Empty(t, why)
	from, known := n.EighteenthBirthday()
	assert.True(t, known)
	assert.Equal(t, calendar.Date{Year: 2027, Month: 2, Day: 28}, from)
	leap, _ := ReadNumber("990101200802290012")
	from, _ = leap.EighteenthBirthday()
	assert.Equal(t, calendar.Date{Year: 2026, Month: 2, Day: 28}, from, "no such day: the last of the month")
	hidden, _ := ReadNumber("990101********0037")
	_, known = hidden.EighteenthBirthday()
	assert.False(t, known)
}

// TestReveals finds numbers where none belongs, and leaves telephones and codes alone.
func TestReveals(t *testing.T) {
	t.Parallel()
	for _, text := range []string{
		"990101197001010015", "甲 990101-19700101-0015", "990101 700101 001", "身份证99010119700101001X",
	} {
		assert.True(t, HasNumber(text) && NameReveals(text) && ContactReveals(text), text)
	}

	for _, text := range []string{"甲（1970年1月1日生）", "甲 1970-01-01", "甲19700101", "甲13800000000"} {
		assert.True(t, NameReveals(text), text)
	}
	for _, text := range []string{"示例-孙10", "示例2046影业公司", "甲·乙", "王　芳"} {
		assert.False(t, NameReveals(text), text)
	}

	for _, text := range []string{
		"13800000000", "138 0000 0000 / 139 0000 0000", "0571-87654321-8001", "0086 13800000000", "008613800000000",
		"000-0000-0001", "微信 a123456789012",
	} {
		assert.False(t, ContactReveals(text), text)
	}

	for _, text := range []string{"13800000000 990101197001010015", "990101197013010015", "生日1970.1.1"} {
		assert.True(t, ContactReveals(text), text)
	}
	for _, text := range []string{"1-1-101", "0101-00001", "3301060150120000100010005", "2026-12-0001"} {
		assert.False(t, HasNumber(text), text)
	}
}

// FuzzReadNumbers never shows a day of birth, and reads what it shows as the same number.
func FuzzReadNumbers(f *testing.F) {
	for _, cell := range []string{
		"990101197001010015", "990101 19700101 0015/H12345678", "9901***********01X", "990101700101001", "无",
		"91990101123456789T", "0015;",
	} {
		f.Add(cell)
	}
	f.Fuzz(func(t *testing.T, cell string) {
		numbers, why := ReadNumbers(cell)
		if why != "" {
			return
		}
		for _, n := range numbers {
			require.False(t, HasNumber(n.Shown()), "%q shows %q", cell, n.Shown())
			again, why := ReadNumber(n.Shown())
			require.Empty(t, why, n.Shown())
			require.Equal(t, n.Shown(), again.Shown())
		}
	})
}

func TestNumbersThatIdentifyNobody(t *testing.T) {
	t.Parallel()
	for text, identifies := range map[string]bool{
		"0":                  false,
		"7":                  false,
		"0000":               false,
		"000000":             false,
		"123456":             false,
		"999999999":          false,
		"990102************": false,
		"9901021987********": false,
		"******":             false,
		"990102********1006": true,
		"1006":               true,
		"E12345678":          true,
		"990102198712271006": true,
	} {
		numbers, why := ReadIdentifying(text)
		require.Empty(t, why, text)
		require.Equal(t, identifies, numbers != nil, text)
	}
}
