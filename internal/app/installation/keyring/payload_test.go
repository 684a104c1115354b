package keyring

import (
	"context"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	commonpb "go.temporal.io/api/common/v1"

	"gongzhi/internal/app/installation/codec"
)

func (f *fakeSecrets) InitSetting(_ context.Context, name, value string) (string, error) {
	if _, ok := f.settings[name]; !ok {
		f.settings[name] = value
	}
	return f.settings[name], nil
}

// TestPayloadKeyIsKept with two keys: whoever starts with another one than the installation's, or without, is refused.
func TestPayloadKeyIsKept(t *testing.T) {
	t.Parallel()
	one, two := strings.Repeat("ab", 32), strings.Repeat("cd", 32)
	held := func(key string) *commonpb.Payload { // what the engine holds of a case that was started with a key
		data, _, err := codec.Converters(key)
		require.NoError(t, err)
		p, err := data.ToPayload("申报")
		require.NoError(t, err)
		return p
	}

	for name, c := range map[string]struct {
		kept string // fingerprint
		held *commonpb.Payload
		key  string
		want error
	}{
		"new, with a key":                     {"", nil, one, nil},
		"new, without":                        {"", nil, "", nil},
		"the same key":                        {Fingerprint(one), held(one), one, nil},
		"another key":                         {Fingerprint(one), nil, two, ErrOtherPayloadKey},
		"no key any more":                     {Fingerprint(one), nil, "", ErrNoPayloadKey},
		"no fingerprint, the key fits":        {"", held(one), one, nil},
		"no fingerprint, another key":         {"", held(one), two, ErrOtherPayloadKey},
		"no fingerprint, no key":              {"", held(one), "", ErrNoPayloadKey},
		"no fingerprint, cases in plain text": {"", held(""), one, nil},
	} {
		db := &fakeSecrets{settings: map[string]string{}}
		if c.kept != "" {
			db.settings[PayloadSetting] = c.kept
		}
		err := CheckPayloadKey(t.Context(), c.key, db, func(context.Context) (*commonpb.Payload, error) {
			return c.held, nil
		})
		require.ErrorIs(t, err, c.want, name)
		switch {
		case c.want != nil:
			require.Equal(t, c.kept, db.settings[PayloadSetting], "%s: a wrong key shuts nobody out", name)
		case c.key != "":
			require.Equal(t, Fingerprint(c.key), db.settings[PayloadSetting], name)
		default:
			require.Empty(t, db.settings, name)
		}
	}

	require.NotContains(t, Fingerprint(one), one[:8])
}

func TestPayloadKeyChanges(t *testing.T) {
	t.Parallel()
	keys := strings.NewReplacer(
		"1",
		strings.Repeat("ab", 32),
		"2",
		strings.Repeat("cd", 32),
		"3",
		strings.Repeat("ef", 32),
	)

	db := &fakeSecrets{settings: map[string]string{}}
	var written []*commonpb.Payload
	for _, start := range []struct {
		with string
		may  bool
	}{
		{"1", true}, {"1,2", true}, {"1", true}, {"2, 1", true}, {"1,2", true}, {"1", false}, {"2", false},
		{"3,1", false}, {"2,1", true}, {"3,2,1", true}, {"2,1", false},
	} {
		err := CheckPayloadKey(t.Context(), keys.Replace(start.with), db,
			func(context.Context) (*commonpb.Payload, error) { return nil, nil })
		if !start.may {
			require.ErrorIs(t, err, ErrOtherPayloadKey, start.with)
			continue
		}
		require.NoError(t, err, start.with)
		data, _, err := codec.Converters(keys.Replace(start.with))
		require.NoError(t, err)
		p, err := data.ToPayload("申报")
		require.NoError(t, err)
		require.NoError(t, CheckDecrypts(keys.Replace(start.with[:1]), p), "the first writes")
		written = append(written, p)
		for _, p := range written {
			require.NoError(t, CheckDecrypts(keys.Replace(start.with), p), "whoever may start reads everything")
		}
	}
}

func TestARetiredPayloadKeyOnlyReads(t *testing.T) {
	t.Parallel()
	a, b := strings.Repeat("0a", 32), strings.Repeat("0b", 32)
	db := &fakeSecrets{
		settings: map[string]string{PayloadSetting: Retired + Fingerprint(a), PayloadSetting + ".2": Fingerprint(b)},
	}
	require.NoError(t, CheckPayloadKey(t.Context(), b, db, nil))
	require.NoError(t, CheckPayloadKey(t.Context(), b+","+a, db, nil), "it may still read")
	require.ErrorContains(t, CheckPayloadKey(t.Context(), a+","+b, db, nil), "key.retired")
}
