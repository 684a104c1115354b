package polls

import (
	"context"

	"gongzhi/internal/access"
	"gongzhi/internal/notify"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// This file tells of an objection those who must answer it or rule on it. No message holds the objection's text or
// names the objector, because either may reveal a choice.

// objectionsPage returns the console path of the page that lists a poll's objections to the result.
func objectionsPage(number string) string { return boardPage(number) + "?tab=objections" }

// notifyOfObjection tells of a new objection those who answer it, apart from the caller, who has registered it. One to
// the roll is left to the clerks. The objection is stored, so a failure is only logged.
func (h *Handlers) notifyOfObjection(ctx context.Context, m loadedPoll, o ballot.Objection) {
	messages, err := h.composeObjectionNews(ctx, m, o)
	if err == nil {
		err = h.Messages.QueueMessages(ctx, messages)
	}
	if err != nil {
		h.Logger.WarnContext(ctx, "nobody was told of an objection", "case", m.poll.Number, "error", err)
	}
}

func (h *Handlers) composeObjectionNews(
	ctx context.Context, m loadedPoll, o ballot.Objection,
) ([]notify.Message, error) {
	message := h.newMessage(m.kase, "objection."+o.ID, organiserOf(m.kase))
	message.Except = []string{m.who.User.ID}
	message.Subject = "请答复异议"

	if o.About == "roll" {
		message.Remark = m.actor.Name + "登记了 1 件对清册的异议，须在确定清册前答复。请在表决看板的「清册」中查看。"
		message.Page = rollPage(m.poll.Number)
		return h.leaveToClerks(ctx, m.kase, m.poll, message)
	}

	message.Remark = m.actor.Name + "登记了 1 件异议，须在公布最终结果前答复。请在表决看板的「结果异议」中查看。"
	message.Page = objectionsPage(m.poll.Number)
	return []notify.Message{message}, nil
}

// ReportDispute tells the street, once, that the witness disagrees with a poll's count.
func (h *Handlers) ReportDispute(ctx context.Context, number string) error {
	kase, err := h.Reader.Case(ctx, access.Everything, number)
	if err != nil {
		return err
	}
	return h.notifyStreet(ctx, kase, "dispute", "监票人对计票有异议", nil)
}

// reportDenial tells the street, once for a poll, that a web voter denies having voted. asker has recorded that.
func (h *Handlers) reportDenial(ctx context.Context, kase record.Case, asker procedure.Actor) error {
	return h.notifyStreet(ctx, kase, "denial", "抽查发现网上投票人否认曾投票", []string{asker.User})
}

// notifyStreet tells the street's office, apart from the users in except, of a finding on which it will have to rule.
func (h *Handlers) notifyStreet(ctx context.Context, kase record.Case, occasion, found string, except []string) error {
	units, err := h.Access.Units(ctx)
	if err != nil {
		return err
	}

	street := units[units[record.Tree(units).Successor(kase.Unit)].Parent]
	message := h.newMessage(kase, occasion, procedure.Holder{
		Unit:     street.Code,
		UnitName: street.Name,
		Role:     procedure.StreetOffice,
		RoleName: procedure.StreetOffice.Title(),
	})
	message.Except = except
	message.Subject = found
	message.Remark = found + "。异议期满后，须由街道决定结果是否有效；现可先行了解情况，暂无需办理。"
	message.Page = objectionsPage(kase.Number)
	return h.Messages.QueueMessages(ctx, []notify.Message{message})
}
