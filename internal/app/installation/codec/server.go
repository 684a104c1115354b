package codec

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"time"

	commonpb "go.temporal.io/api/common/v1"
	"go.temporal.io/sdk/converter"
)

// decodeOnly returns payloads unchanged when asked to encode them, which Temporal's command line does
// before every query.
type decodeOnly struct{ *Sealer }

// Encode returns the payloads unchanged.
func (decodeOnly) Encode(in []*commonpb.Payload) ([]*commonpb.Payload, error) { return in, nil }

// codecHandler decrypts payloads for Temporal's console and command line. It encrypts none, so a client can read a
// history that it has but cannot forge a payload. The only web origin that it serves is that console.
func codecHandler(keys, consoleURL string) (http.Handler, error) {
	s, err := NewSealer(keys)
	if err != nil {
		return nil, err
	}

	console, err := url.Parse(consoleURL)
	if err != nil {
		return nil, fmt.Errorf("GONGZHI_TEMPORAL_UI_URL：%w", err)
	}
	mux := http.NewServeMux()
	for _, path := range []string{"/decode", "/encode"} {
		mux.Handle("POST "+path, http.MaxBytesHandler(converter.NewPayloadCodecHTTPHandler(decodeOnly{s}), 64<<20))
		mux.HandleFunc("OPTIONS "+path, func(http.ResponseWriter, *http.Request) {})
	}

	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if origin := r.Header.Get("Origin"); origin != "" {
			if origin != console.Scheme+"://"+console.Host {
				http.Error(w, "仅接受来自 GONGZHI_TEMPORAL_UI_URL 页面的请求", http.StatusForbidden)
				return
			}
			w.Header().Set("Access-Control-Allow-Origin", origin)
			w.Header().Set("Access-Control-Allow-Headers", "Content-Type, X-Namespace")
		}
		mux.ServeHTTP(w, r)
	}), nil
}

// Serve runs codecHandler's decryption service on address until ctx ends. It prints the service's URL to out.
func Serve(ctx context.Context, out io.Writer, keys, consoleURL, address string) error {
	h, err := codecHandler(keys, consoleURL)
	if err != nil {
		return err
	}

	l, err := net.Listen("tcp", address)
	if err != nil {
		return err
	}
	fmt.Fprintf(out, "解码服务：http://%s\n", l.Addr())
	s := &http.Server{Handler: h, ReadTimeout: time.Minute}
	defer context.AfterFunc(ctx, func() { _ = s.Close() })()

	if err := s.Serve(l); !errors.Is(err, http.ErrServerClosed) {
		return err
	}
	return nil
}
