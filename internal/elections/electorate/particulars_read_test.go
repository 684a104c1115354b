package electorate_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/elections/electorate"
	"gongzhi/rules"
)

func TestRead_KeepsTheParticularsThatTheTableStates(t *testing.T) {
	card := person("19610302", 2)
	readOne := func(table string) electorate.Report {
		r, err := electorate.Read(t.Context(), "名单.csv", []byte(table), occasion())
		require.NoError(t, err)
		require.Len(t, r.Voters, 1)
		return r
	}

	stated := readOne("姓名,身份证号,居民小组,类别,文化程度,政治面貌\n陈一," + card + ",1组,本地户籍,初中,共青团员\n")
	line := stated.Voters[0].Line()
	require.Equal(t, []string{"1961-03", "female", "初中", "here"},
		[]string{line.Born, line.KnownSex(), line.Education, line.Hukou})
	require.Equal(t, "共青团员", line.Affiliation.Label(line.Party))
	require.Equal(t, "中共党员", line.Affiliation.Label("member"), "the Party election knows better")
	require.NotContains(t, fmt.Sprintf("%#v", stated.Voters), "19610302", "the day of birth is not kept")
	require.Equal(t, "文化程度", stated.Grid.Sheets[0].Columns[4].Meaning)
	require.Zero(t, stated.Voters[0].ForDisplay().Particulars)

	assumed := readOne("姓名,身份证号,居民小组,政治面貌\n陈一," + card + ",1组,群众\n")
	require.Empty(t, assumed.Voters[0].Line().Hukou)
	require.Equal(t, electorate.Fingerprint(assumed.Voters), electorate.Fingerprint(stated.Voters))
}

func TestRead_KeepsThoseWhoLiveWithAHouseholdsRepresentative(t *testing.T) {
	o := occasion()
	o.Mode = rules.HouseholdReps
	for heading, words := range map[string][2]string{"与户主关系": {"妻", "户主"}, "是否户代表": {"否", "是"}} {
		table := fmt.Sprintf("姓名,身份证号,房号,学历,%s\n林二,%s,101,本科,%s\n陈一,%s,101,初中,%s\n",
			heading, person("19630302", 2), words[0], person("19610302", 1), words[1])

		r, err := electorate.Read(t.Context(), "名单.csv", []byte(table), o)

		require.NoError(t, err)
		require.Empty(t, r.Questions, heading)
		require.Len(t, r.Voters, 1, heading)
		require.Len(t, r.Housemates, 1, heading)
		require.Equal(t, []string{"陈一", "本科"}, []string{r.Voters[0].Name, r.Housemates[0].Education})
	}
}
