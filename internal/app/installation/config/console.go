package config

import (
	"errors"
	"net/url"
)

// consoleBase returns the URL of Temporal's own console, or nil if none is configured.
func (c Config) consoleBase() (*url.URL, error) {
	if c.TemporalUIURL == "" {
		return nil, nil
	}
	u, err := url.Parse(c.TemporalUIURL)
	isWebAddress := err == nil && (u.Scheme == "http" || u.Scheme == "https") && u.Host != ""
	if !isWebAddress || u.User != nil || u.RawQuery != "" || u.Fragment != "" {
		return nil, errors.New("GONGZHI_TEMPORAL_UI_URL 应写作 https://temporal.example.cn，不带账号和参数")
	}
	return u, nil
}

// Console returns a function that builds the URL of a workflow run in Temporal's own console, or nil without a console.
// Every part of the URL is escaped, so a name cannot lead anywhere else.
func (c Config) Console() (func(workflow, run string) string, error) {
	base, err := c.consoleBase()
	if base == nil || err != nil {
		return nil, err
	}
	return func(workflow, run string) string {
		return base.JoinPath("namespaces", escapeSegment(c.TemporalNamespace), "workflows", escapeSegment(workflow),
			escapeSegment(run), "history").String()
	}, nil
}

// escapeSegment escapes a text as one segment of a URL path. It returns "-" for "", "." and "..", which
// would change the path.
func escapeSegment(text string) string {
	switch text {
	case ".", "..", "":
		return "-"
	}
	return url.PathEscape(text)
}
