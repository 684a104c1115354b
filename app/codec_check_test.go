package app

import (
	"context"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	commonpb "go.temporal.io/api/common/v1"
	"go.temporal.io/sdk/converter"
	"go.temporal.io/sdk/workflow"
)

func (f *fakeSecrets) KeepSetting(_ context.Context, name, value string) (string, error) {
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
		data, _, err := converters(key)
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
		"the same key":                        {fingerprint(one), held(one), one, nil},
		"another key":                         {fingerprint(one), nil, two, errOtherPayloadKey},
		"no key any more":                     {fingerprint(one), nil, "", errNoPayloadKey},
		"no fingerprint, the key fits":        {"", held(one), one, nil},
		"no fingerprint, another key":         {"", held(one), two, errOtherPayloadKey},
		"no fingerprint, no key":              {"", held(one), "", errNoPayloadKey},
		"no fingerprint, cases in plain text": {"", held(""), one, nil},
	} {
		db := &fakeSecrets{settings: map[string]string{}}
		if c.kept != "" {
			db.settings[payloadSetting] = c.kept
		}
		err := checkPayloadKey(t.Context(), c.key, db, func(context.Context) (*commonpb.Payload, error) { return c.held, nil })
		require.ErrorIs(t, err, c.want, name)
		switch {
		case c.want != nil:
			require.Equal(t, c.kept, db.settings[payloadSetting], "%s: a wrong key shuts nobody out", name)
		case c.key != "":
			require.Equal(t, fingerprint(c.key), db.settings[payloadSetting], name)
		default:
			require.Empty(t, db.settings, name)
		}
	}
	require.NotContains(t, fingerprint(one), one[:8])
}

// TestStopping: workflow code that meets what it cannot open stops; everybody else gets an error.
func TestStopping(t *testing.T) {
	t.Parallel()
	sealing, _, err := converters(strings.Repeat("ab", 32))
	require.NoError(t, err)
	sealed, err := sealing.ToPayloads("申报")
	require.NoError(t, err)
	plain, err := converter.GetDefaultDataConverter().ToPayloads(7)
	require.NoError(t, err)
	for _, key := range []string{strings.Repeat("cd", 32), ""} {
		data, _, err := converters(key)
		require.NoError(t, err)
		var text string
		require.Error(t, data.FromPayloads(sealed, &text))
		var ctx workflow.Context
		inside := data.(workflow.ContextAware).WithWorkflowContext(ctx)
		require.Panics(t, func() { _ = inside.FromPayloads(sealed, &text) })
		require.Panics(t, func() { _ = inside.FromPayload(sealed.Payloads[0], &text) })
		require.Error(t, inside.FromPayloads(plain, &text), "what is only of another kind is an error, as ever")
	}
	var text string
	require.NoError(t, sealing.(workflow.ContextAware).WithWorkflowContext(nil).FromPayloads(sealed, &text))
	require.Equal(t, "申报", text)
}

func TestPayloadKeyChanges(t *testing.T) {
	t.Parallel()
	keys := strings.NewReplacer("1", strings.Repeat("ab", 32), "2", strings.Repeat("cd", 32), "3", strings.Repeat("ef", 32))
	db := &fakeSecrets{settings: map[string]string{}}
	var written []*commonpb.Payload
	for _, start := range []struct {
		with string
		may  bool
	}{{"1", true}, {"1,2", true}, {"1", true}, {"2, 1", true}, {"1,2", true}, {"1", false}, {"2", false}, {"3,1", false}, {"2,1", true}, {"3,2,1", true}, {"2,1", false}} {
		err := checkPayloadKey(t.Context(), keys.Replace(start.with), db, func(context.Context) (*commonpb.Payload, error) { return nil, nil })
		if !start.may {
			require.ErrorIs(t, err, errOtherPayloadKey, start.with)
			continue
		}
		require.NoError(t, err, start.with)
		data, _, err := converters(keys.Replace(start.with))
		require.NoError(t, err)
		p, err := data.ToPayload("申报")
		require.NoError(t, err)
		require.NoError(t, opens(keys.Replace(start.with[:1]), p), "the first writes")
		written = append(written, p)
		for _, p := range written {
			require.NoError(t, opens(keys.Replace(start.with), p), "whoever may start reads everything")
		}
	}
}
