package staff

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/spreadsheet"
)

func TestAResidentsOfficeEndsOnlyIfTheTableSpeaksOfIt(t *testing.T) {
	t.Parallel()
	const head = "单位,姓名,职务,离任时间|新华社区,周三,主任,"
	k := afterImport(eastLake(),
		readText(t, eastLake(), head+"|新华社区,吴四,业委会主任,|新华社区,郑五,居务监督委员会主任,|新华社区,王六,楼长,|新华社区,陈八,楼长,"))
	for rows, want := range map[string][]string{
		"":                nil,
		"|新华社区,冯七,业委会主任,": {"吴四>冯七"},
		"|新华社区,郑五,居务监督委员会主任,2020-01-01": {"郑五>"},
		"|新华社区,王六,楼长,":                  nil,
		"|新华社区,冯七,楼长,":                  nil,
		"|新华社区,陈八,楼长,2020-01-01":        {"陈八>"},
	} {
		var got []string
		for _, d := range readText(t, k, head+rows).Departures {
			got = append(got, d.Name+">"+d.SuccessorName)
		}
		assert.Equal(t, want, got, rows)
	}
}

func TestAnotherNameWithTheSamePhoneRaisesOneQuestion(t *testing.T) {
	t.Parallel()
	const head, renamed = "单位,姓名,职务,手机|", "新华社区,贾文彬,主任,13900000001|新华社区,贾文彬,网格员,13900000001"
	k := afterImport(eastLake(), readText(t, eastLake(), head+"新华社区,贾文斌,主任,13900000001"))
	unanswered := readText(t, k, head+renamed)
	require.Len(t, listNameQuestions(unanswered), 1)
	require.Len(t, unanswered.Users, 1)
	require.Len(t, unanswered.Departures, 1)

	q := listNameQuestions(unanswered)[0]
	r, err := Read(t.Context(), "人员.csv", []byte(strings.ReplaceAll(head+renamed, "|", "\n")),
		map[string]string{q.ID: q.Choices[1].Value}, k)
	require.NoError(t, err)
	require.Equal(t, map[string]string{"jiawenbin": "贾文彬"}, r.Names)
	require.Empty(t, r.Bad)
	require.Empty(t, r.Users)
	require.Empty(t, r.Departures)

	for why, rows := range map[string]string{
		"another unit":    "东湖街道,贾文彬,主任,13900000001",
		"another phone":   "新华社区,贾文彬,主任,13900000002",
		"no phone":        "新华社区,贾文彬,主任,",
		"both are listed": "新华社区,贾文彬,网格员,13900000001|新华社区,贾文斌,主任,",
	} {
		assert.Empty(t, listNameQuestions(readText(t, k, head+rows)), why)
	}
}

func listNameQuestions(r Report) []spreadsheet.Question {
	return slices.DeleteFunc(slices.Clone(r.Assumed), func(q spreadsheet.Question) bool { return q.Column != "姓名" })
}

func TestAnOlderTableDoesNotUndoAnElection(t *testing.T) {
	t.Parallel()
	const old = "单位,姓名,职务\n新华社区,周三,主任"
	k := afterImport(eastLake(), readText(t, eastLake(), old+"\n新华社区,吴四,主任"))
	k.Users["zhousan"].Posts[0].To = "2020-05-10"
	r := readText(t, k, old)
	require.Empty(t, r.Posts)
	require.Empty(t, r.Departures)

	q := r.Assumed[len(r.Assumed)-1]
	r, err := Read(t.Context(), "人员.csv", []byte(old), map[string]string{q.ID: q.Choices[1].Value}, k)
	require.NoError(t, err)
	require.Len(t, r.Posts, 1)
	require.Len(t, r.Departures, 1)
	require.Len(t, readText(t, k, "单位,姓名,职务,任职时间|新华社区,周三,主任,2021-01-01").Posts, 1)
}

func TestTheRosterLacksThePostsThatEnd(t *testing.T) {
	t.Parallel()
	k := afterImport(eastLake(), readText(t, eastLake(), "单位,姓名,职务|新华社区,周三,主任"))
	r := readText(t, k, "单位,姓名,职务|新华社区,吴四,网格员")
	hearing := procedure.Stage{
		Title: "听取意见",
		Seat:  procedure.Seat{Role: procedure.CommunityDirector, Where: procedure.AtCommunities},
	}
	asking := []procedure.Procedure{{Initiator: procedure.CommunityDirector, Stages: []procedure.Stage{hearing}}}
	needs := func() any { return r.Rosters(k)[0].Roster.AllNeeds(asking) }
	before := needs()
	r.Ends = map[string]string{r.Departures[0].ID: "2020-05-10"}
	require.NotEqual(t, before, needs())
}
