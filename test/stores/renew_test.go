package stores

import (
	"context"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/notify"
	"gongzhi/internal/platform/seal"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/committee"
	"gongzhi/internal/record"
	"gongzhi/internal/store/rolls"
	"gongzhi/internal/store/storetest"
)

// saveSealed fills every column that is encrypted with the key ring, and returns a function that reads those
// outside the rolls.
func saveSealed(t *testing.T, bundle bundle) (read func() []any) {
	t.Helper()
	ctx, s := t.Context(), unlockedWith(t, bundle, privateUI)
	number := correctedCase(t, bundle, s)
	saveRolls(t, bundle)
	storetest.SaveUsers(t, bundle.Bundle, "sun")
	require.NoError(t, bundle.PrepareFactor(ctx, "sun", "SECRET"))

	_, err := bundle.StartFactor(ctx, "sun", "SECRET", 1, []string{"ONE"})
	require.NoError(t, err)
	require.NoError(t, bundle.PrepareFactor(ctx, "sun", "NEXT"))
	require.NoError(t, bundle.SaveNotifyChoice(ctx, "sun", notify.Choice{
		From:    "21:00",
		To:      "08:00",
		Address: "sun@example.cn",
		URL:     "https://robot.example/k",
	}))
	require.NoError(t, bundle.ChangeContact(ctx, "sun", record.Contact{Phone: "13800000001"}.Change()))

	_, _, err = bundle.ReserveKey(ctx, "sun", "k", "digest")
	require.NoError(t, err)
	require.NoError(t, bundle.FinishKey(ctx, "sun", "k", []byte("answer")))

	complaint := record.Feedback{ID: "f", User: "sun", Text: "太慢"}
	require.NoError(t, bundle.AddFeedback(ctx, complaint, record.FeedbackLimits{PerDay: 1, Waiting: 1}, nil))
	require.NoError(t, bundle.AnswerFeedback(ctx, "f", "已经改了", "", complaint.At, nil))
	require.NoError(t, bundle.SaveConnection(ctx, record.Connection{
		ID:       "k",
		District: "XW",
		Endpoint: record.Endpoint{Token: "theirs"},
	}, record.AuditEntry{}))
	require.NoError(t, bundle.SaveUnit(ctx, record.Unit{
		Code:     "SA",
		Name:     "示例区",
		Level:    procedure.District,
		Path:     "/SA/",
		District: "SA",
	}))
	require.NoError(t, bundle.CreateServiceAccount(ctx, record.ServiceAccount{
		Code:        "hotline",
		Name:        "热线",
		Unit:        "SA",
		Responsible: "sun",
	}))
	require.NoError(t, bundle.CreateSubscription(ctx, record.Subscription{
		ID:      "s",
		Account: "hotline",
		URL:     "https://in.example.cn/",
		Secret:  "whsec_AAAA",
	}))

	meeting := committee.Meeting{Case: "XW-CG-2026-009", Round: 1}
	_, err = bundle.ChangeMember(ctx, meeting, "示例-专家", func(m *committee.Member) error {
		m.History = make([]committee.Entry, 1)
		return nil
	})
	require.NoError(t, err)

	return func() []any {
		factor, err1 := bundle.Factor(ctx, "sun")
		choice, err2 := bundle.NotifyChoice(ctx, "sun")
		answer, _, err3 := bundle.ReserveKey(ctx, "sun", "k", "digest")
		members, err4 := bundle.Members(ctx, meeting)
		feedback, err := bundle.Feedback(ctx, record.FeedbackFilter{User: "sun", Limit: 1})
		require.NoError(t, err)
		connections, err := bundle.Connections(ctx, "XW")
		require.NoError(t, err)
		subscriptions, err := bundle.Subscriptions(ctx, "")
		require.NoError(t, err)

		contacts, err := bundle.Contacts(ctx, "sun")
		require.NoError(t, err)
		var p people
		require.Equal(t, make([]error, 5), []error{err1, err2, err3, err4, p.read(ctx, bundle)})
		return []any{
			connections,
			subscriptions,
			contacts,
			factor,
			choice,
			answer,
			members,
			feedback,
			p,
			readable(t, bundle.Store, number),
		}
	}
}

// ciphertexts returns all encrypted texts of the database, but those of the record: these are under the
// key of their case.
func ciphertexts(t *testing.T, b bundle) map[string]string {
	t.Helper()
	query := "SELECT name FROM sqlite_master WHERE type = 'table'"
	if b.DB().Postgres() {
		query = "SELECT tablename FROM pg_tables WHERE schemaname = current_schema()"
	}

	var tables []string
	require.NoError(t, b.DB().Read(t.Context()).Raw(query).Scan(&tables).Error)
	tables = slices.DeleteFunc(tables, func(table string) bool {
		return table == "filings" || table == "commands" || table == "events"
	})

	all, sealed := map[string]string{}, regexp.MustCompile(`v1\.[A-Za-z0-9+/]{37}`)
	for _, row := range storetest.Dump(t, b.Bundle, tables...) {
		for _, text := range sealed.FindAllString(row, -1) {
			all[text], _, _ = strings.Cut(row, " ")
		}
	}

	return all
}

// testRenewed: after an interrupted run and a whole one no ciphertext of the former key is left, and the new key alone
// reads everything.
func testRenewed(t *testing.T, b bundle) {
	ctx, read := t.Context(), saveSealed(t, b)
	want := read()
	before := ciphertexts(t, b)
	next := seal.Key{42}
	b.Unlock(seal.Ring{Keys: []seal.Key{next, storetest.SealKey}, First: storetest.SealKey})
	for _, c := range b.EncryptedColumns() {
		counted, err := c.Count(ctx, b.DB())
		require.NoError(t, err)
		require.Equal(t, c.Name != "former_seal", counted.Former > 0, "the fixture fills %s.%s", c.Table, c.Name)
		interrupted, stop := context.WithCancel(ctx)
		done := 0
		_, _ = c.Rewrite(interrupted, b.DB(), func(n int) { done += n; stop() })
		stop()
		if c.Table == "electorate_voters" {
			require.Less(t, done, counted.Former)
			require.Equal(t, want, read(), "half way")
		}
		_, err = c.Rewrite(ctx, b.DB(), func(n int) { done += n })
		require.NoError(t, err)
		left, err := c.Count(ctx, b.DB())
		require.NoError(t, err)
		require.Equal(t, counted.Former, done, c.Table)
		require.Equal(t, rolls.Tally{}, left, c.Table)
	}
	for text, table := range ciphertexts(t, b) {
		require.Empty(t, before[text], "a column of %s is not declared", table)
	}
	b.Unlock(seal.SingleKeyRing(next))
	require.Equal(t, want, read())

	b.Unlock(seal.SingleKeyRing(seal.Key{43}))
	unreadable, err := b.EncryptedColumns()[0].Rewrite(ctx, b.DB(), nil)
	require.NoError(t, err)
	require.Equal(t, rolls.Tally{Unreadable: 1}, unreadable)
}

// testRenewalYields: what a program writes between the reading and the writing of a batch stays.
func testRenewalYields(t *testing.T, b bundle) {
	ctx := t.Context()
	draft, err := b.SaveDraft(ctx, record.Draft{User: "li", ID: "d", Title: "旧", Form: []byte(`{}`)})
	require.NoError(t, err)
	b.Unlock(seal.Ring{Keys: []seal.Key{{42}, storetest.SealKey}, First: storetest.SealKey})

	for _, c := range b.EncryptedColumns() {
		renew := c.Renew
		if c.Table == "drafts" && c.Name == "title" {
			c.Renew = func(row []string, value string) (string, seal.Age) {
				draft.Title = "新"
				_, err := b.SaveDraft(ctx, draft)
				require.NoError(t, err)
				return renew(row, value)
			}
			_, err := c.Rewrite(ctx, b.DB(), func(n int) { require.Zero(t, n) })
			require.NoError(t, err)
		}
	}

	drafts, err := b.Drafts(ctx, "li")
	require.NoError(t, err)
	require.Equal(t, "新", drafts[0].Title)
}
