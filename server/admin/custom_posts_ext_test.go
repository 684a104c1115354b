package admin_test

import (
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/consent"
	"gongzhi/internal/polls/votetest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/admin"
	"gongzhi/server/auth"
	"gongzhi/server/servertest"
)

// holdsCustomPost defines a post, and makes it the only post of a user.
func holdsCustomPost(
	t *testing.T, w *servertest.World, login, unit, title string, duties ...procedure.Role,
) record.CustomPost {
	t.Helper()
	administrator := w.As("admin")
	r := administrator.Do(http.MethodPost, "/post-types", admin.CustomPostInput{
		Title:  title,
		Duties: append([]procedure.Role{}, duties...),
	})
	require.Equal(t, 200, r.Code, r.Body.String())

	c := servertest.Read[record.CustomPost](t, r)
	w.Leaves(login)
	r = administrator.Do(http.MethodPost, "/posts", admin.NewPost{
		User:   login,
		Unit:   unit,
		Custom: c.ID,
		From:   "2026-09-01",
	})
	require.Equal(t, 200, r.Code, r.Body.String())
	return c
}

func TestCustomPostIsRefused(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	c := holdsCustomPost(t, w, "witness", "0101", "出纳")
	w.Hires("other", "示例-邻区", "HC", procedure.Admin)
	administrator, neighbour := w.As("admin"), w.As("other")
	before := w.Rows("posts")

	for code, in := range map[string]admin.CustomPostInput{
		"custom_post.separated": {Title: "信息员", Duties: []procedure.Role{procedure.GridWorker, procedure.Operator}},
		"custom_post.duty":      {Title: "信息员", Duties: []procedure.Role{procedure.Resident}},
		"custom_post.built_in":  {Title: "系统 管理员", Duties: []procedure.Role{}},
		"custom_post.title":     {Title: "会计、出纳", Duties: []procedure.Role{}},
	} {
		servertest.RefusedWith(t, administrator.Do(http.MethodPost, "/post-types", in), 422, code)
		in.Version = 1
		servertest.RefusedWith(t, administrator.Do(http.MethodPut, "/post-types/"+c.ID, in), 422, code)
	}

	servertest.RefusedWith(t, administrator.Do(http.MethodPost, "/post-types", `{"title":"出 纳"}`), 409,
		"custom_post.exists")
	again := admin.NewPost{User: "witness", Unit: "0101", Custom: c.ID, From: "2026-10-01"}
	servertest.Expect(t, 200, administrator.Do(http.MethodPost, "/posts", again))
	again.Role = procedure.Admin
	servertest.RefusedWith(t, administrator.Do(http.MethodPost, "/posts", again), 422, "post.role")

	servertest.RefusedWith(t, neighbour.Do(http.MethodDelete, "/post-types/"+c.ID, nil), 404, "custom_post.not_found")
	require.Equal(t, before, w.Rows("posts"))
	require.Empty(t, servertest.Read[admin.PostTypes](t, neighbour.Do(http.MethodGet, "/post-types", nil)).Custom)
	require.Equal(t,
		[]admin.CustomPostView{{
			CustomPost:     c,
			OwnerName:      "星梧区",
			Holders:        1,
			MayChange:      true,
			ProposedLevels: []procedure.Level{procedure.Community},
		}},
		servertest.Read[admin.PostTypes](t, administrator.Do(http.MethodGet, "/post-types", nil)).Custom,
	)
}

func TestCustomPostWithOpenTasksStays(t *testing.T) {
	t.Parallel()
	w := votetest.New(t)
	c := holdsCustomPost(t, w, "witness", "0101", "副主任", procedure.CommunityDirector, procedure.GridWorker)
	w.Awaits(consent.Scheme)
	administrator, path := w.As("admin"), "/post-types/"+c.ID
	change := func(duty procedure.Role) admin.CustomPostInput {
		return admin.CustomPostInput{Title: c.Title, Duties: []procedure.Role{duty}, Version: 1}
	}
	before := w.Rows("posts")
	refusal := servertest.RefusedWith(t, administrator.Do(http.MethodDelete, path, nil), 409, "custom_post.open_tasks")
	require.Contains(t, refusal.Detail, "槐荫社区的 "+servertest.PollNumber)
	servertest.RefusedWith(t, administrator.Do(http.MethodPut, path, change(procedure.GridWorker)), 409,
		"custom_post.open_tasks")
	require.Equal(t, before, w.Rows("posts"))

	require.Equal(t, 200, administrator.Do(http.MethodPut, path, change(procedure.CommunityDirector)).Code,
		"the other duty has no task")
	me := servertest.Read[auth.Me](t, w.As("witness").Do(http.MethodGet, "/session", nil))
	require.Equal(t, "副主任", me.Active.RoleName)
	require.Equal(t, 1, len(me.Posts))
	require.Equal(t, 1, me.Counts.Todo)
	require.Equal(t, 204, administrator.Do(http.MethodDelete, "/posts/"+me.Active.ID, nil).Code)
	require.Equal(t, 204, administrator.Do(http.MethodDelete, path, nil).Code)
}

func TestWhoReadsTheCasesOfACommunity(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		unit   string
		duties []procedure.Role
		reads  bool
	}{
		"the street's secretary": {"XW-01", []procedure.Role{procedure.UnitReader}, true},
		"another street's":       {"XW-02", []procedure.Role{procedure.UnitReader}, false},
		"a district leader":      {"XW-TJ", []procedure.Role{procedure.DistrictReader}, true},
		"the government office":  {"XW-TJ", []procedure.Role{procedure.GovernmentOffice}, true},
		"the organisation":       {"XW-TJ", []procedure.Role{procedure.Organisation}, true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := votetest.New(t)
			holdsCustomPost(t, w, "clerk", c.unit, "领导", c.duties...)
			task, reader := w.Awaits(consent.Scheme), w.As("clerk")
			require.Equal(t, c.reads,
				strings.Contains(reader.Do(http.MethodGet, "/cases", nil).Body.String(), servertest.PollNumber))
			me := servertest.Read[auth.Me](t, reader.Do(http.MethodGet, "/session", nil))
			require.Contains(t, me.Menu, "overview")
			answer := reader.Do(http.MethodPost, "/tasks/"+task+"/actions", map[string]any{
				"action": "answer",
				"answer": consent.Scheme.Options[0].Answer,
			})
			require.Contains(t, []int{403, 404}, answer.Code)
			require.Empty(t, w.Sent)
		})
	}
}

func TestAnAdministratorGivesNoLevelToHisOwnPost(t *testing.T) {
	t.Parallel()
	for _, from := range []string{"2026-09-01", "2026-12-01"} {
		w := servertest.New(t)
		administrator := w.As("admin")
		c := holdsCustomPost(t, w, "clerk", "XW-01", "联络员")

		servertest.Expect(t, 200, administrator.Do(http.MethodPost, "/posts", admin.NewPost{
			User:   "admin",
			Unit:   "XW-01",
			Custom: c.ID,
			From:   from,
		}))

		w.Confirms("auditor")
		change := admin.CustomPostInput{
			Title:   "党委书记",
			Duties:  []procedure.Role{},
			Level:   procedure.Street,
			Version: c.Version,
		}

		servertest.RefusedWith(t, administrator.Do(http.MethodPut, "/post-types/"+c.ID, change), 409,
			"custom_post.watched")
		change.Level = ""
		servertest.Expect(t, 200, administrator.Do(http.MethodPut, "/post-types/"+c.ID, change))
	}
}
