package elections_test

import (
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/elections/electionstest"
	"gongzhi/internal/elections/electorate"
	"gongzhi/internal/record"
	"gongzhi/server/elections"
	"gongzhi/server/servertest"
)

// TestElectorate: the roll of an election is checked, brought and corrected by those who organise it, with the reason
// for everybody who is left out. Who only watches may read it, and the community's director may not.
func TestElectorate(t *testing.T) {
	t.Parallel()
	w := electionstest.Electing(t)
	const roll = "/elections/" + electionstest.ElectionNumber + "/roll"
	report := servertest.Read[elections.ElectorateReport](t,
		w.As("street").Roll(roll+"/check", "名单.csv", []byte(electionstest.VotersFile), nil))
	require.Equal(t, 2, report.Good)
	require.Contains(t, report.Left[0].Why, "未满 18 周岁（2026年11月23日")
	require.Equal(t, []electorate.ResidentGroup{{Name: "1组", Voters: 2}}, report.Groups)
	require.Zero(t,
		servertest.Read[elections.ElectorateView](t, w.As("street").Do(http.MethodGet, roll, nil)).Version,
		"checking stores nothing",
	)

	electionstest.Bring(w, t, "committee", electionstest.ElectionNumber, electionstest.VotersFile,
		map[string]string{"accept": "true"})
	servertest.RefusedWith(t,
		w.As("committee").Roll(
			roll,
			"名单.csv",
			[]byte(strings.Replace(electionstest.VotersFile, "3-1-202", "3-1-203", 1)),
			map[string]string{"accept": "true"},
		),
		422,
		"electorate.why",
	)
	voters := servertest.Read[record.Page[electorate.Elector]](t,
		w.As("witness").Do(http.MethodGet, roll+"/voters", nil))
	require.Len(t, voters.Items, 2)
	require.Empty(t, voters.Items[0].Prints, "nobody is recognised by a digest")

	fix := func(body string) (v electorate.Edition) {
		return servertest.Read[electorate.Edition](t, w.As("committee").Do(http.MethodPost, roll+"/corrections", body))
	}
	young := `{"add":[{"name":"示例-吴四","id":"990101200811230043","group":"2组","kind":"local"}],"why":"本人申诉"}`
	servertest.RefusedWith(t, w.As("committee").Do(http.MethodPost, roll+"/corrections", young), 422,
		electorate.CodePerson)
	require.Equal(t,
		2,
		fix(`{"strike":["00002"],"add":[{"name":"示例-周三","id":"99010120081122003X","group":"2组","kind":"local"}],"why":"林二迁出，补登周三"}`).Voters,
	)
	view := servertest.Read[elections.ElectorateView](t, w.As("committee").Do(http.MethodGet, roll, nil))
	require.Equal(t, []int{2, 1}, []int{view.Versions[0].Version, view.Versions[1].Version})
	require.True(t, view.May.Change)
	require.Len(t, view.Readings, 1)
	require.Equal(t, "查看名单", view.Readings[0].What)

	o := servertest.Read[electorate.Appeal](t,
		w.As("committee").Do(http.MethodPost, roll+"/objections", `{"who":"示例-林二","text":"我没有迁出"}`))
	require.NotEmpty(t, o.Due)
	require.Empty(t,
		servertest.Read[elections.ElectorateView](t, w.As("director").Do(http.MethodGet, roll, nil)).Objections,
		"objections name people",
	)
}
