package polls

import (
	"context"
	"strconv"
	"time"

	"gongzhi/internal/notify"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/record"
)

// This file addresses messages to the clerks of a poll (see clerks.go), and tells the organiser what their work has
// moved.

// copyToClerks returns a message to the organiser, followed by the same message to each clerk.
func (h *Handlers) copyToClerks(
	ctx context.Context, kase record.Case, p ballot.Poll, message notify.Message,
) ([]notify.Message, error) {
	clerks, err := h.loadClerks(ctx, kase, p)
	messages := []notify.Message{message}
	for _, clerk := range holdersOf(p, clerks) {
		message.To = clerk
		messages = append(messages, message)
	}
	return messages, err
}

// leaveToClerks is copyToClerks for clerical work: the organiser gets the message only if there is no clerk.
func (h *Handlers) leaveToClerks(
	ctx context.Context, kase record.Case, p ballot.Poll, message notify.Message,
) ([]notify.Message, error) {
	messages, err := h.copyToClerks(ctx, kase, p, message)
	if len(messages) > 1 {
		return messages[1:], err
	}
	return messages, err
}

// notifyOfNewDisplay tells the organiser that the roll which the caller has imported must be displayed anew, if the
// caller is a clerk and a display has begun. shown is its beginning.
func (h *Handlers) notifyOfNewDisplay(ctx context.Context, m loadedPoll, version int, shown time.Time) error {
	if !m.isClerk || shown.IsZero() {
		return nil
	}

	message := h.newMessage(m.kase, "redisplay."+strconv.Itoa(version), organiserOf(m.kase))
	message.Subject = "清册须重新公示"
	message.Remark = "经办人" + m.actor.Name + "重新导入了清册，公示期重新计算，表决时间可能因此推迟。请在表决看板查看。"
	message.Page = boardPage(m.poll.Number)
	return h.Messages.QueueMessages(ctx, []notify.Message{message})
}
