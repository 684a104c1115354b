package store_test

import (
	"crypto/rand"
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/notify"
	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/opsstore"
	"gongzhi/internal/store/storetest"
)

// testAuditLog: whatever an administrator does leaves a line with what was before, in the same transaction, and what is
// refused leaves none.
func testAuditLog(t *testing.T, bundle storetest.Bundle) {
	storetest.SaveTree(t, bundle)
	storetest.SaveUsers(t, bundle, "li") // by the program itself
	ctx := storetest.Administers(t, storetest.Now)
	require.NoError(t, bundle.CreateUser(ctx, record.User{ID: "sun", Name: "孙某"}, "secret hash"))
	storetest.Refused(t, bundle.CreateUser(ctx, record.User{ID: "sun", Name: "别人"}, "secret hash"), "user.exists")
	require.NoError(t, bundle.SavePost(ctx, record.Post{
		ID:   "p",
		User: "sun",
		Unit: "XW-01",
		Role: procedure.StreetOffice,
		From: "2026-01-01",
	}))
	require.NoError(t, bundle.ChangeUser(ctx, "sun", record.UserChange{
		Name:         new("孙改"),
		PasswordHash: new("other secret hash"),
	}))
	require.NoError(t, bundle.ChangeUser(ctx, "sun", record.UserChange{Name: new("孙改")}), "nothing is otherwise")
	require.NoError(t, bundle.ChangeUser(ctx, "sun", record.UserChange{Disabled: new(true)}))
	require.NoError(t, bundle.EndPost(ctx, "p", "2026-08-31"))
	require.NoError(t, bundle.ChangeUnit(ctx, "0101", record.UnitChange{Name: new("新名社区")}))
	require.NoError(t, bundle.SaveDelegation(ctx, record.Delegation{
		ID:    "d",
		From:  "li",
		To:    "sun",
		Begin: "2026-09-01",
		End:   "2026-09-30",
	}))
	require.NoError(t, bundle.RevokeDelegation(ctx, "d", storetest.Now))
	own := notify.Default(notify.Kinds()[0])
	require.NoError(t, bundle.SaveNotifyTemplate(ctx, notify.Template{
		Kind:    own.Kind,
		Subject: "新标题",
		Text:    own.Text,
	}, "admin", storetest.Now))
	require.NoError(t, bundle.WriteAudit(ctx, record.AuditEntry{
		Kind:  record.AuditExport,
		What:  "导出档案",
		Thing: "XW-ZR-2026-001",
	}))
	lines := storetest.AuditLines(t, bundle, record.AuditFilter{})
	require.Equal(t, []string{
		"新建账号 sun 姓名:→孙某",
		"任职 sun 岗位:→梧桐里街道办事处·街道社区办 任职起:→2026-01-01",
		"重置密码 sun 姓名:孙某→孙改 密码:→已更换",
		"停用账号 sun 状态:在用→停用",
		"免去岗位 sun 任职止:→2026-08-31",
		"修改单位 0101 名称:桂花社区→新名社区",
		"委托代办 sun 期限:→2026-09-01 至 2026-09-30",
		"收回委托 sun 期限:2026-09-01 至 2026-09-30→",
		"修改通知模板 " + string(own.Kind) + " 标题:" + own.Subject + "→新标题",
		"导出档案 XW-ZR-2026-001",
	}, lines)
	require.NotContains(t, strings.Join(storetest.Dump(t, bundle, "deeds"), "\n"), "secret")

	page, err := bundle.AuditEntries(t.Context(), record.AuditFilter{Limit: 3})
	require.NoError(t, err)
	require.Len(t, page.Items, 3)
	last := page.Items[0]
	require.Equal(t, "admin 示例-管 示例区准入办·系统管理 192.0.2.7 "+storetest.Now.UTC().String(),
		strings.Join([]string{last.By.User, last.By.Name, last.Post, last.Address, last.At.String()}, " "))
	require.Equal(t, "8", page.Next)
	require.Len(t, storetest.AuditLines(t, bundle, record.AuditFilter{Before: 8}), 7)

	for want, f := range map[int]record.AuditFilter{
		// the words of messages are everybody's
		0: {Person: "别人"}, 10: {Person: "ADMIN"}, 7: {Thing: "sun"}, 2: {Kind: record.AuditPost}, 1: {Area: "/T/LH/"},
	} {
		require.Len(t, storetest.AuditLines(t, bundle, f), want, "%+v", f)
	}
	require.Empty(t, storetest.AuditLines(t, bundle, record.AuditFilter{Until: storetest.Now}))
	require.Len(t, storetest.AuditLines(t, bundle, record.AuditFilter{
		From:  storetest.Now,
		Until: storetest.Now.Add(time.Second),
		Of:    "0101",
	}), 1)

	seen := record.AuditEntry{Kind: record.AuditRoll, What: "查看名单", Thing: "V-1"}
	storetest.RunConcurrently(t, 5, func(int) error { return bundle.WriteDailyAudit(ctx, seen) })
	require.NoError(t, bundle.WriteDailyAudit(t.Context(), seen), "the program itself reads too")
	require.Len(t, storetest.AuditLines(t, bundle, record.AuditFilter{Of: "V-1"}), 1)
	require.NoError(t, bundle.WriteDailyAudit(storetest.Administers(t, storetest.Now.AddDate(0, 0, 1)), seen))
	require.Len(t, storetest.AuditLines(t, bundle, record.AuditFilter{Of: "V-1"}), 2, "another day")
}

// testAuditChain: the record verifies, also while many write at once and after its oldest months have gone, and every
// change of it is seen.
func testAuditChain(t *testing.T, b storetest.Bundle) {
	storetest.SaveTree(t, b)
	whole := func() int64 {
		t.Helper()
		v, err := b.VerifyAuditLog(t.Context())
		require.NoError(t, err)
		require.Empty(t, v.Broken)
		return v.Events
	}
	require.Zero(t, whole())
	storetest.RunConcurrently(t, 20, func(i int) error {
		ctx := storetest.Administers(t, storetest.Now.AddDate(0, 0, i*10))
		return b.CreateUser(ctx, record.User{ID: fmt.Sprint("u", i), Name: "某"}, "hash")
	})
	require.Equal(t, int64(20), whole())

	tamper := func(do, undo string) {
		t.Helper()
		storetest.Exec(t, b, do)
		v, err := b.VerifyAuditLog(t.Context())
		require.NoError(t, err)
		require.NotEmpty(t, v.Broken, do)
		storetest.Exec(t, b, undo)
		whole()
	}
	for _, column := range []string{
		"by_user", "by_name", "unit", "role", "post", "address", "what", "thing", "name", "area", "changes", "kind",
	} {
		tamper("UPDATE deeds SET "+column+" = "+column+" || ' ' WHERE seq = 7",
			"UPDATE deeds SET "+column+" = substr("+column+", 1, length("+column+") - 1) WHERE seq = 7")
	}
	tamper("UPDATE deeds SET at = at + 1 WHERE seq = 20", "UPDATE deeds SET at = at - 1 WHERE seq = 20")
	tamper("UPDATE deeds SET seq = 99 WHERE seq = 20", "UPDATE deeds SET seq = 20 WHERE seq = 99")
	tamper("UPDATE deeds SET seq = 0 WHERE seq = 1", "UPDATE deeds SET seq = 1 WHERE seq = 0")
}

// testOldAuditEntries: whole months go, and what is left verifies from where it begins.
func testOldAuditEntries(t *testing.T, b storetest.Bundle) {
	s := b.Reopen(t, func(o *store.Options) { o.KeepAudit = 184 * 24 * time.Hour })
	for month := range 12 {
		ctx := storetest.Administers(t, time.Date(2026, time.January+time.Month(month), 20, 9, 0, 0, 0, calendar.Zone))
		require.NoError(t, s.WriteAudit(ctx, record.AuditEntry{Kind: record.AuditSignIn, What: "登录", Thing: "admin"}))
	}

	require.NoError(t, s.ClearLeftovers(t.Context()))
	require.NoError(t, s.ClearLeftovers(t.Context()), "nothing more goes")
	page, err := s.AuditEntries(t.Context(), record.AuditFilter{})
	require.NoError(t, err)
	require.Equal(t, "删除期满的管理记录 2026-06-01以前的，至第 5 条", page.Items[0].What+" "+page.Items[0].Name)
	require.Len(t, page.Items, 8)
	require.Equal(t, time.June, page.Items[7].At.Month())

	v, err := s.VerifyAuditLog(t.Context())
	require.NoError(t, err)
	require.True(t, v.IsIntact(), "%v", v.Broken)
	storetest.Exec(t, b, "DELETE FROM deeds WHERE seq = 6")
	v, err = s.VerifyAuditLog(t.Context())
	require.NoError(t, err)
	require.False(t, v.IsIntact(), "one more is missing than was removed")
}

// testWatched: what an administrator asks for about an officer is done when another person confirms it, and in that
// moment only. Nothing of a password stays with the proposal.
func testWatched(t *testing.T, b storetest.Bundle) {
	storetest.SaveTree(t, b)
	storetest.SaveUsers(t, b, "li")
	ctx := storetest.Administers(t, storetest.Now)
	propose := func(w record.Watched) string {
		t.Helper()
		order, err := json.Marshal(w)
		require.NoError(t, err)
		id := rand.Text()
		require.NoError(t, b.Propose(ctx, ops.Proposal{
			ID:    id,
			Area:  "/T/XW/",
			Cases: []ops.Affected{},
			Order: order,
			By:    "admin",
			At:    storetest.Now,
			State: ops.Pending,
		}))
		return id
	}
	decide := func(id, by string, state ops.ProposalState) error {
		_, err := b.DecideProposal(ctx, "/T/XW/", id, state, by, by, "", storetest.Now)
		return err
	}
	hash := func() string {
		t.Helper()
		_, hash, err := b.UserByLogin(ctx, "li")
		require.NoError(t, err)
		return hash
	}
	old := hash()
	declined := propose(record.Watched{User: "li", Password: "$one"})
	confirmed := propose(record.Watched{User: "li", Password: "$two"})
	require.NoError(t, decide(declined, "sun", ops.Declined))
	storetest.Refused(t, decide(confirmed, "admin", ops.Confirmed), opsstore.CodeSame)
	require.Equal(t, old, hash())
	require.NoError(t, decide(confirmed, "sun", ops.Confirmed))
	require.Equal(t, "$two", hash())
	require.True(t, userOf(t, b, "li").PasswordGiven)
	require.NotContains(t, strings.Join(storetest.Dump(t, b, "proposals"), "\n"), "$")

	factor := propose(record.Watched{User: "li", Factor: true})
	storetest.Refused(t, decide(factor, "sun", ops.Confirmed), store.CodeFactor)
	require.NoError(t, b.PrepareFactor(ctx, "li", "SECRET"))
	_, err := b.StartFactor(ctx, "li", "SECRET", 1, []string{"ONE"})
	require.NoError(t, err)
	require.NoError(t, decide(factor, "sun", ops.Confirmed))
	f, err := b.Factor(ctx, "li")
	require.NoError(t, err)
	require.False(t, f.On())
}

// testLastAdmin: of two administrators who end each other's posts, or shut each other's accounts, in the same
// moment one stays.
func testLastAdmin(t *testing.T, b storetest.Bundle) {
	storetest.SaveTree(t, b)
	storetest.SaveUsers(t, b, "a", "b", "c")
	for _, user := range []string{"a", "b"} {
		require.NoError(t, b.SavePost(t.Context(), record.Post{
			ID:   user,
			User: user,
			Unit: "XW-BG",
			Role: procedure.Admin,
			From: "2026-01-01",
		}))
	}
	require.NoError(t, b.SavePost(t.Context(), record.Post{
		User: "c",
		Unit: "LH",
		Role: procedure.Admin,
		From: "2026-01-01",
	}), "of another district")
	both := func(act func(user string) error) {
		t.Helper()
		errs := storetest.Race(2, func(i int) error { return act([]string{"a", "b"}[i]) })
		require.Len(t, storetest.Winners(t, errs, store.CodeLastAdmin), 1)
	}
	both(func(user string) error {
		return b.ChangeUser(t.Context(), user, record.UserChange{Disabled: new(true)})
	})
	for _, user := range []string{"a", "b"} {
		require.NoError(t, b.ChangeUser(t.Context(), user, record.UserChange{Disabled: new(false)}))
	}
	both(func(user string) error { return b.EndPost(t.Context(), user, "2026-08-31") })

	auditor := record.Post{User: "c", Unit: "LH", Role: procedure.Auditor, From: "2026-09-01"}
	storetest.Refused(t, b.SavePost(t.Context(), auditor), store.CodeApart)
}
