// Package workplace connects the installation to a workplace messenger, either WeCom (企业微信) or DingTalk (钉钉),
// which the code calls the vendor. It has thin clients for sign-in, messages, to-dos and the staff directory. It also
// has the notification channel, and the background work that follows up on messages and to-dos.
//
// Access tokens and the app's secret travel in URLs, so no error of this package contains a URL or wraps an error
// that does.
package workplace

import (
	"context"
	"time"

	"gongzhi/internal/platform/outbound"
)

// Vendor is the kind of workplace app.
type Vendor string

// The vendors.
const (
	WeCom    Vendor = "wecom"
	DingTalk Vendor = "dingtalk"
)

// Title returns the vendor's name on screens.
func (v Vendor) Title() string {
	if v == DingTalk {
		return "钉钉"
	}
	return "企业微信"
}

// App is the vendor's API. Its errors are of type *Error.
type App interface {
	Vendor() Vendor
	// Entry returns how a page inside the app gets an authorisation code. back and state are those of a redirect.
	Entry(back, state string) Entry
	// Identify exchanges an authorisation code for the account of an active member.
	Identify(ctx context.Context, code string) (string, error)
	// Send sends a card to one account. receipt is set if the outcome must be asked for later.
	Send(ctx context.Context, account string, c Card) (receipt string, err error)
	// Limits are the limits on messages to one person, beyond which the vendor reports success and delivers nothing.
	Limits() []Limit
	// Roots returns the departments at which a reading of the directory starts.
	Roots(ctx context.Context) ([]Department, error)
	// Read returns the members of a department, and those departments below it that Roots has not returned.
	Read(ctx context.Context, d Department) ([]Member, []Department, error)
}

// AgentChecker is an App that can check its AgentId without sending a message.
type AgentChecker interface {
	CheckAgent(ctx context.Context) error
}

// Entry is a URL that redirects back with a code (企业微信), or the arguments with which the page asks the
// app for one (钉钉).
type Entry struct {
	URL, CorpID, ClientID string
}

// Card is a message in plain text. Clients escape it and cut it to the vendor's limits.
type Card struct {
	Title, Text string
	Footer      string // never cut
	Link        string
}

// Limit is a number of messages within a sliding window.
type Limit struct {
	Most   int
	Within time.Duration
	Title  string // the name of the window
}

// Department is a node of the vendor's directory.
type Department struct {
	ID   int64    `json:"id"`
	Path []string `json:"path" maxItems:"50" doc:"the names of the departments from the top down, this one's last"`
}

// Member is a person in one department.
type Member struct {
	Account    string   `json:"account"`
	Name       string   `json:"name"`
	Title      string   `json:"title,omitempty"`
	Phone      string   `json:"phone,omitempty"`
	Mail       string   `json:"mail,omitempty"`
	Department []string `json:"department"`
	Main       bool     `json:"main,omitempty" doc:"whether this is the member's main department"`
	Closed     bool     `json:"closed,omitempty" doc:"whether the member is disabled, or has left"`
}

// Meter counts the calls that the vendor charges to the organisation's monthly quota.
type Meter func(context.Context)

// New validates the settings and returns the vendor's client without calling it. meter, which may be nil,
// counts charged calls.
func New(c Config, proxy outbound.Proxy, meter Meter, now func() time.Time) (App, error) {
	c, err := c.withDefaults()
	if err != nil {
		return nil, err
	}
	if c.vendor() == DingTalk {
		return newDingTalk(c, proxy, meter, now), nil
	}
	return newWeCom(c, proxy, now), nil
}
