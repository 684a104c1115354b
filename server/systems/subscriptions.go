package systems

import (
	"cmp"
	"context"
	"crypto/rand"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"gongzhi/internal/access"
	"gongzhi/internal/events"
	"gongzhi/internal/platform/webhook"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/server/rest"
)

// readFeed returns the next page of case events that the caller may see.
func (s *Service) readFeed(ctx context.Context, in *feedInput) (*rest.Reply[FeedPage], error) {
	q := events.Query{Case: in.Case, Limit: in.Limit}
	q.Types = slicex.Map(in.Types, func(t string) procedure.EventType { return procedure.EventType(t) })
	err := checkEventTypes(q.Types)
	if err != nil {
		return nil, err
	}
	if q.After, err = s.parseCursor(ctx, in.After); err != nil {
		return nil, err
	}
	b, err := events.Read(ctx, s.Store, access.From(ctx), q)
	return rest.Answer(FeedPage{Items: b.Events, Next: strconv.FormatInt(b.Next, 10), More: b.More}), err
}

// parseCursor returns a cursor's position in the feed: the newest change for "now", and 0 for "".
func (s *Service) parseCursor(ctx context.Context, cursor string) (int64, error) {
	if cursor == "now" {
		return s.Store.LastChange(ctx)
	}
	n, err := strconv.ParseInt(cmp.Or(cursor, "0"), 10, 64)
	if err != nil || n < 0 {
		return 0, procedure.Invalidf("cursor.invalid", "after 应为上次响应中的 next，或 now。")
	}
	return n, nil
}

func checkEventTypes(types []procedure.EventType) error {
	for _, t := range types {
		if !events.IsKnownType(t) {
			known := slicex.Map(events.Kinds(), func(k events.EventKind) string { return string(k.Type) })
			return procedure.Invalidf("event.type", "%.40s 不是可选事件。可选事件：%s。",
				t, strings.Join(known, "、"))
		}
	}
	return nil
}

// checkReceiver refuses a webhook URL unless it is http or https, has no credentials, spaces or fragment, and
// its host is allowed.
func (s *Service) checkReceiver(address string) error {
	u, err := url.Parse(address)
	switch {
	case err != nil || u.Hostname() == "" || (u.Scheme != "https" && u.Scheme != "http") ||
		strings.ContainsAny(address, " \u3000#"):
		return procedure.Invalidf("subscription.url", "接收地址应为以 https:// 开头的完整网址，不含空格和 #。")
	case u.User != nil:
		return procedure.Invalidf("subscription.url", "接收地址不得包含账号和密码，对方凭签名确认推送来自本系统。")
	}
	if err := s.Hosts.Check(address); err != nil {
		return procedure.Invalidf("subscription.host",
			"无法推送至 %s：%s。允许的主机由运维人员在 GONGZHI_WEBHOOK_HOSTS 中配置。", u.Host, err.Error())
	}
	return nil
}

// subscribe creates a subscription to an account's future events, after re-authentication, and returns
// its signing secret.
func (s *Service) subscribe(
	ctx context.Context, in *accountInput[NewSubscription],
) (*rest.Reply[SubscriptionSecret], error) {
	ctx, a, err := s.authorizeAccount(ctx, in.Code, toSubscribe)
	if err != nil {
		return nil, err
	}

	sub := record.Subscription{
		ID:      rand.Text(),
		Account: a.Code,
		URL:     strings.TrimSpace(in.Body.URL),
		Types:   in.Body.Types,
		State:   record.SubscriptionActive,
		Secret:  webhook.NewSecret(),
	}
	if err := cmp.Or(s.checkReceiver(sub.URL), checkEventTypes(sub.Types)); err != nil {
		return nil, err
	}
	if err := s.Auth.RequireProof(ctx); err != nil {
		return nil, err
	}
	if sub.Position, err = s.Store.LastChange(ctx); err != nil {
		return nil, err
	}

	return rest.Answer(SubscriptionSecret{sub.ID, sub.Secret}), s.Store.CreateSubscription(ctx, sub)
}

// changeSubscription changes a subscription's URL or event types, or pauses or resumes it. A new URL requires
// re-authentication.
func (s *Service) changeSubscription(ctx context.Context, in *partInput[SubscriptionChange]) (*rest.Done, error) {
	ctx, a, err := s.authorizeAccount(ctx, in.Code, toSubscribe)
	if err != nil {
		return nil, err
	}

	b, address := in.Body, strings.TrimSpace(in.Body.URL)
	if address != "" {
		if err := s.checkReceiver(address); err != nil {
			return nil, err
		}
		if err := s.Auth.RequireProof(ctx); err != nil {
			return nil, err
		}
	}

	if b.Types != nil {
		if err := checkEventTypes(*b.Types); err != nil {
			return nil, err
		}
		if err := s.checkRevisionOfTypes(ctx, in); err != nil {
			return nil, err
		}
	}

	return &rest.Done{}, s.Store.ChangeSubscription(ctx, a.Code, in.ID, "修改事件订阅", func(sub *record.Subscription) {
		sub.URL = cmp.Or(address, sub.URL)
		if b.Types != nil {
			sub.Types = *b.Types
		}
		if b.Paused != nil {
			sub.State = record.SubscriptionActive
			if *b.Paused {
				sub.State = record.SubscriptionPaused
			}
		}
	})
}

func (s *Service) unsubscribe(ctx context.Context, in *PartPath) (*rest.Done, error) {
	ctx, a, err := s.authorizeAccount(ctx, in.Code, toSubscribe)
	if err != nil {
		return nil, err
	}
	return &rest.Done{}, s.Store.DeleteSubscription(ctx, a.Code, in.ID)
}

// rotateSecret replaces a subscription's signing secret, after re-authentication. The former secret also signs
// for events.Overlap.
func (s *Service) rotateSecret(ctx context.Context, in *PartPath) (*rest.Reply[SubscriptionSecret], error) {
	ctx, a, err := s.authorizeAccount(ctx, in.Code, toSubscribe)
	if err != nil {
		return nil, err
	}
	if err := s.Auth.RequireProof(ctx); err != nil {
		return nil, err
	}
	secret := webhook.NewSecret()
	return rest.Answer(SubscriptionSecret{
			in.ID,
			secret,
		}), s.Store.ChangeSubscription(ctx, a.Code, in.ID, "更换签名密钥", func(sub *record.Subscription) {
			sub.Former = sub.Secret
			sub.Secret = secret
			sub.FormerUntil = s.Clock.Engine().Add(events.Overlap)
		})
}

// authorizeSending requires the right to operate the account, an enabled account and an active subscription. See
// authorizeAccount.
func (s *Service) authorizeSending(ctx context.Context, in PartPath) (context.Context, error) {
	ctx, a, err := s.authorizeAccount(ctx, in.Code, toOperate)
	if err != nil {
		return ctx, err
	}
	sub, err := s.Store.Subscription(ctx, a.Code, in.ID)
	switch {
	case err != nil:
		return ctx, err
	case a.Disabled:
		return ctx, procedure.Conflictf("service.disabled", "「%s」已停用，不推送事件。", a.Name)
	case sub.State != record.SubscriptionActive:
		return ctx, procedure.Conflictf("subscription.paused", "该订阅已停止推送，请先恢复。")
	}
	return ctx, nil
}

func (s *Service) queueTestEvent(ctx context.Context, in *PartPath) (*rest.Done, error) {
	ctx, err := s.authorizeSending(ctx, *in)
	if err != nil {
		return nil, err
	}
	now := s.Clock.Engine()
	id := "ping_" + strconv.FormatInt(now.UnixMilli(), 10) + "_" + rand.Text() // tests at one position sort by time
	p, err := events.PushOf(in.ID, events.FeedEvent{ID: id, Type: events.Ping, Timestamp: now})
	if err != nil {
		return nil, err
	}
	return &rest.Done{}, s.Store.QueueTestPush(ctx, in.Code, p, now)
}

// resendPushes queues one delivery of a subscription again, or all that have failed.
func (s *Service) resendPushes(ctx context.Context, in *partInput[Resend]) (*rest.Reply[Resent], error) {
	ctx, err := s.authorizeSending(ctx, in.PartPath)
	if err != nil {
		return nil, err
	}
	n, err := s.Store.ResendPushes(ctx, in.Code, in.ID, in.Body.ID, s.Clock.Engine())
	return rest.Answer(Resent{n}), err
}

// listPushes returns a page of a subscription's deliveries, without the bodies of those about cases that the
// user may not see.
func (s *Service) listPushes(ctx context.Context, in *pushesInput) (*rest.Reply[record.Page[record.Push]], error) {
	ctx, a, err := s.authorizeAccount(ctx, in.Code, toSee)
	if err != nil {
		return nil, err
	}
	if _, err := s.Store.Subscription(ctx, a.Code, in.ID); err != nil {
		return nil, err
	}
	page, err := s.Store.Pushes(ctx, in.ID, in.State, in.After, in.Limit)
	if err != nil {
		return nil, err
	}
	return rest.Answer(page), s.hideInvisibleCases(ctx, page.Items)
}

// hideInvisibleCases clears the bodies of pushes about cases that the session may not see: the responsible person may
// see less than the account.
func (s *Service) hideInvisibleCases(ctx context.Context, pushes []record.Push) error {
	numbers := slicex.Map(pushes, func(p record.Push) string { return p.Case })
	visible, err := s.Store.Visible(ctx, access.From(ctx).Scope, numbers)
	for i, p := range pushes {
		if p.Case != "" && !visible[p.Case] {
			pushes[i].Body = ""
		}
	}
	return err
}

// checkRevisionOfTypes refuses to replace the types of a subscription if they have changed since they were read.
func (s *Service) checkRevisionOfTypes(ctx context.Context, in *partInput[SubscriptionChange]) error {
	all, err := s.Store.Subscriptions(ctx, in.Code)
	i := slices.IndexFunc(all, func(sub record.Subscription) bool { return sub.ID == in.ID })
	if err != nil || i < 0 { // the change reports an unknown subscription
		return err
	}
	return in.Body.Check(rest.RevisionOfSet(all[i].Types), rest.RevisionOfSet(*in.Body.Types))
}
