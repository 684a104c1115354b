package api

import (
	"maps"
	"net/http"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/catalog"
	"gongzhi/internal/record"
	"gongzhi/server/admin"
	"gongzhi/server/auth"
	"gongzhi/server/caseapi"
	"gongzhi/server/servertest"
)

func readSetup(t *testing.T, c *servertest.Client) admin.Setup {
	t.Helper()
	return servertest.ReadOK[admin.Setup](t, c.Do(http.MethodGet, "/setup", nil))
}

func useGroups(t *testing.T, c *servertest.Client, keys ...string) {
	t.Helper()
	keys = append([]string{}, keys...)
	servertest.Expect(t, http.StatusNoContent,
		c.Do(http.MethodPut, "/setup", admin.SetupChange{District: "XW", InUse: &keys}))
}

func TestEveryBuiltInProcedureCanBeSwitched(t *testing.T) {
	t.Parallel()
	var keys []string
	for _, g := range readSetup(t, newWorld(t, withCatalog).As("admin")).Groups {
		require.True(t, g.InUse, "a district that has chosen nothing uses %s", g.Key)
		keys = append(keys, g.Key)
	}
	require.ElementsMatch(t, slices.Compact(slices.Sorted(maps.Values(catalog.Groups()))), keys)
}

func TestADistrictIsAskedOnlyForThePostsOfItsProcedures(t *testing.T) {
	t.Parallel()
	w := newWorld(t, withCatalog)
	administrator := w.As("admin")
	asked := func() (roles []procedure.Role) {
		for _, need := range readSetup(t, administrator).Posts {
			roles = append(roles, need.Role)
		}
		return roles
	}
	offered := func(login string) (kinds []procedure.Kind) {
		for _, card := range servertest.ReadOK[[]caseapi.ProcedureCard](
			t, w.As(login).Do(http.MethodGet, "/procedures", nil),
		) {
			if !card.Unused {
				kinds = append(kinds, card.Kind)
			}
		}
		return kinds
	}
	menu := func() []string {
		return servertest.ReadOK[auth.Me](t, w.As("street").Do(http.MethodGet, "/session", nil)).Menu
	}
	require.Contains(t, asked(), procedure.StreetCounsel)
	require.Subset(t, menu(), []string{"votes", "elections", "contracts"})

	useGroups(t, administrator, "admission", "polls")
	require.Subset(t, asked(), []procedure.Role{procedure.JointMeeting, procedure.Witness})
	require.NotContains(t, asked(), procedure.StreetCounsel)
	require.NotContains(t, asked(), procedure.ElectionCommittee)
	require.Equal(t, []procedure.Kind{"admission", "refusal", "revision", "consent", "convention"}, offered("street"))
	require.Contains(t, menu(), "votes")
	require.NotContains(t, menu(), "elections")
	require.NotContains(t, menu(), "contracts")
	require.Contains(t, offered("stranger"), procedure.Kind("purchase"), "another district")
	entries, err := w.AuditEntries(t.Context(), record.AuditFilter{Area: "/YT/XW/", Kind: record.AuditUnit, Limit: 1})
	require.NoError(t, err)
	require.Equal(t, "社区工作准入、居民表决", entries.Items[0].Changes[0].After)

	require.NoError(t, w.SavePost(t.Context(), record.Post{
		ID:   "p-both",
		User: "street",
		Unit: "HC",
		Role: procedure.Supervision,
		From: "2026-01-01",
	}))
	require.Contains(t, offered("street"), procedure.Kind("purchase"), "with a post in a district that uses them")

	unknown := admin.SetupChange{District: "XW", InUse: &[]string{"lottery"}}
	servertest.RefusedWith(t, administrator.Do(http.MethodPut, "/setup", unknown), 422, "setup.group")
	servertest.RefusedWith(t, administrator.Do(http.MethodPut, "/setup", admin.SetupChange{District: "HC"}), 404,
		"unit.not_found")
}

func TestAProcedureThatIsSwitchedOffIsStillAccepted(t *testing.T) {
	t.Parallel()
	w := newWorld(t, func(c *servertest.Config) { c.Groups = catalog.Groups() })
	useGroups(t, w.As("admin"))
	clerk := w.As("clerk")
	card := servertest.ReadOK[[]caseapi.ProcedureCard](t, clerk.Do(http.MethodGet, "/procedures", nil))[0]
	require.True(t, card.Unused)
	require.True(t, card.MayStart)
	filing := samples(w)["startCase"]
	require.Less(t, filing.send(clerk, http.MethodPost), 300)
}

func TestAStepIsDoneWhenNothingIsLeftToDoInIt(t *testing.T) {
	t.Parallel()
	w := newWorld(t, withCatalog)
	administrator := w.As("admin")
	steps := readSetup(t, administrator).Steps
	require.Equal(t, []bool{true, false, false, true}, []bool{
		steps[0].Done, steps[1].Done, steps[2].Done, steps[3].Done,
	})
	require.Contains(t, steps[1].Text, "有空缺")

	useGroups(t, administrator, "admission")
	require.False(t, readSetup(t, administrator).Steps[1].Done)
	for _, role := range []procedure.Role{
		procedure.JointMeeting, procedure.GovernmentOffice, procedure.DepartmentHead,
	} {
		w.Hires(string(role), "示例-新任", "XW-CZ", role)
	}
	require.Contains(t, readSetup(t, administrator).Steps[1].Text, "部门负责人有空缺", "in the department that applies")
	servertest.Expect(t, http.StatusNoContent,
		administrator.Do(http.MethodPut, "/setup", admin.SetupChange{District: "XW", RulesChecked: true}))
	for _, step := range readSetup(t, administrator).Steps {
		require.True(t, step.Done, step.Key)
	}
}

func TestOnlyTheCreatorReissuesAFirstPasswordThatIsStillInUse(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.Hires("admin2", "示例-陈二", "XW", procedure.Admin)
	administrator := w.As("admin")
	table := []byte("单位,姓名,账号,岗位\n区统计局,示例-甲,jia,部门经办人\n区统计局,示例-乙,yi,部门经办人\n")
	checked := servertest.ReadOK[admin.StaffReport](t,
		administrator.Roll("/staff/check", "人员.csv", table, map[string]string{}))
	imported := servertest.ReadOK[admin.StaffReport](t,
		administrator.Roll("/staff", "人员.csv", table, map[string]string{"fingerprint": checked.Fingerprint}))
	signIn := func(p admin.StaffPerson) (*servertest.Client, int) {
		c := w.Client()
		return c, c.Do(http.MethodPost, "/session", auth.LoginInput{Login: p.User, Password: p.Password}).Code
	}
	reissue := func(c *servertest.Client, logins ...string) []admin.StaffPerson {
		return servertest.ReadOK[[]admin.StaffPerson](t,
			c.Do(http.MethodPost, "/setup/passwords", admin.PasswordOrder{District: "XW", Users: logins}))
	}
	require.Empty(t, reissue(w.As("admin2")))
	require.Len(t, readSetup(t, administrator).Unclaimed, 2)

	fresh := reissue(administrator, "jia")
	require.Len(t, fresh, 1)
	_, status := signIn(imported.People[0])
	require.Equal(t, http.StatusUnauthorized, status, "the former password")
	_, status = signIn(imported.People[1])
	require.Equal(t, http.StatusOK, status, "the colleague's")
	controls, err := w.Controls(t.Context(), "jia")
	require.NoError(t, err)
	require.False(t, record.AnyReset(controls), "a reset would hold up joint signing")

	holder, status := signIn(fresh[0])
	require.Equal(t, http.StatusOK, status)
	servertest.Expect(t, http.StatusNoContent, holder.Do(http.MethodPut, "/session/password", auth.PasswordInput{
		Old: fresh[0].Password,
		New: servertest.Password,
	}))
	for _, login := range []string{"jia", "auditor"} {
		order := admin.PasswordOrder{District: "XW", Users: []string{login}}
		servertest.RefusedWith(t, administrator.Do(http.MethodPost, "/setup/passwords", order), 409, "password.claimed")
	}
	rest := reissue(administrator)
	require.Len(t, rest, 1)
	require.Equal(t, "yi", rest[0].User)
}
