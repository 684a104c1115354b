package api

import (
	"context"
	"time"

	"gongzhi/features/polls/ballot"
	"gongzhi/internal/access"
	"gongzhi/internal/notify"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/procedure/consent/polling"
	"gongzhi/procedure/slicex"
)

// This file tells the final result of a vote to those who have worked on it, and to the street.

const (
	// resultSearchDays is how long after its filing or its close a vote is searched for a new final result.
	resultSearchDays = 180
	// resultNewsAge is the greatest age of a result that is announced, so that an upgrade announces no old ones.
	resultNewsAge = 72 * time.Hour
)

// announceResults queues the messages about the final results that were published lately. It is idempotent.
func (h *Handlers) announceResults(ctx context.Context) error {
	numbers, err := h.Store.FinalPolls(ctx, h.Clock.Now().AddDate(0, 0, -resultSearchDays))
	if err != nil {
		return err
	}
	return each.Do(ctx, numbers, each.Named("表决"), func(number string) error { return h.announceResult(ctx, number) })
}

func (h *Handlers) announceResult(ctx context.Context, number string) error {
	notices, err := h.Reader.CaseNotices(ctx, number)
	notice := slicex.First(notices, func(n record.Notice) bool { return n.What == polling.NoticeResult })
	if err != nil || h.Clock.Now().Sub(notice.From) > resultNewsAge {
		return err
	}

	p, err := h.Store.Poll(ctx, number)
	if err != nil {
		return err
	}
	kase, err := h.Reader.Case(ctx, access.Everything, number)
	if err != nil {
		return err
	}
	recipients, err := h.listResultRecipients(ctx, kase, p)
	if err != nil {
		return err
	}

	return h.Messages.QueueMessages(ctx, slicex.Map(recipients, func(to procedure.Holder) notify.Message {
		message := h.newMessage(kase, "result", to)
		message.Subject = "表决结果已公布"
		message.Remark = p.PublicResult().Headline() + "。"
		message.Page = boardPage(number)
		return message
	}))
}

// listResultRecipients returns the clerks of a vote, the witness of its count and the street's office.
func (h *Handlers) listResultRecipients(
	ctx context.Context, kase record.Case, p ballot.Poll,
) ([]procedure.Holder, error) {
	clerks, err := h.loadClerks(ctx, kase, p)
	if err != nil {
		return nil, err
	}
	tasks, err := h.Reader.CaseTasks(ctx, p.Number)
	if err != nil {
		return nil, err
	}
	units, err := h.Access.Units(ctx)
	if err != nil {
		return nil, err
	}

	recipients := holdersOf(p, clerks)
	for _, t := range tasks {
		if t.Stage == "witness" {
			recipients = record.AppendOnce(recipients, t.Holder)
		}
	}
	return append(recipients, procedure.Holder{Unit: units[kase.Unit].Parent, Role: procedure.StreetOffice}), nil
}
