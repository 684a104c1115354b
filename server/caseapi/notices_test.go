package caseapi_test

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/wording"
	"gongzhi/internal/record"
	"gongzhi/server/caseapi"
	"gongzhi/server/servertest"
)

// TestNotices: everybody may read the notices of lists and built-in procedures; only its case is closed to those
// who do not see it.
func TestNotices(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.AddSampleLists()
	list := func(query string) (page record.Page[cases.NoticeView], ids []string) {
		page = servertest.Read[record.Page[cases.NoticeView]](t,
			w.As("stranger").Do(http.MethodGet, "/notices?"+query, nil))
		for _, n := range page.Items {
			ids = append(ids, n.ID)
		}
		return page, ids
	}
	const ofCase, current, replaced = "XW-ZR-2026-014.n6", "XW.2026.3", "XW.2026.2"
	first, _ := list("limit=2")
	for query, want := range map[string][]string{
		"district=XW":         {ofCase, current, replaced},
		"district=HC":         nil,
		"kind=case":           {ofCase},
		"text=2026.2":         {replaced},
		"open=true":           {ofCase, current},
		"limit=2":             {ofCase, current},
		"after=" + first.Next: {replaced},
	} {
		_, ids := list(query)
		require.Equal(t, want, ids, query)
	}
	page, _ := list("")
	require.Equal(t, cases.NoticeView{
		Notice:       page.Items[0].Notice,
		DistrictName: "星梧区",
		Open:         true,
		MayObject:    true,
		ObjectLeft:   &wording.TimeLeft{Text: "今天到期", Tone: wording.ToneYellow},
	}, page.Items[0])
	require.Equal(t, cases.NoticeView{Notice: page.Items[2].Notice, DistrictName: "星梧区"}, page.Items[2])

	for login, visible := range map[string]bool{"clerk": true, "stranger": false} {
		n := servertest.Read[cases.NoticeView](t, w.As(login).Do(http.MethodGet, "/notices/XW-ZR-2026-014.n6", nil))
		require.Equal(t, "方案公示", n.Title)
		require.Equal(t, visible, n.CaseVisible, login)
	}
	c := w.As("clerk")
	require.False(t, servertest.Read[cases.NoticeView](t, c.Do(http.MethodGet, "/notices/XW.2026.2", nil)).CaseVisible,
		"there is no case")
	servertest.RefusedWith(t, c.Do(http.MethodGet, "/notices/XW-ZR-2026-014.n9", nil), 404, "notice.not_found")
	require.Equal(t, 422, c.Do(http.MethodGet, "/notices?kind=guess", nil).Code)
}

// TestRoles: every role a post may have is in the catalogue, under the name that posts show.
func TestRoles(t *testing.T) {
	t.Parallel()
	roles := servertest.Read[[]caseapi.RoleView](t, servertest.New(t).As("street").Do(http.MethodGet, "/roles", nil))
	require.Contains(t, roles, caseapi.RoleView{Role: procedure.PurchaseAgent, Name: "采购代理"})
	require.Len(t, roles, len(procedure.GrantableRoles()))
	for i, r := range procedure.GrantableRoles() {
		require.Equal(t, caseapi.RoleView{Role: r, Name: r.Title()}, roles[i])
		require.True(t, servertest.Chinese(roles[i].Name), r)
	}
}

// TestDraftsDescribeTheirFiles: each answer about a draft names its files, in their order.
func TestDraftsDescribeTheirFiles(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	for _, id := range []string{"f1", "f2", "f3"} {
		w.Uploaded(servertest.Attachment(id, "clerk"))
	}

	c := w.As("clerk")
	d := servertest.Read[caseapi.DraftView](t,
		c.Do(http.MethodPost, "/drafts", `{"kind":"admission","title":"x","form":{},"files":["f2","f1"]}`))
	want := []record.Attachment{w.File("f2"), w.File("f1")}
	require.Equal(t, want, d.Attachments)
	require.Equal(t, want,
		servertest.Read[caseapi.DraftView](t, c.Do(http.MethodGet, "/drafts/"+d.ID, nil)).Attachments)

	servertest.Read[caseapi.DraftView](t,
		c.Do(http.MethodPost, "/drafts", `{"kind":"admission","title":"y","form":{},"files":["f3"]}`))
	for _, each := range servertest.Read[[]caseapi.DraftView](t, c.Do(http.MethodGet, "/drafts", nil)) {
		if each.ID == d.ID {
			require.Equal(t, want, each.Attachments)
		} else {
			require.Equal(t, []record.Attachment{w.File("f3")}, each.Attachments)
		}
	}

	w.Exec("DELETE FROM attachments WHERE id = 'f2'")
	d = servertest.Read[caseapi.DraftView](t,
		c.Do(http.MethodPut, "/drafts/"+d.ID, `{"version":1,"title":"x","form":{},"files":["f1"]}`))
	require.Equal(t, []record.Attachment{w.File("f1")}, d.Attachments)
}
