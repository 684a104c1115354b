package keyring

import (
	"context"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/record"
	"gongzhi/test/filetest"
)

type fakeSecrets struct {
	settings map[string]string
	audited  []record.AuditEntry
}

func (f *fakeSecrets) Setting(_ context.Context, name string) (string, bool, error) {
	v, ok := f.settings[name]
	return v, ok, nil
}

func (f *fakeSecrets) SaveSetting(_ context.Context, name, value string) error {
	f.settings[name] = value
	return nil
}

func (f *fakeSecrets) WriteAudit(_ context.Context, e record.AuditEntry) error {
	f.audited = append(f.audited, e)
	return nil
}

// TestBallotSecretInAFolder: the key is made once, is read by nobody else, and is never replaced.
func TestBallotSecretInAFolder(t *testing.T) {
	t.Parallel()
	name := filepath.Join(t.TempDir(), "ballot.key")
	db, cfg := &fakeSecrets{settings: map[string]string{}}, Keys{BallotKeyFile: name}
	first, err := OpenRing(t.Context(), cfg, db)
	require.NoError(t, err)
	info, err := os.Stat(name)
	require.NoError(t, err)
	require.Equal(t, os.FileMode(0o600), info.Mode().Perm())
	again, err := OpenRing(t.Context(), cfg, db)
	require.NoError(t, err)
	require.Equal(t, first, again)
	require.NotContains(t, db.settings[BallotSetting], strings.Repeat("0", 16))

	kept := filetest.Read(t, name)
	require.NoError(t, os.Remove(name))
	_, err = OpenRing(t.Context(), cfg, db)
	require.ErrorContains(t, err, "ballot.key_missing")
	require.ErrorContains(t, err, "备份")
	require.NoFileExists(t, name, "no other key takes its place")

	require.NoError(t, os.WriteFile(name, []byte(strings.Repeat("0c", 32)), 0o600))
	_, err = OpenRing(t.Context(), cfg, db)
	require.ErrorContains(t, err, "ballot.key_wrong")
	require.NoError(t, os.WriteFile(name, kept, 0o600))
	_, err = OpenRing(t.Context(), cfg, db)
	require.NoError(t, err, "the one of the backup fits")
}

// TestBallotSecretOfACluster: a new database takes the key it is given, and from then on no other.
func TestBallotSecretOfACluster(t *testing.T) {
	t.Parallel()
	db := &fakeSecrets{settings: map[string]string{}}
	_, err := OpenRing(t.Context(), Keys{BallotKey: strings.Repeat("0b", 32)}, db)
	require.NoError(t, err)
	before := maps.Clone(db.settings)
	_, err = OpenRing(t.Context(), Keys{BallotKey: strings.Repeat("0a", 32)}, db)
	require.Equal(t, before, db.settings)
	require.ErrorContains(t, err, "ballot.key_wrong")
	_, err = OpenRing(t.Context(), Keys{BallotKey: "short"}, db)
	require.ErrorContains(t, err, "GONGZHI_BALLOT_KEY")
}

// TestBallotSecretChanges: a key is asked for from the moment when it stands first.
func TestBallotSecretChanges(t *testing.T) {
	t.Parallel()
	db := &fakeSecrets{settings: map[string]string{}}
	whole := strings.NewReplacer("a", strings.Repeat("0a", 32), "b", strings.Repeat("0b", 32))
	for i, step := range []string{"a", "a,b", "a", "b, a", "a,b", "!a", "!b"} {
		keys, wrong := strings.CutPrefix(step, "!")
		ring, err := OpenRing(t.Context(), Keys{BallotKey: whole.Replace(keys)}, db)
		if wrong {
			require.ErrorIs(t, err, ErrOtherBallotKey, i)
			continue
		}
		require.NoError(t, err, i)
		require.Equal(t, keys[0] == 'a', ring.ID(ring.Keys[0]) == "", i)
	}
}

// TestGivingUpAKey: only the lost key is given up, and cases under the others find theirs by the same id.
func TestGivingUpAKey(t *testing.T) {
	t.Parallel()
	ctx, db := t.Context(), &fakeSecrets{settings: map[string]string{}}
	a, b := strings.Repeat("0a", 32), strings.Repeat("0b", 32)
	_, err := OpenRing(ctx, Keys{BallotKey: a}, db)
	require.NoError(t, err)
	before, err := OpenRing(ctx, Keys{BallotKey: b + "," + a}, db)
	require.NoError(t, err)
	_, err = GiveUp(ctx, Keys{BallotKey: b}, db, "ballot", true)
	require.NoError(t, err)
	require.Len(t, db.audited, 1)
	after, err := OpenRing(ctx, Keys{BallotKey: b}, db)
	require.NoError(t, err)
	require.Equal(t, before.ID(before.Keys[0]), after.ID(after.Keys[0]))
	require.True(t, after.HasLost)
	foundAgain, err := OpenRing(ctx, Keys{BallotKey: b + "," + a}, db)
	require.NoError(t, err)
	require.False(t, before.HasLost || foundAgain.HasLost)

	folder := Keys{BallotKeyFile: filepath.Join(t.TempDir(), "ballot.key")}
	_, err = OpenRing(ctx, folder, db)
	require.ErrorContains(t, err, "ballot.key_missing")
	_, err = GiveUp(ctx, folder, db, "ballot", true)
	require.NoError(t, err)
	_, err = OpenRing(ctx, folder, db)
	require.NoError(t, err)
	require.FileExists(t, folder.BallotKeyFile)

	db.settings[PayloadSetting] = Fingerprint(a)
	require.ErrorIs(t, CheckPayloadKey(ctx, b, db, nil), ErrOtherPayloadKey)
	_, err = GiveUp(ctx, Keys{PayloadKey: b}, db, "payload", true)
	require.NoError(t, err)
	require.NoError(t, CheckPayloadKey(ctx, b, db, nil))
	require.ErrorIs(t, CheckPayloadKey(ctx, a, db, nil), ErrOtherPayloadKey)
}

// TestAKeyInTheFileIsNotLost: a wrong setting hides the file. The refusals say so, and the key cannot be given up.
func TestAKeyInTheFileIsNotLost(t *testing.T) {
	t.Parallel()
	ctx, db := t.Context(), &fakeSecrets{settings: map[string]string{}}
	cfg := Keys{BallotKeyFile: filepath.Join(t.TempDir(), "ballot.key")}
	_, err := OpenRing(ctx, cfg, db)
	require.NoError(t, err)
	cfg.BallotKey = strings.Repeat("0c", 32)
	_, start := OpenRing(ctx, cfg, db)
	_, giveUp := GiveUp(ctx, cfg, db, "ballot", true)
	for _, err := range []error{start, giveUp, Check(ctx, cfg, db, false)} {
		require.ErrorContains(t, err, "没有丢失")
	}
	require.Empty(t, db.audited)

	text := filetest.Read(t, cfg.BallotKeyFile)
	cfg.BallotKey += "," + string(text)
	_, err = OpenRing(ctx, cfg, db)
	require.NoError(t, err)
}
