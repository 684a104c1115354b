package app

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"log/slog"

	"go.temporal.io/sdk/client"
	sdklog "go.temporal.io/sdk/log"
)

// TemporalAccess holds the credentials for Temporal. Any of its fields turns TLS on.
type TemporalAccess struct {
	TLS       string // GONGZHI_TEMPORAL_TLS: "yes"
	CA        string // GONGZHI_TEMPORAL_CA: PEM; empty: whom the machine trusts
	Cert, Key string // GONGZHI_TEMPORAL_CERT, GONGZHI_TEMPORAL_KEY: PEM, our own
	APIKey    string // GONGZHI_TEMPORAL_API_KEY
}

// SharedCredential is the access to an engine that presents and trusts one certificate, which pem holds with its private key.
func SharedCredential(pem string) TemporalAccess { return TemporalAccess{CA: pem, Cert: pem, Key: pem} }

// secured is nil for a connection without TLS.
func (t TemporalAccess) secured() (*tls.Config, error) {
	if t == (TemporalAccess{}) {
		return nil, nil
	}
	if t.TLS != "" && t.TLS != "yes" {
		return nil, errors.New("GONGZHI_TEMPORAL_TLS 只能是 yes")
	}
	c := &tls.Config{MinVersion: tls.VersionTLS12}
	if t.CA != "" {
		if c.RootCAs = x509.NewCertPool(); !c.RootCAs.AppendCertsFromPEM([]byte(t.CA)) {
			return nil, errors.New("GONGZHI_TEMPORAL_CA 不是 PEM 格式的证书；文件的路径请写在 GONGZHI_TEMPORAL_CA_FILE")
		}
	}
	if t.Cert+t.Key != "" {
		own, err := tls.X509KeyPair([]byte(t.Cert), []byte(t.Key))
		if err != nil {
			return nil, fmt.Errorf("GONGZHI_TEMPORAL_CERT 和 GONGZHI_TEMPORAL_KEY 须是成对的 PEM 证书和私钥：%w", err)
		}
		c.Certificates = []tls.Certificate{own}
	}
	return c, nil
}

// dial connects to Temporal. Client, worker and replayer share the converters.
func (a *App) dial(cfg Config, namespace string) (client.Client, error) {
	data, failure, err := converters(cfg.PayloadKey)
	if err != nil {
		return nil, err
	}
	// The engine is near and messages are small: packing them costs more than sending them.
	plain := client.ConnectionOptions{GrpcCompression: &client.GrpcCompressionNone{}}
	o := client.Options{HostPort: cfg.TemporalAddress, Namespace: namespace, DataConverter: data, FailureConverter: failure,
		ConnectionOptions: plain, Logger: sdklog.NewStructuredLogger(slog.New(quiet{a.log.Handler()}))}
	if o.ConnectionOptions.TLS, err = cfg.TemporalAccess.secured(); err != nil {
		return nil, err
	}
	if key := cfg.TemporalAccess.APIKey; key != "" {
		o.Credentials = client.NewAPIKeyStaticCredentials(key)
	}
	a.instruments.join(&o)
	c, err := client.Dial(o)
	if err != nil {
		return nil, fmt.Errorf("temporal at %s: %w", cfg.TemporalAddress, err)
	}
	a.onClose("temporal client", func(context.Context) error { c.Close(); return nil })
	return c, nil
}

// quiet drops what the engine's library says below warnings.
type quiet struct{ slog.Handler }

func (q quiet) Enabled(ctx context.Context, l slog.Level) bool {
	return l >= slog.LevelWarn && q.Handler.Enabled(ctx, l)
}
