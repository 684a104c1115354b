package embedded

import (
	"crypto/tls"
	"net"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/credentials/insecure"
	healthpb "google.golang.org/grpc/health/grpc_health_v1"
	"google.golang.org/grpc/status"
)

func TestEveryPortDemandsTheCredential(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	file := filepath.Join(dir, CredentialFile)
	require.NoError(t, os.WriteFile(file, []byte("left by a killed process"), 0o644))
	var ports []int
	s, err := start(testContext(t), Options{Dir: dir, Logger: quiet()}, func(n, first int) (_ []int, err error) {
		ports, err = pickPorts(n, first)
		return ports, err
	})
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, s.Stop()) })

	info, err := os.Stat(file)
	require.NoError(t, err)
	require.Equal(t, os.FileMode(0o600), info.Mode().Perm())
	text, err := os.ReadFile(file)
	require.NoError(t, err)
	require.True(t, strings.HasPrefix(string(text), s.HostPort()+"\n"))
	owner, err := newMutualTLS(string(text))
	require.NoError(t, err)
	another, err := NewCredential()
	require.NoError(t, err)
	stranger, err := newMutualTLS(another)
	require.NoError(t, err)
	stranger.config.RootCAs = owner.config.RootCAs // it is the server that has to refuse

	require.Len(t, ports, 4)
	for _, port := range ports {
		ask := func(with credentials.TransportCredentials) codes.Code {
			conn, err := grpc.NewClient("passthrough:///"+net.JoinHostPort(loopback, strconv.Itoa(port)),
				grpc.WithTransportCredentials(with))
			require.NoError(t, err)
			defer func() { require.NoError(t, conn.Close()) }()
			_, err = healthpb.NewHealthClient(conn).Check(testContext(t), &healthpb.HealthCheckRequest{})
			return status.Code(err)
		}
		require.Equal(t, codes.OK, ask(credentials.NewTLS(owner.config)), port)
		require.Equal(t, codes.Unavailable, ask(insecure.NewCredentials()), port)
		require.Equal(t, codes.Unavailable, ask(credentials.NewTLS(&tls.Config{RootCAs: owner.config.RootCAs})), port)
		require.Equal(t, codes.Unavailable, ask(credentials.NewTLS(stranger.config)), port)
	}
	require.NoError(t, s.Stop())
	require.NoFileExists(t, file)
}
