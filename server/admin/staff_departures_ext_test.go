package admin_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/staff"
	"gongzhi/server/admin"
	"gongzhi/server/servertest"
)

func TestADepartureNamesItsWorkAndCanBeKept(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	file := "单位,姓名,职务\n" + postsOf(w, "clerk")[0].UnitName + ",陈一,科员\n" + postsOf(w, "member")[0].UnitName + ",林二,科员\n"
	seen := servertest.Read[admin.StaffReport](t, w.As("admin").Brings("/staff/check", file))
	byUser := map[string]staff.Departure{}
	for _, d := range seen.Departures {
		byUser[d.User] = d
	}
	require.Contains(t, fmt.Sprint(byUser["clerk"].Work), "发起的 "+servertest.SampleNumber)
	require.Contains(t, fmt.Sprint(byUser["member"].Work), "待办 "+servertest.SampleNumber)

	mistyped := w.As("admin").Brings("/staff", file, "fingerprint", seen.Fingerprint, "end_departures", "true",
		"keep_departures", "none")
	servertest.RefusedWith(t, mistyped, 409, "staff.moved")
	importStaff(w, file, "end_departures", "true", "keep_departures", byUser["clerk"].ID)
	require.NotEmpty(t, postsOf(w, "clerk"))
	require.Empty(t, postsOf(w, "member"))
}

func TestACorrectedNameKeepsItsAccount(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	importStaff(w, "单位,姓名,职务,手机\n槐荫社区,贾文斌,网格员,13900000001\n")
	const file = "单位,姓名,职务,手机\n槐荫社区,贾文彬,网格员,13900000001\n"
	asked := servertest.Read[admin.StaffReport](t, w.As("admin").Brings("/staff/check", file)).Assumed
	q := asked[len(asked)-1]
	answers := fmt.Sprintf("{%q:%q}", q.ID, q.Choices[1].Value)
	seen := servertest.Read[admin.StaffReport](t, w.As("admin").Brings("/staff/check", file, "answers", answers))
	require.Equal(t, []string{"贾文斌（jiawenbin）改为贾文彬"}, seen.Renamed)
	servertest.Expect(t, 200, w.As("admin").Brings("/staff", file, "answers", answers, "fingerprint", seen.Fingerprint))
	u, _, err := w.UserByLogin(t.Context(), "jiawenbin")
	require.NoError(t, err)
	require.Equal(t, "贾文彬", u.Name)
}

func TestAnEndedPostStaysEndedWhenAnOlderTableIsImported(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	const file = "单位,姓名,职务,任职时间\n槐荫社区,贾文斌,网格员,2020-01-01\n"
	importStaff(w, file)
	importStaff(w, "单位,姓名,职务\n槐荫社区,林二,网格员\n", "end_departures", "true")
	require.Zero(t, importStaff(w, file).Added)
}
