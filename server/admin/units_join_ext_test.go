package admin_test

import (
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/votetest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/admin"
	"gongzhi/server/servertest"
)

// streetWithRules is a street alone whose voting period is 45 days, with a change to 50 days that waits
// for a second person.
func streetWithRules(t *testing.T) *servertest.World {
	t.Helper()
	w := votetest.New(t)
	loneStreet(t, w)
	w.Hires("dg.mon", "示例-东三", "DG", procedure.Operator)
	v := servertest.Read[admin.DistrictRules](t, proposeRules(w.As("dg.admin"), 0, votingPeriod(45)))
	require.Equal(t, 1, w.Rows("outbox WHERE source LIKE 'proposal.%'"),
		"neither the proposer nor another district is told")
	require.Equal(t, 1, w.Rows("outbox WHERE user_id = 'dg.mon'"))
	require.Less(t,
		w.As("dg.mon").Do(http.MethodPost, "/remedies/"+v.Proposal.ID+"/confirm", `{"reason":"已核对文件"}`).Code, 300)
	require.Equal(t, http.StatusOK, proposeRules(w.As("dg.admin"), 1, votingPeriod(50)).Code)
	return w
}

func TestAStreetBringsItsRulesToANewDistrict(t *testing.T) {
	t.Parallel()
	w := streetWithRules(t)
	own := w.As("dg.admin")
	require.Equal(t, http.StatusOK,
		own.Do(http.MethodPost, "/units", `{"code":"LH","name":"临河区","level":"district"}`).Code)
	require.Contains(t,
		own.Do(http.MethodPost, "/units/DG/reorganisation", `{"action":"move","to":"LH"}`).Body.String(), "规则修改随之撤回")
	v := rulesOf(own)
	require.Equal(t, "LH", v.District)
	require.Equal(t, int64(45), votingFigure(v.Packs).InForce.Value)
	require.Zero(t, w.Rows("proposals WHERE state = 'pending' AND by_user = 'dg.admin'"))
}

func TestAStreetThatJoinsDoesNotGovernTheDistrict(t *testing.T) {
	t.Parallel()
	w := streetWithRules(t)
	w.Hires("dg.office", "示例-东四", "DG", procedure.AdmissionOffice)
	const edit = `{"base":"none","items":[]}` // refused for its base, once the caller is admitted
	require.Equal(t, http.StatusConflict, w.As("dg.office").Do(http.MethodPost, "/lists/DG/edits", edit).Code)
	_, err := w.Reorganise(t.Context(), record.Reorganisation{Unit: "DG", To: "XW"})
	require.NoError(t, err)

	servertest.RefusedWith(t, w.As("dg.office").Do(http.MethodPost, "/lists/XW/edits", edit), http.StatusForbidden,
		"list.district")
	require.Equal(t, http.StatusConflict, w.As("office").Do(http.MethodPost, "/lists/XW/edits", edit).Code)
	administrator := w.As("admin")
	require.Contains(t, administrator.Do(http.MethodGet, "/setup", nil).Body.String(), "东关街道的准入办（dg.office）")
	v := rulesOf(administrator)
	require.Equal(t, int64(30), votingFigure(v.Packs).InForce.Value)
	require.Equal(t, []admin.RuleDistrict{{Code: "DG", Name: "东关街道"}}, v.Joined)
	require.Contains(t, administrator.Do(http.MethodGet, "/rules/file?district=DG", nil).Body.String(), "业主表决办法")
}

func TestTheDepartmentsOfALoneStreet(t *testing.T) {
	t.Parallel()
	w := votetest.New(t)
	loneStreet(t, w)
	setup := func(login string) string { return w.As(login).Do(http.MethodGet, "/setup", nil).Body.String() }
	require.Contains(t, setup("dg.admin"), "暂无部门。")
	require.Equal(t,
		http.StatusOK,
		w.As("dg.admin").Do(http.MethodPost, "/units",
			`{"code":"DG-CG","name":"区城管局","level":"department","parent":"DG"}`).Code,
	)
	require.NotRegexp(t, "暂无部门。|仍隶属于街道", setup("dg.admin"))

	done, err := w.Reorganise(t.Context(), record.Reorganisation{Unit: "DG", To: "XW"})
	require.NoError(t, err)
	require.Contains(t, strings.Join(done.Changes, ""), "仍在街道下面：区城管局")
	w.App.Access.InvalidateCache()
	require.Contains(t, setup("admin"), "仍隶属于街道：区城管局")
}
