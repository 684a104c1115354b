package binding

import (
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"log/slog"
	"net"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"go.temporal.io/api/serviceerror"
	"go.temporal.io/api/workflowservice/v1"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"

	"gongzhi/internal/app/installation/config"
)

func certificate(t *testing.T) (cert, key string) {
	t.Helper()
	public, private, err := ed25519.GenerateKey(nil)
	require.NoError(t, err)
	c := &x509.Certificate{NotAfter: time.Now().Add(time.Hour), IPAddresses: []net.IP{net.IPv4(127, 0, 0, 1)}}
	signed, err := x509.CreateCertificate(rand.Reader, c, c, public, private)
	require.NoError(t, err)
	raw, err := x509.MarshalPKCS8PrivateKey(private)
	require.NoError(t, err)
	return string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: signed})),
		string(pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: raw}))
}

// frontend wants a key, and has one namespace.
type frontend struct {
	workflowservice.UnimplementedWorkflowServiceServer
}

func (frontend) GetSystemInfo(
	ctx context.Context, _ *workflowservice.GetSystemInfoRequest,
) (*workflowservice.GetSystemInfoResponse, error) {
	if !slices.Contains(metadata.ValueFromIncomingContext(ctx, "authorization"), "Bearer secret") {
		return nil, status.Error(codes.PermissionDenied, "no key")
	}
	return &workflowservice.GetSystemInfoResponse{}, nil
}

func (frontend) DescribeNamespace(
	_ context.Context, r *workflowservice.DescribeNamespaceRequest,
) (*workflowservice.DescribeNamespaceResponse, error) {
	if r.Namespace != "gongzhi" {
		return nil, serviceerror.ToStatus(serviceerror.NewNamespaceNotFound(r.Namespace)).Err()
	}
	return &workflowservice.DescribeNamespaceResponse{}, nil
}

func TestTemporalThatAsksWhoWeAre(t *testing.T) {
	t.Parallel()
	its, itsKey := certificate(t)
	ours, ourKey := certificate(t)
	c, err := config.TemporalAccess{CA: ours, Cert: its, Key: itsKey}.TLSConfig()
	require.NoError(t, err)
	c.ClientCAs, c.ClientAuth = c.RootCAs, tls.RequireAndVerifyClientCert
	engine := grpc.NewServer(grpc.Creds(credentials.NewTLS(c)))
	workflowservice.RegisterWorkflowServiceServer(engine, frontend{})
	l, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	go func() { _ = engine.Serve(l) }() // it ends with Stop
	t.Cleanup(engine.Stop)

	log := slog.New(slog.DiscardHandler)
	for why, access := range map[string]config.TemporalAccess{
		"no key":  {CA: its, Cert: ours, Key: ourKey},
		"x509":    {CA: ours, Cert: ours, Key: ourKey, APIKey: "secret"},
		"CA_FILE": {CA: "/etc/ca.pem"},
		"成对":      {Cert: ours},
		"只能是 yes": {TLS: "no"},
	} {
		_, err := config.Config{TemporalAddress: l.Addr().String(), TemporalAccess: access}.Dial("gongzhi", log, nil)
		require.ErrorContains(t, err, why)
	}
	in, err := config.Config{
		TemporalAddress: l.Addr().String(),
		TemporalAccess:  config.TemporalAccess{CA: its, Cert: ours, Key: ourKey, APIKey: "secret"},
	}.Dial("gongzhi", log, nil)
	require.NoError(t, err)
	defer in.Close()
	require.NoError(t, RequireNamespace(t.Context(), in, "gongzhi"))
	require.ErrorContains(t, RequireNamespace(t.Context(), in, "other"), "namespace create --namespace other")
}
