package embedded

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"errors"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"time"

	"go.temporal.io/server/common/rpc/encryption"
)

// This file protects the ports of the embedded Temporal server (the engine) with mutual TLS, so that only a client
// with its credential can connect.

// CredentialFile is the file in the data folder that has the address of the running engine in its first line, and then
// the credential. Only the folder's owner reads it.
const CredentialFile = "engine.pem"

// NewCredential returns a self-signed certificate and its private key, in PEM. The engine's services and their clients
// all present it and trust nothing else.
func NewCredential() (string, error) {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return "", err
	}

	cert := &x509.Certificate{
		Subject:     pkix.Name{CommonName: "gongzhi engine"},
		IPAddresses: []net.IP{net.ParseIP(loopback)},
		// It is valid for one run of the process, however long that is and however the machine's clock is set.
		NotBefore:   time.Unix(0, 0),
		NotAfter:    time.Date(9999, 12, 31, 0, 0, 0, 0, time.UTC),
		KeyUsage:    x509.KeyUsageDigitalSignature,
		ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth, x509.ExtKeyUsageClientAuth},
	}

	public, err := x509.CreateCertificate(rand.Reader, cert, cert, key.Public(), key)
	if err != nil {
		return "", err
	}
	private, err := x509.MarshalPKCS8PrivateKey(key)
	if err != nil {
		return "", err
	}

	return string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: public})) +
		string(pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: private})), nil
}

// mutualTLS makes every port of the engine demand one credential. It implements encryption.TLSConfigProvider.
type mutualTLS struct {
	credential string
	config     *tls.Config // the settings of servers and clients alike
}

func newMutualTLS(credential string) (mutualTLS, error) {
	own, err := tls.X509KeyPair([]byte(credential), []byte(credential))
	if err != nil {
		return mutualTLS{}, err
	}

	trusted := x509.NewCertPool()
	trusted.AppendCertsFromPEM([]byte(credential))
	return mutualTLS{
		credential,
		&tls.Config{
			MinVersion:   tls.VersionTLS13,
			Certificates: []tls.Certificate{own},
			RootCAs:      trusted,
			ServerName:   loopback,
			ClientCAs:    trusted,
			ClientAuth:   tls.RequireAndVerifyClientCert,
		},
	}, nil
}

func (m mutualTLS) GetInternodeServerConfig() (*tls.Config, error) { return m.config.Clone(), nil }
func (m mutualTLS) GetInternodeClientConfig() (*tls.Config, error) { return m.config.Clone(), nil }
func (m mutualTLS) GetFrontendServerConfig() (*tls.Config, error)  { return m.config.Clone(), nil }
func (m mutualTLS) GetFrontendClientConfig() (*tls.Config, error)  { return m.config.Clone(), nil }

func (m mutualTLS) GetRemoteClusterClientConfig(string) (*tls.Config, error) {
	return m.config.Clone(), nil // the only cluster is this one
}

func (mutualTLS) GetExpiringCerts(time.Duration) (expiring, expired encryption.CertExpirationMap, err error) {
	return nil, nil, nil
}

// Credential returns what a client must present and trust: certificate and private key in one PEM text.
func (s *Server) Credential() string { return s.tls.credential }

// TLS returns a copy of the TLS configuration that a client needs to connect to the engine.
func (s *Server) TLS() *tls.Config { return s.tls.config.Clone() }

// writeCredential writes the engine's address and credential to CredentialFile, for the owner only. It removes the file
// first, because one left by a killed process may have other permissions by now.
func (s *Server) writeCredential() error {
	if err := s.removeCredential(); err != nil {
		return err
	}
	f, err := os.OpenFile(filepath.Join(s.data.dir, CredentialFile), os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err == nil {
		_, err = f.WriteString(s.hostPort + "\n" + s.Credential())
		err = errors.Join(err, f.Close())
	}
	if err != nil {
		return newError(CodeStorage, err, "无法写入 %s", CredentialFile)
	}
	return nil
}

func (s *Server) removeCredential() error {
	if err := os.Remove(filepath.Join(s.data.dir, CredentialFile)); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return newError(CodeStorage, err, "无法删除 %s", CredentialFile)
	}
	return nil
}
