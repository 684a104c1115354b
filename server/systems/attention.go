package systems

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/notify"
	"gongzhi/internal/ops"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/wording"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

// This file checks a service account for problems, such as an expiring token or a failing webhook. The same check
// produces the notes on the account's page, the messages to its responsible person, and the operators' incidents.

// concern is something about an account that needs attention.
type concern struct {
	cause    string // stable while it lasts
	text     string // the rest of a sentence that begins with the account's name
	incident bool
	// occasion distinguishes the messages about one cause; if it is empty, no message is sent.
	occasion string
}

const (
	day = 24 * time.Hour
	// A token's expiry is announced twice. A short-lived one is announced in its last third.
	firstWarning, lastWarning = 14 * day, 3 * day
	// endedTokens is how many tokens that have ended the page lists.
	endedTokens = 3
)

// inspect returns an account's view, with May unset, and what needs attention (its concerns). A disabled
// account has no concerns.
func (s *Service) inspect(ctx context.Context, a record.ServiceAccount) (ServiceAccountView, []concern, error) {
	serviceAccountView := ServiceAccountView{
		ServiceAccount: a,
		Tokens:         []ServiceTokenView{},
		Subscriptions:  []SubscriptionView{},
		Notes:          []string{},
	}

	now := s.Clock.Engine()
	tokens, err1 := s.Store.ServiceTokens(ctx, a.Code)
	subscriptions, err2 := s.Store.Subscriptions(ctx, a.Code)
	troubles, err3 := s.Store.PushTroubles(ctx)
	serves, err4 := s.isStillResponsible(ctx, a)
	own := record.Scope{{Holders: []procedure.Holder{{User: a.User()}}}}
	tasks, err5 := s.Store.Counts(ctx, own, s.Clock.Today())
	if err := errors.Join(err1, err2, err3, err4, err5); err != nil {
		return serviceAccountView, nil, err
	}

	ended := 0
	for _, t := range tokens {
		if !t.ValidAt(now) {
			ended++
		}
		if t.ValidAt(now) || ended <= endedTokens {
			serviceAccountView.Tokens = append(serviceAccountView.Tokens, ServiceTokenView{t, t.ValidAt(now)})
		}
	}

	concerns := tokenConcerns(a, tokens, now)
	if !serves {
		concerns = append(concerns, concern{
			cause:    "responsible",
			incident: true,
			text:     "的负责人" + a.ResponsibleName + "已离任或账号已停用，请系统管理员另行指定",
		})
	}

	if tasks.Red > 0 { // each case is listed as overdue with the post that follows it up
		concerns = append(concerns, concern{
			cause:    "overdue",
			occasion: s.Clock.Today(),
			text:     fmt.Sprintf("有 %d 件办件超期未答复，请联系对方", tasks.Red),
		})
	}

	for _, sub := range subscriptions {
		view := subscriptionView(sub, troubles[sub.ID], now)
		serviceAccountView.Subscriptions = append(serviceAccountView.Subscriptions, view)
		concerns = append(concerns, pushConcerns(view, now)...)
	}

	if a.Disabled {
		return serviceAccountView, nil, nil
	}
	for _, c := range concerns {
		serviceAccountView.Notes = append(serviceAccountView.Notes, "「"+a.Name+"」"+c.text+"。")
	}

	return serviceAccountView, concerns, nil
}

func subscriptionView(sub record.Subscription, trouble record.PushTrouble, now time.Time) SubscriptionView {
	v := SubscriptionView{ID: sub.ID, Types: sub.Types, State: sub.State, PushTrouble: trouble}
	v.Revised = rest.RevisionOfSet(sub.Types)
	if u, err := url.Parse(sub.URL); err == nil {
		u.RawQuery = ""
		v.Receiver = u.String()
	}
	if sub.NotBefore.After(now) {
		v.NotBefore = &sub.NotBefore
	}
	if sub.FormerUntil.After(now) {
		v.FormerUntil = &sub.FormerUntil
	}
	return v
}

// tokenConcerns reports that no token is valid, that the one in use expires soon, or that a former responsible person
// issued a valid one. tokens must be sorted newest first.
func tokenConcerns(a record.ServiceAccount, tokens []record.ServiceToken, now time.Time) (found []concern) {
	valid := slices.DeleteFunc(slices.Clone(tokens), func(t record.ServiceToken) bool { return !t.ValidAt(now) })
	switch {
	case len(valid) == 0 && len(tokens) > 0 && tokens[0].Revoked == nil:
		return []concern{{
			cause:    "token",
			text:     "的令牌已到期，无法调用本系统，请负责人重新签发",
			incident: true,
			occasion: "expired." + tokens[0].ID,
		}}
	case len(valid) == 0 && len(tokens) > 0:
		return []concern{{
			cause:    "token",
			text:     "的令牌已吊销，无法调用本系统。请负责人重新签发；如不再对接，请系统管理员停用",
			incident: true,
			occasion: "revoked." + tokens[0].ID,
		}}
	case len(valid) == 0:
		return []concern{{cause: "token", text: "暂无可用令牌，如需调用本系统，请负责人签发", occasion: "none"}}
	}

	if i := slices.IndexFunc(valid, func(t record.ServiceToken) bool { return t.Issuer != a.Responsible }); i >= 0 {
		found = append(found, concern{
			cause:    "issuer",
			text:     "有一个令牌由原负责人" + valid[i].IssuerName + "签发，请更换新令牌后将其吊销",
			occasion: valid[i].ID,
		})
	}

	// The one that was used last counts: a successor helps only once the other system has it.
	current := valid[0]
	for _, t := range valid {
		if t.Used != nil && (current.Used == nil || t.Used.After(*current.Used)) {
			current = t
		}
	}

	left, lifetime := current.Expires.Sub(now), current.Expires.Sub(current.Issued)
	if left > min(firstWarning, lifetime/3) {
		return found
	}
	advice := "请负责人签发新令牌，交对方更换"
	if current.ID != valid[0].ID {
		advice = "对方尚未使用新令牌，请提醒对方更换"
	}

	return append(found, concern{
		cause:    "token",
		text:     "的令牌将于 " + calendar.DateOf(current.Expires).Long() + "到期，" + advice,
		incident: left <= lastWarning,
		occasion: fmt.Sprint(current.ID, ".", left <= lastWarning),
	})
}

// pushConcerns returns a concern if a subscription's receiver has answered 410, or if pushes of an active
// subscription fail.
func pushConcerns(v SubscriptionView, now time.Time) []concern {
	host := v.Receiver
	if u, err := url.Parse(v.Receiver); err == nil {
		host = u.Host
	}

	c := concern{cause: "push." + v.ID, incident: true, occasion: calendar.DateOf(now).String()}
	switch {
	case v.State == record.SubscriptionGone:
		c.text, c.occasion = "的订阅已停止："+host+" 返回 410，不再接收。如需继续推送，请恢复订阅，否则请删除", "gone"
	case v.State == record.SubscriptionPaused:
		return nil
	case v.Failed > 0:
		c.text = fmt.Sprintf("有 %d 个事件多次推送至 %s 均失败（%s），已停止重试。请排除故障后重发",
			v.Failed, host, v.Cause)
	case v.Failing > 0:
		c.text = fmt.Sprintf("有 %d 个事件无法推送至 %s（%s），正在重试", max(v.Failing, v.Waiting), host, v.Cause)
	default:
		return nil
	}

	return []concern{c}
}

// Chores notifies the responsible persons of their accounts' concerns, and trims the delivery log. It is idempotent.
func (s *Service) Chores(ctx context.Context) error {
	all, err := s.Store.ServiceAccounts(ctx, "")
	if err != nil || len(all) == 0 {
		return err
	}

	name := func(a record.ServiceAccount) string { return "对接系统 " + a.Code }
	err = each.Do(ctx, all, name, func(a record.ServiceAccount) error { return s.remind(ctx, a) })
	return errors.Join(err, s.Store.ClearPushes(ctx, s.Clock.Engine().Add(-keepPushes)))
}

// remindOrLog sends an account's reminders and only logs an error, so that the change before it succeeds.
// Chores tries again.
func (s *Service) remindOrLog(ctx context.Context, a record.ServiceAccount) {
	if err := s.remind(ctx, a); err != nil {
		s.Logger.WarnContext(ctx, "the responsible person is not told yet", "error", err)
	}
}

// remind queues a message to an account's responsible person for each concern that has an occasion, once
// for each occasion.
func (s *Service) remind(ctx context.Context, a record.ServiceAccount) error {
	_, concerns, err := s.inspect(ctx, a)
	var messages []notify.Message
	for _, c := range concerns {
		if c.occasion != "" {
			messages = append(messages, notify.Message{
				Source: "system." + a.Code + "." + c.cause + "." + c.occasion,
				Kind:   notify.System,
				At:     s.Clock.Now(),
				Title:  a.Name,
				Remark: c.text,
				To:     procedure.Holder{Unit: a.Unit, User: a.Responsible},
			})
		}
	}

	if len(messages) == 0 {
		return err
	}
	return s.Store.QueueMessages(ctx, messages)
}

// detector finds the incidents of service accounts.
type detector struct{ *Service }

// Kind returns ops.Systems.
func (detector) Kind() ops.Kind { return ops.Systems }

// Detect returns a finding for each service account's concern that is an incident. It lists no cases, as none
// waits for a push.
func (d detector) Detect(ctx context.Context, _ time.Time) (found []ops.Finding, err error) {
	all, err := d.Store.ServiceAccounts(ctx, "")
	if err != nil {
		return nil, err
	}

	for _, a := range all {
		_, concerns, err := d.inspect(ctx, a)
		if err != nil {
			return nil, err
		}
		for _, c := range concerns {
			if !c.incident {
				continue
			}
			name, rest := "「"+a.Name+"」", c.text+"。"
			found = append(found, ops.Finding{
				Cause:       a.Code + "/" + c.cause,
				Responsible: a.UnitName,
				Unit:        a.Unit,
				Facts:       map[string]string{"system": a.Code},
				Sentence: wording.Sentence{
					Text:  name + rest,
					Tone:  wording.ToneYellow,
					Parts: []wording.Phrase{{Text: name, Strong: true}, {Text: rest}},
				},
			})
		}
	}

	return found, nil
}
