package workplaceapi_test

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/record"
	"gongzhi/internal/staff"
	"gongzhi/internal/workplace"
	"gongzhi/server/admin"
	"gongzhi/server/servertest"
	"gongzhi/server/workplaceapi"
	mock "gongzhi/test/workplacetest"
)

// readAll does what the console does.
func readAll(t *testing.T, c *servertest.Client) staff.DirectoryTable {
	var members []workplace.Member
	for step := (workplaceapi.DirectoryStep{Pending: []workplace.Department{}}); ; {
		part := servertest.Read[workplaceapi.DirectoryPart](t, c.Do(http.MethodPost, "/workplace/directory", step))
		if members, step.Pending = append(members, part.Members...), part.Pending; len(step.Pending) == 0 {
			break
		}
	}
	text, err := json.Marshal(members)
	require.NoError(t, err)
	return servertest.Read[staff.DirectoryTable](t, c.Brings("/workplace/staff", string(text)))
}

func accounts(notes []staff.DirectoryNote) (list []string) {
	for _, n := range notes {
		list = append(list, n.Account)
	}
	return list
}

func TestDirectoryGoesThroughTheStaffImport(t *testing.T) {
	t.Parallel()
	w := servertest.New(t, servertest.WithWorkplace)
	in := func(departments ...string) []string { return departments }
	w.Vendor(mock.WeCom,
		mock.Member{Account: "SunYi", Name: "示例-孙一", Title: "局长", Departments: in("区统计局/综合科")},
		mock.Member{Account: "XinRen", Name: "示例-新人", Title: "社区主任", Departments: in("梧桐里街道/槐荫社区", "区财政局")},
		mock.Member{Account: "Elsewhere", Name: "示例-别处", Title: "社区主任", Departments: in("望潮街道/槐荫社区")},
		mock.Member{Account: "Unknown", Name: "示例-未知", Title: "社区主任", Departments: in("梧桐里街道/没有社区")},
		mock.Member{Account: "Untitled", Name: "示例-无职", Departments: in("区财政局")},
		mock.Member{Account: "Officer", Name: "示例-自封", Title: "系统管理", Departments: in("区财政局")},
		mock.Member{Account: "Namesake", Name: "示例-周六", Title: "社区主任", Departments: in("区财政局")},
		mock.Member{Account: "Twin1", Name: "示例-王五", Departments: in("区财政局")},
		mock.Member{Account: "Twin2", Name: "示例-王五", Departments: in("区财政局")},
		mock.Member{Account: "Gone", Name: "示例-李四", Departments: in("区财政局"), Closed: true})
	require.NoError(t, w.ChangeContact(t.Context(), "member", record.ContactChange{Workplace: new("Gone")}))
	c := w.As("admin")

	got := readAll(t, c)
	require.Equal(t, []int{10, 1, 0, 2}, []int{got.People, got.Closed, got.Phones, got.Rows})
	require.ElementsMatch(t, in("Elsewhere", "Unknown", "Untitled", "Officer", "Namesake", "Twin1", "Twin2"),
		accounts(got.Left))
	require.ElementsMatch(t, in("SunYi", "XinRen"), accounts(got.Check))
	require.Equal(t, in("Gone"), accounts(got.Missing))

	seen := servertest.Read[admin.StaffReport](t, c.Roll("/staff/check", "通讯录.xlsx", got.Table, nil))
	require.Empty(t, seen.Bad)
	require.Equal(t, 1, seen.Added, "the account that exists gets no post")
	require.Equal(t, "0101", seen.People[0].Posts[0].Unit)
	require.Equal(t, 200,
		c.Roll("/staff", "通讯录.xlsx", got.Table, map[string]string{"fingerprint": seen.Fingerprint}).Code)
	for account, want := range map[string]string{"sunyi": "clerk", "xinren": "xinren"} {
		login, err := w.WorkplaceUser(t.Context(), account)
		require.NoError(t, err)
		require.Equal(t, want, login)
	}

	again := servertest.Read[admin.StaffReport](t, c.Roll("/staff/check", "通讯录.xlsx", readAll(t, c).Table, nil))
	require.Empty(t, again.People)
	require.Empty(t, again.Contacts)
	require.NotEmpty(t, servertest.Read[admin.StaffReport](t, c.Roll("/staff/check", "其余.xlsx", got.Rest, nil)).Bad,
		"it can be read, and is to be completed")
}

func TestDirectoryRefusals(t *testing.T) {
	t.Parallel()
	w := servertest.New(t, servertest.WithWorkplace)
	c := w.As("admin")
	servertest.RefusedWith(t, c.Do(http.MethodPost, "/workplace/directory", struct{}{}), 409, "workplace.off")
	servertest.RefusedWith(t, c.Brings("/workplace/staff", "[]"), 409, "workplace.off")
	w.Vendor(mock.WeCom).With(func(s *mock.State) { s.Untrusted = true })
	servertest.RefusedWith(t, c.Do(http.MethodPost, "/workplace/directory", struct{}{}), 409, "workplace.directory")
	servertest.RefusedWith(t, c.Brings("/workplace/staff", "姓名,账号"), 422, "workplace.members")
}

func TestModuleReportsAndProvesTheDomain(t *testing.T) {
	t.Parallel()
	w := servertest.New(t, servertest.WithWorkplace)
	w.Vendor(mock.WeCom).With(func(s *mock.State) { s.Untrusted = true })
	s := servertest.FeatureOf[*workplaceapi.Service](w)
	s.Verification = "a1B2"
	m := s.Module()
	r := httptest.NewRecorder()
	m.Pages[0].Handler.ServeHTTP(r, nil)
	require.Equal(t, []string{"/WW_verify_a1B2.txt", "a1B2"}, []string{m.Pages[0].Prefix, r.Body.String()})

	for want := range 2 {
		found, err := m.Detectors[0].Detect(t.Context(), w.Now)
		require.NoError(t, err)
		status := servertest.Read[workplaceapi.WorkplaceStatus](t,
			w.As("operator").Do(http.MethodGet, "/workplace", nil))
		require.Equal(t, []int{want, want}, []int{len(found), len(status.Troubles)})
		_, err = s.Link.Identify(t.Context(), "code")
		require.Error(t, err)
	}
}
