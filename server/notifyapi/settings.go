package notifyapi

import (
	"context"
	"crypto/rand"
	"errors"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/server/rest"
)

// channelViews lists every external channel, with whether it is configured.
func (s *Service) channelViews() []ChannelView {
	var list []ChannelView
	for _, c := range notify.ExternalChannels() {
		v := ChannelView{Channel: c, Title: c.Title(), Ready: slices.Contains(s.Notifying.Channels, c)}
		if !v.Ready {
			v.Why = notify.Unconfigured(c)
		}
		list = append(list, v)
	}
	return list
}

// choiceView returns c, the caller's preferences, with the contact details, the area's channels and the chat
// robot's last error.
func (s *Service) choiceView(ctx context.Context, c notify.Choice) (*rest.Reply[ChoiceView], error) {
	refusal := ""
	if c.Wants(notify.Webhook) && c.URL != "" {
		var err error
		if refusal, err = s.Notifying.Messages.RobotRefusal(ctx, c.URL); err != nil {
			return nil, err
		}
	}

	contact, err := s.ownContact(ctx)
	if err != nil {
		return nil, err
	}
	plan, err := s.callerChannelPlan(ctx)
	if err != nil {
		return nil, err
	}

	return rest.Answer(ChoiceView{
		Follow:    c.Follow,
		Contact:   contact,
		Routes:    routeViews(plan),
		Unreached: c.WithContact(contact).UnreachableReason(plan, s.Notifying.Channels),
		Available: s.channelViews(),
		Channels:  c.Channels,
		Address:   c.Address,
		Phone:     c.Phone,
		URL:       c.URL,
		Form:      c.Form,
		HasSecret: c.Secret != "",
		Lost:      c.Lost,
		Refusal:   refusal,
		Quiet:     c.Quiet,
		From:      c.From,
		To:        c.To,
		Digest:    c.Digest,
		Revised:   revisionOfChoice(c),
	}), nil
}

// revisionOfChoice leaves out the secret, which is never shown and stays unless a save names a new one.
func revisionOfChoice(c notify.Choice) rest.Revised {
	channels := rest.RevisionOfSet(c.Channels)
	return rest.RevisionOf(channels, c.Follow, c.Address, c.Phone, c.URL, c.Form, c.Quiet, c.From, c.To, c.Digest)
}

func (s *Service) ownContact(ctx context.Context) (record.Contact, error) {
	user := access.From(ctx).User.ID
	all, err := s.Notifying.Messages.Contacts(ctx, user)
	return all[user], err
}

func (s *Service) getPreferences(ctx context.Context, _ *rest.None) (*rest.Reply[ChoiceView], error) {
	c, err := s.Notifying.Messages.NotifyChoice(ctx, access.From(ctx).User.ID)
	if err != nil {
		return nil, err
	}
	return s.choiceView(ctx, c)
}

// savePreferences validates and replaces the caller's notification preferences; only an omitted robot secret is kept.
// It is idempotent by itself. Its response holds a chat robot's address and is therefore not stored for replay.
func (s *Service) savePreferences(ctx context.Context, in *rest.Body[ChoiceInput]) (*rest.Reply[ChoiceView], error) {
	user := access.From(ctx).User.ID
	old, err := s.Notifying.Messages.NotifyChoice(ctx, user)
	if err != nil {
		return nil, err
	}

	b := in.Body
	c := notify.Choice{
		Channels: b.Channels,
		Address:  b.Address,
		Phone:    b.Phone,
		URL:      b.URL,
		Form:     b.Form,
		Secret:   old.Secret,
		Quiet:    b.Quiet,
		From:     b.From,
		To:       b.To,
		Digest:   b.Digest,
		Follow:   b.Follow,
	}

	if b.Secret != nil {
		c.Secret = *b.Secret
	}
	if numbers := record.Mobiles(c.Phone); len(numbers) == 1 {
		c.Phone = numbers[0]
	}

	if err := b.Check(revisionOfChoice(old), revisionOfChoice(c)); err != nil {
		return nil, err
	}

	contact, err := s.ownContact(ctx)
	if err != nil {
		return nil, err
	}
	if err := c.WithContact(contact).Check(); err != nil {
		return nil, err
	}

	for _, ch := range c.Channels {
		if !slices.Contains(s.Notifying.Channels, ch) {
			return nil, procedure.Invalidf("notify.unconfigured", "%s，无法选择。请联系系统管理员。",
				notify.Unconfigured(ch))
		}
	}

	if c.Wants(notify.Webhook) {
		if err := s.Notifying.Webhook(c.URL); err != nil {
			return nil, procedure.Invalidf(notify.CodeChoice, "机器人地址无法使用：%s。请联系系统管理员。", err.Error())
		}
	}

	if err := s.Notifying.Messages.SaveNotifyChoice(ctx, user, c); err != nil {
		return nil, err
	}
	return s.choiceView(ctx, c)
}

// tryRobot sends a test message to the user's saved chat robot, and returns the result.
func (s *Service) tryRobot(ctx context.Context, _ *rest.None) (*rest.Reply[RobotTrial], error) {
	who := access.From(ctx)
	c, err := s.Notifying.Messages.NotifyChoice(ctx, who.User.ID)
	if err != nil {
		return nil, err
	}
	if !c.Wants(notify.Webhook) || s.Notifying.Robot == nil {
		return nil, procedure.Conflictf("notify.no_robot", "尚未设置机器人，请先填写并保存。")
	}

	err = s.Notifying.Robot(ctx, notify.Parcel{
		ID:     rand.Text(),
		Kind:   notify.Trial,
		At:     s.Clock.Now(),
		Person: notify.Person{User: who.User.ID, Name: who.User.Name},
		Choice: c,
		Letter: notify.Letter{
			Subject: "测试消息",
			Text: "这是共治发出的测试消息。机器人已设置成功：" + who.User.Name +
				"的待办、催办和到期提醒将发送至此处。",
		},
	})
	if err != nil {
		return rest.Answer(RobotTrial{Reason: err.Error()}), nil
	}

	return rest.Answer(RobotTrial{Sent: true}), nil
}

func (s *Service) listTemplates(ctx context.Context, _ *rest.None) (*rest.Reply[TemplateList], error) {
	edits, err := s.Notifying.Messages.NotifyTemplates(ctx)
	out := TemplateList{Fields: notify.FieldNames()}
	out.Items = slicex.Map(notify.Kinds(), func(k notify.Kind) TemplateView { return templateView(k, edits) })
	return rest.Answer(out), err
}

// templateView returns the template of kind k: the text in edits if there is one, and otherwise the built-in text.
func templateView(k notify.Kind, edits []notify.Edit) TemplateView {
	own := notify.Default(k)
	v := TemplateView{
		Kind:    k,
		Title:   k.Title(),
		Subject: own.Subject,
		Text:    own.Text,
		Default: TemplateWords{Subject: own.Subject, Text: own.Text},
	}

	for _, e := range edits {
		if e.Kind != k {
			continue
		}
		v.By = e.By
		v.ByName = e.ByName
		v.At = &e.At
		if e.Subject != "" {
			v.Subject = e.Subject
			v.Text = e.Text
			v.Changed = true
		}
	}

	v.Revised = rest.RevisionOf(v.Subject, v.Text)
	return v
}

// getTemplate returns the current and the built-in template of a kind of message. It refuses a kind
// whose text is fixed.
func (s *Service) getTemplate(ctx context.Context, in *MessageKindPath) (*rest.Reply[TemplateView], error) {
	if !in.Kind.Known() {
		return nil, procedure.Invalidf(notify.CodeTemplate, "发给居民的短信内容固定，不提供模板。")
	}
	edits, err := s.Notifying.Messages.NotifyTemplates(ctx)
	return rest.Answer(templateView(in.Kind, edits)), err
}

// saveTemplate stores the template of a kind of message. It requires an administrator of the city.
func (s *Service) saveTemplate(ctx context.Context, in *messageTemplateInput) (*rest.Reply[TemplateView], error) {
	if err := s.Access.RequireCityAdmin(ctx); err != nil {
		return nil, err
	}

	stored, err := s.getTemplate(ctx, &in.MessageKindPath)
	if err != nil {
		return nil, err
	}
	t := notify.Template{Kind: in.Kind, Subject: in.Body.Subject, Text: in.Body.Text}
	if err := in.Body.Check(stored.Body.Revised, rest.RevisionOf(t.Subject, t.Text)); err != nil {
		return nil, err
	}

	if err := s.Notifying.Messages.SaveNotifyTemplate(ctx, t, access.From(ctx).User.ID, s.Clock.Now()); err != nil {
		return nil, templateProblem(err)
	}
	return s.getTemplate(ctx, &in.MessageKindPath)
}

// templateProblem adds the offending field to the refusal of a template, and returns other errors unchanged.
func templateProblem(err error) error {
	part, ok := errors.AsType[*notify.PartError](err)
	if !ok {
		return err
	}
	refusal := procedure.Invalidf(part.Refusal.Code, "%s", procedure.FullStop(part.Refusal.Message))
	refusal.Fields = []procedure.FieldError{{Path: part.Part, Code: refusal.Code, Message: refusal.Message}}
	return refusal
}

// previewTemplate fills a template in with samples, and writes nothing.
func (s *Service) previewTemplate(_ context.Context, in *messageTemplateInput) (*rest.Reply[TemplatePreview], error) {
	words, err := notify.Template{Kind: in.Kind, Subject: in.Body.Subject, Text: in.Body.Text}.Parse()
	if err != nil {
		return nil, templateProblem(err)
	}

	var out TemplatePreview
	for _, f := range notify.Samples(in.Kind) {
		l, err := words.Render(f)
		if err != nil {
			return nil, templateProblem(err)
		}
		const link = "https://gongzhi.example/cases/XW-ZR-2026-014"
		out.Samples = append(out.Samples, TemplateSample{
			Subject:  l.Subject,
			Text:     l.Text,
			HTML:     l.HTML(link),
			Markdown: l.Markdown(link),
			SMS:      l.Short(),
		})
	}

	return rest.Answer(out), nil
}

func (s *Service) getNotifyHealth(ctx context.Context, _ *rest.None) (*rest.Reply[NotifyHealth], error) {
	b, err := s.deliveryBacklog(ctx)
	return rest.Answer(NotifyHealth{Channels: s.channelViews(), Backlog: b}), err
}

func (s *Service) deliveryBacklog(ctx context.Context) (notify.Backlog, error) {
	return s.Notifying.Messages.NotifyBacklog(ctx, notify.Tick{
		Engine:   s.Clock.Engine(),
		Case:     s.Clock.Now(),
		Channels: s.Notifying.Channels,
	})
}
