package config

import (
	"errors"
	"fmt"
	"net"
	"strings"
	"time"

	"gongzhi/internal/app/installation/codec"
	"gongzhi/internal/app/installation/keyring"
)

// Check validates the settings without connecting to anything, and reports all mistakes at once. If server or worker is
// set, that program's own settings are required. Programs call doctor.CheckSettings, which adds the settings that only
// a procedure can judge.
func (c Config) Check(server, worker bool) error {
	errs := []error{checkGiven("GONGZHI_DATABASE_URL", c.DatabaseURL)}
	if server {
		errs = append(errs, c.checkServer())
	}
	if worker {
		errs = append(errs, checkGiven("GONGZHI_TEMPORAL_ADDRESS", c.TemporalAddress))
	}
	if c.MetricsListen != "" {
		errs = append(errs, CheckListen("GONGZHI_METRICS_LISTEN", c.MetricsListen))
	}
	if c.RecordDays != "" && c.AuditRetention() < minAuditDays*24*time.Hour {
		errs = append(errs, fmt.Errorf("GONGZHI_RECORD_DAYS 是操作日志保存的天数：%d（六个月）至 36500", minAuditDays))
	}

	_, _, sendersErr := c.Senders(nil)
	return errors.Join(append(errs,
		checkSwitch("GONGZHI_PLAIN_HTTP", c.PlainHTTP),
		checkSwitch("GONGZHI_TEMPORAL_SEARCH", c.TemporalSearch),
		checkSwitch("GONGZHI_WORKER_VERSIONS", c.WorkerVersions),
		c.checkKeys(),
		c.Proxy.Check(),
		c.checkWorkplace(),
		c.Backup.check(),
		errorOf(c.TemporalAccess.TLSConfig()),
		errorOf(c.IdentityProvider()),
		errorOf(c.Site()),
		errorOf(c.Periods()),
		errorOf(c.consoleBase()),
		sendersErr,
	)...)
}

// checkServer validates the settings that a worker does not read.
func (c Config) checkServer() error {
	errs := []error{
		CheckListen("GONGZHI_LISTEN", c.Listen),
		checkGiven("GONGZHI_BLOB_URL", c.BlobURL),
		errorOf(c.Proxies()),
		errorOf(c.WitnessList()),
	}
	if c.Listen != "" && c.Listen == c.MetricsListen && !strings.HasSuffix(c.Listen, ":0") {
		errs = append(errs, errors.New("GONGZHI_METRICS_LISTEN 和网页的监听地址相同，请换一个端口，如 127.0.0.1:9464"))
	}
	return errors.Join(errs...)
}

func (c Config) checkKeys() error {
	ballotErr := checkGiven("GONGZHI_BALLOT_KEY", c.BallotKey+c.BallotKeyFile)
	if c.BallotKey != "" {
		_, _, ballotErr = keyring.ParseBallotKeys(c.BallotKey)
	}
	if c.PayloadKey == "" {
		return ballotErr
	}
	return errors.Join(ballotErr, errorOf(codec.NewSealer(c.PayloadKey)))
}

// CheckListen returns an error unless address is a host, which may be empty, and a port. The error calls the
// setting or flag name.
func CheckListen(name, address string) error {
	_, port, err := net.SplitHostPort(address)
	if err == nil {
		_, err = net.LookupPort("tcp", port)
	}
	if err != nil {
		return fmt.Errorf("%s：「%s」应写作 地址:端口，如 127.0.0.1:8080；端口至多 65535", name, address)
	}
	return nil
}

func checkSwitch(name, value string) error {
	if value != "" && value != "yes" {
		return errors.New(name + " 只能是 yes 或 no")
	}
	return nil
}

func checkGiven(name, value string) error {
	if value == "" {
		return errors.New("没有设置 " + name)
	}
	return nil
}

// errorOf returns the error of a call and drops its result.
func errorOf[T any](_ T, err error) error { return err }
