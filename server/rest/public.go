package rest

import (
	"context"
	"net/url"
	"strings"
	"time"

	"gongzhi/calendar"
)

// EndTime writes an end that no longer counts as people say it: 00:00 of a day is 24:00 of the day before.
func EndTime(t time.Time) string {
	if day := calendar.DateOf(t); t.Equal(day.Start()) {
		return day.AddDays(-1).Long() + " 24:00"
	}
	return calendar.DateOf(t).Long() + t.In(calendar.Zone).Format(" 15:04")
}

// PublicPath is where the pages stand that residents read without an account and without a script.
const PublicPath = "/gs/"

// Origin is the address under which residents reach the platform: the configured one, or that of the request.
func (p Proxies) Origin(ctx context.Context, configured string) string {
	if configured != "" {
		return strings.TrimSuffix(configured, "/")
	}
	r := RequestOf(ctx)
	if p.OverTLS(r) {
		return "https://" + r.Host
	}
	return "http://" + r.Host
}

// PublicPage is the path of the public page of a case.
func PublicPage(number string) string { return PublicPath + url.PathEscape(number) }
