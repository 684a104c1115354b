package doctor

import (
	"io"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/notify/channel"
)

// withMAS returns the settings of a local provider that gives one code to every message, and counts them.
func withMAS(t *testing.T, code string) (config.Config, *atomic.Int32) {
	var messages atomic.Int32
	provider := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodPost {
			messages.Add(1)
			_, _ = io.WriteString(w, `{"rspcod":"`+code+`"}`)
		}
	}))

	t.Cleanup(provider.Close)
	return config.Config{
		WebhookHosts: "127.0.0.0/8",
		SMS: channel.CloudSMSConfig{
			Provider: "mas",
			URL:      provider.URL + "/sms/submit",
			Account:  "a",
			Secret:   "the-secret",
			Sign:     "s",
			Company:  "c",
		},
	}, &messages
}

func TestDoctor_SMS(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		code, to, says string
		failed         bool
		messages       int32
	}{
		{"success", "", "--sms-to", false, 0},
		{"success", "138 0000 0001", "三条", false, 3},
		{"IllegalMac", "13800000001", "GONGZHI_SMS_SECRET", true, 1},
	} {
		cfg, messages := withMAS(t, c.code)
		found := (&examination{
			Diagnosis: Diagnosis{Config: cfg, SMSTo: c.to, Limit: 30 * time.Second},
		}).checkSMSProvider(t.Context())
		require.Equal(t, c.failed, found.Level == Failed, found.Text)
		require.Contains(t, found.Text, c.says)
		require.NotContains(t, found.Text, cfg.SMS.Secret)
		require.Equal(t, c.messages, messages.Load())
	}
}
