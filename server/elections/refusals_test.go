package elections_test

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/elections"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/elections/electionstest"
	"gongzhi/internal/elections/electorate"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
	"gongzhi/server/servertest"
)

func TestVotersRollsThatAreNotTaken(t *testing.T) {
	t.Parallel()
	mode, hooks := rules.AllVoters, election.Hooks(nil)
	franchise := hooks.Franchise
	hooks.Franchise = func(form []byte, figures map[string]int64) (elections.Franchise, error) {
		f, err := franchise(form, figures)
		f.Mode = mode
		return f, err
	}
	w := electionstest.ElectingWithHooks(t, map[procedure.Kind]elections.Hooks{election.Kind: hooks})
	c, roll := w.As("committee"), "/elections/"+electionstest.ElectionNumber+"/roll"
	bring := func(file string, more ...string) *httptest.ResponseRecorder {
		return c.Brings(roll, file, append(more, "accept", "true")...)
	}
	servertest.RefusedWith(t, c.Do(http.MethodPost, roll+"/former", nil), 404, electorate.CodeNoPreviousRoll)
	servertest.RefusedWith(t, c.Brings(roll, electionstest.VotersFile), 422, "electorate.accept")
	require.Equal(t, 4, bring(electionstest.VotersFile, "answers", "{").Code/100)
	require.Equal(t, 400, bring(electionstest.VotersFile, "why", "一\n二").Code)
	servertest.RefusedWith(t, bring("姓名,"+strings.ReplaceAll(electionstest.VotersFile, "示例-", "别名,示例-")), 422,
		"electorate.questions")
	servertest.RefusedWith(t, bring(electionstest.VotersFile+",99010119610302002X,1组,3-1-203,本地户籍,是\n"), 422,
		"electorate.bad_rows")
	require.Equal(t, 200, bring(electionstest.VotersFile).Code)

	correct := func(what string) *httptest.ResponseRecorder {
		return c.Do(http.MethodPost, roll+"/corrections", `{`+what+`"why":"本人申诉"}`)
	}
	servertest.RefusedWith(t, correct(""), 422, "electorate.correction")
	mode = rules.HouseholdReps
	r := correct(`"strike":["00002"],"add":[{"name":"示例-林二","id":"990101198811200020","group":"1组","home":"3-1-201","kind":"local"}],`)
	require.Contains(t, servertest.RefusedWith(t, r, 409, electorate.CodePerson).Detail, "每户限一名")
	mode = ""
	require.Equal(t, 409, correct(`"strike":["00002"],`).Code, "who votes is not decided")
	mode = rules.AllVoters
	w.CloseCase(electionstest.ElectionNumber, procedure.Lapsed)
	require.Contains(t,
		servertest.RefusedWith(t, correct(`"strike":["00002"],`), 409, electorate.CodeSettled).Detail, "已办结")
}
