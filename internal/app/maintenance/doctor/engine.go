package doctor

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"strings"
	"time"

	"go.temporal.io/api/serviceerror"
	"go.temporal.io/sdk/client"
	"google.golang.org/grpc/codes"

	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/engine"
	"gongzhi/internal/ops"
	"gongzhi/internal/platform/netfault"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/worker"
)

// This file has the doctor command's checks of Temporal (the "engine"): that it is reachable, that it belongs to this
// database, and that workers are polling it.

const (
	engineAddress = "GONGZHI_TEMPORAL_ADDRESS"
	engineTLS     = "GONGZHI_TEMPORAL_TLS、GONGZHI_TEMPORAL_CA、GONGZHI_TEMPORAL_CERT、GONGZHI_TEMPORAL_KEY"
)

func (e *examination) engineChecks() []Check {
	connected := func(name string, run func(context.Context, client.Client) Finding) Check {
		return Check{
			Name:     name,
			Settings: e.settingName(engineAddress),
			Run: func(ctx context.Context) Finding {
				dialled := make(chan struct{})
				go func() { _, _ = e.engine(); close(dialled) }() // dialling takes no context
				select {
				case <-dialled:
					if c, err := e.engine(); err == nil {
						return run(ctx, c)
					}
				case <-ctx.Done():
				}
				return Findingf(Skipped, "先要连得上流程引擎")
			},
		}
	}

	identity := connected("引擎与数据库", e.checkEngineIdentity)
	running := identity.Run
	if e.StoredEngine != nil {
		identity.Run = func(ctx context.Context) Finding {
			if _, err := e.engine(); err != nil {
				return e.checkStoredEngineIdentity(ctx)
			}
			return running(ctx)
		}
	}

	return []Check{
		{
			Name:     "流程引擎",
			Target:   e.Config.TemporalAddress,
			Settings: e.settingName(engineAddress),
			Run:      e.checkEngine,
		},
		connected("命名空间", e.checkNamespacesExist),
		identity,
		connected("办理程序", e.checkWorkers),
		e.clockCheck(),
	}
}

// checkEngine checks that Temporal is reachable, and reports its version.
func (e *examination) checkEngine(ctx context.Context) Finding {
	if e.Config.TemporalAddress == "" {
		return Findingf(Skipped, "没有找到运行中的 gongzhi up")
	}
	c, err := e.engine()
	if err != nil {
		return e.explainDialError(ctx, err)
	}
	version, err := engine.NewInspector(c, e.Config.TemporalNamespace).Version(ctx)
	if err != nil {
		return e.explainEngineError(err)
	}
	return Findingf(OK, "Temporal %s", version)
}

// explainDialError returns the finding for failed, the error of a connection to the engine. Because gRPC reduces the
// cause to a string, it opens a TCP and TLS connection of its own to learn the cause.
func (e *examination) explainDialError(ctx context.Context, failed error) Finding {
	address := strings.TrimPrefix(e.Config.TemporalAddress, "dns:///")
	secured, err := e.Config.TemporalAccess.TLSConfig()
	if err != nil {
		return Findingf(Failed, "%v", err)
	}

	host, _, err := net.SplitHostPort(address)
	if err != nil {
		return Finding{Level: Failed, Text: "地址应写作 主机:端口", Advice: e.settingName(engineAddress)}
	}
	conn, err := new(net.Dialer).DialContext(ctx, "tcp", address)
	if e.Folder != "" && netfault.Of(err) == netfault.Refused {
		return Findingf(Warning, "gongzhi up 没有在运行，上一次没有正常停止。再启动就接着办")
	}
	if err != nil {
		return Explain(err, e.settingName(engineAddress))
	}
	defer conn.Close()

	config := &tls.Config{MinVersion: tls.VersionTLS12}
	if secured != nil {
		config = secured
	}
	config.ServerName, config.NextProtos = host, []string{"h2"}
	_ = conn.SetDeadline(time.Now().Add(2 * time.Second)) // the read below reports a closed connection

	// In TLS 1.3 the refusal of a client's certificate arrives after the handshake.
	_, err = tls.Client(conn, config).Read(make([]byte, 1))
	cause := netfault.Of(err)
	switch {
	case secured == nil &&
		(err == nil || cause == netfault.Handshake || errors.As(err, new(*tls.CertificateVerificationError))):
		return Finding{Level: Failed, Text: "对方要求 TLS", Advice: engineTLS}
	case secured != nil && cause == netfault.Handshake:
		return Finding{
			Level:  Failed,
			Text:   "对方不接受本程序的证书，或者本程序没有证书",
			Advice: e.settingName("GONGZHI_TEMPORAL_CERT、GONGZHI_TEMPORAL_KEY"),
			Err:    err,
		}
	case secured != nil && cause == netfault.Untrusted:
		return Finding{Level: Failed, Text: string(cause), Advice: e.settingName("GONGZHI_TEMPORAL_CA"), Err: err}
	case secured != nil && err != nil:
		return Explain(err, e.settingName(engineAddress+"、"+engineTLS))
	}

	return e.explainEngineError(failed)
}

func (e *examination) explainEngineError(err error) Finding {
	cause := err
	for errors.Unwrap(cause) != nil {
		cause = errors.Unwrap(cause)
	}

	switch serviceerror.ToStatus(cause).Code() {
	case codes.Unauthenticated, codes.PermissionDenied:
		return Finding{
			Level:  Failed,
			Text:   "对方不认凭据，或者它没有权限",
			Advice: "GONGZHI_TEMPORAL_API_KEY、GONGZHI_TEMPORAL_CERT",
			Err:    err,
		}
	case codes.DeadlineExceeded:
		return Finding{
			Level:  Failed,
			Text:   string(netfault.Timeout),
			Advice: e.settingName(engineAddress) + "，和 Temporal 的日志",
			Err:    err,
		}
	case codes.Unavailable, codes.Unimplemented:
		return Finding{
			Level: Failed,
			Text:  "端口是通的，但不是可用的 Temporal",
			Advice: e.settingName(engineAddress) +
				"：要写 gRPC 的端口（默认 7233），不是控制台的；再看 Temporal 的日志",
			Err: err,
		}
	}

	return Explain(err, e.settingName(engineAddress))
}

func isNamespaceMissing(err error) bool {
	said, ok := errors.AsType[*procedure.Error](err)
	return ok && said.Code == "engine.namespace"
}

func (e *examination) checkNamespacesExist(ctx context.Context, c client.Client) Finding {
	name := e.Config.TemporalNamespace
	kept, err := engine.NewInspector(c, name).Retention(ctx)
	if isNamespaceMissing(err) {
		return Finding{
			Level: Failed,
			Text:  "流程引擎里没有命名空间 " + name,
			Advice: "GONGZHI_TEMPORAL_NAMESPACE、" + engineAddress +
				"。第一次安装的：temporal operator namespace create --namespace " + name + " --retention 90d",
		}
	}

	if err == nil {
		_, err = engine.NewInspector(c, config.SweepsNamespace(name)).Retention(ctx)
	}

	switch {
	case isNamespaceMissing(err):
		return Findingf(Warning, "有 %s，还没有 %s，worker 启动时建立", name, config.SweepsNamespace(name))
	case err != nil:
		return e.explainEngineError(err)
	}

	return Findingf(OK, "%s（办结以后保留 %d 天）和 %s", name, int(kept.Hours()/24), config.SweepsNamespace(name))
}

// checkWorkers checks that workers are polling the task queues of cases and of housekeeping.
func (e *examination) checkWorkers(ctx context.Context, c client.Client) Finding {
	name, now := e.Config.TemporalNamespace, time.Now()
	cases, err := engine.NewInspector(c, name).Queue(ctx, engine.TaskQueue, "办件")
	if isNamespaceMissing(err) {
		return Findingf(Skipped, "先要有命名空间")
	}

	sweeps, err2 := engine.NewInspector(c, config.SweepsNamespace(name)).Queue(ctx, worker.Sweeps, "例行")
	if err == nil && !isNamespaceMissing(err2) {
		err = err2
	}
	if err != nil {
		return e.explainEngineError(err)
	}
	if cases.Seen == nil && len(cases.Versions.Idle) == 0 && cases.Backlog == 0 && !e.hasOpenCases(ctx) {
		return Findingf(Warning, "还没有启动")
	}

	found, err := ops.Deserted{
		Engine: time.Now,
		Queues: func(context.Context) ([]record.Queue, error) { return []record.Queue{cases, sweeps}, nil },
	}.Detect(ctx, now)
	if err != nil {
		return e.explainEngineError(err)
	}

	if found != nil {
		return Finding{
			Level: Failed,
			Text:  found[0].Sentence.Text,
			Advice: "gongzhi-worker 是否在运行，它的日志，它的 " + engineAddress +
				"、GONGZHI_TEMPORAL_NAMESPACE 和 GONGZHI_WORKER_VERSIONS",
		}
	}

	text := fmt.Sprintf("最近一次来领工作是 %d 秒前，积压 %d 项",
		max(0, int(now.Sub(*cases.Seen).Seconds())), cases.Backlog)

	// the engine remembers a stopped worker for a while
	if handover := ops.DescribeIdleVersions(cases.Versions, now); handover != "" {
		return Findingf(Warning, "%s。%s", text, handover)
	}
	return Findingf(OK, "%s", text)
}

func (e *examination) hasOpenCases(ctx context.Context) bool {
	s, err := e.store()
	if err != nil {
		return false
	}
	n, err := s.CountOpen(ctx)
	return err == nil && n > 0
}
