package codec

import (
	"bytes"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	commonpb "go.temporal.io/api/common/v1"
	"go.temporal.io/sdk/converter"
	"go.temporal.io/sdk/workflow"
)

func TestSealer(t *testing.T) {
	t.Parallel()
	a, err := NewSealer(strings.Repeat("ab", 32))
	require.NoError(t, err)
	b, err := NewSealer(strings.Repeat("cd", 32))
	require.NoError(t, err)
	plain := &commonpb.Payload{Metadata: map[string][]byte{"encoding": []byte("json/plain")}, Data: []byte(`"协助摸底登记"`)}

	sealed, err := a.Encode([]*commonpb.Payload{plain})
	require.NoError(t, err)
	require.False(t, bytes.Contains(sealed[0].Data, plain.Data), "the text can be read")
	again, err := a.Encode([]*commonpb.Payload{plain})
	require.NoError(t, err)
	require.NotEqual(t, sealed[0].Data, again[0].Data, "the same text is sealed alike twice")

	opened, err := a.Decode(sealed)
	require.NoError(t, err)
	require.Equal(t, plain.Data, opened[0].Data)
	require.Equal(t, plain.Metadata, opened[0].Metadata)

	_, err = b.Decode(sealed)
	require.ErrorContains(t, err, "key", "another key opens it")
	sealed[0].Data[20] ^= 1
	_, err = a.Decode(sealed)
	require.Error(t, err, "a changed payload opens")

	through, err := a.Decode([]*commonpb.Payload{plain})
	require.NoError(t, err)
	require.Equal(t, plain.Data, through[0].Data, "what was never sealed passes")
}

// TestCodecServer asks with the SDK's own client, as Temporal's command line does.
func TestCodecServer(t *testing.T) {
	t.Parallel()
	key := strings.Repeat("0a", 32)
	h, err := codecHandler(key, "http://console.example:8233/ui")
	require.NoError(t, err)
	at := httptest.NewServer(h)
	defer at.Close()

	data, _, err := Converters(key)
	require.NoError(t, err)
	sealed, err := data.ToPayloads("摸底登记")
	require.NoError(t, err)

	for origin, may := range map[string]bool{
		"":                            true,
		"http://console.example:8233": true,
		"http://other.example":        false,
	} {
		remote := converter.NewRemotePayloadCodec(converter.RemotePayloadCodecOptions{
			Endpoint:      at.URL,
			ModifyRequest: func(r *http.Request) error { r.Header.Set("Origin", origin); return nil },
		})
		opened, err := remote.Decode(sealed.Payloads)
		require.Equal(t, may, err == nil && string(opened[0].Data) == `"摸底登记"`, origin)
		plain, err := converter.GetDefaultDataConverter().ToPayloads("查询")
		require.NoError(t, err)
		same, err := remote.Encode(plain.Payloads)
		require.Equal(t, may, err == nil && string(same[0].Data) == `"查询"`, origin)
	}
}

// TestStopping: workflow code that meets what it cannot open stops; everybody else gets an error.
func TestStopping(t *testing.T) {
	t.Parallel()
	sealing, _, err := Converters(strings.Repeat("ab", 32))
	require.NoError(t, err)
	sealed, err := sealing.ToPayloads("申报")
	require.NoError(t, err)
	plain, err := converter.GetDefaultDataConverter().ToPayloads(7)
	require.NoError(t, err)

	for _, key := range []string{strings.Repeat("cd", 32), ""} {
		data, _, err := Converters(key)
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
