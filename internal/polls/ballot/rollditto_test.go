package ballot_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/polls/ballot"
	"gongzhi/rules"
)

// TestDittos reads what stands above, once it is said to be meant, and never takes 同上 for a name.
func TestDittos(t *testing.T) {
	t.Parallel()
	for _, mark := range []string{"同上", " 同 上 ", "（同上）", "同前", "〃", "″", `"`, "＂"} {
		rows := []row{
			owned("0001", "业主姓名", "王芳"),
			owned("0002", "业主姓名", mark, "证件号码", mark, "楼栋", mark),
			owned("0003", "业主姓名", mark, "证件号码", mark),
		}
		report := brought(t, rules.ByOwner, "yes", rows...)
		require.Empty(t, report.Bad, mark)
		require.Len(t, report.Questions, 1, mark)
		assert.Contains(t, report.Questions[0].Text, "第 3 行", mark)
		for _, l := range report.Lines {
			assert.Equal(t, report.Lines[0].Owners, l.Owners, mark)
			assert.Equal(t, "1", l.Building, mark)
		}
		report = brought(t, rules.ByOwner, "no", rows...)
		assert.Len(t, report.Lines, 1, mark)
		assert.Equal(t, 3, report.Bad[0].Row, mark)
		assert.Contains(t, report.Bad[0].Why, "请填写具体内容", mark)
	}

	first := brought(t, rules.ByHousehold, "", row{"编号": "1", "楼栋": "1", "户代表": "同上"})
	require.Len(t, first.Bad, 1, "nothing is above it")
	among := brought(t, rules.ByOwner, "", owned("0001", "业主姓名", "王芳；同上", "证件号码", "1；2"))
	require.Len(t, among.Bad, 1)

	// The second owner of a home, whose own columns say 同上.
	further := owned("同上", "业主姓名", "李明", "证件号码", "990101********0028")
	for _, head := range []string{"楼栋", "单元", "楼层", "房号", "用途", "建筑面积（平方米）", "面积来源"} {
		further[head] = "同上"
	}
	report := brought(t, rules.ByOwner, "yes", owned("0001", "业主姓名", "王芳"), further)
	require.Len(t, report.Lines, 1, "%v", report.Bad)
	assert.Len(t, report.Lines[0].Owners, 2)
}

// TestHandover reads from the day on which homes were handed over whether they were.
func TestHandover(t *testing.T) {
	t.Parallel()
	file := func(head string, days ...string) []byte {
		text := "编号,楼栋,房号,用途,建筑面积,面积来源,业主姓名,证件号码," + head + "\n"
		for i, day := range days {
			text += fmt.Sprintf("%d,1,%d01,住宅,80,登记簿,甲%c,E%d,%s\n", i+1, i+1, '一'+i, 1234567+i, day)
		}
		return []byte(text)
	}

	delivered := func(r ballot.Report) (all []bool) {
		for _, l := range r.Lines {
			all = append(all, l.Delivered)
		}
		return all
	}

	o := ballot.Occasion{Counting: rules.ByOwner, Day: calendar.Date{Year: 2027, Month: 1, Day: 29}}
	for _, head := range []string{"交房日期", "交付时间", "收房日期"} {
		content := file(head, "2024-05-01", "2024年5月1日", "2027/6/30", "未交付", "")
		report, err := ballot.ReadRoll(t.Context(), "a.csv", content, o, ballot.DefaultLimits())
		require.NoError(t, err)
		require.Empty(t, report.Bad)
		require.Len(t, report.Questions, 1)
		assert.Contains(t, report.Questions[0].Text, "第 6 行")
		for answer, last := range map[string]bool{"no": false, "yes": true} {
			answered := o
			answered.Answers = map[string]string{report.Questions[0].ID: answer}
			report, err := ballot.ReadRoll(t.Context(), "a.csv", content, answered, ballot.DefaultLimits())
			require.NoError(t, err)
			assert.Equal(t, []bool{true, true, false, false, last}, delivered(report))
		}
	}

	report, err := ballot.ReadRoll(t.Context(), "a.csv", file("交房日期", "", ""), o, ballot.DefaultLimits())
	require.NoError(t, err)
	assert.Empty(t, report.Questions, "the column is empty")
	assert.Equal(t, []bool{true, true}, delivered(report))
	report, err = ballot.ReadRoll(t.Context(), "a.csv", file("交房日期", "五月"), o, ballot.DefaultLimits())
	require.NoError(t, err)
	require.Len(t, report.Bad, 1)

	report, err = ballot.ReadRoll(t.Context(), "a.csv", file("约定交房日期", "2024-05-01"), o, ballot.DefaultLimits())
	require.NoError(t, err)
	require.Equal(t, []string{"约定交房日期"}, report.Unused, "it is not the day on which the home was handed over")
}
