package ballot_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/rules"
)

// TestJoinedHomes: a home that was made of two must not stand beside one of these.
func TestJoinedHomes(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		first, second string
		more          []string
		row           int
		why           string
	}{
		"the part comes later":   {"101/102", "102", nil, 3, "已包含在第 2 行的“101/102”中"},
		"the part comes first":   {"102", "101、102", nil, 3, "其中的“102”与第 2 行重复"},
		"with words":             {"101、102", "102室", nil, 3, "已包含在第 2 行的“101、102”中"},
		"both are made of two":   {"101/102", "102/103", nil, 3, "其中的“102”已包含在第 2 行的“101/102”中"},
		"the same, written anew": {"101/102", "101、102", nil, 3, "与第 2 行为同一处房屋"},
		"another room":           {"101/102", "103", nil, 0, ""},
		"another building":       {"101/102", "102", []string{"楼栋", "2"}, 0, ""},
		"a place for a car":      {"101/102", "102", []string{"用途", "车位"}, 0, ""},
	} {
		rows := []row{owned("0001", "房号", c.first), owned("0002", append([]string{"房号", c.second}, c.more...)...)}
		report := brought(t, rules.ByOwner, "", rows...)
		require.Empty(t, report.Questions, name)
		if c.why == "" {
			assert.Empty(t, report.Bad, name)
			continue
		}
		require.Len(t, report.Bad, 1, name)
		assert.Equal(t, c.row, report.Bad[0].Row, name)
		assert.Equal(t, c.why, report.Bad[0].Why, name)
	}
}

// TestOwnersInRows: a register has a row for each owner and repeats the home in each. Whether they own it
// together is asked once.
func TestOwnersInRows(t *testing.T) {
	t.Parallel()
	rows := []row{
		owned("0001", "业主姓名", "王芳", "证件号码", "990101********0015"),
		owned("0001", "业主姓名", "李明", "证件号码", "990101********0028"),
		owned("0002", "业主姓名", "陈一", "证件号码", "990101********0036"),
		owned("0002", "业主姓名", "林二", "证件号码", "990101********0044"),
	}

	report := brought(t, rules.ByOwner, "yes", rows...)
	require.Empty(t, report.Bad)
	require.Len(t, report.Questions, 1)
	require.Len(t, report.Lines, 2)
	require.Equal(t, "李明", report.Lines[0].Owners[1].Name)

	// Other homes may stand between them, and the home may be written in another way.
	apart := brought(t, rules.ByOwner, "yes", rows[0], rows[2],
		owned("０００１", "业主姓名", "李明", "证件号码", "990101********0028", "建筑面积（平方米）", "80"), rows[3])
	require.Empty(t, apart.Bad)
	require.Len(t, apart.Questions, 1)
	require.Equal(t, report.Lines, apart.Lines)

	report = brought(t, rules.ByOwner, "no", rows...)
	require.Contains(t, report.Bad[0].Why, "重复")
	report = brought(t, rules.ByOwner, "yes", rows[0], rows[0]) // the same line twice is no second owner
	require.Empty(t, report.Questions)
	require.Contains(t, report.Bad[0].Why, "重复")

	other := owned("0001", "业主姓名", "李明", "证件号码", "990101********0028", "建筑面积（平方米）", "81.00")
	require.NotEmpty(t, brought(t, rules.ByOwner, "yes", rows[0], other).Bad, "another area is another matter")
}
