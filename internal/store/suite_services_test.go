package store_test

import (
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/storetest"
)

func saveHotline(t *testing.T, b storetest.Bundle) record.ServiceAccount {
	t.Helper()
	storetest.SaveTree(t, b)
	storetest.SaveUsers(t, b, "sun")

	a := record.ServiceAccount{
		Code:        "hotline",
		Name:        "热线",
		Unit:        "XW-CZ",
		Responsible: "sun",
		Scopes:      []string{record.ScopeRead},
		PerMinute:   60,
	}
	require.NoError(t, b.CreateServiceAccount(storetest.Administers(t, storetest.Now), a))
	a, err := b.ServiceAccount(t.Context(), a.Code)
	require.NoError(t, err)

	return a
}

func testServiceAccounts(t *testing.T, b storetest.Bundle) {
	a, ctx := saveHotline(t, b), storetest.Administers(t, storetest.Now)
	require.Equal(t, []string{"XW", "/T/XW/XW-CZ/", "admin"}, []string{a.District, a.Path, a.Granted.User})
	storetest.Refused(t, b.CreateServiceAccount(ctx, a), "service.exists")
	for area, want := range map[string]int{"": 1, "/T/XW/": 1, "/T/LH/": 0} {
		found, err := b.ServiceAccounts(ctx, area)
		require.NoError(t, err)
		require.Len(t, found, want, area)
	}
	a.Disabled = true
	require.NoError(t, b.ChangeServiceAccount(ctx, a))
	storetest.Refused(t, b.ChangeServiceAccount(ctx, a), "service.stale")

	add := func(id string, at time.Time) error {
		return b.AddServiceToken(ctx, record.ServiceToken{
			ID:      id,
			Account: a.Code,
			Digest:  "d" + id,
			Issued:  at,
			Expires: at.Add(time.Hour),
		})
	}
	refusals := storetest.Race(5, func(i int) error { return add(fmt.Sprint(i), storetest.Now) })
	require.Equal(t, len(refusals)-record.MaxTokens, strings.Count(fmt.Sprint(refusals), "最多同时持有"), refusals)
	tokens, err := b.ServiceTokens(ctx, a.Code)
	require.NoError(t, err)
	storetest.Refused(t, b.RevokeServiceToken(ctx, a.Code, "none", storetest.Now), "token.not_found")
	for range 2 {
		require.NoError(t, b.RevokeServiceToken(ctx, a.Code, tokens[0].ID, storetest.Now))
	}
	revoked, err := b.ServiceToken(ctx, tokens[0].Digest)
	require.NoError(t, err)
	require.False(t, revoked.ValidAt(storetest.Now))
	require.NoError(t, add("next", storetest.Now), "a revoked one does not count")
	require.NoError(t, add("later", storetest.Now.Add(time.Hour)), "nor does an expired one")
	log := strings.Join(storetest.AuditLines(t, b, record.AuditFilter{Area: "/T/XW/", Limit: 50}), "\n")
	require.Contains(t, log, "修改对接系统 service:hotline 状态:使用中→已停用")
	require.Equal(t, 1, strings.Count(log, "吊销令牌"))
}

// A server that lacks the newest key must leave the target as it is for those that have it.
func testUnreadableSubscription(t *testing.T, b storetest.Bundle) {
	a, ctx := saveHotline(t, b), storetest.Administers(t, storetest.Now)
	sub := record.Subscription{
		ID:      "s",
		Account: a.Code,
		URL:     "https://in.example.cn/",
		Secret:  "whsec_AAAA",
		State:   record.SubscriptionActive,
	}
	require.NoError(t, b.CreateSubscription(ctx, sub))
	pause := func() error {
		return b.ChangeSubscription(ctx, a.Code, sub.ID, "修改事件订阅", func(s *record.Subscription) {
			s.State = record.SubscriptionPaused
		})
	}
	require.NoError(t, pause())
	_, err := b.Raw(t).ExecContext(ctx, "UPDATE subscriptions SET target = 'under another key', state = 'active'")
	require.NoError(t, err)

	var refusal *procedure.Error
	require.ErrorAs(t, pause(), &refusal)
	require.EqualValues(t, "subscription.unreadable", refusal.Code)
	var target, state string
	require.NoError(t, b.Raw(t).QueryRowContext(ctx, "SELECT target, state FROM subscriptions").Scan(&target, &state))
	require.Equal(t, []string{"under another key", "active"}, []string{target, state})
	require.NoError(t, b.DeleteSubscription(ctx, a.Code, sub.ID), "after the loss of a key it can still be removed")
}

func testPushes(t *testing.T, bundle storetest.Bundle) {
	account, ctx := saveHotline(t, bundle), storetest.Administers(t, storetest.Now)
	sub := record.Subscription{
		ID:      "s",
		Account: account.Code,
		URL:     "https://in.example.cn/hook?key=hush",
		Secret:  "whsec_AAAA",
		State:   record.SubscriptionActive,
	}
	require.NoError(t, bundle.CreateSubscription(ctx, sub))
	var target string
	require.NoError(t, bundle.Raw(t).QueryRowContext(ctx, "SELECT target FROM subscriptions").Scan(&target))
	for _, text := range append(storetest.AuditLines(t, bundle, record.AuditFilter{
		Area:  "/T/XW/",
		Limit: 50,
	}), target) {
		require.NotRegexp(t, "hush|whsec_", text)
	}
	push := func(id string, position int64) record.Push {
		return record.Push{ID: id, Position: position, Case: storetest.CaseOwn, Type: procedure.CaseClosed, Body: "{}"}
	}
	require.NoError(t, bundle.QueuePushes(ctx, sub, 2, []record.Push{push("a", 1), push("b", 2)}, storetest.Now))
	require.NoError(t, bundle.QueuePushes(ctx, sub, 3, []record.Push{push("late", 3)}, storetest.Now),
		"another server has moved it first")
	log := func() (all string) {
		read := func(after string) (record.Page[record.Push], error) { return bundle.Pushes(ctx, sub.ID, "", after, 1) }
		for _, p := range storetest.AllPages(t, read) {
			all += fmt.Sprintf("%s %s %d;", p.ID, p.State, len(p.Attempts))
		}
		return all
	}
	require.Equal(t, "b pending 0;a pending 0;", log())

	var senders sync.WaitGroup
	var claims atomic.Int32
	for range 4 {
		senders.Go(func() {
			for range 2 {
				p, err := bundle.ClaimPush(ctx, sub.ID, storetest.Now, storetest.Now.Add(time.Minute))
				if assert.NoError(t, err) && p != nil {
					claims.Add(1)
				}
			}
		})
	}
	senders.Wait()
	require.EqualValues(t, 2, claims.Load(), "each push has one sender")

	claim := func(minutes time.Duration) record.Push {
		p, err := bundle.ClaimPush(ctx, sub.ID, storetest.Now.Add(minutes*time.Minute),
			storetest.Now.Add((minutes+1)*time.Minute))
		require.NoError(t, err)
		require.NotNil(t, p)
		return *p
	}
	ended := func(state record.PushState) record.PushOutcome {
		return record.PushOutcome{State: state, Attempt: record.PushAttempt{At: storetest.Now, Error: "502"}}
	}
	slow, second := claim(1), claim(1) // their senders have died
	require.NoError(t, bundle.SettlePush(ctx, second, ended(record.PushDelivered)))
	again := claim(2)
	require.NoError(t, bundle.SettlePush(ctx, slow, ended(record.PushDelivered)))
	require.Equal(t, "b delivered 1;a pending 0;", log(), "a sender whose lease has ended settles nothing")
	require.NoError(t, bundle.SettlePush(ctx, again, ended(record.PushFailed)))
	troubles, err := bundle.PushTroubles(ctx)
	require.NoError(t, err)
	require.Equal(t, map[string]record.PushTrouble{"s": {Failed: 1, Cause: "502"}}, troubles)

	n, err := bundle.ResendPushes(ctx, account.Code, sub.ID, "", storetest.Now)
	require.NoError(t, err)
	require.EqualValues(t, 1, n)
	require.NoError(t, bundle.ClearPushes(ctx, storetest.Now.Add(time.Hour)))
	require.Equal(t, "a pending 1;", log(), "what has not arrived is kept")
	require.NoError(t, bundle.DeleteSubscription(ctx, account.Code, sub.ID))
	require.Empty(t, log())
}

// The feed shows a scope the cases that its lists show.
func testVisibleChanges(t *testing.T, b storetest.Bundle) {
	storetest.SaveCases(t, b)
	head, err := b.LastChange(t.Context())
	require.NoError(t, err)
	for name, v := range storetest.Scopes() {
		changes, err := b.VisibleChanges(t.Context(), v.Scope, []procedure.EventType{procedure.CaseStarted}, "", 0,
			head, 100)
		require.NoError(t, err)
		var seen []string
		for _, c := range changes {
			seen = append(seen, c.Case)
		}
		require.ElementsMatch(t, v.Want, seen, name)
	}
}
