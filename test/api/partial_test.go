package api

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/access/partial"
	"gongzhi/internal/procedure"
	"gongzhi/server/admin"
	"gongzhi/server/servertest"
	"gongzhi/test/filetest"
)

func TestEveryBoardTellsADepartmentThatItSeesOnlyAPart(t *testing.T) {
	t.Parallel()
	w := newWorld(t, withCatalog)
	w.Hires("deputy", "示例-副部", "XW-SG", procedure.UnitReader)

	for _, board := range []string{"/elections", "/polls", "/contracts"} {
		for login, isPartial := range map[string]bool{"deputy": true, "office": false, "street": false} {
			view := servertest.ReadOK[partial.View](t, w.As(login).Do(http.MethodGet, board, nil))
			require.Equal(t, isPartial, view.Partial != "", "%s at %s", login, board)

			book := filetest.OpenWorkbook(t, w.As(login).Do(http.MethodGet, board+".xlsx", nil).Body.Bytes())
			require.Zero(t, book.GetActiveSheetIndex(), "%s at %s", login, board)
			last := book.GetSheetName(book.SheetCount - 1)
			require.Equal(t, isPartial, last == "查看范围", "%s at %s", login, board)
		}
	}
}

func TestSetupProposesThoseWhoDirectTheElectionsForThePostsThatSeeThemAll(t *testing.T) {
	t.Parallel()
	w := newWorld(t, withCatalog)
	administrator := w.As("admin")
	table := []byte("单位,科室,姓名,职务\n区委社会工作部,,示例-程一,部长\n区委社会工作部,,示例-罗二,副部长\n" +
		"区委社会工作部,基层治理科,示例-许三,科长\n区委社会工作部,基层治理科,示例-邓四,四级主任科员\n" +
		"区委组织部,组织科,示例-曹五,科长\n区委组织部,干部科,示例-何六,科长\n区财政局,,示例-田七,局长\n")
	checked := servertest.ReadOK[admin.StaffReport](t,
		administrator.Roll("/staff/check", "人员.csv", table, map[string]string{}))
	servertest.Expect(t, http.StatusOK,
		administrator.Roll("/staff", "人员.csv", table, map[string]string{"fingerprint": checked.Fingerprint}))

	useGroups(t, administrator, "polls")
	for _, need := range readSetup(t, administrator).Posts {
		require.False(t, need.Advised, need.Role)
	}

	useGroups(t, administrator, "elections")
	before := readSetup(t, administrator)
	require.Contains(t, before.Steps[1].Text, "「全区查阅」「区委组织部」岗位空缺")
	proposed := map[string]procedure.Role{}
	for _, need := range before.Posts {
		for _, person := range need.Proposed {
			proposed[person.Name] = need.Role
			require.False(t, need.Missing(), "no case waits for it")
			post := map[string]any{
				"user": person.User,
				"unit": person.Posts[0].Unit,
				"role": need.Role,
				"from": w.App.Clock.Today(),
			}
			require.Less(t, administrator.Do(http.MethodPost, "/posts", post).Code, 300)
		}
	}
	require.Equal(t, map[string]procedure.Role{
		"示例-程一": procedure.DistrictReader,
		"示例-许三": procedure.DistrictReader,
		"示例-曹五": procedure.Organisation,
	}, proposed)

	after := readSetup(t, administrator)
	require.NotContains(t, after.Steps[1].Text, "全区查阅")
	require.Equal(t, before.Steps[1].Done, after.Steps[1].Done)
}
