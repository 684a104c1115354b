package record

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
)

func TestAnAnswerNamesTheUnitOfItsMoment(t *testing.T) {
	t.Parallel()
	day := func(n int) time.Time { return time.Date(2026, time.March, n, 0, 0, 0, 0, time.UTC) }
	tree := Tree{
		"0101": {Name: "北苑社区", Former: []FormerUnit{{Name: "西苑社区", Until: day(2)}, {Name: "南湖社区", Until: day(4)}}},
	}
	for n, want := range map[int]string{1: "西苑社区", 3: "南湖社区", 5: "北苑社区"} {
		text, _ := tree.Sentence(procedure.NewEvent(
			procedure.TaskAnswered,
			day(n),
			procedure.Actor{User: "zhang", Name: "张某"},
			"",
			procedure.Answered{Title: "听取意见", Label: "同意", Holder: procedure.Holder{Unit: "0101", UnitName: "西苑社区"}},
		))
		require.Equal(t, "张某（"+want+"）办理「听取意见」：同意。", text)
	}
}

func TestPresentNames(t *testing.T) {
	t.Parallel()
	names := Tree{
		"1": {Code: "1", District: "XW", Name: "建和社区", Former: []FormerUnit{{Name: "建设社区"}, {Name: "新华社区"}}},
		"2": {Code: "2", District: "XW", Name: "和平社区", MergedInto: "1"},
		"3": {Code: "3", District: "XW", Name: "南湖社区", Former: []FormerUnit{{Name: "新华社区"}}},
		"4": {Code: "4", District: "HC", Name: "建设社区"},
	}.PresentNames("XW")
	require.Equal(t, []string{"建和社区", "建和社区", "新华社区"}, []string{names["建设社区"], names["和平社区"], names["新华社区"]})
}

func TestANameThatTwoUnitsHadMeansTheNearerOne(t *testing.T) {
	t.Parallel()
	filed := time.Unix(0, 0)
	former := []FormerUnit{{Name: "槐荫社区", Until: filed.Add(time.Hour)}}
	units := []Unit{
		{Code: "D", Name: "星梧区", Path: "/D/"},
		{Code: "A", Name: "甲街道", Path: "/D/A/"},
		{Code: "A1", Name: "甲街道槐荫社区", Path: "/D/A/A1/", Former: former},
		{Code: "B1", Name: "乙街道槐荫社区", Path: "/D/B/B1/", Former: former},
	}

	for own, want := range map[string]string{"A1": "甲街道槐荫社区", "A": "甲街道槐荫社区", "B1": "乙街道槐荫社区", "D": "槐荫社区"} {
		require.Equal(t, want+"：公告", Renamer(units, own, filed, nil).Replace("槐荫社区：公告"), own)
	}
}
