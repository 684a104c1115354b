// Package netfault says why a connection failed. It goes by the type of the error, never by its words.
package netfault

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"syscall"
)

// Cause is a kind of failure, as a sentence for the operator. It is empty for an error that is not one
// of the connection.
type Cause string

// The causes. The command doctor prints them and their advice, and scripts read that, so the words stay.
const (
	Refused     Cause = "连接被拒绝，这个端口上没有程序"
	DNS         Cause = "域名解析不了"
	Timeout     Cause = "超时，对方没有回答"
	Unreachable Cause = "网络不通"
	Closed      Cause = "对方断开了连接"
	NotTLS      Cause = "这个端口不使用 TLS"
	Untrusted   Cause = "证书的签发机构不受信任"
	WrongName   Cause = "证书上的域名和地址不符"
	Expired     Cause = "证书已经过期或者还没有生效"
	Certificate Cause = "证书没有通过验证"
	Handshake   Cause = "对方拒绝了 TLS 握手"

	ProxyDown    Cause = "连不上代理服务器"
	ProxyLogin   Cause = "代理服务器不认账号和口令"
	ProxyRefused Cause = "代理服务器不放行，或者它也连不上对方"
)

// ProxyError is a proxy's refusal to open a tunnel.
type ProxyError struct{ Status int }

// Error returns the proxy's status.
func (e ProxyError) Error() string { return fmt.Sprintf("the proxy answered %d", e.Status) }

// Of classifies a network error. It returns "" for any other error.
func Of(err error) Cause {
	var invalid x509.CertificateInvalidError
	var op *net.OpError
	var timeout interface{ Timeout() bool }
	var proxy ProxyError
	switch {
	case errors.As(err, &proxy) && proxy.Status == http.StatusProxyAuthRequired:
		return ProxyLogin
	case errors.As(err, &proxy), errors.As(err, &op) && op.Op == "socks connect":
		return ProxyRefused
	case errors.As(err, &op) && op.Op == "proxyconnect":
		return ProxyDown
	case errors.As(err, new(x509.UnknownAuthorityError)):
		return Untrusted
	case errors.As(err, new(x509.HostnameError)):
		return WrongName
	case errors.As(err, &invalid) && invalid.Reason == x509.Expired:
		return Expired
	case errors.As(err, new(*tls.CertificateVerificationError)):
		return Certificate
	case errors.As(err, new(tls.RecordHeaderError)), errors.Is(err, http.ErrSchemeMismatch):
		return NotTLS
	case errors.As(err, &op) && op.Op == "remote error": // crypto/tls reports an alert of the peer so
		return Handshake
	case errors.As(err, new(*net.DNSError)):
		return DNS
	case errors.Is(err, syscall.ECONNREFUSED):
		return Refused
	case errors.Is(err, syscall.EHOSTUNREACH), errors.Is(err, syscall.ENETUNREACH):
		return Unreachable
	case errors.Is(err, context.DeadlineExceeded), errors.As(err, &timeout) && timeout.Timeout():
		return Timeout
	case errors.Is(err, io.EOF), errors.Is(err, io.ErrUnexpectedEOF), errors.Is(err, syscall.ECONNRESET),
		errors.Is(err, syscall.EPIPE):
		return Closed
	}

	return ""
}

// IsOfProxy reports whether the connection failed at the proxy.
func (c Cause) IsOfProxy() bool { return c == ProxyDown || c == ProxyLogin || c == ProxyRefused }

// Advice returns, in Chinese, what the operator should check for this cause besides the address.
func (c Cause) Advice() string {
	switch c {
	case Refused:
		return "对方是否已经启动，端口对不对"
	case DNS:
		return "主机名的拼写和本机的 DNS；只能经过代理上网的，设置 GONGZHI_PROXY"
	case Timeout, Unreachable:
		return "防火墙、路由和端口"
	case Closed, NotTLS, Handshake:
		return "端口和加密方式是否与对方一致"
	case Untrusted:
		return "自建 CA 的证书要装进本机的信任库，或者把 SSL_CERT_FILE 设为它的 PEM 文件"
	case WrongName:
		return "地址要写证书上的域名"
	case ProxyDown, ProxyLogin:
		return "代理的设置 GONGZHI_PROXY"
	case ProxyRefused:
		return "代理是否放行这个主机和端口；不该经过代理的写进 GONGZHI_NO_PROXY"
	case Expired, Certificate:
		return "对方的证书和本机的时间"
	}
	return ""
}
