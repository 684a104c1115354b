package notify

import (
	"slices"
	"strings"
)

// SMSRule says when a kind of message goes out as SMS, which costs money.
type SMSRule string

// The rules for SMS.
const (
	SMSNever    SMSRule = "never"
	SMSFallback SMSRule = "fallback" // if no other external channel delivers it
	SMSAlways   SMSRule = "always"
)

// Route is the channels of one kind of message, for those who follow their district.
type Route struct {
	Workplace bool    `json:"workplace"`
	Mail      bool    `json:"mail"`
	SMS       SMSRule `json:"sms" enum:"never,fallback,always"`
}

// DefaultRoute returns the built-in route of a kind: the free channels for everything, and SMS for a missed deadline, or as the fallback for
// what asks for an action.
func DefaultRoute(k Kind) Route {
	r := Route{Workplace: true, Mail: true, SMS: SMSFallback}
	switch k {
	case Red, Escalated:
		r.SMS = SMSAlways
	case Early, Yellow, Lapsed, Copied, Update, Delayed, Decided, Closed, Ended, Vote:
		r.SMS = SMSNever
	}
	return r
}

// Plan holds the routes that an area has changed.
type Plan map[Kind]Route

// Route returns the route of a kind.
func (p Plan) Route(k Kind) Route {
	if r, changed := p[k]; changed {
		return r
	}
	return DefaultRoute(k)
}

// Plans holds the plans of all areas, by path.
type Plans map[string]Plan

// At returns the plan of the nearest area that contains a path.
func (all Plans) At(path string) Plan {
	nearest := ""
	for area := range all {
		if strings.HasPrefix(path, area) && len(area) > len(nearest) {
			nearest = area
		}
	}
	return all[nearest]
}

// ChannelsFor returns the external channels of a message to a user, in the order of ExternalChannels. A route adds only configured channels
// for which the user has an address. The choice must have its addresses filled in: see WithContact.
func (c Choice) ChannelsFor(r Route, ready []Channel) []Channel {
	var ways []Channel
	for _, ch := range ExternalChannels() {
		fallback := r.SMS == SMSFallback && !slices.ContainsFunc(ways, c.isReachableBy)
		routed := map[Channel]bool{Workplace: r.Workplace, Mail: r.Mail, SMS: r.SMS == SMSAlways || fallback}[ch]
		// A lost address still gets its delivery, which fails where the operator sees it.
		if c.Wants(ch) && (c.HasAddress(ch) || c.Lost) || c.Follow && routed && c.HasAddress(ch) && slices.Contains(ready, ch) {
			ways = append(ways, ch)
		}
	}
	return ways
}

// isReachableBy reports whether a channel is expected to reach the person. A refused workplace account is still tried, so that it can recover.
func (c Choice) isReachableBy(ch Channel) bool { return ch != Workplace || !c.Unknown }

// UnknownAccount returns the Chinese message that the workplace app does not know the user's account.
func (c Choice) UnknownAccount() string {
	return "企业微信或钉钉里没有账号 " + c.Workplace + "，或者它已停用、不在应用的可见范围"
}

// UnreachableReason returns in Chinese why a user learns of a new task only in the console, or "" if an external channel works.
func (c Choice) UnreachableReason(p Plan, ready []Channel) string {
	route := p.Route(Opened)
	ways := c.ChannelsFor(route, ready)
	if slices.ContainsFunc(ways, func(ch Channel) bool { return slices.Contains(ready, ch) && c.HasAddress(ch) && c.isReachableBy(ch) }) {
		return ""
	}
	switch {
	case c.Unknown && slices.Contains(ways, Workplace):
		return c.UnknownAccount()
	case !c.Follow && len(c.Channels) == 0:
		return "本人在通知设置里只留了站内消息"
	case !c.Follow:
		return "本人在通知设置里选的渠道没有配置，或者没有地址"
	}
	var missing []string
	complete := Choice{Follow: true, Address: "-", Phone: "-", Workplace: "-"}
	for _, ch := range ready {
		if len(complete.ChannelsFor(route, []Channel{ch})) > 0 {
			missing = append(missing, ch.AddressTitle())
		}
	}
	if len(missing) == 0 {
		return "本区的新待办没有选已经配置的渠道"
	}
	return "没有填" + strings.Join(missing, "、")
}
