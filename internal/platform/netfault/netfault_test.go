package netfault

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httptest"
	"net/http/httptrace"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestCauses(t *testing.T) {
	t.Parallel()
	serve := func(c *tls.Config) *httptest.Server {
		s := httptest.NewUnstartedServer(http.NotFoundHandler())
		s.TLS, s.Config.ErrorLog = c, log.New(io.Discard, "", 0)
		s.StartTLS()
		t.Cleanup(s.Close)
		return s
	}

	secure, strict := serve(nil), serve(&tls.Config{ClientAuth: tls.RequireAnyClientCert, MaxVersion: tls.VersionTLS12})
	plain := httptest.NewServer(http.NotFoundHandler())
	defer plain.Close()
	roots := secure.Client().Transport.(*http.Transport).TLSClientConfig.RootCAs

	get := func(url string, c *tls.Config) error {
		r, err := (&http.Client{Transport: &http.Transport{TLSClientConfig: c, DisableKeepAlives: true}}).Get(url)
		if err == nil {
			err = r.Body.Close()
		}
		return err
	}
	require.NoError(t, get(secure.URL, &tls.Config{RootCAs: roots}), "the control")

	for want, err := range map[Cause]error{
		Untrusted: get(secure.URL, &tls.Config{}),
		WrongName: get(secure.URL, &tls.Config{RootCAs: roots, ServerName: "other.invalid"}),
		Expired: get(secure.URL, &tls.Config{
			RootCAs: roots,
			Time:    func() time.Time { return time.Date(2200, 1, 1, 0, 0, 0, 0, time.UTC) },
		}),
		Handshake:   get(strict.URL, &tls.Config{RootCAs: roots}),
		NotTLS:      get(strings.Replace(plain.URL, "http", "https", 1), nil),
		DNS:         &net.OpError{Op: "dial", Err: &net.DNSError{IsTimeout: true}},
		Refused:     &net.OpError{Op: "dial", Err: syscall.ECONNREFUSED},
		Unreachable: &net.OpError{Op: "dial", Err: syscall.EHOSTUNREACH},
		Timeout:     context.DeadlineExceeded,
		Closed:      io.EOF,
	} {
		require.Equal(t, want, Of(fmt.Errorf("wrapped: %w", err)), "%v", err)
		require.NotEmpty(t, want.Advice())
	}

	require.Empty(t, Of(errors.New("connection refused by an unknown authority")))
}

func TestATimeoutNamesWhyTheLastConnectionFailed(t *testing.T) {
	t.Parallel()
	ctx, withCause := Trace(t.Context())
	trace := httptrace.ContextClientTrace(ctx)
	trace.ConnectDone("tcp", "", &net.OpError{Op: "dial", Err: syscall.ECONNREFUSED})
	require.Equal(t, Refused, Of(withCause(context.DeadlineExceeded)))
	trace.GotConn(httptrace.GotConnInfo{})
	require.Equal(t, Timeout, Of(withCause(context.DeadlineExceeded)))
}
