package app

import (
	"context"
	"errors"
	"sync/atomic"
	"time"

	"gongzhi/internal/jobs"
	"gongzhi/internal/platform/dberror"
	"gongzhi/internal/store/stores"
)

const (
	writeProbeSetting = "database.probed"
	writeProbeEvery   = 15 * time.Second
	writeProbeWithin  = time.Minute // SQLite has one writer, so the probe may have to wait for a large import
)

// writeProbe knows whether the database can be written. It tries in the background, so that /readyz and the health page
// neither write nor wait.
type writeProbe struct {
	reason     atomic.Value
	lastFailed bool // only the job accesses it
}

func (p *writeProbe) job(s *stores.Store) jobs.Job {
	run := func(ctx context.Context) error {
		ctx, cancel := context.WithTimeout(ctx, writeProbeWithin)
		defer cancel()
		// The value differs each time, because SQLite does not write a page that is unchanged.
		err := s.SaveSetting(ctx, writeProbeSetting, time.Now().Format(time.RFC3339Nano))
		p.note(err)
		return err
	}
	return jobs.Job{Name: "write-probe", Title: "检测数据库写入", Every: writeProbeEvery, Run: run}
}

// note takes the result of a probe. A failure that may pass by itself, such as a lost connection, counts from
// the second in a row.
func (p *writeProbe) note(err error) {
	if err == nil || p.lastFailed || dberror.IsUnwritable(err) {
		p.reason.Store(describeWriteFailure(err))
	}
	p.lastFailed = err != nil
}

// whyUnwritable returns in Chinese why the database cannot be written, or "" if it can.
func (p *writeProbe) whyUnwritable() string {
	reason, _ := p.reason.Load().(string)
	return reason
}

func (p *writeProbe) isReadOnly() bool { return p.whyUnwritable() != "" }

func describeWriteFailure(err error) string {
	switch {
	case err == nil:
		return ""
	case dberror.IsDiskFull(err):
		return "所在磁盘已满"
	case dberror.IsReadOnly(err):
		return "数据库被设为只读，或当前连接的是备库"
	case dberror.IsDiskFailure(err):
		return "磁盘写入出错，可能因磁盘损坏、变为只读或超出配额"
	case errors.Is(err, context.DeadlineExceeded):
		return "写入超时"
	}
	return "原因已写入日志"
}
