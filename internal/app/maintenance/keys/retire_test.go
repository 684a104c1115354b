package keys

import (
	"bytes"
	"context"
	"io"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	commonpb "go.temporal.io/api/common/v1"

	"gongzhi/internal/app/installation/codec"
	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/app/installation/keyring"
	"gongzhi/internal/platform/seal"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/stores"
	"gongzhi/internal/store/storetest"
)

// keysNamed makes a setting of keys: "ba" is the key 0b0b… and then 0a0a….
func keysNamed(letters string) string {
	var all []string
	for _, letter := range letters {
		all = append(all, strings.Repeat("0"+string(letter), 32))
	}
	return strings.Join(all, ",")
}

func TestRetiringBallotKeys(t *testing.T) {
	t.Parallel()
	ctx := record.WithAuditActor(t.Context(), record.AuditActor{
		By:   procedure.Actor{Name: "运维"},
		Area: record.Everywhere,
		At:   storetest.Now,
	})
	url := "sqlite:" + filepath.Join(t.TempDir(), "gongzhi.db")
	require.NoError(t, store.Migrate(ctx, url))
	tables, err := stores.Open(ctx, store.Options{URL: url})
	require.NoError(t, err)
	defer func() { require.NoError(t, tables.Close()) }()
	start := func(keys string) error {
		ring, err := keyring.OpenRing(ctx, keyring.Keys{BallotKey: keysNamed(keys)}, tables)
		if err == nil {
			tables.Unlock(ring)
		}
		return err
	}
	retire := func(keys string, dry bool) (string, error) {
		var out bytes.Buffer
		err := Retire(ctx, &out, config.Config{BallotKey: keysNamed(keys)}, tables, nil, "ballot", dry)
		return out.String(), err
	}
	refused := func(keys, why string) {
		t.Helper()
		_, err := retire(keys, false)
		require.ErrorContains(t, err, why)
	}
	exec := func(statement string) { require.NoError(t, tables.DB().Write(ctx).Exec(statement).Error) }
	secretOf := func(number string) seal.Key {
		key, err := tables.CaseSecret(ctx, number)
		require.NoError(t, err)
		return key
	}
	require.NoError(t, start("a"))
	filed, _, err := tables.StartCase(ctx, storetest.Filing("start"))
	require.NoError(t, err)
	first := secretOf(filed.Case)
	refused("ba", "尚无程序使用")
	require.NoError(t, start("ba"))
	refused("ab", "不是最新密钥，请调整顺序")
	refused("b", "ballot.key_wrong")

	for range 2 {
		out, err := retire("ba", true)
		require.NoError(t, err)
		require.Contains(t, out, filed.Case+"：已经提交")
	}
	_, err = tables.Append(ctx, filed.Case, storetest.NewScript(filed.Case).Events)
	require.NoError(t, err)
	for _, kind := range []string{"purchase", "grant", "consent"} {
		exec("UPDATE cases SET kind = '" + kind + "'")
		refused("ba", "key.needed")
	}
	require.ErrorIs(t, start("b"), keyring.ErrOtherBallotKey)
	for _, set := range []string{"kind = 'election'", "kind = 'purchase', state = 'executing'"} {
		exec("UPDATE cases SET " + set)
		out, err := retire("ba", true)
		require.NoError(t, err)
		require.Contains(t, out, "可以停用")
	}
	require.ErrorIs(t, start("b"), keyring.ErrOtherBallotKey, "after a dry run")
	exec("UPDATE cases SET kind = 'consent', state = 'completed', open = FALSE")
	_, err = retire("ba", false)
	require.NoError(t, err)
	require.NoError(t, start("b"))
	require.Equal(t, first, secretOf(filed.Case), "its public key stays")
	require.ErrorContains(t, start("ab"), "key.retired")

	require.NoError(t, start("cb"))
	_, err = retire("cb", false)
	require.NoError(t, err)
	require.NoError(t, start("c"))
	require.Equal(t, first, secretOf(filed.Case))
	kept, err := keyring.ReadFingerprints(ctx, tables, keyring.BallotSetting)
	require.NoError(t, err)
	keys, publics, err := keyring.ParseBallotKeys(keysNamed("b"))
	require.NoError(t, err)
	keys, _ = keyring.WithRetired(keys, publics, kept)
	require.Len(t, keys, 1, "a retired key opens no other")
	log, err := tables.AuditEntries(ctx, record.AuditFilter{
		Area:  record.Everywhere,
		Kind:  record.AuditOperation,
		Limit: 10,
	})
	require.NoError(t, err)
	require.Equal(t, "停用旧密钥", log.Items[0].What)
}

// fakeHistories has, for each workflow, the keys that have encrypted its payloads.
type fakeHistories map[string]string

func (fakeHistories) Unfinished(context.Context) ([]string, error) {
	return []string{"case:new", "batch", "ended"}, nil
}

func (f fakeHistories) EachPayload(_ context.Context, id string, visit func(*commonpb.Payload)) (bool, error) {
	for _, letter := range f[id] {
		s, err := codec.NewSealer(keysNamed(string(letter)))
		if err != nil {
			return false, err
		}
		sealed, err := s.Encode([]*commonpb.Payload{{}})
		if err != nil {
			return false, err
		}
		visit(sealed[0])
	}
	return f[id] != "", nil
}

func TestWhoNeedsAPayloadKey(t *testing.T) {
	t.Parallel()
	r := &retirement{
		cfg:    config.Config{PayloadKey: keysNamed("cba")},
		out:    io.Discard,
		kept:   keyring.PayloadFingerprints(keysNamed("abc")),
		former: []int{0, 1},
	}

	needs, names := map[int][]keyNeed{}, map[int][]string{}
	h := fakeHistories{"case:new": "c", "case:unlisted": "cac", "batch": "b"}
	require.NoError(t, r.addWorkflowNeeds(t.Context(), h, []string{"case:new", "case:unlisted", "case:lost"}, needs))

	for at, list := range needs {
		for _, n := range list {
			names[at] = append(names[at], n.name)
		}
	}

	require.Equal(t, map[int][]string{0: {"lost", "unlisted"}, 1: {"后台任务 batch", "lost"}}, names)
}
