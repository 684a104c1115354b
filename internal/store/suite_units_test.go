package store_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/internal/record"
	"gongzhi/internal/store/storetest"
)

// adminOn returns the context of an administrator's request some days after Now.
func adminOn(t *testing.T, days int) context.Context {
	return record.WithAuditActor(t.Context(), record.AuditActor{
		By: procedure.Actor{User: "admin", Name: "示例-管理"},
		At: storetest.Now.AddDate(0, 0, days),
	})
}

func unitOf(t *testing.T, b storetest.Bundle, code string) record.Unit {
	t.Helper()
	u, err := b.Unit(t.Context(), code)
	require.NoError(t, err)
	return u
}

func addBelow(t *testing.T, b storetest.Bundle, parent, code, name string, level procedure.Level) {
	t.Helper()
	var above record.Unit
	if parent != "" {
		above = unitOf(t, b, parent)
	}
	require.NoError(t, b.AddUnit(adminOn(t, 0), record.Unit{Code: code, Name: name, Level: level}.PlacedUnder(above)))
}

// hire creates an account with a post whose id is the login.
func hire(t *testing.T, b storetest.Bundle, login, unit string, role procedure.Role) {
	t.Helper()
	require.NoError(t, b.CreateAccount(t.Context(), record.User{ID: login, Name: "示例-" + login}, "",
		record.Post{ID: login, User: login, Unit: unit, Role: role, RoleName: role.Title(), From: "2026-01-01"}))
}

// reorganise checks that the preview stores nothing and says what then happens. It returns the sentences.
func reorganise(t *testing.T, b storetest.Bundle, r record.Reorganisation) string {
	t.Helper()
	tables := []string{"units", "posts", "case_areas", "register_entries", "definitions", "list_versions", "deeds"}
	before, trial := storetest.Dump(t, b, tables...), r
	trial.Preview = true
	preview, err := b.Reorganise(adminOn(t, 20), trial)
	require.NoError(t, err)
	storetest.SameDump(t, before, storetest.Dump(t, b, tables...))
	done, err := b.Reorganise(adminOn(t, 20), r)
	require.NoError(t, err)
	require.Equal(t, preview, done)

	requireRebuildKeeps(t, b, "case_areas", "register_entries")
	return strings.Join(done.Changes, "\n")
}

func seenFrom(t *testing.T, b storetest.Bundle, unit, number string) bool {
	t.Helper()
	_, err := b.Case(t.Context(), record.Scope{{Paths: []string{unitOf(t, b, unit).Path}}}, number)
	return err == nil
}

func holderUnits(
	t *testing.T,
	b storetest.Bundle,
	district string,
	role procedure.Role,
	where procedure.Where,
	communities ...string,
) (codes []string) {
	t.Helper()
	holders, err := b.Holders(t.Context(), record.HolderQuery{
		District:    district,
		Seat:        procedure.Seat{Role: role, Where: where},
		Communities: communities,
		Day:         "2026-10-01",
	})
	require.NoError(t, err)
	for _, h := range holders {
		codes = append(codes, h.Unit)
	}
	return codes
}

func closeCase(t *testing.T, b storetest.Bundle, s *storetest.Script) {
	t.Helper()
	storetest.AppendAll(t, b, s.Ends(procedure.Completed))
}

// testUnitNames: namesakes are qualified while they are ambiguous, and a closed case keeps the name of its time.
func testUnitNames(t *testing.T, bundle storetest.Bundle) {
	storetest.SaveTree(t, bundle)
	addBelow(t, bundle, "LH", "LH-01", "东关街道", procedure.Street)
	addBelow(t, bundle, "LH-01", "L101", "桂花社区", procedure.Community)
	require.Equal(t, "桂花社区", unitOf(t, bundle, "0101").Name, "the namesake is in another district")
	addBelow(t, bundle, "XW-02", "0202", "桂花社区", procedure.Community)
	require.Equal(t, "梧桐里街道桂花社区", unitOf(t, bundle, "0101").Name)
	require.Equal(t, "桂花社区", unitOf(t, bundle, "0101").Plain().Name)
	holders, err := bundle.Holders(t.Context(), record.HolderQuery{
		Communities: []string{"0102", "0202"},
		Seat:        procedure.Seat{Where: procedure.AtCommunities},
	})
	require.NoError(t, err)
	require.Equal(t, []string{"银杏社区", "石板桥街道桂花社区"}, []string{holders[0].UnitName, holders[1].UnitName})
	addBelow(t, bundle, "XW-01", "0103", "银杏社区", procedure.Community)
	require.Equal(t, "银杏社区（0103）", unitOf(t, bundle, "0103").Name)

	closed := storetest.File(t, bundle.Store, storetest.Kind, "XW", "0101", storetest.Now, `{}`)
	running := storetest.File(t, bundle.Store, storetest.Kind, "XW", "0101", storetest.Now.Add(time.Minute), `{}`)
	closed.Task(storetest.Office, 1)
	closeCase(t, bundle, closed)
	storetest.AppendAll(t, bundle, running)
	require.NoError(t, bundle.ChangeUnit(adminOn(t, 5), "0101", record.UnitChange{Name: new("金桂社区")}))
	require.NoError(t, bundle.ChangeUnit(adminOn(t, 6), "0101", record.UnitChange{Name: new("丹桂社区")}))
	require.Equal(t, "桂花社区", unitOf(t, bundle, "0202").Name)
	rebuild(t, bundle)
	list, err := bundle.Cases(t.Context(), storetest.Everything, record.CaseFilter{Text: "桂花社区"})
	require.NoError(t, err)
	require.Len(t, list.Items, 2, "found by the former name")
	for _, listed := range list.Items {
		want := map[string]string{closed.Number: "梧桐里街道桂花社区", running.Number: "丹桂社区"}[listed.Number]
		c, err := bundle.Case(t.Context(), storetest.Everything, listed.Number)
		require.NoError(t, err)
		desk, err := bundle.CaseDesk(t.Context(), storetest.Everything, listed.Number)
		require.NoError(t, err)
		require.Equal(t, []string{want, want, want}, []string{listed.UnitName, c.UnitName, desk.Case.UnitName})
	}
	tasks, err := bundle.Tasks(t.Context(), storetest.Everything, record.TaskFilter{})
	require.NoError(t, err)
	require.Equal(t, "梧桐里街道桂花社区", tasks.Items[0].Applicant)

	title := func(login, name, unit string) func() string {
		require.NoError(t, bundle.CreateAccount(t.Context(), record.User{ID: login, Name: name}, "", record.Post{
			User: login,
			Unit: unit,
			From: "2026-01-01",
		}))
		return func() string {
			return userOf(t, bundle, login).Title()
		}
	}
	first := title("zw1", "张伟", "0101")
	title("zw2", "张伟", "L101")
	require.Equal(t, "张伟", first())
	title("zw3", "张伟", "0201")
	require.Equal(t, "张伟（丹桂社区）", first())
	title("zw4", "张伟", "0101")
	require.Equal(t, "张伟（zw1）", first())
	director := record.Post{
		ID:   "zw1-director",
		User: "zw1",
		Unit: "0101",
		Role: procedure.CommunityDirector,
		From: "2026-01-01",
	}
	require.NoError(t, bundle.SavePost(t.Context(), director))
	require.Equal(t, "张伟（"+director.Title()+"）", first())
}

func testUnitMove(t *testing.T, b storetest.Bundle) {
	storetest.SaveTree(t, b)
	require.NoError(t, b.ChangeUnit(t.Context(), "XW-GV", record.UnitChange{Disabled: new(true)}))
	kase := enter(t, b, "XW", "0101", 1, "结对中", `{"name":"区医院"}`)
	before := storetest.Dump(t, b, "units", "case_areas")
	for _, bad := range []struct {
		code string
		r    record.Reorganisation
	}{
		{"unit.below_itself", record.Reorganisation{Unit: "XW-01", To: "0101"}},
		{"unit.below_itself", record.Reorganisation{Unit: "0101", To: "0101", Merge: true}},
		{"unit.level", record.Reorganisation{Unit: "0101", To: "XW-CZ"}},
		{"unit.level", record.Reorganisation{Unit: "T", To: "U"}},
		{"unit.level", record.Reorganisation{Unit: "0101", To: "XW-02", Merge: true}},
		{"unit.level", record.Reorganisation{Unit: "XW", To: "LH", Merge: true}},
		{"unit.unmoved", record.Reorganisation{Unit: "0101", To: "XW-01"}},
		{"unit.disabled", record.Reorganisation{Unit: "XW-CZ", To: "XW-GV", Merge: true}},
		{"unit.district", record.Reorganisation{Unit: "XW-CZ", To: "LH-CZ", Merge: true}},
		{"unit.parent", record.Reorganisation{Unit: "0101", To: "none"}},
		{"unit.outside", record.Reorganisation{Unit: "XW-01", To: "LH", Area: "/T/XW/"}},
		{"unit.not_found", record.Reorganisation{Unit: "XW-01", To: "LH", Area: "/T/LH/"}},
	} {
		_, err := b.Reorganise(t.Context(), bad.r)
		require.Error(t, err, bad.r)
		require.Equal(t, bad.code, procedure.AsError(err).Code, bad.r)
	}
	storetest.SameDump(t, before, storetest.Dump(t, b, "units", "case_areas"))

	require.Contains(t, reorganise(t, b, record.Reorganisation{Unit: "0101", To: "XW-02", Area: "/T/XW/"}), "1 件在办")
	require.True(t, seenFrom(t, b, "XW-02", kase.Number))
	require.False(t, seenFrom(t, b, "XW-01", kase.Number))
	require.Equal(t, []string{"XW-02"}, holderUnits(t, b, "XW", procedure.StreetOffice, procedure.AtStreets, "0101"))

	require.Contains(t, reorganise(t, b, record.Reorganisation{Unit: "XW-02", To: "LH", Area: "/T/"}), "2 个下级单位")
	require.Equal(t, []string{"/T/LH/XW-02/0101/", "LH"}, []string{
		unitOf(t, b, "0101").Path,
		unitOf(t, b, "0101").District,
	})
	running, err := b.Running(t.Context(), "LH", storetest.Kind)
	require.NoError(t, err)
	require.Len(t, running, 1, "the new district's checks see it")
}

// What a street has filed about a community, such as its election, stays in the community's record when it
// gets another street.
func testMentioningAfterMove(t *testing.T, b storetest.Bundle) {
	storetest.SaveTree(t, b)
	addBelow(t, b, "XW", "XW-09", "新设街道", procedure.Street)
	kase := storetest.File(t, b.Store, storetest.Kind, "XW", "XW-01", storetest.Now, `{"community":"0101"}`)
	storetest.AppendAll(t, b, kase)
	storetest.AppendAll(t, b,
		storetest.File(t, b.Store, storetest.Kind, "XW", "XW-CZ", storetest.Now, `{"community":"0101"}`))
	for _, r := range []record.Reorganisation{{Unit: "0101", To: "XW-02"}, {Unit: "XW-02", To: "XW-09", Merge: true}} {
		reorganise(t, b, r)
		found, err := b.Mentioning(t.Context(), "0101", storetest.Kind)
		require.NoError(t, err)
		require.Len(t, found, 1, r)
		require.Equal(t, kase.Number, found[0].Number)
	}
}

func testUnitMerge(t *testing.T, bundle storetest.Bundle) {
	storetest.SaveTree(t, bundle)
	const day = "2026-10-01"
	director := procedure.Holder{Unit: "0101", Role: procedure.CommunityDirector}
	incumbents := func() (logins []string) {
		people, err := bundle.Incumbents(t.Context(), director, day)
		require.NoError(t, err)
		for _, p := range people {
			logins = append(logins, p.User)
		}
		return logins
	}
	unitsOf := func(login string) (codes []string) {
		posts, err := bundle.PostsOf(t.Context(), login, day)
		require.NoError(t, err)
		for _, p := range posts {
			codes = append(codes, p.Unit)
		}
		return codes
	}
	hire(t, bundle, "old", "0101", procedure.CommunityDirector)
	hire(t, bundle, "next", "0201", procedure.CommunityDirector)
	require.NoError(t, bundle.SavePost(t.Context(), record.Post{
		User: "next",
		Unit: "0101",
		Role: procedure.CommunityDirector,
		From: "2026-01-01",
	}))
	kase := storetest.File(t, bundle.Store, storetest.Kind, "XW", "0101", storetest.Now, `{"name":"区医院"}`).Enters("结对中")
	kase.Task(director, 30)
	storetest.AppendAll(t, bundle, kase)
	closeCase(t, bundle,
		storetest.File(t, bundle.Store, storetest.Kind, "XW", "0201", storetest.Now, `{"name":"区医院"}`).Enters("结对中"))

	require.Contains(t, reorganise(t, bundle, record.Reorganisation{
		Unit:  "0101",
		To:    "0201",
		Merge: true,
	}), "1 个岗位转到「石榴社区」：示例-old（社区主任）")
	require.True(t, seenFrom(t, bundle, "0201", kase.Number))
	require.Equal(t, []string{"0201", "0101"}, unitsOf("old"))
	require.Equal(t, []string{"0201", "0101"}, unitsOf("next"))
	rows, err := bundle.WholeRegister(t.Context(), record.RegisterFilter{District: "XW", Register: storetest.Partners})
	require.NoError(t, err)
	require.Len(t, rows, 1)
	require.Len(t, rows[0].Entries, 2)

	hire(t, bundle, "later", "0201", procedure.CommunityDirector)
	require.NoError(t, bundle.EndPost(t.Context(), "old", "2026-09-25"))
	require.Equal(t, []string{"later", "next"}, incumbents(), "the task follows the successor's posts")
	posts, err := bundle.PostsOf(t.Context(), "later", day)
	require.NoError(t, err)
	require.ErrorContains(t, bundle.EndPost(t.Context(), posts[1].ID, day), "已合并")
	require.ErrorContains(t,
		bundle.ChangeUnit(t.Context(), "0101", record.UnitChange{Disabled: new(false)}), "已并入「石榴社区」")
	_, err = bundle.Reorganise(t.Context(), record.Reorganisation{Unit: "0102", To: "0101", Merge: true})
	require.ErrorContains(t, err, "已并入「石榴社区」")

	reorganise(t, bundle, record.Reorganisation{Unit: "0201", To: "0102", Merge: true})
	require.Equal(t, "0102", unitOf(t, bundle, "0101").MergedInto)
	require.Equal(t, []string{"0102", "0101"}, unitsOf("later"), "0201 has no running case")
	reorganise(t, bundle, record.Reorganisation{Unit: "XW-01", To: "XW-02", Merge: true})
	require.Equal(t, []string{"/T/XW/XW-02/0102/0101/", "XW-02"}, []string{
		unitOf(t, bundle, "0101").Path,
		unitOf(t, bundle, "0101").Parent,
	})
	require.Equal(t, []string{"XW-01"},
		holderUnits(t, bundle, "XW", procedure.StreetOffice, procedure.AtStreets, "XW-01"), "asked once")
	closeCase(t, bundle, kase)
	require.Equal(t, []string{"0102"}, unitsOf("later"))
}

func testUnitJoin(t *testing.T, bundle storetest.Bundle) {
	storetest.SaveTree(t, bundle)
	addBelow(t, bundle, "", "DG", "东关街道", procedure.Street)
	addBelow(t, bundle, "DG", "DG01", "新华社区", procedure.Community)
	hire(t, bundle, "dg.admin", "DG", procedure.Admin)
	hire(t, bundle, "dg.audit", "DG", procedure.Auditor)
	hire(t, bundle, "dg.office", "DG", procedure.AdmissionOffice)
	hire(t, bundle, "dg.line", "DG", procedure.Hotline)
	hire(t, bundle, "admin", "XW", procedure.Admin)
	hire(t, bundle, "office", "XW-BG", procedure.AdmissionOffice)
	for _, d := range [][3]string{
		{"dg-simple", "DG", "simple"},
		{"dg-report", "DG", "report"},
		{"xw-simple", "XW", "simple"},
	} {
		require.NoError(t, bundle.SaveDefinition(
			t.Context(),
			record.Definition{Kind: procedure.Kind(d[0]), District: d[1], Version: 1},
			&record.DefinitionVersion{At: storetest.Now, Text: library.Template(d[2]).Text()},
			record.AuditEntry{},
		))
	}
	require.NoError(t, bundle.ImportList(t.Context(), record.ListVersion{
		District:  "DG",
		Version:   "2026.1",
		Published: storetest.Now,
		Items:     []procedure.ListItem{{No: "1", Title: "人民调解"}},
	}))
	require.NoError(t, bundle.ApplyStaffing(t.Context(), record.Staffing{
		Custom: []record.CustomPost{{Owner: "DG", Title: "出纳"}, {Owner: "XW", Title: "出纳"}},
	}))
	kase := enter(t, bundle, "DG", "DG01", 1, "结对中", `{"name":"区医院"}`)

	_, err := bundle.Reorganise(t.Context(), record.Reorganisation{Unit: "DG", To: "XW", Area: "/DG/"})
	require.ErrorContains(t, err, "不在您的管辖范围内")
	said := reorganise(t, bundle, record.Reorganisation{Unit: "DG", To: "XW"})
	require.Contains(t, said, "免去：示例-dg.admin")
	require.Contains(t, said, "以后管全区：示例-dg.audit")
	posts, err := bundle.PostsOf(t.Context(), "dg.admin", "2026-09-21")
	require.NoError(t, err)
	require.Empty(t, posts)

	custom, err := bundle.CustomPosts(t.Context())
	require.NoError(t, err)
	require.Equal(t, []string{"XW", "出纳（东关街道）"}, []string{custom[1].Owner, custom[1].Title})
	require.Equal(t, "XW", unitOf(t, bundle, "DG01").District)
	require.Equal(t, "DG-", kase.Number[:3])
	require.True(t, seenFrom(t, bundle, "XW", kase.Number))
	offered := map[procedure.Kind]bool{}
	for _, p := range bundle.Catalog() {
		offered[p.Kind] = p.IsOfferedIn("XW")
	}
	require.Equal(t, map[procedure.Kind]bool{"dg-simple": false, "dg-report": true, "xw-simple": true}, offered)
	list, err := bundle.List(t.Context(), "XW", "")
	require.NoError(t, err)
	require.Equal(t, "人民调解", list.Items[0].Title)
	enter(t, bundle, "XW", "DG01", 25, "已结束", `{"name":"区医院"}`)
	rows, err := bundle.WholeRegister(t.Context(), record.RegisterFilter{District: "XW", Register: storetest.Partners})
	require.NoError(t, err)
	require.Len(t, rows, 1)
	require.Len(t, rows[0].Entries, 2)
	log, err := bundle.AuditEntries(t.Context(), record.AuditFilter{Area: "/T/XW/", Of: "DG01"})
	require.NoError(t, err)
	require.Len(t, log.Items, 1, "written under the former path")

	require.Equal(t, []string{"DG"}, holderUnits(t, bundle, "DG", procedure.AdmissionOffice, procedure.AtDistrict))
	require.Equal(t, []string{"XW-BG"}, holderUnits(t, bundle, "XW", procedure.AdmissionOffice, procedure.AtDistrict))
	require.Equal(t, []string{"DG"}, holderUnits(t, bundle, "XW", procedure.Hotline, procedure.AtDistrict),
		"the district has none")
	require.NoError(t, bundle.EndPost(t.Context(), "dg.office", "2026-09-25"))
	require.Equal(t, []string{"XW-BG"}, holderUnits(t, bundle, "DG", procedure.AdmissionOffice, procedure.AtDistrict))
}
