package electorate_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/elections/electorate"
	"gongzhi/internal/slicex"
	"gongzhi/internal/spreadsheet"
)

// readHukou reads a roll with these values under 户籍情况, followed by a local resident who is too young.
func readHukou(t *testing.T, answers map[string]string, values ...string) electorate.Report {
	t.Helper()
	text := "居民小组,姓名,身份证号码,住址,户籍情况\n"
	for i, value := range values {
		text += fmt.Sprintf("第一小组,陈%c,%s,湖滨花园%d-101,%s\n", []rune("安平原桦兰宁")[i], person("19740312", i), i+1, value)
	}
	text += "第一小组,林小满," + person("20090530", 9) + ",湖滨花园9-101,本社区户籍\n"

	o := occasion()
	o.Answers = answers
	r, err := electorate.Read(t.Context(), "名单.csv", []byte(text), o)
	require.NoError(t, err)
	return r
}

const livesHere = "常住（户籍不在本社区）"

func kindsOf(r electorate.Report) []electorate.Kind {
	return slicex.Map(r.Voters, func(v electorate.Elector) electorate.Kind { return v.Kind })
}

func TestHukouColumnGivesTheKindOfVoter(t *testing.T) {
	r := readHukou(t, nil, livesHere, "本社区户籍", "本社区户籍")

	require.Equal(t, []electorate.Kind{electorate.Resident, electorate.Local, electorate.Local}, kindsOf(r))
	require.Zero(t, spreadsheet.CountUnanswered(r.Questions))
	require.Empty(t, r.Bad)
	require.Len(t, r.Left, 1)
	require.Zero(t, r.DoubtRows)
}

func TestHukouColumnWithABlankIsAskedAbout(t *testing.T) {
	r := readHukou(t, nil, livesHere, "", "本社区户籍")
	require.Equal(t, 1, spreadsheet.CountUnanswered(r.Questions))
}
