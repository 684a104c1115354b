package notifyapi

import (
	"cmp"
	"context"

	"gongzhi/internal/access"
	"gongzhi/internal/notify"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/server/rest"
)

func (s *Service) listMessages(ctx context.Context, in *messagesInput) (*rest.Reply[record.Page[MessageView]], error) {
	user := access.From(ctx).User.ID
	out := record.Page[MessageView]{Items: []MessageView{}}
	if in.ByCase {
		page, err := s.Notifying.Messages.BellRows(ctx, user, in.Unread, in.After, in.Limit)
		out.Items, out.Next = append(out.Items, slicex.Map(page.Items, viewBellRow)...), page.Next
		return rest.Answer(out), err
	}

	page, err := s.Notifying.Messages.Messages(ctx, user, in.Unread, in.After, in.Limit)
	out.Items, out.Next = append(out.Items, slicex.Map(page.Items, viewMessage)...), page.Next
	return rest.Answer(out), err
}

func viewMessage(d notify.Delivery) MessageView {
	return MessageView{
		Communities: slicex.Map(d.Message.Ending, func(e notify.Ending) string { return e.Community }),
		Contract:    d.Message.Contract,
		Page:        d.Message.Page,
		Tasks:       d.Message.ListedTasks(),
		Cases:       d.Message.ListedCases(),
		ID:          d.ID,
		Kind:        d.Kind,
		KindTitle:   d.Kind.Title(),
		Case:        d.Case,
		Task:        d.Task,
		Subject:     d.Subject,
		Text:        d.Text,
		At:          d.At,
		Unread:      d.State == notify.Sent,
		ReadAt:      d.ReadAt,
	}
}

func viewBellRow(r notify.BellRow) MessageView {
	m := r.Newest.Message
	view := viewMessage(r.Newest)
	view.Unread = len(r.Unread) > 0
	view.Row = &BellRowView{
		Procedure: m.Procedure,
		Heading:   r.Heading(),
		Notes:     r.Notes(),
		Obsolete:  r.IsObsolete,
	}
	if !m.Kind.Periodic() {
		return view
	}

	for _, l := range m.Lines {
		view.Row.Lines = append(view.Row.Lines, BellLineView{
			Case:  l.Case,
			Page:  l.Page,
			Title: cmp.Or(l.Title, l.Case),
			Note:  l.Note(m.Kind),
		})
	}
	for _, n := range m.Rest {
		view.Row.More += n
	}
	return view
}

func (s *Service) markMessageRead(ctx context.Context, in *rest.IDPath) (*rest.Done, error) {
	return &rest.Done{}, s.Notifying.Messages.MarkMessageRead(ctx, access.From(ctx).User.ID, in.ID, s.Clock.Now())
}

// markMessagesRead marks the caller's in-app messages as read, up to and including the one that the request names.
func (s *Service) markMessagesRead(ctx context.Context, in *rest.Body[ReadThrough]) (*rest.Done, error) {
	return &rest.Done{}, s.Notifying.Messages.MarkMessagesRead(ctx, access.From(ctx).User.ID, in.Body.Through,
		in.Body.Case, s.Clock.Now())
}

// caseDeliveries lists a visible case's messages with their recipients and times sent and read. It omits addresses,
// as personal data.
func (s *Service) caseDeliveries(
	ctx context.Context, in *deliveriesInput,
) (*rest.Reply[record.Page[DeliveryView]], error) {
	if _, err := s.Access.VisibleCase(ctx, in.Number); err != nil {
		return nil, err
	}

	read := s.Notifying.Messages.CaseDeliveries
	if in.Newest {
		read = s.Notifying.Messages.NewestCaseDeliveries
	}

	page, err := read(ctx, in.Number, in.After, in.Limit)
	out := record.Page[DeliveryView]{Next: page.Next, Items: make([]DeliveryView, 0, len(page.Items))}
	for _, d := range page.Items {
		v := DeliveryView{
			ID:           d.ID,
			Kind:         d.Kind,
			KindTitle:    d.Kind.Title(),
			Channel:      d.Channel,
			ChannelTitle: d.Channel.Title(),
			User:         d.Person.User,
			Name:         d.Person.Name,
			For:          d.Person.For,
			Task:         d.Task,
			Subject:      d.Subject,
			State:        d.State,
			At:           d.At,
			Attempts:     d.Attempts,
			Next:         d.Next,
			Reason:       d.Reason,
			SentAt:       d.SentAt,
			ReadAt:       d.ReadAt,
		}
		if d.State == notify.Queued && d.Held.After(s.Clock.Now()) {
			v.Held = &d.Held
		}
		out.Items = append(out.Items, v)
	}

	return rest.Answer(out), err
}

// retryDelivery retries a failed delivery of a visible case, for example after a wrong robot address or an outage
// of the mail server.
func (s *Service) retryDelivery(ctx context.Context, in *deliveryPath) (*rest.Done, error) {
	if _, err := s.Access.VisibleCase(ctx, in.Number); err != nil {
		return nil, err
	}
	return &rest.Done{}, s.Notifying.Messages.RetryDelivery(ctx, in.Number, in.ID, s.Clock.Engine())
}
