package elections

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/elections/electorate"
	"gongzhi/test/sim"
)

func TestElection_TheRollIsSearchedForSeveralPeopleAtOnce(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilRoll()
		e.ImportRoll("王芳", "王芳", "王芳芳", "葛成")
		terms := sim.Object{"terms": []string{"王芳", "葛 成", "3", "王芳（2-101）", "王芳（9）", "1组", "1-101", "0-3", "外人", " "}}
		var found []electorate.Found
		e.Organiser.Post("/elections/"+e.Number+"/roll/search", terms).Into(&found)

		var got []string
		for _, f := range found {
			text := ""
			for _, p := range f.Exact {
				text += p.No[4:]
			}
			text += "/"
			for _, p := range f.Similar {
				text += p.No[4:]
			}
			got = append(got, text)
		}

		require.Equal(t, []string{
			"12/3", "4/", "3/", "2/13", "/123", "/1234", "/1", "/", "/", "/",
		}, got, "exact/similar")
		require.Equal(t, electorate.Pick{
			No:       "00002",
			Name:     "王芳",
			Group:    "1组",
			Home:     "2-101",
			Sex:      "female", // by the identity number
			Namesake: true,
		}, found[3].Exact[0])
		require.False(t, found[1].Exact[0].Namesake)
		e.Refused(e.Director.Post("/elections/"+e.Number+"/roll/search", terms), "electorate.persons", "个人信息")
	})
}
