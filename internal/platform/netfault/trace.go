package netfault

import (
	"context"
	"errors"
	"net/http/httptrace"
	"sync/atomic"
)

// Trace watches the HTTP connections that are made under the returned context. A client that retries until its deadline
// reports only the deadline; withCause adds to such an error why the last attempt to connect failed.
func Trace(ctx context.Context) (_ context.Context, withCause func(error) error) {
	var last atomic.Pointer[error]
	note := func(err error) {
		if err != nil {
			last.Store(&err)
		}
	}

	ctx = httptrace.WithClientTrace(ctx, &httptrace.ClientTrace{
		DNSDone:     func(info httptrace.DNSDoneInfo) { note(info.Err) },
		ConnectDone: func(_, _ string, err error) { note(err) },
		GotConn:     func(httptrace.GotConnInfo) { last.Store(nil) },
	})
	return ctx, func(err error) error {
		if cause := last.Load(); cause != nil && Of(err) == Timeout {
			return errors.Join(*cause, err)
		}
		return err
	}
}
