package rest

import (
	"context"
	"net/http"
	"strings"
	"time"

	"gongzhi/calendar"
)

// EndTime formats an exclusive end time in Chinese. Midnight is written as 24:00 of the day before.
func EndTime(t time.Time) string {
	if day := calendar.DateOf(t); t.Equal(day.Start()) {
		return day.AddDays(-1).Long() + " 24:00"
	}
	return calendar.DateOf(t).Long() + t.In(calendar.Zone).Format(" 15:04")
}

// Origin returns the URL under which residents reach the platform, with the base path: configured if set,
// else the request's.
func (p Proxies) Origin(ctx context.Context, configured string) string {
	if configured != "" {
		return p.OriginOf(nil, configured)
	}
	return p.OriginOf(RequestOf(ctx), "")
}

// OriginOf is Origin for callers that have the request itself, such as server-rendered pages. r may be nil if
// configured is set.
func (p Proxies) OriginOf(r *http.Request, configured string) string {
	if configured != "" {
		return strings.TrimSuffix(configured, "/")
	}
	site := SiteOf(r.Context())
	switch {
	case site.Base != "" && r.Header.Get("Origin") == site.Origin: // a gateway may replace Host
		return site.Origin + site.Base
	case p.OverTLS(r):
		return "https://" + r.Host + site.Base
	}
	return "http://" + r.Host + site.Base
}
