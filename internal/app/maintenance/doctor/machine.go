package doctor

import (
	"context"
	"crypto/x509"
	"errors"
	"io/fs"
	"net"
	"os"
	"syscall"

	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/telemetry"
)

// machineChecks returns the checks of the addresses to listen on, and of the settings that libraries read
// from the environment.
func (e *examination) machineChecks() (checks []Check) {
	listens := func(name, setting, address string) {
		if config.CheckListen(setting, address) == nil { // a mistake is reported with the settings
			run := func(ctx context.Context) Finding { return e.checkListening(ctx, setting, address) }
			checks = append(checks, Check{Name: name, Target: address, Settings: setting, Run: run})
		}
	}

	if e.Server {
		listens("监听地址", "GONGZHI_LISTEN", e.Config.Listen)
	}
	listens("指标的监听地址", "GONGZHI_METRICS_LISTEN", e.Config.MetricsListen)

	if file := os.Getenv("SSL_CERT_FILE"); file != "" {
		checks = append(checks, Check{
			Name:     "信任的证书",
			Target:   file,
			Settings: "SSL_CERT_FILE",
			Run:      func(context.Context) Finding { return checkRoots(file) },
		})
	}

	if os.Getenv("OTEL_EXPORTER_OTLP_ENDPOINT")+os.Getenv("OTEL_EXPORTER_OTLP_TRACES_ENDPOINT") != "" {
		checks = append(checks, Check{Name: "追踪", Settings: "OTEL_EXPORTER_OTLP_ENDPOINT", Run: checkTracing})
	}
	return checks
}

// checkListening listens on an address for a moment. An address in use is no failure: the program itself may be using
// it, or may be started with another one.
func (e *examination) checkListening(ctx context.Context, setting, address string) Finding {
	listener, err := new(net.ListenConfig).Listen(ctx, "tcp", address)
	if err == nil {
		_ = listener.Close() // it has accepted nothing
		return Findingf(OK, "可以监听")
	}
	if !errors.Is(err, syscall.EADDRINUSE) {
		return ExplainListen(err, setting)
	}
	if e.Folder != "" {
		if _, stopped := e.engine(); stopped != nil {
			return Finding{Level: Warning, Text: "已被别的程序占用，用这个地址启动不了", Advice: setting}
		}
	}
	return Findingf(Skipped, "已经有程序在监听；本系统用这个地址运行着的，就是它")
}

// ExplainListen turns the error of listening on an address into a failed Finding that names setting.
func ExplainListen(err error, setting string) Finding {
	switch {
	case errors.Is(err, syscall.EADDRNOTAVAIL):
		return Finding{
			Level:  Failed,
			Text:   "不是这台机器的地址",
			Advice: setting + "：写 127.0.0.1、0.0.0.0 或者本机网卡的地址",
		}
	case errors.Is(err, fs.ErrPermission):
		return Finding{
			Level:  Failed,
			Text:   "这个账号不能用这个端口",
			Advice: setting + "：请用 1024 以上的端口，80 和 443 留给前面的代理",
		}
	}
	return Explain(err, setting)
}

// checkRoots checks that a file holds certificates. Go skips a file that does not, and connections then fail
// for an unknown issuer.
func checkRoots(file string) Finding {
	pem, err := os.ReadFile(file)
	if err != nil {
		return Explain(err, "SSL_CERT_FILE")
	}
	if !x509.NewCertPool().AppendCertsFromPEM(pem) {
		return Finding{
			Level:  Failed,
			Text:   "里面没有 PEM 格式的证书",
			Advice: "SSL_CERT_FILE：文件里应有 -----BEGIN CERTIFICATE----- 一行",
		}
	}
	return Findingf(OK, "读得出证书")
}

// checkTracing sets up tracing as a program does at its start. It sends nothing.
func checkTracing(ctx context.Context) Finding {
	traces, err := telemetry.Tracing(ctx, os.Getenv, "gongzhi")
	if err != nil {
		return Findingf(Failed, "%v", err)
	}
	if traces != nil {
		_ = traces.Shutdown(ctx) // there is nothing to flush
	}
	return Findingf(Skipped, "写法是对的；采集器连不连得上没有查")
}
