package config

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"strings"

	"go.temporal.io/sdk/client"
	sdklog "go.temporal.io/sdk/log"
	"google.golang.org/grpc"

	"gongzhi/internal/app/installation/codec"
)

// TemporalAccess holds the credentials for Temporal. Any of its fields turns TLS on.
type TemporalAccess struct {
	TLS       string // GONGZHI_TEMPORAL_TLS: "yes"
	CA        string // GONGZHI_TEMPORAL_CA: PEM; empty: the system's root certificates
	Cert, Key string // GONGZHI_TEMPORAL_CERT, GONGZHI_TEMPORAL_KEY: PEM, our own
	APIKey    string // GONGZHI_TEMPORAL_API_KEY
}

// SharedCredential returns credentials that present one certificate and trust only it. pem holds it
// with its private key.
func SharedCredential(pem string) TemporalAccess { return TemporalAccess{CA: pem, Cert: pem, Key: pem} }

// TLSConfig returns the TLS settings of the connection, or nil if it uses no TLS.
func (t TemporalAccess) TLSConfig() (*tls.Config, error) {
	if t == (TemporalAccess{}) {
		return nil, nil
	}
	if err := checkSwitch("GONGZHI_TEMPORAL_TLS", t.TLS); err != nil {
		return nil, err
	}

	c := &tls.Config{MinVersion: tls.VersionTLS12}
	if t.CA != "" {
		c.RootCAs = x509.NewCertPool()
		if !c.RootCAs.AppendCertsFromPEM([]byte(t.CA)) {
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

// Dial connects to a namespace of Temporal, with the converters of the payload keys. instrument adds metrics and
// traces; it may be nil.
func (c Config) Dial(namespace string, log *slog.Logger, instrument func(*client.Options)) (client.Client, error) {
	data, failure, err := codec.Converters(c.PayloadKeys())
	if err != nil {
		return nil, err
	}

	// The engine is near and messages are small: packing them costs more than sending them.
	plain := client.ConnectionOptions{GrpcCompression: &client.GrpcCompressionNone{}}
	o := client.Options{
		HostPort:          c.TemporalAddress,
		Namespace:         namespace,
		DataConverter:     data,
		FailureConverter:  failure,
		ConnectionOptions: plain,
		Logger:            sdklog.NewStructuredLogger(slog.New(warningsOnly{log.Handler()})),
	}
	if o.ConnectionOptions.TLS, err = c.TemporalAccess.TLSConfig(); err != nil {
		return nil, err
	}

	// gRPC follows HTTPS_PROXY, and a proxy cannot find a service of Compose or Kubernetes
	if hasNoDomain(c.TemporalAddress) {
		o.ConnectionOptions.DialOptions = []grpc.DialOption{grpc.WithNoProxy()}
	}
	if key := c.TemporalAccess.APIKey; key != "" {
		o.Credentials = client.NewAPIKeyStaticCredentials(key)
	}
	if instrument != nil {
		instrument(&o)
	}

	connected, err := client.Dial(o)
	if err != nil {
		return nil, fmt.Errorf("连不上流程引擎 %s，原因请用 doctor 命令查（GONGZHI_TEMPORAL_ADDRESS）：%w",
			c.TemporalAddress, err)
	}

	return connected, nil
}

// hasNoDomain reports whether the host of an address is a name of one word, as in temporal:7233.
func hasNoDomain(address string) bool {
	host, _, err := net.SplitHostPort(address)
	return err == nil && !strings.ContainsAny(host, ".:")
}

// warningsOnly drops the SDK's log records below warnings.
type warningsOnly struct{ slog.Handler }

func (q warningsOnly) Enabled(ctx context.Context, l slog.Level) bool {
	return l >= slog.LevelWarn && q.Handler.Enabled(ctx, l)
}

// SweepsNamespace returns the Temporal namespace of the housekeeping. It is separate because history retention is
// set per namespace.
func SweepsNamespace(namespace string) string { return namespace + "-sweeps" }

// WorkerVersion returns the build id of this program's workers, or "" if worker versioning is off.
func (c Config) WorkerVersion() string {
	if c.WorkerVersions == "" {
		return ""
	}
	return Version()
}
