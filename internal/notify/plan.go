package notify

import (
	"slices"
	"strings"
)

// This file chooses the channels for each kind of message: the workplace messenger (WeCom or DingTalk), mail and SMS.
// An administrator can set them for an area, which is a subtree of the organisational units.

// SMSRule says when a kind of message goes out as SMS, which costs money.
type SMSRule string

// The rules for SMS.
const (
	SMSNever    SMSRule = "never"
	SMSFallback SMSRule = "fallback" // if no other external channel delivers it
	SMSAlways   SMSRule = "always"
)

// Route holds the channels of one kind of message. It applies to the users who follow their district's settings
// (Choice.Follow).
type Route struct {
	Workplace bool    `json:"workplace"`
	Mail      bool    `json:"mail"`
	SMS       SMSRule `json:"sms" enum:"never,fallback,always"`
}

// DefaultRoute returns the built-in route of a kind. The workplace messenger and mail are always on. SMS is always
// sent for urgent orders, missed deadlines (Red) and escalations. It is never sent for early reminders and most kinds
// that only inform, and is the fallback for the rest.
func DefaultRoute(k Kind) Route {
	r := Route{Workplace: true, Mail: true, SMS: SMSFallback}
	switch k {
	case Order, Red, Escalated:
		r.SMS = SMSAlways
	case Early, Yellow, Lapsed, Copied, Update, Delayed, Decided, Closed, Ended, Corrected, Vote:
		r.SMS = SMSNever
	}
	return r
}

// Plan holds the routes that an area has changed.
type Plan map[Kind]Route

// Route returns the channels that the plan sets for a kind of message, or DefaultRoute(k) if it sets none.
func (p Plan) Route(k Kind) Route {
	if r, changed := p[k]; changed {
		return r
	}
	return DefaultRoute(k)
}

// Plans holds the plans of all areas, by path.
type Plans map[string]Plan

// At returns the plan of the nearest area at or above a path in the unit tree, or nil, which means the default routes.
func (all Plans) At(path string) Plan {
	nearest := ""
	for area := range all {
		if strings.HasPrefix(path, area) && len(area) > len(nearest) {
			nearest = area
		}
	}
	return all[nearest]
}

// ChannelsFor returns the user's external channels for a message, in the order of ExternalChannels. A chosen channel is
// included if it has an address (see WithContact) or c.Lost is set. With c.Follow, so is a channel that r names, that
// has an address and is in ready, the configured channels. A fallback SMS is included only if no other included channel
// can reach the user.
func (c Choice) ChannelsFor(r Route, ready []Channel) []Channel {
	var ways []Channel
	for _, ch := range ExternalChannels() {
		fallback := r.SMS == SMSFallback && !slices.ContainsFunc(ways, c.isReachableBy)
		routed := map[Channel]bool{Workplace: r.Workplace, Mail: r.Mail, SMS: r.SMS == SMSAlways || fallback}[ch]
		// A lost address still gets its delivery, which fails where the operator sees it.
		isChosen := c.Wants(ch) && (c.HasAddress(ch) || c.Lost)
		followsRoute := c.Follow && routed && c.HasAddress(ch) && slices.Contains(ready, ch)
		if isChosen || followsRoute {
			ways = append(ways, ch)
		}
	}
	return ways
}

// isReachableBy returns false only for the workplace app, if it refused the last message to the user. It
// checks no address.
func (c Choice) isReachableBy(ch Channel) bool { return ch != Workplace || !c.Unknown }

// UnknownAccount returns the Chinese message that the workplace app does not know the user's account.
func (c Choice) UnknownAccount() string {
	return "企业微信或钉钉中未找到账号 " + c.Workplace + "，或该账号已停用、不在应用的可见范围内"
}

// UnreachableReason returns in Chinese why no external channel tells the user of new tasks, or "". ready lists the
// configured channels.
func (c Choice) UnreachableReason(p Plan, ready []Channel) string {
	route := p.Route(Opened)
	ways := c.ChannelsFor(route, ready)
	if slices.ContainsFunc(ways, func(ch Channel) bool {
		return slices.Contains(ready, ch) && c.HasAddress(ch) && c.isReachableBy(ch)
	}) {
		return ""
	}

	switch {
	case c.Unknown && slices.Contains(ways, Workplace):
		return c.UnknownAccount()
	case !c.Follow && len(c.Channels) == 0:
		return "该用户在通知设置中仅保留站内消息"
	case !c.Follow:
		return "该用户在通知设置中所选的渠道未配置或未填写地址"
	}

	var missing []string
	complete := Choice{Follow: true, Address: "-", Phone: "-", Workplace: "-"}
	for _, ch := range ready {
		if len(complete.ChannelsFor(route, []Channel{ch})) > 0 {
			missing = append(missing, ch.AddressTitle())
		}
	}

	if len(missing) == 0 {
		return "本区尚未为新待办通知设置可用渠道"
	}
	return "未填写" + strings.Join(missing, "、")
}
